// The lines of the reader's file that an event runs, each with its effects and changes.
/* global EventList, fill, make, VerdictReport */
/* exported PythonLines */

/** A row of `tracing.py`. @typedef {Pick<ReportedEvent, "effects" | "changes"> & { line: number, depth: number }} PythonLine */
/** @typedef {{ sandbox: PythonSandbox, goTo: (place: CodePlace) => void, quote: (line: number) => string }} PythonPage */

class PythonLines {
    #rows = make("div", { class: "python-lines", role: "group", "aria-label": "Lines", tabIndex: 0 });
    element = VerdictReport.fold("The lines that this event runs", this.#rows, true);
    #page;
    /** The calls that were asked for last. @type {number[] | undefined} */
    #calls;

    /** @param {PythonPage} page */
    constructor(page) {
        this.#page = page;
    }

    /** @param {number[]} calls indexes into the journal. A lower layer can deliver several messages in one event. */
    async show(calls) {
        this.#calls = calls;
        const rows = (await Promise.all(calls.map((call) => this.#rowsOf(call)))).flat();
        if (calls === this.#calls) fill(this.#rows, ...rows, rows.length === 0 && VerdictReport.prose("No line of your file runs in this event."));
    }

    /** @param {number} call */
    async #rowsOf(call) {
        const { sandbox, goTo, quote } = this.#page;
        /** @type {{ ok?: { lines: PythonLine[], ending: string }, error?: string }} */
        const { ok, error } = await sandbox.ask("lines", call).catch((failure) => ({ error: failure.message }));
        const rows = (ok?.lines ?? []).map(({ line, depth, effects, changes }) => {
            const source = make("div", { class: "report-row" }, VerdictReport.link({ line }, goTo), `: ${quote(line)}`);
            const row = make("div", {}, source, ...EventList.details({ effects, changes }, goTo));
            row.style.marginInlineStart = `${Number(depth)}em`;
            return row;
        });
        const ending = ok?.ending ?? error;
        return ending ? [...rows, VerdictReport.prose(ending)] : rows;
    }
}
