// Lists all lines that a reader has changed, each beside the original's.
/* global make, VerdictReport */
/* exported ChangeList */

class ChangeList {
    /** The numbers of hunks, and of the lines on each side of one, that are shown without a click. */
    static #MOST = { hunks: 4, lines: 5 };

    /** Creates a row that belongs to one of the two versions. @param {"original" | "yours"} side @param {Parameters<typeof make>[2][]} content */
    static row(side, ...content) {
        return make("div", { class: "report-side", "data-side": side }, make("b", {}, side), make("div", {}, ...content));
    }

    /** @param {SourceEdit} edit @param {(place: CodePlace) => void} goTo */
    static of(edit, goTo) {
        const listings = ChangeList.passagesOf(edit).map((hunk) => ChangeList.#listing(hunk, goTo));
        const further = listings.splice(ChangeList.#MOST.hunks);
        const title = further.length === 1 ? "Your other change" : `Your ${further.length} other changes`;
        return make("div", { class: "report-changes" }, ...listings, further.length > 0 && VerdictReport.fold(title, make("div", {}, ...further)));
    }

    /**
     * Joins the passages of a change that touch each other.
     * @param {Pick<SourceEdit, "hunks" | "changes">} edit
     */
    static passagesOf({ hunks, changes }) {
        /** @type {SourceHunk[]} */
        const joined = [];
        for (const [place, hunk] of hunks.entries()) {
            const isSameChange = changes.some((change) => change.includes(hunk) && change.includes(hunks[place - 1]));
            const above = joined.at(-1)?.place;
            const touches = above && above.tab === hunk.place.tab && hunk.place.line <= (above.last ?? above.line - 1) + 1;
            const last = touches && isSameChange ? joined.pop() : undefined;
            joined.push(last ? ChangeList.#continued(last, hunk) : hunk);
        }
        return joined;
    }

    /** @param {SourceHunk} first @param {SourceHunk} next @returns {SourceHunk} */
    static #continued(first, { place, removed, added }) {
        const last = place.last ?? first.place.last;
        return { ...first, place: { ...first.place, last }, removed: [...first.removed, ...removed], added: [...first.added, ...added] };
    }

    /**
     * Returns the lines that have these tokens, each cut around them.
     * @param {SourcePassages} file @param {SourceToken[]} tokens
     */
    static #linesOf(file, tokens) {
        return [...Map.groupBy(tokens, ({ line }) => line).values()].map((own) => {
            const from = Math.min(...own.map((token) => token.from));
            const to = Math.max(...own.map((token) => token.from + token.text.length));
            const isShared = file.tokens.some((token) => token.line === own[0].line && !own.includes(token));
            return { before: file.text.slice(file.lineAt(from).from, from), own: file.text.slice(from, to), after: file.text.slice(to, file.lineAt(to).to), isShared };
        });
    }

    /** @param {SourceHunk} hunk @param {(place: CodePlace) => void} goTo */
    static #listing({ diff, place, inside, around = [], ...hunk }, goTo) {
        const [removed, added] = [ChangeList.#linesOf(diff.old, hunk.removed), ChangeList.#linesOf(diff.now, hunk.added.length > 0 ? hunk.added : around)];
        const indent = Math.min(...[...removed, ...added].map(({ before }) => before.length - before.trimStart().length));
        const code = (/** @type {typeof added} */ lines) => {
            const rows = lines.map(({ before, own, after, isShared }) => make("code", {}, before.slice(indent), isShared ? make("mark", {}, own) : own, after));
            const further = rows.length > ChangeList.#MOST.lines + 1 ? rows.splice(ChangeList.#MOST.lines) : [];
            return [...rows, further.length > 0 && VerdictReport.fold(`${further.length} more lines`, make("div", {}, ...further))];
        };
        const change = removed.length === 0 ? "added" : hunk.added.length === 0 ? "deleted" : "changed";
        return make("div", { class: "report-hunk" },
            make("div", {}, `You have ${change} `, VerdictReport.link(place, goTo), inside && ", in ", inside && make("code", {}, inside), ":"),
            removed.length > 0 && ChangeList.row("original", ...code(removed)),
            added.length > 0 && ChangeList.row("yours", ...code(added)));
    }
}
