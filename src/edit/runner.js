// Run and Stop: has a program judged, and shows the verdict.
/* global button, fill, judgeProgram, make, path_to_root, recordedVerdict, RunInterruption, VerdictReport */
/* exported RunControls */

class RunControls {
    /** The controls that started the latest run. A page runs one program at a time. @type {RunControls | undefined} */
    static #latest;

    #program;
    #tabs;
    #report;
    /** @type {AbortController | undefined} */
    #running;
    /** The verdict of the last run, and the files that it is about. @type {{ verdict: Verdict, files: ProgramFile[] } | undefined} */
    #judged;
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
        RunControls.#latest?.stop();
        RunControls.#latest = this;
        const running = new AbortController();
        this.#setRunning(running);
        const files = this.#tabs.files.map(({ file, draft }) => ({ ...file, text: draft.text }));
        const onProgress = (/** @type {VerdictProgress} */ progress) => {
            if (this.#running === running) this.#report.progress(progress);
        };
        this.#tabs.mark([]);
        fill(this.status, "Running …");
        onProgress({ says: "Compiling …" });
        this.output.scrollIntoView({ block: "nearest" });
        const verdict = await judgeProgram(this.#program, files, { signal: running.signal, onProgress });
        // A newer run has taken this one's place.
        if (this.#running !== running) return;
        this.#judged = { verdict, files };
        /** @type {ConstructorParameters<typeof SourceEdit>} */
        const edit = [this.#program.files, files, /** @type {{ notebook: ProgramRunner }} */ (/** @type {unknown} */ (window)).notebook.masked];
        this.#report.show(verdict, { notes: verdict.outcome === "unjudged" && !running.signal.aborted ? RunControls.#waysOut() : [], edit: this.#program.isExercise ? undefined : edit });
        this.#setRunning(undefined);
        this.update();
        if (this.#isStale()) return;
        this.#tabs.mark(verdict.places ?? []);
        if (!running.signal.aborted) this.#reveal(verdict);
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
