// @ts-check
// Puts lessons before the pages for builders, which repeat the names of algorithms in their short headings. A section whose
// title has the words comes first of all. Words in -ise and -ize are found in either spelling.

(() => {
    const { elasticlunr, search } = /** @type {any} */ (window);
    if (!elasticlunr) return;
    const index = elasticlunr.Index.prototype;
    const find = index.search;
    /** The factor by which results in lessons are boosted. */
    const LESSON = 1.7;
    /** Returns a text with -ise or with -ize throughout. @param {string} text @param {"s" | "z"} letter */
    const spelled = (text, letter) => text.toLowerCase().replace(/(\w{3}i)[sz](?=[aei]|\b)/g, `$1${letter}`);
    index.search = function (/** @type {string} */ query, /** @type {unknown} */ options) {
        const words = spelled(query, "s").split(/\s+/);
        /** @type {{ ref: string, score: number }[]} */
        const found = [...new Set([query, spelled(query, "s"), spelled(query, "z")])].flatMap((text) => find.call(this, text, options));
        // Of the scores that a place gets for different spellings, the best one counts.
        const results = [...new Map(found.sort((a, b) => a.score - b.score).map((result) => [result.ref, result])).values()];
        const weight = (/** @type {{ ref: string, score: number }} */ { ref, score }) => (/^ch\d/.test(search.doc_urls[ref]) ? LESSON * score : score);
        /** Returns 2 for the title of a section that has all the words, and 1 for that of a further page of a section. */
        const rank = (/** @type {{ ref: string }} */ { ref }) => {
            const title = spelled(this.documentStore.getDoc(ref).title, "s");
            if (!words.every((word) => title.includes(word))) return 0;
            return /^\d+\.\d+ /.test(title) ? 2 : Number(/^\d+\.\d/.test(title));
        };
        return results.sort((a, b) => rank(b) - rank(a) || weight(b) - weight(a));
    };
})();
