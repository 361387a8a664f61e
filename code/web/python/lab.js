// The lab for the reader's nodes. Labs expect their answers at once, but these come from a worker. So each action first
// asks for what it needs, and is tried again when that has arrived.
/* global fill, Lab, make */
/* exported PythonEngine, PythonLab */

class PythonEngine {
    /** @param {(question: string) => Promise<{ ok?: any, error?: string }>} send */
    constructor(send) {
        this.send = send;
        /** The latest questions. @type {Map<string, { arrival: Promise<void>, answer?: { ok?: any, error?: string } }>} */
        this.asked = new Map();
        /** The records of each view, by its state. @type {WeakMap<object, unknown>} */
        this.records = new WeakMap();
    }

    /** Sends a question, unless that has been done. @param {unknown} question */
    entry(question) {
        const key = JSON.stringify(question);
        const entry = this.asked.get(key) ?? {
            arrival: this.send(key).then(async (answer) => {
                const { state } = answer.ok?.view ?? answer.ok ?? {};
                if (state) this.records.set(state, (await this.send(JSON.stringify({ Records: { state, subject: state.run.subject } }))).ok);
                entry.answer = answer;
            }),
        };
        this.asked.set(key, entry);
        if (this.asked.size > 100) this.asked.delete([...this.asked.keys()][0]);
        return entry;
    }

    /** Returns the reply to a question, or throws the promise of its arrival. @param {unknown} question */
    need(question) {
        const { arrival, answer } = this.entry(question);
        if (!answer) throw arrival;
        return answer;
    }

    /** @param {any} question */
    ask(question) {
        if (question.Records) return this.records.get(question.Records.state);
        const { ok, error } = this.need(question);
        if (error !== undefined) throw new Error(error);
        return ok;
    }

    /** @param {unknown} question */
    async askBeside(question) {
        await this.entry(question).arrival;
        return this.ask(question);
    }
}

/** Tries an action, and calls `again` once the answer that it lacked has arrived. @param {() => unknown} act @param {() => unknown} [again] */
function pythonTry(act, again = () => pythonTry(act)) {
    try {
        act();
    } catch (lacking) {
        if (!(lacking instanceof Promise)) throw lacking;
        void lacking.then(again);
    }
}

class PythonLab extends Lab {
    /** @param {HTMLElement} place @param {PythonEngine} engine @param {string} address */
    static async start(place, engine, address) {
        const { trouble } = await engine.askBeside({ Open: { lab: "python", address } });
        if (trouble) throw new Error(trouble);
        const root = make("div", { class: "lab run", id: "lab", "data-lab": "python", "data-program": "" });
        fill(place, root);
        // No address can contain the reader's code.
        root.dataset.transient = "";
        return new PythonLab(root, /** @type {any} */ (engine), address);
    }

    /** @param {unknown} question */
    need(question) {
        return /** @type {PythonEngine} */ (/** @type {unknown} */ (this.engine)).need(question);
    }

    /** @override @param {boolean} isShared */
    open(isShared) {
        const { time, hands, panels, verdicts } = this;
        const { reach, step, advance } = time;
        time.reach = (to) => pythonTry(() => reach.call(time, to));
        time.step = (by) => pythonTry(() => step.call(time, by));
        // The next frame of the playback tries again anyway.
        time.advance = (passed) => pythonTry(() => advance.call(time, passed), () => {});
        this.opener.replaceWith(...time.steps.querySelectorAll("button"));
        fill(this.more, this.diagram.element, hands.eventRow, panels.layers, verdicts.status);
        const { state } = panels;
        panels.state = (lines) => state.call(panels, lines.map((it) => ({ ...it, text: it.text.replace(/^Python \{/, "self {") })));
        super.open(isShared);
    }

    /** Shows the event at which the reader has taken over. @param {PythonMoment} moment */
    standAt({ at, records, node }) {
        pythonTry(() => {
            if (at < this.view.begins || (at > this.time.end() && this.view.goes_on)) this.reach(at);
            this.time.stand(at, records);
            this.fields.select(node);
        });
    }

    /** Redraws the lab for another width, and stays at the same event. @override */
    refresh() {
        const { now, shown } = this.time;
        super.refresh();
        this.time.stand(now, shown);
    }

    /** @override @param {unknown} action @param {Cursor} [cursor] */
    do(action, cursor) {
        this.time.pause();
        pythonTry(() => this.need({ Do: { state: this.view.state, action } }) && super.do(action, cursor));
        return true;
    }

    /** @override */
    undo() {
        pythonTry(() => this.need({ Show: { state: this.undone.at(-1)?.[0] } }) && super.undo());
    }

    /** @override @param {number} time */
    reach(time) {
        this.need({ Do: { state: this.view.state, action: { Reach: Math.round(time) } } });
        super.reach(time);
    }

    /** @override @param {number | null} record @param {boolean} causes */
    inspect(record, causes) {
        const { view } = this;
        pythonTry(() => view === this.view && (record === null || this.need({ Look: { state: view.state, record } })) && super.inspect(record, causes));
    }

    /** Draws the diagram once it has arrived, and until then leaves the last one. @override */
    drawDiagram() {
        pythonTry(() => this.need(this.diagram.query()) && super.drawDiagram(), () => this.redraw());
    }

    /** Returns the last board that has arrived. @override @param {State} state @param {number} records @returns {string[]} */
    boardOf(state, records) {
        const ask = () => {
            this.awaitsBoard = true;
            this.board = this.need({ Board: { state, records } }).ok;
            this.awaitsBoard = false;
        };
        const redraw = () => {
            [this.awaitsBoard, this.exhibits[0].drawn] = [false, ""];
            ask();
            this.showMoment();
        };
        if (!this.awaitsBoard) pythonTry(ask, redraw);
        return this.board ?? [];
    }
}
