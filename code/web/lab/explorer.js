// @ts-check
// An explorer: a picture that follows a few sliders, and may play through time. Its script in `explorers/` draws the engine's facts.

/** @typedef {{ name: string, unit: string, least: number, most: number, step: number, start: number }} Slider */
/** @template F @typedef {{ facts: F, values: Record<string, number>, time: number, width: number }} Explored */
/**
 * @template F
 * @typedef {object} Exploration
 * @property {string} task
 * @property {number} height
 * @property {(now: Explored<F>) => Element[]} draw
 * @property {(now: Explored<F>) => [sentence: string, harm?: boolean]} says
 * @property {string} [limit] the slider that no other may exceed
 * @property {{ slider: string, button: string }} [pick] a value that is set by tapping a shape with `data-pick`, or by this button
 * @property {object} [time]
 * @property {(facts: F) => number} time.end
 * @property {number} time.step how far an arrow key moves the slider; the sentence changes only at its multiples
 * @property {boolean} [time.hasRounds] whether Back and Next move by a step, and not by a sentence
 * @property {(now: Explored<F>) => number} time.speed per second, unless the sentence takes longer to read
 * @property {number} [time.still] the moment shown with reduced motion; by default, the end
 * @property {boolean} [time.replays] whether a change plays from the start, instead of showing the end
 */

/** @type {Record<string, Exploration<any>>} */
const LAB_EXPLORERS = {};

/** Draws a clock face. Its hand, and the ends of its coloured sector, are in turns from the top.
 * @param {number} x @param {number} y @param {number} r @param {number} hand @param {[number, number, string]} [sector]
 * @param {string[]} [labels] evenly spaced, from the top
 */
function labDial(x, y, r, hand, [from, to, colour] = [0, 0, "line"], labels = Array(12).fill("")) {
    /** @param {number} turns @param {number} far @returns {[number, number]} */
    const at = (turns, far) => [Math.sin(turns * 2 * Math.PI) * far, -Math.cos(turns * 2 * Math.PI) * far];
    const marks = labels.flatMap((label, index) => {
        const turns = index / labels.length;
        const [left, top] = at(turns, r - 15);
        return [labLine(`M${at(turns, r)}L${at(turns, r - 4)}`, "ink"), ...(label ? [labText(left, top + 4, label, { size: 12 })] : [])];
    });
    return draw("g", { transform: `translate(${x} ${y})` },
        draw("path", { d: `M0 0L${at(from, r)}A${r} ${r} 0 0 ${Number(to > from)} ${at(to, r)}Z`, fill: labColour(colour), opacity: 0.3 }),
        draw("circle", { r, fill: "none", stroke: labColour("ink"), "stroke-width": 2.5 }),
        ...marks,
        labLine(`M${at(hand, -7)}L${at(hand, r - (labels[0] ? 24 : 7))}`, "ink", { "stroke-width": 3 }),
        draw("circle", { r: 4, fill: labColour("ink") }));
}

class LabExplorer {
    /** @param {HTMLElement} root @param {LabEngine | ProgramEngine} engine @param {string | null} address */
    constructor(root, engine, address) {
        this.engine = engine;
        this.name = root.dataset.explorer ?? "";
        this.topic = LAB_EXPLORERS[this.name];
        /** @type {{ title: string, sliders: Slider[] }} */
        const { title, sliders } = engine.ask({ Sliders: { name: this.name } });
        this.place = new LabPlace(root, this.name, address, () => this.describe());
        /** @type {Explored<unknown>} */
        this.now = { facts: null, values: this.firstValues(sliders), time: 0, width: 360 };
        this.frame = 0;
        this.end = 0;
        /** The times at which a new sentence appears. @type {number[]} */
        this.turns = [];
        this.pager = new LabPager(root, (by) => this.turn(by));
        this.playing = false;
        this.visible = false;
        /** Each of these shows the current value in its control. @type {(() => void)[]} */
        this.updates = [];
        this.picture = draw("svg", { class: "explorer-picture", role: "img", "aria-label": title });
        this.says = make("p", { class: "explorer-says", role: "status" });
        this.toggle = button("", () => this.seek(!this.playing, this.now.time < this.end ? this.now.time : 0), { class: "lab-button lab-play" });
        /** @type {HTMLInputElement} */
        this.cursor = make("input", { type: "range", "aria-label": "Time", step: this.topic.time?.step, input: () => this.seek(false, this.cursor.valueAsNumber) });
        const choices = sliders.filter(({ unit }) => unit.includes("|"));
        const numbers = sliders.filter((slider) => !choices.includes(slider));
        fill(
            root,
            make("p", { class: "explorer-head" }, make("strong", {}, title), this.topic.task),
            ...choices.map((slider) => this.choices(slider)),
            this.picture,
            this.says,
            this.topic.time && make("div", { class: "explorer-row" }, this.pager.element, this.toggle, this.cursor),
            numbers.length > 0 && make("div", { class: "lab-sliders" }, ...numbers.map((slider) => this.control(slider))),
            this.place.offer,
        );
        root.classList.add("lab-live", "explorer");
        this.ask(true);
        const at = this.place.number("at");
        if (at !== undefined) this.play(false, Math.max(at, 0));
        this.watch(root);
    }

    /** Returns the values in the lab's address, or the usual ones. @param {Slider[]} sliders */
    firstValues(sliders) {
        const usual = Object.fromEntries(sliders.map(({ name, start }) => [name, start]));
        const values = { ...usual };
        for (const { name, least, most, step } of sliders.filter(({ name }) => this.place.parts.has(name))) {
            const value = this.place.number(name) ?? NaN;
            values[name] = value;
            if (value >= least && value <= most && (value - least) % step === 0) continue;
            this.place.refuse(`“${name}” cannot have that value`);
            return usual;
        }
        return values;
    }

    /** Returns the values, and the moment unless the picture is playing. @returns {KeptPlace} */
    describe() {
        const parts = new URLSearchParams(Object.entries(this.now.values).map(([name, value]) => [name, String(value)]));
        if (this.topic.time && !this.playing) parts.set("at", String(Math.round(this.now.time)));
        return { address: `${this.name}&${parts}` };
    }

    /** Fits the picture to the lab's width, and plays only while it is in view. @param {HTMLElement} root */
    watch(root) {
        const fit = () => {
            this.now.width = Math.min(Math.max(Math.round(root.clientWidth / 1.2), 360), 640);
            this.picture.setAttribute("viewBox", `0 0 ${this.now.width} ${this.topic.height}`);
            this.show();
        };
        fit();
        new ResizeObserver(() => requestAnimationFrame(fit)).observe(root);
        new IntersectionObserver((entries) => {
            this.visible = entries[entries.length - 1].intersectionRatio >= 0.4;
            this.play(this.playing, this.now.time);
        }, { threshold: 0.4 }).observe(root);
    }

    /** @param {Slider} slider */
    control(slider) {
        if (slider.name === this.topic.pick?.slider) return this.picker(slider, this.topic.pick.button);
        return this.slider(slider);
    }

    /** @param {Slider} slider @param {string} text */
    picker({ name, most }, text) {
        // A playing picture is redrawn between the press and the click, so the shape is noted at the press.
        /** @type {string | null} */
        let picked = null;
        this.picture.addEventListener("pointerdown", ({ target }) => (picked = /** @type {Element} */ (target).getAttribute("data-pick")));
        this.picture.addEventListener("pointerup", () => {
            if (picked) this.set(name, Number(picked));
            picked = null;
        });
        return button(text, () => this.set(name, (this.now.values[name] + 37) % (most + 1)));
    }

    /** @param {Slider} slider */
    choices({ name, unit }) {
        const buttons = unit.split("|").map((text, value) => button(text, () => this.set(name, value)));
        this.updates.push(() => buttons.forEach((one, value) => one.setAttribute("aria-pressed", String(value === this.now.values[name]))));
        return make("div", { class: "explorer-row explorer-choices", role: "group", "aria-label": name }, ...buttons);
    }

    /** @param {Slider} slider */
    slider({ name, unit, least, most, step }) {
        const told = make("b");
        /** @type {HTMLInputElement} */
        const input = make("input", { type: "range", "aria-label": name, min: least, max: most, step, input: () => this.set(name, input.valueAsNumber) });
        this.updates.push(() => {
            const { values } = this.now;
            const limit = name !== this.topic.limit && values[this.topic.limit ?? ""];
            if (limit) {
                input.max = String(limit);
                values[name] = Math.min(values[name], limit);
            }
            const text = `${values[name]} ${limit ? `of ${limit}` : unit}`.trim().replace("-", "−");
            input.valueAsNumber = values[name];
            input.setAttribute("aria-valuetext", text);
            fill(told, text);
        });
        return make("label", {}, make("span", {}, name), told, input);
    }

    /** @param {string} name @param {number} value */
    set(name, value) {
        this.now.values[name] = value;
        this.ask(this.topic.time?.replays ?? false);
        this.place.changed();
    }

    /** Gets the facts for the current values. @param {boolean} replay */
    ask(replay) {
        const { time } = this.topic;
        this.updates.forEach((update) => update());
        this.now.facts = this.engine.ask({ Explore: { name: this.name, values: this.now.values } }).facts;
        this.end = time?.end(this.now.facts) ?? 0;
        this.cursor.max = String(this.end);
        const says = (/** @type {number} */ at) => this.topic.says({ ...this.now, time: at })[0];
        this.turns = this.steps().filter((at, place, all) => place === 0 || says(at) !== says(all[place - 1]));
        if (replay && !matchMedia("(prefers-reduced-motion: reduce)").matches) this.play(true, 0);
        else this.play(false, time?.still ?? this.end);
    }

    /** Returns the positions of the slider. */
    steps() {
        const step = this.topic.time?.step ?? 1;
        return Array.from({ length: this.end / step + 1 }, (_, place) => place * step);
    }

    /** Goes to the last moment of a sentence, at which the picture shows all that it says. @param {number} by */
    turn(by) {
        const { time } = this.now;
        const stops = this.steps().filter((_, place, all) => this.topic.time?.hasRounds || this.turns.includes(all[place + 1]));
        this.seek(false, by > 0 ? stops.find((at) => at > time) ?? this.end : stops.findLast((at) => at < time) ?? 0);
    }

    /** Goes to a moment that the reader has chosen. @param {boolean} playing @param {number} time */
    seek(playing, time) {
        this.play(playing, time);
        this.place.changed();
    }

    /** Goes to a moment, and plays on from it or not. @param {boolean} playing @param {number} time @param {number} [before] the last frame's timestamp */
    play(playing, time, before) {
        cancelAnimationFrame(this.frame);
        this.now.time = Math.min(time, this.end);
        this.playing = playing && time < this.end;
        this.show();
        if (!this.playing || !this.visible) return;
        this.frame = requestAnimationFrame((stamp) => {
            const seconds = Math.min(stamp - (before ?? stamp), 100) / 1000;
            const [since, until = Infinity] = this.turns.slice(this.turns.findLastIndex((at) => at <= time));
            const speed = Math.min(this.topic.time?.speed(this.now) ?? 0, (1000 * (until - since)) / labReading(this.says.textContent));
            this.play(true, Math.min(until, time + seconds * speed), stamp);
        });
    }

    show() {
        const [sentence, harm = false] = this.topic.says(this.now);
        fill(this.picture, ...this.topic.draw(this.now));
        this.says.setAttribute("aria-live", this.playing ? "off" : "polite");
        this.says.classList.toggle("explorer-harm", harm);
        refill(this.says, sentence, () => [sentence]);
        labShowPlayer(this.toggle, this.playing, this.now.time >= this.end);
        this.pager.show(this.now.time > 0, this.now.time < this.end);
        this.cursor.valueAsNumber = this.now.time;
    }
}
