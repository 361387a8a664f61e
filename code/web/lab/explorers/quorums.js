// @ts-check
// The worst case for two quorums: a write reaches the first replicas, and a later read hears from the last ones.
/* global LAB_EXPLORERS, draw, labArrow, labBox, labColour, labLine, labList, labText */
{
    /** @typedef {Explored<{ write: number, read: number }>} QuorumSizes */

    const NAMES = [..."ABCDEFGHI"];

    /** @param {QuorumSizes} now */
    const layout = ({ values, width }) => {
        const [n, w, r] = [values.replicas, values["a write waits for"], values["a read waits for"]];
        const step = Math.min((width - 8) / n, 88);
        return { n, w, r, step, stale: w + r <= n, x: (/** @type {number} */ replica) => width / 2 + (replica - (n - 1) / 2) * step };
    };

    /** @param {QuorumSizes} now */
    const replicas = (now) => {
        const { n, w, r, step, stale, x } = layout(now);
        const half = Math.min(step / 2 - 4, 25);
        return NAMES.slice(0, n).flatMap((name, index) => {
            const both = index < w && index >= n - r;
            const colour = index < w ? "good" : stale && index >= n - r ? "bad" : "soft";
            const [lid, arc] = [`M${x(index) - half} 140`, `a${half} 6 0 0`];
            return [
                draw("path", { d: `${lid}v46${arc} 0 ${2 * half} 0v-46${arc} 0 ${-2 * half} 0`, fill: labColour(both ? "good" : "paper"), stroke: labColour(colour), "stroke-width": 2 }),
                labLine(`${lid}${arc} 0 ${2 * half} 0`, both ? "paper" : colour),
                labText(x(index), 163, name, { size: 12, colour: both ? "paper" : "soft" }),
                labText(x(index), 181, index < w ? "new" : "old", { size: half > 20 ? 15 : 12, bold: true, colour: both ? "paper" : colour }),
            ];
        });
    };

    /** A client, with the availability of its operation.
     * @param {number} x @param {number} y @param {string} text @param {string} colour @param {number} ppm
     */
    const client = (x, y, text, colour, ppm) => [
        labBox(x - 108, y, 216, 50, colour),
        labText(x, y + 21, text, { size: 15, bold: true, colour }),
        labText(x, y + 40, `available ${(Math.min(Math.floor(ppm / 10), 99999) / 1000).toFixed(3)}% of the time`, { size: 12 }),
    ];

    /** @param {QuorumSizes} now */
    const operations = (now) => {
        const { n, w, r, step, stale, x } = layout(now);
        const [writer, reader] = [x((w - 1) / 2), x(n - (r + 1) / 2)].map((at) => Math.min(Math.max(at, 110), now.width - 110));
        const response = (/** @type {number} */ index) =>
            labArrow(x(index), 220, reader + (x(index) - reader) / 3, 268, index < w ? "good" : stale ? "bad" : "line", { "stroke-width": 2 });
        return [
            ...[{ first: 0, size: w, y: 110, colour: "one" }, { first: n - r, size: r, y: 126, colour: "two" }].map(({ first, size, y, colour }) =>
                draw("rect", { x: x(first - 0.5) + 1, y, width: size * step - 2, height: 90, rx: 12, fill: labColour(colour), "fill-opacity": 0.14, stroke: labColour(colour) })),
            labText(x((w - 1) / 2), 123, w * step > 90 ? "write quorum" : "write", { size: 12, colour: "one" }),
            labText(x(n - (r + 1) / 2), 211, r * step > 90 ? "read quorum" : "read", { size: 12, colour: "two" }),
            ...client(writer, 4, "Alice writes “new”", "one", now.facts.write),
            ...Array.from({ length: w }, (_, index) => labArrow(writer + (x(index) - writer) / 3, 58, x(index), 106, "packet", { "stroke-width": 2 })),
            ...Array.from({ length: r }, (_, index) => response(n - r + index)),
            ...client(reader, 272, stale ? "✗ Then Bob reads “old”" : "✓ Then Bob reads “new”", stale ? "bad" : "good", now.facts.read),
            labText(now.width / 2, 344, "Each replica is down 5% of the time.", { size: 12, colour: "soft" }),
        ];
    };

    /** @param {QuorumSizes} now @returns {[string, boolean?]} */
    const says = (now) => {
        const { n, w, r, stale } = layout(now);
        if (stale) return [`Stale read: ${w} + ${r} ≤ ${n}, so the quorums need not overlap, and Bob misses a write that has already completed.`, true];
        return [`${w} + ${r} > ${n}, so the quorums always overlap: even in this worst case, Bob gets the new value from ${labList(NAMES.slice(n - r, w))}.`];
    };

    LAB_EXPLORERS.quorums = {
        task: "Choose sizes so that Bob's read cannot miss Alice's write. What does it cost in availability?",
        height: 352,
        limit: "replicas",
        draw: (now) => [...operations(now), ...replicas(now)],
        says,
    };
}
