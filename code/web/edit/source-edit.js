// The passages that a reader has changed.
/* global CodeEditor, SourceChanges */
/* exported SourceEdit */

/**
 * @typedef {object} SourceHunk lines that follow each other
 * @property {CodePlace} place
 * @property {string[]} removed
 * @property {string[]} added
 * @property {{ removed: string, added: string }} code the same lines without comments and strings
 * @property {number[]} range the indexes at which its lines begin and end in the original, and then in the edit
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
    /** For each file, the ranges of its hunks and of its changed comments and prints. @type {number[][][]} */
    ranges;
    isRewritten;

    /**
     * @param {ProgramFile[]} before @param {ProgramFile[]} after @param {(code: string) => string} masked blanks comments and strings
     * @param {number[][]} [changes] restricts the edit to these changes, each given by the indexes of its hunks
     */
    constructor(before, after, masked, changes) {
        this.ranges = after.map(({ text }, index) => SourceEdit.#rangesOf(before[index].text, text));
        const hunks = after.flatMap((file, index) => SourceEdit.#hunksOf(before[index].text, file, this.ranges[index], masked));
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

    /** Returns what a line does: its text without its comment and its blanks, and nothing if it only prints. @param {string} line */
    static #code(line) {
        return line.replace(/\/\/.*|^\s*(?:e?print(?:ln)?|dbg)!\(.*\);\s*$|\s/g, "");
    }

    /** @param {string} before @param {string} text */
    static #rangesOf(before, text) {
        // With a letter for each line, the editor's comparison of texts compares lines. The padding keeps it from joining changes.
        const width = 6;
        const letters = new Map();
        const [old, now] = [before, text].map((it) => it.split("\n"));
        const letter = (/** @type {string} */ line) => letters.get(line) ?? letters.set(line, String.fromCharCode(0x4e00 + letters.size)).get(line);
        const [a, b] = [old, now].map((lines) => lines.map((line) => `${letter(SourceEdit.#code(line))}\n`.padEnd(width)).join(""));
        /** @type {number[][]} */
        const ranges = [];
        CodeEditor.changesBetween(a, b).iterChanges((/** @type {number[]} */ ...bounds) => {
            const [fromOld, toOld, from, to] = bounds.slice(0, 4).map((offset) => Math.ceil(offset / width));
            const last = ranges.at(-1);
            // A new function begins with its own first line, and not with the brace that ends the previous one.
            const shift = Number(fromOld === toOld && [now[from], now[to]].every((line) => line?.trim() === "}"));
            if (last?.[3] === from) last.splice(0, 4, last[0], toOld, last[2], to);
            else ranges.push([fromOld, toOld, from, to].map((line) => line + shift));
        });
        return ranges;
    }

    /** @param {string} before @param {ProgramFile} file @param {number[][]} ranges @param {(code: string) => string} masked @returns {SourceHunk[]} */
    static #hunksOf(before, { tab, text }, ranges, masked) {
        const [old, now, oldCode, nowCode] = [before, text, masked(before), masked(text)].map((it) => it.split("\n"));
        const functions = SourceEdit.#functionsIn(tab, nowCode);
        return ranges.flatMap((range) => {
            const [fromOld, toOld, from, to] = range;
            const code = { removed: oldCode.slice(fromOld, toOld).join("\n"), added: nowCode.slice(from, to).join("\n") };
            const [removed, added] = [old.slice(fromOld, toOld), now.slice(from, to)].map((lines) => lines.filter(SourceEdit.#code));
            const place = { tab, line: from + 1 + Math.max(0, now.slice(from, to).findIndex(SourceEdit.#code)) };
            const inside = functions.findLast((it) => SourceEdit.#contains(it, place));
            return removed.map(SourceEdit.#code).join("") === added.map(SourceEdit.#code).join("") ? [] : [{ place, removed, added, code, range, inside }];
        });
    }
}
