// @ts-check
// The picture of a run: which event is chosen, and arrows that can be dragged.

/**
 * @typedef {object} Hands callbacks for the reader's actions on the picture; a recorded run has only the first two
 * @property {(record: number) => void} choose
 * @property {() => void} redraw the box has another width now
 * @property {(record: number, at: number) => void} [arrive] a packet is to arrive at another time
 * @property {(record: number) => void} [take] a packet that is still in flight was chosen
 * @property {(thing: Thing, at: number) => void} [strike] a node or a link was chosen at that time
 */

class LabPicture {
    /** The number of pixels between an event and the note on it. */
    static #ABOVE_NOTE = 24;
    /** The number of pixels that a line of text and its halo need below the baseline. */
    static #DESCENT = 8;

    /** @param {Hands} hands */
    constructor(hands) {
        this.hands = hands;
        this.box = make("div", {
            class: "run-box",
            tabIndex: 0,
            role: "region",
            "aria-label": "Picture of the run",
            click: (/** @type {MouseEvent} */ event) => this.clicked(event),
            pointerover: (/** @type {PointerEvent} */ event) => this.explain(/** @type {Element} */ (event.target)),
            pointerleave: (/** @type {PointerEvent} */ event) => event.pointerType === "mouse" && this.leave(),
            focusout: () => this.leave(),
        });
        this.further = button("", () => this.turn(), { class: "lab-button lab-further", hidden: true });
        /** @type {[number, number][]} */
        this.heights = [];
        /** The picture. @type {Element | undefined} */
        this.drawn = undefined;
        /** The deferred step, if any, that makes the drawn parts easier to click and drag. @type {(() => void) | undefined} */
        this.equip = undefined;
        /** The parts not yet drawn, each with its index. @type {[number, string][]} */
        this.far = [];
        /** The last record of each arrow, by its first. @type {Map<string, string>} */
        this.ends = new Map();
        /** The packets in flight. @type {Set<number | null>} */
        this.open = new Set();
        /** Whether some parts of the picture look different from the others. */
        this.marked = false;
        this.proven = false;
        /** The visible area of the picture. */
        this.seen = { top: 0, height: Infinity };
        /** The width that the box had when the picture was asked for. */
        this.laidOutFor = 0;
        this.box.addEventListener("scroll", () => {
            this.seen.top = this.box.scrollTop;
            this.offer();
        });
        new ResizeObserver(([{ contentRect: { height } }]) => {
            this.seen.height = height;
            requestAnimationFrame(() => this.drawn && ![0, this.laidOutFor].includes(this.box.clientWidth) && this.hands.redraw());
        }).observe(this.box);
        /** The veil over the events that have not happened yet, and its height in the picture. */
        this.veil = draw("rect", { class: "lab-curtain", x: -2, width: 9999, height: 99999 });
        this.veiled = -1;
        /** The lines of the events' labels, each with its record and its lower edge. @type {{ record: number, bottom: number }[]} */
        this.lines = [];
        /** The description of each record. @type {Map<number, string>} */
        this.words = new Map();
    }

    /** Returns the width for which the engine is to lay out the picture. */
    width() {
        return (this.laidOutFor = this.box.clientWidth);
    }

    /** @param {Picture} picture @param {Pick<View, "pending" | "stages">} view */
    show(picture, { pending, stages }) {
        const [near, far] = this.divide(picture.svg);
        const drawn = labSvg(near);
        this.far = far;
        this.heights = picture.heights;
        this.words = new Map(picture.words);
        const lines = picture.svg.matchAll(/<text (?![^>]*run-packet)[^>]*data-index="(\d+)"[^>]* y="([\d.]+)"/g);
        this.lines = Array.from(lines, ([, record, y]) => ({ record: Number(record), bottom: Number(y) + LabPicture.#DESCENT }));
        this.open = new Set(pending.map(({ record }) => record));
        this.marked = this.proven = false;
        this.box.classList.remove("lab-past");
        this.equip = () => {
            if (this.hands.strike && stages.length === 1) this.bands(drawn);
            if (this.hands.arrive && pending.length === 0 && !labDragged() && !this.box.closest(".lab-covered")) this.invite(drawn);
        };
        fill(this.box, this.namesOf(drawn), drawn);
        drawn.append(this.veil);
        this.veiled = -1;
        this.drawn = drawn;
        // The drag handles, the rest of the picture and the scroll button wait until the visible part has been painted.
        requestAnimationFrame(() => requestAnimationFrame(() => {
            if (this.drawn !== drawn) return;
            this.finish();
            setTimeout(() => this.offer());
        }));
    }

    /**
     * Splits an SVG text into the visible part and the parts below it, each with its index. The parts below make up most of a
     * picture and of its rendering time.
     * @param {string} svg @returns {[string, [number, string][]]}
     */
    divide(svg) {
        const end = this.seen.top + this.seen.height + 20;
        const parts = svg.match(/<g [^]*?<\/g>\n|.+\n/g) ?? [];
        this.ends = new Map([...svg.matchAll(/<g [^>]*data-index="(\d+)" data-end="(\d+)"/g)].map(([, record, end]) => [record, end]));
        // The header copies the names and the unit of time at once, even if the picture is not in view yet.
        const isNear = parts.map((part) => !(labTop(part) > end) || /class="run-name|>ms</.test(part));
        // The first part is the `<svg>` tag itself.
        const far = parts.flatMap((part, place) => (isNear[place] ? [] : [/** @type {[number, string]} */ ([place - 1, part])]));
        return [parts.filter((_, place) => isNear[place]).join(""), far];
    }

    /** Makes parts of the picture easier to hit, and to drag. @param {Element} drawn */
    prepare(drawn) {
        for (const arrow of drawn.querySelectorAll("g.run-arrow")) {
            const record = Number(arrow.getAttribute("data-index"));
            if (this.open.has(record)) arrow.classList.add("lab-open");
            this.widen(arrow);
            const head = arrow.querySelector(".run-head")?.getAttribute("d");
            const tip = head && /^M(-?[\d.]+) (-?[\d.]+)/.exec(head);
            if (tip && this.hands.arrive) this.grip(arrow, record, Number(tip[1]), Number(tip[2]));
        }
        // A label ends at the same record as its arrow.
        for (const label of drawn.querySelectorAll("text.run-packet")) {
            const end = this.ends.get(label.getAttribute("data-index") ?? "");
            if (end) label.setAttribute("data-end", end);
        }
    }

    /** Veils what happens after this time, and keeps the edge in view. @param {number} time @param {number} shown the number of records so far */
    curtain(time, shown = 0) {
        const { heights, drawn, box, seen } = this;
        // A label with several lines reaches below its event.
        const clear = this.lines.reduce((lowest, { record, bottom }) => (record < shown ? Math.max(lowest, bottom) : lowest), 0);
        const next = heights.findIndex(([, at]) => at > time);
        const [above, before] = heights[(next < 0 ? heights.length : next) - 1] ?? [24, 0];
        const [below, after] = heights[next] ?? [above, Infinity];
        const y = Math.round(time === Infinity ? Number(drawn?.getAttribute("height")) + 9
            : Math.max(clear, above + 12 + (Math.max(0, below - above - 24) * (time - before)) / (after - before)));
        if (y === this.veiled) return;
        this.veiled = y;
        this.veil.setAttribute("y", String(y));
        if (box.closest(".lab-covered") || seen.height === Infinity) return;
        if (y > seen.top + 30 && y < seen.top + 0.8 * seen.height) return;
        const top = Math.max(0, y - 0.8 * seen.height);
        if (top > seen.top + 0.1 * seen.height) this.finish();
        if (top !== seen.top) box.scrollTop = top;
    }

    /** Lets the wheel scroll the page again, and not the picture. */
    leave() {
        this.box.classList.remove("lab-entered");
    }

    /** Offers to show the rest of a picture that is higher than its box. */
    offer() {
        const { scrollTop, scrollHeight, clientHeight } = this.box;
        this.further.hidden = scrollHeight <= clientHeight + 8;
        const isAtEnd = scrollHeight - scrollTop - clientHeight <= 8;
        const says = isAtEnd ? "▴ Start" : "▾ Later";
        if (this.further.textContent !== says) fill(this.further, says);
    }

    /** Scrolls further down, or from the end back to the start. */
    turn() {
        const { scrollTop, scrollHeight, clientHeight } = this.box;
        const top = scrollHeight - scrollTop - clientHeight > 8 ? scrollTop + 0.8 * clientHeight : 0;
        const still = matchMedia("(prefers-reduced-motion: reduce)").matches;
        this.box.scrollTo({ top, behavior: still ? "instant" : "smooth" });
    }

    /** Draws the deferred parts in their original positions. */
    finish() {
        const { drawn, equip, far } = this;
        this.equip = undefined;
        if (!drawn || !equip) return;
        this.prepare(drawn);
        if (far.length > 0) this.insert(drawn, far);
        equip();
    }

    /** @param {Element} drawn @param {[number, string][]} far */
    insert(drawn, far) {
        this.far = [];
        const late = labSvg(`<svg>${far.map(([, part]) => part).join("")}</svg>`);
        this.prepare(late);
        const [parts, all] = [[...late.children], [...drawn.children].filter((part) => !part.matches(".lab-band, .lab-invites, .lab-curtain"))];
        /** Adjacent parts, which are inserted together. @type {Element[]} */
        let row = [];
        far.forEach(([place], number) => {
            row.push(parts[number]);
            if (far[number + 1]?.[0] === place + 1) return;
            const before = all[place - row.length];
            before.after(...row);
            all.splice(place - row.length + 1, 0, ...row);
            row = [];
        });
    }

    /** Lets readers choose nodes and the links between neighbours, at the time at which they point. @param {Element} drawn */
    bands(drawn) {
        const names = [...drawn.querySelectorAll(".run-name")];
        const at = names.map((name) => Number(name.getAttribute("x")));
        const height = Number(drawn.getAttribute("height"));
        const band = (/** @type {Thing} */ thing, /** @type {number} */ x, /** @type {number} */ width, /** @type {string} */ title) =>
            draw("rect", { class: "lab-band", "data-thing": JSON.stringify(thing), x, y: 34, width, height }, draw("title", {}, title));
        const nodes = at.map((x, node) => band({ node }, x - 12, 24, `Crash or pause ${names[node].textContent} here`));
        const links = at.slice(1).map((x, node) => band({ link: [node, node + 1] }, at[node] + 12, x - at[node] - 24,
            `Cut the link between ${names[node].textContent} and ${names[node + 1].textContent} here`));
        drawn.prepend(...links, ...nodes);
    }

    /** Shows one hint that arrows can be dragged, at an arrowhead with room below it. @param {Element} drawn */
    invite(drawn) {
        const ways = [...drawn.querySelectorAll("g:has(> .lab-grip)")].map((arrow) => {
            const start = /^M(-?[\d.]+) (-?[\d.]+)/.exec(arrow.querySelector(".run-way")?.getAttribute("d") ?? "") ?? [];
            const tip = ["cx", "cy"].map((name) => Number(arrow.querySelector(".lab-grip")?.getAttribute(name)));
            return [Number(start[1]), Number(start[2]), ...tip, Number(arrow.getAttribute("data-index"))];
        });
        const texts = [...drawn.querySelectorAll("text")].map(labRoom);
        const lines = [...drawn.querySelectorAll(".run-way, .run-cut")].map((line) => line.getAttribute("d") ?? "");
        const free = ways.find(([from, , x, y]) => from < x - 100 && !lines.some((line) => labCrosses(line, [x - 90, x - 8, y + 6, y + 24]))
            && texts.every(([left, right, top, bottom]) => right < x - 90 || left > x - 8 || bottom < y + 4 || top > y + 24));
        if (!free) return;
        const [, , x, y, record] = free;
        const words = draw("text", { class: "lab-invites", x: x - 12, y: y + 18, style: "text-anchor: end" }, "↕ drag me");
        this.draggable(/** @type {SVGGraphicsElement} */ (words), record, x, y);
        this.veil.before(words);
    }

    /** Creates a header with the nodes' names and the unit of time, which stays visible when the picture scrolls. @param {Element} drawn */
    namesOf(drawn) {
        const [width, height] = [drawn.getAttribute("width") ?? "", "30"];
        const head = /** @type {Element} */ (drawn.cloneNode());
        const unit = [...drawn.querySelectorAll(".run-time")].filter((time) => time.textContent === "ms");
        const names = [...drawn.querySelectorAll(".run-name"), ...unit].map((name) => name.cloneNode(true));
        for (const name of ["role", "aria-labelledby"]) head.removeAttribute(name);
        for (const [name, value] of Object.entries({ width, height, viewBox: `0 0 ${width} ${height}` })) head.setAttribute(name, value);
        head.append(...names);
        return make("div", { class: "lab-names", "aria-hidden": "true" }, head);
    }

    /** Writes above the picture which run is which, if there are two. @param {string[]} titles */
    title(titles) {
        if (titles.length > 1) this.box.prepend(make("div", { class: "lab-titles" }, ...titles.map((title) => make("strong", {}, title))));
    }

    /** Adds a tooltip to a part on hover. Created up front, tooltips would make up a third of the picture. @param {Element} target */
    explain(target) {
        const part = target.closest("[data-index]");
        const words = this.words.get(Number(part?.getAttribute("data-index")));
        if (!part || !words || part.querySelector("title")) return;
        const title = document.createElementNS("http://www.w3.org/2000/svg", "title");
        title.textContent = words;
        part.append(title);
    }

    /** Makes an arrow easier to hit. @param {Element} arrow */
    widen(arrow) {
        const way = arrow.querySelector(".run-way");
        if (!way) return;
        const wide = /** @type {Element} */ (way.cloneNode());
        wide.setAttribute("class", "lab-wide");
        arrow.append(wide);
    }

    /**
     * Adds a handle for dragging an arrowhead to another time.
     * @param {Element} arrow @param {number} record @param {number} x @param {number} y
     */
    grip(arrow, record, x, y) {
        const grip = /** @type {SVGGraphicsElement} */ (draw("circle", { class: "lab-grip", cx: x, cy: y, r: 11 }));
        this.draggable(grip, record, x, y);
        arrow.append(grip);
    }

    /**
     * Lets a part of the picture move the arrowhead at this place.
     * @param {SVGGraphicsElement} grip @param {number} record @param {number} x @param {number} y
     */
    draggable(grip, record, x, y) {
        const namespace = "http://www.w3.org/2000/svg";
        const line = document.createElementNS(namespace, "path");
        line.setAttribute("class", "lab-later-line");
        const time = document.createElementNS(namespace, "text");
        time.setAttribute("class", "run-time");
        let [at, held] = [-1, 0];
        grip.addEventListener("pointerdown", (event) => {
            held = this.heightOf(event, grip) - y;
            grip.setPointerCapture(event.pointerId);
            grip.ownerSVGElement?.append(line, time);
            event.preventDefault();
        });
        grip.addEventListener("pointermove", (event) => {
            if (!grip.hasPointerCapture(event.pointerId)) return;
            const height = this.heightOf(event, grip) - held;
            if (Math.abs(height - y) < 4) return;
            at = this.timeAt(height);
            line.setAttribute("d", `M0 ${height}H${grip.ownerSVGElement?.viewBox.baseVal.width ?? 0}`);
            time.setAttribute("x", String(x));
            time.setAttribute("y", String(height - 6));
            time.textContent = milliseconds(at);
        });
        grip.addEventListener("pointerup", () => {
            line.remove();
            time.remove();
            if (at < 0) return;
            labDragged(true);
            this.hands.arrive?.(record, Math.round(at));
        });
    }

    /** Returns the pointer's y coordinate in the picture. @param {MouseEvent} event @param {SVGGraphicsElement} inside */
    heightOf({ clientX, clientY }, inside) {
        const matrix = inside.getScreenCTM()?.inverse();
        return new DOMPoint(clientX, clientY).matrixTransform(matrix).y;
    }

    /** Interpolates the time at a y coordinate from the events above and below it. @param {number} height */
    timeAt(height) {
        const below = this.heights.findIndex(([y]) => y > height);
        const last = this.heights.at(-1) ?? [0, 0];
        if (below < 0) return last[1] + Math.max(0, height - last[0]) * 1e6;
        const [y0, t0] = this.heights[below - 1] ?? [0, 0];
        const [y1, t1] = this.heights[below];
        return t0 + ((t1 - t0) * (height - y0)) / Math.max(1, y1 - y0);
    }

    /** @param {MouseEvent} event */
    clicked(event) {
        const target = /** @type {Element} */ (event.target);
        // From now on, the wheel scrolls the picture.
        this.box.classList.add("lab-entered");
        const band = target.closest(".lab-band");
        if (band instanceof SVGGraphicsElement) {
            const thing = JSON.parse(band.dataset.thing ?? "");
            return this.hands.strike?.(thing, this.timeAt(this.heightOf(event, band)));
        }
        const part = target.closest("[data-index]");
        if (!part) return;
        const record = Number(part.getAttribute("data-index"));
        if (part.classList.contains("lab-open")) this.hands.take?.(record);
        else this.hands.choose(Number(part.getAttribute("data-end") ?? record));
    }

    /**
     * Highlights an event and, if they are given, its causal past and future.
     * @param {number | null} chosen @param {{ past: number[], future: number[] }} [causes]
     */
    mark(chosen, causes) {
        if (chosen !== null) this.finish();
        else if (!this.marked) return;
        this.marked = chosen !== null;
        this.box.classList.toggle("lab-past", causes !== undefined);
        const [past, future] = [new Set(causes?.past), new Set(causes?.future)];
        for (const part of this.box.querySelectorAll("[data-index]")) {
            const [record, end] = [Number(part.getAttribute("data-index")), this.lastOf(part)];
            const isChosen = record === chosen || end === chosen;
            // An arrow is in the past if it ends there, and in the future if it begins there.
            const [isPast, isFuture] = [past.has(end), future.has(record)];
            part.classList.toggle("lab-chosen", isChosen);
            part.classList.toggle("lab-before", isPast && !isChosen);
            part.classList.toggle("lab-after", isFuture && !isChosen);
            part.classList.toggle("lab-aside", causes !== undefined && !isPast && !isFuture);
        }
        if (chosen !== null) this.reveal(this.box.querySelector(".lab-chosen"));
    }

    /** Scrolls a part of the picture into its box, and leaves the page where it is. @param {Element | null} part */
    reveal(part) {
        if (!part) return;
        const [inner, outer] = [part.getBoundingClientRect(), this.box.getBoundingClientRect()];
        if (inner.top >= outer.top && inner.bottom <= outer.bottom) return;
        this.box.scrollTop += inner.top - outer.top - outer.height / 3;
    }

    /**
     * Highlights the events that prove a verdict, and shows `says` at the last of them.
     * @param {number[]} records @param {string} [says] @param {boolean} [good] whether they solve a challenge, and break nothing
     */
    prove(records, says, good = false) {
        this.box.querySelector(".lab-culprit")?.remove();
        if (says || records.length > 0) this.finish();
        else if (!this.proven) return;
        this.proven = records.length > 0;
        const parts = [...this.box.querySelectorAll("[data-index]")];
        for (const part of parts) {
            const is = [part.getAttribute("data-index"), part.getAttribute("data-end")].some(
                (record) => record !== null && records.includes(Number(record)),
            );
            part.classList.toggle("lab-proof", is && !good);
            part.classList.toggle("lab-solved", is && good);
        }
        if (!says) return;
        parts.sort((a, b) => this.lastOf(a) - this.lastOf(b));
        // An undrawn event is shown by the preceding one, and an event that never happens by the end.
        const latest = Math.max(...records);
        const last = parts.findLast((part) => part.matches(".lab-proof, .lab-solved"))
            ?? parts.findLast((part) => records.length === 0 || this.lastOf(part) <= latest);
        if (!last) return;
        // The note stays at the lower edge of the box, from under which the picture can be scrolled out.
        const note = make("p", { class: `lab-culprit${good ? " lab-good" : ""}` }, `${good ? "✓" : "✗"} ${says}`);
        this.box.append(note);
        this.reveal(last);
        this.box.scrollTop += Math.max(0, last.getBoundingClientRect().bottom + LabPicture.#ABOVE_NOTE - note.getBoundingClientRect().top);
    }

    /** Returns the last record that a part of the picture stands for. @param {Element} part */
    lastOf(part) {
        return Number(part.getAttribute("data-end") ?? part.getAttribute("data-index"));
    }
}

/** Returns the y coordinate at which a part of a picture begins. @param {string} part */
function labTop(part) {
    return Number((/ d="M-?[\d.]+ (-?[\d.]+)/.exec(part) ?? / (-?[\d.]+)\)"/.exec(part) ?? / y="(-?[\d.]+)"/.exec(part))?.[1]);
}

/**
 * Estimates the bounds of a text (left, right, top, bottom) from the usual letter width, because measuring would force a layout.
 * @param {Element} text
 */
function labRoom(text) {
    const half = 4 * (text.textContent ?? "").length;
    const turned = text.getAttribute("transform")?.match(/-?[\d.]+/g)?.map(Number);
    if (turned) {
        const [cos, sin, , , x, y] = turned;
        const tall = Math.abs(sin) * half + 8;
        return [x - cos * half, x + cos * half, y - tall, y + tall];
    }
    const [x, y] = ["x", "y"].map((name) => Number(text.getAttribute(name)));
    const middle = x + (text.matches(".run-start") ? half : text.matches(".run-end") ? -half : 0);
    return [middle - half, middle + half, y - 12, y + 4];
}

/** Returns whether a straight path runs through these bounds (left, right, top, bottom). @param {string} path @param {number[]} bounds */
function labCrosses(path, [left, right, top, bottom]) {
    const numbers = (path.match(/-?[\d.]+/g) ?? []).map(Number);
    const [x0, y0, y1] = [numbers[0], numbers[1], numbers[numbers.length - 1]];
    const x1 = path.includes("V") ? x0 : numbers[numbers.length - 2];
    const [from, to] = [Math.max(left, Math.min(x0, x1)), Math.min(right, Math.max(x0, x1))];
    const heights = x0 === x1 ? [y0, y1] : [from, to].map((x) => y0 + ((y1 - y0) * (x - x0)) / (x1 - x0));
    return from <= to && Math.min(...heights) <= bottom && Math.max(...heights) >= top;
}

/** Returns whether the reader has ever dragged an arrow in this browser. @param {boolean} [now] whether to record a drag */
function labDragged(now = false) {
    try {
        if (now) localStorage.setItem("lab-dragged", "yes");
        return localStorage.getItem("lab-dragged") !== null;
    } catch {
        return true;
    }
}
