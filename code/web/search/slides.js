// Finds the lessons that cover a slide. Pages name their slides as ranges, so the number itself is rarely in their text.
/* exported searchSlides */

/** The editions of the course, in the order of a lesson's `slides`. */
const SEARCH_EDITIONS = ["2021/22", "2025/26"];

/** Returns the first and last number of each range in a text such as "slides 78–85 and 128". @param {string} text */
function searchRanges(text) {
    return [...text.matchAll(/(\d+)(?:\s*(?:[-–]|to)\s*(\d+))?/g)].map(([, first, last = first]) => [Number(first), Number(last)]);
}

/** Returns the openings of the lessons with the slides that a query names, and the rest of the query. @param {SearchEntry[]} entries @param {string} query */
function searchSlides(entries, query) {
    const named = /\bslides?\s*(?:#|no\.?|number)?\s*\d{1,3}\b(?:\s*(?:[-–,]|to|and)\s*\d{1,3}\b)*/i.exec(query)?.[0];
    if (!named) return { lessons: [], rest: query };
    const overlaps = (/** @type {number[]} */ [first, last]) => searchRanges(named).some(([from, to]) => from <= last && first <= to);
    const editions = /\b202[56]\b/.test(query) ? [1, 0] : [0, 1];
    const places = editions.flatMap((edition) => entries.flatMap((entry) => {
        const place = entry.slides?.[edition];
        return place?.startsWith("slide") && searchRanges(place).some(overlaps) ? { entry, says: `${SEARCH_EDITIONS[edition]}, ${place}` } : [];
    }));
    // A lesson may have the slide in both editions.
    const lessons = [...new Set(places.map(({ entry }) => entry))].map((entry) => {
        const where = places.filter((it) => it.entry === entry).map(({ says }) => says);
        return { ...entry, label: `${where.join("; ")} » ${entry.title}` };
    });
    return { lessons, rest: lessons.length > 0 ? query.replace(named, "").replace(/\b202\d([/-]\d+)?/, "") : query };
}
