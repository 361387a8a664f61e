// @ts-check
// A lab: shows a state of the engine, and asks for the next one when a reader does something.

/**
 * Where the cursor goes after an action: it plays "on" from where it is, or from a given time; it plays from the "start";
 * it stands at the "end"; or it does not change ("keep").
 * @typedef {"on" | "start" | "end" | "keep" | number} Cursor
 */

/** The width in pixels from which a lab has room for a wide picture. */
const LAB_WIDE = 620;
/** The nanoseconds for which a correct run may play on after the run beside it has failed. */
const LAB_SOON = 200e6;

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
        this.place = new LabPlace(root, this.name, address, () => this.describe());
        this.prefix = `${root.id}-run`;
        const opened = engine.ask({ Open: { lab: this.name, address } });
        /** @type {About} */
        this.about = opened.lab;
        /** @type {View} */
        this.view = opened.view;
        /** The earlier states, each with the moment that was shown. @type {[State, number][]} */
        this.undone = [];
        /** A builder's or an owner's code has none. */
        this.topic = "program" in root.dataset ? undefined : LAB_TOPICS[this.name];
        this.modes = new LabModes(this);
        /** @type {Mode} */
        this.mode = this.modes.of(this.view.state);
        /** The picture of the run, and that of the compared run. @type {LabExhibit[]} */
        this.exhibits = [];
        /** The events that are marked in the diagram. */
        this.proof = "";
        this.picture = new LabPicture({
            choose: (record) => this.inspect(record, true),
            redraw: () => this.redraw(),
            arrive: (record, at) => this.do({ Arrive: [record, at] }, "on"),
            take: (packet) => this.hands.choose({ packet }, this.picture.box),
            strike: (thing, at) => {
                if (this.view.pending.length === 0) this.time.stand(Math.round(Math.min(at, this.time.end())));
                this.hands.choose(thing, this.picture.box);
            },
        });
        this.diagram = new LabDiagram(this);
        this.message = make("p", { class: "lab-message", role: "alert" });
        this.pictures = make("div", { class: "lab-pictures" });
        this.sentence = make("p", { class: "lab-says", role: "status" });
        this.screen = make("div", { class: "lab-screen" });
        this.more = make("div", { class: "lab-more", hidden: true });
        this.opener = button("More", () => {
            this.unfold(!this.isUnfolded());
            if (this.place.kept.address) this.place.changed();
            this.modes.row.scrollIntoView({ block: "nearest", behavior: "instant" });
        }, { "aria-expanded": "false", title: "Compare runs, change the settings, or see the space-time diagram" });
        this.undoer = button("Undo", () => this.undo(), { "data-key": "undo", title: "Undo your last action (Ctrl+Z)", hidden: true });
        this.story = new LabStory(this);
        this.hands = new LabHands(this);
        this.time = new LabTime(this);
        this.panels = new LabPanels(this);
        this.fields = new LabFields(this);
        this.editors = new LabEditors(this);
        this.verdicts = new LabVerdicts(this);
        const isShared = address !== null && !opened.trouble;
        this.challenges = new LabChallenges(this, isShared);
        this.build(root);
        this.isWide = root.clientWidth >= LAB_WIDE;
        this.show(this.view);
        this.open(isShared);
        if (opened.trouble) this.say(`This link cannot be opened: ${opened.trouble}. The lab starts as usual.`);
    }

    /** @param {HTMLElement} root */
    build(root) {
        const { challenges, verdicts, hands, time, panels: { tools, layers, rest, detail, share } } = this;
        fill(this.screen,
            make("div", { class: "lab-head" }, challenges.label, challenges.hint, this.modes.breaker, challenges.task),
            tools, this.view.texts && this.editors.box, this.pictures, this.sentence,
            make("div", { class: "lab-bar" }, this.topic?.story && this.story.bar, time.bar, this.undoer, this.opener),
            challenges.outcome, verdicts.harm, this.message, this.fields.element, make("p", { class: "lab-departure" }, this.topic?.departure));
        fill(this.more,
            make("div", { class: "lab-foot" }, this.modes.row, button("Start again", () => this.startAgain(), { "data-key": "again" })),
            rest, time.steps, this.diagram.element, hands.eventRow, hands.packets, layers, verdicts.status, verdicts.list, verdicts.table, detail, challenges.list, share);
        fill(root, this.screen, this.place.offer, this.more, hands.menu.element);
        root.classList.add("lab-live");
        new ResizeObserver(() => {
            if (this.isWide === root.clientWidth >= LAB_WIDE) return;
            this.isWide = !this.isWide;
            requestAnimationFrame(() => this.refresh());
        }).observe(root);
        root.addEventListener("keydown", (event) => {
            const types = event.target instanceof HTMLTextAreaElement || event.target instanceof HTMLInputElement && event.target.type === "number";
            if (types || event.key !== "z" || !(event.ctrlKey || event.metaKey)) return;
            event.preventDefault();
            this.undo();
        });
    }

    /** Lets the lab move when the reader arrives, or else shows its point. @param {boolean} isShared */
    open(isShared) {
        const { topic, time } = this;
        const at = this.place.number("at");
        if (isShared && at !== undefined) return this.returnTo(Math.max(at, 0));
        if (!isShared && topic?.story) return this.story.openAt(0, 0);
        const [{ state }, own] = [this.view, !isShared && topic?.runs?.[this.about.subject]];
        if (own) this.ask({ Show: { state: { ...state, run: { ...state.run, ...own } } } });
        for (const action of (!isShared && topic?.opening) || []) this.ask({ Do: { state: this.view.state, action } });
        if (own || (!isShared && topic?.opening)) this.challenges.inherit();
        // An owner's page is about the diagram, and a builder needs all the tools.
        if (!topic) this.unfold(true);
        // A builder's run opens at the event that the report marks.
        if (isShared && "program" in this.root.dataset && this.view.state.now) return time.reach(this.view.state.now);
        const stands = !topic || time.still.matches || this.view.state.typed || (isShared ? this.stop() === Infinity : topic.opensAtEnd);
        if (stands) return this.showPoint();
        // Before its first event, a picture has nothing to show.
        time.reach(isShared ? 0 : time.opening());
        time.onArrival = () => (isShared ? this.playToViolation() : time.play());
    }

    /** Returns the place that the lab shows. @returns {KeptPlace} */
    describe() {
        const { view, time, mode, story, challenges } = this;
        const parts = new URLSearchParams({ at: String(Math.round(time.now)) });
        // Several events may have the same time.
        if (time.shown < labCount(view.times, time.now)) parts.set("shown", String(time.shown));
        if (time.speed !== 1) parts.set("speed", String(time.speed));
        // The other modes follow from the state.
        if (mode === "story" || mode === "predict") parts.set("mode", mode);
        if (mode === "story") parts.set("step", String(story.step));
        return { address: `${view.address}&${parts}`, isOwnRun: challenges.borrowed.size === 0, isUnfolded: this.isUnfolded() };
    }

    /** Goes to the place that the lab's address names. @param {number} at */
    returnTo(at) {
        const { topic, story, time, about, place } = this;
        const mode = place.parts.get("mode");
        const step = place.number("step") ?? 0;
        if (!topic || place.kept.isUnfolded) this.unfold(true);
        if (mode === "story" && step in story.steps) return story.openAt(step, at);
        if (mode === "predict" && about.asks) {
            this.mode = "predict";
            return this.refresh();
        }
        if (this.view.state.typed) return this.showPoint();
        time.reach(at);
        const shown = place.number("shown");
        if (shown !== undefined) time.stand(time.now, Math.max(shown, 0));
    }

    isUnfolded() {
        return !this.more.hidden;
    }

    /** Shows or hides the modes, the settings and the diagram. @param {boolean} isOpen */
    unfold(isOpen) {
        this.more.hidden = !isOpen;
        this.opener.setAttribute("aria-expanded", String(isOpen));
        if (!isOpen || this.root.classList.contains("lab-covered")) return;
        this.cover(null);
        this.showMoment();
    }

    /**
     * Applies an action in the engine and shows the result.
     * @param {unknown} action @param {Cursor} [cursor]
     */
    do(action, cursor = "start") {
        this.editors.flush();
        if (this.mode === "story") this.story.handOver();
        const keys = this.root.contains(document.activeElement);
        const { state } = this.view;
        const done = this.change({ Do: { state, action } });
        if (done) this.resume(cursor);
        if (keys) this.keepFocus();
        return done;
    }

    /** Shows the answer to a question, so that it can be undone and shared. @param {unknown} question */
    change(question) {
        const before = /** @type {[State, number]} */ ([this.view.state, this.time.now]);
        if (!this.ask(question)) return false;
        this.undone = [...this.undone.slice(-99), before];
        this.undoer.hidden = false;
        this.place.changed();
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
        if (cursor !== "start") time.unread = 0;
        time.reach(cursor === "start" ? time.opening() : typeof cursor === "number" ? cursor : time.now);
        if (cursor !== "keep" && !time.isOver() && (this.challenges.isMet === isMet || this.topic?.playsOn)) time.play(typeof cursor === "number" ? LAB_HOLD : 0);
    }

    /** Stands at what a run is shown for: its first violation, the moment at which it was shared, or its end. */
    showPoint() {
        const { verdicts, state, outcomes, pending } = this.view;
        const violations = verdicts.flatMap(({ verdict, at }) => (at !== null && (verdict === "broken" || verdict === "excused") ? [at] : []));
        const met = outcomes.findLast(({ record }) => record !== null)?.at;
        this.time.pause();
        if (pending.length > 0 || state.typed) return this.time.stand(this.time.end());
        if (this.stop() < Infinity) return this.time.reach(this.stop());
        this.time.reach(violations.length > 0 ? Math.min(...violations) : met ?? state.now ?? this.time.end());
    }

    /** Returns the time at which playback stops: the end of the story's step, a bug's violation, or the success of the run beside it. */
    stop() {
        const { mode, story, exhibits } = this;
        if (mode === "story") return story.steps[story.step].until;
        const [failure, remarks] = [this.failure(), exhibits[1]?.remarks ?? []];
        if (remarks.findLast(({ at }) => at <= failure)?.tone === "good") return failure;
        return remarks.find(({ at, tone }) => tone === "good" && at > failure && at <= failure + LAB_SOON)?.at ?? failure;
    }

    /** Returns the time of the violation that a bug leads to. */
    failure() {
        const { mode, view } = this;
        const broken = mode === "break" || mode === "compare" ? view.verdicts.filter(({ verdict }) => verdict === "broken") : [];
        const times = broken.map(({ at }) => at ?? Infinity);
        const first = Math.min(...times);
        if (first === Infinity) return first;
        // One violation may lead straight to a worse one.
        return Math.max(...times.filter((at) => at < first + 2e6), this.exhibits[0].remarks.find(({ isOutcome }) => isOutcome)?.at ?? 0);
    }

    /** Plays a counterexample. It has been shrunk, so its cause begins with the first event that is worth a remark. */
    playToViolation() {
        const { time } = this;
        if (time.still.matches || !this.topic) return this.showPoint();
        time.reach(this.exhibits[0].remarks[0]?.at ?? 0);
        time.unread = labReading(`${this.root.querySelector(".lab-change")?.textContent ?? ""} ${this.sentence.innerText}`);
        if (time.now < this.stop()) time.play();
    }

    startAgain() {
        const keepsSettings = this.mode !== "story" && this.view.state.run.subject === this.about.subject && this.challenges.borrowed.size === 0;
        this.modes.setAside = null;
        this.mode = "play";
        this.challenges.borrowed.clear();
        this.challenges.goal ??= this.challenges.open();
        this.time.pause();
        this.do(keepsSettings ? "Restart" : "Reset", this.topic?.opensAtEnd ? "end" : "start");
    }

    undo() {
        this.editors.flush();
        const [state, now] = this.undone.pop() ?? [];
        if (!state || now === undefined) return;
        this.mode = this.mode === "predict" ? "predict" : this.modes.of(state);
        this.time.pause();
        this.ask({ Show: { state } });
        this.time.now = now;
        this.resume("keep");
        this.place.changed();
        this.undoer.hidden = this.undone.length === 0;
        this.keepFocus();
    }

    /** Keeps the keyboard focus in the lab when the pressed button is removed or disabled. */
    keepFocus() {
        const { activeElement } = document;
        if (this.root.contains(activeElement) && !activeElement?.matches(":disabled") && activeElement?.getClientRects().length) return;
        const next = this.root.querySelector(".lab-pending button") ?? [this.story.next, this.time.player, this.opener].find((it) => it.offsetParent);
        if (next instanceof HTMLElement) next.focus({ preventScroll: true });
    }

    /** Fetches the part of the run around this time. @param {number} time */
    reach(time) {
        const { state } = this.view;
        if (!this.ask({ Do: { state, action: { Reach: Math.round(time) } } })) this.time.pause();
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

    /** Shows a run. The caller then moves the cursor. @param {View} view */
    show(view) {
        this.view = view;
        this.root.dataset.mode = this.mode;
        this.hands.choose(null);
        this.hands.showEvent(null, null);
        this.say("");
        this.cover(null);
        this.showExhibits(view);
        if (!this.topic) this.exhibits.forEach(({ run }) => labWholeLabels(run));
        this.editors.show(view);
        this.panels.show(view);
        this.modes.show();
    }

    /** Shows the moment of the cursor in all views. */
    showMoment() {
        const { time, exhibits } = this;
        // A run with a bug waits at its violation while the correct one plays on.
        const times = [time.now <= this.stop() ? Math.min(time.now, this.failure()) : time.now, time.now];
        // Compared runs share one numbering of records, so only the time identifies the moment.
        this.tell(exhibits.map((exhibit, side) => exhibit.at(times[side], exhibits.length === 1 ? time.shown : Infinity, time.still.matches)));
        this.place.moved(time.plays());
        this.challenges.show();
        this.verdicts.show();
        this.fields.show();
        if (this.root.classList.contains("lab-covered")) return this.picture.curtain(Infinity);
        if (!this.isUnfolded()) return;
        this.picture.curtain(time.isOver() ? Infinity : time.now, time.shown);
        this.hands.show();
        const [violation, met] = [this.verdicts.violation(this.diagram.drawnSide), this.challenges.record()];
        const proof = JSON.stringify([violation?.name, met]);
        if (proof === this.proof) return;
        this.proof = proof;
        if (met !== undefined && !violation) this.picture.prove([met], "This meets the challenge.", true);
        else this.picture.prove(violation?.records ?? [], violation?.why ?? undefined);
    }

    /** Shows the sentence below the picture, or one for each of two runs that differ. @param {ReturnType<LabExhibit["at"]>[]} remarks */
    tell(remarks) {
        const { story, time, exhibits, sentence } = this;
        const usual = { says: exhibits[0].topic ? this.about.caption : time.slider.getAttribute("aria-valuetext") ?? "", tone: undefined };
        const [one, other] = this.mode === "story" ? [{ ...usual, ...story.steps[story.step] }] : remarks.map((remark) => remark ?? usual);
        const differ = other && other.says !== one.says;
        sentence.ariaLive = time.plays() && this.mode !== "story" ? "off" : "polite";
        refill(sentence, [one.says, one.tone, other?.says], () => {
            const lines = (differ ? [one, other] : [one]).map(({ says, tone }, side) => make("span", { "data-tone": tone },
                other && exhibits[0].topic && make("strong", {}, `${differ ? exhibits[side].options.title : "In both runs"}: `), says));
            time.unread = labReading(lines.map((line) => line.textContent).filter((text) => !sentence.textContent.includes(text)).join(" "));
            return lines;
        });
    }

    /** Returns the label and the headline of a lab that shows no challenge. */
    heading() {
        const { mode, story, about, view: { state, verdicts } } = this;
        const broken = verdicts.find(({ verdict }) => verdict === "broken");
        const bug = about.twins.find(({ name }) => name === state.run.subject)?.bug;
        if (mode === "story") return [`Step ${story.step + 1} of ${story.steps.length}`, ""];
        if (mode === "compare") return [broken ? `At stake: ${broken.says}` : "Same requests, same faults", ""];
        if (mode === "predict") return ["Predict", ""];
        return bug ? ["Break it: choose a bug", this.exhibits[0].topic ? "" : `With a bug: ${bug}`] : ["", about.caption];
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
                time.pause();
                hands.choose(null);
                if (record >= time.shown) time.stand(view.times[record]);
                const says = view.transcript.words.find(([index]) => index === record)?.[1];
                fill(time.told, says && `${this.diagram.inItsRun(record, says)}. `, make("span", { class: "lab-key-past" }, "Its past"), ", ",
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

    /** Creates the picture of the run, and that of the compared run, if any. @param {View} view */
    showExhibits(view) {
        const { engine, about, isWide, pictures } = this;
        const { state } = view;
        const [subjects, isAlone] = [this.subjects(), state.beside === undefined];
        // A topic cannot read the packets of another algorithm, nor explain a bug that it does not know.
        const topic = subjects.every((it) => it === about.subject || this.modes.bugs.some(([bug]) => bug === it)) ? this.topic : undefined;
        const size = !isAlone ? [360, 200] : state.typed ? (isWide ? [720, 240] : [360, 290]) : isWide ? [720, 320] : [360, 400];
        const focused = pictures.contains(document.activeElement) && document.activeElement?.getAttribute("aria-label");
        const runs = subjects.map((subject, side) => labRun(view, engine.ask({ Records: { state, subject } }), side));
        this.exhibits = subjects.map((subject, side) => new LabExhibit(runs[side], topic, {
            size,
            runs,
            title: isAlone ? "" : this.nameOf(subject),
            // The reader cannot act on runs that are being compared.
            choose: isAlone ? (thing) => this.hands.choose(thing) : undefined,
            changed: () => {
                this.time.pause();
                this.showMoment();
            },
            board: about.has_board && (isAlone || topic) ? (records) => this.boardOf({ ...state, run: { ...state.run, subject } }, records) : undefined,
        }));
        fill(pictures, ...this.exhibits.map(({ element }) => element));
        if (focused) this.exhibits[0].focus(focused);
        this.root.classList.toggle("lab-two", !isAlone);
        this.root.classList.toggle("lab-typed", state.typed !== undefined);
    }

    /** Asks the engine for its picture of the algorithm's state. @param {State} state @param {number} records @returns {string[]} */
    boardOf(state, records) {
        try {
            return this.engine.ask({ Board: { state, records } });
        } catch (error) {
            this.say(String(error));
            return [];
        }
    }

    /** Returns the algorithm that runs, and the one beside it. */
    subjects() {
        const { run, beside } = this.view.state;
        return beside ? [run.subject, beside] : [run.subject];
    }

    /** Returns the display name of an algorithm or mutant. @param {string} name */
    nameOf(name) {
        const { rivals, twins, subject, title } = this.about;
        const bugOf = (/** @type {string} */ name) => twins.find((mutant) => mutant.name === name)?.bug;
        if (bugOf(name)) return this.modes.bugs.some(([bug]) => bug === name) ? "With the bug" : `Broken: ${bugOf(name)}`;
        return name !== subject ? (rivals.find(([rival]) => rival === name)?.[1] ?? name) : this.subjects().some(bugOf) ? "Without the bug" : title;
    }

    /** Hides the run behind the diagram of *Predict*; `null` ends the hiding. A diagram is drawn only where it can be seen. @param {(() => Picture) | null} question */
    cover(question) {
        const [neighbour, { element }] = [question ? this.pictures : this.time.steps, this.diagram];
        if (neighbour.nextSibling !== element) neighbour.after(element);
        this.root.classList.toggle("lab-covered", question !== null);
        this.diagram.question = question;
        if (question || this.isUnfolded()) this.drawDiagram();
    }

    drawDiagram() {
        this.proof = "";
        try {
            this.diagram.draw();
        } catch (error) {
            this.say(String(error));
        }
    }

    /** Draws the diagram again, for another width or for the other of two runs. */
    redraw() {
        this.drawDiagram();
        this.showMoment();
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
