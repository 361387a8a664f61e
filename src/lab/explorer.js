// @ts-check
// An explorer: a picture that follows a few sliders.

/** @typedef {{ name: string, unit: string, least: number, most: number, step: number, start: number }} Slider */

class LabExplorer {
    /** @param {HTMLElement} root @param {LabEngine | ProgramEngine} engine */
    constructor(root, engine) {
        this.engine = engine;
        this.name = root.dataset.explorer ?? "";
        /** @type {{ title: string, sliders: Slider[] }} */
        const { title, sliders } = engine.ask({ Sliders: { name: this.name } });
        /** @type {number | undefined} */
        this.frame = undefined;
        /** The height of the tallest picture so far. */
        this.highest = 0;
        this.values = Object.fromEntries(sliders.map(({ name, start }) => [name, start]));
        this.box = make("div", { class: "run-box", tabIndex: 0, role: "region", "aria-label": `Picture: ${title}` });
        this.says = make("p", { role: "status" });
        fill(
            root,
            make("div", { class: "lab-head" }, make("strong", {}, title)),
            make("div", { class: "lab-sliders" }, ...sliders.map((slider) => this.slider(slider))),
            make("figure", { class: "run" }, this.box),
            this.says,
        );
        root.classList.add("lab-live");
        this.show();
    }

    /** @param {Slider} slider */
    slider({ name, unit, least, most, step, start }) {
        const names = unit.includes("|") ? unit.split("|") : null;
        const say = (/** @type {number} */ value) => names?.[value - least] ?? `${value} ${unit}`.trim();
        const told = make("output", {}, say(start));
        const input = make("input", {
            type: "range",
            min: String(least),
            max: String(most),
            step: String(step),
            value: String(start),
            "aria-valuetext": say(start),
            input: () => {
                this.values[name] = input.valueAsNumber;
                fill(told, say(input.valueAsNumber));
                input.setAttribute("aria-valuetext", say(input.valueAsNumber));
                // One picture a frame is enough.
                this.frame ??= requestAnimationFrame(() => this.show());
            },
        });
        return make("label", {}, make("span", {}, name), input, told);
    }

    show() {
        this.frame = undefined;
        const { svg, says } = this.engine.ask({ Explore: { name: this.name, values: this.values } });
        fill(this.box, labSvg(svg));
        // Keeps the greatest height, so that the text below does not jump when a slider makes the picture lower.
        this.highest = Math.max(this.highest, this.box.offsetHeight);
        this.box.style.minHeight = `${this.highest}px`;
        fill(this.says, says);
    }
}
