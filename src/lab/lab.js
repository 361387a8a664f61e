// @ts-check
// A lab: shows a state of the engine, and asks for the next one when a reader does something.

/** @typedef {"play" | "hand" | "break" | "compare" | "predict"} Mode */
/**
 * Where the cursor goes after an action: it plays "on" from where it is, or from a given time; it plays from the "start";
 * it stands at the "end"; or it does not change ("keep").
 * @typedef {"on" | "start" | "end" | "keep" | number} Cursor
 */

/** The modes of a lab, in the order of their buttons. @type {[Mode, string][]} */
const LAB_MODES = [
    ["play", "Explore"],
    ["break", "Break it"],
    ["hand", "Be the network"],
    ["compare", "Compare"],
    ["predict", "Predict"],
];

class Lab {
    /**
     * Replaces the picture in `root` with a lab.
     * @param {HTMLElement} root @param {LabEngine | ProgramEngine} engine
     * @param {string | null} address the lab's state from the page's address
     */
    constructor(root, engine, address) {
        this.root = root;
        this.engine = engine;
        this.name = root.dataset.lab ?? "";
        this.prefix = `${root.id}-run`;
        const opened = engine.ask({ Open: { lab: this.name, address, prefix: this.prefix } });
        /** @type {About} */
        this.about = opened.lab;
        /** @type {View} */
        this.view = opened.view;
        /** The earlier states, each with the moment that was shown. @type {[State, number][]} */
        this.undone = [];
        /** @type {Mode} */
        this.mode = this.modeOf(this.view.state);
        /** Whether the reader has done anything. Until then, the lab offers little. */
        this.hasBegun = false;
        /** The reader's own run, while a counterexample has taken its place. @type {State | null} */
        this.setAside = null;
        /** The number of moves with which the reader took over the network. */
        this.movesTakenOver = 0;
        /** The stage, and that of the compared run. @type {LabStage[]} */
        this.actors = [];
        /** The number of records for which the panels were last drawn, and the events that are marked. */
        this.drawn = { records: -1, proof: "" };
        this.picture = new LabPicture({
            choose: (record) => this.inspect(record, true),
            arrive: (record, at) => this.do({ Arrive: [record, at] }, "on"),
            take: (packet) => this.hands.choose({ packet }),
            strike: (thing, at) => {
                if (this.view.pending.length === 0) this.time.stand(Math.round(Math.min(at, this.time.end())));
                this.hands.choose(thing);
            },
        });
        this.title = make("small", { class: "lab-broken" });
        this.modes = make("div", { class: "lab-modes", role: "group", "aria-label": "What to do" });
        this.message = make("p", { class: "lab-message", role: "alert" });
        this.stages = make("div", { class: "lab-stages" });
        this.board = make("div", { class: "lab-board" });
        this.undoer = button("Undo", () => this.undo(), { "data-key": "undo", title: "Undo your last action (Ctrl+Z)", disabled: true });
        this.hands = new LabHands(this);
        this.panels = new LabPanels(this);
        this.time = new LabTime(this);
        this.editors = new LabEditors(this);
        this.verdicts = new LabVerdicts(this);
        const isShared = address !== null && !opened.trouble;
        this.challenges = new LabChallenges(this, isShared);
        this.build(root);
        this.show(this.view);
        this.time.stand(this.view.texts ? this.time.end() : 0);
        // The picture of an owner's own run may be there to show a violation.
        if (isShared || (root.dataset.program && this.view.verdicts.some(({ verdict }) => verdict === "broken"))) this.showPoint();
        if (opened.trouble) this.say(`This link cannot be opened: ${opened.trouble}. The lab starts as usual.`);
    }

    /** @param {HTMLElement} root */
    build(root) {
        const { challenges, verdicts, panels: { tools, layers, rest, detail, share } } = this;
        const again = button("Start again", () => this.startAgain(), { "data-key": "again" });
        this.time.bar.append(make("span", { class: "lab-row lab-later" }, this.undoer, again));
        fill(
            root,
            make("div", { class: "lab-head" }, make("p", {}, challenges.label, challenges.task, this.title), challenges.hint),
            this.message,
            this.view.texts && this.editors.box,
            this.stages,
            this.board,
            this.time.bar,
            this.hands.row,
            challenges.outcome,
            verdicts.status,
            make("div", { class: "lab-foot" }, this.modes, share),
            tools,
            make("figure", { class: "run lab-diagram" }, this.picture.box, this.picture.further),
            this.hands.eventRow,
            make("details", { class: "lab-more lab-later" }, make("summary", {}, "More settings, challenges and guarantees"),
                rest, layers, challenges.list, verdicts.list, detail),
        );
        root.classList.add("lab-live");
        root.addEventListener("keydown", (event) => {
            const types = event.target instanceof HTMLTextAreaElement || event.target instanceof HTMLInputElement && event.target.type === "number";
            if (types || event.key !== "z" || !(event.ctrlKey || event.metaKey)) return;
            event.preventDefault();
            this.undo();
        });
    }

    /** Offers the first challenge and the other controls. */
    begin() {
        if (this.hasBegun) return;
        this.hasBegun = true;
        this.root.classList.add("lab-begun");
        this.challenges.show();
    }

    /**
     * Applies an action in the engine and shows the result.
     * @param {unknown} action @param {Cursor} [cursor]
     */
    do(action, cursor = "start") {
        this.editors.flush();
        const keys = this.root.contains(document.activeElement);
        const { state } = this.view;
        const done = this.change({ Do: { state, action, prefix: this.prefix } });
        if (done) this.resume(cursor);
        if (keys) this.keepFocus();
        return done;
    }

    /** Shows the answer to a question, so that it can be undone and shared. @param {unknown} question */
    change(question) {
        const before = /** @type {[State, number]} */ ([this.view.state, this.time.now]);
        if (!this.ask(question)) return false;
        this.undone = [...this.undone.slice(-99), before];
        this.undoer.disabled = false;
        this.begin();
        this.link();
        return true;
    }

    /** Moves the cursor after an action, and lets the system run until the consequence is on the screen. @param {Cursor} cursor */
    resume(cursor) {
        const { time, view: { state, pending } } = this;
        if (cursor === "end" || state.typed || pending.length > 0 || this.mode === "predict") {
            time.pause();
            return time.stand(time.end());
        }
        const { isMet } = this.challenges;
        time.reach(cursor === "start" ? 0 : typeof cursor === "number" ? cursor : time.now);
        if (cursor !== "keep" && !time.isOver() && this.challenges.isMet === isMet) time.play(typeof cursor === "number" ? LAB_HOLD : 0);
    }

    /** Stands at what a run is shown for: its first violation, the moment at which it was shared, or its end. */
    showPoint() {
        const { verdicts, state, outcomes, pending } = this.view;
        const violations = verdicts.flatMap(({ verdict, at }) => (at !== null && (verdict === "broken" || verdict === "excused") ? [at] : []));
        const met = outcomes.findLast(({ record }) => record !== null)?.at;
        this.time.pause();
        this.begin();
        if (pending.length > 0 || state.typed) return this.time.stand(this.time.end());
        this.time.reach(violations.length > 0 ? Math.min(...violations) : met ?? state.now ?? this.time.end());
    }

    startAgain() {
        const keepsSettings = this.view.state.run.subject === this.about.subject && this.challenges.borrowed.size === 0 && !this.setAside;
        this.setAside = null;
        this.mode = "play";
        this.hands.thing = null;
        this.time.pause();
        this.time.now = 0;
        this.do(keepsSettings ? "Restart" : "Reset", "keep");
    }

    undo() {
        this.editors.flush();
        const [state, now] = this.undone.pop() ?? [];
        if (!state || now === undefined) return;
        this.mode = this.mode === "predict" ? "predict" : this.modeOf(state);
        this.time.pause();
        this.ask({ Show: { state, prefix: this.prefix } });
        this.time.now = now;
        this.resume("keep");
        this.link();
        this.undoer.disabled = this.undone.length === 0;
        this.keepFocus();
    }

    /** Keeps the keyboard focus in the lab when the pressed button is removed or disabled. */
    keepFocus() {
        const { activeElement } = document;
        if (this.root.contains(activeElement) && !activeElement?.matches(":disabled")) return;
        const next = this.root.querySelector(".lab-pending button") ?? this.hands.row.querySelector("button") ?? this.time.player;
        if (next instanceof HTMLElement) next.focus({ preventScroll: true });
    }

    /** Fetches the part of the run around this time. @param {number} time */
    reach(time) {
        const { state } = this.view;
        // Records have other numbers there.
        if (this.hands.thing && "packet" in this.hands.thing) this.hands.thing = null;
        if (!this.ask({ Do: { state, action: { Reach: Math.round(time) }, prefix: this.prefix } })) this.time.pause();
    }

    /** @param {unknown} question */
    ask(question) {
        try {
            this.show(this.engine.ask(question));
            return true;
        } catch (error) {
            this.say(error instanceof Error ? error.message : String(error));
            return false;
        }
    }

    /** Puts the state into the page's address. Browsers refuse more than a few new addresses a second. */
    link() {
        clearTimeout(this.linked);
        this.linked = setTimeout(() => history.replaceState(history.state, "", this.address()), 200);
    }

    /** Returns the page's address with the lab's current state. */
    address() {
        return `${location.href.split("#")[0]}#lab=${this.view.address}`;
    }

    /** Shows a run. The caller then moves the cursor. @param {View} view */
    show(view) {
        this.view = view;
        this.drawn = { records: -1, proof: "" };
        this.hands.showEvent(null, null);
        this.say("");
        this.cover(null);
        this.picture.show(view);
        this.showStages(view);
        this.editors.show(view);
        this.panels.show(view);
        this.showModes();
        this.showTitle();
    }

    /** Shows the moment of the cursor in all views. */
    showMoment() {
        const { time, actors, drawn } = this;
        const { now, shown } = time;
        // Compared runs share one numbering of records, so only the time identifies the moment.
        actors.forEach((stage) => stage.at(now, actors.length === 1 ? shown : Infinity, time.still.matches));
        const isCovered = this.root.classList.contains("lab-covered");
        this.picture.curtain(time.isOver() || isCovered ? Infinity : now);
        this.challenges.show();
        this.verdicts.show();
        this.hands.show();
        if (drawn.records !== shown && !this.board.hidden) this.showBoard(shown);
        drawn.records = shown;
        const [violation, met] = [this.verdicts.violation(), this.challenges.record()];
        const proof = JSON.stringify(isCovered ? [] : [violation?.name, met]);
        if (proof === drawn.proof || isCovered) return;
        drawn.proof = proof;
        if (met !== undefined) this.picture.prove([met], "This meets the challenge.", true);
        else this.picture.prove(violation?.records ?? [], violation?.why ?? undefined);
        actors[0].light(met === undefined ? undefined : this.view.owners[met]);
    }

    /** Draws the state of the algorithm. @param {number} records */
    showBoard(records) {
        try {
            /** @type {string[]} */
            const pictures = this.engine.ask({ Board: { state: this.view.state, records } });
            refill(this.board, pictures, () => pictures.map(labSvg));
        } catch (error) {
            this.say(String(error));
        }
    }

    /**
     * Shows the details of an event, or of none.
     * @param {number | null} record @param {boolean} causes whether its causal past and future are lit
     */
    inspect(record, causes) {
        const { time, view, hands } = this;
        clearTimeout(time.later);
        try {
            /** @type {Detail | null} */
            const detail = record === null ? null : this.engine.ask({ Look: { state: view.state, record } });
            if (record !== null && causes) {
                this.begin();
                time.pause();
                hands.thing = null;
                if (record >= time.shown) time.stand(view.times[record]);
                const says = view.picture.words.find(([index]) => index === record)?.[1];
                fill(time.told, says && `${says}. `, make("span", { class: "lab-key-past" }, "Its past"), ", ",
                    make("span", { class: "lab-key-future" }, "its future"), "; the pale events are concurrent with it.");
            }
            hands.showEvent(record, detail);
            this.picture.mark(record, causes && detail ? detail : undefined);
            this.panels.look(detail);
            hands.show();
        } catch (error) {
            this.say(String(error));
        }
    }

    /** Shows the run on a stage, and the compared run, if any, on a second stage. @param {View} view */
    showStages({ stages, nodes, state }) {
        const titles = stages.length > 1 ? [state.run.subject, state.beside ?? ""].map((name) => this.nameOf(name)) : [""];
        const focused = this.stages.contains(document.activeElement) && document.activeElement?.getAttribute("aria-label");
        // The reader cannot act on runs that are being compared.
        const choose = (/** @type {Thing} */ thing) => stages.length === 1 && this.hands.choose(thing);
        this.board.hidden = !this.about.has_board || stages.length > 1;
        this.actors = stages.map((stage, side) => new LabStage(stage, nodes, titles[side], choose, !this.board.hidden));
        fill(this.stages, ...this.actors.map(({ element }) => element));
        const again = focused && this.stages.querySelector(`[aria-label="${CSS.escape(focused)}"]`);
        if (again instanceof SVGElement) again.focus({ preventScroll: true });
        this.picture.title(titles);
        this.root.classList.toggle("lab-two", stages.length > 1);
        this.root.classList.toggle("lab-boarded", !this.board.hidden);
        this.root.classList.toggle("lab-typed", state.typed !== undefined);
    }

    /** Returns the display name of an algorithm or mutant. @param {string} name */
    nameOf(name) {
        const { rivals, twins, subject, title } = this.about;
        const bug = twins.find((mutant) => mutant.name === name)?.bug;
        return bug ? `Broken: ${bug}` : name === subject ? title : (rivals.find(([rival]) => rival === name)?.[1] ?? name);
    }

    /** Hides the run behind another picture; `null` ends the hiding. @param {Picture | null} picture */
    cover(picture) {
        this.root.classList.toggle("lab-covered", picture !== null);
        if (picture) this.picture.show({ ...this.view, picture });
    }

    /** Names the bug of a mutant. */
    showTitle() {
        const { subject, twins } = this.about;
        const own = this.view.state.run.subject;
        refill(this.title, own, () => [own !== subject && `With a bug: ${twins.find(({ name }) => name === own)?.bug ?? own}`]);
    }

    showModes() {
        const { asks, can_compare: canCompare } = this.about;
        const offered = LAB_MODES.filter(([mode]) => (mode !== "predict" || asks) && (mode !== "compare" || canCompare));
        refill(this.modes, this.mode, () => offered.map(([mode, name]) => button(name, () => this.enter(mode),
            { class: `lab-button${mode === "break" ? "" : " lab-later"}`, "aria-pressed": mode === this.mode, "data-key": mode })));
    }

    /** Returns the mode for a state that was loaded from an address. @param {State} state @returns {Mode} */
    modeOf({ beside, hand, run }) {
        if (beside) return "compare";
        if (hand && !hand.rest) return "hand";
        return run.subject === this.about.subject ? "play" : "break";
    }

    /** Loads the mutants, which are in a separate module because most readers do not need them. */
    async loadZoo() {
        if ("search" in this.engine) return;
        this.say("Loading the broken variants …");
        this.engine = await labEngine(`${this.root.dataset.chapter}-zoo`);
        this.about = { ...this.engine.ask({ Open: { lab: this.name, address: null, prefix: this.prefix } }).lab, goals: this.about.goals };
        this.say("");
    }

    /** @param {Mode} mode */
    async enter(mode) {
        this.wanted = mode;
        this.time.pause();
        if ((mode === "break" || mode === "compare") && this.about.twins.length === 0) {
            try {
                await this.loadZoo();
            } catch (error) {
                return this.say(String(error));
            }
            // The reader has chosen another mode in the meantime.
            if (this.wanted !== mode) return;
        }
        if (this.setAside && mode !== "break" && mode !== "hand") {
            this.change({ Show: { state: this.setAside, prefix: this.prefix } });
            this.setAside = null;
        }
        const { rivals, twins, subject } = this.about;
        const { hand, beside, run } = this.view.state;
        const broken = run.subject !== subject;
        // At the end of a run nothing is left to decide, so the reader takes over from its beginning.
        const shown = this.time.now > 0 && !this.time.isAtLastEvent() ? this.time.shown - 1 : null;
        this.mode = mode;
        this.hands.thing = null;
        this.begin();
        const actions = [];
        if (beside && mode !== "compare") actions.push({ Beside: null });
        if (!beside && mode === "compare") actions.push({ Beside: rivals[0]?.[0] ?? twins[0].name });
        if (mode === "break" && !broken && twins.length > 0) actions.push({ Scenario: twins[0].name });
        else if (mode !== "break" && mode !== "hand" && broken) actions.push({ Scenario: subject });
        else if (mode !== "hand" && hand) actions.push("LetGo");
        if (mode === "hand" && (!hand || hand.rest)) actions.push({ TakeOver: beside || hand ? null : shown });
        if (actions.length === 0) this.refresh();
        actions.forEach((action) => this.do(action));
        const hadMoved = actions.includes("LetGo") && (hand?.moves?.length ?? 0) > this.movesTakenOver;
        this.movesTakenOver = mode === "hand" ? this.view.state.hand?.moves?.length ?? 0 : 0;
        if (hadMoved && this.message.textContent === "") this.say("Your moves as the network have been cleared. Undo restores them.");
        // The button may be far below the picture that it changes.
        if (this.root.getBoundingClientRect().top < -200) this.root.scrollIntoView({ behavior: "instant" });
    }

    /** Draws the same run again, for another mode. */
    refresh() {
        this.show(this.view);
        this.resume("keep");
    }

    /** Shows a message to the reader. @param {string} text */
    say(text) {
        fill(this.message, text);
    }
}
