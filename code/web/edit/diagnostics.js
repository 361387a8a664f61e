// Turns the messages of rustc and of Rust's runtime into verdicts. The Playground offers these messages only as text.
/* exported RustDiagnostics */

class RustDiagnostics {
    /** The types that a node or a message cannot contain, each with what to use instead. */
    static #UNFIT = [
        {
            type: /\bHash(Map|Set)\b/,
            advice: "In a node or a message, use `BTreeMap` or `BTreeSet` from `std::collections` instead of `HashMap` or `HashSet`. "
                + "The simulator hashes states and replays runs, but a hash table has no `Hash`, and its order differs from run to run.",
        },
        {
            type: /\bf(32|64)\b/,
            advice: "In a node or a message, use an integer instead of `f64` or `f32`, such as a number of nanoseconds or of thousandths. "
                + "The simulator compares and hashes states, but floating-point numbers have neither `Eq` nor `Hash`, because NaN differs from itself.",
        },
    ];

    /** The messages with which the runtime aborts a program. */
    static #ABORTS = [
        { message: /has overflowed its stack$/m, headline: "The program overflowed its stack. Does a function call itself without end?" },
        { message: /memory allocation of \d+ bytes failed$/m, headline: "The program ran out of memory. Does a collection grow without end?" },
    ];

    /** The labels with which rustc points from the end of a file to the bracket at fault, the most precise first. */
    static #BRACKET_LABELS = ["this delimiter might not be properly closed", "missing open", "unclosed delimiter"];

    #tabs;
    #code;

    /** @param {ProgramFile[]} files @param {(code: string) => string} masked blanks the comments and strings of some code */
    constructor(files, masked) {
        this.#tabs = files.map(({ tab }) => tab);
        this.#code = files.map(({ text }) => masked(text)).join("\n");
    }

    /** Returns the verdict on a program that did not compile. @param {string} output with the editor's tabs and lines @returns {Verdict} */
    ofCompiler(output) {
        const errors = output.split(/^(?=error\b|warning\b)/m).filter((it) => it.startsWith("error"));
        if (errors.length === 0) return { outcome: "unjudged", headline: "The compiler stopped without naming an error. It may have run out of memory.", output };
        /** @type {NonNullable<Verdict["places"]>} */
        const places = [];
        const suspects = [];
        for (const error of errors) {
            const message = error.split("\n")[0].replace(/^error(\[\w+\])?: /, "");
            // An error within a macro of the library names the reader's line further down.
            const named = Array.from(error.matchAll(/^ *(?:-->|:::) (.*)/gm), ([, text]) => this.#placeOf(text));
            const place = named.find(Boolean);
            const isNew = !places.some((it) => it.tab === place?.tab && it.line === place?.line && it.message === message);
            if (place && isNew) places.push({ ...place, message, ...RustDiagnostics.#bracketIn(error) });
            suspects.push(this.#suspectTypes(message));
        }
        // A program without nodes may use any type.
        const types = /\bLayer\b/.test(this.#code) ? suspects.join(" ") : "";
        const remarks = RustDiagnostics.#UNFIT.filter(({ type }) => type.test(types)).map(({ advice }) => advice);
        return { outcome: "invalid", headline: "The code does not compile.", remarks, places, output };
    }

    /** Returns the line of the bracket that an error suspects, if it is about one without a partner. @param {string} error */
    static #bracketIn(error) {
        if (!/^error: (this file contains an unclosed|unexpected closing) delimiter/.test(error)) return undefined;
        const quoted = error.slice(error.indexOf("\n"));
        const label = RustDiagnostics.#BRACKET_LABELS.find((words) => quoted.includes(words));
        // A label stands below the line that it is about.
        const above = label ? quoted.slice(0, quoted.lastIndexOf(label)) : "";
        const [, line] = [...above.matchAll(/^ *(\d+) +\|/gm)].at(-1) ?? [];
        return line ? { line: Number(line), column: undefined, message: "a bracket in this line or in its block has no partner" } : undefined;
    }

    /** Returns the verdict on a program that failed without giving one. @param {string} output @param {string} [reason] @returns {Verdict} */
    ofFailure(output, reason) {
        const abort = RustDiagnostics.#ABORTS.find(({ message }) => message.test(output));
        if (abort) return { outcome: "accident", headline: abort.headline, output };
        const [, where, message] = /^thread .* panicked at (.*):\n(.*)/m.exec(output) ?? [];
        if (where === undefined) {
            return { outcome: "accident", headline: reason ?? "The program exited with an error, or was killed because it used too much memory.", output };
        }
        const place = this.#placeOf(where);
        return { outcome: "accident", headline: "The program panicked.", places: place ? [{ ...place, message }] : [], output };
    }

    /** Parses a place such as `fifo.rs:12:5`, if it is in one of the tabs. @param {string} text @returns {CodePlace | undefined} */
    #placeOf(text) {
        const [, tab, line, column] = /^(.+):(\d+):(\d+)$/.exec(text) ?? [];
        return this.#tabs.includes(tab) ? { tab, line: Number(line), column: Number(column) } : undefined;
    }

    /** Returns code that names the types which an error blames for being unknown, or for lacking `Eq` or `Hash`. @param {string} message */
    #suspectTypes(message) {
        const [, unknown] = /(?:cannot find|undeclared) type `(\w+)`/.exec(message) ?? [];
        if (unknown) return unknown;
        const [, type] = /^the trait bound `(.+): (?:\w+::)*(?:Eq|Hash|Value)` is not satisfied/.exec(message) ?? [];
        if (!type) return "";
        // Without the derive, the compiler blames the reader's own type, and not the field that is in the way.
        const names = new Set(type.match(/\w+/g));
        for (const name of names) {
            for (const inner of this.#definitionOf(name).match(/\w+/g) ?? []) names.add(inner);
        }
        return [...names].join(" ");
    }

    /** Returns the reader's definition of a type, or an empty string. @param {string} name */
    #definitionOf(name) {
        const start = this.#code.search(new RegExp(`\\b(struct|enum|type)\\s+${name}\\b`));
        if (start < 0) return "";
        const rest = this.#code.slice(start);
        let depth = 0;
        for (const { 0: mark, index } of rest.matchAll(/[{}[\];]/g)) {
            if ("{[".includes(mark)) depth += 1;
            if ("}]".includes(mark)) depth -= 1;
            if (depth === 0 && mark !== "]") return rest.slice(0, index);
        }
        return rest;
    }
}
