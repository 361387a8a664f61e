// The board and the space-time diagram of a judged run, at one of its events.
/* global fill, make, refill, labReadableTimes, labSvg, EventPath, LabPicture */
/* exported RunPictures */

class RunPictures {
    /** The layout of a long diagram takes seconds, so it is drawn in pages of this many records. */
    static #PAGE = 80;
    /** A run of at most this many records is drawn whole. */
    static #SHORT = 60;
    /** The share of the diagram's height that lies above the current event, where its causes are. */
    static #PAST = 0.85;
    /** The number of pixels that must be in view above the current event, where the names of the nodes are, and below it. */
    static #AROUND = { above: 90, below: 25 };

    element = make("div", { class: "run-view-pictures" });
    #viewer;
    #overview;
    #options;
    #diagram;
    #board = make("div", { class: "lab-board" });
    #extent = make("p", { class: "run-view-note" });
    /** The question to which the diagram is the answer, as JSON. */
    #drawn = "";
    /** What `show` has got last. @type {Parameters<RunPictures["show"]> | undefined} */
    #shown;

    /**
     * @param {LabEngine} viewer @param {RunOverview} overview
     * @param {{ id: string, run: JudgedRun, events: RunEvent[], choose: (record: number) => void }} options
     */
    constructor(viewer, overview, options) {
        const { names } = overview;
        this.#viewer = viewer;
        this.#overview = overview;
        this.#options = options;
        this.#diagram = new LabPicture({ choose: options.choose, redraw: () => this.#shown && this.show(...this.#shown) });
        this.element.dataset.nodes = String(names.length);
        fill(this.element,
            overview.has_board && this.#board,
            make("figure", { class: "run lab-diagram" }, this.#extent, make("div", { class: "lab-frame" }, this.#diagram.box, this.#diagram.further)));
    }

    /**
     * Shows the moment after an event.
     * @param {RunEvent} event
     * @param {{ hasAllLayers: boolean, hasEveryEvent: boolean }} detail
     */
    show(event, detail) {
        this.#shown = [event, detail];
        // The board has its width only while it is shown.
        this.#board.hidden = false;
        const board = this.#boardAt(event);
        this.#board.hidden = !board;
        refill(this.#board, board, () => [board && labSvg(board)]);
        this.#drawPage(event, detail);
        this.#point(event);
    }

    /** Returns whether the board marks a culprit after this event. @param {RunEvent} event */
    hasCulprit(event) {
        return Boolean(this.#boardAt(event)?.includes('class="run-violation"'));
    }

    /** The diagram shows all that happens at the time of an event, and the board must agree with it. @param {RunEvent} event @returns {string | null} */
    #boardAt({ at, end }) {
        const records = Math.max(end, this.#options.events.findLast((it) => it.at <= at)?.end ?? 0);
        return this.#viewer.ask({ Board: { records, width: this.#board.clientWidth } });
    }

    /** Lets the diagram, and if that is not enough the page, scroll until the point is within the window: the current event, or a board above it that marks the culprit. */
    bringIntoView() {
        const { box, veil } = this.#diagram;
        const board = this.#board.getBoundingClientRect();
        const isBoardThePoint = this.#board.querySelector(".run-violation") && board.bottom <= box.getBoundingClientRect().top;
        const below = () => veil.getBoundingClientRect().top + RunPictures.#AROUND.below - innerHeight;
        const room = veil.getBoundingClientRect().top - box.getBoundingClientRect().top - RunPictures.#AROUND.above;
        if (!isBoardThePoint) box.scrollTop += Math.max(0, Math.min(below(), room));
        const hidden = isBoardThePoint ? board.bottom - innerHeight : below();
        if (hidden > 0) scrollBy({ top: hidden, behavior: "instant" });
    }

    /**
     * Returns the records of the events on the path, and those of the current event. Of the packets
     * that an event on the path sends, the diagram then has those whose arrival is on the path too.
     * @param {RunEvent} current
     */
    #neededRecords(current) {
        const { events, run: { trace: { records } } } = this.#options;
        const isSend = (/** @type {number} */ record) => Object.hasOwn(Object(/** @type {any} */ (records[record]).what), "Send");
        const isWhole = (/** @type {RunEvent} */ event) => event.isMarked || event.isDifferent || event.crash || !EventPath.has(event);
        const chosen = events.filter((event) => EventPath.has(event) || event === current);
        return chosen.flatMap((event) => event.records.filter((record) => isWhole(event) || !isSend(record))).sort((one, other) => one - other);
    }

    /**
     * Draws the page of the diagram that has this event, with the pages before and after it.
     * @param {RunEvent} event @param {{ hasAllLayers: boolean, hasEveryEvent: boolean }} detail
     */
    #drawPage(event, { hasAllLayers, hasEveryEvent }) {
        const { times, stage } = this.#overview;
        const { id, run: { marked, isStandstill }, events } = this.#options;
        // In a standstill, what the nodes keep doing in vain is the point.
        const isAbridged = !hasEveryEvent && !isStandstill && marked.length > 0 && times.length > RunPictures.#SHORT;
        const records = isAbridged ? this.#neededRecords(event) : [...times.keys()];
        const size = RunPictures.#PAGE;
        const place = records.findLastIndex((record) => record <= (event.records[0] ?? event.end - 1));
        const first = Math.max(0, Math.min((Math.floor(place / size) - 1) * size, records.length - 3 * size));
        const [start, end] = [first === 0 ? 0 : records[first], records[first + 3 * size] ?? times.length];
        const important = [...marked, ...events.filter(({ isDifferent }) => isDifferent).flatMap((it) => it.records)];
        const question = { Diagram: { prefix: id, start, end, only: isAbridged ? records : [], important, everything: hasAllLayers, width: this.#diagram.width() } };
        if (JSON.stringify(question) === this.#drawn) return;
        this.#drawn = JSON.stringify(question);
        /** @type {Picture} */
        const picture = this.#viewer.ask(question);
        this.#diagram.show({ ...picture, words: picture.words.map(([record, says]) => [record, labReadableTimes(says)]) }, { pending: [], stages: [stage] });
        this.#diagram.finish();
        this.#diagram.prove(marked);
        fill(this.#extent, isAbridged && "Some events are left out. ", end - start < times.length && `The part of the run from ${times[start]} to ${times[end - 1]}.`);
    }

    /** Highlights an event in the diagram, veils the later ones, and scrolls there. @param {RunEvent} event */
    #point({ at, end, records }) {
        const diagram = this.#diagram;
        const { box, veil } = diagram;
        diagram.curtain(end < this.#overview.times.length ? at : Infinity, end);
        diagram.mark(records.find((record) => box.querySelector(`[data-index="${record}"], [data-end="${record}"]`)) ?? null);
        const frame = box.getBoundingClientRect();
        box.scrollTop += veil.getBoundingClientRect().top - frame.top - RunPictures.#PAST * frame.height;
    }
}
