// A run as a story: one sentence and one movement for each click, until the reader takes over.
/* global make, button, fill, LabPager */
/* exported LabStory */

/** The milliseconds that a step takes. */
const LAB_STEP = 3500;

class LabStory {
    /** @param {Lab} lab */
    constructor(lab) {
        this.lab = lab;
        this.steps = lab.topic?.story?.steps ?? [];
        this.step = 0;
        this.pager = new LabPager(lab.screen, (by) => {
            this.go((this.step + by) % this.steps.length);
            lab.place.changed();
        });
        this.next = this.pager.buttons[1];
        this.next.classList.add("lab-first");
        this.bar = make("span", { class: "lab-story" }, this.pager.element, button("Take over", () => lab.modes.enter("play")));
    }

    /** Shows the story's run, before a step. */
    open(step = 0) {
        const { lab } = this;
        lab.ask({ Show: { state: lab.topic?.story?.state } });
        this.turnTo(step);
    }

    /**
     * Opens the story at a moment of a step. An unfinished step plays from its beginning when the
     * reader arrives, because its sentence describes all of it.
     * @param {number} step @param {number} at
     */
    openAt(step, at) {
        const { lab } = this;
        const { until } = this.steps[step];
        lab.mode = "story";
        this.open(step);
        if (at >= until) lab.time.reach(until);
        else lab.time.onArrival = () => this.step === step && this.go(step);
    }

    /** Stands at the beginning of a step. @param {number} step */
    turnTo(step) {
        const { lab, steps } = this;
        const from = steps[step].from ?? steps[step - 1]?.until ?? 0;
        this.step = step;
        this.pager.show(step > 0, true);
        fill(this.next, step + 1 < steps.length ? "Next" : "↻ Again");
        lab.hands.choose(null);
        if (from < lab.view.begins || steps[step].until > lab.time.end()) lab.reach(from);
        lab.time.stand(from);
    }

    /** Plays a step. @param {number} step */
    go(step) {
        const { time } = this.lab;
        this.turnTo(step);
        if (time.still.matches) return time.reach(this.steps[step].until);
        this.speed = time.duration(this.steps[step].until) / LAB_STEP;
        time.play();
    }

    /** Gives the run to the reader, without the faults and requests that the story has not come to. */
    handOver() {
        const { lab } = this;
        const { view: { state }, time: { now } } = lab;
        lab.mode = "play";
        lab.ask({ Show: { state: { ...state, now, interventions: state.interventions?.filter(([at]) => at <= now) } } });
        lab.challenges.inherit();
        lab.time.stand(now);
    }
}
