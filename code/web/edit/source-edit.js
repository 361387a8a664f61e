// The passages that a reader has changed.
/* global SourceChanges, SourcePassages */
/* exported SourceEdit */

/**
 * @typedef {object} SourceHunk lines that follow each other
 * @property {CodePlace & { last?: number }} place with its last line, unless it has only deleted lines
 * @property {string[]} removed
 * @property {string[]} added
 * @property {{ removed: string, added: string }} code the same lines without comments and strings
 * @property {SourcePassage} passage
 * @property {SourceFunction | undefined} inside
 *
 * @typedef {{ tab: string, name: string, first: number, lines: string[] }} SourceFunction `first` is the number of its first line
 */

class SourceEdit {
    /** An edit of more than this share of the lines, and of more than this many, is a design of its own. */
    static #REWRITTEN = { share: 0.5, lines: 12 };

    /** @type {SourceHunk[]} */
    hunks;
    /** The hunks, grouped into those that only make sense together. @type {SourceHunk[][]} */
    changes;
    isRewritten;

    /**
     * @param {ProgramFile[]} before @param {ProgramFile[]} after @param {(code: string) => string} masked blanks comments and strings
     * @param {number[][]} [changes] restricts the edit to these changes, each given by the indexes of its hunks
     */
    constructor(before, after, masked, changes) {
        const hunks = after.flatMap((file, index) => SourceEdit.#hunksOf(before[index].text, file, masked));
        const [old, now] = [before, after].map((files) => SourceEdit.words(files.map(({ text }) => masked(text)).join("\n")));
        const only = (/** @type {Set<string>} */ some, /** @type {Set<string>} */ others) => new Set([...some].filter((word) => !others.has(word)));
        this.changes = changes?.map((change) => change.map((index) => hunks[index])) ?? SourceChanges.of(hunks, { removed: only(old, now), added: only(now, old) });
        this.hunks = hunks.filter((hunk) => this.changes.some((change) => change.includes(hunk)));
        const edited = before.filter(({ text }, index) => text !== after[index].text);
        const count = (/** @type {string[]} */ texts) => texts.join("\n").split("\n").filter((line) => /\w/.test(line)).length;
        const [all, removed] = [edited.map(({ text }) => masked(text)), this.hunks.map(({ code }) => code.removed)].map(count);
        this.isRewritten = removed > SourceEdit.#REWRITTEN.lines && removed > SourceEdit.#REWRITTEN.share * all;
    }

    /** Returns the names in some code. @param {string} code */
    static words(code) {
        return new Set(code.match(/\b[A-Za-z_]\w*/g));
    }

    /** @param {SourceFunction} it @param {CodePlace} place */
    static #contains(it, { tab, line }) {
        return it.tab === tab && line >= it.first && line < it.first + it.lines.length;
    }

    /** @param {string} tab @param {string[]} lines without comments and strings @returns {SourceFunction[]} */
    static #functionsIn(tab, lines) {
        return lines.flatMap((line, index) => {
            const name = /\bfn\s+(\w+)/.exec(line)?.[1];
            if (!name) return [];
            let [depth, last] = [0, index];
            for (; last < lines.length - 1; last += 1) {
                depth += lines[last].split("{").length - lines[last].split("}").length;
                if (depth <= 0 && /[};]\s*$/.test(lines[last])) break;
            }
            return [{ tab, name, first: index + 1, lines: lines.slice(index, last + 1) }];
        });
    }

    /** @param {string} before @param {ProgramFile} file @param {(code: string) => string} masked @returns {SourceHunk[]} */
    static #hunksOf(before, { tab, text }, masked) {
        const [old, now, oldCode, nowCode] = [before, text, masked(before), masked(text)].map((version) => version.split("\n"));
        const functions = SourceEdit.#functionsIn(tab, nowCode);
        const chosen = (/** @type {string[]} */ lines, /** @type {number[]} */ indexes) => indexes.map((index) => lines[index]);
        return SourcePassages.between(before, text).map((passage) => {
            const place = { tab, line: passage.at + 1, last: passage.added.map((index) => index + 1).at(-1) };
            const code = { removed: chosen(oldCode, passage.removed).join("\n"), added: chosen(nowCode, passage.added).join("\n") };
            const inside = functions.findLast((candidate) => SourceEdit.#contains(candidate, place));
            return { place, removed: chosen(old, passage.removed), added: chosen(now, passage.added), code, passage, inside };
        });
    }
}
