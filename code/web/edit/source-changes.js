// Groups the hunks of an edit into changes: those that are incomplete without each other.
/* global SourcePassages */
/* exported SourceChanges */

class SourceChanges {
    /** The kind of the token that each kind of node declares. @type {Record<string, string>} */
    static #DECLARES = {
        FunctionItem: "BoundIdentifier", ConstItem: "BoundIdentifier", StaticItem: "BoundIdentifier", ModItem: "BoundIdentifier",
        StructItem: "TypeIdentifier", EnumItem: "TypeIdentifier", TypeItem: "TypeIdentifier", TraitItem: "TypeIdentifier",
        FieldDeclaration: "FieldIdentifier", EnumVariant: "Identifier", MacroDefinition: "Identifier",
    };
    /** The nodes with whose end a variable goes out of scope. */
    static #SCOPES = ["Block", "ClosureExpression", "MatchArm", "IfExpression", "WhileExpression", "ForExpression", "FunctionItem"];
    static #SIDES = /** @type {const} */ ([
        { side: "removed", version: "old", otherSide: "added", otherVersion: "now" },
        { side: "added", version: "now", otherSide: "removed", otherVersion: "old" },
    ]);

    /** @param {SourceHunk[]} hunks @returns {SourceHunk[][]} */
    static of(hunks) {
        let changes = hunks.map((hunk) => [hunk]);
        const ties = hunks.flatMap((hunk) => [
            ...SourceChanges.#byItems(hunk, hunks), ...SourceChanges.#byVariables(hunk, hunks), SourceChanges.#byMove(hunk, hunks), SourceChanges.#byNewBlock(hunk, hunks),
        ]);
        for (const tied of ties) changes = SourceChanges.joined(changes, tied);
        return SourceChanges.#completed(changes);
    }

    /** Joins all changes that have one of these passages, in the place of the first. @param {SourceHunk[][]} changes @param {SourceHunk[]} tied */
    static joined(changes, tied) {
        const parts = changes.filter((change) => change.some((hunk) => tied.includes(hunk)));
        return changes.flatMap((change) => (change === parts[0] ? [parts.length > 1 ? parts.flat() : change] : parts.includes(change) ? [] : [change]));
    }

    /**
     * Returns the original file with only these hunks, each on a new line.
     * @param {SourceDiff} diff @param {SourceStep[]} hunks
     */
    static applied({ steps }, hunks) {
        const write = (/** @type {SourceToken[]} */ tokens) => tokens.map(({ lead, text }) => lead + text).join("");
        return steps.map((step) => (hunks.includes(step) ? `\n${write(step.added)}` : write(step.removed))).join("");
    }

    /**
     * Joins changes until each parses alone, as an opening brace does only with its closing one.
     * @param {SourceHunk[][]} changes
     */
    static #completed(changes) {
        let broken = changes.filter((change) => changes.length > 1 && !SourceChanges.#parses(change));
        while (broken.length > 0 && changes.length > 1) {
            const [change, nextBroken] = broken;
            const previous = changes[changes.indexOf(change) - 1];
            // A statement after the last expression of a block needs the new semicolon before it.
            const needsPrevious = previous && SourceChanges.#parses([...previous, ...change]);
            const partner = needsPrevious ? previous : nextBroken ?? previous ?? changes[1];
            changes = SourceChanges.joined(changes, [...change, ...partner]);
            const joined = changes.filter((other) => other.includes(change[0]) && !SourceChanges.#parses(other));
            broken = [...joined, ...broken.filter((other) => changes.includes(other))];
        }
        return changes;
    }

    /**
     * The grammar lacks a little of Rust, such as the pattern `1..`, so only further errors count.
     * @param {SourceHunk[]} hunks
     */
    static #parses(hunks) {
        return [...new Set(hunks.map(({ diff }) => diff))].every((diff) => {
            const errors = SourcePassages.countErrors(SourceChanges.applied(diff, hunks));
            return errors === 0 || errors <= Math.max(SourcePassages.countErrors(diff.old.text), SourcePassages.countErrors(diff.now.text));
        });
    }

    /**
     * Returns the users of each item, field or variant that a hunk introduces or removes.
     * @param {SourceHunk} hunk @param {SourceHunk[]} hunks
     */
    static #byItems(hunk, hunks) {
        const has = (/** @type {SourceToken[]} */ tokens, /** @type {SourceToken} */ name) => tokens.some((token) => SourceChanges.#mentions(token, name));
        return SourceChanges.#SIDES.flatMap(({ side, otherVersion }) => {
            const names = hunk[side].filter((token) => SourceChanges.#isItem(token) && !has(hunk.diff[otherVersion].tokens, token));
            return names.map((name) => hunks.filter((other) => has(other[side], name)));
        });
    }

    /**
     * Returns the users of each variable that a hunk introduces or removes.
     * @param {SourceHunk} hunk @param {SourceHunk[]} hunks
     */
    static #byVariables(hunk, hunks) {
        return SourceChanges.#SIDES.flatMap(({ side, version, otherSide }) => hunk[side].filter(SourceChanges.#isVariable).flatMap((variable) => {
            const isNamesake = (/** @type {SourceToken} */ token) => token.text === variable.text && SourceChanges.#isVariable(token);
            // The later hunks also compile without a variable that only shadows another.
            const shadows = hunk.diff[version].tokens.some((token) => isNamesake(token) && SourceChanges.#refersTo(variable, token));
            if (shadows || hunk[otherSide].some(isNamesake)) return [];
            return [[hunk, ...hunks.filter((other) => other.diff === hunk.diff && other[side].some((token) => SourceChanges.#refersTo(token, variable)))]];
        }));
    }

    /**
     * Returns a hunk with those to which its code has moved within its function. The code may
     * be reworded there, so it is enough that the fields and methods that it loses turn up.
     * @param {SourceHunk} hunk @param {SourceHunk[]} hunks
     */
    static #byMove(hunk, hunks) {
        const [code, lost] = [SourcePassages.code(hunk.removed), SourceChanges.#membersOnlyIn(hunk.removed, hunk.added)];
        const isCopy = (/** @type {SourceHunk} */ { added }) => code && SourcePassages.code(added) === code;
        const isVersion = (/** @type {SourceHunk} */ { removed, added }) => lost.length > 0 && lost.every((name) => SourceChanges.#membersOnlyIn(added, removed).includes(name));
        return [hunk, ...hunks.filter((other) => other.diff === hunk.diff && other.inside === hunk.inside && (isCopy(other) || isVersion(other)))];
    }

    /**
     * Returns a hunk that opens a new block with the code that is rewritten inside, which may be
     * right only under the block's condition.
     * @param {SourceHunk} hunk @param {SourceHunk[]} hunks
     */
    static #byNewBlock(hunk, hunks) {
        const last = hunk.added.at(-1);
        const block = hunk.removed.length === 0 && last?.text === "{" ? last.node?.parent : undefined;
        if (!block) return [];
        const isInside = (/** @type {SourceToken} */ { from }) => from > block.from && from < block.to;
        return [hunk, ...hunks.filter(({ diff, removed, added }) => diff === hunk.diff && removed.length > 0 && added.some(isInside))];
    }

    /** Returns the fields and methods that some tokens name, and the others do not. @param {SourceToken[]} tokens @param {SourceToken[]} others */
    static #membersOnlyIn(tokens, others) {
        return tokens.filter(({ node, text }) => node?.name === "FieldIdentifier" && !others.some((other) => other.text === text)).map(({ text }) => text);
    }

    /** @param {SourceToken} token */
    static #isItem(token) {
        const kind = SourcePassages.enclosing(token, ["UseDeclaration"]) ? "BoundIdentifier" : SourceChanges.#DECLARES[token.node?.parent?.name ?? ""];
        return kind !== undefined && token.node?.name === kind;
    }

    /**
     * In a pattern, only its capital distinguishes `None` from a new variable.
     * @param {SourceToken} token
     */
    static #isVariable(token) {
        return token.node?.name === "BoundIdentifier" && token.text === token.text.toLowerCase() && !SourceChanges.#isItem(token);
    }

    /** @param {SourceToken} token @param {SourceToken} variable */
    static #refersTo(token, variable) {
        if (token.node?.name === "FieldIdentifier" || !SourceChanges.#mentions(token, variable)) return false;
        return token.from > variable.from && token.from < (SourcePassages.enclosing(variable, SourceChanges.#SCOPES)?.to ?? 0);
    }

    /**
     * A format string can have the name, too.
     * @param {SourceToken} token @param {SourceToken} name
     */
    static #mentions({ text }, name) {
        return text === name.text || text.includes(`{${name.text}}`) || text.includes(`{${name.text}:`);
    }
}
