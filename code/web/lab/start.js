// @ts-check
// The first screen of the notebook: a run that plays once by itself, and that the reader then controls.

/** The fates of the packets in the initial run, which loses the reply: `-` arrives, `x` is lost. */
const START_FATES = "-x--";

class LabStart {
    /** @param {HTMLElement} root */
    constructor(root) {
        const part = (/** @type {string} */ name) => /** @type {any} */ (root.querySelector(name));
        this.runs = labStart;
        /** @type {HTMLElement} */
        this.place = part("div");
        this.place.tabIndex = -1;
        /** @type {HTMLElement} */
        this.says = part("output");
        /** @type {HTMLButtonElement} */
        this.player = part("button");
        /** @type {HTMLInputElement} */
        this.memory = part("input");
        /** The current run: its packets' fates, its data, and its playback time. */
        this.fates = "";
        /** @type {StartRun} */
        this.run = this.runs.plain[START_FATES];
        this.time = -1;
        /** @type {number | undefined} */
        this.frame = undefined;
        this.still = matchMedia("(prefers-reduced-motion: reduce)");
        /** Whether Back or Next has stopped the run before its end. */
        this.isHeld = false;
        this.pager = new LabPager(root, (by) => this.turn(by));
        this.pager.show(false, true);
        this.player.before(this.pager.element);
        this.player.addEventListener("click", () => (this.isHeld ? this.play(this.fates, this.time) : this.play("----")));
        // The same packets get lost again, so that the memory makes the only difference.
        this.memory.addEventListener("change", () => this.play(this.fates));
        this.show(START_FATES);
        this.tell("");
    }

    /** Returns the run in which these packets get lost, and no later one. @param {string} fates */
    find(fates) {
        const lost = fates.slice(0, fates.lastIndexOf("x") + 1);
        const runs = Object.entries(this.runs[this.memory.checked ? "once" : "plain"]);
        return runs.find(([name]) => name.startsWith(lost) && !name.includes("x", lost.length));
    }

    /** Puts a run on the stage without resetting the clock. Returns false if there is no such run. @param {string} fates */
    show(fates) {
        const found = this.find(fates);
        if (!found) return false;
        [this.fates, this.run] = found;
        const look = { height: 112, places: () => [[50, 36], [310, 36]] };
        this.stage = new LabStage(this.run.stage, ["shop", "payments"], (thing) => "packet" in thing && this.lose(thing.packet), { look });
        fill(this.place, this.stage.element);
        this.stage.at(0);
        return true;
    }

    /** Drops the packet in flight that the reader selected. @param {number} record */
    lose(record) {
        const { trips } = this.run.stage;
        const packet = trips.findIndex((trip) => trip.record === record);
        const { time } = this;
        const focused = this.place.contains(document.activeElement);
        if (packet < 0 || trips[packet].lost || time < 0) return;
        if (!this.show(`${this.fates.slice(0, packet)}x`)) return this.tell("This network loses at most three packets. Play again, and drop different ones.");
        const trip = this.run.stage.trips[packet];
        trip.stops = (time - trip.leaves) / LAB_WAY;
        this.stage?.at(time);
        if (this.isHeld) this.play(this.fates, time);
        // The packet is gone, so keyboard users continue from its place.
        if (focused) this.place.focus();
    }

    /** Returns the times at which a new sentence appears. The last is that of the result. */
    turns() {
        return [...new Set(this.run.told.map(([at]) => at)), startEnd(this.run)];
    }

    /** Goes to the next or the previous sentence, and stays there. @param {number} by */
    turn(by) {
        if (this.frame !== undefined) cancelAnimationFrame(this.frame);
        this.frame = undefined;
        this.isHeld = true;
        this.player.textContent = "▶ Play";
        this.stand(this.turns()[this.turns().findLastIndex((at) => at <= this.time) + by]);
    }

    /** Shows a moment. @param {number} time */
    stand(time) {
        const { run } = this;
        this.time = time;
        this.stage?.at(time, Infinity, this.still.matches);
        this.pager.show(time >= this.turns()[1], time < startEnd(run));
        if (time < startEnd(run)) this.tell(run.told.findLast(([at]) => at <= time)?.[1] ?? "");
        else this.end(run);
    }

    /** Plays a run. @param {string} fates @param {number} [from] */
    play(fates, from = 0) {
        if (this.frame !== undefined) cancelAnimationFrame(this.frame);
        this.show(fates);
        this.isHeld = false;
        this.stand(from);
        this.player.textContent = "↻ Restart";
        let before = performance.now();
        const move = (/** @type {number} */ now) => {
            const [run, time] = [this.run, this.time];
            const turns = this.turns();
            const [since, until = since] = turns.slice(turns.findLastIndex((at) => at <= time));
            const pace = Math.min(startPace(run, time), (until - since) / labReading(this.says.textContent));
            // The step is capped, so that a hidden window resumes where it stopped.
            this.stand(Math.min(until, time + Math.min(100, Math.max(0, now - before)) * pace));
            before = now;
            if (this.time < startEnd(run)) this.frame = requestAnimationFrame(move);
        };
        this.frame = requestAnimationFrame(move);
    }

    /** @param {StartRun} run */
    end({ charged }) {
        this.frame = undefined;
        this.isHeld = false;
        this.player.textContent = "▶ Play again";
        const lost = this.fates.includes("x");
        if (charged > 1) this.tell(`✗ The customer has paid ${["", "", "twice", "three times"][charged] ?? `${charged} times`}. Would deduplicating requests help?`, "start-bad");
        else this.tell(`✓ The customer has paid once${lost ? ", although packets were lost" : ". Play again, and drop a packet"}.`, "start-good");
    }

    /** @param {string} says @param {string} [mood] */
    tell(says, mood = "") {
        if (this.says.textContent !== says) this.says.textContent = says;
        this.says.className = mood;
    }
}

/** Returns the end time of a run, shortly after its last event. @param {StartRun} run */
function startEnd({ stage: { trips }, told }) {
    const ends = trips.map(({ leaves, ends, lost }) => (lost ? leaves + LAB_WAY : (ends ?? leaves)));
    return Math.max(...ends, ...told.map(([at]) => at)) + 2e6;
}

/**
 * Returns the playback speed in simulated nanoseconds per millisecond: slow enough to tap a packet, faster during waits.
 * @param {StartRun} run @param {number} time
 */
function startPace({ stage: { trips } }, time) {
    const flies = trips.some(({ leaves, ends, lost }) => time >= leaves && time < (lost ? leaves + LAB_WAY : (ends ?? 0)));
    return flies ? 6e3 : time % 50e6 < 20e6 ? 4e3 : 18e3;
}

void (async () => {
    const root = document.getElementById("start");
    if (!root) return;
    await new Promise((onload) => document.head.append(Object.assign(document.createElement("script"), { onload, src: `${path_to_root}lab/scripts.js` })));
    await labLoad(["lab.css", "dom", "pace", "shapes", "lettering", "stage", "generated/start-runs"]);
    const start = new LabStart(root);
    if (start.still.matches) return;
    const seen = new IntersectionObserver(([{ isIntersecting }]) => {
        if (!isIntersecting) return;
        seen.disconnect();
        // A reader may have started the run already.
        if (start.frame === undefined && start.time < 0) start.play(START_FATES);
    }, { threshold: 0.7 });
    seen.observe(root);
})();
