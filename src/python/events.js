// Steps through the events of the reported run, and shows the lines that each of them runs.
/* global button, fill, make */
/* exported PythonEvents */

class PythonEvents {
    /** @param {PythonResult} result @param {PythonReport} report */
    constructor(result, { events, listed, marked }) {
        this.result = result;
        this.events = events;
        this.listed = listed;
        this.index = marked[0];
        this.slider = make("input", { type: "range", min: "0", max: String(events.length - 1), "aria-label": "Event" });
        this.slider.oninput = () => void this.show(Number(this.slider.value));
        this.title = make("b");
        this.lines = make("div");
        const step = (/** @type {string} */ name, /** @type {number} */ by) => button(name, () => void this.show(this.index + by));
        this.element = make("div", { class: "python-events" },
            make("div", { class: "python-stepper" }, step("Previous event", -1), step("Next event", 1), this.slider, this.title), this.lines);
        void this.show(this.index);
    }

    /** @param {number} index */
    async show(index) {
        if (!(index in this.events)) return;
        this.index = index;
        Object.assign(this.slider, { value: index, ariaValueText: this.events[index] });
        const { ok, error } = await this.result.sandbox.ask("lines", index).catch((failure) => ({ error: failure.message }));
        fill(this.title, this.events[index]);
        fill(this.lines, this.result.listing(ok ?? error));
    }

    /** Turns the time of each event in a listing into a button that shows this event. @param {HTMLElement} listing */
    link(listing) {
        let last = -1;
        for (const text of [...listing.childNodes].filter((it) => it instanceof Text)) {
            const parts = text.data.split(/(?<=^ *)([\d.]+ ms)(?= +[A-Z]\b)/m);
            text.replaceWith(...parts.map((time, place) => {
                const [, node] = /^ +([A-Z])\b(?! crashes)/.exec(parts[place + 1]) ?? [];
                const event = `${node} at ${time}`;
                const index = parts[place + 1]?.trimStart().startsWith(`${node} starts`) ? this.events.indexOf(event) : this.listed.find((it) => it > last && this.events[it] === event);
                if (index === undefined) return time;
                last = index;
                return button(time, async () => {
                    this.element.closest("details")?.setAttribute("open", "");
                    await this.show(index);
                    this.element.scrollIntoView({ block: "nearest" });
                }, { class: "python-line", title: "Show the lines that run" });
            }));
        }
        return listing;
    }
}
