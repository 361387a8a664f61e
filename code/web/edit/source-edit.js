// Finds what a reader has changed, by pairing the passages of the edit with the original's.
/* global SourceChanges, SourcePassages */
/* exported SourceEdit */

/**
 * @typedef {{ removed: SourceToken[], added: SourceToken[] }} SourceStep a stretch of both versions
 * @typedef {{ old: SourcePassages, now: SourcePassages, steps: SourceStep[] }} SourceDiff
 *
 * A hunk is a step whose sides differ. Its place has a last line, unless it is a deletion.
 * A deletion from within a line has the tokens `around` it.
 * @typedef {SourceStep & { diff: SourceDiff, place: CodePlace & { last?: number }, inside?: string, around?: SourceToken[] }} SourceHunk
 */

class SourceEdit {
    /** An edit of more than this share of the lines, and of more than this many, is a design of its own. */
    static #REWRITTEN = { share: 0.5, lines: 12 };
    /** The likeness from which a passage counts as a version of another. */
    static #ALIKE = 0.5;
    /** An unchanged passage outweighs two pairs that are merely alike. */
    static #UNCHANGED = 2;

    /** The comparison of each file, if it is edited. @type {(SourceDiff | undefined)[]} */
    diffs;
    /** @type {SourceHunk[]} */
    hunks;
    isRewritten;
    /** @type {SourceHunk[][] | undefined} */
    #changes;

    /**
     * @param {ProgramFile[]} before @param {ProgramFile[]} after
     * @param {number[][]} [changes] restricts the edit to these changes, each given by the indexes of its hunks
     */
    constructor(before, after, changes) {
        this.diffs = after.map(({ text }, index) => (text === before[index].text ? undefined : SourceEdit.#compare(before[index].text, text)));
        const hunks = this.diffs.flatMap((diff, index) => (diff ? SourceEdit.#hunksOf(diff, after[index].tab) : []));
        this.#changes = changes?.map((change) => change.map((index) => hunks[index]));
        this.hunks = hunks.filter((_, index) => changes?.flat().includes(index) ?? true);
        const all = SourceEdit.#countLines(this.diffs.map((diff) => diff?.old.tokens ?? []));
        const removed = SourceEdit.#countLines(this.hunks.map((hunk) => hunk.removed));
        this.isRewritten = removed > SourceEdit.#REWRITTEN.lines && removed > SourceEdit.#REWRITTEN.share * all;
    }

    /** The hunks, grouped into those that need each other. Each costs a parse, so this is lazy. */
    get changes() {
        return (this.#changes ??= this.isRewritten ? [this.hunks] : SourceChanges.of(this.hunks));
    }

    /** Counts the lines that have a name. @param {SourceToken[][]} stretches */
    static #countLines(stretches) {
        const linesOf = (/** @type {SourceToken[]} */ tokens) => new Set(tokens.filter(({ node }) => node?.name.endsWith("Identifier")).map(({ line }) => line));
        return stretches.reduce((sum, tokens) => sum + linesOf(tokens).size, 0);
    }

    /** @param {SourceDiff} diff @param {string} tab @returns {SourceHunk[]} */
    static #hunksOf(diff, tab) {
        const changed = diff.steps.filter(({ removed, added }) => SourcePassages.code(removed) !== SourcePassages.code(added));
        return changed.map((step) => {
            const { removed, added } = step;
            if (added.length === 0) return Object.assign(step, { diff, inside: diff.old.functionOf(removed[0]) }, SourceEdit.#gapOf(diff, step, tab));
            const place = { tab, line: added[0].line, last: added.at(-1)?.line };
            return Object.assign(step, { diff, place, inside: added.map((token) => diff.now.functionOf(token)).find(Boolean) });
        }).sort((a, b) => a.place.line - b.place.line);
    }

    /**
     * Locates a deletion: where its code is commented out, or else after the gap.
     * @param {SourceDiff} diff @param {SourceStep} step @param {string} tab
     */
    static #gapOf({ now, steps }, step, tab) {
        const isPair = (/** @type {SourceStep} */ { removed, added }) => removed.length > 0 && added.length > 0;
        const previous = steps.slice(0, steps.indexOf(step)).findLast(isPair)?.added.at(-1);
        const next = steps.slice(steps.indexOf(step)).find(isPair)?.added[0];
        const [from, to] = [previous?.from ?? 0, next?.from ?? now.text.length];
        const [first, ...rest] = step.removed.filter(({ line }) => line === step.removed[0].line);
        const comment = now.text.slice(from + 1, to).indexOf(first.text + rest.map(({ lead, text }) => lead + text).join(""));
        const line = comment >= 0 ? now.lineAt(from + 1 + comment).number : Math.min(now.lineAt(from).number + 1, now.lineAt(to).number);
        return { place: { tab, line }, around: previous && previous.line === next?.line ? [previous, next] : [] };
    }

    /** @param {string} before @param {string} after @returns {SourceDiff} */
    static #compare(before, after) {
        const [old, now] = [new SourcePassages(before), new SourcePassages(after)];
        const steps = [];
        let [doneOld, done] = [0, 0];
        for (const [i, j] of SourceEdit.#pairs(old.all, now.all, (i, j) => SourceEdit.#weight(old.all[i], now.all[j]))) {
            steps.push(...SourceEdit.#unpaired(old.all.slice(doneOld, i), now.all.slice(done, j)), ...SourceEdit.#byLines(old.all[i].tokens, now.all[j].tokens));
            [doneOld, done] = [i + 1, j + 1];
        }
        return { old, now, steps: [...steps, ...SourceEdit.#unpaired(old.all.slice(doneOld), now.all.slice(done))] };
    }

    /**
     * Returns the pairs of indexes that keep the order of both lists and have the greatest total
     * weight.
     * @param {unknown[]} old @param {unknown[]} now @param {(i: number, j: number) => number}
     * weight
     */
    static #pairs(old, now, weight) {
        const best = Array.from({ length: old.length + 1 }, () => new Float64Array(now.length + 1));
        for (let i = old.length - 1; i >= 0; i -= 1) {
            for (let j = now.length - 1; j >= 0; j -= 1) best[i][j] = Math.max(best[i + 1][j], best[i][j + 1], best[i + 1][j + 1] + weight(i, j));
        }
        const pairs = [];
        for (let [i, j] = [0, 0]; best[i][j] > 0;) {
            if (best[i][j] === best[i + 1][j]) i += 1;
            else if (best[i][j] === best[i][j + 1]) j += 1;
            else pairs.push([i++, j++]);
        }
        return pairs;
    }

    /** @param {SourcePassage} one @param {SourcePassage} other */
    static #weight(one, other) {
        const hasSameRole = one.list === other.list && one.opens === other.opens && one.closes === other.closes && one.isPrint === other.isPrint;
        const likeness = hasSameRole ? SourceEdit.#likeness(one, other) : 0;
        if (likeness < SourceEdit.#ALIKE) return 0;
        // Of equal passages, such as closing braces, the one in the same block wins.
        const context = one.head && other.head ? SourceEdit.#likeness(one.head, other.head) : 1;
        const isUnchanged = likeness === 1 && SourcePassages.code(one.tokens) === SourcePassages.code(other.tokens);
        return (isUnchanged ? SourceEdit.#UNCHANGED : likeness ** 2) * (1 + context);
    }

    /**
     * Returns the mean share of its words that each passage has in common with the other.
     * @param {SourcePassage} one @param {SourcePassage} other
     */
    static #likeness(one, other) {
        let shared = 0;
        for (const word of one.words) shared += Number(other.words.has(word));
        return (shared / one.words.size + shared / other.words.size) / 2;
    }

    /**
     * Cuts two versions of a passage wherever both begin a line.
     * @param {SourceToken[]} old @param {SourceToken[]} now @returns {SourceStep[]}
     */
    static #byLines(old, now) {
        const isSame = (/** @type {number} */ i, /** @type {number} */ j) => Number(old[i]?.text === now[j]?.text);
        // Of equal tokens, the one with the same neighbours wins.
        const pairs = SourceEdit.#pairs(old, now, (i, j) => isSame(i, j) * (1 + isSame(i - 1, j - 1) + isSame(i + 1, j + 1)));
        const bounds = pairs.flatMap(([i, j]) => [[i, j], [i + 1, j + 1]]);
        const cuts = [[0, 0], ...bounds.filter(([i, j]) => old[i]?.lead.includes("\n") && now[j]?.lead.includes("\n"))];
        return cuts.map(([i, j], place) => ({ removed: old.slice(i, cuts[place + 1]?.[0]), added: now.slice(j, cuts[place + 1]?.[1]) }));
    }

    /**
     * Returns the steps for passages that resemble no other.
     * @param {SourcePassage[]} old @param {SourcePassage[]} now @returns {SourceStep[]}
     */
    static #unpaired(old, now) {
        const removed = SourceEdit.#statements(old).map(({ tokens }) => tokens);
        const statements = SourceEdit.#statements(now);
        // A print replaces nothing. Only the first statements between prints replace the old ones.
        const start = Math.max(0, statements.findIndex(({ isPrint }) => !isPrint));
        const end = [...statements, { isPrint: true }].findIndex(({ isPrint }, place) => place >= start && isPrint);
        const added = statements.map(({ tokens }) => tokens);
        const [above, inPlace, below] = [added.slice(0, start), added.slice(start, end), added.slice(end)];
        return [...SourceEdit.#replaced([], above), ...SourceEdit.#replaced(removed, inPlace), ...SourceEdit.#replaced([], below)];
    }

    /** @param {SourceToken[][]} removed @param {SourceToken[][]} added @returns {SourceStep[]} */
    static #replaced(removed, added) {
        if (removed.length === added.length) return removed.map((tokens, place) => ({ removed: tokens, added: added[place] }));
        if (removed.length > 0 && added.length > 0) return [{ removed: removed.flat(), added: added.flat() }];
        return [...removed.map((tokens) => ({ removed: tokens, added: [] })), ...added.map((tokens) => ({ removed: [], added: tokens }))];
    }

    /**
     * Joins the passages of each statement that is whole among these.
     * @param {SourcePassage[]} passages
     */
    static #statements(passages) {
        /** @type {SourcePassage[]} */
        const joined = [];
        for (const passage of passages) {
            const isElse = passage.list === "IfExpression";
            const start = joined.findLastIndex(({ opens }) => isElse || (passage.closes && opens));
            const parts = [...(start < 0 ? [] : joined.splice(start)), passage];
            joined.push({ ...passage, tokens: parts.flatMap(({ tokens }) => tokens) });
        }
        return joined;
    }
}
