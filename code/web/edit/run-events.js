// Groups the records of a judged run into events, describes them, and picks the main ones.
/* global EventPath, labList, RunValues */
/* exported RunEvents */

class RunEvents {
    /** The kinds of records that belong to the event that caused them. */
    static #EFFECTS = new Set(["Send", "Deliver", "Store", "SetTimer", "CancelTimer", "Choose", "Facts"]);
    /** The kinds that call a handler. All other kinds are faults, or the ends of faults. */
    static #HANDLED = new Set(["Start", "Request", "Receive", "Timeout"]);
    /** The kinds that no node notices. */
    static #OF_NETWORK = new Set(["Lose", "Duplicate", "Forge", "Cut", "Heal"]);
    /** The effects before and after a crash. @type {Record<string, string>} */
    static #NOUNS = { Send: "send", Deliver: "indication", Store: "write", TornStore: "part of a write", SetTimer: "timer", CancelTimer: "cancellation" };
    /** The number of events of one sort that a reader takes in at a glance. */
    static #FEW = 10;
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

    /** @param {JudgedRun} run @param {RunOverview} overview @param {RunStates} states @param {(texts: string[]) => string[]} written */
    constructor(run, overview, states, written) {
        this.#run = run;
        this.#overview = overview;
        this.#records = run.trace.records.map(RunEvents.#read);
        // A write has no label in the picture, so its sentence has the value in full.
        overview.sentences = overview.sentences.map((text, index) => (text && this.#records[index].kind === "Store" ? RunValues.plain(text) : text));
        this.#hidden = new Set(overview.hidden);
        this.#trips = new Map(overview.trips.map((trip) => [trip.id, trip]));
        this.#group();
        this.#attachFindings(written);
        for (const event of this.all) this.#describe(event, states);
        for (const [index, event] of this.all.entries()) this.#describeCrash(event, index);
        if (run.accident === "panic") for (const event of this.#eventsOf([this.#records.length - 1])) event.says += ", and panics";
        for (const event of [...this.#main(), ...this.all.filter(({ crash, isNeeded }) => crash || isNeeded)]) event.isMain = true;
        this.#leaveOutMinorFaults();
        EventPath.condense(this.all, Boolean(run.isStandstill));
        if (run.isStandstill || run.omitted || this.all.length === 0) this.all.push(this.#ending());
    }

    /** Returns the index of a record's event. @param {number} record */
    indexOf(record) {
        return this.#owners[record];
    }

    /** Returns the index of the event that shows the violation, or else of the last one. */
    violation() {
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

    /** Adds what the judge knows beyond the trace. @param {(texts: string[]) => string[]} written */
    #attachFindings(written) {
        const { marked, printed, effects = [], needed = [] } = this.#run;
        for (const event of this.#eventsOf(needed)) event.isNeeded = true;
        for (const event of this.#eventsOf(marked)) event.isMarked = true;
        for (const [record, text] of printed) {
            for (const event of this.#eventsOf([record])) event.printed = event.printed ? `${event.printed.trimEnd()}\n${text}` : text;
        }
        const texts = written(effects.map(([, text]) => text));
        for (const [index, [record, printed, place]] of effects.entries()) {
            for (const event of this.#eventsOf([record])) {
                (event.lines ??= []).push({ text: texts[index], place });
                (event.printedEffects ??= []).push(printed);
            }
        }
    }

    /** @param {RunEvent} event @param {RunStates} states */
    #describe(event, states) {
        const [first] = event.records;
        const { kind, node, details } = this.#records[first];
        const reachesLayer = Boolean(event.lines || event.printed) || event.records.some((record) => !this.#hidden.has(record));
        event.says = this.#sentence(event);
        event.kind = kind;
        event.content = this.#overview.contents[first] ?? details.timer;
        if (kind === "Receive") Object.assign(event, this.#journey(first));
        Object.assign(event, this.#outage(event));
        event.node = RunEvents.#OF_NETWORK.has(kind) ? undefined : node;
        event.changes = states.changes(first, node);
        event.isFault = !RunEvents.#HANDLED.has(kind);
        event.isHidden = this.#hidden.has(first);
        event.isRoutine = !reachesLayer && !event.isFault && !event.isMarked && event.changes.length === 0;
        const effects = event.records.slice(1).filter((record) => RunEvents.#EFFECTS.has(this.#records[record].kind));
        // The picture leaves out what a node sends to itself, but a list of receivers must be complete.
        const packetOf = (/** @type {number} */ record) => this.#records[record].details.packet;
        const drawnPackets = new Set(effects.filter((record) => !this.#hidden.has(record)).flatMap((record) => packetOf(record) ?? []));
        const shown = new Set(effects.filter((record) => event.isHidden || !this.#hidden.has(record) || drawnPackets.has(packetOf(record))));
        event.acts = effects.flatMap((record) => this.#act(record, shown.has(record)) ?? []);
        event.effects = RunEvents.#abridged(this.#sentencesOfEffects([...shown]).map((text) => ({ text })));
        event.lines &&= RunEvents.#abridged(event.lines);
    }

    /** Returns the sender of the packet that a record receives, and the time at which it was sent. @param {number} record */
    #journey(record) {
        let sending = this.#records[record];
        while (sending.kind !== "Send" && sending.cause !== null) sending = this.#records[sending.cause];
        return { from: sending.node, sentAt: sending.at };
    }

    /** @param {number} record @param {boolean} isShown @returns {RunAct | undefined} */
    #act(record, isShown) {
        const { kind, at, details } = this.#records[record];
        if (kind === "Choose") return undefined;
        const content = this.#overview.contents[record] ?? details.timer ?? JSON.stringify(details.facts);
        const [to, length] = [this.#trips.get(details.id)?.to, kind === "SetTimer" ? details.due - at : undefined];
        return { kind, content, to, length, isShown: isShown || kind === "Facts", says: this.#overview.sentences[record] ?? undefined };
    }

    /** Says of a crash within a handler which effects have happened, and which are lost. @param {RunEvent} event @param {number} index */
    #describeCrash(event, index) {
        const { kind, node, details } = this.#records[event.records[0]];
        const interrupted = kind === "Crash" && typeof details.after_effects === "number" && this.all.slice(0, index).findLast((it) => it.node === node);
        if (!interrupted) return;
        const [done, lost] = [interrupted.acts?.map((act) => act.kind), details.undone].map(RunEvents.#counted);
        interrupted.crash = { event, lost };
        event.says = `${this.#overview.names[node]} crashes within a handler${done && `, after ${done}`}${lost && `, and so loses ${lost}`}`;
    }

    /** Counts effects by their kinds. Timers are left out beside other effects, because a crash ends them anyway. @param {string[]} [kinds] */
    static #counted(kinds = []) {
        const effects = kinds.filter((kind) => kind in RunEvents.#NOUNS);
        const lasting = effects.filter((kind) => !kind.endsWith("Timer"));
        const nouns = Map.groupBy(lasting.length > 0 ? lasting : effects, (kind) => RunEvents.#NOUNS[kind]);
        const parts = [...nouns].map(([noun, { length }]) => (length > 1 ? `${length} ${noun}s` : `${noun === "indication" ? "an" : "a"} ${noun}`));
        return parts.length > 0 ? labList(parts) : "";
    }

    /** @param {RunEvent} event */
    #sentence({ records }) {
        const { names, sentences } = this.#overview;
        const { kind, details } = this.#records[records[0]];
        if (["Cut", "Heal"].includes(kind) && records.length > 1) {
            const links = records.map((record) => this.#records[record]).map((it) => `${names[it.node]} → ${names[it.details.to]}`);
            return `the links ${labList(links)} are ${kind === "Cut" ? "cut" : "healed"}`;
        }
        // A run without this fault also lacks the uncertainty, which may be all that a violation needs of it.
        const uncertainty = details.clock?.uncertainty ? `, with an uncertainty of ${details.clock.uncertainty / 1e6} ms` : "";
        return (sentences[records[0]] ?? kind) + uncertainty;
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

    /** Returns the links or the node that an event blocks or heals, or at which it loses a packet. @param {RunEvent} event */
    #outage({ records }) {
        const { kind, node, details } = this.#records[records[0]];
        const links = () => records.map((record) => this.#records[record]).map((it) => `${it.node}>${it.details.to}`);
        const trip = this.#trips.get(details.id);
        if (kind === "Cut") return { blocks: links() };
        if (kind === "Heal") return { heals: links() };
        if (kind === "Crash") return { blocks: [`${node}`] };
        if (!trip || !["Cut", "Down"].includes(details.why)) return {};
        return { lostAt: details.why === "Cut" ? `${trip.from}>${trip.to}` : `${trip.to}` };
    }

    /** If shrinking has left many lost and duplicated packets, only those of the main events stay on the path. */
    #leaveOutMinorFaults() {
        const faults = this.all.filter(({ kind, lostAt }) => (kind === "Lose" || kind === "Duplicate") && !lostAt);
        if (faults.length <= RunEvents.#FEW || !this.#run.main?.length) return;
        for (const fault of faults) {
            const sender = this.#causeOf(fault);
            fault.isFault = Boolean(sender && (sender.isMain || sender.isMarked) && !fault.isHidden);
        }
    }

    /** Returns the events that lead into the run. */
    #main() {
        const { main, marked, isStandstill } = this.#run;
        const notable = this.all.filter((event) => !event.isRoutine && !this.#has(event, "Start"));
        // A run that passes leads to nothing in particular.
        if (notable.length <= RunEvents.#FEW || (marked.length === 0 && !isStandstill)) return notable;
        const ofApplication = notable.filter((event) => this.#has(event, "Request") || this.#has(event, "Deliver"));
        const context = ofApplication.length <= RunEvents.#FEW ? ofApplication : [];
        if (main?.length) return [...this.#eventsOf(main).filter((event) => notable.includes(event)), ...context];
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
            : this.#pending();
        const effects = this.#run.waited ? [{ text: this.#run.waited }] : [];
        return { records: [], end: this.#records.length, at, time, says, effects, isMain: true, isMarked: isStandstill };
    }

    /** Describes the end of the run, with the packets and timers that remain. */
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
        // A judge lets a run go on for longer than it records, unless nothing can happen any more.
        const subject = flying + waiting.length > 0 ? "the recorded part of the run" : "the run";
        return `${subject} ends with ${packets} and ${waiting.length > 0 ? `a timer running at ${labList(waiting)}` : "no timer running"}`;
    }
}
