// The counterexample on the front page: a stored run of a broken Raft, played one remark at a time without an engine.
/* global LAB_TOPICS, LabExhibit, button, labDiff, labLoad, labRun, make, path_to_root, refill */

/** The milliseconds for which each remark is shown. */
const COUNTEREXAMPLE_BEAT = 2600;

class LabCounterexample {
    /** @param {HTMLElement} root @param {{ bug: About["twins"][0], view: View, records: [any, any[]][] }} stored */
    constructor(root, { bug, view, records }) {
        const run = labRun(view, records);
        this.exhibit = new LabExhibit(run, LAB_TOPICS.raft);
        /** The times of the remarks, without those on the opening requests. The last is the violation. */
        this.times = [...new Set(this.exhibit.remarks.filter(({ record }) => run.events[record].kind !== "Request").map(({ at }) => at))];
        this.last = this.times.length - 1;
        this.still = matchMedia("(prefers-reduced-motion: reduce)");
        /** The cursor, as a fractional index into `times`. */
        this.beat = this.still.matches ? this.last : 0;
        /** The pending animation frame, or 0 while paused. */
        this.frame = 0;
        this.says = make("p", { class: "lab-says" });
        this.button = button("", () => this.toggle(), { class: "lab-button lab-play" });
        const link = make("a", { href: `${path_to_root}ch06-consensus/6.2-raft.html#lab=${view.address}` }, "Open this run in the lab");
        root.classList.add("lab-live");
        root.append(labDiff(bug), this.exhibit.element, this.says, make("p", { class: "lab-bar" }, this.button, link));
        this.show();
    }

    toggle() {
        // Screen readers announce the remarks only once the reader has asked for them.
        this.says.setAttribute("aria-live", "polite");
        if (!this.frame) return this.play();
        cancelAnimationFrame(this.frame);
        this.frame = 0;
        this.show();
    }

    play() {
        if (this.beat === this.last) this.beat = 0;
        let before = Infinity;
        const advance = (/** @type {number} */ now) => {
            // A tab gets no frames while it is hidden, and must not skip remarks when it returns.
            const elapsed = Math.min(Math.max(now - before, 0), COUNTEREXAMPLE_BEAT / 4);
            before = now;
            this.beat = Math.min(this.last, this.beat + elapsed / COUNTEREXAMPLE_BEAT);
            this.frame = this.beat < this.last ? requestAnimationFrame(advance) : 0;
            this.show();
        };
        advance(performance.now());
    }

    show() {
        const { beat, still: { matches: isStill } } = this;
        const [from, to = from] = this.times.slice(Math.floor(beat));
        const remark = this.exhibit.at(isStill ? from : from + (to - from) * (beat % 1), Infinity, isStill || beat === this.last);
        const action = this.frame ? "Pause" : beat === this.last ? "↻ Replay" : "▶ Play";
        refill(this.says, remark, () => [make("span", { "data-tone": remark?.tone }, remark?.says)]);
        refill(this.button, action, () => [action]);
    }
}

void (async () => {
    const root = document.getElementById("counterexample");
    if (!root) return;
    await labLoad(["lab.css", "dom", "shapes", "lettering", "stage", "run", "exhibit", "topics/raft-story", "topics/raft", "generated/counterexample"]);
    const player = new LabCounterexample(root, Reflect.get(globalThis, "labCounterexample"));
    const seen = new IntersectionObserver((entries) => {
        if (!entries.some(({ intersectionRatio }) => intersectionRatio >= 0.6)) return;
        seen.disconnect();
        if (!player.frame && player.beat === 0) player.play();
    }, { threshold: 0.6 });
    seen.observe(player.exhibit.element);
})();
