// The recorded verdicts on the edits that README and the lessons suggest. code/tests/browser/record-verdicts.mjs writes them.
// An edit is recognised by its tokens, so white space and comments do not matter.
/* global hashOfText, labLoad */
/* exported RecordedEdit */

class RecordedEdit {
    /** A comment, or a token. Operators that touch count as one, so that `= =` differs from `==`. */
    static #TOKEN = /\/\/.*|"(?:\\[^]|[^"\\])*"|'(?:\\.|[^'\\])'|\w+|(?:(?!\/\/)[-+*/%^!&|<>=:.])+|\S/g;

    /** The line of each token, from 1. @type {number[]} */
    #lines = [];

    /** @param {string} code the joined files @param {number[]} chosen the indexes of the placements */
    constructor(code, chosen) {
        const tokens = [];
        let [line, counted] = [1, 0];
        for (const { 0: token, index } of code.matchAll(RecordedEdit.#TOKEN)) {
            if (token.startsWith("//")) continue;
            line += code.slice(counted, index).split("\n").length - 1;
            counted = index;
            this.#lines.push(line);
            tokens.push(token);
        }
        /** The end of the name of its recording. */
        this.key = hashOfText(`${chosen} ${tokens.join(" ")}`);
    }

    /** Returns a verdict as it is recorded: as JSON, with the first token of each line in the place of its number. @param {Verdict} verdict */
    stored(verdict) {
        return JSON.stringify(verdict, (key, value) => (key === "line" ? this.#lines.indexOf(value) : value));
    }

    /** Returns the recorded verdict on this code as a judge prints it, if it is among these. @param {string[]} names */
    async output(names) {
        const name = names.find((it) => it.endsWith(`.${this.key}`));
        if (!name) return undefined;
        await labLoad([`../bundles/${name}`]).catch(() => {});
        const packed = /** @type {{ notebook: ProgramRunner }} */ (/** @type {unknown} */ (window)).notebook.verdicts?.[this.key];
        if (!packed) return undefined;
        const bytes = new Blob([Uint8Array.from(atob(packed), (letter) => letter.charCodeAt(0))]);
        const json = await new Response(bytes.stream().pipeThrough(new DecompressionStream("gzip"))).text();
        return `@verdict ${JSON.stringify(JSON.parse(json, (key, value) => (key === "line" ? (this.#lines[value] ?? 0) : value)))}`;
    }
}
