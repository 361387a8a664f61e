// The shapes of which the labs' pictures consist. Colours are named by their meaning, as in runs.css.
/* exported draw, labColour, labWidth, labFitted, labText, labBox, labChip, labLine, labArrow, labList, labButton, labHandle */

/** @typedef {Record<string, string | number>} Attributes */

/** Creates an SVG element. @param {string} tag @param {Attributes} [attributes] @param {...(Node | string)} children */
function draw(tag, attributes = {}, ...children) {
    const element = document.createElementNS("http://www.w3.org/2000/svg", tag);
    for (const [name, value] of Object.entries(attributes)) element.setAttribute(name, String(value));
    element.append(...children);
    return element;
}

/** Returns the CSS for a name such as "bad". Any other colour stays as it is. @param {string} name */
function labColour(name) {
    return /^[a-z]+$/.test(name) && name !== "none" ? `var(--run-${name})` : name;
}

/** A canvas measures text without a layout of the page. */
const labRuler = /** @type {CanvasRenderingContext2D} */ (document.createElement("canvas").getContext("2d"));

/** Returns the width of a text. @param {string} text @param {number} [size] @param {boolean} [bold] */
function labWidth(text, size = 13, bold = false) {
    labRuler.font = `${bold ? 600 : 400} 100px "Open Sans", "Segoe UI", Helvetica, Arial, sans-serif`;
    return (labRuler.measureText(text).width * size) / 100;
}

/** Shortens a text to a width. @param {string} text @param {number} room @param {number} [size] @param {boolean} [bold] */
function labFitted(text, room, size, bold) {
    if (room === Infinity || labWidth(text, size, bold) <= room) return text;
    const letters = [...text].slice(0, room / 2);
    while (letters.length > 0 && labWidth(`${letters.join("")}…`, size, bold) > room) letters.pop();
    return `${letters.join("")}…`;
}

/**
 * Draws a text on the baseline `y`.
 * @param {number} x @param {number} y @param {string | number} text
 * @param {{ size?: number, colour?: string, anchor?: string, bold?: boolean, room?: number }} [look]
 */
function labText(x, y, text, { size = 13, colour = "ink", anchor = "middle", bold = false, room = Infinity } = {}) {
    const look = { "font-size": size, "font-weight": bold ? 600 : 400, "text-anchor": anchor, fill: labColour(colour) };
    return draw("text", { x, y, ...look }, labFitted(String(text), room, size, bold));
}

/**
 * Draws a rounded box with a light fill of its colour.
 * @param {number} x @param {number} y @param {number} width @param {number} height @param {string} colour @param {Attributes} [attributes]
 */
function labBox(x, y, width, height, colour, attributes = {}) {
    const look = { fill: labColour(colour), "fill-opacity": 0.16, stroke: labColour(colour), "stroke-width": 1.5 };
    return draw("rect", { x, y, width, height, rx: 5, ...look, ...attributes });
}

/** Draws a text in a box. @param {number} x @param {number} y @param {number} width @param {string | number} text @param {string} colour */
function labChip(x, y, width, text, colour) {
    return draw("g", {}, labBox(x, y, width, 24, colour), labText(x + width / 2, y + 17, text, { room: width - 3 }));
}

/** Draws a path. @param {string} d @param {string} colour @param {Attributes} [attributes] */
function labLine(d, colour, attributes = {}) {
    const look = { fill: "none", stroke: labColour(colour), "stroke-width": 1.5, "stroke-linecap": "round", "stroke-linejoin": "round" };
    return draw("path", { d, ...look, ...attributes });
}

/** Draws an arrow. @param {number} x1 @param {number} y1 @param {number} x2 @param {number} y2 @param {string} colour @param {Attributes} [attributes] */
function labArrow(x1, y1, x2, y2, colour, attributes = {}) {
    const transform = `translate(${x2} ${y2}) rotate(${(Math.atan2(y2 - y1, x2 - x1) * 180) / Math.PI})`;
    const head = draw("path", { d: "M1 0l-8 -4v8z", fill: labColour(colour), transform, opacity: attributes.opacity ?? 1 });
    return draw("g", {}, labLine(`M${x1} ${y1}L${x2} ${y2}`, colour, attributes), head);
}

/** Joins words: "A, B and C". @param {string[]} words */
function labList(words) {
    return words.length < 2 ? words.join("") : `${words.slice(0, -1).join(", ")} and ${words.at(-1)}`;
}

/** Makes a shape a button, for pointer and keyboard. @param {Element} part @param {string} name @param {() => void} act */
function labButton(part, name, act) {
    for (const [attribute, value] of Object.entries({ tabindex: "0", role: "button", "aria-label": name })) part.setAttribute(attribute, value);
    part.addEventListener("click", act);
    part.addEventListener("keydown", (event) => {
        if (!["Enter", " "].includes(/** @type {KeyboardEvent} */ (event).key)) return;
        event.preventDefault();
        act();
    });
    return part;
}

/** Makes a shape stand for a node, a link or a packet. @param {Element} part @param {string} name @param {Thing} thing @param {(thing: Thing) => void} choose */
function labHandle(part, name, thing, choose) {
    part.setAttribute("data-thing", JSON.stringify(thing));
    return labButton(part, name, () => choose(thing));
}
