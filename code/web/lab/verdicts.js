// The guarantees of a lab, as they stand at the moment shown.
/* global make, refill, button */
/* exported LabVerdicts */

const LAB_MARKS = { kept: "✓", broken: "✗", excused: "✗", open: "·" };

class LabVerdicts {
    /** @param {Lab} lab */
    constructor(lab) {
        this.lab = lab;
        this.status = make("p", { class: "lab-status" });
        this.harm = make("p", { class: "lab-harm", role: "status" });
        this.list = make("ul", { class: "lab-verdicts", "aria-label": "Guarantees" });
        /** The guarantees of two runs that are compared. */
        this.table = make("table", { class: "lab-verdicts", "aria-label": "Guarantees" });
        /** Whether the table also has those that hold in both. */
        this.isUnfolded = false;
    }

    /** Returns the verdicts that the reader has seen the reason for. */
    shown() {
        const { view, time } = this.lab;
        const isSeen = (/** @type {number} */ record) => record < time.shown || record >= view.times.length;
        return view.verdicts.filter(({ at, records }) => at !== null && (time.isOver() || (at <= time.now && records.every(isSeen))));
    }

    /** Returns the first violation among them. @param {number | null} [side] the one of two compared runs in which to look */
    violation(side = null) {
        const shown = this.shown().filter((it) => side === null || it.side === side);
        return shown.find(({ verdict }) => verdict === "broken") ?? shown.find(({ verdict }) => verdict === "excused");
    }

    show() {
        const { view, time } = this.lab;
        const shown = this.shown();
        const notes = time.isOver() ? view.notes : [];
        const says = [this.summary(shown), ...notes].join(" ");
        refill(this.status, says, () => [says]);
        this.status.classList.toggle("lab-broken", shown.some(({ verdict }) => verdict === "broken"));
        this.showHarm(shown);
        const known = view.verdicts.map((it) => (shown.includes(it) ? it : { ...it, verdict: /** @type {const} */ ("open"), why: it.at === null ? it.why : null }));
        const [isCompared, key] = [view.state.beside !== undefined, [view.address, shown.map(({ name, side }) => name + side), this.isUnfolded]];
        const item = (/** @type {LabVerdict} */ { verdict, says, why }) => make("li", { class: `lab-${verdict}` },
            make("span", { "aria-hidden": "true" }, LAB_MARKS[verdict]), ` ${says}`, make("span", { class: "lab-hidden" }, `: ${verdict}`), why && `: ${why}.`);
        refill(this.list, key, () => (isCompared ? [] : known.map(item)));
        refill(this.table, key, () => (isCompared ? this.compared(known) : []));
    }

    /** Creates the parts of the table: a row for each guarantee, and a fold for those that neither run breaks. @param {LabVerdict[]} verdicts */
    compared(verdicts) {
        const titles = this.lab.subjects().map((name) => this.lab.nameOf(name));
        const rows = [...Map.groupBy(verdicts, ({ says }) => says)].map(([says, same]) => ({ says, sides: titles.map((_, side) => same.find((it) => it.side === side)) }));
        const isFine = (/** @type {LabVerdict | undefined} */ it) => it?.verdict === "kept" || (it?.verdict === "open" && (it.at === null || !it.why));
        const [fine, others] = [true, false].map((is) => rows.filter(({ sides }) => sides.every(isFine) === is));
        const cell = (/** @type {LabVerdict | undefined} */ it, /** @type {number} */ side) => make("td", { class: `lab-${it?.verdict ?? "open"}${side ? " lab-right" : ""}` },
            it && make("span", { "aria-hidden": "true" }, LAB_MARKS[it.verdict]), it ? make("span", { class: "lab-hidden" }, it.verdict) : make("small", {}, "not promised"));
        const row = (/** @type {typeof rows[number]} */ { says, sides }) => {
            const isShared = sides.every((it) => it?.why === sides[0]?.why);
            const reasons = sides.map((it, side) => it?.why && !(isShared && side > 0) && make("small", {}, `${isShared ? "In both runs" : titles[side]}: ${it.why}.`));
            return make("tr", {}, make("th", { scope: "row" }, says, ...reasons), ...sides.map(cell));
        };
        const count = fine.length === 1 ? "1 guarantee holds" : `${fine.length} guarantees hold`;
        const isDecided = fine.every(({ sides }) => sides.every((it) => it?.verdict === "kept"));
        const fold = button(`${count} in both runs${isDecided ? "" : " so far"}`, () => {
            this.isUnfolded = !this.isUnfolded;
            this.show();
        }, { "aria-expanded": String(this.isUnfolded), "data-key": "holding" });
        return [
            make("thead", {}, make("tr", {}, ...["Guarantee", ...titles].map((title) => make("th", { scope: "col" }, title)))),
            make("tbody", {}, ...others.map(row), fine.length > 0 && make("tr", {}, make("td", { colSpan: 3 }, fold)), ...(this.isUnfolded ? fine.map(row) : [])),
        ];
    }

    /** Names a broken guarantee beside the picture, unless the answer to a challenge explains it. @param {LabVerdict[]} shown */
    showHarm(shown) {
        const { exhibits, challenges, mode, modes } = this.lab;
        const broken = exhibits.map((_, side) => shown.find((it) => it.side === side && it.verdict === "broken"));
        exhibits.forEach(({ mark }, side) => refill(mark, !broken[side], () => [broken[side] && " ✗ guarantee violated"]));
        const harm = exhibits.length === 1 && !challenges.outcome.hasChildNodes() && broken[0];
        const says = harm ? `✗ This run violates the guarantee “${harm.says}”${exhibits[0].topic ? "" : `: ${harm.why}`}.` : "";
        const canCompare = says && mode === "break" && exhibits[0].topic;
        refill(this.harm, says, () => [says && make("span", {}, says), canCompare && button("Without the bug", () => modes.enter("compare"))]);
    }

    /** Summarises the verdicts in one line. @param {LabVerdict[]} shown */
    summary(shown) {
        const { view, time } = this.lab;
        const side = (/** @type {LabVerdict} */ { side }) => (view.state.beside === undefined ? "" : ` in the run “${this.lab.nameOf(this.lab.subjects()[side])}”`);
        const violation = this.violation();
        if (violation?.verdict === "broken") return `✗ The guarantee “${violation.says}” is broken${side(violation)}. Here, ${violation.why}.`;
        if (violation) return `This does not hold${side(violation) || " here"}: ${violation.says}. Here, ${violation.why}.`;
        const open = shown.find(({ verdict }) => verdict === "open");
        // After a rewind, the fault that suspends a guarantee may still lie ahead.
        const isPast = (view.state.interventions ?? []).every(([at]) => at <= time.now) || time.isOver();
        if (open && isPast) return `✓ No safety guarantee is broken. Progress${side(open)} is ${open.why}.`;
        const isWhole = time.isOver() && view.verdicts.every(({ verdict }) => verdict === "kept");
        return isWhole ? "✓ Every guarantee holds." : "✓ No guarantee is broken so far.";
    }
}
