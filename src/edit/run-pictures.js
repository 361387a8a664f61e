// The board and the space-time diagram of a judged run, at one of its events.
/* global fill, make, refill, labSvg, LabPicture */
/* exported RunPictures */

class RunPictures {
    /** The layout of a long diagram takes seconds, so it is drawn in pages of this many records. */
    static #PAGE = 80;
    /** The least scale at which the diagram's labels are easy to read. */
    static #SCALE = 0.85;
    /** The width of the empty margin of a diagram. */
    static #MARGIN = 8;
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

    /**
     * @param {LabEngine} viewer @param {RunOverview} overview
     * @param {{ id: string, marked: number[], choose: (record: number) => void, recordsUntil: (time: number) => number }} options
     */
    constructor(viewer, overview, options) {
        const { names } = overview;
        this.#viewer = viewer;
        this.#overview = overview;
        this.#options = options;
        this.#diagram = new LabPicture({ choose: options.choose });
        this.element.dataset.nodes = String(names.length);
        fill(this.element,
            overview.has_board && this.#board,
            make("figure", { class: "run lab-diagram" }, this.#extent, this.#diagram.box));
    }

    /**
     * Shows the moment after an event.
     * @param {RunEvent} event @param {boolean} everything whether the packets of all layers are drawn
     */
    show(event, everything) {
        // The diagram shows all that happens at this time, and the board must agree with it.
        const board = this.#viewer.ask({ Board: { records: Math.max(event.end, this.#options.recordsUntil(event.at)) } });
        this.#board.hidden = !board;
        refill(this.#board, board, () => [board && labSvg(board)]);
        this.#drawPage(event.records[0] ?? event.end - 1, everything);
        this.#point(event);
    }

    /** Lets the diagram, and if that is not enough the page, scroll until the current event is within the window. */
    bringIntoView() {
        const { box, veil } = this.#diagram;
        const below = () => veil.getBoundingClientRect().top + RunPictures.#AROUND.below - innerHeight;
        const room = veil.getBoundingClientRect().top - box.getBoundingClientRect().top - RunPictures.#AROUND.above;
        box.scrollTop += Math.max(0, Math.min(below(), room));
        if (below() > 0) scrollBy({ top: below(), behavior: "instant" });
    }

    /** Draws the page of the diagram that has this record, with the pages before and after it. @param {number} record @param {boolean} everything */
    #drawPage(record, everything) {
        const { times, stage } = this.#overview;
        const size = RunPictures.#PAGE;
        const pageBefore = (Math.floor(record / size) - 1) * size;
        const start = Math.max(0, Math.min(pageBefore, times.length - 3 * size));
        const end = Math.min(times.length, start + 3 * size);
        const width = Math.round(this.#diagram.box.clientWidth / RunPictures.#SCALE);
        const question = { Diagram: { prefix: this.#options.id, start, end, everything, width } };
        if (JSON.stringify(question) === this.#drawn) return;
        this.#drawn = JSON.stringify(question);
        // Faint packets keep their labels, because the bug may be in an acknowledgement.
        this.#diagram.show({ picture: this.#viewer.ask(question), pending: [], stages: [stage], state: { everything: true } });
        this.#diagram.finish();
        this.#diagram.prove(this.#options.marked);
        const { scrollWidth, clientWidth } = this.#diagram.box;
        fill(this.#extent, end - start < times.length && `The part of the run from ${times[start]} to ${times[end - 1]}. `, scrollWidth > clientWidth + RunPictures.#MARGIN && "Scroll sideways for the rest.");
    }

    /** Highlights an event in the diagram, veils the later ones, and scrolls there. @param {RunEvent} event */
    #point({ at, end, records, node }) {
        const diagram = this.#diagram;
        const { box, veil } = diagram;
        diagram.curtain(end < this.#overview.times.length ? at : Infinity);
        diagram.mark(records.find((record) => box.querySelector(`[data-index="${record}"], [data-end="${record}"]`)) ?? null);
        const frame = box.getBoundingClientRect();
        box.scrollTop += veil.getBoundingClientRect().top - frame.top - RunPictures.#PAST * frame.height;
        const name = node === undefined ? undefined : box.querySelectorAll(".run-name")[node]?.getBoundingClientRect();
        if (name && (name.left < frame.left || name.right > frame.right)) box.scrollLeft += name.left - frame.left - frame.width / 2;
    }
}
