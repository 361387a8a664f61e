// Chooses which changes of a failing edit to judge next, and says what the results so far prove. It needs no page.
/* global SourceChanges */
/* exported ChangeSearch */

/** @typedef {{ hunks: SourceHunk[], result: "fails" | "passes" | "invalid" }} ChangeTrial */

class ChangeSearch {
    /** @type {ChangeTrial[]} */
    trials = [];
    /** The fewest changes that are known to fail together. */
    changes;

    /** @param {SourceHunk[][]} changes */
    constructor(changes) {
        // A pass takes the whole search, and other numbers usually pass. The order decides only how soon the answer is known.
        const isAboutNumbers = (/** @type {SourceHunk[]} */ change) => change.every(({ code }) => code.added.replace(/[\d\s]/g, "") === code.removed.replace(/[\d\s]/g, ""));
        this.changes = changes.toSorted((a, b) => Number(isAboutNumbers(a)) - Number(isAboutNumbers(b)));
    }

    /** Returns the passages to judge next, or nothing if the search is over. @param {number} left the number of trials that may follow */
    next(left) {
        const { changes } = this;
        const suspects = changes.filter((change) => !this.#resultOf(change) && !this.#hasPassed(change));
        const share = suspects.length <= left ? 1 : Math.ceil(suspects.length / 2);
        const uncleared = changes.filter((change) => !this.#hasPassed(change));
        const candidates = [
            // The last trial is better spent on all that may still be guilty than on a part that may not compile.
            left === 1 && uncleared.length > suspects.length ? uncleared : [],
            suspects.slice(0, share),
            suspects.slice(share),
            uncleared,
            ...changes.map((change) => [change]),
            ...changes.toReversed().map((spared) => changes.filter((change) => change !== spared)),
        ];
        return candidates.find((it) => it.length > 0 && it.length < changes.length && !this.#resultOf(it.flat()))?.flat();
    }

    /** @param {ChangeTrial} trial @param {SourceHunk[]} missed the other passages in whose original lines the compiler has found errors */
    note(trial, missed) {
        this.trials.push(trial);
        const tried = this.changes.filter(([hunk]) => trial.hunks.includes(hunk));
        if (trial.result === "fails") this.changes = tried;
        if (trial.result === "invalid" && tried.length === 1) this.changes = SourceChanges.joined(this.changes, [...trial.hunks, ...missed]);
        // If one of two changes does not compile alone, it can only need the other, which may still fail by itself.
        const results = this.changes.map((change) => this.#resultOf(change));
        const isTied = results.length === 2 && results.includes("invalid") && !results.includes(undefined);
        if (isTied) this.changes = [this.changes.flat()];
    }

    /** Whether each of the failing changes has passed by itself. */
    get isCombination() {
        return this.changes.every((change) => this.#resultOf(change) === "passes");
    }

    /** @param {SourceHunk[]} hunks */
    #resultOf(hunks) {
        return this.trials.find((trial) => trial.hunks.length === hunks.length && hunks.every((hunk) => trial.hunks.includes(hunk)))?.result;
    }

    /** Returns whether a change has passed, alone or with others. @param {SourceHunk[]} change */
    #hasPassed(change) {
        return this.trials.some(({ hunks, result }) => result === "passes" && change.every((hunk) => hunks.includes(hunk)));
    }
}
