// The modes of a lab, and the way from each to the others.
/* global make, refill, button, labEngine, labScript, labDiff */
/* exported LabModes */

/** @typedef {"story" | "play" | "hand" | "break" | "compare" | "predict"} Mode */

/** The modes, in the order of their buttons. @type {[Mode, string][]} */
const LAB_MODES = [
    ["story", "Story"],
    ["play", "Explore"],
    ["break", "Break it"],
    ["compare", "Compare"],
    ["hand", "Be the network"],
    ["predict", "Predict"],
];

class LabModes {
    /** @param {Lab} lab */
    constructor(lab) {
        this.lab = lab;
        this.row = make("div", { class: "lab-modes", role: "group", "aria-label": "What to do" });
        this.bugs = lab.topic?.bugs ?? [];
        /** Leads to the bugs and back, without "More". */
        this.breaker = button("", () => this.enter(this.isBroken() ? "play" : "break"), { hidden: this.bugs.length === 0 });
        /** The reader's own run, while a counterexample has taken its place. @type {State | null} */
        this.setAside = null;
        /** The number of moves with which the reader took over the network. */
        this.movesTakenOver = 0;
    }

    isBroken() {
        return this.lab.view.state.run.subject !== this.lab.about.subject;
    }

    show() {
        refill(this.breaker, this.isBroken(), () => [this.isBroken() ? "Fix it" : "Break it"]);
        const { about, topic, mode: current } = this.lab;
        const canBreak = !topic || this.bugs.length > 0;
        const has = { story: topic?.story, play: true, hand: true, break: canBreak, compare: about.can_compare && (canBreak || about.rivals.length > 0), predict: about.asks };
        refill(this.row, current, () => LAB_MODES.map(([mode, name]) =>
            Boolean(has[mode]) && button(name, () => this.enter(mode), { "aria-pressed": mode === current, "data-key": mode })));
    }

    /** Returns the mode for a state from an address or from the past. @param {State} state @returns {Mode} */
    of({ beside, hand, run }) {
        if (beside) return "compare";
        if (hand && !hand.rest) return "hand";
        return run.subject === this.lab.about.subject ? "play" : "break";
    }

    /** Loads the bugs and their runs, which are in separate files because many readers do not need them. */
    async loadBugs() {
        const { lab } = this;
        if (globalThis.labKnown && lab.about.twins.length > 0) return;
        lab.say("Loading the bugs …");
        [lab.engine] = await Promise.all([labEngine(`${lab.root.dataset.chapter}-zoo`), labScript("generated/known.js")]);
        lab.about = { ...lab.engine.ask({ Open: { lab: lab.name, address: null } }).lab, goals: lab.about.goals };
        lab.say("");
    }

    /** @param {Mode} mode @param {string} [bug] */
    async enter(mode, bug) {
        const { lab } = this;
        const hasBug = (mode === "break" || mode === "compare") && this.bugs.length > 0;
        this.wanted = mode;
        lab.time.pause();
        lab.hands.choose(null);
        try {
            if (hasBug) await this.loadBugs();
        } catch (error) {
            return lab.say(String(error));
        }
        // The reader has chosen another mode in the meantime.
        if (this.wanted !== mode) return;
        const [wasStory, hadFocus] = [lab.mode === "story", lab.root.contains(document.activeElement)];
        if (wasStory) lab.story.handOver();
        if (lab.topic) lab.unfold(false);
        lab.mode = mode;
        if (mode === "story") {
            this.setAside = null;
            lab.story.open();
            lab.story.go(0);
        } else if (hasBug) {
            this.plant(bug ?? (this.bugs.find(([name]) => name === lab.view.state.run.subject) ?? this.bugs[0])[0]);
        } else {
            this.adapt(mode);
            if (wasStory && mode === "play") lab.resume("on");
        }
        if (hadFocus) lab.keepFocus();
        lab.screen.scrollIntoView({ block: "nearest", behavior: "instant" });
    }

    /** Returns the run that shows a bug: the topic's own, or else the smallest known one. @param {string} bug @returns {State["run"] | undefined} */
    runOf(bug) {
        const known = globalThis.labKnown?.[bug];
        return known ? { ...known, ...this.lab.topic?.runs?.[bug] } : undefined;
    }

    /** Plays the run of a bug; in a comparison, beside the correct algorithm. @param {string} bug */
    plant(bug) {
        const { lab } = this;
        const own = lab.view.state;
        const state = { lab: lab.name, run: this.runOf(bug), beside: lab.mode === "compare" ? lab.about.subject : undefined };
        if (!lab.change({ Show: { state } })) return;
        if (own.run.subject === lab.about.subject) this.setAside ??= own;
        lab.playToViolation();
    }

    /** Changes the reader's own run as a mode needs it. @param {Mode} mode */
    adapt(mode) {
        const { lab } = this;
        if (this.setAside && mode !== "hand") {
            lab.change({ Show: { state: this.setAside } });
            this.setAside = null;
        }
        const { about: { rivals, subject }, view: { state: { hand, beside, run } }, time } = lab;
        // At the end of a run nothing is left to decide, so the reader takes over from its beginning.
        const shown = time.now > 0 && !time.isAtLastEvent() ? time.shown - 1 : null;
        const actions = [];
        if (beside && mode !== "compare") actions.push({ Beside: null });
        if (!beside && mode === "compare") actions.push({ Beside: rivals[0]?.[0] });
        if (mode !== "hand" && run.subject !== subject) actions.push(lab.topic ? "Reset" : { Scenario: subject });
        else if (mode !== "hand" && hand) actions.push("LetGo");
        if (mode === "hand" && (!hand || hand.rest)) actions.push({ TakeOver: beside || hand ? null : shown });
        if (actions.length === 0) lab.refresh();
        actions.forEach((action) => lab.do(action));
        const hadMoved = actions.includes("LetGo") && (hand?.moves?.length ?? 0) > this.movesTakenOver;
        this.movesTakenOver = mode === "hand" ? lab.view.state.hand?.moves?.length ?? 0 : 0;
        if (hadMoved && lab.message.textContent === "") lab.say("Your moves as the network have been cleared. Undo restores them.");
    }

    /** Compares the reader's own run with that of another correct algorithm. @param {string} rival */
    compareWith(rival) {
        const { lab } = this;
        if (lab.view.state.run.subject !== lab.about.subject) this.adapt("play");
        return lab.do({ Beside: rival });
    }

    /** Returns the buttons of the bugs, and the sentence and the code of the one that runs. */
    tools() {
        const { mode, about, view: { state: { run: { subject, seed } } } } = this.lab;
        const patch = about.twins.find(({ name }) => name === subject);
        const buttons = this.bugs.map(([bug, name]) => button(name, () => this.enter(mode, bug), { "aria-pressed": bug === subject, "data-key": bug }));
        // What to watch for is true of the known run, but not of one that a search has found.
        const [says, known] = [this.bugs.find(([bug]) => bug === subject)?.[2], this.runOf(subject)];
        const change = patch && mode === "break" ? [
            make("p", { class: "lab-change" }, known && known.seed !== seed ? says?.replace(/: watch .*/, ".") : says),
            make("details", { class: "lab-code" }, make("summary", {}, "The change in the code"), labDiff(patch)),
        ] : [];
        return [make("div", { class: "lab-bugs", role: "group", "aria-label": "Bugs" }, ...buttons), ...change];
    }
}
