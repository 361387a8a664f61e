// Fits the view of a judged run to Python: values stay as Python writes them, events have their lines, and the lab is in the sandbox.
/* global button, fill, make, PythonLines, RunStates */
/* exported PythonRun */

/**
 * @typedef {{ record: number, node: number, handler: DecidingEffect, effects: DecidingEffect[], fields: StateField[] | null, printed: string, raises: boolean }} PythonCall
 *     a call of a handler, as `judged_run.py` describes it
 * @typedef {Pick<JudgedRun, "scenario" | "names" | "trace" | "omitted" | "marked" | "main" | "needed" | "isStandstill" | "isHistory">
 *     & { calls: PythonCall[], focus: number[], steps: { failure: string, isDescribed: boolean }[] }} PythonRecording as `recording` of `grader.py` returns it, to which frame.js adds the needed faults
 * @typedef {{ at: number, records: number, node: number }} PythonMoment where the lab stands after an event
 */

/** Tells a listener of each event whose states are shown. */
class PythonStates extends RunStates {
    /** @type {((event: RunEvent) => void) | undefined} */
    onShow;

    /** @override @param {RunEvent} event @param {Scene[]} scenes */
    show(event, scenes) {
        super.show(event, scenes);
        this.onShow?.(event);
    }
}

class PythonRun {
    /** The number of an event's effects that are listed. A flood has thousands. */
    static #MOST_EFFECTS = 20;
    /** The board of these scenarios cannot follow a message through Python's packets, so it would show empty buffers. */
    static #WITH_BUFFERS = ["fifo-link", "lamport-total-order"];

    #recording;
    #page;
    /** The indexes of the calls in each event, by its first record. */
    #calls;

    /** @param {PythonRecording} recording @param {string} about @param {PythonPage} page */
    constructor(recording, about, page) {
        // Only these parts are taken, because the reader's code could add others, such as a program for the page to start.
        const { scenario, names, trace, omitted, marked, main, needed, isStandstill, isHistory, calls } = recording;
        this.#recording = recording;
        this.#page = page;
        this.#calls = Map.groupBy(calls.keys(), (index) => calls[index].record);
        /** @type {JudgedRun} */
        this.run = {
            scenario: PythonRun.#WITH_BUFFERS.includes(scenario ?? "") ? "python" : scenario,
            names, about, trace, omitted, marked, main, needed, isStandstill, isHistory,
            states: calls.flatMap(({ record, node, fields }) => (fields ? [[record, node, PythonRun.#text(fields)]] : [])),
            printed: calls.flatMap(({ record, printed }) => (printed ? [[record, printed]] : [])),
            effects: calls.flatMap(({ record, effects }) => effects.map(({ text, place }) => /** @type {[number, string, CodePlace?]} */ ([record, text, place]))),
        };
    }

    /** Prints a state, from which the view learns which events change it. @param {StateField[]} fields */
    static #text(fields) {
        const texts = fields.map(({ name, open, items, close }) => `${name}: ${open}${items.join(", ")}${close}`);
        return `Python { ${texts.join(", ")} }`;
    }

    /** Prepares a view of `run` before it starts. @param {RunView} view */
    fit(view) {
        const { calls, focus } = this.#recording;
        const names = Array.from({ length: this.run.trace.nodes }, (_, node) => view.nameOf(node));
        const states = new PythonStates(this.run, /** @type {RunOverview} */ ({ names, fields: calls.flatMap(({ fields }) => (fields ? [fields] : [])) }));
        view.states = states;
        for (const event of /** @type {DecidingEvent[]} */ (view.events)) {
            // Python's values have their own brackets and quotes.
            event.says = event.says.replace(/"([([{'][^"]*)"/g, "$1");
            const own = this.#callsIn(event).map((index) => calls[index]);
            if (own.length === 0) continue;
            const effects = own.flatMap((call) => call.effects);
            this.#markDeliveries(event, effects);
            const listed = effects.filter(({ isMarked }, place) => isMarked || place < PythonRun.#MOST_EFFECTS);
            const more = effects.length - listed.length;
            event.effects = more > 1 ? [...listed, { text: `and ${more} more effects` }] : effects;
            event.changes = states.changes(own[0].record, own[0].node);
            event.handler = own.at(-1)?.handler;
            event.isFocus = focus.includes(own[0].record);
            event.isMain ||= event.isFocus;
            // The lines below the picture have the values in full.
            event.lines = event.content = undefined;
            if (own.some(({ raises }) => raises)) event.says += ", and raises an exception";
        }
        const lines = new PythonLines(this.#page);
        let [current] = view.events;
        states.onShow = (event) => {
            current = event;
            void lines.show(this.#callsIn(event));
        };
        const taker = button("Take over", () => void this.#takeOver(view, current, taker), { title: "Drop packets and crash nodes yourself" });
        view.offer(make("div", {}, lines.element, make("p", { class: "report-ways" }, taker)));
    }

    /** Finds the marked records of an event among its effects. Each delivery has one record, in the same order. @param {RunEvent} event @param {DecidingEffect[]} effects */
    #markDeliveries({ records }, effects) {
        const { trace, marked } = this.#recording;
        const isDelivery = (/** @type {number} */ record) => Object.hasOwn(Object(/** @type {any} */ (trace.records[record]).what), "Deliver");
        const deliveries = records.filter(isDelivery);
        for (const [place, effect] of effects.filter(({ kind }) => kind === "Deliver").entries()) effect.isMarked = marked.includes(deliveries[place]);
    }

    /** @param {RunEvent} event */
    #callsIn({ records }) {
        return [...this.#calls.get(records[0]) ?? []];
    }

    /** Replaces the view by the lab, at the same event. @param {RunView} view @param {RunEvent} event @param {HTMLElement} taker */
    async #takeOver(view, event, taker) {
        const { sandbox } = this.#page;
        const handBack = () => {
            view.reveal(view.events.indexOf(event));
            taker.focus();
        };
        const back = button("Back to the judged run", handBack, { class: "report-more" });
        const trouble = make("div", { role: "alert" });
        fill(view.element, back, trouble);
        // A time in the verdict also leads back to the view.
        new MutationObserver((_, observer) => {
            observer.disconnect();
            sandbox.post({ closesLab: true });
        }).observe(view.element, { childList: true });
        back.focus();
        const { error } = await sandbox.ask("takeOver", { at: event.at, records: event.end, node: event.node ?? 0 }).catch((failure) => ({ error: failure.message }));
        if (error) fill(trouble, `The lab cannot be started: ${error}`);
    }
}
