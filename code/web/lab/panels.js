// @ts-check
// The panels around the picture of a lab.

class LabPanels {
    /** @param {Lab} lab */
    constructor(lab) {
        this.lab = lab;
        this.tools = make("div", { class: "lab-tools lab-of-mode" });
        this.rest = make("div", { class: "lab-tools" });
        this.detail = make("div", { class: "lab-detail" });
        const all = make("input", { type: "checkbox", change: () => void lab.do({ Everything: all.checked }, "keep") });
        this.all = all;
        this.layers = make("label", { title: "Acknowledgements, heartbeats and retransmissions" }, all, " Show everything");
        this.share = this.shared();
        this.seed = make("input", {
            type: "number",
            min: "0",
            "aria-label": "Seed",
            "data-key": "seed",
            change: () => this.go(this.seed.valueAsNumber),
        });
        this.seeds = this.seeded();
        this.speed = choice("speed", LAB_SPEEDS, String(lab.time.speed), (speed) => {
            lab.time.speed = Number(speed);
            lab.place.changed();
        });
        this.hunt = new LabHunt(lab);
        this.guess = new LabGuess(lab);
    }

    /** @param {View} view */
    show(view) {
        this.seed.value = String(view.state.run.seed ?? 0);
        this.all.checked = view.state.everything ?? false;
        const { mode, topic } = this.lab;
        refill(this.tools, mode === "hand" || mode === "predict" || !topic ? undefined : [mode, view.state.run.subject, view.state.run.seed], () => this.toolsOf(view));
        refill(this.rest, mode === "break" ? undefined : [mode, view.controls, view.state.beside], () => [...this.settingsOf(view), this.speed, this.meanings(view)]);
    }

    /** Explains the settings, because a touch screen cannot show their tooltips. @param {View} view */
    meanings({ controls }) {
        if (!["play", "story"].includes(this.lab.mode)) return "";
        const items = [...controls, { name: "seed", about: "each seed gives a different run, and the same seed always gives the same run" }]
            .map(({ name, about }) => make("li", {}, make("b", {}, labName(name)), ` – ${name === "delay" ? about.split(":")[0] : about}`));
        return make("details", { class: "lab-meanings" }, make("summary", {}, "What the settings mean"), make("ul", {}, ...items));
    }

    /** Returns the controls that a mode needs beside the picture. @param {View} view @returns {(Node | string)[]} */
    toolsOf(view) {
        const { mode, modes, topic } = this.lab;
        if (mode === "hand") return this.byHand(view);
        if (mode === "predict") return this.guess.tools(view);
        if (mode === "break" && !topic) return this.hunt.tools(view);
        return topic && (mode === "break" || mode === "compare") ? modes.tools() : [];
    }

    /** Returns those behind "More". @param {View} view @returns {(Node | string)[]} */
    settingsOf(view) {
        const { mode, topic, about } = this.lab;
        if (mode === "break" && topic) return this.hunt.tools(view);
        if (mode === "compare" && about.rivals.length > 0) return [this.rivals(view), this.seeds];
        return mode === "play" || mode === "story" ? [...this.controls(view), this.seeds] : [];
    }

    /** Shows the run with this seed. @param {number} seed */
    go(seed) {
        if (seed > Number.MAX_SAFE_INTEGER) this.lab.say(`That seed is too large: the greatest is ${Number.MAX_SAFE_INTEGER}.`);
        else this.lab.do({ Seed: Math.max(0, Math.floor(seed) || 0) });
    }

    seeded() {
        const seed = () => this.lab.view.state.run.seed ?? 0;
        const key = (/** @type {string} */ name) => ({ "data-key": name, "aria-label": name, title: name });
        return make(
            "span",
            { class: "lab-seeds" },
            make("span", {}, "seed"),
            button("‹", () => this.go(seed() - 1), key("Previous seed")),
            this.seed,
            button("›", () => this.go(seed() + 1), key("Next seed")),
            button("Random", () => this.go(Math.random() * 1e6), key("Random seed")),
        );
    }

    /** @param {View} view */
    controls({ controls }) {
        return controls.map(({ name, fault, about, values, value }) => {
            const unit = !fault && /\bms\b|milliseconds/.test(about) ? "ms" : "";
            const options = values.map((value) => /** @type {[string, string]} */ ([value, labValue(value + unit)]));
            const label = choice(labName(name), options, value, (value) =>
                this.lab.do(fault ? { Fault: [name, value] } : { Parameter: [name, Number(value)] }), about);
            label.querySelector("select")?.setAttribute("data-key", name);
            return label;
        });
    }

    /** @param {View} view */
    byHand(view) {
        const { pending, state } = view;
        const { lab } = this;
        const shown = pending.filter(({ quiet }) => !quiet || state.everything);
        // Items are keyed by position, so that the keyboard focus moves to the next event once one has happened.
        /** @type {HTMLElement[]} */
        const items = shown.map((event, place) => {
            const { id, due, record } = event;
            const happen = () => (record === null ? void lab.do({ Move: { Take: id } }, "end") : lab.hands.choose({ packet: record }, items[place]));
            return make("li", {}, button(labPending(view, event), happen, { "data-key": `take-${place}`, title: `due at ${milliseconds(due)}` }));
        });
        return [
            make(
                "div",
                { class: "lab-row" },
                button("Next event", () => lab.do("Step", "end"), { "data-key": "next", disabled: pending.length === 0 }),
                button("Let the rest happen", () => lab.do("Rest", "on"), { "data-key": "rest", disabled: !!state.hand?.rest }),
            ),
            make("ol", { class: "lab-pending", "aria-label": "What can happen next" }, ...items),
        ];
    }

    /** @param {View} view */
    rivals({ state }) {
        const { lab } = this;
        const { beside = "" } = state;
        const options = new Map([[beside, lab.nameOf(beside)], ...lab.about.rivals]);
        return choice("with", [...options], beside, (name) => lab.modes.compareWith(name));
    }

    /** Shows the state of an event's node before and after it. @param {Detail | null} event */
    look(event) {
        const { lab, detail } = this;
        if (!event || event.lines.length === 0) return fill(detail);
        const { node, lines } = event;
        const changed = lines.some(({ is }) => is !== "same");
        const title = `How the program stores it, before and after${changed ? "" : ": unchanged"}`;
        const scene = lab.exhibits[0].stage.states[lab.view.nodes.findIndex(({ name }) => name === node)];
        const open = detail.querySelector("details")?.open ?? false;
        fill(detail, scene && make("p", {}, labState(node, scene)), make("details", { open }, make("summary", {}, title), this.state(lines)));
    }

    /** Renders a node's state with its changes marked. @param {Detail["lines"]} lines */
    state(lines) {
        const marks = { same: " ", gone: "−", new: "+" };
        const { topic, view: { nodes, transcript } } = this.lab;
        // Letters that the labels have kept are an owner's data.
        const renames = !topic && !transcript.words.some(([, says]) => /\b[A-Z]\b/.test(says));
        // A node prints as a letter. Strings and characters are matched first, so that they stay as they are.
        const named = (/** @type {string} */ text) => text.replace(/"(?:\\.|[^"\\])*"|'\\?.'|[\p{L}\p{N}_]+/gu,
            (word) => (renames && /^[A-Z]$/.test(word) && nodes[word.charCodeAt(0) - 65]?.name) || word);
        const code = lines.map(({ text, is }) => make("span", { class: `lab-line-${is}` }, `${marks[is]} ${named(text)}\n`));
        return make("pre", { tabIndex: 0 }, ...code);
    }

    shared() {
        const { lab } = this;
        const save = (/** @type {string} */ form, /** @type {string} */ file) => () => {
            const text = lab.engine.ask({ Save: { state: lab.view.state, form } });
            const address = URL.createObjectURL(new Blob([text]));
            make("a", { href: address, download: file }).click();
            setTimeout(() => URL.revokeObjectURL(address), 1000);
        };
        const told = make("output", {});
        const copy = async (/** @type {string} */ text) => {
            try {
                await navigator.clipboard.writeText(text);
                fill(told, "Copied.");
            } catch {
                // If the page cannot use the clipboard, the reader can copy the text by hand.
                fill(told, text);
            }
        };
        const command = () => `cargo book lab '${lab.view.address}'`;
        return make(
            "details",
            { class: "lab-share" },
            make("summary", {}, "Share this run"),
            make(
                "div",
                { class: "lab-row" },
                lab.place.hasAddress && button("Copy link", () => copy(lab.place.address())),
                lab.root.dataset.chapter !== "own" && button("Copy terminal command", () => copy(command())),
                button("SVG", save("svg", `${lab.name}.svg`)),
                button("JSON", save("json", `${lab.name}.json`)),
                button("ShiViz", save("shiviz", `${lab.name}.log`), { title: "A log for ShiViz, a viewer for distributed executions" }),
                told,
            ),
        );
    }
}

/** The fields of the selected node at the cursor, in a lab that has no topic to draw them. */
class LabFields {
    /** @param {Lab} lab */
    constructor(lab) {
        this.lab = lab;
        this.element = make("div", { class: "lab-fields", role: "group", "aria-label": "State of the selected node" });
        /** @type {number | undefined} */
        this.node = undefined;
        /** What the engine was last asked about. @type {unknown[]} */
        this.asked = [];
    }

    /** @param {number} [node] */
    select(node) {
        this.node = this.lab.topic ? undefined : node;
        this.show();
    }

    /** Follows the cursor. The engine replays the run for each answer, so it gets one question at a time. */
    async show() {
        const { node, element, lab: { view, exhibits, engine } } = this;
        if (element.ariaBusy) return;
        if (node === undefined || node >= view.nodes.length || exhibits.length > 1) {
            this.asked = [];
            return refill(element, null, () => []);
        }
        const [{ run, past, stage }] = exhibits;
        const isHandled = (/** @type {LabEvent} */ it) => it.node === node && ["Start", "Request", "Receive", "Timeout", "Recover", "Crash"].includes(it.kind);
        const last = past.findLast(isHandled);
        const [event, name, asked] = [last ?? run.events.find(isHandled), run.names[node], [view, node, last]];
        if (asked.every((it, place) => it === this.asked[place])) return;
        this.asked = asked;
        if (!event || stage.stateOf(node) === "down") return this.draw(`${name} ${event ? "is down, and has lost its fields" : "has no event in this part of the run"}`, []);
        element.ariaBusy = "true";
        try {
            const question = { Look: { state: view.state, record: event.record } };
            /** @type {Detail} */
            const { lines } = await ("askBeside" in engine ? engine.askBeside(question) : engine.ask(question));
            const says = view.transcript.words.find(([record]) => record === event.record)?.[1];
            // Of a start, the engine knows only the state after it.
            const hidden = event.kind === "Start" ? "gone" : "new";
            if (last && last.kind !== "Start") this.draw(`State of ${name}`, lines, `Last event at ${says ?? milliseconds(event.at)}`);
            else this.draw(`State of ${name}`, lines.filter(({ is }) => is !== hidden).map(({ text }) => ({ text, is: "same" })));
        } catch (error) {
            this.draw(String(error), []);
        }
        element.ariaBusy = null;
        this.show();
    }

    /** Shows the top layer of a stack, and the others in a fold. @param {string} title @param {Detail["lines"]} lines @param {string} [cause] */
    draw(title, lines, cause) {
        const { element, lab } = this;
        const split = lines[0]?.text === "Stack {" ? lines.findIndex(({ text }) => text.startsWith("    lower: ")) : -1;
        const bare = lines.map(({ text, is }) => ({ text: text.replace(/^ {4}(upper: |lower: )?/, "").replace(/^(\S.*),$/, "$1"), is }));
        // If both layers have changed, the new lines of the upper one can follow the old lines of the lower one.
        const newSplit = lines.findIndex(({ text, is }) => is !== "gone" && text.startsWith("    lower: "));
        const layer = (/** @type {boolean} */ isLower) => bare.slice(1, -1).filter(({ is }, i) => i + 1 >= (is === "gone" ? split : newSplit) === isLower);
        const open = element.querySelector("details")?.open ?? false;
        const close = () => {
            this.select();
            lab.keepFocus();
        };
        refill(element, undefined, () => [
            make("div", { class: "lab-head" }, make("b", {}, title), button("Close", close, { "data-key": "close" })),
            cause && make("p", {}, cause),
            lines.length > 0 && lab.panels.state(split < 0 ? lines : layer(false)),
            split >= 0 && make("details", { open }, make("summary", { "data-key": "below" }, "The layers below"), lab.panels.state(layer(true))),
        ]);
    }
}

/** Describes a pending event. A packet is described by its message, as on the stage. @param {View} view @param {Pending} event */
function labPending(view, { record, says }) {
    const trip = view.stages[0].trips.find((trip) => trip.record === record);
    return trip ? labTrip(view, trip) : labFault(says);
}

/** Describes a pending fault: `Cut([A], [C])` becomes "the link from A to C is cut". Other events keep their text. @param {string} says */
function labFault(says) {
    const [, fault, ends] = /^(Cut|Heal|Crash|Recover|Pause|Resume)\((.*)\)$/.exec(says) ?? [];
    if (!fault) return says;
    const verbs = /** @type {Record<string, string>} */ ({ Crash: "crashes", Recover: "recovers", Pause: "pauses", Resume: "resumes" });
    if (fault in verbs) return `${ends} ${verbs[fault]}`;
    const [from, to] = [...ends.matchAll(/\[(.*?)\]/g)].map(([, names]) => names);
    return `the link from ${from} to ${to} is ${fault === "Cut" ? "cut" : "healed"}`;
}

/** Formats the value of a control for display. @param {string} value */
function labValue(value) {
    const range = /^(\d+)([a-z]+)\.\.(\d+)([a-z]+)$/.exec(value);
    const says = range ? `${range[1]}${range[2] === range[4] ? "" : range[2]} to ${range[3]}${range[4]}` : value;
    return says.replace(/^0ns$/, "0ms").replace("heavy:", "usually ").replace(/(\d)(ms|s|%)/g, "$1 $2");
}

/** @param {string} name */
function labName(name) {
    const names = /** @type {Record<string, string>} */ ({ aimed: "faults aimed at leaders", plan: "set of changes" });
    return names[name] ?? name.replaceAll("-", " ").replaceAll("_", " ");
}
