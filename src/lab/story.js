// A run as a story: one sentence and one movement for each click, until the reader takes over.
/* global make, button, fill */
/* exported LabStory */

/** The milliseconds that a step takes. */
const LAB_STEP = 3500;

class LabStory {
    /** @param {Lab} lab */
    constructor(lab) {
        this.lab = lab;
        this.steps = lab.topic?.story?.steps ?? [];
        this.step = 0;
        this.back = button("◂", () => this.go(this.step - 1), { "aria-label": "Previous step" });
        this.next = button("", () => this.go((this.step + 1) % this.steps.length), { class: "lab-button lab-first" });
        this.bar = make("span", { class: "lab-story" }, this.back, this.next, button("Take over", () => lab.modes.enter("play")));
    }

    /** Shows the story's run, before its first step. */
    open() {
        const { lab } = this;
        lab.ask({ Show: { state: lab.topic?.story?.state, prefix: lab.prefix } });
        this.turnTo(0);
    }

    /** Stands at the beginning of a step. @param {number} step */
    turnTo(step) {
        const { lab, steps } = this;
        const from = steps[step].from ?? steps[step - 1]?.until ?? 0;
        this.step = step;
        this.back.disabled = step === 0;
        fill(this.next, step + 1 < steps.length ? "Next ▸" : "↻ Again");
        lab.hands.choose(null);
        if (from < lab.view.begins || steps[step].until > lab.time.end()) lab.reach(from);
        lab.time.stand(from);
    }

    /** Plays a step. @param {number} step */
    go(step) {
        const { time } = this.lab;
        if (step === 0 && document.activeElement === this.back) this.next.focus();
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
        lab.ask({ Show: { state: { ...state, now, interventions: state.interventions?.filter(([at]) => at <= now) }, prefix: lab.prefix } });
        lab.challenges.inherit();
        lab.time.stand(now);
    }
}
