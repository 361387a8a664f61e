// Pairs the events of an edit's run with those of the original's, and says how the two of a pair differ.
/* global ProgramJudge */
/* exported RunPairs */

/**
 * @typedef {{ events: RunEvent[], states: RunStates }} ComparedRun
 * @typedef {{ name: string, yours: StateField, theirs: StateField, isKept: boolean[] }} FieldDifference `isKept` says for both whether the event leaves it as it was
 * @typedef {{ yours?: RunAct, theirs?: RunAct, isMoved?: boolean }} ActDifference an effect that only one side has, or one that has another content, duration or place
 *
 * @typedef {object} EventPair the same event in both runs
 * @property {RunEvent} event
 * @property {RunEvent} original
 * @property {ActDifference[]} acts
 * @property {FieldDifference[]} fields those that the event changes, and that differ afterwards
 * @property {string[]} stale the names of the fields that differed before it
 */

class RunPairs {
    /** In the order of the edit's run. @type {EventPair[]} */
    all;
    /** The pair of each event of either run that has one. @type {Map<RunEvent, EventPair>} */
    #pairs = new Map();
    #runs;
    /** Whether both report the same facts at first. A judge may add facts of its own to the edit's nodes. */
    #hasSameFacts;

    /** @param {ComparedRun} yours @param {ComparedRun} theirs */
    constructor(yours, theirs) {
        this.#runs = [yours, theirs];
        const [facts, oldFacts] = this.#runs.map(({ events }) => String(events.find(({ kind }) => kind === "Start")?.acts?.find(({ kind }) => kind === "Facts")?.content));
        this.#hasSameFacts = facts === oldFacts;
        const partners = this.#partners();
        this.all = yours.events.flatMap((event) => {
            const original = partners.get(event);
            return original ? this.#compared(event, original) : [];
        });
        for (const pair of this.all) this.#pairs.set(pair.event, pair).set(pair.original, pair);
    }

    /** @param {RunEvent} event of either run */
    of(event) {
        return this.#pairs.get(event);
    }

    /** Returns the events that call a handler. @param {ComparedRun} run */
    static handled({ events }) {
        return events.filter(({ kind }) => kind && kind in ProgramJudge.HANDLERS);
    }

    /** Returns the variant of a value, or the first word of its label. @param {string} [content] */
    static #variantOf(content = "") {
        return /^(?:(?:First|Second|Upper|Lower)\()*"?([A-Za-z_]\w*)/.exec(content)?.[1] ?? "";
    }

    /** Pairs simultaneous events, first those with the same input. The numbers of packets are no help, because one further packet shifts them all. */
    #partners() {
        const [events, originals] = this.#runs.map(RunPairs.handled);
        const occasion = (/** @type {RunEvent} */ { kind, node, from, at }) => `${kind} ${node} ${from} ${at}`;
        const likenesses = [(/** @type {RunEvent} */ event) => `${occasion(event)} ${event.content}`, occasion];
        /** @type {Map<RunEvent, RunEvent>} */
        const partners = new Map();
        for (const likeness of likenesses) {
            const taken = new Set(partners.values());
            const waiting = Map.groupBy(originals.filter((event) => !taken.has(event)), likeness);
            for (const event of events.filter((event) => !partners.has(event))) {
                const partner = waiting.get(likeness(event))?.shift();
                if (partner) partners.set(event, partner);
            }
        }
        return partners;
    }

    /** @param {RunEvent} event @param {RunEvent} original @returns {EventPair} */
    #compared(event, original) {
        const [[before, after], [oldBefore, oldAfter]] = [event, original].map((it, side) =>
            [0, 1].map((offset) => new Map(RunPairs.#fieldsOf(this.#runs[side], it, offset).map((field) => [field.name, field]))));
        const stale = [...before].filter(([name, { printed }]) => (oldBefore.get(name)?.printed ?? printed) !== printed).map(([name]) => name);
        const fields = [...after].flatMap(([name, yours]) => {
            const theirs = oldAfter.get(name);
            // A reader could not tell apart two values that are written alike.
            if (!theirs || String(yours.items) === String(theirs.items)) return [];
            const isKept = [yours.printed === before.get(name)?.printed, theirs.printed === oldBefore.get(name)?.printed];
            return isKept.every(Boolean) ? [] : [{ name, yours, theirs, isKept }];
        });
        const [own, others] = [event, original].map(({ acts = [] }) => acts.filter(({ kind }) => kind !== "Facts" || this.#hasSameFacts));
        return { event, original, acts: RunPairs.#actDifferences(own, others), fields, stale };
    }

    /** Returns the fields of an event's node before it, or with an offset of 1, after it. @param {ComparedRun} run @param {RunEvent} event @param {number} offset */
    static #fieldsOf({ states }, { records: [record], node = 0 }, offset) {
        return states.fieldsBefore(record + offset, node) ?? [];
    }

    /** Returns the places at which both have the same indications in another order. The order of other effects shows only in a crash. @param {RunAct[][]} sides */
    static #reordered(...sides) {
        const [yours, theirs] = sides.map((acts) => acts.filter(({ kind }) => kind === "Deliver"));
        const [sorted, oldSorted] = [yours, theirs].map((acts) => String(acts.map(({ content }) => content).sort()));
        const places = sorted === oldSorted ? yours.map((act, index) => ({ yours: act, theirs: theirs[index], isMoved: true })) : [];
        return places.filter((it) => it.yours.content !== it.theirs.content);
    }

    /** @param {RunAct[]} yours @param {RunAct[]} theirs @returns {ActDifference[]} */
    static #actDifferences(yours, theirs) {
        const left = new Set(theirs);
        const take = (/** @type {(act: RunAct) => boolean} */ isMeant) => {
            const found = [...left].find(isMeant);
            if (found) left.delete(found);
            return found;
        };
        const isAlike = (/** @type {RunAct} */ a, /** @type {RunAct} */ b) => a.kind === b.kind && a.to === b.to;
        const reordered = RunPairs.#reordered(yours, theirs);
        const others = yours.filter((act) => !take((other) => isAlike(act, other) && act.content === other.content && act.length === other.length));
        const isChanged = (/** @type {RunAct} */ a, /** @type {RunAct} */ b) => isAlike(a, b) && RunPairs.#variantOf(a.content) === RunPairs.#variantOf(b.content);
        const differences = others.map((act) => ({ yours: act, theirs: take((other) => isChanged(act, other)) }));
        return [...reordered, ...differences, ...[...left].map((act) => ({ yours: undefined, theirs: act }))].filter((it) => it.yours?.isShown || it.theirs?.isShown);
    }
}
