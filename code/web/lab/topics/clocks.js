// The labs on causality: events on lifelines, how each got its timestamp, and what two timestamps reveal.
/* global draw, labColour, labInFlight, labWidth, labText, labBox, labLine, labArrow */
/* exported LAB_CLOCK */

/**
 * @typedef {object} ClockEvent a local step, a send or a receipt
 * @property {LabEvent} source the record with its timestamp
 * @property {number} index
 * @property {number} node
 * @property {number} row
 * @property {number[]} time a Lamport timestamp has one entry
 * @property {ClockEvent} [previous] the event before it at its node
 * @property {ClockEvent} [send] the send of the message that it receives
 * @property {bigint} past has a bit for each event that happened before it
 */

/** The events of a run, ordered by the messages between them and not by their timestamps, which a bug may falsify. */
class LabCausality {
    /** @type {WeakMap<LabRun, LabCausality>} */
    static known = new WeakMap();

    /** @param {LabRun} run */
    static of(run) {
        return this.known.get(run) ?? new this(run);
    }

    /** @param {ClockEvent} a @param {ClockEvent} b */
    static isBefore(a, b) {
        return ((b.past >> BigInt(a.index)) & 1n) === 1n;
    }

    /** @param {LabRun} run */
    constructor(run) {
        /** @type {ClockEvent[]} */
        this.events = [];
        for (const source of run.events.filter(({ kind }) => kind === "Deliver")) {
            const { node, value } = source;
            const previous = this.events.findLast((it) => it.node === node);
            const send = this.sendOf(source.cause?.kind === "Receive" ? source.cause : undefined);
            const causes = [previous, send].flatMap((it) => it ?? []);
            const row = Math.max(this.events.at(-1)?.row ?? 0, ...causes.map((it) => it.row + 1));
            const past = causes.reduce((bits, it) => bits | it.past | (1n << BigInt(it.index)), 0n);
            this.events.push({ source, index: this.events.length, node, row, time: [value.time].flat(), previous, send, past });
        }
        this.messages = run.stage.trips.flatMap((trip) => {
            const send = this.sendOf(run.events[trip.record]);
            const end = run.events.find((it) => it.trip === trip && ["Receive", "Lose"].includes(it.kind));
            const receipt = this.events.find(({ source }) => source.cause === end);
            const packet = run.events.find((it) => it.kind === "Send" && it.cause === send?.source.cause);
            return send ? [{ trip, send, end, receipt, time: /** @type {number[]} */ ([packet?.value[0]].flat()) }] : [];
        });
        LabCausality.known.set(run, this);
    }

    /** Follows a record about a packet back to its send. @param {LabEvent | undefined} record @returns {ClockEvent | undefined} */
    sendOf(record) {
        if (record?.kind !== "Send") return record && this.sendOf(record.cause);
        return this.events.findLast(({ source }) => source.cause === record.cause);
    }

    /** Returns the timestamp on the message that an event receives. @param {ClockEvent} event */
    carried(event) {
        return this.messages.find(({ receipt }) => receipt === event)?.time;
    }
}

/** A space-time diagram of the latest events, in which time runs down, as in the lessons' figures. */
class LabLifelines {
    /** @param {LabMoment} moment @param {BoardRoom} room @param {(event: ClockEvent) => string} label */
    constructor(moment, room, label) {
        this.moment = moment;
        this.room = room;
        this.label = label;
        this.causality = LabCausality.of(moment.run);
        const { events, messages } = this.causality;
        this.events = events.filter(({ source }) => source.record < moment.past.length);
        this.size = room.width > 360 ? 15 : 13;
        this.pill = labWidth(events.map(label).reduce((a, b) => (b.length > a.length ? b : a), "00"), this.size, true) + 14;
        const needed = Math.max(2, (events.at(-1)?.row ?? 0) + (messages.every(({ receipt }) => receipt) ? 1 : 2));
        const rows = Math.min(needed, Math.floor((room.height - 38) / 32));
        this.step = (room.height - 38) / rows;
        this.latest = this.events.at(-1)?.row ?? 0;
        /** The top row. Once the diagram has scrolled, it stands for all earlier events. */
        this.top = Math.max(0, Math.min(needed, this.latest + 2) - rows);
        this.first = this.top > 0 ? this.top + 1 : 0;
        this.shown = this.events.filter(({ row }) => row >= this.first);
        /** The centres of the labels. */
        this.taken = this.shown.map(({ row, node }) => [this.x(node), this.y(row)]);
        if (room.memory.events !== this.events.length) Object.assign(room.memory, { events: this.events.length, picks: [] });
        /** The events that the reader has selected since the latest one happened, newest first. @type {ClockEvent[]} */
        this.picks = room.memory.picks.map((/** @type {number} */ index) => events[index]);
    }

    /** @param {number} node */
    x(node) {
        return (this.room.width * (node + 0.5)) / this.moment.run.names.length;
    }

    /** @param {number} row */
    y(row) {
        return Math.min(this.room.height - 10, 32 + (Math.max(0, row - this.top) + 0.5) * this.step);
    }

    /** @param {(event: ClockEvent) => string} colour @param {ClockEvent[]} selected @param {boolean} isStamped whether messages show timestamps */
    parts(colour, selected, isStamped) {
        const { past, run } = this.moment;
        const isShown = (/** @type {LabCausality["messages"][0]} */ { trip, send, end, receipt }) =>
            Math.max(trip.record, send.source.record) < past.length && ((receipt ?? send).row >= this.first || !end || end.record >= past.length);
        const stubs = run.names.flatMap((_, node) => this.stub(node));
        const messages = this.causality.messages.filter(isShown).slice(-24).reverse().map((it) => this.message(it, isStamped, selected[0]));
        return [...run.names.map((_, node) => this.lifeline(node)), ...messages.map(([arrow]) => arrow), ...messages.flatMap((it) => it.slice(1)),
            ...stubs, ...this.shown.map((event) => this.event(event, colour(event), selected))];
    }

    /** Stands for a node's events that have left the picture, where their messages begin. @param {number} node */
    stub(node) {
        if (!this.events.some((it) => it.node === node && it.row < this.first)) return [];
        const [x, y, width] = [this.x(node), this.y(this.top), Math.max(50, this.pill)];
        this.taken.push([x - 10, y], [x + 10, y]);
        return [labBox(x - width / 2, y - 12, width, 24, "soft", { rx: 12, fill: labColour("paper"), "fill-opacity": 1, "stroke-dasharray": "2 3" }),
            labText(x, y + 4, "earlier", { size: 12, colour: "soft" })];
    }

    /** @param {number} node */
    lifeline(node) {
        const { run, scenes, past, now } = this.moment;
        const [x, name, state] = [this.x(node), run.names[node], scenes[node]?.is];
        const isCut = (/** @type {number} */ to) => run.stage.cuts.findLast((it) => it.record < past.length && it.from === node && it.to === to)?.cut
            && !labInFlight(run.stage.trips, [node, to], now) && !labInFlight(run.stage.trips, [to, node], now);
        const fault = state === "down" ? "down" : state === "paused" ? state : run.names.every((_, to) => to === node || isCut(to)) && "cut off";
        const colour = fault === "paused" ? "wait" : fault ? "bad" : "ink";
        const face = draw("g", {}, labBox(x - 32, 1, 64, 28, colour, { rx: 7, "fill-opacity": 0.08 }),
            labText(x, 20, fault ? `${name} ${fault}` : name, { size: fault ? 12 : 15, bold: true, colour }));
        return draw("g", {}, labArrow(x, 30, x, this.room.height - 1, "line", { "stroke-dasharray": state === "down" ? "2 6" : "none" }), this.room.handle(face, `Node ${name}`, { node }));
    }

    /** @param {ClockEvent} event @param {string} colour @param {ClockEvent[]} selected */
    event(event, colour, selected) {
        const [x, y, isSelected] = [this.x(event.node), this.y(event.row), selected.includes(event)];
        const box = (/** @type {string} */ fill, /** @type {Attributes} */ look) => labBox(x - this.pill / 2, y - 12, this.pill, 24, fill, { rx: 12, ...look });
        const part = draw("g", { "aria-pressed": String(isSelected) }, box("paper", { "fill-opacity": 1, stroke: "transparent", "stroke-width": 12 }),
            box(colour, { "fill-opacity": isSelected ? 1 : colour === "soft" ? 0 : 0.2 }),
            labText(x, y + 5, this.label(event), { size: this.size, bold: true, colour: isSelected ? "paper" : "ink" }));
        return this.room.button(part, `Event ${event.index + 1} at ${event.source.name}: ${this.label(event)}`, () => {
            this.room.memory.picks = [...new Set([event, ...selected])].slice(0, 2).map(({ index }) => index);
        });
    }

    /** Returns the points of a message's way, which bends around the events of a node in between. @param {ClockEvent} send @param {number} to @param {number} row */
    way(send, to, row) {
        const edge = (this.pill / 2) * Math.sign(to - send.node);
        const [x1, y1, x2, y2] = [this.x(send.node) + edge, this.y(send.row) + 2, this.x(to) - edge, this.y(row) - 3];
        const isInWay = (/** @type {ClockEvent} */ it) => (it.node - send.node) * (to - it.node) > 0
            && Math.abs(y1 + ((y2 - y1) * (this.x(it.node) - x1)) / (x2 - x1) - this.y(it.row)) < 12;
        const bend = this.shown.some(isInWay) ? 2 * this.step : 0;
        return (/** @type {number} */ share) => [x1 + (x2 - x1) * share, y1 + (y2 - y1) * share - bend * share * (1 - share)];
    }

    /** Returns a message's arrow, and what lies on it. @param {LabCausality["messages"][0]} message @param {boolean} isStamped @param {ClockEvent} [focus] */
    message({ trip, send, end, receipt, time }, isStamped, focus) {
        const { now, past, run } = this.moment;
        const isOver = end && (receipt?.source ?? end).record < past.length;
        const point = this.way(send, trip.to, receipt?.row ?? (isOver ? send.row : this.latest) + 1);
        const progress = trip.ends === null ? 0.5 : (now - trip.leaves) / (trip.ends - trip.leaves || 1);
        const share = isOver && receipt ? 1 : 0.2 + (receipt ? 0.6 : 0.15) * Math.min(1, progress);
        const path = `M${Array.from({ length: 13 }, (_, i) => point((share * i) / 12)).join("L")}`;
        const [[x, y], [nearX, nearY]] = [point(share), point(0.99)];
        if (isOver && !receipt) return [labLine(path, "bad", { "stroke-dasharray": "3 4" }), labLine(`M${x - 5} ${y - 5}l10 10m0 -10l-10 10`, "bad", { "stroke-width": 2.5 })];
        const line = labLine(path, "packet");
        if (isOver) {
            const tag = isStamped && (time.length === 1 || receipt === focus) && this.tag([0.55, 0.3, 0.7].map(point), time);
            return [draw("g", {}, line, labArrow(nearX, nearY, x, y, "packet")), ...(tag ? [tag] : [])];
        }
        const dot = draw("circle", { cx: x, cy: y, r: 7, fill: labColour("packet"), stroke: "transparent", "stroke-width": 18 });
        const name = `Packet from ${run.names[trip.from]} to ${run.names[trip.to]}: ${trip.says}`;
        return [line, this.room.handle(dot, name, { packet: trip.record }), draw("g", { "pointer-events": "none" }, (isStamped && this.tag([[x, y]], time)) || "")];
    }

    /** Draws a message's timestamp at the first of these places that is free, if any is. @param {number[][]} places @param {number[]} time */
    tag(places, time) {
        const width = labWidth(time.join(), 12, true) + 12;
        const place = places.find(([x, y]) => x > width / 2 && x + width / 2 < this.room.width
            && this.taken.every((it) => Math.abs(it[0] - x) > this.pill || Math.abs(it[1] - y) > 19));
        if (!place) return undefined;
        this.taken.push(place);
        const [x, y] = place;
        return draw("g", {}, labBox(x - width / 2, y - 9, width, 18, "packet", { rx: 3, fill: labColour("paper"), "fill-opacity": 1 }),
            labText(x, y + 4, time.join(), { size: 12, bold: true, colour: "packet" }));
    }
}

/** The topic of a logical clock of either kind. */
const LAB_CLOCK = (() => {
    const { isBefore } = LabCausality;
    /** What the receiver does wrong in each bug. @type {Record<string, string>} */
    const MISTAKES = {
        "vector-only-sender-entry": "merges only the sender's entry", "vector-overwritten": "overwrites its own vector", "vector-forgets-own-entry": "does not add 1",
        "lamport-no-maximum": "ignores the message's counter", "lamport-no-increment": "does not add 1", "lamport-sender-wins": "ignores its own counter",
    };
    const written = (/** @type {number[]} */ time) => (time.length > 1 ? `⟨${time}⟩` : `${time}`);
    const before = (/** @type {ClockEvent} */ { previous, time }) => previous?.time ?? time.map(() => 0);

    /** Returns the sign between two timestamps. @param {number[]} a @param {number[]} b */
    function order(a, b) {
        const [isLess, isGreater] = [a.some((count, i) => count < b[i]), a.some((count, i) => count > b[i])];
        return isLess ? (isGreater ? "∥" : "<") : isGreater ? ">" : "=";
    }

    /** Returns a direct cause of an event whose timestamp is not smaller. @param {ClockEvent} event */
    const misorderedCause = (event) => [event.send, event.previous].find((cause) => cause && order(cause.time, event.time) !== "<");

    /** Returns whether an event's timestamp is the maximum plus 1. @param {ClockEvent} event @param {number[]} [carried] */
    const followsRule = (event, carried) =>
        event.time.every((count, i, all) => count - Math.max(before(event)[i], carried?.[i] ?? 0) === Number(all.length === 1 || i === event.node));

    /** @param {ClockEvent} event @param {LabRun} run @returns {Omit<Remark, "record">} */
    function remark(event, run) {
        const { source: { name, value }, time } = event;
        const [carried, cause, now, own] = [LabCausality.of(run).carried(event), misorderedCause(event), written(time), before(event)];
        const mistake = MISTAKES[run.subject] ?? "miscounts";
        if (cause) return { tone: "harm", says: `${name} ${mistake}, so the receipt gets timestamp ${now}. It should exceed the ${written(cause.time)} of ${cause === event.send ? "the send" : `${name}'s previous event`}, which happened before.` };
        if (!followsRule(event, carried)) return { says: `${name} ${mistake}, so its clock goes from ${written(own)} to ${now}.` };
        const counter = time.length > 1 ? "its own entry" : "its counter";
        if (value.to) return { says: `Sending is an event, so ${name} adds 1 to ${counter}, and its message to ${value.to} carries ${now}.` };
        if (!carried) return { says: `${name} takes a local step, so it adds 1 to ${counter} and gets ${now}.` };
        if (time.length > 1) return { says: `${name} receives ${written(carried)}, takes the maximum of each entry and adds 1 to its own, which gives ${now}.` };
        const moves = carried[0] > own[0] ? "is ahead of its own counter, so it jumps" : "is not ahead of its own counter, so it just counts on";
        return { says: `${name} receives ${carried}, which ${moves} to max(${own}, ${carried}) + 1 = ${now}.` };
    }

    /** Compares two timestamps, and checks the result against the messages. @param {ClockEvent} a @param {ClockEvent} b */
    function judge(a, b) {
        const sign = order(a.time, b.time);
        const truth = isBefore(a, b) ? "<" : isBefore(b, a) ? ">" : "∥";
        const isVector = a.time.length > 1;
        const [one, other] = [a, b].map((it) => (isVector ? written(it.time) : `${it.source.name}'s event ${it.time}`));
        const word = { "<": "happened before", ">": "happened after", "∥": "concurrent" }[truth];
        const fact = truth === "∥" ? `${one} and ${other} are concurrent` : `${one} ${word} ${other}`;
        const isWrong = sign !== truth && (isVector || truth !== "∥");
        const ofVectors = { "<": "because none of its entries is larger", ">": "because none of its entries is smaller", "∥": "because each is larger in some entry" };
        const ofCounters = { "<": "so its timestamp is smaller", ">": "so its timestamp is greater", "∥": "because no chain of messages links them, whatever their timestamps" };
        const mistake = truth === "∥" ? "✗ in fact concurrent" : "✗ causal order lost";
        const why = isWrong ? "but the timestamps do not say so" : (isVector ? ofVectors : ofCounters)[truth];
        return { sign, isWrong, word: isWrong ? mistake : sign === truth || sign === "=" ? word : `yet ${word}`, says: `${fact}, ${why}.` };
    }

    /** Draws a number in a cell. @param {number} x its centre @param {number} y @param {number} count @param {string} colour @param {boolean} isStrong */
    const cell = (x, y, count, colour, isStrong) => draw("g", {}, labBox(x - 12.5, y, 25, 22, colour, isStrong ? { "fill-opacity": 0.25 } : { "fill-opacity": 0, "stroke-opacity": 0.4 }),
        labText(x, y + 16, count, { size: count > 99 ? 12 : 14, bold: isStrong }));

    /** Draws how an event got its timestamp, in 180 × 140 units. @param {ClockEvent} event @param {LabRun} run */
    function working(event, run) {
        const { time, source: { name } } = event;
        const [own, carried] = [before(event), LabCausality.of(run).carried(event)];
        const isRight = followsRule(event, carried);
        const left = 122 - 14 * time.length;
        const x = (/** @type {number} */ i) => left + 14 + 28 * i;
        const caption = (/** @type {number} */ y, /** @type {string} */ text) => labText(left - 5, y + 15, text, { size: 12, colour: "soft", anchor: "end" });
        const rule = time.length > 1 ? `${carried ? "max, then " : ""}+ 1 for ${name}` : `${carried ? `max(${own}, ${carried})` : own} + 1 = ${time}`;
        const top = carried ? 22 : 48;
        const entries = time.flatMap((count, i) => [
            time.length > 1 ? labText(x(i), top - 6, run.names[i], { size: 12, colour: "soft" }) : "", cell(x(i), top, own[i], "soft", own[i] >= (carried?.[i] ?? 0)),
            carried ? cell(x(i), 48, carried[i], "packet", carried[i] > own[i]) : "", cell(x(i), 82, count, misorderedCause(event) ? "bad" : "one", true),
        ]);
        return [...entries, caption(top, `${name} had`), carried ? caption(48, "message") : "", caption(82, `${name} gets`), labLine(`M${left} 76h${28 * time.length}`, "ink"),
            labText(96, 130, isRight ? rule : `✗ not ${carried ? "max " : ""}+ 1`, { size: 14, bold: true, colour: isRight ? "ink" : "bad" })];
    }

    /** Draws two timestamps side by side, entry by entry, in 180 × 140 units. @param {ClockEvent} a @param {ClockEvent} b @param {string[]} names */
    function comparison(a, b, names) {
        const { sign, word, isWrong } = judge(a, b);
        const top = 65 - 11.5 * a.time.length;
        const rows = a.time.flatMap((count, i) => {
            const [y, other] = [top + (a.time.length > 3 ? 24 : 26) * i, b.time[i]];
            return [a.time.length > 1 ? labText(32, y + 15, names[i], { size: 12, colour: "soft" }) : "", cell(60, y, count, "two", count >= other),
                labText(92, y + 18, order([count], [other]), { size: 20, bold: true, colour: isWrong && (sign === "=" || (count - other) * (b.index - a.index) > 0) ? "bad" : "ink" }),
                cell(124, y, other, misorderedCause(b) ? "bad" : "one", other >= count)];
        });
        return [...[a, b].map((it, i) => labText(60 + 64 * i, top - 6, `at ${it.source.name}`, { size: 12, colour: "soft" })), ...rows,
            labText(92, 130, word, { size: 14, bold: true, colour: isWrong ? "bad" : "ink" })];
    }

    /** Draws the two panels beside or below the lifelines, or one line where there is no room. @param {ClockEvent[]} selected @param {LabRun} run @param {BoardRoom} room */
    function panels([focus, other], run, { width, height }) {
        if (height < 300) {
            if (!other) return [];
            const { sign, word, isWrong } = judge(other, focus);
            return [labText(180, height - 5, `${written(other.time)} ${sign} ${written(focus.time)} · ${word}`, { bold: true, colour: isWrong ? "bad" : "ink", room: 356 })];
        }
        const places = width > 360 ? ["532 12", "532 168"] : [`0 ${height - 142}`, `180 ${height - 142}`];
        const empty = (/** @type {string} */ text) => [labText(90, 74, text, { size: 12, colour: "soft" })];
        return [focus ? working(focus, run) : empty("Every clock starts at 0."), other ? comparison(other, focus, run.names) : empty("Nothing to compare yet.")]
            .map((parts, i) => draw("g", { transform: `translate(${places[i]})` }, labBox(2, -2, 177, 142, "soft", { rx: 8, stroke: "none", "fill-opacity": 0.07 }), ...parts));
    }

    /** @param {LabMoment} moment @param {BoardRoom} room @returns {TopicBoard} */
    function board(moment, room) {
        const [width, height] = room.height < 300 ? [room.width, room.height - 28] : room.width > 360 ? [520, room.height - 20] : [360, room.height - 168];
        const lines = new LabLifelines(moment, { ...room, width, height }, ({ time }) => time.join());
        const { events, shown, picks } = lines;
        const focus = picks[0] ?? events.at(-1);
        const other = picks[1] ?? (focus && (misorderedCause(focus) ?? shown.findLast(({ node }) => node !== focus.node) ?? focus.previous));
        const selected = [focus, other].filter(Boolean);
        const colour = (/** @type {ClockEvent} */ it) => (it === other ? "two" : misorderedCause(it) ? "bad" : it === focus ? "one" : "soft");
        const clocks = moment.run.names.map((name, node) => `${name} has ${written(events.findLast((it) => it.node === node)?.time ?? []) || "no event"}.`);
        const verdict = other ? judge(other, focus).says : "";
        const hint = room.height < 300 ? [] : [labText(width / 2, height + 14, "Tap two events to compare them, or a node to act on it.", { size: 12, colour: "soft" })];
        return {
            parts: [...lines.parts(colour, selected, true), ...hint, ...panels(selected, moment.run, room)],
            description: [...clocks, verdict].join(" "),
            says: picks.length > 0 ? verdict : undefined,
        };
    }

    const narrate = (/** @type {LabRun} */ run) => LabCausality.of(run).events.map((event) => ({ record: event.source.record, ...remark(event, run) }));
    return { stage: /** @type {false} */ (false), isAnimated: true, board, narrate };
})();
