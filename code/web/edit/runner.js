// Run and Stop: has a program judged, and shows the verdict.
/* global button, ChangeExperiment, fill, judgeProgram, labLoad, make, path_to_root, ProgramJudge, recordedVerdict, RunInterruption, SourceEdit, VerdictReport */
/* exported RunControls */

class RunControls {
    static #EDIT_SCRIPTS = ["source-passages", "source-changes", "source-edit", "change-list", "partial-edit", "change-search", "experiment"].map((name) => `../edit/${name}`);
    /** The controls that started the latest run. A page runs one program at a time. @type {RunControls | undefined} */
    static #latest;

    #program;
    #tabs;
    #report;
    /** @type {AbortController | undefined} */
    #running;
    /** The verdict of the last run, and the files that it is about. @type {{ verdict: Verdict, files: ProgramFile[] } | undefined} */
    #judged;
    /** The search for the guilty change of that verdict. @type {ChangeExperiment | undefined} */
    #experiment;
    #showsRecording = false;
    /** Whether the page was reloaded during the last run. */
    #wasInterrupted;
    #runButton = button("Run", () => void this.run(), { class: "program-run", title: "Ctrl+Enter" });
    #stopButton = button("Stop", () => this.stop(), { class: "program-stop", hidden: true });
    status = make("span", { class: "program-status", role: "status" });
    bar = make("div", { class: "program-bar" }, this.#runButton, this.#stopButton, this.status);
    output = make("div", { class: "program-output" });

    /** @param {EditableProgram} program @param {ProgramTabs} tabs @param {string} name that of the editor in this page */
    constructor(program, tabs, name) {
        this.#program = program;
        this.#tabs = tabs;
        this.#report = new VerdictReport({ goTo: (place) => tabs.goTo(place) });
        this.output.append(this.#report.element);
        this.#wasInterrupted = RunInterruption.watch(name, () => Boolean(this.#running));
    }

    async run() {
        const running = this.#begin();
        const files = this.#tabs.files.map(({ file, draft }) => ({ ...file, text: draft.text }));
        const onProgress = (/** @type {VerdictProgress} */ progress) => {
            if (this.#running === running) this.#report.progress(progress);
        };
        this.#tabs.mark([]);
        fill(this.status, "Running …");
        onProgress({ says: "Compiling …" });
        this.output.scrollIntoView({ block: "nearest" });
        const [judged, edit] = await Promise.all([judgeProgram(this.#program, files, { signal: running.signal, onProgress }), this.#editOf(files)]);
        // A newer run has taken this one's place.
        if (this.#running !== running) return;
        const isUntested = judged.outcome === "holds" && edit?.hunks.length !== 0 && judged.sameRuns !== undefined;
        const verdict = isUntested ? RunControls.#untested(judged) : judged;
        this.#judged = { verdict, files };
        const hasSuspects = edit && ProgramJudge.isFailure(verdict) && (edit.changes.length > 1 || edit.isRewritten);
        this.#experiment = hasSuspects ? new ChangeExperiment(this.#program, this.#judged, edit, {
            start: () => void this.#findGuiltyChange(),
            stop: () => this.stop(),
            show: () => this.#showExperiment(true),
            goTo: (place) => this.#tabs.goTo(place),
        }) : undefined;
        const needsWaysOut = judged.outcome === "unjudged" && !running.signal.aborted;
        this.#report.show(verdict, { notes: needsWaysOut ? RunControls.#waysOut() : [this.#experiment?.element], edit: edit && [this.#program.files, files] });
        this.#setRunning(undefined);
        this.update();
        if (this.#isStale()) return;
        this.#tabs.mark(verdict.places ?? []);
        if (!running.signal.aborted) this.#reveal(judged);
    }

    /** Stops the page's last run, and returns the controller of a new one. */
    #begin() {
        RunControls.#latest?.stop();
        RunControls.#latest = this;
        const running = new AbortController();
        this.#setRunning(running);
        return running;
    }

    /** Returns nothing for an exercise, or if the scripts cannot be loaded: a verdict does not need them. @param {ProgramFile[]} files */
    async #editOf(files) {
        if (this.#program.isExercise) return undefined;
        return labLoad(RunControls.#EDIT_SCRIPTS).then(() => new SourceEdit(this.#program.files, files), () => undefined);
    }

    /** Takes the green and the ticks from a pass in runs that all equal the original's. @param {Verdict} pass @returns {Verdict} */
    static #untested(pass) {
        return { ...pass, outcome: "unchanged", headline: "No guarantee was broken.", steps: undefined, guarantees: undefined };
    }

    async #findGuiltyChange() {
        const running = this.#begin();
        fill(this.status, "Trying your changes one at a time …");
        await this.#experiment?.run(running.signal);
        if (this.#running !== running) return;
        const { top, bottom } = this.#experiment?.element.getBoundingClientRect() ?? new DOMRect();
        this.#setRunning(undefined);
        this.#showExperiment(bottom > 0 && top < innerHeight);
        this.update();
    }

    /** Shows the report that the experiment has chosen. @param {boolean} isWatched whether the reader is looking at it */
    #showExperiment(isWatched) {
        if (!this.#experiment || !this.#judged) return;
        const { element, shown: { verdict, changes } } = this.#experiment;
        const hasFocus = isWatched && (element.contains(document.activeElement) || document.activeElement === document.body);
        this.#report.show(verdict, { notes: [element], edit: [this.#program.files, this.#judged.files, changes] });
        if (!this.#isStale()) this.#tabs.mark(verdict.places ?? []);
        if (hasFocus) element.focus({ preventScroll: true });
        if (isWatched) this.output.scrollIntoView({ block: "start", behavior: "instant" });
    }

    stop() {
        this.#running?.abort();
    }

    /** @param {AbortController | undefined} running */
    #setRunning(running) {
        this.#running = running;
        if (document.activeElement === this.#stopButton) this.#runButton.focus();
        this.#stopButton.hidden = !running;
        this.output.ariaBusy = String(Boolean(running));
    }

    /** Links to the ways that need no Playground, unless the program has run on this machine. */
    static #waysOut() {
        if (/** @type {{ notebook: ProgramRunner }} */ (/** @type {unknown} */ (window)).notebook.token) return [];
        const link = (/** @type {string} */ page, /** @type {string} */ text) => make("a", { href: path_to_root + page }, text);
        return [make("p", {}, "You can also ", link("reading.html#on-your-own-machine", "run it on your own machine"),
            ", or ", link("python/start.html", "write the algorithm in Python"), ", which this browser grades by itself.")];
    }

    /** Scrolls to the report, unless the reader has moved on to another part of the page. @param {Verdict} verdict */
    #reveal(verdict) {
        const { top, bottom } = this.bar.getBoundingClientRect();
        if (bottom < 0 || top > innerHeight) return;
        // A picture needs the whole window, whereas a compiler's error is best read with the code.
        const isPictured = verdict.run && verdict.outcome !== "holds";
        if (isPictured) this.output.scrollIntoView({ block: "start" });
        else this.#report.reveal();
    }

    #isStale() {
        return this.#tabs.files.some(({ draft }, index) => draft.text !== this.#judged?.files[index].text);
    }

    /** Says whether the report still belongs to the code. Before the first run, the original code has its recorded verdict. */
    update() {
        if (this.#running) return;
        if (this.#judged) return this.#say(this.#isStale() ? "The code has changed since this report." : VerdictReport.status(this.#judged.verdict));
        const isEdited = this.#tabs.files.some(({ draft }) => draft.isEdited);
        const recorded = isEdited ? undefined : recordedVerdict(this.#program);
        if (!recorded) this.#report.clear();
        else if (!this.#showsRecording) this.#report.show(recorded);
        this.#showsRecording = Boolean(recorded);
        if (this.#wasInterrupted) return this.#say(`${RunInterruption.SAYS} Run it again.`);
        this.#say(recorded ? "Below is the recorded result of the original." : "");
    }

    /** A screen reader would repeat a status that is set again at each key. @param {string} text */
    #say(text) {
        if (this.status.textContent !== text) fill(this.status, text);
    }

    destroy() {
        this.stop();
        this.#running = undefined;
        this.#report.clear();
    }
}
