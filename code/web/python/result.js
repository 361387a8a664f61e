// Puts the grader's result into the report, with the parts that only Python has: traced lines and hints.
/* global button, make, PythonRun, ReportCause, VerdictReport */
/* exported PythonResult */

/**
 * `Report` in `report.py`, to which frame.js adds the recording.
 * @typedef {Record<"passed" | "has_breakpoint", boolean> & Record<"lines" | "unreached", number[]> & Record<"step", number>
 *     & Record<"guarantee" | "run" | "verdict" | "summary" | "tried" | "says" | "table" | "ending" | "whole" | "cause" | "output" | "ask" | "address", string>
 *     & { remarks: string[], recording?: PythonRecording }} PythonReport
 */

class PythonResult {
    static #HINTS = 3;

    /** The last failure that had a run. @type {Pick<PythonReport, "step" | "guarantee" | "run"> | undefined} */
    failure;
    #editor;
    #sandbox;
    /** Whether the code is the design of a practice problem, for which the grader has no hints. */
    #isProblem;
    /** The lines of the code that was graded. @type {string[]} */
    #source = [];
    #goTo = (/** @type {CodePlace} */ { line }) => this.#editor.goTo(line);
    #quote = (/** @type {number} */ line) => this.#source[line - 1]?.trim() ?? "";

    /** @param {PythonEditor} editor @param {PythonSandbox} sandbox @param {boolean} isProblem */
    constructor(editor, sandbox, isProblem) {
        this.#isProblem = isProblem;
        this.#editor = editor;
        this.#sandbox = sandbox;
        this.report = new VerdictReport({ goTo: this.#goTo, lab: sandbox.element });
    }

    /** Settles once the run is drawn. @param {PythonReport} result @param {string} code the text that was graded @param {VerdictStep[]} steps */
    show(result, code, steps) {
        const { passed, lines, step, guarantee, run, recording } = result;
        this.#source = code.split("\n");
        if (run) this.failure = passed ? undefined : { step, guarantee, run };
        if (code === this.#editor.text()) this.#editor.mark(lines.slice(0, 1));
        const about = passed ? "a run without faults" : "a failing run";
        const own = recording && new PythonRun(recording, about, { sandbox: this.#sandbox, goTo: this.#goTo, quote: this.#quote });
        const explain = (/** @type {RunView} */ view) => {
            own?.fit(view);
            return passed ? undefined : ReportCause.of(view, Boolean(recording?.isStandstill), this.#goTo);
        };
        return this.report.show({ ...this.#verdict(result), steps, run: own?.run }, { notes: this.#notes(result), details: this.#details(result), explain });
    }

    /** @param {PythonReport} result @returns {Verdict} */
    #verdict({ passed, verdict, summary, says, lines, ending, cause, run, remarks, output }) {
        const failure = says ? "broken" : "accident";
        return {
            outcome: passed ? "holds" : failure,
            judge: "thorough",
            headline: passed ? summary : verdict,
            broken: says,
            places: this.#quoted(lines),
            // Without a run, the cause only names the event.
            remarks: [run ? ending : cause, ...remarks].filter(Boolean),
            output,
        };
    }

    /** @param {number[]} lines */
    #quoted(lines) {
        return lines.map((line) => ({ line, message: this.#quote(line) }));
    }

    /** @param {PythonReport} result */
    #notes({ passed, unreached, has_breakpoint, ask }) {
        const { prose } = VerdictReport;
        return [
            ...this.report.places(this.#quoted(unreached)),
            has_breakpoint && prose("The page passes over `breakpoint()`. Step through the events below, or press Download and use a terminal."),
            ask && prose(`Ask yourself: ${ask}`),
            passed && this.#isProblem && prose("Now explain why your design is correct, as the question asks. No number of runs replaces that argument."),
            passed && prose("Below is one run without faults. Press Take over to add your own."),
        ];
    }

    /** @param {PythonReport} result */
    #details({ passed, recording, table, cause, whole, tried, address }) {
        const { fold, listing, prose } = VerdictReport;
        return [
            table && fold("The run as text", listing(passed ? table : `${cause}\n\n${whole}`), !recording),
            passed ? fold("What was tried", prose(tried)) : address && !this.#isProblem && this.#hinter(0),
        ];
    }

    /** Creates the button for a hint. @param {number} index @returns {HTMLButtonElement} */
    #hinter(index) {
        const { fold, listing, prose } = VerdictReport;
        const title = `Hint ${index + 1} of ${PythonResult.#HINTS}`;
        const isLast = index + 1 === PythonResult.#HINTS;
        const asker = button(title, async () => {
            const waiting = make("p", {}, "Working out the hint … ", button("Stop", () => this.#sandbox.stop()));
            asker.replaceWith(waiting);
            const { ok, error } = await this.#sandbox.ask("hint", { ...this.failure, index }).catch((failure) => ({ error: failure.message }));
            const text = ok?.text ?? error ?? "The run went differently this time, so there is no hint.";
            const hint = fold(title, isLast ? listing(text) : prose(text), true);
            waiting.replaceWith(hint, ...(isLast ? [] : [this.#hinter(index + 1)]));
            hint.querySelector("summary")?.focus();
        });
        return asker;
    }
}
