// @ts-check
// Operations on a register as boxes: the reader moves them, and the checker answers.

/** @typedef {{ client: number, value: number, writes: boolean, from: number, to: number }} Block */
/** @typedef {{ linearizable: boolean, order: [number, number][], misfit: number | null }} Judgement */

/** The length of the time axis, in steps. */
const LAB_MOMENTS = 40;
const LAB_MOST_BLOCKS = 9;
/** The length of the shortest operation, in steps. */
const LAB_SHORTEST = 4;
/** The initial operations: a get that returns the old value after another get returned the new one. */
const LAB_BLOCKS = [
    { client: 0, value: 1, writes: true, from: 4, to: 30 },
    { client: 1, value: 1, writes: false, from: 8, to: 14 },
    { client: 2, value: 0, writes: false, from: 18, to: 24 },
];

/** @param {Block} block */
function labOperation({ writes, value }) {
    return `${writes ? "set" : "get"} ${value}`;
}

/**
 * Chooses an instant within each operation, in the checker's order, leaving room for the later ones.
 * @param {Block[]} ordered
 * @param {Block} [misfit] an operation that has no instant
 */
function labInstants(ordered, misfit) {
    let previous = 0;
    return ordered.map((block, index) => {
        const from = Math.max(previous, block.from);
        const shares = ordered.slice(index).map(({ to }, later) => (Math.min(to, misfit && misfit.to > from ? misfit.to : to) - from) / (later + 2));
        previous = from + Math.min(...shares);
        return { ...block, at: previous };
    });
}

/**
 * Draws the instants, joined in their order, and the value of the register between them.
 * @param {Block[]} ordered @param {Block} [misfit]
 */
function labLinearization(ordered, misfit) {
    const instants = labInstants(ordered, misfit);
    const x = (/** @type {number} */ at) => `${(at / LAB_MOMENTS) * 100}%`;
    const y = (/** @type {Block} */ { client }) => client * 84 + 66;
    /** @param {number} at @param {number} top @param {...Element} parts */
    const placed = (at, top, ...parts) => draw("svg", { x: x(at), y: top, overflow: "visible" }, ...parts);
    /** @param {number} from @param {number} y1 @param {number} to @param {number} y2 @param {string} colour @param {number} width */
    const line = (from, y1, to, y2, colour, width) => draw("line", { x1: x(from), y1, x2: x(to), y2, stroke: labColour(colour), "stroke-width": width, "stroke-dasharray": "3 5" });
    /** @param {number} at @param {Block} block @param {string} text @param {string} colour */
    const dot = (at, block, text, colour) => placed(at, y(block),
        draw("circle", { r: 10, fill: labColour(colour), class: `lab-instant-${colour}` }), labText(0, 4, text, { size: 12, bold: true, colour: "paper" }));
    const sets = instants.filter(({ writes }) => writes);
    const values = [{ at: 0, value: 0 }, ...sets].flatMap(({ at, value }, index) => {
        const [until, colour] = [sets[index]?.at ?? misfit?.to ?? LAB_MOMENTS, index % 2 ? "one" : "two"];
        const band = draw("rect", { x: x(at), y: 268, width: x(Math.max(0, until - at)), height: 30, fill: labColour(colour), opacity: 0.2 });
        return until - at < 1.5 ? [band] : [band, placed((at + until) / 2, 288, labText(0, 0, String(value), { size: 15, bold: true }))];
    });
    const middle = misfit ? (misfit.from + misfit.to) / 2 : 0;
    return [
        ...values,
        labText(0, 315, "The register's value", { size: 12, colour: "soft", anchor: "start" }),
        placed(LAB_MOMENTS, 315, labText(0, 0, "time →", { size: 12, colour: "soft", anchor: "end" })),
        ...sets.map((set) => line(set.at, y(set), set.at, 268, "line", 1)),
        ...instants.slice(1).map((next, index) => line(instants[index].at, y(instants[index]), next.at, y(next), "good", 2)),
        ...instants.map((instant, index) => dot(instant.at, instant, String(index + 1), "good")),
        ...(misfit ? [line(middle, y(misfit), middle, 268, "bad", 2), dot(middle, misfit, "✗", "bad")] : []),
    ];
}

/** Explains why an operation has no instant. @param {Block} misfit @param {Block[]} blocks */
function labMisfit(misfit, blocks) {
    const name = `“${labOperation(misfit)}”`;
    const sources = blocks.filter(({ writes, value, from }) => writes && value === misfit.value && from < misfit.to);
    if (misfit.value && !sources.length) return `${name} returns a value that no client has begun to set`;
    const newer = blocks.find(({ value, from, to }) => value !== misfit.value && to <= misfit.from && sources.every((source) => source.to <= from));
    if (newer) return `${name} is stale, because “${labOperation(newer)}” had already finished when it began`;
    return `no instant within ${name} is consistent with the results of the other operations`;
}

/** Returns whether an operation is on the axis, and overlaps no other of its client. @param {Block} block @param {Block[]} others */
function labFits({ client, from, to }, others) {
    const isFree = others.every((other) => other.client !== client || to < other.from || from > other.to);
    return isFree && from >= 0 && to <= LAB_MOMENTS && to - from >= LAB_SHORTEST;
}

/** Reads the operations in an address, unless they are impossible. @param {string} history */
function labReadBlocks(history) {
    /** @type {Block[]} */
    const blocks = [];
    for (const text of history.split(",").filter(Boolean)) {
        const [, client, operation, value, from, to] = /^([0-2])\.(set|get)\.(\d{1,4})\.(\d+)\.(\d+)$/.exec(text) ?? [];
        const block = { client: Number(client), value: Number(value), writes: operation === "set", from: Number(from), to: Number(to) };
        if (!operation || !labFits(block, blocks) || blocks.length === LAB_MOST_BLOCKS) return undefined;
        blocks.push(block);
    }
    return blocks;
}

class LabPuzzle {
    /** @param {HTMLElement} root @param {LabEngine | ProgramEngine} engine @param {string | null} address */
    constructor(root, engine, address) {
        this.engine = engine;
        this.name = root.dataset.puzzle ?? "";
        this.place = new LabPlace(root, this.name, address, () => this.describe());
        const history = this.place.parts.get("history");
        const linked = history === null ? undefined : labReadBlocks(history);
        if (history !== null && !linked) this.place.refuse("its operations are impossible");
        /** @type {Block[]} */
        this.blocks = linked ?? structuredClone(LAB_BLOCKS);
        this.lanes = make("div", { class: "lab-lanes" });
        this.says = make("p", { class: "explorer-says", role: "status" });
        this.instants = draw("svg", { class: "explorer-picture", "aria-hidden": "true" });
        /** The dashed lines lie behind the boxes. */
        this.lines = draw("svg", { width: "100%", "aria-hidden": "true" });
        const add = (/** @type {string} */ text, /** @type {boolean} */ writes) => button(text, () => this.add(writes));
        fill(
            root,
            make("p", { class: "explorer-head" }, make("strong", {}, "Linearizability"),
                "Drag the operations, or their ends, until each has an instant at which it can take effect. Tap one to change its value."),
            make("div", { class: "lab-history" }, this.lines, this.lanes, this.instants),
            this.says,
            make("div", { class: "explorer-row" }, add("Add a set", true), add("Add a get", false),
                button("Start again", () => this.reset())),
            this.place.offer,
        );
        root.classList.add("lab-live", "explorer");
        this.draw();
    }

    /** Returns the operations as an address. @returns {KeptPlace} */
    describe() {
        const texts = this.blocks.map(({ client, writes, value, from, to }) => [client, writes ? "set" : "get", value, from, to].join("."));
        return { address: `${this.name}&history=${texts.join(",")}` };
    }

    reset() {
        this.blocks = structuredClone(LAB_BLOCKS);
        this.draw();
    }

    /** Appends an operation to the client that finishes first. @param {boolean} writes */
    add(writes) {
        const last = (/** @type {number} */ client) =>
            Math.max(0, ...this.blocks.filter((block) => block.client === client).map(({ to }) => to));
        const client = [0, 1, 2].reduce((a, b) => (last(b) < last(a) ? b : a));
        const from = Math.min(last(client) + 1, LAB_MOMENTS - 6);
        if (this.blocks.length >= LAB_MOST_BLOCKS) return fill(this.says, "There is room for nine operations: start again to try others.");
        if (last(client) >= from) return fill(this.says, "There is no room for more: make a box shorter first.");
        const values = this.blocks.filter((block) => block.writes).map(({ value }) => value);
        const value = writes ? Math.max(0, ...values) + 1 : Math.max(0, ...values);
        this.blocks.push({ client, value, writes, from, to: from + 5 });
        this.draw();
    }

    draw() {
        const focused = document.activeElement?.getAttribute("data-key");
        const lanes = [0, 1, 2].map((client) =>
            make("div", { class: "lab-lane", role: "group", "aria-label": `Client ${client + 1}` },
                ...this.blocks.flatMap((block, index) => (block.client === client ? [this.box(block, index)] : []))));
        fill(this.lanes, ...lanes);
        if (focused) focusOn(this.lanes, focused);
        this.judge();
    }

    /** @param {Block} block @param {number} index */
    box(block, index) {
        const name = () => labOperation(block);
        let dragged = false;
        const box = make("button", {
            type: "button",
            class: "lab-block",
            "data-key": `block-${index}`,
            title: "Arrow keys move it, Shift and arrow keys resize it, Enter changes its value, Delete removes it",
            keydown: (/** @type {KeyboardEvent} */ event) => this.key(event, block),
            click: (/** @type {MouseEvent} */ { detail }) => (detail && dragged) || this.other(block),
        }, make("span", {}, name()));
        const place = () => {
            box.style.left = `${(block.from / LAB_MOMENTS) * 100}%`;
            box.style.width = `${((block.to - block.from) / LAB_MOMENTS) * 100}%`;
            box.setAttribute("aria-label", `${name()}, from ${block.from} to ${block.to}`);
        };
        place();
        box.addEventListener("pointerdown", (down) => {
            const { left, width } = box.getBoundingClientRect();
            const unit = this.lanes.clientWidth / LAB_MOMENTS;
            const end = down.clientX - left < 12 ? "from" : left + width - down.clientX < 12 ? "to" : "both";
            const before = { ...block };
            dragged = false;
            box.setPointerCapture(down.pointerId);
            box.onpointermove = (move) => {
                dragged ||= Math.abs(move.clientX - down.clientX) > 4;
                const by = Math.round((move.clientX - down.clientX) / unit);
                this.move(block, before, end === "to" ? 0 : by, end === "from" ? 0 : by);
                place();
                this.judge();
            };
            box.onlostpointercapture = () => {
                box.onpointermove = null;
            };
        });
        return box;
    }

    /**
     * Moves the ends of a box, provided that it still fits: a client's operations must not overlap.
     * @param {Block} block @param {Block} before @param {number} from @param {number} to
     */
    move(block, before, from, to) {
        const next = { ...block, from: before.from + from, to: before.to + to };
        if (labFits(next, this.blocks.filter((other) => other !== block))) Object.assign(block, next);
    }

    /** @param {KeyboardEvent} event @param {Block} block */
    key(event, block) {
        const by = { ArrowLeft: -1, ArrowRight: 1 }[event.key];
        if (event.key === "Delete") this.blocks.splice(this.blocks.indexOf(block), 1);
        else if (by) this.move(block, { ...block }, event.shiftKey ? 0 : by, by);
        else return;
        event.preventDefault();
        this.draw();
    }

    /** Cycles an operation's value, up to one more than the greatest value that another operation sets. @param {Block} block */
    other(block) {
        const most = Math.max(1, ...this.blocks.filter((other) => other !== block && other.writes).map(({ value }) => value));
        block.value = (block.value + 1) % (most + 2);
        this.draw();
    }

    judge() {
        this.place.moved(false);
        // Boxes that only touch have no instant in common. Boxes that end together are judged from the top down.
        const blocks = this.blocks.map((block) => ({ ...block, from: block.from * 6 + 3 + block.client, to: block.to * 6 + block.client }));
        try {
            /** @type {Judgement} */
            const { linearizable, order, misfit } = this.engine.ask({ Judge: { blocks } });
            this.blocks.forEach((_, index) => this.lanes.querySelector(`[data-key=block-${index}]`)?.classList.toggle("lab-misfit", index === misfit));
            const ordered = order.map(([operation]) => this.blocks[operation]);
            fill(this.instants, ...labLinearization(ordered, this.blocks[misfit ?? -1]));
            fill(this.lines, ...this.instants.querySelectorAll("line"));
            fill(
                this.says,
                misfit === null
                    ? "✓ Linearizable: if the operations take effect at the numbered instants, every get returns the latest value."
                    : `Not linearizable: ${labMisfit(this.blocks[misfit], this.blocks)}.`,
            );
            this.says.classList.toggle("explorer-harm", !linearizable);
        } catch (error) {
            fill(this.says, error instanceof Error ? error.message : String(error));
        }
    }
}
