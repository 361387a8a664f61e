// Groups the records of a judged run into events, describes them, and picks the main ones.
/* global labList */
/* exported RunEvents */

class RunEvents {
    /** The kinds of records that belong to the event that caused them. */
    static #EFFECTS = new Set(["Send", "Deliver", "Store", "SetTimer", "CancelTimer", "Choose", "Facts"]);
    /** The kinds that call a handler. All other kinds are faults, or the ends of faults. */
    static #HANDLED = new Set(["Start", "Request", "Receive", "Timeout"]);
    /** The kinds that no node notices. */
    static #OF_NETWORK = new Set(["Lose", "Duplicate", "Forge", "Cut", "Heal"]);
    /** The effects that a crash can prevent. @type {Record<string, string>} */
    static #UNDONE = { Send: "a send", Deliver: "a delivery", Store: "a write", TornStore: "the end of a write", SetTimer: "setting a timer", CancelTimer: "cancelling a timer" };
    /** The number of events of one sort that a reader takes in at a glance. */
    static #FEW = 10;
    /** The number of events with a change of state up to which a shrunk run lists all of them. */
    static #MOST_CHANGES = 30;
    /** The number of an event's effects that are listed. A flood has thousands. */
    static #MOST_EFFECTS = 20;

    /** @type {RunEvent[]} */
    all = [];
    #run;
    #overview;
    #records;
    #hidden;
    /** The packets, by their ids. */
    #trips;
    /** The index of each record's event. @type {number[]} */
    #owners = [];

    /** @param {JudgedRun} run @param {RunOverview} overview @param {RunStates} states */
    constructor(run, overview, states) {
        this.#run = run;
        this.#overview = overview;
        this.#records = run.trace.records.map(RunEvents.#read);
        this.#hidden = new Set(overview.hidden);
        this.#trips = new Map(overview.trips.map((trip) => [trip.id, trip]));
        this.#group();
        this.#attachFindings();
        for (const event of this.all) this.#describe(event, states);
        this.#countRepeatedLosses();
        for (const event of [...this.#main(), ...this.#interrupted()]) event.isMain = true;
        if (run.isStandstill || run.omitted || this.all.length === 0) this.all.push(this.#ending());
    }

    /** Returns the index of a record's event. @param {number} record */
    indexOf(record) {
        return this.#owners[record];
    }

    /** Returns the index of the event that shows the violation, or else of the last one. */
    opening() {
        const violation = this.all.findLastIndex(({ isMarked }) => isMarked);
        return violation >= 0 ? violation : Math.max(0, this.all.findLastIndex(({ isRoutine }) => !isRoutine));
    }

    /** @param {any} record @returns {RunRecord} */
    static #read({ at, node, cause, what }) {
        const [kind, details] = typeof what === "string" ? [what, {}] : Object.entries(what)[0];
        return { at, node, cause, kind, details };
    }

    /** Returns the events of these records, skipping records that the trace leaves out. @param {(number | null)[]} records */
    #eventsOf(records) {
        return records.flatMap((record) => (record === null ? [] : this.all[this.#owners[record]] ?? []));
    }

    #group() {
        for (const [index, { at }] of this.#records.entries()) {
            const owner = this.#ownerOf(index) ?? this.all.length;
            this.all[owner] ??= { records: [], end: 0, at, time: this.#overview.times[index], says: "" };
            this.all[owner].records.push(index);
            this.#owners.push(owner);
        }
        // A loss can be recorded between two effects of one handler, but the picture shows all of those at once.
        let end = 0;
        for (const event of this.all) {
            end = Math.max(end, event.records[event.records.length - 1] + 1);
            event.end = end;
        }
    }

    /** Returns the index of the event that a record continues, if any. @param {number} index */
    #ownerOf(index) {
        const { kind, cause, at } = this.#records[index];
        if (RunEvents.#EFFECTS.has(kind)) return this.#owners[cause ?? index - 1];
        // A partition has a record for each link.
        const previous = this.#records[index - 1];
        const isSamePartition = ["Cut", "Heal"].includes(kind) && previous?.kind === kind && previous.at === at;
        return isSamePartition ? this.#owners[index - 1] : undefined;
    }

    /** Adds what the judge knows beyond the trace. */
    #attachFindings() {
        const { marked, printed, effects = [] } = this.#run;
        for (const event of this.#eventsOf(marked)) event.isMarked = true;
        for (const [record, text] of printed) {
            for (const event of this.#eventsOf([record])) event.printed = event.printed ? `${event.printed.trimEnd()}\n${text}` : text;
        }
        for (const [record, text, place] of effects) {
            for (const event of this.#eventsOf([record])) (event.lines ??= []).push({ text, place });
        }
    }

    /** @param {RunEvent} event @param {RunStates} states */
    #describe(event, states) {
        const [first] = event.records;
        const { kind, node, details } = this.#records[first];
        const reachesLayer = Boolean(event.lines || event.printed) || event.records.some((record) => !this.#hidden.has(record));
        event.says = this.#sentence(event);
        event.value = details.request ?? details.packet;
        event.node = RunEvents.#OF_NETWORK.has(kind) ? undefined : node;
        event.changes = states.changes(first, node);
        event.isFault = !RunEvents.#HANDLED.has(kind);
        event.isHidden = this.#hidden.has(first);
        event.isRoutine = !reachesLayer && !event.isFault && !event.isMarked && event.changes.length === 0;
        const effects = event.records.slice(1).filter((record) => RunEvents.#EFFECTS.has(this.#records[record].kind));
        // The picture leaves out what a node sends to itself, but a list of receivers must be complete.
        const packetOf = (/** @type {number} */ record) => this.#records[record].details.packet;
        const drawnPackets = new Set(effects.filter((record) => !this.#hidden.has(record)).flatMap((record) => packetOf(record) ?? []));
        const shown = effects.filter((record) => event.isHidden || !this.#hidden.has(record) || drawnPackets.has(packetOf(record)));
        event.effects = RunEvents.#abridged(this.#sentencesOfEffects(shown).map((text) => ({ text })));
        event.lines &&= RunEvents.#abridged(event.lines);
    }

    /** @param {RunEvent} event */
    #sentence({ records }) {
        const { names, sentences } = this.#overview;
        const { kind, details } = this.#records[records[0]];
        if (["Cut", "Heal"].includes(kind) && records.length > 1) {
            const links = records.map((record) => this.#records[record]).map((it) => `${names[it.node]} → ${names[it.details.to]}`);
            return `the links ${labList(links)} are ${kind === "Cut" ? "cut" : "healed"}`;
        }
        const says = sentences[records[0]] ?? kind;
        const undone = [...new Set(details.undone)].map((effect) => RunEvents.#UNDONE[effect]);
        return undone.length > 0 ? `${says}, which prevents ${labList(undone)}` : says;
    }

    /** Returns the first effects, and counts the others. @param {{ text: string }[]} all */
    static #abridged(all) {
        const more = all.length - RunEvents.#MOST_EFFECTS;
        return more > 1 ? [...all.slice(0, RunEvents.#MOST_EFFECTS), { text: `and ${more} more effects` }] : all;
    }

    /** Describes effects, with one sentence for a packet that goes to several nodes in a row. @param {number[]} records */
    #sentencesOfEffects(records) {
        const { names, sentences } = this.#overview;
        /** @type {{ packet?: string, parts: string[] }[]} */
        const groups = [];
        for (const record of records) {
            const { id, packet } = this.#records[record].details;
            const trip = this.#trips.get(id);
            const last = groups.at(-1);
            if (trip && last && last.packet === packet && last.parts.length < names.length) last.parts.push(names[trip.to]);
            else if (sentences[record]) groups.push({ packet, parts: [sentences[record]] });
        }
        return groups.map(({ parts }) => labList(parts));
    }

    /** A crash or a cut loses every heartbeat. Such losses would bury the main events, so the first one on each link counts the others. */
    #countRepeatedLosses() {
        /** The losses on each link, between two other faults. @type {Map<string, RunEvent[]>} */
        const series = new Map();
        let otherFaults = 0;
        for (const event of this.all.filter(({ isFault }) => isFault)) {
            const { details } = this.#records[event.records[0]];
            const trip = this.#trips.get(details.id);
            if (!trip) otherFaults += 1;
            if (!trip || !["Down", "Cut"].includes(details.why)) continue;
            const key = [otherFaults, trip.from, trip.to].join();
            if (!series.has(key)) series.set(key, []);
            series.get(key)?.push(event);
        }
        for (const [first, ...later] of series.values()) {
            if (later.length < 2) continue;
            first.says += `, as are ${later.length} more on this link until ${later.at(-1)?.time}`;
            for (const event of later) event.isFault = false;
        }
    }

    /** Returns the events during which a node crashed. The sentence of the crash refers to them. */
    #interrupted() {
        return this.all.flatMap((crash, index) => {
            if (typeof this.#records[crash.records[0]].details.after_effects !== "number") return [];
            return this.all.slice(0, index).findLast(({ node }) => node === crash.node) ?? [];
        });
    }

    /** Returns the events that lead into the run. */
    #main() {
        const { main, marked, isStandstill } = this.#run;
        const notable = this.all.filter((event) => !event.isRoutine && !this.#has(event, "Start"));
        if (notable.length <= RunEvents.#FEW) return notable;
        const ofApplication = notable.filter((event) => this.#has(event, "Request") || this.#has(event, "Deliver"));
        const context = ofApplication.length <= RunEvents.#FEW ? ofApplication : [];
        if (main?.length) {
            // A judge that names main events has shrunk the run, so each change of state is likely to matter.
            const changing = notable.filter(({ changes }) => changes?.length);
            return [...this.#eventsOf(main), ...context, ...(changing.length <= RunEvents.#MOST_CHANGES ? changing : [])];
        }
        if (marked.length === 0 && !isStandstill) return ofApplication.slice(0, RunEvents.#FEW);
        const causes = this.#eventsOf(marked).flatMap((event) => this.#causeOf(event) ?? []);
        return [...causes, ...context, ...this.#elections(), ...(isStandstill ? this.#lastProgress(notable) : [])];
    }

    /** @param {RunEvent} event @param {string} kind */
    #has({ records }, kind) {
        return records.some((record) => this.#records[record].kind === kind);
    }

    /** Returns the event that sent this one's packet or set its timer. @param {RunEvent} event @returns {RunEvent | undefined} */
    #causeOf({ records }) {
        return this.#eventsOf([this.#records[records[0]].cause])[0];
    }

    /** Returns the latest events in which a node became the leader. */
    #elections() {
        const roles = new Map();
        const records = [];
        for (const { node, role, record } of this.#overview.stage.scenes) {
            if (role === "leader" && roles.get(node) !== role) records.push(record);
            roles.set(node, role);
        }
        return this.#eventsOf(records.slice(-RunEvents.#FEW));
    }

    /** Returns how far a run got before its standstill: the consequences of the marked events, and each node's last change. @param {RunEvent[]} events */
    #lastProgress(events) {
        const consequences = events.filter((event) => this.#causeOf(event)?.isMarked);
        const lastChanges = this.#overview.names.flatMap((_, node) => events.findLast((event) => event.node === node && event.changes?.length) ?? []);
        return [...consequences.slice(0, RunEvents.#FEW), ...lastChanges];
    }

    /** Returns the end of the run as an event of its own, because no other event shows that something never happens. @returns {RunEvent} */
    #ending() {
        const { omitted, isStandstill } = this.#run;
        const { at, time } = this.all.at(-1) ?? { at: 0, time: "0 ms" };
        const says = omitted
            ? `the run goes on with at least ${omitted.toLocaleString("en")} more events and effects, which are left out`
            : `the run ends with ${this.#pending()}`;
        return { records: [], end: this.#records.length, at, time, says, isMain: true, isMarked: isStandstill };
    }

    /** Describes the packets and timers that remain at the end. */
    #pending() {
        const { names, trips } = this.#overview;
        const timers = names.map(() => new Set());
        for (const { kind, node, details } of this.#records) {
            if (kind === "SetTimer") timers[node].add(details.timer);
            if (kind === "Timeout" || kind === "CancelTimer") timers[node].delete(details.timer);
            if (kind === "Crash") timers[node].clear();
        }
        const waiting = names.filter((_, node) => timers[node].size > 0);
        const flying = trips.filter(({ ends }) => ends === null).length;
        const packets = `${flying || "no"} ${flying > 1 ? "packets" : "packet"} in flight`;
        return `${packets} and ${waiting.length > 0 ? `a timer running at ${labList(waiting)}` : "no timer running"}`;
    }
}
