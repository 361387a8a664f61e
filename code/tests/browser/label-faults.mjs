// Measures the labels of a picture as the browser shows them. It shares no code with the layout.

/** Returns the faults of the labels in an `<svg>`. Runs in the page. @param {SVGSVGElement} svg @returns {string[]} */
export function labelFaults(svg) {
    const LEAST_SIZE = 10;
    const RAW = /^[([{]'|\b[A-Z][a-z]\w*\(|\[[[(]|\b[a-z]+_[a-z]+\b|^\d+, /;
    const recordOf = (/** @type {Element} */ part) => part.closest("[data-index]")?.getAttribute("data-index");
    const matrixOf = (/** @type {SVGGraphicsElement} */ part) => /** @type {DOMMatrix} */ (part.getScreenCTM());
    const frame = svg.getBoundingClientRect();
    const box = (svg.parentElement ?? svg).getBoundingClientRect();
    const labels = [...svg.querySelectorAll("text")].filter((text) => text.textContent.trim()).map((text) => {
        const [{ x, y, width, height }, matrix] = [text.getBBox(), matrixOf(text)];
        const size = parseFloat(getComputedStyle(text).fontSize);
        const [middle, inverse, bounds] = [y + height / 2, matrix.inverse(), text.getBoundingClientRect()];
        // The ink is about as high as a capital letter.
        const covers = (/** @type {DOMPoint} */ point) => {
            if (point.y < bounds.top || point.y > bounds.bottom) return false;
            const own = point.matrixTransform(inverse);
            return own.x > x + 1 && own.x < x + width - 1 && Math.abs(own.y - middle) < 0.33 * size;
        };
        const along = (/** @type {unknown} */ _, /** @type {number} */ step) => new DOMPoint(x + 2 * step, middle).matrixTransform(matrix);
        return { text, says: text.textContent, bounds, covers, points: Array.from({ length: width / 2 }, along), size: size * Math.hypot(matrix.a, matrix.b) };
    });
    const lines = [.../** @type {NodeListOf<SVGPathElement>} */ (svg.querySelectorAll(".run-way, .run-cut"))].map((line) => {
        const [matrix, length] = [matrixOf(line), line.getTotalLength()];
        const [from, to] = [0, length].map((at) => line.getPointAtLength(at));
        const straight = (/** @type {number} */ part) => ({ x: from.x + part * (to.x - from.x), y: from.y + part * (to.y - from.y) });
        const isCurve = line.getAttribute("d")?.includes("C");
        const at = (/** @type {unknown} */ _, /** @type {number} */ step) => DOMPoint.fromPoint(isCurve ? line.getPointAtLength(2 * step) : straight((2 * step) / length)).matrixTransform(matrix);
        return { record: recordOf(line), bounds: line.getBoundingClientRect(), points: Array.from({ length: length / 2 }, at) };
    });
    const areNear = (/** @type {{ bounds: DOMRect }} */ one, /** @type {{ bounds: DOMRect }} */ other) => one.bounds.top <= other.bounds.bottom && other.bounds.top <= one.bounds.bottom;
    const whole = (/** @type {{ text: Element }} */ { text }) => [...svg.querySelectorAll(`.run-packet[data-index="${recordOf(text)}"]`)].map((line) => line.textContent).join(" ");
    const faults = labels.flatMap((label, place) => [
        label.size < LEAST_SIZE && `has letters of ${label.size.toFixed(1)} px`,
        (label.bounds.left < Math.max(frame.left, box.left) - 1 || label.bounds.right > Math.min(frame.right, box.right) + 1) && "is out of view",
        labels.slice(0, place).some((other) => areNear(label, other) && other.points.some(label.covers)) && "covers another label",
        lines.some((line) => line.record !== recordOf(label.text) && areNear(label, line) && line.points.some(label.covers)) && "lies on another arrow",
        label.text.matches(".run-packet") && RAW.test(whole(label)) && "shows raw values",
    ].filter(Boolean).map((fault) => `“${label.says}” ${fault}`));
    return [
        Math.abs(matrixOf(svg).a - 1) > 0.005 && `it is scaled to ${matrixOf(svg).a.toFixed(2)}`,
        (frame.right > box.right + 1 || frame.right > innerWidth + 1) && "it is wider than its box",
        labels.length === 0 && "it has no label",
        ...faults,
    ].filter((fault) => fault !== false);
}
