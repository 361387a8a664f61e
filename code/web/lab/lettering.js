// Finds places for the labels of a stage, so that none covers another or leaves the picture.
/* global labWidth */
/* exported LabLettering, labArea */

/** @typedef {{ x: number, y: number, width: number, height: number }} Area a rectangle around its centre */

class LabLettering {
    /** @param {number} width @param {number} height @param {Area[]} taken @param {Area[]} avoided is covered only if there is no other room */
    constructor(width, height, taken, avoided) {
        this.avoided = avoided;
        this.width = width;
        this.height = height;
        this.taken = [...taken];
    }

    /** Takes an area if it is free, and returns whether it was. @param {Area} area */
    claim(area) {
        const isFree = labIsClear(area, this.taken);
        if (isFree) this.taken.push(area);
        return isFree;
    }

    /**
     * Takes the first free area of this size beside a point, if there is one.
     * @param {number[]} point @param {number} distance @param {number[]} size @param {number[][]} directions
     */
    beside([x, y], distance, [width, height], directions) {
        const within = (/** @type {number} */ centre, /** @type {number} */ length, /** @type {number} */ whole) =>
            Math.min(Math.max(centre, length / 2), whole - length / 2);
        const areas = directions.map((direction) => ({
            x: within(x + direction[0] * (distance + width / 2), width, this.width),
            y: within(y + direction[1] * (distance + height / 2), height, this.height),
            width, height, direction,
        }));
        return areas.find((area) => labIsClear(area, this.avoided) && this.claim(area)) ?? areas.find((area) => this.claim(area));
    }
}

/** Returns whether an area overlaps none of the others. @param {Area} area @param {Area[]} others */
function labIsClear(area, others) {
    return others.every(({ x, y, width, height }) => 2 * Math.abs(x - area.x) >= width + area.width || 2 * Math.abs(y - area.y) >= height + area.height);
}

/** Returns the area of a text from `labText`, in a group at this origin. @param {Element} text @param {number[]} [origin] @returns {Area} */
function labArea(text, [left, top] = [0, 0]) {
    const [x, y, size] = ["x", "y", "font-size"].map((name) => Number(text.getAttribute(name)));
    const width = labWidth(text.textContent ?? "", size, true);
    const anchor = text.getAttribute("text-anchor");
    return { x: left + x + (anchor === "start" ? width / 2 : anchor === "end" ? -width / 2 : 0), y: top + y - 0.36 * size, width, height: size };
}
