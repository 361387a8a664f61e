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
    #edit;
    /** Whether both report the same facts at first. A judge may add facts of its own to the edit's nodes. */
    #hasSameFacts;

    /** @param {ComparedRun} yours @param {ComparedRun} theirs @param {SourceEdit} edit */
    constructor(yours, theirs, edit) {
        this.#runs = [yours, theirs];
        this.#edit = edit;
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

    /** Returns whether the same happens in both runs, for as long as the edit's is recorded. */
    get areParallel() {
        const isPaired = (/** @type {RunEvent} */ event) => this.of(event)?.original.at === event.at;
        return RunPairs.handled(this.#runs[0]).every(isPaired);
    }

    /** Returns the events that call a handler. @param {ComparedRun} run */
    static handled({ events }) {
        return events.filter(({ kind }) => kind && kind in ProgramJudge.HANDLERS);
    }

    /** Returns the variant of a value, or the first word of its label. @param {string} [content] */
    static variantOf(content = "") {
        return /^(?:(?:First|Second|Upper|Lower)\()*"?([A-Za-z_]\w*)/.exec(content)?.[1] ?? "";
    }

    /** Pairs events by ever weaker likeness. The numbers of packets are no help, because one further packet shifts them all. */
    #partners() {
        const [events, originals] = this.#runs.map(RunPairs.handled);
        const occasion = (/** @type {RunEvent} */ { kind, node, from }) => `${kind} ${node} ${from}`;
        /** @type {((event: RunEvent, run: ComparedRun) => string)[]} */
        const likenesses = [
            (event) => `${occasion(event)} ${event.at} ${event.content}`,
            (event) => `${occasion(event)} ${event.at} ${this.#kindOf(event.content)}`,
            // After a change of timing, the same still happens, only at another time.
            (event, run) => `${occasion(event)} ${event.content} ${this.#fieldsOf(run, event, 0).map(({ printed }) => printed)}`,
        ];
        /** @type {Map<RunEvent, RunEvent>} */
        const partners = new Map();
        for (const likeness of likenesses) {
            const taken = new Set(partners.values());
            const waiting = Map.groupBy(originals.filter((event) => !taken.has(event)), (event) => likeness(event, this.#runs[1]));
            for (const event of events.filter((event) => !partners.has(event))) {
                const partner = waiting.get(likeness(event, this.#runs[0]))?.shift();
                if (partner) partners.set(event, partner);
            }
        }
        return partners;
    }

    /** Variants that the edit has renamed count as one kind. @param {string} [content] */
    #kindOf(content) {
        const variant = RunPairs.variantOf(content);
        return this.#edit.isRenamed(variant) ? "renamed" : variant;
    }

    /** @param {RunEvent} event @param {RunEvent} original @returns {EventPair} */
    #compared(event, original) {
        const [[before, after], [oldBefore, oldAfter]] = [event, original].map((it, side) =>
            [0, 1].map((offset) => new Map(this.#fieldsOf(this.#runs[side], it, offset).map((field) => [field.name, field]))));
        const stale = [...before].filter(([name, { printed }]) => (oldBefore.get(name)?.printed ?? printed) !== printed).map(([name]) => name);
        const fields = [...after].flatMap(([name, yours]) => {
            const theirs = oldAfter.get(name);
            // A reader could not tell apart two values that are written alike.
            if (!theirs || String(yours.items) === String(theirs.items)) return [];
            const isKept = [yours.printed === before.get(name)?.printed, theirs.printed === oldBefore.get(name)?.printed];
            return isKept.every(Boolean) ? [] : [{ name, yours, theirs, isKept }];
        });
        // At another time, a clock shows something else, so contents and fields may differ without the edit.
        const isSimultaneous = event.at === original.at;
        const [own, others] = [event, original].map(({ acts = [] }) => acts.filter(({ kind }) => kind !== "Facts" || this.#hasSameFacts));
        const acts = this.#actDifferences(own, others).filter(({ yours, theirs, isMoved }) => isSimultaneous || isMoved || !yours || !theirs);
        return { event, original, acts, fields: isSimultaneous ? fields : [], stale };
    }

    /** Returns the fields of an event's node before it, or with an offset of 1, after it. @param {ComparedRun} run @param {RunEvent} event @param {number} offset */
    #fieldsOf({ states }, { records: [record], node = 0 }, offset) {
        return (states.fieldsBefore(record + offset, node) ?? []).filter(({ name, printed }) => this.#isComparable(name, node) && !this.#edit.hasNewName(printed));
    }

    /** A field that only one side has, or that differs from the start, is another representation. @param {string} name @param {number} node */
    #isComparable(name, node) {
        const [yours, theirs] = this.#runs.map(({ states }) => states.firstFields(node).find((field) => field.name === name));
        // A field of a variant is missing at first.
        return yours?.printed === theirs?.printed;
    }

    /** Returns the places at which both have the same indications in another order. The order of other effects shows only in a crash. @param {RunAct[][]} sides */
    static #reordered(...sides) {
        const [yours, theirs] = sides.map((acts) => acts.filter(({ kind }) => kind === "Deliver"));
        const [sorted, oldSorted] = [yours, theirs].map((acts) => String(acts.map(({ content }) => content).sort()));
        const places = sorted === oldSorted ? yours.map((act, index) => ({ yours: act, theirs: theirs[index], isMoved: true })) : [];
        return places.filter((it) => it.yours.content !== it.theirs.content);
    }

    /** @param {RunAct[]} yours @param {RunAct[]} theirs @returns {ActDifference[]} */
    #actDifferences(yours, theirs) {
        const left = new Set(theirs);
        const take = (/** @type {(act: RunAct) => boolean} */ isMeant) => {
            const found = [...left].find(isMeant);
            if (found) left.delete(found);
            return found;
        };
        const isAlike = (/** @type {RunAct} */ a, /** @type {RunAct} */ b) => a.kind === b.kind && a.to === b.to;
        const reordered = RunPairs.#reordered(yours, theirs);
        const others = yours.filter((act) => !take((other) => isAlike(act, other) && act.content === other.content && act.length === other.length));
        const isChanged = (/** @type {RunAct} */ a, /** @type {RunAct} */ b) => isAlike(a, b) && this.#kindOf(a.content) === this.#kindOf(b.content);
        const differences = others.map((act) => ({ yours: act, theirs: take((other) => isChanged(act, other)) }));
        return [...reordered, ...differences, ...[...left].map((act) => ({ yours: undefined, theirs: act }))].filter((it) => it.yours?.isShown || it.theirs?.isShown);
    }
}
