// The report on a reader's code, in Rust or in Python: progress, the verdict, its run, and what was tried.
// The code can forge any part of a verdict, so every part is shown as text.
/* global button, ChangeList, fill, labLoad, labReadableTimes, make, refill, RunComparison, RunView, SourceEdit */
/* exported VerdictReport */

/** Prepares a view before it starts, and returns what the verdict says about its run. @typedef {(view: RunView) => HTMLElement | undefined} RunExplainer */

class VerdictReport {
    /** One mistake can cause dozens of errors, so further places are folded. */
    static #MOST_PLACES = 4;
    /** The least height of the list of changes in pixels, which is enough for the first of them. */
    static #LEAST_CHANGES = 100;

    /** Why a step is undecided, if the judge does not say. */
    static #UNDECIDED = "a run breaks a guarantee that is also checked there, or cannot be checked";

    /** @type {Record<Verdict["outcome"], string>} */
    static #STATUS = {
        holds: "Every guarantee holds in these runs.",
        unchanged: "No guarantee was broken, but the runs are the original's.",
        broken: "A guarantee is broken.",
        accident: "A run could not be finished.",
        invalid: "The code does not compile.",
        unjudged: "There is no verdict.",
        ran: "Finished.",
    };

    // It always has a value. Without a GPU, WebKit spends more time on an animated bar than on starting Python.
    #bar = make("progress", { value: 0, "aria-label": "Progress" });
    #activity = make("span");
    #steps = make("div", { class: "report-steps" });
    #verdict = make("div", { class: "report-verdict", "aria-live": "polite" });
    #places = make("div", { class: "report-places" });
    #cause = make("div");
    #run = make("div", { class: "report-run" });
    #details = make("div", { class: "report-details" });
    #goTo;
    /** @type {RunView | undefined} */
    #view;

    /**
     * @param {object} options
     * @param {(place: CodePlace) => void} options.goTo shows a line in the editor
     * @param {HTMLElement} [options.lab] where the reader takes a run over, if the view cannot do that itself
     */
    constructor({ goTo, lab }) {
        this.#goTo = goTo;
        const progress = make("div", { class: "report-progress" }, this.#bar, this.#activity);
        this.element = make("div", { class: "report", role: "group", "aria-label": "Report", hidden: true },
            progress, this.#steps, this.#verdict, this.#run, lab, this.#details);
    }

    /** Returns the gist of a verdict, for a status line. @param {Verdict} verdict */
    static status({ outcome, judge }) {
        return outcome === "holds" && judge === "quick" ? "Every guarantee holds in these quick runs." : VerdictReport.#STATUS[outcome];
    }

    /** Empties the report. @param {VerdictStep[]} [steps] the steps to show in its place */
    clear(steps = []) {
        this.#view?.close();
        this.#view = undefined;
        for (const part of [this.#verdict, this.#cause, this.#run, this.#details]) fill(part);
        this.#showSteps(steps);
        delete this.element.dataset.outcome;
        this.element.ariaBusy = "false";
        this.element.hidden = steps.length === 0;
    }

    /** Shows what the judge is doing. Its steps stay until it names new ones. @param {VerdictProgress} progress */
    progress({ says, part, steps }) {
        if (this.element.ariaBusy !== "true") this.clear();
        this.element.ariaBusy = "true";
        this.element.hidden = false;
        this.#bar.hidden = !Number.isFinite(part);
        if (!this.#bar.hidden) this.#bar.value = Number(part);
        fill(this.#activity, says);
        if (steps) this.#showSteps(steps);
    }

    /**
     * Shows a verdict at once, and settles when its run is drawn.
     * @param {Verdict} verdict
     * @param {Partial<Record<"notes" | "details", Parameters<typeof make>[2][]>> & { edit?: ConstructorParameters<typeof SourceEdit>, explain?: RunExplainer }} [own]
     *     what a language adds to the verdict and below the picture, the files before and after an edit, and what explains a run without an original
     */
    show(verdict, { notes = [], details = [], edit, explain } = {}) {
        const { outcome, headline, broken, remarks, places, guarantees, steps, run } = verdict;
        this.clear(steps ?? []);
        // The aim of the step is a task for one who writes the algorithm, but would distract from an edit. Above an explained run, it would read as the violation.
        if (edit || (explain && broken)) this.#steps.querySelector(".report-aim")?.remove();
        this.element.hidden = false;
        this.element.dataset.outcome = outcome;
        fill(this.#places, ...this.places(places ?? []));
        fill(this.#verdict,
            make("p", { class: "report-headline" }, ...VerdictReport.#words(headline)),
            broken && VerdictReport.prose(`The broken guarantee: ${broken.replace(/\.$/, "")}.`),
            this.#places,
            explain && this.#cause,
            ...(remarks ?? []).map(VerdictReport.prose),
            ...notes);
        fill(this.#details, ...details, VerdictReport.#output(verdict), VerdictReport.#guarantees(guarantees ?? []), VerdictReport.#tried(verdict));
        return run && this.#draw(run, verdict, edit, explain);
    }

    /** Scrolls as little as is needed to show the verdict. */
    reveal() {
        this.#verdict.scrollIntoView({ block: "nearest" });
    }

    /** Scrolls until the current event of the run is in the window, but not past the headline. */
    revealRun() {
        if (!this.#view) return;
        const scrollToTop = (/** @type {HTMLElement} */ part) => scrollBy({ top: part.getBoundingClientRect().top - this.#menuBar(), behavior: "instant" });
        scrollToTop(this.element);
        this.#view.bringIntoView(this.element);
        if (this.#verdict.getBoundingClientRect().top < this.#menuBar()) scrollToTop(this.#verdict);
    }

    /** Returns the height that the bar at the top of the page may cover. */
    #menuBar() {
        return parseFloat(getComputedStyle(this.#verdict).scrollMarginTop);
    }

    /** @param {JudgedRun} run @param {Verdict} verdict @param {ConstructorParameters<typeof SourceEdit>} [edit] @param {RunExplainer} [explain] */
    async #draw(run, { outcome, judge, headline, handler, original, isSmallest }, edit, explain) {
        const failing = isSmallest ? "the smallest failing run that was found" : "a failing run";
        const about = judge === "thorough" && (outcome === "broken" || run.accident === "panic") ? failing : run.about;
        const canvas = make("div");
        fill(this.#run, canvas);
        try {
            const open = (/** @type {JudgedRun} */ it) => RunView.open(it, { goTo: this.#goTo });
            // The quick runs do not say which guarantee is linearizability.
            const view = await open({ isHistory: judge === "quick" && /\bnot linearizable\b/i.test(headline), ...run, about });
            const unedited = original && edit && await open({ ...original, isOriginal: true });
            const hasChanges = edit && (outcome === "broken" || outcome === "accident");
            if (hasChanges) await labLoad(["source-passages", "source-edit", "change-list", "run-pairs", "run-differences", "run-comparison"].map((name) => `../edit/${name}`));
            // The report may be cleared while the scripts load.
            if (!canvas.parentNode) return;
            this.#view = view;
            fill(this.#cause, explain?.(view));
            const changes = hasChanges ? new SourceEdit(...edit) : undefined;
            const comparison = unedited && changes && new RunComparison(view, unedited, changes, { isStandstill: Boolean(run.isStandstill), goTo: this.#goTo });
            if (run.accident && run.accident !== "panic") this.#verdict.firstElementChild?.after(VerdictReport.#aboutAccident(run, view));
            if (changes) this.#verdict.append(comparison?.element ?? ChangeList.of(changes, this.#goTo));
            // The handler that does not return may be far from the loop, which is among the changes.
            if (changes?.hunks.length && handler) this.#verdict.append(this.#places);
            fill(canvas, view.element, unedited && unedited.element);
            if (comparison) view.offer(comparison.ways);
            view.start(comparison ? comparison.opening : view.violation);
            if (hasChanges && view.bringIntoView(this.element)) this.#keepHeadline();
        } catch (error) {
            const why = error instanceof Error ? error.message : "its scripts cannot be loaded";
            canvas.replaceWith(VerdictReport.prose(`The verdict stands, but its run cannot be drawn: ${why.replace(/\.$/, "")}.`));
        }
    }

    /** If the page has scrolled past the headline to show the event, makes room for both: a long list of changes scrolls by itself. */
    #keepHeadline() {
        const changes = this.#verdict.querySelector(".report-changes");
        if (!(changes instanceof HTMLElement)) return;
        const { offsetHeight } = changes;
        const excess = Math.min(this.#menuBar() - this.#verdict.getBoundingClientRect().top, offsetHeight - VerdictReport.#LEAST_CHANGES, scrollY);
        if (excess <= 0) return;
        changes.classList.add("report-scrolls");
        changes.style.maxHeight = `${offsetHeight - excess}px`;
        scrollBy({ top: -excess, behavior: "instant" });
    }

    /** Names the event that does not end, or one of a flood, as the picture does. @param {JudgedRun} run @param {RunView} view */
    static #aboutAccident({ accident }, { events, violation }) {
        const { time, says } = events[violation];
        return make("p", { class: "report-prose" }, `${accident === "flood" ? "One of them is" : "The event is"} at ${time}: ${says}.`);
    }

    /** @param {VerdictStep[]} steps */
    #showSteps(steps) {
        refill(this.#steps, steps, () => {
            const reasons = steps.map(({ is, why = VerdictReport.#UNDECIDED }, index) =>
                is === "not fully tried" && VerdictReport.prose(`Step ${index + 1} is undecided, because ${why}.`));
            const current = steps.find(({ is }) => is === "failed" || is === "running");
            const aim = current?.about && make("div", { class: "report-aim" }, VerdictReport.prose(`Step ${steps.indexOf(current) + 1}: ${current.about}`));
            return [steps.length > 0 && make("ol", {}, ...steps.map(VerdictReport.#step)), ...reasons, aim];
        });
    }

    /** @param {VerdictStep} step */
    static #step({ name, about = "", failure = "fails", is }) {
        const result = is === "failed" ? failure : is === "not fully tried" && "undecided";
        return make("li", { "data-is": is, title: about }, make("i", { role: "img", "aria-label": is }),
            make("strong", {}, name, result && ` (${result})`), " ", make("span", {}, ...VerdictReport.#words(about)));
    }

    /** Creates a row for each place, with a link to its line. @param {NonNullable<Verdict["places"]>} places @returns {HTMLElement[]} */
    places(places) {
        const rows = places.map((place) => make("div", { class: "report-row" }, VerdictReport.link(place, this.#goTo), place.message && `: ${place.message}`));
        if (rows.length <= VerdictReport.#MOST_PLACES) return rows;
        const further = rows.splice(VerdictReport.#MOST_PLACES - 1);
        return [...rows, VerdictReport.fold(`${further.length} more`, make("div", {}, ...further))];
    }

    /** @param {Verdict} verdict */
    static #output({ outcome, output }) {
        if (!output) return undefined;
        const listing = VerdictReport.listing(output);
        listing.classList.add("report-output");
        if (outcome === "ran") return listing;
        return VerdictReport.fold(outcome === "invalid" ? "The compiler's messages" : "What the code printed", listing, true);
    }

    /** @param {NonNullable<Verdict["guarantees"]>} guarantees */
    static #guarantees(guarantees) {
        const rows = guarantees.map(({ says, is, why }) => make("li", { "data-is": is },
            make("b", {}, is), " ", make("span", {}, ...VerdictReport.#words(says), why && make("small", {}, ...VerdictReport.#words(why)))));
        return rows.length > 0 && VerdictReport.fold("The guarantees", make("ul", { class: "report-pairs report-guarantees" }, ...rows));
    }

    /** @param {Verdict} verdict */
    static #tried({ tried, run }) {
        const rows = (tried ?? []).map(({ count, about, isShown }) => make("li", {},
            make("b", {}, count === 1 ? "1 run" : `${count.toLocaleString("en")} runs`), " ",
            make("span", {}, ...VerdictReport.#words(about), isShown && run && make("small", {}, "The run above is of this kind."))));
        return rows.length > 0 && VerdictReport.fold("What was tried", make("ul", { class: "report-pairs report-tried" }, ...rows));
    }

    /** Turns the parts between backticks into code. @param {string} text */
    static #words(text) {
        return labReadableTimes(String(text)).split(/`([^`]*)`/).map((part, index) => (index % 2 === 1 ? make("code", {}, part) : part));
    }

    /** Creates a paragraph in which backticks mark code. @param {string} text */
    static prose(text) {
        return make("p", { class: "report-prose" }, ...VerdictReport.#words(text));
    }

    /** Creates a box for text whose columns matter. @param {string} text */
    static listing(text) {
        return make("pre", { class: "report-listing", tabIndex: 0 }, String(text).trimEnd());
    }

    /** @param {string} title @param {Node} content @param {boolean} [open] */
    static fold(title, content, open = false) {
        return make("details", { open }, make("summary", {}, title), content);
    }

    /** Creates a link to one or more lines of the editor. @param {CodePlace & { last?: number }} place @param {(place: CodePlace) => void} goTo */
    static link(place, goTo) {
        const { tab, line, last = line } = place;
        const lines = last > line ? `${line}–${last}` : line;
        return button(tab ? `${tab}:${lines}` : `${last > line ? "lines" : "line"} ${lines}`, () => goTo(place), { class: "report-place" });
    }
}
