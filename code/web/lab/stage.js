// @ts-check
// The stage of a lab: nodes in a circle, the packets between them, and the state of each node, at one moment of the run.

/** The stage's width, a node's radius and the height of a line of text, in SVG units. */
const LAB_STAGE = { width: 360, node: 18, line: 15 };
/** The directions in which a label can lie from its node or packet. */
const LAB_AROUND = [[0, -1], [0, 1], [1, 0], [-1, 0], [0.7, -1], [-0.7, -1], [0.7, 1], [-0.7, 1], [1, -1], [-1, -1], [1, 1], [-1, 1], [0, -1.6], [1, -1.6], [-1, -1.6]];
/** The time for which a lost packet is shown, in nanoseconds: about as long as other packets are in flight. */
const LAB_WAY = 10e6;

class LabStage {
    /**
     * @param {Stage} stage @param {string[]} names @param {(thing: Thing) => void} [choose]
     * @param {{ run?: LabRun, look?: StageLook | false, isTerse?: boolean }} [how] it is terse if a board shows the details of the nodes
     */
    constructor(stage, names, choose, { run, look, isTerse = false } = {}) {
        this.cuts = stage.cuts;
        this.isTerse = isTerse;
        this.isShown = look !== false;
        this.look = look || {};
        this.run = /** @type {LabRun} */ (run);
        this.time = 0;
        /** The moment for which the nodes were drawn. */
        this.drawn = "";
        // Packets of a node to itself are not drawn.
        this.stage = { ...stage, trips: stage.trips.filter(({ from, to }) => from !== to) };
        this.choose = choose;
        this.names = names;
        this.radius = this.look.radius ?? LAB_STAGE.node;
        this.height = this.look.height ?? (look || isTerse || names.length === 2 ? 220 : 280);
        this.places = this.look.places?.(this.run) ?? names.map((_, node) => this.placeOf(node));
        /** The nodes' states and the packets in flight at the moment shown. @type {Scene[]} */
        this.states = [];
        /** @type {Trip[]} */
        this.trips = [];
        /** @type {Map<Trip, ReturnType<LabStage["launch"]>>} */
        this.flying = new Map();
        /** The areas of the nodes and their texts. @type {Area[]} */
        this.taken = [];
        this.backdrop = draw("g");
        this.texts = draw("g", { class: "stage-label" });
        this.packets = draw("g");
        /** The links, each with its SVG element. @type {[[number, number], Element][]} */
        this.ways = [];
        this.figures = names.map(() => draw("g"));
        /** The arc of each node, which shows how much is left of its next timer. */
        this.arcs = names.map(() => draw("circle", { class: "stage-timer", r: this.radius + 4, pathLength: 100, transform: "rotate(-90)", "stroke-dasharray": "0 100" }));
        this.nodes = names.map((name, node) => draw("g", { class: "stage-node", transform: `translate(${this.places[node]})` },
            this.look.hasTimers ?? !this.look.figure ? this.arcs[node] : "", this.figures[node],
            this.handle(draw("circle", { class: "stage-target", r: this.radius + 6 }), `Node ${name}`, { node })));
        this.element = make("div", { class: "stage" },
            draw("svg", { class: "lab-art", viewBox: `0 0 ${LAB_STAGE.width} ${this.height}`, role: "group", "aria-label": "The nodes and the packets in flight" },
                this.backdrop, ...this.links(), ...this.nodes, this.packets, this.texts));
        /** Points along the links, which labels avoid. @type {Area[]} */
        this.wires = this.ways.flatMap(([link]) => Array.from({ length: 21 }, (_, step) => this.between(link, step / 20, 0))).map(([x, y]) => ({ x, y, width: 2, height: 2 }));
    }

    /** Returns a node's position. Two nodes face each other; more form a circle, with the first at the top. @param {number} node */
    placeOf(node) {
        const many = this.names.length;
        const angle = (2 * Math.PI * node) / many - (many === 2 ? Math.PI : Math.PI / 2);
        if (many === 2) return [LAB_STAGE.width / 2 + 125 * Math.cos(angle), this.height / 2 - 12].map(Math.round);
        // The top and the bottom leave room for text.
        const [lowest, margin] = [Math.cos((Math.PI * (many % 2)) / many), this.height / 4];
        return [LAB_STAGE.width / 2 + 125 * Math.cos(angle), margin - 14 + ((2 * margin + 14) * (1 + Math.sin(angle))) / (1 + lowest)].map(Math.round);
    }

    links() {
        const pairs = this.places.flatMap((_, i) => this.places.slice(i + 1).map((_, j) => /** @type {[number, number]} */ ([i, i + 1 + j])));
        return pairs.map((link) => {
            const d = `M${this.between(link, 0, 0)}L${this.between(link, 1, 0)}`;
            const lines = [draw("path", { class: "stage-link", d }), draw("path", { class: "stage-wide", d })];
            const way = this.handle(draw("g", {}, ...lines, this.deadEnd(link), this.deadEnd([link[1], link[0]])), `Link ${link.map((end) => this.names[end]).join("–")}`, { link });
            this.ways.push([link, way]);
            return way;
        });
    }

    /** Draws the sign for a cut in this direction only: its lane ends at a bar, where the packets are lost. @param {number[]} direction */
    deadEnd(direction) {
        const point = (/** @type {number} */ part, /** @type {number} */ aside) => this.between(direction, part, aside);
        return draw("g", { class: "stage-dead-end" },
            draw("path", { d: `M${point(0, 7)}L${point(0.5, 7)}`, "stroke-dasharray": "6 6" }), draw("path", { d: `M${point(0.5, 1)}L${point(0.5, 14)}` }));
    }

    /** Draws the cuts. A cut loses only the packets that are sent after it, so it turns red when the earlier ones have left the link. */
    showCuts() {
        for (const [[a, b], element] of this.ways) {
            const directions = [[a, b], [b, a]];
            const cut = directions.map((it) => this.isCutOneWay(it));
            const isClosing = directions.some((it, side) => cut[side] && labInFlight(this.trips, it, this.time));
            element.classList.toggle("stage-closing", isClosing);
            element.classList.toggle("stage-cut", !isClosing && cut[0] && cut[1]);
            element.querySelectorAll(".stage-dead-end").forEach((sign, side) => sign.classList.toggle("stage-shown", !isClosing && cut[side] && !cut[1 - side]));
        }
    }

    /** Lets readers choose a part of the picture, by pointer or key. @param {Element} part @param {string} name @param {Thing} thing */
    handle(part, name, thing) {
        return this.choose ? labHandle(part, name, thing, this.choose) : part;
    }

    /** Returns a point on the way from the edge of one node to that of another. @param {number[]} link @param {number} part @param {number} aside */
    between(link, part, aside) {
        const [from, to] = link.map((node) => this.places[node]);
        const [x, y] = [to[0] - from[0], to[1] - from[1]];
        const [length, edge] = [Math.hypot(x, y), this.radius + (aside ? 10 : 0)];
        const along = edge + part * (length - 2 * edge);
        return [from[0] + (x * along + y * aside) / length, from[1] + (y * along - x * aside) / length];
    }

    /** Returns whether a link is cut in at least one direction at the moment shown. @param {[number, number]} link */
    isCut([a, b]) {
        return this.isCutOneWay([a, b]) || this.isCutOneWay([b, a]);
    }

    /** Returns whether a link is cut in this direction at the moment shown. @param {number[]} direction */
    isCutOneWay([from, to]) {
        return Boolean(this.past?.findLast((cut) => cut.from === from && cut.to === to)?.cut);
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

    /**
     * Shows a moment of the run.
     * @param {number} time
     * @param {number} [record] at that time, only events before this record are shown
     * @param {boolean} [still] whether animation is off, so that packets rest where they can be read
     * @param {LabEvent[]} [past]
     */
    at(time, record = Infinity, still = false, past = []) {
        this.time = time;
        const known = this.stage.scenes.filter((scene, place) => place < this.nodes.length || (scene.at <= time && scene.record < record));
        this.arcs.forEach((arc, node) => {
            const [{ set, due } = { set: -1, due: 0 }] = this.running(node);
            const left = Math.max(0, (100 * (due - time)) / (due - set));
            const dashes = `${still ? 20 * Math.ceil(left / 20) : left.toFixed(1)} 100`;
            if (arc.getAttribute("stroke-dasharray") !== dashes) arc.setAttribute("stroke-dasharray", dashes);
        });
        this.states = this.nodes.flatMap((_, node) => known.findLast((scene) => scene.node === node) ?? []);
        this.past = this.cuts.filter((cut) => cut.at <= time && cut.record < record);
        this.trips = this.stage.trips.filter((trip) => trip.leaves <= time && trip.record < record && time < labVanishes(trip));
        if (!this.isShown) return;
        if (this.cuts.length > 0) this.showCuts();
        const drawn = `${known.length} ${past.length}`;
        if (drawn !== this.drawn) this.showNodes({ run: this.run, now: time, past, scenes: this.states });
        this.drawn = drawn;
        this.spread(this.trips.filter(({ ends }) => ends === null));
        for (const [trip, { element }] of this.flying) {
            if (this.trips.includes(trip)) continue;
            element.remove();
            this.flying.delete(trip);
        }
        this.labelTrips(this.trips.map((trip) => this.showTrip(trip, time, still)));
    }

    /** Puts each label beside its packet, on the same side for as long as possible, and hides it while there is no room. @param {ReturnType<LabStage["launch"]>[]} packets */
    labelTrips(packets) {
        const lettering = new LabLettering(LAB_STAGE.width, this.height, this.taken, this.wires);
        const reveal = (/** @type {Element} */ text, /** @type {unknown} */ hasRoom) => text.setAttribute("visibility", hasRoom ? "visible" : "hidden");
        for (const { letters, place } of packets) letters.forEach((text) => reveal(text, lettering.claim(labArea(text, place))));
        lettering.taken.push(...packets.map(({ place: [x, y] }) => ({ x, y, width: 12, height: 12 })));
        for (const packet of packets.filter(({ width }) => width > 0)) {
            const { label, place, width, side } = packet;
            const area = lettering.beside(place, this.look.packet ? 14 : 8, [width + 4, LAB_STAGE.line], [side, ...LAB_AROUND]);
            reveal(label, area);
            if (!area) continue;
            packet.side = area.direction;
            label.setAttribute("transform", `translate(${area.x - place[0]} ${area.y - place[1]})`);
        }
    }

    /** Lines up packets without an arrival time along their links. @param {Trip[]} open */
    spread(open) {
        for (const trip of open) {
            const queue = open.filter(({ from, to }) => from === trip.from && to === trip.to);
            trip.stops = 1 - (queue.indexOf(trip) + 1) / (queue.length + 1);
        }
    }

    /** Creates the shapes of a packet. @param {Trip} trip */
    launch(trip) {
        const says = this.look.label?.(trip, this.run) ?? (trip.quiet ? "" : labFitted(trip.says, 170));
        const label = draw("g", { class: "stage-label" }, labText(0, 4.5, says, { colour: "packet", bold: true }));
        const body = draw("g", { class: "stage-body" },
            ...(this.look.packet?.(trip, this.run) ?? [draw("circle", { r: trip.quiet ? 3 : 6, fill: labColour(trip.quiet ? "soft" : "packet") })]));
        const element = draw("g", { class: "stage-packet" }, body, draw("path", { class: "stage-cross", d: "M-7 -7L7 7M-7 7L7 -7" }), label,
            this.handle(draw("circle", { class: "stage-target", r: 13 }), `Packet ${trip.says}`, { packet: trip.record }));
        this.packets.append(element);
        // Packets that leave together travel side by side.
        const lane = this.stage.trips.filter((it) => it.from === trip.from && it.to === trip.to && it.leaves === trip.leaves).indexOf(trip) % 3;
        const side = [0, this.places[trip.from][0] < this.places[trip.to][0] ? -1 : 1];
        const isDropped = trip.lost && this.run?.events.some((it) => it.details.id === trip.id && it.details.why === "Dropped");
        return { element, label, isDropped, lane, side, letters: [...body.querySelectorAll("text")], width: labWidth(says, 13, true), place: [0, 0] };
    }

    /** Moves a packet to its place. @param {Trip} trip @param {number} time @param {boolean} still */
    showTrip(trip, time, still) {
        const packet = this.flying.get(trip) ?? this.launch(trip);
        const { element } = packet;
        this.flying.set(trip, packet);
        // A packet for a crashed node is lost only when it arrives, because the node may recover before that.
        const isLostLater = trip.lost && trip.ends !== null && trip.ends > trip.leaves;
        // One that the reader drops is crossed out at once, about where it was.
        const flown = Math.min(0.9, Math.max(0.15, ((trip.ends ?? 0) - trip.leaves) / LAB_WAY));
        const { lost, stops = packet.isDropped ? flown : isLostLater ? 0.9 : 0.5 } = trip;
        const past = (time - trip.leaves) / Math.max(1, lost && !isLostLater ? LAB_WAY : (trip.ends ?? Infinity) - trip.leaves);
        const gone = isLostLater ? past >= 1 : lost && (still || packet.isDropped || past >= stops);
        element.classList.toggle("stage-lost", Boolean(gone));
        const whole = gone || trip.ends === null ? stops : packet.isDropped ? past * stops : still ? Math.floor(10 * past + 0.5) / 10 : past;
        // The two directions run side by side.
        packet.place = this.between([trip.from, trip.to], whole, 7 + 13 * packet.lane);
        element.setAttribute("transform", `translate(${packet.place})`);
        return packet;
    }

    /** Draws the nodes, each with its captions on the side that faces away from the packets. @param {LabMoment} moment */
    showNodes(moment) {
        const { look, places, radius } = this;
        fill(this.backdrop, ...(look.backdrop?.(moment) ?? []));
        for (const scene of moment.scenes) fill(this.figures[scene.node], ...(look.figure?.(scene.node, moment) ?? this.circle(scene)));
        const lettering = new LabLettering(LAB_STAGE.width, this.height, [
            ...places.map(([x, y]) => ({ x, y, width: 2 * radius + 4, height: 2 * radius + 4 })),
            ...[...this.figures, this.backdrop].flatMap((part, node) => [...part.querySelectorAll("text")].map((text) => labArea(text, places[node]))),
            ...(look.reserved ?? []),
        ], this.wires);
        fill(this.texts, ...moment.scenes.flatMap((scene) => {
            const [x, y] = places[scene.node];
            const outwards = (/** @type {number[]} */ [right, down]) =>
                (right * (x - LAB_STAGE.width / 2)) / 400 + down * (places.length > 2 && y < 0.48 * this.height ? -1 : 1) - 0.6 * Math.abs(right);
            const sides = [...LAB_AROUND].sort((a, b) => outwards(b) - outwards(a));
            const fault = { up: "", down: "crashed", paused: "paused" }[scene.is];
            const lines = [...(look.captions?.(scene.node, moment).slice(0, fault ? 1 : 2) ?? this.captions(scene)), fault].filter(Boolean);
            for (; lines.length > 0; lines.shift()) {
                const area = lettering.beside([x, y], radius + 7, [Math.max(...lines.map((it) => labWidth(it))) + 4, LAB_STAGE.line * lines.length], sides);
                if (area) return lines.map((line, row) => labText(area.x, area.y - area.height / 2 + LAB_STAGE.line * row + 12, line, { colour: line !== fault ? "ink" : scene.is === "paused" ? "wait" : "bad" }));
            }
            return [];
        }));
        this.taken = lettering.taken;
    }

    /** Draws a node that has no figure of its own. @param {Scene} scene */
    circle({ node, is, role, doubts = [] }) {
        const colour = is === "down" ? "bad" : is === "paused" || role === "candidate" || doubts.length > 0 ? "wait" : role === "leader" ? "ink" : "line";
        const look = { fill: labColour(colour), "fill-opacity": colour === "ink" ? 1 : 0.16, stroke: labColour(colour), "stroke-width": 2 };
        return [
            draw("circle", { r: this.radius, ...look, "stroke-dasharray": colour === "bad" || colour === "wait" ? "5 3" : "none" }),
            labText(0, 5, labInitial(this.names[node], this.names), { size: 14, bold: true, colour: colour === "ink" ? "paper" : "ink" }),
        ];
    }

    /** @param {Scene} scene */
    captions({ node, role, term, has, committed, waits, doubts = [] }) {
        // Message names share one line, in order; sentences get a line each.
        const told = has.some((word) => word.includes(" ")) ? has.slice(-2) : [has.join(" ")];
        const details = committed === null ? told : [`log: ${has.join(" ") || "empty"}`, has.length > 0 && `${committed} committed`];
        return [
            this.names[node].length > 1 && this.names[node],
            [role, term !== null && `term ${term}`].filter(Boolean).join(", "),
            doubts.length > 0 ? "in doubt" : waits.length > 0 && committed === null && `buffers ${waits.join(" ")}`,
            ...(this.isTerse ? [] : details),
        ].flatMap((line) => line || []).slice(0, 3).map((line) => labFitted(line, 140));
    }
}

/** Returns whether a packet in this direction has been sent, but has neither arrived nor been lost. @param {Trip[]} trips @param {number[]} direction @param {number} time */
function labInFlight(trips, [from, to], time) {
    return trips.some((it) => it.from === from && it.to === to && it.leaves <= time && time < (it.ends ?? Infinity));
}

/** Returns the time at which a packet leaves the stage. A lost one stays for a while, with its cross. @param {Trip} trip */
function labVanishes({ leaves, ends, lost }) {
    return lost ? Math.max(leaves + LAB_WAY, (ends ?? 0) + LAB_WAY / 2) : (ends ?? Infinity);
}

/** Returns the text in the circle of a node with a long name: its number, or enough letters to tell it from the others. @param {string} name @param {string[]} names */
function labInitial(name, names) {
    const isUnique = names.filter((other) => other[0].toUpperCase() === name[0].toUpperCase()).length === 1;
    const telling = [...name].find((letter, at) => at > 0 && !names.some((other) => other !== name && other[0] === name[0] && other[at] === letter));
    return /\d+$/.exec(name)?.[0] ?? name[0].toUpperCase() + (isUnique ? "" : telling ?? "");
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
