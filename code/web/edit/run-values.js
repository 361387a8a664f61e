// Writes the values of a run for a reader who does not know Rust.
/* exported RunValues */

class RunValues {
    /** A string, a character, or a parenthesis with the `Some` before it. */
    static #TOKEN = /"(?:\\.|[^"\\])*"|'(?:\\.|[^'\\])'|\bSome\((?!None\))|[()]/g;
    /** A string, a character, a bracket or a comma. */
    static #PUNCTUATION = /"(?:\\.|[^"\\])*"|'(?:\\.|[^'\\])'|[()[\]{}⟨⟩,]/g;
    /** A string, or a value with its timestamp, whose node is a number or a letter. */
    static #STAMPED = /"(?:\\.|[^"\\])*"|\b(stamped|last writer wins) \(stamp: (?:timestamp )?\(?(\d+)(?:, (\w+)\))?, value: ([^()]*)\)/g;

    /** Rewrites the items of a field. Times count from the start of the run, so an unsigned one may look negative. @param {StateField} field */
    static ofField(field) {
        const isUnsigned = !/[-−"]/.test(field.printed);
        const signed = (/** @type {string} */ item) => (isUnsigned ? item.replace(/−([\d.]+ ms)/g, "$1 before the start") : item);
        return { ...field, items: field.items.map(RunValues.plain).map(signed) };
    }

    /** Writes `Some(x)` as `x`, and a value with a timestamp as the labels of packets do. @param {string} text */
    static plain(text) {
        /** For each open parenthesis, whether it is left out. @type {boolean[]} */
        const open = [];
        return text.replace(RunValues.#TOKEN, (token) => {
            if (token === ")") return open.pop() ? "" : token;
            if (token.endsWith("(")) open.push(token !== "(");
            return token === "Some(" ? "" : token;
        }).replace(RunValues.#STAMPED, RunValues.#dated);
    }

    /** Writes a match of `#STAMPED` as in `1 (t1C)`. The first node is not named. @param {string[]} match */
    static #dated(...[whole, type, count, node = "A", value]) {
        if (!type) return whole;
        const letter = /\d/.test(node) ? String.fromCharCode("A".charCodeAt(0) + Number(node)) : node;
        const none = type === "stamped" ? "nothing" : "removed";
        return `${value === "None" ? none : value} (t${count}${letter === "A" ? "" : letter})`;
    }

    /**
     * Returns the inner fields in which two values differ, or none if they also differ in any other way.
     * @param {string[]} texts @returns {{ name: string, values: string[] }[]}
     */
    static differingFields(...texts) {
        const [one, other] = texts.map(RunValues.#split);
        if (!one || !other || one.head !== other.head || one.parts.length !== other.parts.length) return [];
        const found = one.parts.flatMap((part, index) => {
            if (part === other.parts[index]) return [];
            const [[, key = "", value], [, otherKey = "", otherValue]] = [part, other.parts[index]].map((it) => /^(?:(\w+|'.'|"\w*"): )?([^]*)$/.exec(it) ?? []);
            const inner = key === otherKey ? RunValues.differingFields(value, otherValue) : [];
            return [inner.length === 0 && key === otherKey && /^[a-z]/.test(key) ? [{ name: key, values: [value, otherValue] }] : inner];
        });
        return found.every(({ length }) => length > 0) ? found.flat() : [];
    }

    /** Splits a value into its name with the opening bracket, and the parts within. @param {string} text */
    static #split(text) {
        const [, head, body] = /^([\w ]*[([{])([^]*)[)\]}]$/.exec(text) ?? [];
        if (!head) return undefined;
        const parts = [];
        let [depth, start] = [0, 0];
        for (const { 0: token, index } of body.matchAll(RunValues.#PUNCTUATION)) {
            depth += Number("([{⟨".includes(token)) - Number(")]}⟩".includes(token));
            if (token !== "," || depth > 0) continue;
            parts.push(body.slice(start, index).trim());
            start = index + 1;
        }
        return { head, parts: [...parts, body.slice(start).trim()] };
    }
}
