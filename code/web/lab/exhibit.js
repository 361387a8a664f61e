// The picture of one run at the cursor: its stage, its board, and the remark that goes with them.
/* global make, fill, refill, draw, labSvg, labButton, labHandle, labRemarks, LabStage */
/* exported LabExhibit, labDiff */

/**
 * @typedef {object} ExhibitOptions
 * @property {string} [title]
 * @property {number[]} [size] the room for a board that is the whole picture
 * @property {LabRun[]} [runs] all runs that are on the screen
 * @property {(thing: Thing) => void} [choose] without it, nothing can be selected
 * @property {() => void} [changed] is called when the reader has pressed a button of the board
 * @property {(records: number) => string[]} [board] asks the engine for its board
 */

class LabExhibit {
    /** @param {LabRun} run @param {LabTopic | undefined} topic @param {ExhibitOptions} [options] */
    constructor(run, topic, options = {}) {
        this.run = run;
        this.topic = topic;
        this.options = options;
        /** The events up to the moment shown. @type {LabEvent[]} */
        this.past = [];
        this.remarks = topic ? labRemarks(run, topic) : [];
        const [hasStage, hasBoard] = [topic?.stage !== false, Boolean(topic?.board ?? options.board)];
        // A stage that is not shown still knows the packets in flight and the timers, on which the reader acts.
        this.stage = new LabStage(run.stage, run.names, options.choose, { run, look: topic?.stage, isTerse: hasBoard });
        const [width, height] = hasStage ? [360, 180] : options.size ?? [360, 400];
        /** @type {BoardRoom} */
        this.room = {
            width, height, memory: {}, runs: options.runs ?? [run],
            handle: (part, name, thing) => (options.choose ? labHandle(part, name, thing, options.choose) : part),
            button: (part, name, act) => labButton(part, name, () => {
                act();
                this.drawn = "";
                options.changed?.();
            }),
        };
        /** The moment for which the board was drawn, and its own sentence. */
        this.drawn = "";
        this.says = "";
        this.canvas = draw("svg", { class: "lab-art", viewBox: `0 0 ${width} ${height}`, role: "group" });
        this.board = make("div", { class: "lab-board" }, topic?.board && this.canvas);
        this.mark = make("span");
        this.element = make("figure", { class: `lab-exhibit${hasStage && hasBoard ? " lab-both" : ""}` },
            options.title && make("figcaption", {}, options.title, this.mark), hasStage && this.stage.element, hasBoard && this.board);
    }

    /**
     * Shows a moment, and returns the remark on it.
     * @param {number} now @param {number} [bound] no record from this one on is shown @param {boolean} [still] whether animation is off
     * @returns {Omit<Remark, "record"> | undefined}
     */
    at(now, bound = Infinity, still = false) {
        const { run, stage, topic } = this;
        // A handler is atomic, so the picture shows all of its effects or none.
        while (["Send", "Deliver", "Store", "SetTimer", "CancelTimer", "Choose", "Facts"].includes(run.events[bound]?.kind)) bound += 1;
        const past = run.events.filter(({ at, record }) => at <= now && record < bound);
        this.past = past;
        stage.at(now, bound, still, past);
        const key = `${past.length} ${topic?.isAnimated && !still ? now : ""}`;
        if (key !== this.drawn) this.showBoard({ run, now, past, scenes: stage.states });
        this.drawn = key;
        return this.says ? { says: this.says } : this.remarks.findLast(({ record }) => record < past.length);
    }

    /** @param {LabMoment} moment */
    showBoard(moment) {
        const { canvas, topic, options } = this;
        if (!topic?.board) {
            const pictures = options.board?.(moment.past.length) ?? [];
            return refill(this.board, pictures, () => pictures.map(labSvg));
        }
        const { parts, description, says = "" } = topic.board(moment, this.room);
        const focused = canvas.contains(document.activeElement) && document.activeElement?.getAttribute("aria-label");
        fill(canvas, ...parts);
        canvas.setAttribute("aria-label", description);
        this.says = says;
        if (focused) this.focus(focused);
    }

    /** Gives the keyboard focus to the part with this name. @param {string} name */
    focus(name) {
        const part = this.element.querySelector(`[aria-label="${CSS.escape(name)}"]`);
        if (part instanceof SVGElement) part.focus({ preventScroll: true });
    }
}

/** Shows the lines that a bug changes. @param {{ old: string, new: string }} patch */
function labDiff(patch) {
    const [old, changed] = [patch.old, patch.new].map((text) => text.split("\n").map((line) => line.trim()).filter(Boolean));
    for (const end of [0, -1]) {
        while (old.length > 0 && old.at(end) === changed.at(end)) [old, changed].forEach((lines) => lines.splice(end, 1));
    }
    const [before, after] = [old, changed].map((lines) => lines.join("\n").replace(/(?<![;{}])\n/g, " ").match(/\w+|\W/g) ?? /** @type {string[]} */ ([]));
    const most = Math.min(before.length, after.length);
    let [head, tail] = [0, 0];
    while (head < most && before[head] === after[head]) head += 1;
    while (head + tail < most && before.at(-1 - tail) === after.at(-1 - tail)) tail += 1;
    const line = (/** @type {"del" | "ins"} */ tag, /** @type {string} */ sign, /** @type {string[]} */ words) => words.length > 0 && make(tag, {},
        sign + words.slice(0, head).join(""), make("mark", {}, words.slice(head, words.length - tail).join("")), words.slice(words.length - tail).join(""));
    return make("p", { class: "lab-diff" }, line("del", "− ", before), line("ins", "+ ", after));
}
