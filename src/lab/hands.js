// @ts-check
// Actions on a run: a reader who selects a packet, a node or a link gets buttons that act on it at the moment shown.

/** @typedef {{ node: number } | { link: [number, number] } | { packet: number }} Thing */

class LabHands {
    /** @param {Lab} lab */
    constructor(lab) {
        this.lab = lab;
        this.row = make("div", { class: "lab-row lab-hands", role: "group", "aria-label": "What can happen to it" });
    }

    /** @param {Thing} thing */
    choose(thing) {
        const { lab } = this;
        lab.time.pause();
        if ("packet" in thing) {
            const pending = lab.view.pending.find((event) => event.record === thing.packet);
            if (pending) this.offer(labPending(lab.view, pending), this.fates(pending));
            else lab.choose(thing.packet);
            return;
        }
        const names = lab.view.nodes.map(({ name }) => name);
        if ("node" in thing) this.offer(`Node ${names[thing.node]}`, this.faults(thing.node));
        else this.offer(`Link ${names[thing.link[0]]}–${names[thing.link[1]]}`, this.cuts(thing.link));
    }

    /** @param {string} name @param {Node[]} choices */
    offer(name, choices) {
        this.row.dataset.of = name;
        fill(this.row, make("strong", {}, name), ...choices);
        const first = this.row.querySelector("button");
        // Keeps the focus for keyboard users.
        if (document.activeElement?.closest(".stage")) first?.focus();
    }

    /** Removes the buttons. If one had the focus, the focus returns to the selected item, or else to the play button. */
    clear() {
        const { activeElement } = document;
        const name = this.row.contains(activeElement) && this.row.dataset.of;
        fill(this.row);
        if (!name) return;
        const thing = this.lab.stages.querySelector(`[aria-label="${CSS.escape(name)}"]`);
        (thing instanceof SVGElement ? thing : this.lab.time.player).focus({ preventScroll: true });
    }

    /** Returns the buttons for a packet in flight. @param {Pending} pending */
    fates({ id, due }) {
        const move = (/** @type {string} */ text, /** @type {unknown} */ move) => button(text, () => this.lab.do({ Move: move }));
        return [move("Deliver", { Take: id }), move("Drop", { Drop: id }), move("Double", { Duplicate: id }), move("20 ms later", { Delay: [id, due + 20e6] })];
    }

    /** @param {number} node */
    faults(node) {
        const is = this.lab.actors?.[0].stateOf(node);
        if (is === "down") return [this.strike("Bring it back", { Recover: node })];
        if (is === "paused") return [this.strike("Let it go on", { Resume: node })];
        const others = this.lab.view.nodes.map((_, other) => other).filter((other) => other !== node);
        // With only one other node, isolating this node is the same as cutting its link.
        const apart = others.length < 2 ? []
            : others.every((other) => this.lab.actors?.[0].isCut([node, other])) ? [this.strike("Connect it again", { Heal: [[node], others] }, { Heal: [others, [node]] })]
            : [this.strike("Cut it off", { Cut: [[node], others] }, { Cut: [others, [node]] })];
        return [this.strike("Crash it", { Crash: node }), this.strike("Pause it", { Pause: node }), ...apart];
    }

    /** @param {[number, number]} ends */
    cuts([a, b]) {
        const both = (/** @type {string} */ fault) => [{ [fault]: [[a], [b]] }, { [fault]: [[b], [a]] }];
        return [this.lab.actors?.[0].isCut([a, b]) ? this.strike("Heal it", ...both("Heal")) : this.strike("Cut the link", ...both("Cut"))];
    }

    /** Creates a button that injects faults: at once in "Be the network", otherwise at the time shown. @param {string} text @param {...unknown} faults */
    strike(text, ...faults) {
        const { lab } = this;
        const byHand = lab.mode === "hand" && !lab.view.state.hand?.rest;
        const time = lab.time.now();
        const action = byHand ? { Moves: faults.map((Fault) => ({ Fault })) } : { Strike: [time, faults] };
        return button(byHand ? text : `${text} at ${milliseconds(time)}`, () => lab.do(action));
    }
}
