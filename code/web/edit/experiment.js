// Finds the guilty change of a failing edit by judging its changes apart, and says in the report what it has found.
/* global button, ChangeList, ChangeSearch, fill, judgeAgain, make, PartialEdit, ProgramJudge, VerdictReport */
/* exported ChangeExperiment */

class ChangeExperiment {
    /** The number of trials for one click. Each sends at most one request, whose reply can have 23 MB. */
    static #MOST_TRIALS = 4;
    /** The number of a trial's passages that are named. */
    static #MOST_NAMED = 4;
    /** The words for one passage and for several. */
    static #RESULTS = {
        fails: ["alone fails", "together fail"],
        passes: ["alone passes", "together pass"],
        invalid: ["alone does not compile", "together do not compile"],
    };

    element = make("div", { class: "report-experiment", tabIndex: -1 });
    #program;
    #edit;
    #actions;
    #search;
    /** The verdict on the whole edit. */
    #whole;
    /** The verdict on each part that has failed. @type {Map<SourceHunk[], Verdict>} */
    #verdicts = new Map();
    #showsWhole = false;
    /** Why the last trial has no result. */
    #trouble = "";

    /**
     * @param {EditableProgram} program @param {{ verdict: Verdict }} judged @param {SourceEdit}
     * edit
     * @param {{ start: () => void, stop: () => void, show: () => void, goTo: (place: CodePlace) => void }} actions `show` draws the report anew
     */
    constructor(program, { verdict }, edit, actions) {
        this.#program = program;
        this.#edit = edit;
        this.#actions = actions;
        this.#whole = verdict;
        this.#search = new ChangeSearch(edit.changes);
        this.#describe();
    }

    /** The verdict to show, and the changes that it is about, each as the indexes of its passages. */
    get shown() {
        const changes = this.#showsWhole ? this.#edit.changes : this.#blamed()[0];
        const hunks = changes.flat();
        const [, verdict = this.#whole] = [...this.#verdicts].find(([tried]) => tried.length === hunks.length && hunks.every((hunk) => tried.includes(hunk))) ?? [];
        return { verdict, changes: changes.map((change) => change.map((hunk) => this.#edit.hunks.indexOf(hunk))) };
    }

    /** Returns the sets of changes that have failed, beginning with the one that the report is about. */
    #blamed() {
        const { soleCulprit, findings: { culprits, suspects } } = this.#search;
        if (soleCulprit) return [soleCulprit];
        return suspects.length > 0 ? [...culprits, suspects] : culprits;
    }

    /** Judges parts of the edit, one after another. It never rejects. @param {AbortSignal} signal */
    async run(signal) {
        this.#trouble = "";
        this.#showsWhole = false;
        for (let left = ChangeExperiment.#MOST_TRIALS; left > 0 && !signal.aborted; left -= 1) {
            const hunks = this.#search.next(left);
            if (!hunks) break;
            const part = new PartialEdit(this.#program.files, this.#edit, hunks);
            const verdict = await judgeAgain(this.#program, part.files, this.#whole, { signal, onProgress: this.#progress(hunks, left) });
            if (verdict.outcome === "unjudged") {
                this.#trouble = verdict.headline;
                break;
            }
            const result = ProgramJudge.isFailure(verdict) ? "fails" : verdict.outcome === "invalid" ? "invalid" : "passes";
            this.#search.note({ hunks, result }, part.undoneAt(verdict.places ?? []));
            if (result === "fails") this.#verdicts.set(hunks, part.inEditor(verdict));
        }
        this.#describe();
    }

    /** Shows that a trial has begun, and returns the function that shows its progress. @param {SourceHunk[]} hunks @param {number} left */
    #progress(hunks, left) {
        const [bar, activity] = [make("progress", { value: 0, "aria-label": "Progress" }), make("span")];
        const number = ChangeExperiment.#MOST_TRIALS - left + 1;
        const hasFocus = this.element.contains(document.activeElement);
        fill(this.element,
            make("p", { class: "report-prose" }, make("b", {}, `Trial ${number} of at most ${ChangeExperiment.#MOST_TRIALS}: `), "the original with only ", ...this.#links(hunks), "."),
            make("div", { class: "report-progress", "aria-live": "off" }, button("Stop", this.#actions.stop), bar, activity),
            this.#results());
        if (hasFocus) this.element.focus({ preventScroll: true });
        return (/** @type {VerdictProgress} */ { says, part }) => {
            bar.value = Number.isFinite(part) ? Number(part) : 0;
            fill(activity, says);
        };
    }

    #describe() {
        const { trials, changes } = this.#search;
        const [blamed] = this.#blamed();
        const isOpen = !this.#edit.isRewritten && Boolean(this.#search.next(ChangeExperiment.#MOST_TRIALS));
        const offer = button(trials.length > 0 ? "Continue the search" : "Find the guilty change", this.#actions.start, { class: "report-offer", title: "Judges your changes one at a time. Your code stays as it is." });
        const other = button(this.#showsWhole ? `Show the report on ${blamed.length > 1 ? "the changes that fail" : "the guilty change"}` : "Show the report on the whole edit", () => {
            this.#showsWhole = !this.#showsWhole;
            this.#describe();
            this.#actions.show();
        }, { class: "report-more" });
        const scope = this.#showsWhole ? [" This report is about your whole edit. "] : [" This report is only about ", ...this.#links(blamed.flat()), ". "];
        fill(this.element,
            make("p", { class: "report-prose" }, ...this.#finding(), ...(blamed.length < changes.length ? [...scope, other] : [])),
            this.#results(),
            this.#trouble && VerdictReport.prose(`The search has not finished. ${this.#trouble}`),
            isOpen && offer);
    }

    /** Says what the trials have shown, and no more. @returns {(string | Node)[]} */
    #finding() {
        const { trials, changes, untried, soleCulprit } = this.#search;
        if (this.#edit.isRewritten) return ["Your edit rewrites most of the algorithm, so its changes cannot be tried one at a time."];
        if (trials.length === 0) return [`You have made ${changes.length} changes, and one run cannot show which of them is at fault.`];
        if (changes.length === 1) return [make("b", {}, "Your passages count as one change, "), "because they do not compile apart."];
        const [first, ...others] = this.#blamed();
        return [
            ...this.#firstFinding(first),
            ...others.flatMap((part) => [" ", ...this.#links(part.flat()), this.#passages(part.flat()).length > 1 ? " also fail together." : " also fails by itself."]),
            ...(soleCulprit ? [" The rest of your edit passes."] : []),
            ...(untried.length > 0 ? [" Untried alone: ", ...this.#links(untried.flat()), "."] : []),
        ];
    }

    /** @param {SourceChange[]} failing @returns {(string | Node)[]} */
    #firstFinding(failing) {
        const lead = (/** @type {string} */ text) => make("b", {}, text);
        const places = this.#links(failing.flat());
        if (failing.length === 1) {
            const alone = this.#passages(failing[0]).length > 1 ? "These lines depend on each other, so they count as one change. It fails by itself." : "It fails by itself.";
            return [lead(`${this.#search.soleCulprit ? "The" : "A"} guilty change is at `), ...places, `. ${alone}`];
        }
        const isCombination = failing.every((change) => this.#search.resultOf([change]) === "passes");
        if (isCombination) return [lead("Only a combination fails: "), ...places, ". Each of these changes passes by itself."];
        return [lead("No single change has failed so far. "), "These fail together: ", ...places, "."];
    }

    #results() {
        const { trials } = this.#search;
        const rows = trials.map(({ hunks, result }, index) => make("div", {}, `Trial ${index + 1}: `, ...this.#links(hunks), ` ${ChangeExperiment.#RESULTS[result][Number(this.#passages(hunks).length > 1)]}.`));
        return rows.length > 0 && make("div", { class: "report-prose report-trials" }, ...rows);
    }

    /** @param {SourceHunk[]} hunks */
    #passages(hunks) {
        const inOrder = this.#edit.hunks.filter((hunk) => hunks.includes(hunk));
        return ChangeList.passagesOf({ hunks: inOrder, changes: this.#search.changes });
    }

    /** @param {SourceHunk[]} hunks @returns {(string | Node)[]} */
    #links(hunks) {
        const passages = this.#passages(hunks);
        // A deleted line has the number of the line that follows it, which may be a new one.
        const links = passages.slice(0, ChangeExperiment.#MOST_NAMED).map(({ place, removed, added }) => (
            make("span", {}, VerdictReport.link(place, this.#actions.goTo), added.length === 0 && " (deleted)", removed.length === 0 && " (added)")));
        const all = passages.length > links.length ? [...links, `${passages.length - links.length} more`] : links;
        return all.flatMap((link, index) => (index === 0 ? [link] : [index === all.length - 1 ? " and " : ", ", link]));
    }
}
