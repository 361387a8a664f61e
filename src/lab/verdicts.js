// The guarantees of a lab, as they stand at the moment shown.
/* global make, refill, button */
/* exported LabVerdicts */

class LabVerdicts {
    /** @param {Lab} lab */
    constructor(lab) {
        this.lab = lab;
        this.status = make("p", { class: "lab-status" });
        this.harm = make("p", { class: "lab-harm", role: "status" });
        this.list = make("ul", { class: "lab-verdicts", "aria-label": "Guarantees" });
    }

    /** Returns the verdicts that the reader has seen the reason for. */
    shown() {
        const { view, time } = this.lab;
        const isSeen = (/** @type {number} */ record) => record < time.shown || record >= view.times.length;
        return view.verdicts.filter(({ at, records }) => at !== null && (time.isOver() || (at <= time.now && records.every(isSeen))));
    }

    /** Returns the first violation among them. */
    violation() {
        const shown = this.shown();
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
        const marks = { kept: "✓", broken: "✗", excused: "✗", open: "·" };
        const item = (/** @type {LabVerdict} */ it) => {
            const { verdict, why } = shown.includes(it) ? it : { verdict: /** @type {const} */ ("open"), why: it.at === null ? it.why : null };
            return make("li", { class: `lab-${verdict}${it.side === 0 ? "" : " lab-right"}` },
                make("span", { "aria-hidden": "true" }, marks[verdict]),
                ` ${it.says}`,
                view.state.beside !== undefined && make("small", {}, it.side === 0 ? " (left)" : " (right)"),
                make("span", { class: "lab-hidden" }, `: ${verdict}`),
                why && `: ${why}.`);
        };
        refill(this.list, [view.address, shown.map(({ name, side }) => name + side)], () => view.verdicts.map(item));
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
        const side = (/** @type {LabVerdict} */ { side }) => (view.state.beside === undefined ? "" : [" on the left", " on the right"][side]);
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
