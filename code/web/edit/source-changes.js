// Groups the passages of an edit into changes. Passages belong to one change if the text shows that one is incomplete without the other.
/* global SourceEdit */
/* exported SourceChanges */

class SourceChanges {
    /** A declaration of an item, a variable, a field or a variant, or an import, with its name. */
    static #DECLARATION = /\b(?:let(?: mut)?|fn|const|static|struct|enum|type) (\w+)|^\s*(?:pub )?(\w+)(?::[^:]|,$)|^\s*([A-Z]\w*)(?:\(.*\),$| \{)|^\s*use .*\b(\w+);/gm;

    /**
     * @param {SourceHunk[]} hunks @param {{ removed: Set<string>, added: Set<string> }} names those that only the original has, and only the edit
     * @returns {SourceHunk[][]}
     */
    static of(hunks, names) {
        let changes = hunks.map((hunk) => [hunk]);
        const ties = [...SourceChanges.#byBrackets(hunks), ...hunks.flatMap((hunk) => [...SourceChanges.#tiesOf(hunk, hunks, names), ...SourceChanges.#byVariables(hunk, hunks)])];
        for (const tied of ties) changes = SourceChanges.joined(changes, tied);
        return changes;
    }

    /** Joins all changes that have one of these passages, in the place of the first. @param {SourceHunk[][]} changes @param {SourceHunk[]} tied */
    static joined(changes, tied) {
        const parts = changes.filter((change) => change.some((hunk) => tied.includes(hunk)));
        return changes.flatMap((change) => (change === parts[0] ? [parts.length > 1 ? parts.flat() : change] : parts.includes(change) ? [] : [change]));
    }

    /** Returns each passage that opens a bracket with the one that closes it. @param {SourceHunk[]} hunks */
    static #byBrackets(hunks) {
        /** @type {SourceHunk[][]} */
        const ties = [];
        let open = 0;
        for (const hunk of hunks) {
            if (hunk.passage.opens === 0) continue;
            if (open === 0) ties.push([]);
            ties.at(-1)?.push(hunk);
            open += hunk.passage.opens;
        }
        return ties;
    }

    /** For each variable that a passage declares or removes, returns the later passages of its function that use it. @param {SourceHunk} hunk @param {SourceHunk[]} hunks */
    static #byVariables(hunk, hunks) {
        const { inside, place, code } = hunk;
        if (!inside) return [];
        const declared = (/** @type {string} */ text) => Array.from(text.matchAll(/\blet (?:mut )?(\w+)/g), ([, name]) => name);
        const uses = (/** @type {string} */ text, /** @type {string} */ name) => new RegExp(`(?<![\\w.])${name}\\b`).test(text);
        const above = inside.lines.slice(0, place.line - inside.first).join("\n");
        const later = hunks.slice(hunks.indexOf(hunk) + 1).filter((other) => other.inside === inside);
        return /** @type {const} */ ([["removed", "added"], ["added", "removed"]]).flatMap(([side, otherSide]) => {
            // The later lines also compile without a variable that only shadows another.
            const names = declared(code[side]).filter((name) => !declared(code[otherSide]).includes(name) && !uses(above, name));
            return names.map((name) => [hunk, ...later.filter((other) => uses(other.code[side], name))]);
        });
    }

    /**
     * Returns the passages that use a name which this one declares or removes, and those to which its lines have moved.
     * @param {SourceHunk} hunk @param {SourceHunk[]} hunks @param {{ removed: Set<string>, added: Set<string> }} names
     */
    static #tiesOf(hunk, hunks, names) {
        const users = /** @type {const} */ (["removed", "added"]).flatMap((side) => {
            const declared = [...hunk.code[side].matchAll(SourceChanges.#DECLARATION)].map(([, ...groups]) => groups.join(""));
            return declared.filter((name) => names[side].has(name)).map((name) => hunks.filter(({ code }) => SourceEdit.words(code[side]).has(name)));
        });
        const text = (/** @type {string[]} */ lines) => lines.join("").replace(/\s/g, "");
        const isMovedTo = (/** @type {SourceHunk} */ other) => other.inside === hunk.inside && text(other.added) === text(hunk.removed);
        return hunk.removed.length > 0 ? [...users, [hunk, ...hunks.filter(isMovedTo)]] : users;
    }
}
