// @ts-check
// A lab: shows a state of the engine, and asks for the next one when a reader does something.

/** @typedef {"play" | "hand" | "break" | "compare" | "predict"} Mode */

/** The modes of a lab, in the order of their buttons. @type {[Mode, string][]} */
const LAB_MODES = [
    ["play", "Watch"],
    ["hand", "Be the network"],
    ["break", "Break it"],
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
        /** @type {State[]} */
        this.undone = [];
        /** @type {Mode} */
        this.mode = this.modeOf(this.view.state);
        this.picture = new LabPicture({
            choose: (record) => this.choose(record),
            arrive: (record, at) => this.do({ Arrive: [record, at] }),
            take: (packet) => this.hands.choose({ packet }),
            strike: (thing, at) => {
                if (this.mode !== "hand") this.time.reach(at);
                this.hands.choose(thing);
            },
        });
        this.title = make("small");
        this.question = make("strong");
        this.modes = make("div", { class: "lab-modes", role: "group", "aria-label": "What to do" });
        this.status = make("p", { class: "lab-status", role: "status" });
        this.message = make("p", { class: "lab-message", role: "alert" });
        this.stages = make("div", { class: "lab-stages" });
        this.undoer = button("Undo", () => this.undo(), { "data-key": "undo", title: "Takes back what you did last (Ctrl+Z)" });
        this.hands = new LabHands(this);
        this.panels = new LabPanels(this);
        this.time = new LabTime(this);
        this.editors = new LabEditors(this);
        this.build(root);
        this.show(this.view);
        if (opened.trouble) {
            this.say(`The address holds no state that this lab can show (${opened.trouble}). This is how it usually begins.`);
        }
    }

    /** @param {HTMLElement} root */
    build(root) {
        const { tools, layers, rest, verdicts, detail, goals, share } = this.panels;
        this.more = make("details", { class: "lab-more" }, make("summary", {}, "More"),
            this.modes, rest, layers, goals, verdicts, detail, share);
        this.undoer.disabled = true;
        this.time.bar.append(this.undoer);
        fill(
            root,
            make("div", { class: "lab-head" }, make("p", {}, this.question, this.title), this.panels.hint),
            this.message,
            this.view.texts && this.editors.box,
            make("div", { class: "lab-views" }, this.stages, make("figure", { class: "run" }, this.picture.box, this.picture.further)),
            this.time.bar,
            this.hands.row,
            tools,
            this.status,
            this.more,
        );
        root.classList.add("lab-live");
        root.addEventListener("keydown", (event) => {
            const types = event.target instanceof HTMLTextAreaElement || event.target instanceof HTMLInputElement && event.target.type === "number";
            if (types || event.key !== "z" || !(event.ctrlKey || event.metaKey)) return;
            event.preventDefault();
            this.undo();
        });
    }

    /**
     * Applies an action in the engine and shows the result.
     * @param {unknown} action
     */
    do(action) {
        this.editors.flush();
        const { state } = this.view;
        const keys = this.root.contains(document.activeElement);
        const done = this.ask({ Do: { state, action, prefix: this.prefix } });
        if (done) this.undone.push(state);
        this.undoer.disabled = this.undone.length === 0;
        if (keys) this.keepFocus();
        return done;
    }

    undo() {
        this.editors.flush();
        const state = this.undone.pop();
        if (!state) return;
        this.mode = this.mode === "predict" ? "predict" : this.modeOf(state);
        this.go(state);
        this.undoer.disabled = this.undone.length === 0;
        this.keepFocus();
    }

    /** Keeps the keyboard focus in the lab when the pressed button is removed or disabled. */
    keepFocus() {
        const { activeElement } = document;
        if (!this.root.contains(activeElement) || activeElement?.matches(":disabled")) this.time.player.focus({ preventScroll: true });
    }

    /** Shows another state. @param {State} state */
    go(state) {
        return this.ask({ Show: { state, prefix: this.prefix } });
    }

    /** @param {unknown} question */
    ask(question) {
        try {
            this.show(this.engine.ask(question));
            // Browsers refuse more than a few new addresses a second.
            clearTimeout(this.linked);
            this.linked = setTimeout(() => history.replaceState(history.state, "", this.address()), 200);
            return true;
        } catch (error) {
            this.say(error instanceof Error ? error.message : String(error));
            return false;
        }
    }

    /** Returns the page's address with the lab's current state. */
    address() {
        return `${location.href.split("#")[0]}#lab=${this.view.address}`;
    }

    /** @param {View} view */
    show(view) {
        this.view = view;
        this.say("");
        this.cover(null);
        this.picture.show(view);
        this.showStages(view);
        this.time.show(view);
        this.editors.show(view);
        this.panels.show(view);
        // In "Be the network", the next events are at the end of the picture.
        if (view.pending.length > 0) this.picture.showEnd();
        this.showModes();
        this.showTitle();
        const broken = labVain(view) ? [] : view.verdicts.filter(({ verdict }) => verdict === "broken");
        if (!this.root.classList.contains("lab-covered")) this.picture.prove(broken.flatMap(({ records }) => records), broken[0]?.why ?? undefined);
        fill(this.status, labJudged(view), " ", view.notes.join(" "));
        this.status.classList.toggle("lab-broken", broken.length > 0);
    }

    /** Finds the event that solved a challenge, and highlights it. @param {string} goal */
    async light(goal) {
        const { view } = this;
        const record = await labMoment(this, goal);
        // The reader may have changed the run meanwhile, or the picture may end before the event.
        if (record === undefined || this.view !== view || this.root.matches(".lab-covered, .lab-two")) return;
        if (view.pending.length === 0) this.time.choose(record);
        this.picture.prove([record], "This solves the challenge.", true);
    }

    /** Shows the run on a stage, and the compared run, if any, on a second stage. @param {View} view */
    showStages({ stages, nodes, state, picture }) {
        const titles = stages.length > 1 ? [state.run.subject, state.beside ?? ""].map((name) => this.nameOf(name)) : [""];
        const cuts = stages.length > 1 ? [] : labCuts(picture, nodes.map(({ name }) => name));
        // The reader cannot act on runs that are being compared.
        const choose = (/** @type {Thing} */ thing) => stages.length === 1 && this.hands.choose(thing);
        /** @type {LabStage[]} */
        this.actors = stages.map((stage, side) => new LabStage(stage, nodes, titles[side], choose, cuts));
        fill(this.stages, ...this.actors.map(({ element }) => element));
        this.picture.title(titles);
        this.root.classList.toggle("lab-two", stages.length > 1);
    }

    /**
     * Shows a moment on the stage.
     * @param {number} time @param {number} [record] the record that comes next @param {boolean} [still] whether animation is off
     */
    stageAt(time, record, still) {
        // Compared runs share one numbering of records, so only the time identifies the moment.
        const next = this.actors?.length === 1 ? record : undefined;
        this.actors?.forEach((stage) => stage.at(time, next, still));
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

    /** Shows the algorithm's name and, for a mutant, its bug. */
    showTitle() {
        const { title, subject, twins } = this.about;
        const own = this.view.state.run.subject;
        const mutant = twins.find(({ name }) => name === own);
        refill(this.title, own, () => [this.question.textContent ? title : "", own !== subject && make("span", { class: "lab-broken" }, ` with a bug: ${mutant?.bug ?? own}`)]);
    }

    showModes() {
        refill(this.modes, this.mode, () =>
            LAB_MODES.filter(([mode]) => mode !== "predict" || this.about.asks).map(([mode, name]) =>
                button(name, () => this.enter(mode), { "aria-pressed": mode === this.mode, "data-key": mode }),
            ),
        );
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
        this.say("The broken algorithms are being loaded …");
        this.engine = await labEngine(`${this.root.dataset.chapter}-zoo`);
        this.about = this.engine.ask({ Open: { lab: this.name, address: null, prefix: this.prefix } }).lab;
        this.say("");
    }

    /** @param {Mode} mode */
    async enter(mode) {
        this.wanted = mode;
        if ((mode === "break" || mode === "compare") && this.about.twins.length === 0) {
            try {
                await this.loadZoo();
            } catch (error) {
                return this.say(String(error));
            }
            // The reader has chosen another mode in the meantime.
            if (this.wanted !== mode) return;
        }
        const { rivals, twins, subject } = this.about;
        const { hand, beside, run } = this.view.state;
        const broken = run.subject !== subject;
        this.mode = mode;
        const actions = [];
        if (beside && mode !== "compare") actions.push({ Beside: null });
        if (!beside && mode === "compare") actions.push({ Beside: rivals[0]?.[0] ?? twins[0].name });
        if (mode === "break" && !broken && twins.length > 0) actions.push({ Scenario: twins[0].name });
        else if (mode !== "break" && mode !== "hand" && broken) actions.push({ Scenario: subject });
        else if (mode !== "hand" && hand) actions.push("LetGo");
        if (mode === "hand" && !hand) actions.push({ TakeOver: this.time.chosen });
        if (actions.length === 0) this.show(this.view);
        actions.forEach((action) => this.do(action));
        // The button may be far below the picture that it changes.
        if (this.picture.box.getBoundingClientRect().top < 0) this.root.scrollIntoView({ behavior: "instant" });
    }

    /** Shows a message to the reader. @param {string} text */
    say(text) {
        fill(this.message, text);
    }

    /** @param {number | null} record */
    choose(record) {
        this.time.choose(record);
    }
}

/** Extracts the cuts and heals of links from the run's transcript. @param {Picture} picture @param {string[]} names @returns {Cut[]} */
function labCuts({ words, times }, names) {
    return words.flatMap(([record, says], place) => {
        const [, from, to, how] = /: the link from (.+) to (.+) is (cut|healed)$/.exec(says) ?? [];
        return how ? [{ record, at: times[place], from: names.indexOf(from), to: names.indexOf(to), cut: how === "cut" }] : [];
    });
}

/** Returns whether the run has so many faults that no guarantee applies. @param {View} view */
function labVain({ notes }) {
    return notes.some((note) => note.endsWith("nothing was guaranteed."));
}

/** Summarises the verdicts on the guarantees in one line. @param {View} view */
function labJudged(view) {
    const { verdicts } = view;
    const [broken, open] = ["broken", "open"].map((wanted) => verdicts.filter(({ verdict }) => verdict === wanted));
    const says = broken.map(({ says }) => says).join("; ");
    if (labVain(view)) return says && `This does not hold here: ${says}.`;
    if (says) return `✗ Broken: ${says}.`;
    if (open.length === 0) return "✓ Every guarantee holds.";
    return `Nothing is broken so far. Still open: ${open[0].says} (${open[0].why}).`;
}
