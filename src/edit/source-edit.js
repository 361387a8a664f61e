// The lines that a reader has changed, and which of them a handler can reach. It goes by names, and so may find too many.
/* global CodeEditor, ProgramJudge */
/* exported SourceEdit */

/**
 * @typedef {object} SourceHunk lines that follow each other
 * @property {CodePlace} place
 * @property {string[]} removed
 * @property {string[]} added
 * @property {SourceFunction | undefined} inside
 *
 * @typedef {{ tab: string, name: string, first: number, lines: string[] }} SourceFunction `first` is the number of its first line
 */

class SourceEdit {
    /** An edit of more than this share of the lines, and of more than this many, is a design of its own. */
    static #REWRITTEN = { share: 0.5, lines: 30 };
    /** The beginning of an arm of a `match`, with its variant. */
    static #ARM = /^\s*\(?(?:\w+::)+(\w+)\b(?:.*=>|[^;]*[{(]$)/;

    /** @type {SourceHunk[]} */
    hunks;
    /** Those that do more than rename something. @type {SourceHunk[]} */
    substantial;
    isRewritten;
    #functions;
    #source;
    #oldWords;
    #newWords;

    /** @param {ProgramFile[]} before @param {ProgramFile[]} after @param {(code: string) => string} masked blanks comments and strings */
    constructor(before, after, masked) {
        const wordsOf = (/** @type {ProgramFile[]} */ files) => SourceEdit.words(files.map(({ text }) => masked(text)).join("\n"));
        this.#oldWords = wordsOf(before);
        this.#newWords = wordsOf(after);
        this.#source = after.map(({ text }) => masked(text)).join("\n");
        this.#functions = after.flatMap(({ tab, text }) => SourceEdit.#functionsIn(tab, masked(text).split("\n")));
        this.hunks = after.flatMap((file, index) => this.#hunksOf(before[index].text, file));
        this.substantial = this.hunks.filter((hunk) => !this.#isRenaming(hunk));
        const edited = before.filter(({ text }, index) => text !== after[index].text);
        const [all, removed] = [edited.flatMap(({ text }) => text.split("\n")), this.hunks.flatMap((it) => it.removed)].map((lines) => lines.filter(SourceEdit.#code).length);
        this.isRewritten = removed > SourceEdit.#REWRITTEN.lines && removed > SourceEdit.#REWRITTEN.share * all;
    }

    /** Returns the names in some code or in a value, but not those in its strings. @param {string} text */
    static words(text) {
        return new Set(text.replace(/"(?:\\.|[^"\\])*"/g, "").match(/\b[A-Za-z_]\w+/g));
    }

    /** Returns whether a value has a name that the edit has introduced. @param {string} text */
    hasNewName(text) {
        return [...SourceEdit.words(text)].some((word) => this.#newWords.has(word) && !this.#oldWords.has(word));
    }

    /** Returns whether a value has a name that the edit has removed. @param {string} text */
    hasOldName(text) {
        return [...SourceEdit.words(text)].some((word) => this.#oldWords.has(word) && !this.#newWords.has(word));
    }

    /** Returns whether a name is only in one of the two versions. @param {string} name */
    isRenamed(name) {
        return this.#oldWords.has(name) !== this.#newWords.has(name);
    }

    /**
     * Returns the substantial hunks that an event can reach, the likeliest first.
     * @param {object} event
     * @param {string} event.handler @param {string} event.input its request, packet or timer
     * @param {CodePlace[]} event.places the lines of its effects @param {string} event.difference the effects and fields in which it differs
     */
    reachedBy({ handler, input, places, difference }) {
        const certain = this.#functions.filter((it) => places.some((place) => SourceEdit.#contains(it, place)));
        // A label has the words of a variant in lower case.
        const variants = new Set([...SourceEdit.words(input), /^"([a-z ]+)/.exec(input)?.[1].replace(/(?:^| )(\w?)/g, (_, first) => first.toUpperCase()) ?? ""]);
        const reached = this.#reached([...this.#functions.filter(({ name }) => name === handler), ...certain], variants);
        const used = SourceEdit.words([...reached].flatMap(([{ first, lines }, numbers]) => [...numbers].map((line) => lines[line - first])).join("\n"));
        const isReached = (/** @type {SourceHunk} */ { inside, place, added }) =>
            (inside ? reached.get(inside)?.has(place.line) : added.some((line) => used.has(/\bconst (\w+)/.exec(line)?.[1] ?? "")));
        const candidates = this.substantial.filter(isReached);
        const words = SourceEdit.words(difference);
        const score = (/** @type {SourceHunk} */ { inside, removed, added }) => {
            const shared = [...SourceEdit.words([...removed, ...added].join("\n"))].filter((word) => words.has(word));
            return Math.min(shared.length, 2) + (inside && certain.includes(inside) ? 2 : 0) + (removed.length > 0 ? 0.5 : 0);
        };
        return candidates.toSorted((a, b) => score(b) - score(a));
    }

    /** Returns whether a hunk only has newly declared names in the place of some that are gone from its function. @param {SourceHunk} hunk */
    #isRenaming({ removed, added, inside }) {
        const [old, now] = [removed, added].map((lines) => lines.map((line) => line.replace(/\/\/.*/, "")).join(" ").match(/\w+|\S/g) ?? []);
        const remaining = SourceEdit.words(inside?.lines.join("\n") ?? "");
        return old.length === now.length && old.every((token, index) => token === now[index] || (this.#isDeclared(now[index]) && !remaining.has(token)));
    }

    /** Returns whether the edit declares a name. `if` for `while`, or `min` for `max`, is new too, but no renaming. @param {string} name */
    #isDeclared(name) {
        return this.hasNewName(name) && new RegExp(`\\b(let|mut|fn|const|struct|enum|type) ${name}\\b|^\\s*(pub )?${name}(:[^:]|,$${/^[A-Z]/.test(name) ? "|\\(| \\{" : ""})`, "m").test(this.#source);
    }

    /**
     * Follows the calls from some functions. Returns the lines that can run in each: all but the handler's arms for other inputs.
     * @param {SourceFunction[]} roots @param {Set<string>} variants the names in the input
     */
    #reached(roots, variants) {
        /** @type {Map<SourceFunction, Set<number>>} */
        const reached = new Map();
        const queue = new Set(roots);
        for (const it of queue) {
            const open = Object.values(ProgramJudge.HANDLERS).includes(it.name) ? SourceEdit.#withoutOtherArms(it.lines, variants) : [...it.lines.keys()];
            reached.set(it, new Set(open.map((index) => it.first + index)));
            const called = SourceEdit.words(open.slice(1).map((index) => it.lines[index]).join("\n"));
            for (const other of this.#functions) if (called.has(other.name)) queue.add(other);
        }
        return reached;
    }

    /** Returns the indexes of the lines outside the arms for other variants. @param {string[]} lines @param {Set<string>} variants */
    static #withoutOtherArms(lines, variants) {
        const arms = lines.flatMap((line, index) => (SourceEdit.#ARM.test(line) ? [{ index, isTaken: variants.has(SourceEdit.#ARM.exec(line)?.[1] ?? "") }] : []));
        const depth = lines[arms.find(({ isTaken }) => isTaken)?.index ?? -1]?.search(/\S/);
        let isSkipped = false;
        return [...lines.keys()].filter((index) => {
            const [line, indent] = [lines[index], lines[index].search(/\S/)];
            const isCloser = indent === depth && /^\s*[})]/.test(line);
            if (indent >= 0 && indent <= (depth ?? -1) && !isCloser) isSkipped = indent === depth && arms.some((it) => it.index === index && !it.isTaken);
            return !isSkipped;
        });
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

    /** @param {string} before @param {ProgramFile} file @returns {SourceHunk[]} */
    #hunksOf(before, { tab, text }) {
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
            else ranges.push([fromOld, toOld, from + shift, to + shift]);
        });
        return ranges.flatMap(([fromOld, toOld, from, to]) => {
            const [removed, added] = [old.slice(fromOld, toOld), now.slice(from, to)].map((lines) => lines.filter(SourceEdit.#code));
            const place = { tab, line: from + 1 + Math.max(0, now.slice(from, to).findIndex(SourceEdit.#code)) };
            const inside = this.#functions.findLast((it) => SourceEdit.#contains(it, place));
            return removed.map(SourceEdit.#code).join("") === added.map(SourceEdit.#code).join("") ? [] : [{ place, removed, added, inside }];
        });
    }
}
