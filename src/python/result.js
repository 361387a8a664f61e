// Shows the grader's report and its hints.
/* global button, fill, make, PythonEvents */
/* exported PythonResult */

/**
 * `Report` in `report.py`.
 * @typedef {Record<"passed" | "has_breakpoint", boolean> & Record<"lines" | "unreached" | "listed" | "marked", number[]> & Record<"events" | "remarks", string[]> & Record<"node" | "step" | "records", number>
 *     & Record<"guarantee" | "run" | "verdict" | "says" | "table" | "ending" | "whole" | "cause" | "output" | "ask" | "address", string>} PythonReport
 */

class PythonResult {
    /** @param {PythonEditor} editor @param {PythonSandbox} sandbox */
    constructor(editor, sandbox) {
        this.editor = editor;
        this.sandbox = sandbox;
        this.above = make("div", { class: "python-verdict", role: "status" });
        this.below = make("div", { class: "python-details" });
        /** The last failure that had a run. @type {Pick<PythonReport, "step" | "guarantee" | "run"> | undefined} */
        this.failure = undefined;
    }

    /** Creates a paragraph in which backticks mark code. @param {unknown} text @param {string} [name] */
    prose(text, name = "") {
        return make("p", { class: name }, ...String(text).split("`").map((part, place) => (place % 2 ? make("code", {}, part) : part)));
    }

    /** Creates a listing in which "line 7" at the start of a row or an item leads to that line. @param {unknown} text */
    listing(text) {
        const parts = String(text).trimEnd().split(/(?<=^ *|; )(line \d+)(?=:)/m);
        return make("pre", { tabIndex: 0 }, ...parts.map((part, place) => (place % 2 ? button(part, () => this.editor.goTo(Number(part.slice(5))), { class: "python-line" }) : part)));
    }

    /** @param {string} title @param {Node} content @param {boolean} [open] */
    fold(title, content, open = false) {
        return make("details", { open }, make("summary", {}, title), content);
    }

    /** Replaces the report by a message, or by nothing. @param {string} [message] */
    say(message) {
        delete this.above.dataset.passed;
        fill(this.above, message && this.prose(message));
        fill(this.below);
    }

    /** @param {PythonReport} report @param {string} code the text that was graded */
    show(report, code) {
        const { passed, verdict, lines, says, table, ending, whole, cause, output, ask, address, step, guarantee, run } = report;
        if (run) this.failure = passed ? undefined : { step, guarantee, run };
        const events = run ? new PythonEvents(this, report) : undefined;
        const quote = (/** @type {number[]} */ numbers) => numbers.length > 0
            && this.listing(numbers.map((line) => `line ${line}: ${code.split("\n")[line - 1]?.trim() ?? ""}`).join("\n"));
        const [headline, ...rest] = passed ? verdict.split("\n") : [verdict];
        if (code === this.editor.text()) this.editor.mark(lines.slice(0, 1));
        this.above.dataset.passed = String(passed);
        fill(this.above,
            this.prose(headline, "python-headline"),
            quote(lines),
            says && this.prose(`The broken guarantee: ${says}.`), ending && this.prose(ending),
            cause && (events?.link(this.listing(cause)) ?? this.listing(cause)),
            ...report.remarks.map((it) => this.prose(it)), quote(report.unreached),
            report.has_breakpoint && this.prose("The page passes over `breakpoint()`. Step through the lines below, or press Download and use a terminal."),
            ask && this.prose(`Ask yourself: ${ask}`),
            passed && this.prose("Below is one run without faults. Select a node or a packet to add your own."));
        fill(this.below,
            events && this.fold("The lines that each event runs", events.element, !passed),
            output && this.fold("What your code prints in this run", this.listing(output), true),
            table && this.fold("The run as text", this.listing(passed ? table : whole)),
            passed ? this.fold("What was tried", this.prose(rest.join("\n").trim())) : address && this.hinter(0));
    }

    /** Creates the button for a hint. @param {number} index @returns {HTMLButtonElement} */
    hinter(index) {
        const title = `Hint ${index + 1} of 3`;
        const asker = button(title, async () => {
            asker.disabled = true;
            const { ok, error } = await this.sandbox.ask("hint", { ...this.failure, index }).catch((failure) => ({ error: failure.message }));
            const text = ok?.text ?? error ?? "The run went differently this time, so there is no hint.";
            const hint = this.fold(title, index === 2 ? this.listing(text) : this.prose(text), true);
            asker.replaceWith(hint, ...(index < 2 ? [this.hinter(index + 1)] : []));
            hint.querySelector("summary")?.focus();
        });
        return asker;
    }
}
