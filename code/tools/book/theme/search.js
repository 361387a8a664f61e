// @ts-check
// Puts lessons before the pages for builders, which repeat the names of algorithms in their short headings.

(() => {
    const { elasticlunr, search } = /** @type {any} */ (window);
    if (!elasticlunr) return;
    const index = elasticlunr.Index.prototype;
    const find = index.search;
    /** The factor by which results in lessons are boosted. */
    const LESSON = 1.7;
    index.search = function (/** @type {unknown[]} */ ...words) {
        /** @type {{ ref: string, score: number }[]} */
        const results = find.apply(this, words);
        const weight = (/** @type {{ ref: string, score: number }} */ { ref, score }) => (/^ch\d/.test(search.doc_urls[ref]) ? LESSON * score : score);
        return results.sort((a, b) => weight(b) - weight(a));
    };
})();
