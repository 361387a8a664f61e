// Compares the edited layer with the original, event by event, for as long as the same things happen to both.
/* global ProgramJudge, SourceEdit */
/* exported RunDifferences */

/**
 * @typedef {{ events: RunEvent[], states: RunStates }} ComparedRun
 * @typedef {{ name: string, yours: StateField, theirs: StateField, isKept: boolean[] }} FieldDifference `isKept` says for both whether the event leaves it as it was
 *
 * @typedef {object} RunDifference an event that the two handle differently
 * @property {RunEvent} event
 * @property {RunEvent} original
 * @property {string[]} yours the effects that only the edit has, as the node prints them
 * @property {string[]} theirs those that only the original has
 * @property {boolean} isOrder whether these are the same effects, in another order
 * @property {FieldDifference[]} fields
 */

class RunDifferences {
    static #TIMER = /^set timer (.*) to (.*)$/;

    /** The first difference, and the first of each other kind that does not follow from it. @type {RunDifference[]} */
    all = [];
    /** What makes the runs differ everywhere, if anything does. @type {"design" | "names" | "timeouts" | undefined} */
    everywhere;
    /** Whether the same things happen to both until the end of the edit's run. */
    areParallel = true;
    #edit;

    /** @param {ComparedRun} yours @param {ComparedRun} theirs @param {SourceEdit} edit */
    constructor(yours, theirs, edit) {
        this.#edit = edit;
        const [events, originals] = [yours, theirs].map((run) => run.events.filter(({ kind }) => kind && kind in ProgramJudge.HANDLERS));
        /** The kinds of the differences so far, and the timers that both have set alike. */
        const [kinds, sameTimers] = [new Set(), new Set()];
        for (const [index, event] of events.entries()) {
            const original = originals[index];
            this.areParallel = event.input === original?.input;
            if (!this.areParallel) break;
            // Otherwise an earlier difference explains this one.
            const isFresh = event.value === original.value && this.#haveSameState([yours, event], [theirs, original]);
            const difference = { event, original, ...RunDifferences.#ofEffects(event, original), fields: this.#ofFields([yours, event], [theirs, original]) };
            const kind = String([...SourceEdit.words(`${difference.yours} ${difference.theirs} ${difference.fields.map(({ name }) => name)}`)].sort());
            const reason = this.#reason(difference, sameTimers);
            if (kind && this.all.length === 0) this.everywhere = reason;
            if (kind && !kinds.has(kind) && (this.all.length === 0 || (isFresh && !reason))) this.all.push(difference);
            kinds.add(kind);
            for (const effect of event.printedEffects ?? []) sameTimers.add(RunDifferences.#timerOf(effect));
        }
        if (edit.isRewritten) this.everywhere = "design";
    }

    /** @param {RunEvent} event @param {RunEvent} original */
    static #ofEffects({ printedEffects: yours = [] }, { printedEffects: theirs = [] }) {
        const without = (/** @type {string[]} */ all, /** @type {string[]} */ others) => {
            const left = Map.groupBy(others, String);
            return all.filter((effect) => left.get(effect)?.pop() === undefined);
        };
        const only = { yours: without(yours, theirs), theirs: without(theirs, yours), isOrder: false };
        // When a timer is set within an event makes no difference, not even to a crash.
        const [a, b] = [yours, theirs].map((all) => all.filter((effect) => !/^\w+ timer /.test(effect)));
        const first = a.findIndex((effect, index) => effect !== b[index]);
        if (only.yours.length + only.theirs.length > 0 || first < 0) return only;
        return { yours: [a[first]], theirs: [b[first]], isOrder: true };
    }

    /** Returns whether the fields that both have are equal before the event. @param {[ComparedRun, RunEvent][]} sides */
    #haveSameState(...sides) {
        const [yours, theirs] = sides.map(([{ states }, { records: [record], node = 0 }]) => states.fieldsBefore(record, node) ?? []);
        return yours.every(({ name, printed }) => this.#edit.hasNewName(printed) || (theirs.find((it) => it.name === name)?.printed ?? printed) === printed);
    }

    /** Compares the fields that both have, and that the event changes in one of them. @param {[ComparedRun, RunEvent][]} sides @returns {FieldDifference[]} */
    #ofFields(...sides) {
        const [[before, after], [oldBefore, oldAfter]] = sides.map(([{ states }, { records: [record], node = 0 }]) =>
            [record, record + 1].map((at) => new Map(states.fieldsBefore(at, node)?.map((field) => [field.name, field]))));
        return [...after].flatMap(([name, yours]) => {
            const theirs = oldAfter.get(name);
            if (!theirs || yours.printed === theirs.printed || this.#edit.hasNewName(yours.printed)) return [];
            const isKept = [yours.printed === before.get(name)?.printed, theirs.printed === oldBefore.get(name)?.printed];
            return isKept.every(Boolean) ? [] : [{ name, yours, theirs, isKept }];
        });
    }

    /** Returns the name of the timer that an effect sets, without its numbers and nodes. @param {string} effect */
    static #timerOf(effect) {
        const timer = RunDifferences.#TIMER.exec(effect)?.[1];
        return timer === undefined ? undefined : String([...SourceEdit.words(timer)]);
    }

    /** Returns why the first difference says nothing about the others, if so. @param {RunDifference} difference @param {Set<string | undefined>} sameTimers */
    #reason({ yours, theirs }, sameTimers) {
        const verbs = (/** @type {string[]} */ effects) => String(effects.map((it) => it.split(" ")[0]));
        if (yours.length === 0 || verbs(yours) !== verbs(theirs)) return undefined;
        const isExtended = yours.every((it) => /^(send|broadcast) /.test(it));
        if (this.#edit.hasNewName(String(yours)) && (isExtended || this.#edit.hasOldName(String(theirs)))) return "names";
        const timers = yours.map(RunDifferences.#timerOf);
        const areOther = timers.every((timer, index) => timer !== undefined && timer === RunDifferences.#timerOf(theirs[index]) && !sameTimers.has(timer));
        return areOther ? "timeouts" : undefined;
    }
}
