// @ts-check
// Actions on a run: a reader who selects a packet, a node or a link gets buttons that act on it at the moment shown.

/** @typedef {{ node: number } | { link: [number, number] } | { packet: number }} Thing */
/** @typedef {[string, () => void]} Offer the text of a button, and what it does */

class LabHands {
    /** @param {Lab} lab */
    constructor(lab) {
        this.lab = lab;
        this.menu = new LabMenu(lab);
        this.packets = make("div", { class: "lab-row", role: "group", "aria-label": "Packets in flight" });
        /** The selection on the stage. @type {Thing | null} */
        this.thing = null;
        this.eventRow = make("div", { class: "lab-row", role: "group", "aria-label": "The selected event" });
    }

    /** Offers the actions on a selection, or ends the selection. @param {Thing | null} thing @param {Element | null} [anchor] where it was selected, if not in the picture */
    choose(thing, anchor) {
        const { lab } = this;
        this.thing = thing;
        const offered = this.ofThing();
        if (!offered) return this.menu.close();
        lab.time.pause();
        if (thing && "node" in thing) lab.fields.select(thing.node);
        this.menu.open(anchor ?? lab.pictures.querySelector(`[data-thing='${JSON.stringify(thing)}']`) ?? lab.pictures, ...offered);
    }

    /** Lists the packets in flight, for readers who cannot point at them. */
    show() {
        const { exhibits, time, view } = this.lab;
        const trips = exhibits.length > 1 || time.plays() || view.pending.length > 0 ? [] : exhibits[0].stage.trips.filter(({ lost }) => !lost);
        refill(this.packets, trips, () => trips.slice(0, 6).map((trip) => {
            const opener = button(labTrip(view, trip), () => this.choose({ packet: trip.record }, opener));
            return opener;
        }));
    }

    /** @returns {[string, Offer[]] | undefined} */
    ofThing() {
        const { thing, lab: { view, exhibits } } = this;
        if (!thing) return undefined;
        const names = view.nodes.map(({ name }) => name);
        if ("node" in thing && thing.node < names.length) {
            const offers = this.ofNode(thing.node);
            return [`${names[thing.node]}${offers.length > 0 ? "" : " stays down: this algorithm assumes that no node recovers."}`, offers];
        }
        if ("link" in thing && thing.link[1] < names.length) return [`Link ${names[thing.link[0]]}–${names[thing.link[1]]}`, this.ofLink(thing.link)];
        const packet = "packet" in thing ? thing.packet : undefined;
        const pending = view.pending.find(({ record }) => record === packet);
        if (pending) return [labPending(view, pending), this.ofPending(pending)];
        const trip = exhibits[0].stage.trips.find(({ record }) => record === packet);
        if (trip) return [labTrip(view, trip), [...this.ofTrip(trip), ...this.ofCutUnder(trip)]];
        this.thing = null;
        return undefined;
    }

    /** Shows what can be done with an event of the diagram, or with none. @param {number | null} record @param {Detail | null} detail */
    showEvent(record, detail) {
        const hadFocus = this.eventRow.contains(document.activeElement);
        const [name, offers] = record !== null && detail ? this.ofEvent(record, detail) : ["", []];
        refill(this.eventRow, undefined, () => [name && make("strong", {}, name), ...offers.map(([says, act]) => button(says, act, { "data-key": says }))]);
        if (hadFocus) this.lab.keepFocus();
    }

    /** Offers to change the fate of a packet, as dragging its arrow does. @param {number} record @param {Detail} detail @returns {[string, Offer[]]} */
    ofEvent(record, { packet }) {
        const { lab } = this;
        /** @type {Offer} */
        const causes = ["Show its past and future", () => lab.inspect(record, true)];
        if (!packet) return ["This event", [causes]];
        const { sent, arrives } = packet;
        const edit = (/** @type {string} */ says, /** @type {unknown} */ action) => /** @type {Offer} */ ([says, () => lab.do(action, "on")]);
        const arrive = (/** @type {string} */ says, /** @type {number} */ at) => edit(says, { Arrive: [record, Math.max(sent, at)] });
        const changes = arrives === null ? [arrive("Let it arrive", sent + 10e6)]
            : [arrive("10 ms earlier", arrives - 10e6), arrive("10 ms later", arrives + 10e6), edit("Drop", { Lose: record })];
        return ["This packet", [...changes, edit("Duplicate", { Double: record }), causes]];
    }

    /** Returns the buttons for a packet in "Be the network". @param {Pending} pending @returns {Offer[]} */
    ofPending({ id, due }) {
        const move = (/** @type {string} */ says, /** @type {unknown} */ Move) => /** @type {Offer} */ ([says, () => {
            this.lab.do({ Move }, "end");
        }]);
        return [move("Deliver", { Take: id }), move("Drop", { Drop: id }), move("Duplicate", { Duplicate: id }), move("Delay by 30 ms", { Delay: [id, due + 30e6] })];
    }

    /** Returns the buttons for a packet in flight. @param {Trip} trip @returns {Offer[]} */
    ofTrip({ id, record, leaves, ends, lost }) {
        const { lab } = this;
        if (lost) return [["Let it arrive", () => lab.do({ Arrive: [record, leaves + 10e6] }, "on")]];
        const move = (/** @type {string} */ says, /** @type {(at: number) => unknown} */ move) => /** @type {Offer} */ ([says, () => {
            const at = lab.time.now + 1;
            lab.do({ At: [at, move(at)] }, at);
        }]);
        return [
            move("Drop", () => ({ Drop: id })),
            move("Delay by 30 ms", (at) => ({ Delay: [id, (ends ?? at) + 30e6] })),
            move("Deliver now", (at) => ({ Delay: [id, at] })),
            move("Duplicate", () => ({ Duplicate: id })),
        ];
    }

    /** The cross of a packet that a cut has lost lies on the link, and takes the taps that are meant for that. @param {Trip} trip @returns {Offer[]} */
    ofCutUnder({ from, to, lost }) {
        const isCut = lost && this.lab.exhibits[0].stage.isCutOneWay([from, to]);
        return isCut ? this.ofLink([Math.min(from, to), Math.max(from, to)]) : [];
    }

    /** @param {number} node @returns {Offer[]} */
    ofNode(node) {
        const { exhibits: [{ stage }], view, about } = this.lab;
        const others = view.nodes.map((_, other) => other).filter((other) => other !== node);
        const ways = (/** @type {string} */ fault, /** @type {number[]} */ peers) => (peers.length > 0 ? [{ [fault]: [[node], peers] }, { [fault]: [peers, [node]] }] : []);
        const [cut, whole] = [true, false].map((isCut) => others.filter((other) => stage.isCut([node, other]) === isCut));
        // With only one other node, isolating this node is the same as cutting its link.
        const apart = others.length < 2 ? []
            : [whole.length === 0 ? this.strike("Reconnect it", ...ways("Heal", cut)) : this.strike("Cut it off", ...ways("Cut", whole))];
        if (stage.stateOf(node) === "down") return about.recovers ? [this.strike("Recover it", { Recover: node }), ...apart] : [];
        if (stage.stateOf(node) === "paused") return [this.strike("Resume it", { Resume: node }), ...apart];
        const asks = view.offers.filter(({ asked }) => asked.node === node).map(({ says, asked }) => this.timed(says, (at) => ({ Ask: [at, asked] })));
        const timers = stage.running(node).filter(({ says }, i, all) => all.findIndex((it) => it.says === says) === i).slice(0, 2).map(({ id, says, ends }) => this.timed(`Expire its ${says}`, (next) => {
            // A heartbeat may replace the timer before the next millisecond.
            const at = Math.min(next, (ends ?? Infinity) - 1);
            return view.pending.length > 0 ? { Move: { Take: id } } : { At: [at, { Delay: [id, at] }] };
        }));
        const clocks = about.has_clocks ? [this.strike("Set its clock 200 ms ahead", { Step: [node, 200e6] })] : [];
        return [...asks, ...clocks, this.strike("Crash it", { Crash: node }), this.strike("Pause it", { Pause: node }), ...apart, ...timers];
    }

    /** @param {[number, number]} ends @returns {Offer[]} */
    ofLink([a, b]) {
        const both = (/** @type {string} */ fault) => [{ [fault]: [[a], [b]] }, { [fault]: [[b], [a]] }];
        return [this.lab.exhibits[0].stage.isCut([a, b]) ? this.strike("Heal the link", ...both("Heal")) : this.strike("Cut the link", ...both("Cut"))];
    }

    /** @param {string} says @param {...unknown} faults */
    strike(says, ...faults) {
        return this.timed(says, (at) => ({ Strike: [at, faults] }));
    }

    /** Offers an action in the next millisecond. @param {string} says @param {(at: number) => unknown} action @returns {Offer} */
    timed(says, action) {
        const { lab } = this;
        return [says, () => {
            // A few nanoseconds more keep it apart from every event that an earlier intervention has caused.
            const at = (Math.floor(lab.time.now / 1e6) + 1) * 1e6 + 1 + (lab.view.state.interventions?.length ?? 0);
            lab.do(action(at), at);
        }];
    }
}

/** Names a packet by its link and its content. @param {View} view @param {Trip} trip */
function labTrip({ nodes }, { from, to, says }) {
    return `${nodes[from].name} → ${nodes[to].name}: ${says}`;
}
