// The way through a reported run, in Rust or in Python: the events that matter, with one row for a cut and one round of a cycle.
/* exported EventPath */

class EventPath {
    /** The number of rounds from which events count as a cycle. */
    static #ROUNDS = 3;
    /** The greatest number of events in a round. */
    static #LONGEST_ROUND = 30;

    /** Returns whether the list shows an event at first, and whether Next stops there. @param {ReportedEvent} event */
    static has({ isMain, isMarked, isFault, isDifferent }) {
        return Boolean(isMain || isMarked || isFault || isDifferent);
    }

    /** Returns the index of the next event on the path in a direction, if there is one. @param {ReportedEvent[]} events @param {number} from @param {number} by */
    static next(events, from, by) {
        let index = from + by;
        while (events[index] && !EventPath.has(events[index])) index += by;
        return events[index] ? index : undefined;
    }

    /** Takes repetitions off the path. @param {ReportedEvent[]} events @param {boolean} isStandstill whether the violation is that something never happens */
    static condense(events, isStandstill) {
        EventPath.#foldOutages(events);
        const stretches = EventPath.#stretches(events);
        for (const stretch of stretches) EventPath.#foldCycle(stretch, isStandstill && stretch === stretches.at(-1));
    }

    /** A cut or a crash loses every heartbeat. The row of a cut counts these losses, and says when it ends. @param {ReportedEvent[]} events */
    static #foldOutages(events) {
        /** The event that has blocked each link or node. @type {Map<string, ReportedEvent>} */
        const causes = new Map();
        /** @type {Map<ReportedEvent, number>} */
        const losses = new Map();
        for (const event of events) {
            // This is how shrinking takes a node out of a run.
            if (event.kind === "Crash" && event.time === "0 ms") event.says = event.says.replace(/ crashes$/, " is down from the start");
            for (const name of event.blocks ?? []) causes.set(name, event);
            const cause = causes.get(event.lostAt ?? event.heals?.[0] ?? "");
            if (!cause) continue;
            if (event.lostAt) losses.set(cause, (losses.get(cause) ?? 0) + 1);
            else if (String(event.heals?.toSorted()) === String(cause.blocks?.toSorted())) cause.says += ` until ${event.time}`;
            else continue;
            event.isFault = event.isMain = false;
            event.isRoutine = true;
        }
        for (const [cause, count] of losses) {
            // After a crash, it would seem to be about the packets that the node has just sent.
            if (cause.kind !== "Crash") cause.says += `, and so ${count === 1 ? "a packet is" : `${count} packets are`} lost`;
        }
    }

    /** Splits the nodes' events at each request and fault. @param {ReportedEvent[]} events */
    static #stretches(events) {
        /** @type {ReportedEvent[][]} */
        const stretches = [[]];
        for (const event of events.filter((it) => !it.isRoutine && !EventPath.#isIdle(it))) {
            if (event.kind === "Timeout" || event.kind === "Receive") stretches[stretches.length - 1].push(event);
            else if (event.kind !== "Lose" && event.kind !== "Duplicate") stretches.push([]);
        }
        return stretches.filter((it) => it.length > 0);
    }

    /** Returns whether a timer only sets itself again, as a follower's for heartbeats does. Its rounds are no cycle. @param {ReportedEvent} event */
    static #isIdle({ kind, changes = [], effects = [] }) {
        return kind === "Timeout" && changes.length === 0 && effects.every(({ text }) => /sets .*timer|^set_timer/.test(text));
    }

    /** Events have the same shape if they differ only in their numbers and nodes. @param {ReportedEvent} event */
    static #shape({ says, effects = [] }) {
        return [says, ...new Set(effects.map(({ text }) => text))].join().replace(/\b[A-Z]\b|\d+(\.\d+)?/g, "");
    }

    /**
     * Leaves one round of the cycle with which a stretch ends. A cycle that has nothing to do with the violation stays hidden.
     * @param {ReportedEvent[]} stretch @param {boolean} isEndless whether the run goes on like this
     */
    static #foldCycle(stretch, isEndless) {
        const shapes = new Map(stretch.map((event) => [event, EventPath.#shape(event)]));
        const counts = Map.groupBy(stretch, (event) => shapes.get(event));
        // Random timers make a round go differently now and then, so only a rare event that matters ends a cycle.
        const isNew = (/** @type {ReportedEvent} */ event) => EventPath.has(event) && (counts.get(shapes.get(event))?.length ?? 0) < EventPath.#ROUNDS;
        const end = isEndless ? stretch.length : stretch.findLastIndex((event) => !isNew(event)) + 1;
        const cycle = stretch.slice(stretch.slice(0, end).findLastIndex(isNew) + 1, end);
        // A round lasts until the same timer expires at the same node again.
        const timeouts = Map.groupBy(cycle.filter(({ kind }) => kind === "Timeout"), ({ node, says }) => `${node} ${says.replace(/\d+/g, "")}`);
        const beginnings = [...timeouts.values()].find(({ length }) => length >= EventPath.#ROUNDS);
        if (!beginnings) return;
        const [first, second] = beginnings.map((event) => cycle.indexOf(event));
        const [round, later] = [cycle.slice(first, second), cycle.slice(second)];
        if (round.length > EventPath.#LONGEST_ROUND || (!isEndless && later.filter(EventPath.has).length <= 2 * round.length)) return;
        for (const event of later) event.isMain = false;
        for (const event of round) event.isMain = true;
        const events = round.length === 1 ? "This event comes" : `A round like these ${round.length} events, from ${round[0].time} on, comes`;
        const until = isEndless ? "and no end is in sight" : `until ${cycle.at(-1)?.time}`;
        round[round.length - 1].repeats = `${events} ${beginnings.length} times in a row, ${until}.`;
    }
}
