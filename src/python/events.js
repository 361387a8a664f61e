// The events of the reported run, and the lines that each of them runs.
/* global button, EventList, EventPath, fill, make, VerdictReport */
/* exported PythonEvents */

/**
 * These come from `timeline.py` and `tracing.py`. A fault has no `call`, which is an index into the journal.
 * @typedef {{ at: number, records: number, node: number }} PythonMoment where the lab stands after an event
 * @typedef {ReportedEvent & { call?: number, moment: PythonMoment | null }} PythonEvent
 * @typedef {Pick<ReportedEvent, "effects" | "changes"> & { line: number, depth: number }} PythonLine
 */

class PythonEvents {
    #title = make("b");
    #lines = make("div", { class: "python-lines" });
    #isEveryEvent = make("input", { type: "checkbox" });
    #index = 0;
    #events;
    #page;
    #list;
    #slider;

    /**
     * @param {PythonEvent[]} events
     * @param {{ sandbox: PythonSandbox, goTo: (place: CodePlace) => void, quote: (line: number) => string }} page
     */
    constructor(events, page) {
        this.#events = events;
        this.#page = page;
        this.#list = new EventList(events, { goTo: page.goTo, onSelect: (index) => this.#choose(index) });
        this.#slider = make("input", { type: "range", min: "0", max: String(events.length - 1), "aria-label": "Event" });
        this.#slider.oninput = () => this.#choose(this.#slider.valueAsNumber);
        const back = button("Previous event", () => this.#step(-1));
        const next = button("Next event", () => this.#step(1));
        const stepper = make("div", { class: "python-stepper" }, back, next, this.#slider, make("label", {}, this.#isEveryEvent, " Every event"));
        this.element = make("div", { class: "python-events" }, stepper, this.#list.element, this.#title, this.#lines);
    }

    /** Shows the event at which the lab opens. The list must be in the page by now, so that it can scroll. */
    start() {
        const marked = this.#events.findLastIndex(({ isMarked }) => isMarked);
        void this.#show(Math.max(0, marked));
    }

    /** @param {number} by */
    #step(by) {
        const isEvery = this.#isEveryEvent.checked || !this.#events.some(({ isMarked }) => isMarked);
        this.#choose(isEvery ? this.#index + by : (EventPath.next(this.#events, this.#index, by) ?? this.#index));
    }

    /** Shows an event here and in the lab. @param {number} index */
    #choose(index) {
        if (!(index in this.#events)) return;
        const { moment } = this.#events[index];
        if (moment) this.#page.sandbox.post({ moment });
        void this.#show(index);
    }

    /** @param {number} index */
    async #show(index) {
        const { time, says, call } = this.#events[index];
        this.#index = index;
        this.#list.select(index);
        Object.assign(this.#slider, { value: index, ariaValueText: `${time}: ${says}` });
        const rows = call === undefined ? [] : await this.#rowsOf(call);
        if (index !== this.#index) return;
        fill(this.#title, rows.length > 0 ? "The lines that this event runs" : "No line of your file runs in this event.");
        fill(this.#lines, ...rows);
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
