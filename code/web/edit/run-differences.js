// Finds where one change first shows outside a node, and the earlier event in which it has altered that node's state.
/* global RunPairs */
/* exported RunDifferences */

class RunDifferences {
    /** The event that both versions begin with the same state and the same input, but handle differently. @type {EventPair | undefined} */
    origin;
    /** The first event in which a node sends or delivers something else. It may be the origin. @type {EventPair | undefined} */
    outside;

    /** @param {ComparedRun} yours @param {ComparedRun} theirs @param {boolean} isStandstill whether the violation is that something never happens */
    constructor(yours, theirs, isStandstill) {
        const runs = [yours, theirs].map(RunPairs.handled);
        const pairs = new RunPairs(yours, theirs);
        const horizon = RunDifferences.#horizon(runs, isStandstill ? [] : yours.events.filter(({ isMarked }) => isMarked));
        const isRelevant = (/** @type {RunEvent} */ { at, node }) => at <= horizon(node);
        const differing = pairs.all.filter(({ event, acts, fields }) => isRelevant(event) && acts.length + fields.length > 0);
        // Once a timer has expired in only one run, the two versions no longer get the same inputs.
        const unpaired = runs.flat().filter((event) => isRelevant(event) && !pairs.of(event) && event.acts?.some(RunDifferences.#isOutward));
        const [parting] = unpaired.toSorted((a, b) => a.at - b.at);
        const comparable = differing.filter(({ event, original }) => event.at <= (parting?.at ?? Infinity) && event.content === original.content);
        const outside = comparable.find(({ acts }) => acts.some((it) => RunDifferences.#isOutward(it.yours ?? it.theirs)));
        // A node that recovers begins with what it has stored.
        const writes = differing.filter(({ acts }) => acts.some((it) => (it.yours ?? it.theirs)?.kind === "Store")).map(({ event }) => event);
        const readsOtherWrites = (/** @type {RunEvent} */ { kind, node, end }) => kind === "Recover" && writes.some((it) => it.node === node && it.end < end);
        const fresh = comparable.filter(({ event, stale }) => stale.length === 0 && !readsOtherWrites(event));
        this.origin = outside ? fresh.findLast(({ event }) => event.node === outside.event.node && event.end <= outside.event.end)
            : fresh.findLast(({ event, acts }) => event.node === parting?.node && acts.some((it) => (it.yours ?? it.theirs)?.content === parting.content)) ?? fresh[0];
        this.outside = this.origin && outside;
    }

    /** @param {RunAct} [act] */
    static #isOutward(act) {
        return Boolean(act?.isShown) && (act?.kind === "Send" || act?.kind === "Deliver");
    }

    /**
     * Returns for each node the time of its last event that happens before the violation, in either run. Without any, all events count.
     * @param {RunEvent[][]} runs @param {RunEvent[]} violation @returns {(node?: number) => number}
     */
    static #horizon(runs, violation) {
        if (violation.length === 0) return () => Infinity;
        const horizons = runs.map((events) => {
            const latest = new Map(violation.map(({ node, at }) => [node, at]));
            for (const { node, at, from, sentAt } of events.toReversed()) {
                if (sentAt !== undefined && at <= (latest.get(node) ?? -1)) latest.set(from, Math.max(latest.get(from) ?? 0, sentAt));
            }
            return latest;
        });
        return (node) => Math.max(...horizons.map((latest) => latest.get(node) ?? -1));
    }
}
