// Replaces the image of each riddle by the layout of its file that fits the page, whose events can be selected.
// A page that is opened from a disk cannot read the files, and keeps the images.

class RiddlePicture {
    #box;
    /** The layouts, the widest first. @type {Element[]} */
    #layouts;
    /** The sentences of the run, each with the index of its record. @type {[number, string][]} */
    #sentences;
    #says = Object.assign(document.createElement("p"), { className: "riddle-says", role: "status" });

    /** @param {HTMLElement} box */
    static async load(box) {
        const image = box.querySelector("img");
        const response = image && await fetch(image.src).catch(() => undefined);
        if (!image || !response?.ok) return;
        const file = new DOMParser().parseFromString(await response.text(), "image/svg+xml").documentElement;
        if (file.localName === "svg") new RiddlePicture(box, file, image.alt);
    }

    /** @param {HTMLElement} box @param {Element} file @param {string} description */
    constructor(box, file, description) {
        const lines = file.querySelector("metadata")?.textContent?.trim().split("\n") ?? [];
        this.#box = box;
        this.#sentences = lines.map((line) => [parseInt(line), line.slice(line.indexOf(" ") + 1)]);
        this.#layouts = [file, ...file.querySelectorAll("svg")].map((layout) => RiddlePicture.#forPage(layout, description));
        Object.assign(box, { tabIndex: 0, role: "region", ariaLabel: "Picture of the run" });
        box.after(this.#says, this.#words());
        box.addEventListener("click", ({ target }) => this.#choose(/** @type {Element} */ (target).closest("[data-index]")));
        box.addEventListener("keydown", (event) => this.#step(event));
        this.#fit();
        new ResizeObserver(() => requestAnimationFrame(() => this.#fit())).observe(box);
    }

    /** Returns a copy that takes its styles from the page, and whose arrows are easy to hit. @param {Element} layout @param {string} description */
    static #forPage(layout, description) {
        const copy = document.importNode(layout, true);
        for (const part of copy.querySelectorAll("style, title, desc, metadata, rect.run-paper, defs:has(svg)")) part.remove();
        copy.classList.remove("run-alone");
        copy.removeAttribute("aria-labelledby");
        Object.assign(copy, { role: "img", ariaLabel: description });
        for (const line of copy.querySelectorAll(".run-way, .run-mark > :last-child")) {
            const target = /** @type {Element} */ (line.cloneNode());
            target.setAttribute("class", "riddle-target");
            line.after(target);
        }
        return copy;
    }

    #fit() {
        const { paddingLeft, paddingRight } = getComputedStyle(this.#box);
        const room = this.#box.clientWidth - parseFloat(paddingLeft) - parseFloat(paddingRight);
        const layout = this.#layouts.find((it) => Number(it.getAttribute("width")) <= room) ?? this.#layouts[this.#layouts.length - 1];
        if (layout.parentNode !== this.#box) this.#box.replaceChildren(RiddlePicture.#namesOf(layout), layout);
    }

    /** Returns a header with the names of the nodes and the unit of time, which stays in view above a long picture. @param {Element} layout */
    static #namesOf(layout) {
        const header = Object.assign(document.createElement("div"), { className: "riddle-names", ariaHidden: "true" });
        const unit = [...layout.querySelectorAll(".run-time")].filter((time) => time.textContent === "ms");
        for (const name of [...layout.querySelectorAll(".run-name"), ...unit]) {
            const copy = Object.assign(document.createElement("span"), { textContent: name.textContent });
            copy.classList.toggle("riddle-unit", unit.includes(name));
            Object.assign(copy.style, { left: `${name.getAttribute("x")}px`, top: `${name.getAttribute("y")}px` });
            header.append(copy);
        }
        return header;
    }

    #words() {
        const [fold, summary, list] = ["details", "summary", "ol"].map((tag) => document.createElement(tag));
        summary.textContent = "The same run in words";
        list.append(...this.#sentences.map(([, textContent]) => Object.assign(document.createElement("li"), { textContent })));
        fold.append(summary, list);
        return fold;
    }

    /** Selects the next or the previous event. @param {KeyboardEvent} event */
    #step(event) {
        const by = { ArrowLeft: -1, ArrowRight: 1 }[event.key];
        if (!by) return;
        // Otherwise mdBook would turn the page.
        event.stopPropagation();
        event.preventDefault();
        const parts = [...this.#box.querySelectorAll("g[data-index]")].sort((one, other) => riddleRecord(one) - riddleRecord(other));
        const place = parts.findIndex((part) => part.matches(".riddle-chosen"));
        const next = place < 0 ? parts.at(Math.min(by, 0)) : parts[place + by];
        if (!next) return;
        this.#choose(next);
        next.scrollIntoView({ block: "center" });
    }

    /** Highlights an arrow or an event, and shows its sentences. @param {Element | null} part */
    #choose(part) {
        const record = part ? riddleRecord(part) : NaN;
        const groups = [...this.#box.querySelectorAll("g[data-index]")];
        for (const group of groups) group.classList.toggle("riddle-chosen", riddleRecord(group) === record);
        const end = parseInt(groups.find((group) => riddleRecord(group) === record)?.getAttribute("data-end") ?? "");
        this.#says.textContent = this.#sentences.filter(([index]) => index === record || index === end).map(([, says]) => says).join("\n");
    }
}

/** Returns the index of the record that a part of a picture begins with. @param {Element} part */
function riddleRecord(part) {
    return Number(part.getAttribute("data-index"));
}

if (location.protocol !== "file:") {
    const near = new IntersectionObserver((entries) => {
        for (const { target } of entries.filter(({ isIntersecting }) => isIntersecting)) {
            near.unobserve(target);
            void RiddlePicture.load(/** @type {HTMLElement} */ (target));
        }
    }, { rootMargin: "1500px" });
    for (const box of document.querySelectorAll(".riddle > .run-box")) near.observe(box);
}
