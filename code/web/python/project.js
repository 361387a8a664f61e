// The page of a project or a practice problem: the editor, the buttons, and the steps that turn green.
/* global button, fill, make, notebookProgress, pythonDownload, PythonEditor, PythonResult, PythonSandbox, RunInterruption */
/* exported PythonProject */

class PythonProject {
    /** @param {HTMLElement} box */
    constructor(box) {
        this.name = box.dataset.project ?? "";
        /** The colleague's design, if this is a practice problem. */
        const { flawed } = box.dataset;
        this.isProblem = flawed !== undefined;
        this.editor = new PythonEditor(this.name, box.querySelector("pre")?.textContent ?? "", () => void this.grade());
        this.sandbox = new PythonSandbox(this.name, (news) => this.tell(news));
        this.result = new PythonResult(this.editor, this.sandbox, this.isProblem);
        this.report = this.result.report;
        /** @type {VerdictStep[]} */
        this.steps = Array.from(box.querySelectorAll("li"), ({ children: [name, about] }) =>
            ({ name: name.textContent, about: about.textContent, is: "not graded" }));
        /** The grader's remarks on the steps that have passed. @type {Set<string>} */
        this.remarks = new Set();
        this.report.clear(this.steps);
        this.grader = button(this.isProblem ? "Run" : "Grade", () => void this.grade(), { class: "lab-button python-grade", title: "Ctrl+Enter" });
        this.stopper = button("Stop", () => this.sandbox.stop(), { disabled: true });
        this.whole = button("Grade all steps", () => (this.grader.focus(), void this.grade(true)), { hidden: true });
        this.status = make("span", { class: "python-status" });
        this.editor.tools.append(button("Download", () => void this.download(), { title: "A folder in which a terminal grades this draft" }));
        if (flawed) this.editor.tools.append(button("Open the design of (b)", () => this.editor.open(flawed), { title: "Run it, and repair it. Your draft is kept." }));
        fill(box, this.editor.element, make("div", { class: "python-actions" }, this.grader, this.stopper, this.whole, this.status), this.report.element);
        if (RunInterruption.watch(this.name, () => Boolean(this.grader.ariaDisabled))) fill(this.status, `${RunInterruption.SAYS} Grade it again.`);
        /** The code that the report is about. @type {string | undefined} */
        this.graded = undefined;
        const compare = () => this.status.classList.toggle("python-stale", this.graded !== this.editor.text());
        this.editor.element.addEventListener("draft", compare);
        // Elsewhere, mdBook turns the page with the arrow keys, and opens the search with S.
        box.addEventListener("keydown", (event) => event.stopPropagation());
    }

    /** @param {boolean} [isWhole] whether to begin with step 1, even if the run that failed still fails */
    async grade(isWhole = false) {
        if (this.grader.ariaDisabled) return;
        const code = (this.graded = this.editor.text());
        this.status.classList.remove("python-stale");
        [this.grader.ariaDisabled, this.stopper.disabled, this.whole.hidden] = ["true", false, true];
        this.isRetry = false;
        this.remarks.clear();
        this.steps.forEach((_, index) => this.mark(index, "not graded"));
        fill(this.status);
        this.progress(this.sandbox.frame ? "Grading …" : "Loading Python …");
        /** @type {PythonReport | undefined} */
        let report;
        let drawn;
        try {
            report = /** @type {PythonReport} */ (await this.sandbox.ask("grade", this.name, code, !isWhole && this.result.failure));
            // A failure may have been charged to an earlier step than the one that was running.
            this.mark(this.running(), this.steps.some((step) => step.is === "failed") ? "not graded" : "failed");
            if (report.passed) report.remarks.unshift(...this.remarks);
            drawn = this.result.show(report, code, report.passed ? this.steps : this.stepsIn(report.recording));
            if (report.passed && !this.isProblem) this.solve();
        } catch (error) {
            this.mark(this.running(), "not graded");
            this.report.show({ outcome: "unjudged", headline: error instanceof Error ? error.message : String(error), steps: this.steps });
        }
        if (document.activeElement === this.stopper) this.grader.focus();
        [this.grader.ariaDisabled, this.stopper.disabled] = [null, true];
        const [passed, undecided] = ["passed", "not fully tried"].map((is) => this.steps.filter((it) => it.is === is).length);
        const count = `${passed} of ${this.steps.length} steps passed${undecided ? `, ${undecided} undecided` : ""}`;
        const outcome = this.isRetry ? "The run that failed last time still fails" : count;
        this.whole.hidden = !this.isRetry;
        fill(this.status, report && outcome);
        if (document.activeElement !== this.grader) return;
        this.report.reveal();
        await drawn;
        if (document.activeElement === this.grader && !report?.passed) this.report.revealRun();
    }

    /** Makes the step that fails agree with the run that is shown, as `steps_in_run.rs` says. @param {PythonRecording} [recording] @returns {VerdictStep[]} */
    stepsIn(recording) {
        return this.steps.map((step, index) => {
            const { failure, isDescribed = true } = recording?.steps[index] ?? {};
            return step.is === "failed" ? { ...step, failure, about: isDescribed ? step.about : "" } : step;
        });
    }

    /** @param {any[]} news */
    tell([kind, first, second, text, untried]) {
        // A worker's late news must not replace the report.
        if (!this.grader.ariaDisabled) return;
        if (kind === "loading") this.progress(`Loading Python: ${(first / 1e6).toFixed(1)} of ${(second / 1e6).toFixed(1)} MB`, first / second);
        if (kind === "starting") this.progress("Starting Python. This takes a few seconds, or up to a minute on a slow device …");
        if (kind === "begin") this.begin(0);
        if (kind === "progress") this.progress(`Grading step ${this.running() + 1} …`, first / second);
        if (kind === "again") {
            this.isRetry = true;
            this.mark(Number(first), "failed");
        }
        // Each verdict repeats the earlier steps, and the last step can find a run that fails one of them.
        if (kind !== "step" || (second && this.steps[first]?.is !== "running")) return;
        this.mark(Number(first), second ? (untried.length > 0 ? "not fully tried" : "passed") : "failed", untried[0]);
        // Below its first line, a step's text has notes in lower case, and whole sentences that belong to the verdict.
        for (const [, remark] of String(text).matchAll(/\n +([A-Z\d].*\.)$/gm)) this.remarks.add(remark);
        if (second) this.begin(Number(first) + 1);
        else this.progress("Shrinking the run that fails …", 1);
    }

    /** @param {string} says @param {number} [part] */
    progress(says, part = 0) {
        this.report.progress({ says, part, steps: this.steps });
    }

    /** @param {number} index */
    begin(index) {
        this.mark(index, "running");
        this.progress(index < this.steps.length ? `Grading step ${index + 1} …` : "Writing the report …");
    }

    /** Returns the index of the step that is being graded, or -1. */
    running() {
        return this.steps.findIndex(({ is }) => is === "running");
    }

    /** @param {number} index @param {VerdictStep["is"]} is @param {string} [why] */
    mark(index, is, why) {
        if (this.steps[index]) Object.assign(this.steps[index], { is, why });
    }

    /** Ticks the exercise to which the page links, if there is one. */
    solve() {
        const link = document.querySelector("main a[href*='#exercise-']")?.getAttribute("href");
        const [, page, number] = /^\.\.\/(.*)\.html#exercise-(\d+)$/.exec(link ?? "") ?? [];
        if (page) notebookProgress.set(({ solved }) => void (solved[number] ??= { page, at: Date.now() }));
    }

    async download() {
        await pythonDownload(this.name, this.editor.text()).catch((error) => fill(this.editor.notice, error.message));
    }
}
