// @ts-check
// DOM helpers of the labs. Strings are inserted as text, never as HTML, except by `labSvg`.

/**
 * Creates an element. Function properties become event listeners; `class`, `aria-…` and `data-…` become attributes.
 * @template {keyof HTMLElementTagNameMap} T
 * @param {T} tag
 * @param {Record<string, unknown>} [properties]
 * @param {...(Node | string | null | undefined | false)} children
 * @returns {HTMLElementTagNameMap[T]}
 */
function make(tag, properties = {}, ...children) {
    const element = document.createElement(tag);
    for (const [name, value] of Object.entries(properties)) {
        if (typeof value === "function") {
            element.addEventListener(name, /** @type {EventListener} */ (value));
        } else if (name in element && name !== "list") {
            /** @type {any} */ (element)[name] = value;
        } else if (value !== undefined && value !== null) {
            element.setAttribute(name, String(value));
        }
    }
    fill(element, ...children);
    return element;
}

/**
 * Replaces the children of an element.
 * @param {Element} element
 * @param {...(Node | string | null | undefined | false)} children
 */
function fill(element, ...children) {
    element.replaceChildren(...children.flatMap((child) => child || []));
}

/** The last `what` that `refill` got for each element, as JSON. @type {WeakMap<Element, string | undefined>} */
const labFilled = new WeakMap();

/**
 * Fills an element unless `what` is unchanged, which saves a layout and keeps unfolded parts open. The focus stays on the element
 * with the same `data-key`.
 * @param {Element} element
 * @param {unknown} what the data that the children depend on; if undefined, they are always rebuilt
 * @param {() => Parameters<typeof make>[2][]} children
 */
function refill(element, what, children) {
    const text = JSON.stringify(what);
    if (text !== undefined && labFilled.get(element) === text) return;
    labFilled.set(element, text);
    const focused = element.contains(document.activeElement) && document.activeElement?.getAttribute("data-key");
    fill(element, ...children());
    if (focused) focusOn(element, focused);
}

/**
 * Creates a button with a click handler.
 * @param {string} text
 * @param {() => void} click
 * @param {Record<string, unknown>} [properties]
 */
function button(text, click, properties = {}) {
    return make("button", { type: "button", class: "lab-button", click, ...properties }, text);
}

/**
 * Creates a labelled menu. If `change` returns false, the old value is restored.
 * @param {string} name
 * @param {[string, string][]} options values and their labels
 * @param {string} value
 * @param {(value: string) => unknown} change
 * @param {string} [title]
 */
function choice(name, options, value, change, title = "") {
    const known = options.some(([option]) => option === value);
    const all = known ? options : [...options, /** @type {[string, string]} */ ([value, value])];
    const select = make(
        "select",
        { "aria-label": name, change: () => change(select.value) === false && (select.value = value) },
        ...all.map(([option, text]) => make("option", { value: option, selected: option === value }, text)),
    );
    return make("label", { class: "lab-choice", title }, make("span", {}, name), select);
}

/**
 * Focuses the descendant with this `data-key`, so that the reader keeps their place.
 * @param {Element} inside @param {string} key
 */
function focusOn(inside, key) {
    const element = inside.querySelector(`[data-key="${CSS.escape(key)}"]`);
    if (element instanceof HTMLElement) element.focus();
}

/** Parses an SVG picture from the engine, which escapes all text in it. @param {string} svg */
function labSvg(svg) {
    // A template is cheaper than a `DOMParser`, which creates a new document each time.
    const template = document.createElement("template");
    template.innerHTML = svg;
    return document.adoptNode(/** @type {Element} */ (template.content.querySelector("svg")));
}

/** @param {number} nanoseconds */
function milliseconds(nanoseconds) {
    const ms = nanoseconds / 1e6;
    return `${ms < 100 ? Math.round(ms * 10) / 10 : Math.round(ms)} ms`;
}

/**
 * Rewrites times of 100 s and more, which an outage can bring about: "7331110 ms" becomes "2 h 2 min 11.11 s".
 * @param {string} text
 */
function labReadableTimes(text) {
    return text.replace(/(?<![\d.,])(\d{6,}(?:\.\d+)?) ms\b/g, (_, number) => {
        const ms = Math.round(Number(number));
        const [hours, minutes] = [Math.floor(ms / 3_600_000), Math.floor(ms / 60_000) % 60];
        return `${hours > 0 ? `${hours} h ` : ""}${minutes} min ${(ms % 60_000) / 1000} s`;
    });
}
