// The figure around a lab's space-time diagram: it asks for the picture that fits its box, switches between two runs that
// do not fit side by side, and has the run in words.
/* global button, fill, make, refill */
/* exported LabDiagram */

class LabDiagram {
    /** Returns the picture of *Predict*, while that replaces the run's. @type {(() => Picture) | null} */
    question = null;
    /** Which of two compared runs is drawn, if only one is. @type {number | null} */
    drawnSide = null;
    #lab;
    /** The run that the reader has chosen with the switch. */
    #side = 0;
    /** @type {Transcript["words"]} */
    #sentences = [];
    #switch = make("div", { class: "lab-switch", role: "group", "aria-label": "The run in the diagram" });
    #list = make("ol", { tabIndex: 0 });
    #words = make("details", { class: "lab-words", toggle: () => this.#showWords() }, make("summary", {}, "The same run in words"), this.#list);

    /** @param {Lab} lab */
    constructor(lab) {
        this.#lab = lab;
        const { box, further } = lab.picture;
        this.element = make("figure", { class: "run lab-diagram" }, this.#switch, make("div", { class: "lab-frame" }, box, further), this.#words);
    }

    /** Returns the question to the engine about the picture. */
    query() {
        const { view: { state }, prefix, picture } = this.#lab;
        return { Picture: { state, prefix, width: picture.width(), side: state.beside ? this.#side : 0 } };
    }

    draw() {
        const lab = this.#lab;
        /** @type {Picture} */
        const picture = this.question ? this.question() : lab.engine.ask(this.query());
        const titles = lab.subjects().map((name) => lab.nameOf(name));
        this.drawnSide = picture.side;
        this.#sentences = picture.words;
        lab.picture.show(picture, lab.view);
        if (picture.side === null) lab.picture.title(titles);
        const choice = (/** @type {string} */ title, /** @type {number} */ side) =>
            button(title, () => this.#choose(side), { "aria-pressed": side === picture.side, "data-key": `side-${side}` });
        refill(this.#switch, [titles, picture.side], () => (picture.side === null ? [] : titles.map(choice)));
        this.#showWords();
    }

    /** Returns a record's sentence, which begins with the name of its run if there are two. @param {number} record @param {string} says */
    inItsRun(record, says) {
        const lab = this.#lab;
        const { owners, nodes, state } = lab.view;
        return state.beside === undefined ? says : `${lab.nameOf(lab.subjects()[owners[record] < nodes.length ? 0 : 1])}, at ${says}`;
    }

    /** @param {number} side */
    #choose(side) {
        this.#side = side;
        this.#lab.redraw();
    }

    #showWords() {
        const line = (/** @type {[number, string]} */ [record, says]) =>
            make("li", {}, this.drawnSide === null && /^\d/.test(says) ? this.inItsRun(record, says) : says);
        fill(this.#list, ...(this.#words.open ? this.#sentences.map(line) : []));
    }
}
