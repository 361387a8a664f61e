// The stage, the board and the space-time diagram of a judged run, at one of its events.
/* global fill, make, refill, labSvg, labVanishes, LabPicture, LabStage */
/* exported RunPictures */

class RunPictures {
    /** The layout of a long diagram takes seconds, so it is drawn in pages of this many records. */
    static #PAGE = 80;
    /** The number of packets for which the stage has room. */
    static #MOST_PACKETS = 30;
    /** The height of a stage with two nodes, which stand side by side. */
    static #FLAT_STAGE = 100;
    /** The share of the diagram's height that lies above the current event, where its causes are. */
    static #PAST = 0.85;

    element = make("div", { class: "run-view-pictures" });
    #viewer;
    #overview;
    #options;
    #stage;
    #diagram;
    #board = make("div", { class: "lab-board" });
    #crowd = make("p", { class: "run-view-note" });
    #extent = make("p", { class: "run-view-note" });
    /** The question to which the diagram is the answer, as JSON. */
    #drawn = "";

    /**
     * @param {LabEngine} viewer @param {RunOverview} overview
     * @param {{ id: string, marked: number[], choose: (record: number) => void }} options
     */
    constructor(viewer, overview, options) {
        const { stage, names } = overview;
        this.#viewer = viewer;
        this.#overview = overview;
        this.#options = options;
        const hasBoard = viewer.ask({ Board: { records: 0 } }) !== null;
        const look = names.length === 2 && hasBoard ? { height: RunPictures.#FLAT_STAGE } : undefined;
        this.#stage = new LabStage(stage, names, undefined, { look, isTerse: hasBoard });
        this.#diagram = new LabPicture({ choose: options.choose });
        this.element.dataset.nodes = String(names.length);
        fill(this.element,
            make("div", { class: "lab-exhibit" }, make("div", {}, this.#stage.element, this.#crowd), hasBoard && this.#board),
            make("figure", { class: "run lab-diagram" }, this.#extent, this.#diagram.box));
    }

    /**
     * Shows the moment after an event, and returns the nodes' scenes at that moment.
     * @param {RunEvent} event @param {boolean} everything whether the packets of all layers are drawn
     */
    show(event, everything) {
        this.#showStage(event, everything);
        const board = this.#viewer.ask({ Board: { records: event.end } });
        refill(this.#board, board, () => [board && labSvg(board)]);
        this.#drawPage(event.records[0] ?? event.end - 1, everything);
        this.#point(event);
        return this.#stage.states;
    }

    /** @param {RunEvent} event @param {boolean} everything */
    #showStage({ at, end, node }, everything) {
        const { trips } = everything ? this.#overview : this.#overview.stage;
        const flying = trips.filter((trip) => trip.from !== trip.to && trip.record < end && at < labVanishes(trip));
        const shown = flying.slice(-RunPictures.#MOST_PACKETS);
        fill(this.#crowd, shown.length < flying.length && `The stage shows the latest ${shown.length} of ${flying.length} packets.`);
        this.#stage.stage.trips = shown;
        this.#stage.at(at, end, true);
        this.#stage.nodes.forEach((figure, index) => figure.classList.toggle("run-view-acting", index === node));
    }

    /** Draws the page of the diagram that has this record, with the pages before and after it. @param {number} record @param {boolean} everything */
    #drawPage(record, everything) {
        const { times, stage } = this.#overview;
        const size = RunPictures.#PAGE;
        const pageBefore = (Math.floor(record / size) - 1) * size;
        const start = Math.max(0, Math.min(pageBefore, times.length - 3 * size));
        const end = Math.min(times.length, start + 3 * size);
        const question = { Diagram: { prefix: this.#options.id, start, end, everything } };
        if (JSON.stringify(question) === this.#drawn) return;
        this.#drawn = JSON.stringify(question);
        // Faint packets keep their labels, because the bug may be in an acknowledgement.
        this.#diagram.show({ picture: this.#viewer.ask(question), pending: [], stages: [stage], state: { everything: true } });
        this.#diagram.finish();
        this.#diagram.prove(this.#options.marked);
        fill(this.#extent, end - start < times.length && `The part of the run from ${times[start]} to ${times[end - 1]}`);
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
