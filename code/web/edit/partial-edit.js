// The original files with only some passages of an edit, and the way from their lines back to the editor's.
/* global SourceChanges */
/* exported PartialEdit */

/** A line of the editor. @typedef {{ line: number, undone?: SourceHunk }} PartialOrigin */

class PartialEdit {
    /** @type {ProgramFile[]} */
    files;
    /**
     * The origin of each line of each edited tab.
     * @type {Map<string | undefined, PartialOrigin[]>}
     */
    #origins = new Map();

    /**
     * @param {ProgramFile[]} before @param {SourceEdit} edit
     * @param {SourceHunk[]} hunks those to keep
     */
    constructor(before, edit, hunks) {
        this.files = before.map((file, index) => {
            const diff = edit.diffs[index];
            if (!diff) return file;
            this.#origins.set(file.tab, PartialEdit.#originsOf(diff, edit.hunks, hunks));
            // A judge takes any other text than the original's for an edit.
            return hunks.some((hunk) => hunk.diff === diff) ? { ...file, text: SourceChanges.applied(diff, hunks) } : file;
        });
    }

    /**
     * A line comes from where its first token does.
     * @param {SourceDiff} diff @param {SourceHunk[]} all @param {SourceStep[]} kept
     */
    static #originsOf({ steps }, all, kept) {
        /** @type {PartialOrigin[]} */
        const origins = [];
        const countBreaks = (/** @type {string} */ text) => text.split("\n").length - 1;
        let row = 0;
        for (const step of steps) {
            const isKept = kept.includes(step);
            const undone = isKept ? undefined : all.find((hunk) => hunk === step);
            row += Number(isKept);
            for (const [index, { lead, text }] of (isKept ? step.added : step.removed).entries()) {
                row += countBreaks(lead);
                origins[row] ??= { line: undone?.place.line ?? step.added[index].line };
                origins[row].undone ??= undone;
                row += countBreaks(text);
            }
        }
        return origins;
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
