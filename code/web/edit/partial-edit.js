// The original files with only some passages of an edit, and the way from their lines back to the editor's.
/* exported PartialEdit */

class PartialEdit {
    /** @type {ProgramFile[]} */
    files;
    /** For each line of each tab: its line in the editor, and the passage that replaces it there. @type {Map<string | undefined, { line: number, undone?: SourceHunk }[]>} */
    #origins = new Map();

    /** @param {ProgramFile[]} before @param {ProgramFile[]} after @param {SourceEdit} edit @param {SourceHunk[]} hunks those to keep */
    constructor(before, after, edit, hunks) {
        this.files = after.map((file, index) => {
            const [old, now] = [before[index], file].map(({ text }) => text.split("\n"));
            /** @type {{ text: string, line: number, undone?: SourceHunk }[]} */
            const rows = [];
            const copy = (/** @type {string[]} */ lines, /** @type {number} */ first) => rows.push(...lines.map((text, offset) => ({ text, line: first + offset + 1 })));
            let [doneOld, done] = [0, 0];
            for (const range of edit.ranges[index]) {
                const [fromOld, toOld, from, to] = range;
                const hunk = edit.hunks.find((it) => it.range === range);
                copy(old.slice(doneOld, fromOld), done);
                if (hunk && hunks.includes(hunk)) copy(now.slice(from, to), from);
                else rows.push(...old.slice(fromOld, toOld).map((text) => ({ text, line: hunk?.place.line ?? from + 1, undone: hunk })));
                [doneOld, done] = [toOld, to];
            }
            copy(old.slice(doneOld), done);
            this.#origins.set(file.tab, rows);
            return { ...file, text: rows.map(({ text }) => text).join("\n") };
        });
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
