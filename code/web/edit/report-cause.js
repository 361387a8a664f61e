// The part of a verdict that tells the cause in a run without an original: the faults that it needs, and the deciding events.
/* global button, EventList, labList, make, VerdictReport */
/* exported ReportCause */

/**
 * @typedef {NonNullable<ReportedEvent["effects"]>[number] & { kind?: string, isMarked?: boolean }} DecidingEffect
 *     with the kind of its record, such as `Send`, and whether it shows the violation
 * @typedef {Omit<RunEvent, "effects"> & { effects?: DecidingEffect[], handler?: DecidingEffect, isFocus?: boolean }} DecidingEvent
 *     an event that may know the call of its handler, and whether the judge would look at it first
 */

class ReportCause {
    /** The greatest numbers of faults in a sentence, of events, of an event's effects and changes, and of the characters of a fault and of a value. */
    static #MOST = { faults: 3, events: 2, effects: 3, changes: 2, fault: 120, value: 110 };

    /** @param {RunView} view @param {boolean} isStandstill whether the violation is that something never happens @param {(place: CodePlace) => void} goTo */
    static of(view, isStandstill, goTo) {
        const deciding = ReportCause.#deciding(view.events, isStandstill);
        const title = isStandstill ? "Look at this event first:" : `The deciding ${deciding.length === 1 ? "event" : "events"}:`;
        const parts = [
            ReportCause.faults(view),
            ReportCause.absent(view),
            deciding.length > 0 && make("p", { class: "report-prose" }, make("b", {}, title)),
            ...deciding.map((event) => ReportCause.#event(view, event, goTo)),
        ];
        return parts.some(Boolean) ? make("div", { class: "report-cause" }, ...parts) : undefined;
    }

    /** Returns the last marked events. If there is room, it goes to one that a needed crash interrupts. Adds the recovery from such a crash. @param {DecidingEvent[]} events @param {boolean} isStandstill */
    static #deciding(events, isStandstill) {
        // No event of a standstill is known to be wrong.
        if (isStandstill) return events.filter(({ isFocus }) => isFocus);
        const marked = events.filter(({ isMarked }) => isMarked);
        // The call of an operation says less than its answer.
        const telling = marked.filter((it) => it === marked.at(-1) || it.kind !== "Request" || it.acts?.some(({ kind }) => kind === "Deliver"));
        const interrupted = events.filter((it) => it.crash?.event.isNeeded && !telling.includes(it));
        const chosen = [...interrupted, ...telling].slice(-ReportCause.#MOST.events);
        // A missing store shows only in what a node has forgotten when it recovers.
        const recovery = events.find((it) => it.kind === "Recover" && it.changes?.length && events.some(({ kind, node, isNeeded }) => kind === "Crash" && isNeeded && node === it.node));
        return events.filter((it) => chosen.includes(it) || it === recovery);
    }

    /** Names the faults without any of which the run keeps the guarantee. @param {RunView} view */
    static faults(view) {
        const faults = view.events.filter(({ isNeeded }) => isNeeded);
        if (faults.length === 0) return undefined;
        const told = (/** @type {RunEvent} */ fault) => ["at ", ReportCause.#time(view, fault), ` ${fault.says}${fault.kind === "Receive" ? ", which is late" : ""}`];
        const sentence = (/** @type {RunEvent[]} */ some) => some.flatMap((fault, index) => [index > 0 && "; ", ...told(fault)]);
        // Of many faults, those of the nodes say more than the fates of single packets.
        const isPacket = (/** @type {RunEvent} */ { kind }) => kind === "Receive" || kind === "Lose" || kind === "Duplicate";
        const short = faults.filter(({ says }) => says.length <= ReportCause.#MOST.fault);
        const chosen = short.toSorted((one, other) => Number(isPacket(one)) - Number(isPacket(other))).slice(0, ReportCause.#MOST.faults);
        const [named, others] = [true, false].map((isNamed) => faults.filter((fault) => chosen.includes(fault) === isNamed));
        const count = `${others.length}${named.length > 0 ? " more" : ""} ${others.length === 1 ? "fault" : "faults"}`;
        return make("div", { class: "report-faults" },
            named.length > 0 && make("p", { class: "report-prose" }, "The violation needs this: ", ...sentence(named), "."),
            others.length > 0 && VerdictReport.fold(`It needs ${count}`, make("div", {}, ...others.map((fault) => make("p", { class: "report-prose" }, ...told(fault))))));
    }

    /** Shrinking takes nodes out of a run. Their crash at 0 ms is often above the part of the picture that is in view. @param {RunView} view */
    static absent(view) {
        const isBack = (/** @type {RunEvent} */ crash) => view.events.some(({ kind, node }) => kind === "Recover" && node === crash.node);
        const names = view.events.filter((it) => it.kind === "Crash" && it.at === 0 && !it.isNeeded && !isBack(it)).map(({ node }) => view.nameOf(node));
        return names.length > 0 && VerdictReport.prose(`${labList(names)} ${names.length === 1 ? "is" : "are"} down throughout this run.`);
    }

    /** Shows an event with its main effects, and with its handler if they have no lines. @param {RunView} view @param {DecidingEvent} event @param {(place: CodePlace) => void} goTo */
    static #event(view, event, goTo) {
        const { effects = [], changes = [], handler, says } = event;
        const most = ReportCause.#MOST;
        const cut = (/** @type {string} */ text) => (text.length > most.value ? `${text.slice(0, most.value)}…` : text);
        const weight = (/** @type {DecidingEffect} */ { kind = "", isMarked }) => ["Send", "Store", "Deliver", "marked"].indexOf(isMarked ? "marked" : kind);
        const main = effects.toSorted((one, other) => weight(one) - weight(other)).slice(-most.effects);
        const lines = [...(handler && !main.some(({ place }) => place) ? [handler] : []), ...effects.filter((it) => main.includes(it))];
        const rows = EventList.details({
            effects: lines.map((line) => ({ ...line, text: cut(line.text) })),
            changes: changes.slice(0, most.changes).map(({ name, before, after }) => ({ name, before: before && cut(before), after: cut(after) })),
        }, goTo);
        const isAbridged = effects.length > most.effects || changes.length > most.changes;
        const since = event.kind === "Recover" && changes.length > 0 && ". Its state is compared with that before the crash";
        return make("div", { class: "report-deciding" }, make("div", {}, ReportCause.#time(view, event), `: ${says}`, since, isAbridged && ". Among other things:"), ...rows);
    }

    /** Creates a link to an event. @param {RunView} view @param {RunEvent} event */
    static #time(view, event) {
        return button(event.time, () => view.reveal(view.events.indexOf(event)), { class: "report-place", title: "Show this event" });
    }
}
