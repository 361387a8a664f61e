// Compares two versions of a file line by line, and cuts the differences into the smallest passages that can stand alone.
/* global editorLibraries */
/* exported SourcePassages */

/**
 * @typedef {{ index: number, tokens: string[], commented?: string[] }} CodeLine `commented` has the tokens in the comment of a line without code
 * @typedef {{ removed: CodeLine[], added: CodeLine[] }} LineChange
 *
 * @typedef {object} SourcePassage
 * @property {number[]} removed the indexes of its lines in the original
 * @property {number[]} added those in the edit
 * @property {number} at the index of the line of the edit at which it begins
 * @property {number} opens the number of brackets that it leaves open, beyond those that the original does
 */

class SourcePassages {
    static #TOKEN = /"(?:\\.|[^"\\])*"|'(?:\\.|[^'\\])'|\/\/.*|\/\*|\*\/|\w+|\S/g;
    static #OPENING = ["(", "[", "{", "/*"];
    static #CLOSING = [")", "]", "}", "*/"];
    static #PRINT = /^(e?print(ln)?|dbg) ! .* ;$/;
    /** The share of their tokens that two lines must have in common for one to count as a version of the other. */
    static #ALIKE = 0.5;
    /** The number of lines among which a line's new version is sought, which keeps the work linear. */
    static #REACH = 12;
    /** The first of the characters that stand for lines. More than 35,000 follow it before the surrogates. */
    static #FIRST_LETTER = 0x4e00;

    /** @param {string} before @param {string} after @returns {SourcePassage[]} */
    static between(before, after) {
        const [allOld, all] = [before, after].map(SourcePassages.#linesOf);
        const [old, now] = [allOld, all].map((lines) => lines.filter(({ tokens }) => tokens.length > 0));
        const passages = [];
        for (const { fromA, toA, fromB, toB } of SourcePassages.#differences(old, now)) {
            let next = (now[fromB - 1]?.index ?? -1) + 1;
            const gone = old.slice(fromA, toA);
            const aligned = SourcePassages.#aligned(gone, SourcePassages.#inPlaceOf(gone, all.slice(next, now[toB]?.index)));
            for (const { removed, added } of SourcePassages.#joined(aligned)) {
                const at = added[0]?.index ?? next;
                next = (added.at(-1)?.index ?? next - 1) + 1;
                // Other line breaks are no change.
                if (SourcePassages.#code(removed) === SourcePassages.#code(added)) continue;
                const opens = SourcePassages.#opens({ removed, added });
                passages.push({ removed: removed.map(({ index }) => index), added: added.map(({ index }) => index), at, opens });
            }
        }
        return passages;
    }

    /** @param {string} text @returns {CodeLine[]} */
    static #linesOf(text) {
        const tokensOf = (/** @type {string} */ line) => (line.match(SourcePassages.#TOKEN) ?? []).filter((token) => !token.startsWith("//"));
        return text.split("\n").map((line, index) => {
            const tokens = tokensOf(line);
            return { index, tokens, commented: tokens.length === 0 ? tokensOf(line.replace("//", "")) : undefined };
        });
    }

    /** Returns the lines that have code, or that are an old line commented out. @param {CodeLine[]} old @param {CodeLine[]} lines */
    static #inPlaceOf(old, lines) {
        const codes = new Set(old.map(({ tokens }) => tokens.join(" ")));
        return lines.filter(({ commented }) => !commented || codes.has(commented.join(" ")));
    }

    /** @param {CodeLine[]} lines */
    static #code(lines) {
        return lines.flatMap(({ tokens }) => tokens).join(" ");
    }

    /** @param {CodeLine[]} old @param {CodeLine[]} now @returns {Record<"fromA" | "toA" | "fromB" | "toB", number>[]} */
    static #differences(old, now) {
        // With a letter for each line, the editor's comparison of texts compares lines.
        const letters = new Map();
        const letterOf = (/** @type {CodeLine} */ line) => {
            const code = SourcePassages.#code([line]);
            if (!letters.has(code)) letters.set(code, String.fromCharCode(SourcePassages.#FIRST_LETTER + letters.size));
            return letters.get(code);
        };
        const [a, b] = [old, now].map((lines) => lines.map(letterOf).join(""));
        const differences = editorLibraries.diff(a, b);
        for (const [place, difference] of differences.entries()) {
            const canSlide = () => difference.toB < (differences[place + 1]?.fromB ?? now.length) && difference.fromA === difference.toA;
            // A new block begins with its own first line, and not with the brace that ends the previous one.
            while (canSlide() && now[difference.fromB].tokens[0] === "}" && b[difference.fromB] === b[difference.toB]) {
                for (const bound of ["fromA", "toA", "fromB", "toB"]) difference[bound] += 1;
            }
        }
        return differences;
    }

    /** Pairs each line with its new version. @param {CodeLine[]} old @param {CodeLine[]} now @returns {LineChange[]} */
    static #aligned(old, now) {
        const changes = [];
        let [doneOld, done] = [0, 0];
        for (const [place, line] of old.entries()) {
            const likeness = now.slice(done, done + SourcePassages.#REACH).map((other) => SourcePassages.#likeness(line, other));
            const best = Math.max(...likeness);
            if (best < SourcePassages.#ALIKE) continue;
            const partner = done + likeness.indexOf(best);
            changes.push(...SourcePassages.#unlike(old.slice(doneOld, place), now.slice(done, partner)), { removed: [line], added: [now[partner]] });
            [doneOld, done] = [place + 1, partner + 1];
        }
        return [...changes, ...SourcePassages.#unlike(old.slice(doneOld), now.slice(done))];
    }

    /** @param {CodeLine} one @param {CodeLine} other */
    static #likeness(one, other) {
        if (other.commented) return Number(other.commented.join(" ") === one.tokens.join(" "));
        if (SourcePassages.#isPrint(one) !== SourcePassages.#isPrint(other)) return 0;
        const [mine, theirs] = [one, other].map(({ tokens }) => new Set(tokens));
        const shared = [...mine].filter((token) => theirs.has(token)).length;
        return shared / Math.max(mine.size, theirs.size);
    }

    /** A print does nothing that another kind of line did, so it is never the new version of one. @param {CodeLine} line */
    static #isPrint(line) {
        return SourcePassages.#PRINT.test(SourcePassages.#code([line]));
    }

    /** Returns the changes of lines that resemble no other. @param {CodeLine[]} removed @param {CodeLine[]} added @returns {LineChange[]} */
    static #unlike(removed, added) {
        const alone = (/** @type {CodeLine[]} */ lines) => lines.map((line) => ({ removed: [], added: [line] }));
        // Only the first lines between prints can replace the old ones.
        const start = Math.max(0, added.findIndex((line) => !SourcePassages.#isPrint(line)));
        const print = added.findIndex((line, place) => place >= start && SourcePassages.#isPrint(line));
        const end = print < 0 ? added.length : print;
        return [...alone(added.slice(0, start)), ...SourcePassages.#replaced(removed, added.slice(start, end)), ...alone(added.slice(end))];
    }

    /** @param {CodeLine[]} removed @param {CodeLine[]} added @returns {LineChange[]} */
    static #replaced(removed, added) {
        if (removed.length === added.length) return removed.map((line, place) => ({ removed: [line], added: [added[place]] }));
        if (removed.length > 0 && added.length > 0) return [{ removed, added }];
        return [...removed.map((line) => ({ removed: [line], added: [] })), ...added.map((line) => ({ removed: [], added: [line] }))];
    }

    /** Joins neighbours within a statement or a new block. @param {LineChange[]} changes @returns {LineChange[]} */
    static #joined(changes) {
        let depth = 0;
        const depths = changes.map((change) => (depth += SourcePassages.#opens(change)));
        // A bracket whose partner lies beyond these lines joins none of them.
        const lastBalanced = depths.lastIndexOf(0);
        /** @type {LineChange[]} */
        const joined = [];
        for (const [place, { removed, added }] of changes.entries()) {
            const last = joined.at(-1);
            const isInBlock = depths[place - 1] !== 0 && place <= lastBalanced;
            if (last && (isInBlock || SourcePassages.#goesOn(last, { removed, added }))) {
                last.removed.push(...removed);
                last.added.push(...added);
            } else {
                joined.push({ removed: [...removed], added: [...added] });
            }
        }
        return joined;
    }

    /** Returns whether a change is incomplete without the next, because a line break has moved. @param {LineChange} change @param {LineChange} next */
    static #goesOn(change, next) {
        const [wasFinished, isFinished] = [change.removed, change.added].map((lines) => /^[;,{}]$/.test(lines.at(-1)?.tokens.at(-1) ?? ";"));
        if (wasFinished || isFinished) return wasFinished !== isFinished;
        const [old, now] = [[...change.removed, ...next.removed], [...change.added, ...next.added]].map(SourcePassages.#code);
        return old.startsWith(now) || now.startsWith(old);
    }

    /** @param {LineChange} change */
    static #opens({ removed, added }) {
        const step = (/** @type {string} */ token) => Number(SourcePassages.#OPENING.includes(token)) - Number(SourcePassages.#CLOSING.includes(token));
        const [before, after] = [removed, added].map((lines) => lines.flatMap(({ tokens }) => tokens).reduce((sum, token) => sum + step(token), 0));
        return after - before;
    }
}
