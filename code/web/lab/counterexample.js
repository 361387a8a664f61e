// The counterexample on the front page: a stored run of a broken Raft, played one remark at a time without an engine.
/* global LAB_TOPICS, LabExhibit, LabPager, button, labDiff, labLoad, labReading, labRun, labShowPlayer, make, path_to_root, refill */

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
        this.button = button("", () => (this.frame ? this.stand(this.beat) : this.play()), { class: "lab-button lab-play" });
        this.pager = new LabPager(root, (by) => this.stand(Math.floor(this.beat) + by));
        // An owner may have taken the lesson out of the book.
        const lesson = "ch06-consensus/6.2-raft.html";
        const link = document.querySelector(`.chapter a[href$="${lesson}"]`) && make("a", { href: `${path_to_root}${lesson}#lab=${view.address}` }, "Open this run in the lab");
        // Screen readers announce the remarks only once the reader has asked for them.
        root.addEventListener("click", () => this.says.setAttribute("aria-live", "polite"), { capture: true });
        root.classList.add("lab-live");
        // A patch ends where its change does, which may be within a struct.
        const closed = (/** @type {string} */ code) => code.replace(/\{[^}]*,$/, "$& … };");
        root.append(labDiff({ old: closed(bug.old), new: closed(bug.new) }), this.exhibit.element, this.says, make("p", { class: "lab-bar" }, this.pager.element, this.button, link));
        this.show();
    }

    /** @param {number} beat */
    stand(beat) {
        this.beat = beat;
        cancelAnimationFrame(this.frame);
        this.frame = 0;
        this.show();
    }

    play() {
        if (this.beat === this.last) this.beat = 0;
        let before = Infinity;
        const advance = (/** @type {number} */ now) => {
            // A tab gets no frames while it is hidden, and must not skip remarks when it returns.
            const elapsed = Math.min(Math.max(now - before, 0), 500);
            before = now;
            this.beat = Math.min(Math.floor(this.beat) + 1, this.beat + elapsed / labReading(this.says.textContent));
            this.frame = this.beat < this.last ? requestAnimationFrame(advance) : 0;
            this.show();
        };
        advance(performance.now());
    }

    show() {
        const { beat, still: { matches: isStill } } = this;
        const [from, to = from] = this.times.slice(Math.floor(beat));
        const remark = this.exhibit.at(isStill ? from : from + (to - from) * (beat % 1), Infinity, isStill || beat === this.last);
        refill(this.says, remark, () => [make("span", { "data-tone": remark?.tone }, remark?.says)]);
        labShowPlayer(this.button, this.frame > 0, beat === this.last);
        this.pager.show(beat >= 1, beat < this.last);
    }
}

void (async () => {
    const root = document.getElementById("counterexample");
    if (!root) return;
    await labLoad(["lab.css", "dom", "pace", "shapes", "lettering", "stage", "run", "exhibit", "topics/raft-story", "topics/raft-outline", "topics/raft", "generated/counterexample"]);
    const player = new LabCounterexample(root, Reflect.get(globalThis, "labCounterexample"));
    const seen = new IntersectionObserver((entries) => {
        if (!entries.some(({ intersectionRatio }) => intersectionRatio >= 0.6)) return;
        seen.disconnect();
        if (!player.frame && player.beat === 0) player.play();
    }, { threshold: 0.6 });
    seen.observe(player.exhibit.element);
})();
