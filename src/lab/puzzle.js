// @ts-check
// Operations on a register as boxes: the reader moves them, and the checker answers.

/** @typedef {{ client: number, value: number, writes: boolean, from: number, to: number }} Block */
/** @typedef {{ linearizable: boolean, order: [number, number][], misfit: number | null }} Judgement */

/** The length of the time axis, in steps. */
const LAB_MOMENTS = 40;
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

class LabPuzzle {
    /** @param {HTMLElement} root @param {LabEngine | ProgramEngine} engine */
    constructor(root, engine) {
        this.engine = engine;
        /** @type {Block[]} */
        this.blocks = structuredClone(LAB_BLOCKS);
        this.lanes = make("div", { class: "lab-lanes" });
        this.says = make("p", { role: "status" });
        const add = (/** @type {string} */ text, /** @type {boolean} */ writes) => button(text, () => this.add(writes));
        fill(
            root,
            make("div", { class: "lab-head" }, make("strong", {}, "Are these operations linearizable?")),
            make("p", {}, "Drag a box, or one of its ends; or use the arrow keys, with Shift for its end. The register holds 0 at first."),
            this.lanes,
            this.says,
            make("div", { class: "lab-row" }, add("Add a set", true), add("Add a get", false),
                button("Start again", () => this.reset())),
        );
        root.classList.add("lab-live");
        this.draw();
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
        if (last(client) > from) return fill(this.says, "There is no room for more: make a box shorter first.");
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
        const box = make("button", {
            type: "button",
            class: "lab-block",
            "data-key": `block-${index}`,
            title: "Double-click or press Enter to change the value",
            keydown: (/** @type {KeyboardEvent} */ event) => this.key(event, block),
            dblclick: () => this.other(block),
        }, name());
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
            box.setPointerCapture(down.pointerId);
            box.onpointermove = (move) => {
                const by = Math.round((move.clientX - down.clientX) / unit);
                this.move(block, before, end === "to" ? 0 : by, end === "from" ? 0 : by);
                place();
                this.judge();
            };
            box.onpointerup = () => {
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
        const next = { from: before.from + from, to: before.to + to };
        const free = this.blocks.every((other) =>
            other === block || other.client !== block.client || next.to < other.from || next.from > other.to);
        if (free && next.from >= 0 && next.to <= LAB_MOMENTS && next.to - next.from >= 2) Object.assign(block, next);
    }

    /** @param {KeyboardEvent} event @param {Block} block */
    key(event, block) {
        const by = { ArrowLeft: -1, ArrowRight: 1 }[event.key];
        if (event.key === "Enter") this.other(block);
        else if (event.key === "Delete") this.blocks.splice(this.blocks.indexOf(block), 1);
        else if (by) this.move(block, { ...block }, event.shiftKey ? 0 : by, by);
        else return;
        event.preventDefault();
        this.draw();
    }

    /** Cycles an operation's value, up to one more than the greatest value in use. @param {Block} block */
    other(block) {
        const most = Math.max(...this.blocks.map(({ value }) => value));
        block.value = (block.value + 1) % (most + 2);
        this.draw();
    }

    judge() {
        try {
            /** @type {Judgement} */
            const { linearizable, order, misfit } = this.engine.ask({ Judge: { blocks: this.blocks } });
            this.blocks.forEach((_, index) => {
                const box = this.lanes.querySelector(`[data-key=block-${index}]`);
                const place = order.findIndex(([operation]) => operation === index);
                box?.setAttribute("data-place", place < 0 ? "" : String(place + 1));
                box?.classList.toggle("lab-misfit", index === misfit);
            });
            const steps = order.map(([operation]) => labOperation(this.blocks[operation])).join(", ");
            fill(
                this.says,
                misfit === null
                    ? `Linearizable: the operations could have taken effect one at a time, ${steps}.`
                    : `Not linearizable: “${labOperation(this.blocks[misfit])}” could not have taken effect at any moment between its start and its end.`,
            );
            this.says.classList.toggle("lab-broken", !linearizable);
        } catch (error) {
            fill(this.says, error instanceof Error ? error.message : String(error));
        }
    }
}
