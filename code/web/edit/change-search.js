// Chooses which changes of a failing edit to judge next, and says what the results so far prove. It needs no page.
/* global SourceChanges */
/* exported ChangeSearch */

/**
 * @typedef {SourceHunk[]} SourceChange passages that compile only together
 * @typedef {{ hunks: SourceHunk[], result: "fails" | "passes" | "invalid" }} ChangeTrial
 *
 * @typedef {object} ChangeFindings
 * @property {SourceChange[][]} culprits sets of changes that have failed, and of which no smaller part is left to try
 * @property {SourceChange[]} suspects further changes that have failed together, and among which the search goes on
 * @property {SourceChange[]} rest all changes but the culprits
 */

class ChangeSearch {
    /** @type {ChangeTrial[]} */
    trials = [];
    /** All changes, in the order in which they are tried. */
    changes;

    /** @param {SourceChange[]} changes they have failed together */
    constructor(changes) {
        // A pass takes the whole search, and other numbers usually pass. The order decides only how soon the answer is known.
        const shape = (/** @type {SourceToken[]} */ tokens) => tokens.map(({ text, node }) => (["Integer", "Float"].includes(node?.name ?? "") ? 0 : text)).join(" ");
        const isAboutNumbers = (/** @type {SourceChange} */ change) => change.every(({ removed, added }) => shape(removed) === shape(added));
        this.changes = changes.toSorted((a, b) => Number(isAboutNumbers(a)) - Number(isAboutNumbers(b)));
    }

    /** @returns {ChangeFindings} */
    get findings() {
        const culprits = [];
        let rest = this.changes;
        for (;;) {
            const failing = this.#fewestFailing(rest);
            if (failing.length === 0 || this.#partOf(failing, Infinity)) return { culprits, suspects: failing, rest };
            culprits.push(failing);
            rest = rest.filter((change) => !failing.includes(change));
        }
    }

    /** The culprit without which the whole edit has passed, if there is one. */
    get soleCulprit() {
        return this.findings.culprits.find((culprit) => this.resultOf(this.#without(culprit)) === "passes");
    }

    /** The changes about which no trial has said anything: they have neither passed, nor been judged without the others. */
    get untried() {
        return this.findings.rest.filter((change) => !this.resultOf([change]) && !this.#hasPassed(change));
    }

    /** Returns the passages to judge next, or nothing if the search is over. @param {number} left the number of trials that may follow */
    next(left) {
        const { culprits, suspects, rest } = this.findings;
        if (suspects.length > 0) return this.#partOf(suspects, left)?.flat();
        if (this.soleCulprit) return undefined;
        // The rest may have a second mistake. And two culprits may be halves of one harmless change, such as a new numbering.
        const candidates = [rest, ...this.untried.map((change) => [change]), ...culprits.map((culprit) => this.#without(culprit))];
        return candidates.find((part) => part.length > 0 && !this.resultOf(part))?.flat();
    }

    /** @param {ChangeTrial} trial @param {SourceHunk[]} missed the other passages in whose original lines the compiler has found errors */
    note(trial, missed) {
        const { suspects } = this.findings;
        this.trials.push(trial);
        const tried = suspects.filter(([hunk]) => trial.hunks.includes(hunk));
        if (trial.result === "invalid" && tried.length === 1) this.#join([...trial.hunks, ...missed.filter((hunk) => suspects.flat().includes(hunk))]);
        // If one of two changes does not compile alone, it can only need the other, which may still fail by itself.
        const left = this.changes.filter(([hunk]) => suspects.flat().includes(hunk));
        const results = left.map((change) => this.resultOf([change]));
        if (results.length === 2 && results.includes("invalid") && !results.includes(undefined) && !results.includes("fails")) this.#join(left.flat());
    }

    /** Returns the result of judging exactly these changes, if that has been done. @param {SourceChange[]} changes */
    resultOf(changes) {
        if (changes.length === this.changes.length) return "fails";
        const hunks = changes.flat();
        return this.trials.find((trial) => trial.hunks.length === hunks.length && hunks.every((hunk) => trial.hunks.includes(hunk)))?.result;
    }

    /** Returns the smallest part of these changes that has failed, which may be none. @param {SourceChange[]} changes */
    #fewestFailing(changes) {
        const tried = this.trials.map(({ hunks }) => changes.filter(([hunk]) => hunks.includes(hunk)));
        const failing = [changes, ...tried].filter((part) => part.length > 0 && this.resultOf(part) === "fails");
        return failing.toSorted((a, b) => a.length - b.length)[0] ?? [];
    }

    /** Returns a part of some failing changes that has not been judged. @param {SourceChange[]} failing @param {number} left */
    #partOf(failing, left) {
        const uncleared = failing.filter((change) => !this.#hasPassed(change));
        const unknown = uncleared.filter((change) => !this.resultOf([change]));
        const share = unknown.length <= left ? 1 : Math.ceil(unknown.length / 2);
        const candidates = [
            // The last trial is better spent on all that may still be guilty than on a part that may not compile.
            left === 1 && uncleared.length > unknown.length ? uncleared : [],
            unknown.slice(0, share),
            unknown.slice(share),
            uncleared,
            ...failing.map((change) => [change]),
            ...failing.toReversed().map((spared) => failing.filter((change) => change !== spared)),
        ];
        return candidates.find((part) => part.length > 0 && part.length < failing.length && !this.resultOf(part));
    }

    /** @param {SourceChange[]} some */
    #without(some) {
        return this.changes.filter((change) => !some.includes(change));
    }

    /** @param {SourceHunk[]} hunks */
    #join(hunks) {
        this.changes = SourceChanges.joined(this.changes, hunks);
    }

    /** Returns whether a change has passed, alone or with others. @param {SourceChange} change */
    #hasPassed(change) {
        return this.trials.some(({ hunks, result }) => result === "passes" && change.every((hunk) => hunks.includes(hunk)));
    }
}
