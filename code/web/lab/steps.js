// @ts-check
// The time bar of a lab: one cursor for all views of a run. It steps, is dragged, or plays.

/** The milliseconds for which a lab stands still after an intervention, so that the reader can add another. */
const LAB_HOLD = 800;
/** The milliseconds in which Next moves to the next sentence. */
const LAB_GLIDE = 500;
/** The factors on the usual speed, with their names. @type {[string, string][]} */
const LAB_SPEEDS = [["0.5", "slow"], ["1", "normal"], ["4", "fast"]];

class LabTime {
    /** @param {Lab} lab */
    constructor(lab) {
        this.lab = lab;
        /** The simulated time that is shown, and the number of records up to the cursor. */
        this.now = 0;
        this.shown = 0;
        /** A factor on the usual speed. */
        this.speed = Number(LAB_SPEEDS.find(([speed]) => speed === lab.place.parts.get("speed"))?.[0] ?? 1);
        this.still = matchMedia("(prefers-reduced-motion: reduce)");
        /** @type {number | undefined} */
        this.frame = undefined;
        this.slider = make("input", {
            type: "range",
            min: "0",
            "aria-label": "Event",
            input: () => {
                this.go(this.slider.valueAsNumber);
                // Records without a sentence may follow the last one.
                const end = lab.view.goes_on ? lab.stop() : Math.min(lab.stop(), this.end());
                if (this.slider.value === this.slider.max && lab.mode !== "story" && end <= this.end()) this.stand(end);
            },
        });
        this.told = make("output", { class: "lab-told", "aria-live": "off" });
        const step = (/** @type {string} */ text, /** @type {string} */ name, /** @type {number} */ by) =>
            button(text, () => this.step(by), { "aria-label": name, title: name });
        this.player = button("▶ Play", () => (this.plays() ? this.pause() : this.playOrReplay()), { class: "lab-button lab-first lab-play" });
        this.pager = new LabPager(lab.screen, (by) => this.turn(by));
        /** The movement that Next has begun. @type {{ to: number, frame: number } | undefined} */
        this.gliding = undefined;
        this.bar = make("span", { class: "lab-time", role: "group", "aria-label": "Time" }, this.pager.element, this.player, this.slider);
        this.steps = make("div", { class: "lab-steps" }, step("◂", "One event back", -1), step("▸", "One event forward", 1), this.told);
        /** The milliseconds that the reader still needs for the sentence. */
        this.unread = 0;
        /** Starts or continues the run when the lab comes into view. @type {(() => void) | undefined} */
        this.onArrival = undefined;
        new IntersectionObserver((entries) => entries.at(-1)?.isIntersecting && this.onArrival?.(), { threshold: 0.6 }).observe(lab.pictures);
        // A system that never rests should not run where nobody watches.
        new IntersectionObserver((entries) => {
            if (entries.at(-1)?.isIntersecting || !this.plays()) return;
            this.pause();
            this.onArrival = () => this.play();
        }).observe(lab.root);
    }

    plays() {
        return this.frame !== undefined;
    }

    /** Returns the time of the last record in the picture. */
    end() {
        return this.lab.view.times.at(-1) ?? 0;
    }

    /** Returns whether the whole run has been shown. */
    isOver() {
        const { goes_on: goesOn, times } = this.lab.view;
        return !goesOn && this.shown >= times.length;
    }

    /** Returns whether the last event in the picture has been shown. Records that the picture leaves out may follow it. */
    isAtLastEvent() {
        const { goes_on: goesOn, transcript: { words } } = this.lab.view;
        return !goesOn && this.slider.valueAsNumber >= words.length;
    }

    /** Shows a moment in all views. @param {number} time @param {number} [bound] no record from this one on is shown */
    stand(time, bound = Infinity) {
        const { lab, slider } = this;
        const { times, transcript: { words } } = lab.view;
        this.now = time;
        this.shown = Math.min(bound, labCount(times, time));
        const place = words.findLastIndex(([record]) => record < this.shown) + 1;
        const last = words[place - 1]?.[1] ?? "Nothing has happened yet.";
        // The sentence about a repetition has no time, and means nothing alone.
        const whole = place > 1 && !/^\d/.test(last) ? `${words[place - 2][1]}; ${last}` : last;
        const says = place > 0 ? lab.diagram.inItsRun(words[place - 1][0], whole) : whole;
        // A counterexample ends at its violation.
        const stop = lab.mode === "story" ? Infinity : lab.stop();
        const most = String(Math.max(place, labCount(lab.view.transcript.times, stop)));
        if (slider.max !== most) slider.max = most;
        if (slider.valueAsNumber !== place) slider.value = String(place);
        if (this.told.textContent !== says) {
            fill(this.told, says);
            slider.setAttribute("aria-valuetext", says);
        }
        lab.showMoment();
        this.label();
    }

    label() {
        const isAtEnd = this.isOver() || this.now === this.lab.stop();
        labShowPlayer(this.player, this.plays(), isAtEnd && this.lab.view.times.length > 0);
        this.pager.show(this.now > this.earliest(), !isAtEnd);
    }

    /** Returns the times at which a new sentence appears. */
    turns() {
        const times = this.lab.exhibits.flatMap(({ remarks }) => remarks
            .filter(({ at }, place) => at !== remarks[place + 1]?.at)
            .filter(({ says }, place, seen) => says !== seen[place - 1]?.says)
            .map(({ at }) => at));
        return [...new Set(times)].sort((a, b) => a - b);
    }

    /** Returns the time of the first sentence, from which a run is replayed. A long run may have forgotten it. */
    opening() {
        return this.lab.view.begins > 0 ? 0 : this.lab.exhibits[0].remarks[0]?.at ?? 0;
    }

    /** Returns how far Back goes. The caption before the first sentence is not true of a bug. */
    earliest() {
        return this.lab.modes.isBroken() ? this.opening() : 0;
    }

    /** Goes to the next or the previous sentence, and stays there. @param {number} by */
    turn(by) {
        const { lab, gliding } = this;
        if (!lab.exhibits[0].topic) return this.step(by);
        this.pause();
        lab.hands.choose(null);
        if (gliding) this.stand(gliding.to);
        // The explanation of a selection would hide the sentence.
        for (const { room } of lab.exhibits) room.memory = {};
        const { now } = this;
        if (by < 0) return this.reach(this.turns().filter((at) => at <= now).at(-2) ?? this.earliest());
        if (now === lab.stop()) return;
        if (lab.view.goes_on && now >= this.end()) lab.reach(now);
        const last = Math.min(this.end(), lab.stop() > now ? lab.stop() : Infinity);
        const [next = last, further] = this.turns().filter((at) => at > now && at <= last);
        // The last sentence comes with the end of the run, so that no press of Next only repeats it.
        const isOpen = lab.view.goes_on && last !== lab.stop();
        this.glide(further === undefined && !isOpen ? last : next);
    }

    /** Moves to a time quickly, but so that the packets can be followed. @param {number} to */
    glide(to) {
        const [from, began] = [this.now, performance.now()];
        const move = () => {
            const share = this.still.matches ? 1 : Math.min(1, (performance.now() - began) / LAB_GLIDE);
            this.gliding = share < 1 ? { to, frame: requestAnimationFrame(move) } : undefined;
            this.stand(Math.floor(from + share * (to - from)));
        };
        move();
    }

    /** Shows a moment, which may be outside the picture. @param {number} time */
    reach(time) {
        const { lab } = this;
        if (time < lab.view.begins || (time > this.end() && lab.view.goes_on)) lab.reach(time);
        this.stand(lab.view.goes_on ? time : Math.min(time, this.end()));
    }

    /** Stands at a slider position, which is a number of sentences, and shows the details of the last one. @param {number} place */
    go(place) {
        const { lab } = this;
        const { words, times } = lab.view.transcript;
        this.pause();
        lab.hands.choose(null);
        this.stand(Math.max(times[place - 1] ?? 0, lab.view.begins), words[place]?.[0]);
        // The details of an event take longer than a step of the slider.
        clearTimeout(this.later);
        if (lab.isUnfolded()) this.later = setTimeout(() => lab.inspect(words[place - 1]?.[0] ?? null, false), 80);
    }

    /** Moves by one sentence, into the next or the previous part of a long run if need be. @param {number} by */
    step(by) {
        const { lab, slider, now, shown } = this;
        const { begins, goes_on: goesOn, transcript: { times } } = lab.view;
        const place = slider.valueAsNumber + by;
        if (place > times.length && goesOn) {
            lab.reach(this.end());
            this.stand(now);
        } else if (by < 0 && begins > 0 && (times[place - 1] ?? 0) < begins) {
            lab.reach(begins - 1);
            this.stand(now);
        } else if (place < 0 || place > times.length) {
            return this.stand(now, shown);
        }
        this.go(Math.min(slider.valueAsNumber + by, lab.view.transcript.times.length));
    }

    playOrReplay() {
        if (this.isOver() || this.now === this.lab.stop()) this.reach(0);
        if (this.now === 0) this.reach(this.opening());
        this.lab.hands.choose(null);
        this.play();
    }

    /** Lets the system run. @param {number} [hold] milliseconds before it moves */
    play(hold = 0) {
        const { lab } = this;
        this.pause();
        clearTimeout(this.later);
        lab.inspect(null, false);
        let before = performance.now() + hold;
        const move = (/** @type {number} */ clock) => {
            this.frame = requestAnimationFrame(move);
            // The step is capped, so that a hidden window resumes where it stopped.
            const passed = Math.min(100, clock - before);
            if (passed <= 0) return;
            before = clock;
            this.advance(passed * (lab.mode === "story" ? lab.story.speed ?? 1 : this.speed));
        };
        this.frame = requestAnimationFrame(move);
        this.label();
    }

    /** Moves on by this many milliseconds of the reader's time. @param {number} passed */
    advance(passed) {
        const { lab } = this;
        // The next part is fetched early, so that the packets in flight have their arrivals.
        const { begins, goes_on: goesOn, state } = lab.view;
        const isLate = this.now >= this.end() || (this.now > (begins + 2 * this.end()) / 3 && this.now > (state.now ?? 0) + 20e6);
        // A longer run would move the last witness of a violation that keeps recurring.
        const stopsHere = this.now < lab.stop() && lab.stop() <= this.end();
        if (goesOn && isLate && !stopsHere) lab.reach(this.now);
        const { times } = lab.view;
        const stop = lab.stop() > this.now ? lab.stop() : Infinity;
        const until = Math.min(stop, lab.challenges.next(this.now), this.readable(passed));
        let [time, left] = [this.now, passed];
        for (let next = labCount(times, time); left > 0 && time < until && next < times.length; next = labCount(times, time)) {
            const pace = this.pace(time, next);
            const reached = Math.min(times[next], until, Math.ceil(time + left / pace));
            left = reached === times[next] ? left - (reached - time) * pace : 0;
            time = reached;
        }
        this.unread -= passed;
        this.stand(time);
        if (time >= stop || (time >= this.end() && (!lab.view.goes_on || isLate))) this.pause();
    }

    /** Returns the milliseconds that a simulated nanosecond takes before this record. @param {number} time @param {number} next */
    pace(time, next) {
        const { view: { times }, exhibits: [{ stage }] } = this.lab;
        return Math.min(stage.pace(time), 1800 / (times[next] - (times[next - 1] ?? 0)));
    }

    /** Returns the milliseconds that playing up to this time takes at the usual speed. @param {number} until */
    duration(until) {
        const { times } = this.lab.view;
        return times.reduce((sum, time, next) => {
            const [from, to] = [Math.max(this.now, times[next - 1] ?? 0), Math.min(time, until)];
            return to > from ? sum + (to - from) * this.pace(from, next) : sum;
        }, 1);
    }

    /** Returns how far the cursor may move, so that it reaches the next remark no sooner than this one has been read. @param {number} passed */
    readable(passed) {
        const { lab, now, unread } = this;
        if (lab.mode === "story") return Infinity;
        const next = this.turns().find((at) => at > now) ?? Infinity;
        return unread > passed ? Math.floor(now + ((next - now) * passed) / unread) : next;
    }

    pause() {
        this.onArrival = undefined;
        if (this.gliding) cancelAnimationFrame(this.gliding.frame);
        this.gliding = undefined;
        if (this.frame === undefined) return;
        cancelAnimationFrame(this.frame);
        this.frame = undefined;
        this.label();
        this.lab.hands.show();
    }
}

/** Returns how many of these sorted times are not later than `time`. @param {number[]} times @param {number} time */
function labCount(times, time) {
    let [few, many] = [0, times.length];
    while (few < many) {
        const middle = (few + many) >> 1;
        if (times[middle] <= time) few = middle + 1;
        else many = middle;
    }
    return few;
}
