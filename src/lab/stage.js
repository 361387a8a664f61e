// @ts-check
// The stage of a lab: nodes in a circle, the packets between them, and the state of each node, at one moment of the run.

/** The stage's width and a node's radius, in SVG units. */
const LAB_STAGE = { width: 400, node: 21 };
/** The time for which a lost packet is shown, in nanoseconds: about as long as other packets are in flight. */
const LAB_WAY = 10e6;

/**
 * Creates an SVG element.
 * @param {string} tag @param {Record<string, string | number>} [attributes] @param {...(Node | string)} children
 */
function draw(tag, attributes = {}, ...children) {
    const element = document.createElementNS("http://www.w3.org/2000/svg", tag);
    for (const [name, value] of Object.entries(attributes)) element.setAttribute(name, String(value));
    element.append(...children);
    return element;
}

class LabStage {
    /**
     * @param {Stage} stage @param {View["nodes"]} nodes @param {string} title
     * @param {(thing: Thing) => void} choose
     * @param {boolean} [isTerse] whether a board shows the details of the nodes
     */
    constructor(stage, nodes, title, choose, isTerse = false) {
        this.cuts = stage.cuts;
        this.isTerse = isTerse;
        this.time = 0;
        // Packets of a node to itself are not drawn.
        this.stage = { ...stage, trips: stage.trips.filter(({ from, to }) => from !== to) };
        this.choose = choose;
        this.names = nodes.map(({ name }) => name);
        this.height = nodes.length === 2 ? 180 : 300;
        this.places = nodes.map((_, node) => this.placeOf(node));
        /** @type {Map<Trip, Element>} */
        this.flying = new Map();
        this.packets = draw("g");
        /** The links, each with its SVG element. @type {[[number, number], Element][]} */
        this.ways = [];
        /** The selectable circle of each node. The node's state is shown below it. */
        this.circles = nodes.map(() => draw("circle", { r: LAB_STAGE.node }));
        this.texts = nodes.map(() => draw("g"));
        /** The arc of each node, which shows how much is left of its next timer. */
        this.arcs = nodes.map(() => draw("circle", { class: "stage-timer", r: LAB_STAGE.node + 6, pathLength: 100, transform: "rotate(-90)", "stroke-dasharray": "0 100" }));
        this.nodes = nodes.map(({ name }, node) => {
            const letter = draw("text", { class: "stage-name", y: 5, "aria-hidden": "true" }, name.length === 1 ? name : labInitial(name, this.names));
            const button = this.handle(draw("g", {}, this.circles[node]), `Node ${name}`, { node });
            return draw("g", { class: "stage-node", transform: `translate(${this.places[node]})` },
                draw("circle", { class: "stage-glow", r: LAB_STAGE.node + 12 }), this.arcs[node], button, letter, this.texts[node]);
        });
        this.element = make("figure", { class: "stage", "aria-label": title },
            title && make("figcaption", {}, title),
            draw("svg", { viewBox: `0 0 ${LAB_STAGE.width} ${this.height}`, role: "group", "aria-label": "The nodes and the packets in flight" },
                ...this.links(), ...this.nodes, this.packets));
    }

    /** Returns a node's position. Two nodes face each other; more form a circle, with the first at the top. @param {number} node */
    placeOf(node) {
        const many = this.names.length;
        const angle = (2 * Math.PI * node) / many - (many === 2 ? Math.PI : Math.PI / 2);
        if (many === 2) return [LAB_STAGE.width / 2 + 135 * Math.cos(angle), this.height / 2 - 24].map(Math.round);
        // The top and the bottom leave room for three lines of text.
        const lowest = Math.cos((Math.PI * (many % 2)) / many);
        return [LAB_STAGE.width / 2 + 132 * Math.cos(angle), 76 + (146 * (1 + Math.sin(angle))) / (1 + lowest)].map(Math.round);
    }

    links() {
        const pairs = this.places.flatMap((_, i) => this.places.slice(i + 1).map((_, j) => /** @type {[number, number]} */ ([i, i + 1 + j])));
        return pairs.map((link) => {
            const d = `M${this.places[link[0]].join(" ")}L${this.places[link[1]].join(" ")}`;
            const lines = [draw("path", { class: "stage-link", d }), draw("path", { class: "stage-wide", d })];
            const way = this.handle(draw("g", {}, ...lines), `Link ${link.map((end) => this.names[end]).join("–")}`, { link });
            this.ways.push([link, way]);
            return way;
        });
    }

    /** Lets readers choose a part of the picture, by pointer or key. @param {Element} part @param {string} name @param {Thing} thing */
    handle(part, name, thing) {
        for (const [attribute, value] of Object.entries({ tabindex: "0", role: "button", "aria-label": name, "data-thing": JSON.stringify(thing) })) part.setAttribute(attribute, value);
        part.addEventListener("click", () => this.choose(thing));
        part.addEventListener("keydown", (event) => {
            if (!["Enter", " "].includes(/** @type {KeyboardEvent} */ (event).key)) return;
            event.preventDefault();
            this.choose(thing);
        });
        return part;
    }

    /** Returns whether a link is cut in at least one direction at the moment shown. @param {[number, number]} link */
    isCut([a, b]) {
        const last = [[a, b], [b, a]].map(([from, to]) => this.past?.findLast((cut) => cut.from === from && cut.to === to));
        return last.some((cut) => cut?.cut);
    }

    /** Returns whether a node is up, down or paused at the moment shown. @param {number} node */
    stateOf(node) {
        return this.states?.[node]?.is;
    }

    /** Returns the timers of a node that run at the moment shown, with the earliest first. @param {number} node */
    running(node) {
        const runs = (/** @type {Timer} */ timer) => timer.node === node && timer.set <= this.time && this.time < (timer.ends ?? Infinity);
        return this.stage.timers.filter(runs).sort((a, b) => a.due - b.due);
    }

    /** Returns the milliseconds that a simulated nanosecond takes to play: more while there are packets to follow. @param {number} time */
    pace(time) {
        const flying = this.stage.trips.filter((trip) => trip.leaves <= time && time < labVanishes(trip));
        return (flying.some(({ quiet }) => !quiet) ? 110 : flying.length > 0 ? 28 : 2.5) / 1e6;
    }

    /** Marks the reader's selection. @param {Thing | null} thing */
    select(thing) {
        const wanted = JSON.stringify(thing);
        if (this.selected?.getAttribute("data-thing") === wanted || (!thing && !this.selected)) return;
        this.selected?.classList.remove("stage-selected");
        /** @type {Element | undefined} */
        this.selected = [...this.element.querySelectorAll("[data-thing]")].find((part) => part.getAttribute("data-thing") === wanted);
        this.selected?.classList.add("stage-selected");
    }

    /** Lights up the node at which a challenge is met. @param {number} [lit] */
    light(lit) {
        this.nodes.forEach((element, node) => element.classList.toggle("stage-lit", node === lit));
    }

    /**
     * Shows a moment of the run.
     * @param {number} time
     * @param {number} [record] at that time, only events before this record are shown
     * @param {boolean} [still] whether animation is off, so that packets rest where they can be read
     */
    at(time, record = Infinity, still = false) {
        this.time = time;
        const known = this.stage.scenes.filter((scene, place) => place < this.nodes.length || (scene.at <= time && scene.record < record));
        this.arcs.forEach((arc, node) => {
            const [{ set, due } = { set: -1, due: 0 }] = this.running(node);
            const left = Math.max(0, (100 * (due - time)) / (due - set));
            const dashes = `${still ? 20 * Math.ceil(left / 20) : left.toFixed(1)} 100`;
            if (arc.getAttribute("stroke-dasharray") !== dashes) arc.setAttribute("stroke-dasharray", dashes);
        });
        this.states = this.nodes.map((_, node) => known.findLast((scene) => scene.node === node));
        this.states.forEach((scene) => scene && this.showNode(scene));
        if (this.cuts.length > 0) {
            this.past = this.cuts.filter((cut) => cut.at <= time && cut.record < record);
            for (const [link, element] of this.ways) element.classList.toggle("stage-cut", this.isCut(link));
        }
        const now = new Set(this.stage.trips.filter((trip) => trip.leaves <= time && trip.record < record && time < labVanishes(trip)));
        this.spread([...now].filter(({ ends }) => ends === null));
        for (const [trip, element] of this.flying) {
            if (now.has(trip)) continue;
            element.remove();
            this.flying.delete(trip);
        }
        /** The labels so far. A packet close to another with the same label shows none. @type {[string, number, number][]} */
        const labels = [];
        for (const trip of now) {
            const [x, y] = this.showTrip(trip, time, still);
            const isTwin = labels.some(([says, left, top]) => says === trip.says && Math.abs(left - x) < 7 * says.length && Math.abs(top - y) < 14);
            this.flying.get(trip)?.classList.toggle("stage-twin", isTwin);
            if (isTwin || trip.quiet) continue;
            const covers = (/** @type {number} */ rise) => labels.some(([says, left, top]) =>
                Math.abs(left - x) < 3.5 * (says.length + trip.says.length) && Math.abs(top - (y - rise)) < 13);
            // A label that would cover another one moves below its packet, or further up.
            const rise = [0, -27, 14].find((it) => !covers(it)) ?? 0;
            this.flying.get(trip)?.querySelector("text")?.setAttribute("y", String(-9 - rise));
            labels.push([trip.says, x, y - rise]);
        }
    }

    /** Lines up packets without an arrival time along their links. @param {Trip[]} open */
    spread(open) {
        for (const trip of open) {
            const queue = open.filter(({ from, to }) => from === trip.from && to === trip.to);
            trip.stops = 1 - (queue.indexOf(trip) + 1) / (queue.length + 1);
        }
    }

    /** Draws a packet, and returns its position. @param {Trip} trip @param {number} time @param {boolean} still */
    showTrip(trip, time, still) {
        let element = this.flying.get(trip);
        if (!element) {
            const label = trip.quiet ? [] : [draw("text", { y: -9 }, trip.says)];
            element = draw("g", { class: `stage-packet${trip.quiet ? " stage-quiet" : ""}` },
                draw("circle", { r: trip.quiet ? 3 : 6 }), draw("path", { class: "stage-cross", d: "M-7 -7L7 7M-7 7L7 -7" }), ...label);
            this.handle(element, `Packet ${trip.says}`, { packet: trip.record });
            this.flying.set(trip, element);
            this.packets.append(element);
        }
        const [from, to] = [this.places[trip.from], this.places[trip.to]];
        // A packet for a crashed node is lost only when it arrives, because the node may recover before that.
        const isLostLater = trip.lost && trip.ends !== null && trip.ends > trip.leaves;
        const { lost, stops = isLostLater ? 0.9 : 0.5 } = trip;
        const past = (time - trip.leaves) / Math.max(1, lost && !isLostLater ? LAB_WAY : (trip.ends ?? Infinity) - trip.leaves);
        const gone = isLostLater ? past >= 1 : lost && (still || past >= stops);
        element.classList.toggle("stage-lost", gone);
        const whole = gone || trip.ends === null ? stops : still ? 0.3 + 0.2 * Math.floor(3 * past) : past;
        // The two directions run side by side, and a packet starts at the edge of its node.
        const [x, y] = [to[0] - from[0], to[1] - from[1]];
        const length = Math.hypot(x, y);
        const along = (LAB_STAGE.node + whole * (length - 2 * LAB_STAGE.node)) / length;
        const aside = 7 / length;
        const place = [from[0] + x * along + y * aside, from[1] + y * along - x * aside];
        element.setAttribute("transform", `translate(${place})`);
        return place;
    }

    /** @param {Scene} scene */
    showNode({ node, is, role, term, colour, has, committed, waits, doubts = [] }) {
        refill(this.texts[node], [is, role, term, has, committed, waits, doubts], () => {
            this.circles[node].setAttribute("class", `stage-${role ?? (doubts.length > 0 ? "doubt" : "plain")} stage-${is}`);
            this.nodes[node].setAttribute("style", colour ? `--stage-term: ${colour}` : "");
            // Message names share one line, in order; sentences get a line each.
            const told = has.some((word) => word.includes(" ")) ? has.slice(-2) : [has.join(" ")];
            const details = committed === null ? told : [`log: ${has.join(" ") || "empty"}`, has.length > 0 && `${committed} committed`];
            const waiting = doubts.length > 0 ? "in doubt" : waits.length > 0 && committed === null && `buffers ${waits.join(" ")}`;
            const lines = [
                this.names[node].length > 1 && this.names[node],
                [role, term !== null && `term ${term}`].filter(Boolean).join(", "),
                is !== "up" && is,
                ...(this.isTerse ? [] : details),
            ].flatMap((line) => line || []).slice(0, waiting ? 2 : 3);
            const all = [...lines, ...(waiting ? [waiting] : [])];
            // Nodes in the upper half have their text above them, where no packet travels.
            const top = this.names.length > 2 && this.places[node][1] < 140 ? -20 - 15 * all.length : 42;
            return all.map((line, place) => draw("text", { class: place < lines.length ? "" : "stage-waits", y: top + 15 * place }, labShort(line)));
        });
    }
}

/** Returns the time at which a packet leaves the stage. A lost one stays for a while, with its cross. @param {Trip} trip */
function labVanishes({ leaves, ends, lost }) {
    return lost ? Math.max(leaves + LAB_WAY, (ends ?? 0) + LAB_WAY / 2) : (ends ?? Infinity);
}

/** Returns the text in the circle of a node with a long name: its number, or enough letters to tell it from the others. @param {string} name @param {string[]} names */
function labInitial(name, names) {
    const isUnique = names.filter((other) => other[0].toUpperCase() === name[0].toUpperCase()).length === 1;
    return /\d+$/.exec(name)?.[0] ?? name[0].toUpperCase() + (isUnique ? "" : name[1]);
}

/** Describes the state of a node in sentences. @param {string} name @param {Scene} scene */
function labState(name, { is, role, term, has, committed, waits, doubts = [] }) {
    if (is === "down") return `${name} is down.`;
    const list = (/** @type {string[]} */ words) => words.join(", ");
    // Results are sentences of their own; messages have names.
    const did = has.some((word) => word.includes(" ")) ? "Its latest results" : "It has delivered";
    return [
        `${name} is ${is === "paused" ? "paused" : role ? `a ${role} in term ${term ?? 0}` : "up"}.`,
        committed !== null ? (has.length > 0 ? `Its log ends with ${list(has)}, and its commit length is ${committed}.` : "Its log is empty.")
            : has.length > 0 && `${did}: ${list(has)}.`,
        waits.length > 0 && `It holds back ${list(waits)}.`,
        doubts.length > 0 && `It waits for the decision on ${list(doubts)}.`,
    ].filter(Boolean).join(" ");
}

/** @param {string} text */
function labShort(text) {
    return text.length > 19 ? `${text.slice(0, 18)}…` : text;
}
