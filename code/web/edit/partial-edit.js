// The original files with only some passages of an edit, and the way from their lines back to the editor's.
/* exported PartialEdit */

/** A line, with its number in the editor, and the passage that replaces it there. @typedef {{ text: string, line: number, undone?: SourceHunk }} PartialRow */

class PartialEdit {
    /** @type {ProgramFile[]} */
    files;
    /** The rows of each tab. @type {Map<string | undefined, PartialRow[]>} */
    #origins = new Map();

    /** @param {ProgramFile[]} before @param {ProgramFile[]} after @param {SourceEdit} edit @param {SourceHunk[]} hunks those to keep */
    constructor(before, after, edit, hunks) {
        this.files = after.map((file, number) => {
            const isOwn = (/** @type {SourceHunk} */ { place }) => place.tab === file.tab;
            const undone = edit.hunks.filter((hunk) => isOwn(hunk) && !hunks.includes(hunk));
            const rows = PartialEdit.#without(undone, file.text);
            // A judge takes any other text than the original's for an edit.
            const text = hunks.some(isOwn) ? rows.map((row) => row.text).join("\n") : before[number].text;
            this.#origins.set(file.tab, hunks.some(isOwn) ? rows : PartialEdit.#originsOf(text, rows));
            return { ...file, text };
        });
    }

    /** Returns the lines of an edited text after undoing some passages. @param {SourceHunk[]} undone @param {string} edited @returns {PartialRow[]} */
    static #without(undone, edited) {
        const restored = Map.groupBy(undone, ({ passage }) => passage.at);
        const dropped = new Set(undone.flatMap(({ passage }) => passage.added));
        // A passage that was deleted at the very end has no line after it.
        return [...edited.split("\n"), ""].flatMap((text, index) => {
            const line = index + 1;
            const old = (restored.get(index) ?? []).flatMap((hunk) => hunk.removed.map((text) => ({ text, line, undone: hunk })));
            // A doc comment does not compile without its item.
            return dropped.has(index) || text.trimStart().startsWith("///") ? old : [...old, { text, line }];
        });
    }

    /** Finds the lines of the original among rows that have the same code, but perhaps other comments. @param {string} original @param {PartialRow[]} rows */
    static #originsOf(original, rows) {
        const hasCode = (/** @type {string} */ text) => !/^\s*(\/\/|$)/.test(text);
        const withCode = rows.filter(({ text }) => hasCode(text));
        let next = 0;
        return original.split("\n").map((text) => withCode[hasCode(text) ? next++ : next]);
    }

    /** Returns the passages that are left out at these places. @param {CodePlace[]} places */
    undoneAt(places) {
        return places.flatMap((place) => this.#originOf(place)?.undone ?? []);
    }

    /** Returns a verdict on these files with the lines of the editor. @param {Verdict} verdict @returns {Verdict} */
    inEditor(verdict) {
        const moved = (/** @type {CodePlace} */ place) => ({ ...place, line: this.#originOf(place)?.line ?? place.line });
        const { places, run } = verdict;
        /** @type {JudgedRun["effects"]} */
        const effects = run?.effects?.map(([event, text, place]) => [event, text, place && moved(place)]);
        return { ...verdict, places: places?.map(moved), run: run && { ...run, effects } };
    }

    /** @param {CodePlace} place */
    #originOf({ tab, line }) {
        return this.#origins.get(tab)?.[line - 1];
    }
}
