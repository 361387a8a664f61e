// @ts-check
// The panels around the picture of a lab.

/** The number of main controls, which are always visible. */
const LAB_FIRST = 2;

class LabPanels {
    /** @param {Lab} lab */
    constructor(lab) {
        this.lab = lab;
        this.tools = make("div", { class: "lab-tools" });
        this.rest = make("div", { class: "lab-tools" });
        this.hint = make("details", { class: "lab-hint" });
        this.verdicts = make("ul", { class: "lab-verdicts", "aria-label": "Guarantees" });
        this.detail = make("div", { class: "lab-detail" });
        this.goals = make("details", { class: "lab-goals" });
        const all = make("input", { type: "checkbox", change: () => void lab.do({ Everything: all.checked }) });
        this.all = all;
        this.layers = make("label", { title: "Acknowledgements, heartbeats, and all that is sent again" }, all, " Show everything");
        this.share = this.shared();
        this.seed = make("input", {
            type: "number",
            min: "0",
            "aria-label": "Seed",
            "data-key": "seed",
            change: () => this.go(this.seed.valueAsNumber),
        });
        this.seeds = this.seeded();
        this.hunt = new LabHunt(lab);
        this.guess = new LabGuess(lab);
    }

    /** @param {View} view */
    show(view) {
        this.seed.value = String(view.state.run.seed ?? 0);
        this.all.checked = view.state.everything ?? false;
        const plays = this.lab.mode === "play";
        refill(this.tools, plays ? view.controls : undefined, () => this.toolsOf(view));
        refill(this.rest, [plays, view.controls], () => (plays ? [...this.controls(view).slice(LAB_FIRST), this.seeds] : []));
        this.showVerdicts(view);
        this.showGoals(view);
    }

    /** @param {View} view @returns {(Node | string)[]} */
    toolsOf(view) {
        switch (this.lab.mode) {
            case "play":
                return [...this.controls(view).slice(0, LAB_FIRST),
                    button("Another run", () => this.go(Math.random() * 1e6), { "data-key": "another" }),
                    button("Be the network", () => this.lab.enter("hand"), { "data-key": "take-over" })];
            case "hand":
                return this.byHand(view);
            case "break":
                return this.hunt.tools(view);
            case "compare":
                return [this.rivals(view), this.seeds];
            case "predict":
                return this.guess.tools(view);
        }
    }

    /** Shows the run with this seed. @param {number} seed */
    go(seed) {
        this.lab.do({ Seed: Math.max(0, Math.floor(seed) || 0) });
    }

    seeded() {
        const seed = () => this.lab.view.state.run.seed ?? 0;
        const key = (/** @type {string} */ name) => ({ "data-key": name, "aria-label": name, title: name });
        return make(
            "span",
            { class: "lab-seeds", title: "Each seed is another run; the same seed is always the same run." },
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
        const items = shown.map((event, place) => {
            const { id, due, record } = event;
            const happen = () => (record === null ? void lab.do({ Move: { Take: id } }) : lab.hands.choose({ packet: record }));
            return make("li", {}, button(labPending(view, event), happen, { "data-key": `take-${place}`, title: `due at ${milliseconds(due)}` }));
        });
        return [
            make(
                "div",
                { class: "lab-row" },
                button("Next event", () => lab.do("Step"), { "data-key": "next", disabled: pending.length === 0 }),
                button("Let the rest happen", () => lab.do("Rest"), { "data-key": "rest", disabled: !!state.hand?.rest }),
                button("Watch again", () => lab.enter("play"), { "data-key": "watch" }),
            ),
            make("ol", { class: "lab-pending", "aria-label": "What can happen next" }, ...items),
        ];
    }

    /** @param {View} view */
    rivals({ state }) {
        const { rivals, twins } = this.lab.about;
        const options = /** @type {[string, string][]} */ ([
            ...rivals,
            ...twins.map(({ name, bug }) => [name, `broken: ${bug}`]),
        ]);
        return choice("with", options, state.beside ?? "", (name) => this.lab.do({ Beside: name }));
    }

    /** @param {View} view */
    showVerdicts({ verdicts, state }) {
        const marks = { kept: "✓", broken: "✗", open: "·" };
        const item = (/** @type {Verdict} */ { says, verdict, why, side }) =>
            make(
                "li",
                { class: `lab-${verdict}${side === 0 ? "" : " lab-right"}` },
                make("span", { "aria-hidden": "true" }, marks[verdict]),
                ` ${says}`,
                state.beside !== undefined && make("small", {}, side === 0 ? " (left)" : " (right)"),
                make("span", { class: "lab-hidden" }, `: ${verdict}`),
                why && `: ${why}.`,
            );
        refill(this.verdicts, [verdicts, state.beside], () => verdicts.map(item));
    }

    /**
     * Shows an event: its node's state before and after, and its causal past. Without an event, shows the latest logs, if any,
     * because a reader who plays the network needs to know the leader.
     * @param {number | null} record
     */
    look(record) {
        const { lab, detail } = this;
        const last = lab.view.pending.length > 0 ? lab.view.picture.words.at(-1)?.[0] : undefined;
        const shown = record ?? last;
        if (shown === undefined) return fill(detail);
        try {
            /** @type {Detail} */
            const { node, lines, past, logs, packet } = lab.engine.ask({ Look: { state: lab.view.state, record: shown } });
            const side = logs && make("div", { class: "run-box", tabIndex: 0, role: "region", "aria-label": "Logs" }, labSvg(logs));
            if (record === null) return fill(detail, side);
            lab.picture.mark(record, past);
            const changed = lines.some(({ is }) => is !== "same");
            const title = `How the program stores it, before and after${changed ? "" : ": unchanged"}`;
            const scene = lab.actors?.[0].states?.[lab.view.nodes.findIndex(({ name }) => name === node)];
            const open = detail.querySelector("details")?.open ?? false;
            if (packet) fill(lab.hands.row, this.packet(record, packet));
            fill(detail, side, scene && make("p", {}, labState(node, scene)), make("details", { open }, make("summary", {}, title), this.state(lines)));
        } catch (error) {
            lab.say(String(error));
        }
    }

    /** Renders a node's state with its changes marked. @param {Detail["lines"]} lines */
    state(lines) {
        const marks = { same: " ", gone: "−", new: "+" };
        const code = lines.map(({ text, is }) => make("span", { class: `lab-line-${is}` }, `${marks[is]} ${text}\n`));
        return make("pre", { tabIndex: 0 }, ...code);
    }

    /**
     * Creates the buttons for a selected packet, which drop it or move its arrival as dragging its arrow does.
     * @param {number} record @param {NonNullable<Detail["packet"]>} packet
     */
    packet(record, { sent, arrives }) {
        const step = 10e6;
        const at = arrives ?? sent + step;
        const arrive = (/** @type {number} */ time) => () => this.lab.do({ Arrive: [record, Math.max(sent, time)] });
        return make("div", { class: "lab-row", role: "group", "aria-label": "This packet" },
            "This packet:",
            arrives !== null && button("10 ms earlier", arrive(at - step), { disabled: at <= sent }),
            button(arrives === null ? "Let it arrive" : "10 ms later", arrive(arrives === null ? at : at + step)),
            button("Double it", () => this.lab.do({ Double: record })),
            arrives !== null && button("Lose it", () => this.lab.do({ Lose: record })));
    }

    /** @param {View} view */
    showGoals({ reached }) {
        const { goals, name: lab } = this.lab.about;
        const before = labReached(lab);
        const known = new Set([...before, ...reached]);
        if (known.size > before.length) labRemember(lab, [...known]);
        const done = goals.filter(({ name }) => known.has(name)).length;
        const item = (/** @type {About["goals"][number]} */ { name, says, hint, learnt }) => {
            const is = known.has(name);
            return make(
                "li",
                { class: is ? "lab-reached" : "" },
                make("span", { "aria-hidden": "true" }, is ? "✓ " : "○ "),
                says,
                is
                    ? make("p", {}, learnt)
                    : make("details", {}, make("summary", {}, "Hint"), make("p", {}, hint)),
            );
        };
        const news = goals.find(({ name }) => this.wanted === name && known.has(name));
        const next = goals.find(({ name }) => !known.has(name));
        this.wanted = next?.name;
        fill(this.lab.question, next?.says ?? this.lab.about.caption);
        this.hint.hidden = !next;
        refill(this.hint, next, () => (next ? [make("summary", {}, "Hint"), make("p", {}, next.hint)] : []));
        if (news) {
            this.lab.say(`✓ ${news.learnt}`);
            void this.lab.light(news.name);
        }
        this.goals.hidden = goals.length === 0;
        refill(this.goals, [...known], () => [
            make("summary", {}, `Challenges: ${done} of ${goals.length}`),
            make("ul", {}, ...goals.map(item)),
        ]);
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
                button("Copy link", () => copy(lab.address())),
                lab.root.dataset.chapter !== "own" && button("Copy terminal command", () => copy(command())),
                button("SVG", save("svg", `${lab.name}.svg`)),
                button("JSON", save("json", `${lab.name}.json`)),
                button("ShiViz", save("shiviz", `${lab.name}.log`), { title: "A log that ShiViz draws, a viewer of distributed runs" }),
                told,
            ),
        );
    }
}

/** Describes a pending event. A packet is described by its message, as on the stage. @param {View} view @param {Pending} event */
function labPending({ nodes, stages }, { record, says }) {
    const trip = stages[0].trips.find((trip) => trip.record === record);
    return trip ? `${nodes[trip.from].name} → ${nodes[trip.to].name}: ${trip.says}` : labFault(says);
}

/** Describes a pending fault: `Cut([A], [C])` becomes "the link from A to C is cut". Other events keep their text. @param {string} says */
function labFault(says) {
    const [, fault, ends] = /^(Cut|Heal|Crash|Recover|Pause|Resume)\((.*)\)$/.exec(says) ?? [];
    if (!fault) return says;
    const verbs = /** @type {Record<string, string>} */ ({ Crash: "crashes", Recover: "comes back", Pause: "pauses", Resume: "goes on" });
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
    const names = /** @type {Record<string, string>} */ ({ aimed: "faults that strike leaders", plan: "set of changes" });
    return names[name] ?? name.replaceAll("-", " ").replaceAll("_", " ");
}

/**
 * Finds the event that reaches a goal: the last event of the shortest prefix of the run that reaches it.
 * @param {Lab} lab @param {string} goal @returns {Promise<number | undefined>} its record, if the picture has it
 */
async function labMoment({ engine, prefix, view }, goal) {
    const { beside, hand, ...state } = view.state;
    const last = view.picture.words.at(-1)?.[0] ?? 0;
    // A run made by typing cannot be replayed event by event.
    if (state.typed) return undefined;
    if (hand && !hand.rest) return last;
    const { moves = [] } = hand ?? {};
    /** Returns the last record of a prefix of the run, if the prefix reaches the goal. @param {number} events */
    const reaching = async (events) => {
        // Yields between queries, so that the page stays responsive.
        await new Promise((resolve) => setTimeout(resolve));
        const begun = hand ? { after: hand.after, moves: [...moves, ...Array(events).fill("Next")] } : { after: events };
        /** @type {View} */
        const { reached, picture } = engine.ask({ Show: { state: { ...state, hand: begun }, prefix } });
        return reached.includes(goal) ? picture.words.at(-1)?.[0] : undefined;
    };
    // Each event has at least one record. A manual run is limited to 2,000 moves.
    let [few, many] = [1, Math.min(last + 1, 1_990 - moves.length)];
    let found = await reaching(many);
    while (found !== undefined && few < many) {
        const middle = Math.floor((few + many) / 2);
        const sooner = await reaching(middle);
        if (sooner === undefined) few = middle + 1;
        else [many, found] = [middle, sooner];
    }
    return found;
}

/** Returns the reached goals that this browser has stored. @param {string} lab @returns {string[]} */
function labReached(lab) {
    try {
        const names = JSON.parse(localStorage.getItem(`lab-${lab}`) ?? "[]");
        return Array.isArray(names) ? names.map(String) : [];
    } catch {
        return [];
    }
}

/** @param {string} lab @param {string[]} names */
function labRemember(lab, names) {
    try {
        localStorage.setItem(`lab-${lab}`, JSON.stringify(names));
    } catch {
        // Without browser storage, the goals are not saved.
    }
}
