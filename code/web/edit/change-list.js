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

    /** Joins the passages of a change that touch each other. @param {Pick<SourceEdit, "hunks" | "changes" | "isRewritten">} edit */
    static passagesOf({ hunks, changes, isRewritten }) {
        /** @type {SourceHunk[]} */
        const joined = [];
        for (const [place, hunk] of hunks.entries()) {
            const isSameChange = isRewritten || changes.some((change) => change.includes(hunk) && change.includes(hunks[place - 1]));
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

    /** @param {SourceHunk} hunk @param {(place: CodePlace) => void} goTo */
    static #listing({ place, inside, removed, added }, goTo) {
        const indent = Math.min(...[...removed, ...added].map((line) => line.search(/\S/)));
        const code = (/** @type {string[]} */ lines) => {
            const rows = lines.map((line) => make("code", {}, line.slice(indent)));
            const further = rows.length > ChangeList.#MOST.lines + 1 ? rows.splice(ChangeList.#MOST.lines) : [];
            return [...rows, further.length > 0 && VerdictReport.fold(`${further.length} more lines`, make("div", {}, ...further))];
        };
        const change = removed.length === 0 ? "added" : added.length === 0 ? "deleted" : "changed";
        return make("div", { class: "report-hunk" },
            make("div", {}, `You have ${change} `, VerdictReport.link(place, goTo), inside && ", in ", inside && make("code", {}, inside.name), ":"),
            removed.length > 0 && ChangeList.row("original", ...code(removed)),
            added.length > 0 && ChangeList.row("yours", ...code(added)));
    }
}
