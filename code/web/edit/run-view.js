// Shows the run of a verdict, event by event, with the pictures of the labs. It asks no program, so it also works on a published site.
/* global button, fill, make, labEngine, labFiles, labLoad, labReadableTimes, EventList, EventPath, Lab, LabEngine, LabPager, ProgramEngine, RunEvents, RunPictures, RunStates, VerdictReport */
/* exported RunView */

class RunView {
    static #FILES = ["lab.css", "diagram.css", "picture", "../edit/run-view.css",
        ...["report-path", "report-events", "run-events", "run-pictures", "run-values", "run-states"].map((name) => `../edit/${name}`)];
    /** The number of latest events whose output is unfolded at first. */
    static #PRINTS_SHOWN = 10;
    /** The number of views so far, which makes the ids in their pictures unique. */
    static #count = 0;

    /**
     * Reads a run. Once its `element` is in the page, `start` draws it.
     * @param {JudgedRun} run @param {{ goTo: (place: CodePlace) => void }} actions
     */
    static async open(run, { goTo }) {
        // Pictures measure their labels, so they need the fonts.
        const fonts = [400, 600].map((weight) => document.fonts.load(`${weight} 1em "Open Sans"`).catch(() => {}));
        await Promise.all([labLoad([...labFiles().chapter, ...RunView.#FILES]), ...fonts]);
        const { module } = await labEngine("viewer");
        // An instance holds one run.
        return new RunView(run, new LabEngine(module), goTo);
    }

    #id = `judged-run-${RunView.#count++}`;
    element = make("div");
    #run;
    #viewer;
    #names;
    #scenes;
    #goTo;
    #pictures;
    /** @type {EventList | undefined} */
    #list;
    #index = 0;
    #root = make("div", { class: "lab run lab-live run-view", role: "group", "aria-label": "The run" });
    #caption = make("div", { class: "run-view-caption", "aria-live": "polite" });
    #ways = make("div");
    #trouble = make("p", { role: "alert", hidden: true });
    /** Whether the reader has unfolded the values as the code has them. */
    #showsCode = false;
    #pager = new LabPager(this.#root, (by) => this.#show(this.#neighbour(by) ?? this.#index));
    /** @type {HTMLInputElement} */
    #slider = make("input", { type: "range", min: "0", "aria-label": "Event", input: () => this.#show(this.#slider.valueAsNumber) });
    #everything = make("input", { type: "checkbox", change: () => this.#show(this.#index) });
    #isEveryEvent = make("input", { type: "checkbox", change: () => this.#relist() });
    /** The lab in which the reader has taken over. @type {Lab | undefined} */
    #lab;

    /** @param {JudgedRun} run @param {LabEngine} viewer @param {(place: CodePlace) => void} goTo */
    constructor(run, viewer, goTo) {
        /** @type {RunOverview} */
        const overview = viewer.ask({ Open: run });
        overview.times = overview.times.map(labReadableTimes);
        overview.sentences = overview.sentences.map((sentence) => sentence && labReadableTimes(sentence));
        this.#run = run;
        this.#viewer = viewer;
        this.#goTo = goTo;
        this.#names = overview.names;
        this.#scenes = overview.stage.scenes;
        this.states = new RunStates(run, overview);
        const events = new RunEvents(run, overview, this.states, (texts) => this.written(texts));
        this.events = events.all;
        /** The index of the event that shows the violation, or else of the last one. */
        this.violation = events.violation();
        /** Whether the run goes on beyond its records. */
        this.isCutShort = Boolean(run.omitted);
        this.#pictures = new RunPictures(viewer, overview, {
            id: this.#id,
            run,
            events: this.events,
            choose: (record) => this.#show(events.indexOf(record)),
        });
        this.#slider.max = String(events.all.length - 1);
        RunView.#keepKeys(this.#root);
    }

    /** Rewrites values as this run shows them. @param {string[]} texts @returns {string[]} */
    written(texts) {
        return this.#viewer.ask({ Written: texts });
    }

    /** Returns the parts in which two values differ: each as it is in both, and the name of its field. @param {string[]} values @returns {string[][]} */
    contrast(...values) {
        return this.#viewer.ask({ Contrast: values });
    }

    /** Returns whether the board marks what is wrong after an event. @param {number} index */
    hasCulprit(index) {
        return this.#pictures.hasCulprit(this.events[index]);
    }

    /** @param {number} [node] */
    nameOf(node = 0) {
        return this.#names[node];
    }

    /** Puts further buttons below the picture. @param {HTMLElement} ways */
    offer(ways) {
        if (ways.parentNode === this.#ways) return;
        const focused = ways.querySelector(":focus");
        fill(this.#ways, ways);
        if (focused instanceof HTMLElement) focused.focus({ preventScroll: true });
    }

    /** Moves the current event into the window, unless the reader has scrolled away. Returns whether it has. @param {HTMLElement} report */
    bringIntoView(report) {
        const { top } = report.getBoundingClientRect();
        const isWatched = top > -1 && top < innerHeight / 2;
        if (isWatched) this.#pictures.bringIntoView();
        return isWatched;
    }

    /** Draws the run at an event. @param {number} index */
    start(index) {
        this.#list = this.#listOf(this.events);
        const head = make("p", {}, make("b", {}, this.#run.about ? "This run: " : "The events"), this.#run.about);
        const { isOriginal } = this.#run;
        fill(this.#root, isOriginal && head, this.#pictures.element, this.#bar(this.#run), this.#trouble, this.#caption, this.#ways,
            this.states.element, this.states.constants, this.#output(), !isOriginal && head, this.#list.element);
        fill(this.element, this.#root);
        this.#show(index);
        // The caption already has this event, and the list tells how the run got there.
        this.#list.element.scrollTop = 0;
    }

    close() {
        this.#lab?.time.pause();
        fill(this.element);
    }

    /** Keeps mdBook from turning the page with the arrow keys. @param {HTMLElement} element */
    static #keepKeys(element) {
        element.addEventListener("keydown", (event) => event.key.startsWith("Arrow") && event.stopPropagation());
    }

    /** @param {JudgedRun} run */
    #bar({ live }) {
        const layers = make("label", { title: "Packets and timers of lower layers, and packets from a node to itself" }, this.#everything, " Lower layers");
        const every = make("label", { title: "Also the events that are left out at first" }, this.#isEveryEvent, " Every event");
        const hasOthers = this.events.some((event) => !EventPath.has(event));
        return make("div", { class: "lab-bar" }, this.#pager.element, this.#slider, hasOthers && every, this.events.some(({ isHidden }) => isHidden) && layers,
            live && button("Take over", () => this.#takeOver(live), { title: "Drop packets and crash nodes yourself" }));
    }

    /** @param {ReportedEvent[]} events */
    #listOf(events) {
        return new EventList(events, { goTo: this.#goTo, onSelect: (index) => this.reveal(index) });
    }

    /** Lists all events, or only those on the path. */
    #relist() {
        const list = this.#listOf(this.#isEveryEvent.checked ? this.events.map((event) => ({ ...event, isMain: true })) : this.events);
        this.#list?.element.replaceWith(list.element);
        this.#list = list;
        this.#show(this.#index);
    }

    /** Lists everything that the code has printed. */
    #output() {
        const indexes = [...this.events.keys()].filter((index) => this.events[index].printed);
        if (indexes.length === 0) return undefined;
        const rows = indexes.map((index, row) => {
            const { time, says, printed } = this.events[index];
            return { time, says, printed, isMain: row >= indexes.length - RunView.#PRINTS_SHOWN };
        });
        const list = new EventList(rows, { goTo: this.#goTo, onSelect: (row) => this.reveal(indexes[row]) });
        return make("details", { class: "run-view-output", open: true }, make("summary", {}, make("b", {}, "Printed output")), list.element);
    }

    /** Returns the event to which Back or Next leads, if any. @param {number} by */
    #neighbour(by) {
        if (!this.#isEveryEvent.checked) return EventPath.next(this.events, this.#index, by);
        return this.events[this.#index + by] ? this.#index + by : undefined;
    }

    /** Shows an event that was chosen elsewhere, from where the pictures may be out of sight. @param {number} index */
    reveal(index) {
        if (!this.#list) this.start(index);
        if (!this.#root.isConnected) this.#handBack();
        this.#show(index);
        for (const part of [this.#caption, this.#pictures.element]) part.scrollIntoView({ block: "nearest", behavior: "instant" });
    }

    /** @param {number} index */
    #show(index) {
        const event = this.events[index];
        const says = `${event.time}: ${event.says}`;
        this.#index = index;
        this.#slider.value = String(index);
        this.#slider.setAttribute("aria-valuetext", says);
        this.#pager.show(this.#neighbour(-1) !== undefined, this.#neighbour(1) !== undefined);
        const tone = event.isMarked || event.isFault ? "harm" : undefined;
        fill(this.#caption, make("p", { class: "lab-says" }, make("span", { "data-tone": tone }, says)),
            ...EventList.details(event, this.#goTo), this.#asInCode(event));
        this.#pictures.show(event, { hasAllLayers: this.#everything.checked || Boolean(event.isHidden), hasEveryEvent: this.#isEveryEvent.checked });
        this.states.show(event, this.#scenes);
        this.#list?.select(index);
    }

    /** Folds an event's input and effects in full, with their lines. A label has only their gist. @param {RunEvent} event */
    #asInCode({ kind, content, lines }) {
        const [value] = content && kind !== "Timeout" ? this.written([content]) : [];
        if (!value && !lines) return undefined;
        const rows = [value && make("div", { class: "report-row run-view-value" }, value), ...EventList.details({ effects: lines }, this.#goTo)];
        const fold = VerdictReport.fold("As the code has it", make("div", {}, ...rows), this.#showsCode);
        fold.addEventListener("toggle", () => (this.#showsCode = fold.open));
        return fold;
    }

    /** Replaces the view by a lab whose nodes run the reader's code. @param {NonNullable<JudgedRun["live"]>} live */
    async #takeOver({ lab, program, address, start }) {
        const box = make("div", { class: "lab run", id: `${this.#id}-lab` });
        Object.assign(box.dataset, { lab, program, chapter: "own", transient: "" });
        RunView.#keepKeys(box);
        const back = button("Stop", () => this.#handBack(), { class: "report-more" });
        const progress = make("p", {}, "Compiling your code for the lab …");
        const begin = performance.now();
        const clock = setInterval(() => fill(progress, `Compiling your code for the lab … ${Math.round((performance.now() - begin) / 1000)} s`), 1000);
        this.#trouble.hidden = true;
        fill(this.element, back, progress, box);
        back.focus();
        try {
            await labLoad([...labFiles().lab, ...labFiles().program]);
            const engine = await (start ? start() : ProgramEngine.start(box));
            // The reader may have left while the program was compiled.
            if (box.isConnected) this.#lab = new Lab(box, /** @type {ProgramEngine} */ (engine), address);
        } catch (error) {
            const why = error instanceof Error ? error.message : "Its scripts cannot be loaded.";
            Object.assign(this.#trouble, { hidden: false, textContent: `The lab cannot be started. ${why}` });
            if (box.isConnected) this.#handBack();
        } finally {
            clearInterval(clock);
            progress.remove();
            fill(back, "Back to the judged run");
        }
    }

    #handBack() {
        this.close();
        this.element.append(this.#root);
        this.#show(this.#index);
        this.#pager.buttons[0].focus();
    }
}
