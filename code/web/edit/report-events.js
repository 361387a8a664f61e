// The events of a reported run as a list. Those on its path are shown, and the others unfold on request.
/* global button, EventPath, make, VerdictReport */
/* exported EventList */

class EventList {
    /** A run of at most this many events is shown whole. */
    static #SHORT = 8;
    /** The greatest number of events that one click unfolds. A flood of messages has thousands. */
    static #PAGE = 100;

    element = make("ol", { class: "report-events", "aria-label": "Events" });
    #events;
    #actions;
    /** The item of each event: its own row, or the gap that hides it. @type {HTMLElement[]} */
    #items = [];

    /**
     * @param {ReportedEvent[]} events all events of the run
     * @param {{ goTo: (place: CodePlace) => void, onSelect: (index: number) => void }} actions
     */
    constructor(events, actions) {
        this.#events = events;
        this.#actions = actions;
        const isShort = events.length <= EventList.#SHORT;
        this.element.append(this.#range(0, events.length, (index) => isShort || EventPath.has(events[index])));
    }

    /** Unfolds and highlights an event. Only the list scrolls, so that the picture stays in view. @param {number} index */
    select(index) {
        this.element.querySelector("[aria-current]")?.removeAttribute("aria-current");
        if (!this.#items[index]) return;
        this.#unfold(index, 1);
        const row = this.#items[index];
        row.ariaCurrent = "step";
        const leastScroll = row.offsetTop + row.offsetHeight - this.element.clientHeight;
        this.element.scrollTop = Math.min(row.offsetTop, Math.max(this.element.scrollTop, leastScroll));
    }

    /** Creates the rows about an event's effects, changes and output. @param {Partial<ReportedEvent>} event @param {(place: CodePlace) => void} goTo */
    static details({ effects, changes, printed, repeats }, goTo) {
        const rows = [];
        for (const { text, place, isLost } of effects ?? []) {
            const says = isLost ? [make("s", {}, text), " (lost in the crash)"] : [text];
            rows.push(make("div", { class: "report-row" }, place && VerdictReport.link(place, goTo), place && ": ", ...says));
        }
        for (const { name, before, after } of changes ?? []) {
            rows.push(make("div", { class: "report-row" }, name && `${name}: `, before && `${before} → `, make("b", {}, after)));
        }
        if (printed) rows.push(make("div", { class: "report-row report-printed" }, make("span", {}, "prints "), String(printed).trimEnd()));
        if (repeats) rows.push(make("div", { class: "report-repeats" }, `↻ ${repeats}`));
        return rows;
    }

    /** Creates rows for some events of a range, and gaps for the others. @param {number} start @param {number} end @param {(index: number) => boolean} isShown */
    #range(start, end, isShown) {
        const items = new DocumentFragment();
        for (let index = start; index < end; index += 1) {
            if (isShown(index)) {
                items.append(this.#row(index));
                continue;
            }
            const first = index;
            while (index + 1 < end && !isShown(index + 1)) index += 1;
            items.append(this.#gap(first, index + 1));
        }
        return items;
    }

    /** @param {number} index */
    #row(index) {
        const event = this.#events[index];
        const choose = () => {
            this.select(index);
            this.#actions.onSelect(index);
        };
        const row = make("li", { class: "report-event" },
            button(event.time, choose, { class: "report-time", title: "Show this event" }),
            make("div", {}, make("div", { class: "report-says" }, event.says), ...EventList.details(event, this.#actions.goTo)));
        row.classList.toggle("report-marked", Boolean(event.isMarked));
        row.classList.toggle("report-different", Boolean(event.isDifferent));
        row.classList.toggle("report-fault", Boolean(event.isFault));
        this.#items[index] = row;
        return row;
    }

    /** @param {number} start @param {number} end */
    #gap(start, end) {
        const open = () => {
            this.#unfold(start, EventList.#PAGE);
            this.#items[start].querySelector("button")?.focus();
        };
        const label = end - start === 1 ? "1 more event" : `${end - start} more events`;
        const gap = make("li", { class: "report-gap" }, button(label, open, { class: "report-more" }));
        for (let index = start; index < end; index += 1) this.#items[index] = gap;
        return gap;
    }

    /** Shows up to `count` events of a gap, beginning with this one. @param {number} first @param {number} count */
    #unfold(first, count) {
        const gap = this.#items[first];
        if (!gap.classList.contains("report-gap")) return;
        const start = this.#items.indexOf(gap);
        const end = this.#items.lastIndexOf(gap) + 1;
        gap.replaceWith(this.#range(start, end, (index) => index >= first && index < first + count));
    }
}
