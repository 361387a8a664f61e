// @ts-check
// The time bar of a lab: one cursor for all views of a run. It steps, is dragged, or plays.

class LabTime {
    /** @param {Lab} lab */
    constructor(lab) {
        this.lab = lab;
        /** The selected record. @type {number | null} */
        this.chosen = null;
        /** @type {[number, string][]} */
        this.words = [];
        /** @type {number[]} */
        this.times = [];
        this.slider = make("input", {
            type: "range",
            min: "0",
            "aria-label": "Event",
            input: () => this.go(this.slider.valueAsNumber),
        });
        this.told = make("output", { class: "lab-told" });
        const step = (/** @type {string} */ text, /** @type {string} */ name, /** @type {() => number} */ to) =>
            button(text, () => this.go(to()), { "aria-label": name, title: name });
        this.player = button("▶ Play", () => (this.frame === undefined ? this.play() : this.pause()), { class: "lab-button lab-play" });
        this.bar = make(
            "div",
            { class: "lab-time", role: "group", "aria-label": "Time" },
            this.player,
            step("◂", "One event back", () => this.slider.valueAsNumber - 1),
            step("▸", "One event on", () => this.slider.valueAsNumber + 1),
            this.slider,
            this.told,
        );
    }

    /** @param {View} view */
    show(view) {
        ({ words: this.words, times: this.times } = view.picture);
        this.slider.max = String(this.words.length);
        this.go(this.words.length);
    }

    /** Selects the event at a slider position. The last position shows the whole run. @param {number} place */
    go(place) {
        this.pause();
        this.stand(place);
        // Finding the past of an event takes longer than a step of the slider.
        clearTimeout(this.later);
        this.later = setTimeout(() => this.lab.panels.look(this.chosen), this.chosen === null ? 0 : 80);
    }

    /** Moves to the last event at or before `time`. @param {number} time */
    reach(time) {
        this.pause();
        clearTimeout(this.later);
        this.stand(this.times.findLastIndex((at) => at <= time));
    }

    /** Returns the time that is shown; at the end, that of the last event. */
    now() {
        return this.times[Math.min(this.slider.valueAsNumber, this.times.length - 1)] ?? 0;
    }

    /** Shows the event at a slider position in all views. @param {number} place */
    stand(place) {
        this.lab.hands.clear();
        const { words, slider, lab } = this;
        const here = Math.max(0, Math.min(words.length, place));
        slider.value = String(here);
        this.chosen = words[here]?.[0] ?? null;
        const goesOn = lab.view.notes.some((note) => note.startsWith("The run goes on"));
        const end = lab.view.pending.length > 0 ? "What comes next is up to you."
            : goesOn ? "Here the picture ends. The run goes on."
            : "The end of the run. Drag the head of an arrow up or down, and its message arrives at another time.";
        const says = words[here]?.[1] ?? end;
        fill(this.told, says);
        slider.setAttribute("aria-valuetext", says);
        lab.picture.mark(this.chosen);
        lab.stageAt(this.times[here] ?? Infinity, words[here + 1]?.[0], true);
    }

    play() {
        // A run that has played to its end starts again.
        if (this.slider.valueAsNumber >= this.words.length - 1) this.stand(0);
        fill(this.player, "❚❚ Pause");
        const still = matchMedia("(prefers-reduced-motion: reduce)").matches;
        let began = performance.now();
        const move = (/** @type {number} */ now) => {
            const place = this.slider.valueAsNumber;
            if (place >= this.words.length) return this.pause();
            const [from, to] = [this.times[place], this.times[place + 1] ?? this.times[place]];
            const part = (now - began) / labPace(to - from);
            if (part >= 1) {
                this.stand(place + 1);
                began = now;
            } else if (!still) {
                this.lab.stageAt(from + (to - from) * Math.max(0, part), this.words[place + 1]?.[0]);
            }
            this.frame = requestAnimationFrame(move);
        };
        this.frame = requestAnimationFrame(move);
    }

    pause() {
        if (this.frame === undefined) return;
        cancelAnimationFrame(this.frame);
        this.frame = undefined;
        fill(this.player, "▶ Play");
    }

    /** @param {number | null} record */
    choose(record) {
        const place = this.words.findIndex(([index]) => index === record);
        this.go(place < 0 ? this.words.length : place);
    }
}

/** Returns the playback time of a simulated interval, in milliseconds. Long quiet intervals are shortened. @param {number} nanoseconds */
function labPace(nanoseconds) {
    return Math.min(900, 120 + nanoseconds / 1e6 * 45);
}
