// The map CRDT: one calendar entry on each device, with the timestamp of each field and the write that lost.
/* global LAB_TOPICS, draw, labFind, labText, labBox, labLine, labList, labWidth, labFitted */

{
    /**
     * A field after a node has processed a write.
     * @typedef {object} FieldUpdate
     * @property {LabEvent} event
     * @property {string} key
     * @property {string} winner the value that the node holds
     * @property {string} [offered] the value of the write
     * @property {string} [loser] the value that was rejected or replaced
     */
    /** @typedef {{ updates: FieldUpdate[], stamps: Map<string, [number, string]> }} Calendar */

    const KEYS = ["title", "time"];
    /** Titles for the values a1, a2, … of each node, and for the reader's m1, m2, … @type {Record<string, string[]>} */
    const TITLES = {
        a: ["Gym", "Lunch", "Exam", "Swim"],
        b: ["Yoga", "Coffee", "Choir", "Golf"],
        c: ["Chess", "Tea", "Talk", "Walk"],
        m: ["Picnic", "Film", "Tennis", "Party", "Dinner", "Hike", "Quiz", "Opera"],
    };

    /** Returns the title or time for a value, like `worded` in the engine's cases.rs. @param {string} key @param {string} value */
    const worded = (key, value) => {
        const [titles, number] = [TITLES[value[0]], Number(value.slice(1)) - 1];
        if (!titles || !(number >= 0)) return value;
        if (key === "time") return number < 4 ? `${10 + "abcm".indexOf(value[0])}:${["00", "15", "30", "45"][number]}` : value;
        return titles[number % titles.length] + (number < titles.length ? "" : ` ${Math.floor(number / titles.length) + 1}`);
    };

    /** @param {LabEvent[]} events @returns {Calendar} */
    const read = (events) => {
        /** @type {Calendar} */
        const { updates, stamps } = { updates: [], stamps: new Map() };
        for (const event of events) {
            const { kind, cause, node, value } = event;
            const sent = kind === "Send" && labFind(value, "Set");
            if (sent) stamps.set(sent.value, sent.t);
            if (kind !== "Deliver") continue;
            const [offered, winner] = [labFind(cause?.value, "Set")?.value, value.values[0]];
            const loser = [offered, field(updates, node, value.key)?.winner].find((it) => it && it !== winner);
            updates.push({ event, key: value.key, winner, offered, loser });
        }
        return { updates, stamps };
    };

    /** @param {FieldUpdate[]} updates @param {number} node @param {string} key */
    const field = (updates, node, key) => updates.findLast((it) => it.event.node === node && it.key === key);

    /** @param {FieldUpdate} [update] */
    const shown = (update) => (update ? worded(update.key, update.winner) : "–");

    /** @param {Calendar} calendar @param {string} value */
    const stamp = ({ stamps }, value) => `(${stamps.get(value)?.join(",\u00a0") ?? "unsent"})`;

    /** Whether a node has rejected its own user's write. @param {FieldUpdate} update */
    const isIgnored = ({ event, offered, loser }) => event.cause?.kind === "Request" && offered === loser;

    /** Returns a node whose field differs from the first node's, or −1. @param {LabRun} run @param {FieldUpdate[]} updates @param {string} key */
    const dissenter = (run, updates, key) => run.names.findIndex((_, node) => shown(field(updates, node, key)) !== shown(field(updates, 0, key)));

    /** Whether these are all the updates of a run that breaks a guarantee. @param {LabRun} run @param {FieldUpdate[]} updates */
    const hasFailed = ({ view, stage, events }, updates) => updates.at(-1)?.event === events.findLast(({ kind }) => kind === "Deliver")
        && view.verdicts.some(({ verdict, side }) => verdict === "broken" && view.stages[side] === stage);

    /** @param {FieldUpdate} update @param {Calendar} calendar @returns {Omit<Remark, "record">} */
    const remark = (update, calendar) => {
        const { event: { name, cause, at, node }, key, winner, offered, loser } = update;
        const [kept, mark] = [shown(update), stamp(calendar, winner)];
        if (cause?.kind === "Request" && !isIgnored(update)) {
            const rival = calendar.updates.find((it) => it.event.at === at && it.event.node < node && it.key === key && it.event.cause?.kind === "Request");
            return { says: `${name} sets the ${key} to ${kept} with timestamp ${mark}, ${rival ? `while ${rival.event.name} sets it to ${shown(rival)}` : "without waiting for the network"}.` };
        }
        if (!loser) return { says: `${name} receives the ${key} ${kept}, and stores it because it has no other ${key}.` };
        const [lost, other] = [worded(key, loser), stamp(calendar, loser)];
        if (calendar.updates.some((it) => isIgnored(it) && it.loser === loser)) {
            return { says: `${lost} was meant to replace ${kept}, but ${name} discards it, because its timestamp ${other} is no greater than ${mark}.`, tone: "harm" };
        }
        const [[time, author], [otherTime, otherAuthor]] = [winner, loser].map((it) => calendar.stamps.get(it) ?? [NaN, ""]);
        const does = offered === loser ? `${name} keeps ${kept} and discards ${lost}` : `${name} replaces ${lost} with ${kept}`;
        if (time === otherTime ? author < otherAuthor : time < otherTime) return { says: `${does}, although timestamp ${mark} is less than ${other}.`, tone: "harm" };
        return { says: `${does}, because timestamp ${mark} beats ${other}${time === otherTime ? ": the names break the tie" : ""}.` };
    };

    /** @param {LabRun} run */
    const narrate = (run) => {
        const calendar = read(run.events);
        const remarks = calendar.updates.map((update) => ({ record: update.event.record, ...remark(update, calendar) }));
        const key = KEYS.find((it) => dissenter(run, calendar.updates, it) > 0);
        if (!key || !hasFailed(run, calendar.updates)) return remarks;
        const ends = [0, dissenter(run, calendar.updates, key)].map((node) => `${run.names[node]} shows ${shown(field(calendar.updates, node, key))}`);
        const reason = run.subject === "map-last-to-arrive-wins" ? "Each device keeps the write that arrived last" : "The devices have chosen different winners";
        remarks.push({ record: remarks[remarks.length - 1].record, says: `${reason}, so they never agree: ${labList(ends)}.`, tone: "harm" });
        return remarks;
    };

    /** @param {LabRun} run @param {FieldUpdate[]} updates @param {FieldUpdate} [update] */
    const status = (run, updates, update) => {
        if (!update) return { colour: "line", word: "" };
        if (updates.some((it) => isIgnored(it) && it.loser === update.loser)) return { colour: "bad", word: "stale" };
        if (dissenter(run, updates, update.key) < 0) return { colour: "good", word: "in sync" };
        return hasFailed(run, updates) ? { colour: "bad", word: "diverged" } : { colour: "wait", word: "differs" };
    };

    /** Draws a value and its timestamp. @param {number} y @param {number} width @param {string} text @param {string} mark @param {boolean} isStruck */
    const entry = (y, width, text, mark, isStruck) => {
        const [colour, short] = [isStruck ? "soft" : "ink", labFitted(mark, 50, 12)];
        const room = width - 20 - labWidth(short, 12);
        return [
            labText(9, y, text, { anchor: "start", size: isStruck || width < 150 ? 13 : 17, bold: !isStruck, colour, room }),
            labText(width - 9, y, short, { anchor: "end", size: 12, colour }),
            isStruck ? labLine(`M8 ${y - 4.5}h${Math.min(room, labWidth(text)) + 2}`, "ink", { "stroke-width": 1 }) : "",
        ];
    };

    /** Draws a node's calendar page. @param {LabRun} run @param {Calendar} calendar @param {number} node @param {number} width */
    const page = (run, calendar, node, width) => [
        labBox(0, 7, width, 171, "line", { fill: "none", rx: 8 }),
        labLine(`M0 32H${width}M12 2v10M${width - 12} 2v10`, "soft", { "stroke-width": 2.5 }),
        labText(width / 2, 25, `${run.names[node]}'s calendar`, { bold: true }),
        ...KEYS.flatMap((key, row) => {
            const [y, update] = [38 + 70 * row, field(calendar.updates, node, key)];
            const { colour, word } = status(run, calendar.updates, update);
            return [
                labBox(4, y, width - 8, 65, colour, { "fill-opacity": 0.1, "stroke-width": update && update === calendar.updates.at(-1) ? 1.5 : 0 }),
                labText(9, y + 15, key, { anchor: "start", size: 12, colour: "soft" }),
                labText(width - 9, y + 15, word, { anchor: "end", size: 12, colour }),
                ...entry(y + 37, width, shown(update), update ? stamp(calendar, update.winner) : "", false),
                ...(update?.loser ? entry(y + 57, width, worded(key, update.loser), stamp(calendar, update.loser), true) : []),
            ];
        }),
    ];

    /** @param {LabMoment} moment @param {BoardRoom} room */
    const board = ({ run, past }, room) => {
        const [calendar, pitch] = [{ ...read(run.events), updates: read(past).updates }, room.width / run.names.length];
        const describe = (/** @type {number} */ node) => KEYS.map((key) => {
            const update = field(calendar.updates, node, key);
            if (!update) return `no ${key}`;
            return `${key} ${shown(update)} ${stamp(calendar, update.winner)}${update.loser ? ` instead of ${worded(key, update.loser)}` : ""}`;
        });
        return {
            parts: run.names.map((_, node) => draw("g", { transform: `translate(${pitch * node + 3} 0)` }, ...page(run, calendar, node, pitch - 6))),
            description: run.names.map((name, node) => `${name} has ${labList(describe(node))}.`).join(" "),
        };
    };

    /** Draws a phone that shows the entry. @param {number} node @param {LabMoment} moment */
    const figure = (node, { run, past, scenes }) => {
        const [{ updates }, colour] = [read(past), scenes[node].is === "up" ? "ink" : "bad"];
        return [
            labBox(-29, -41, 58, 82, colour, { rx: 9, "fill-opacity": 0.05, "stroke-width": 2 }),
            labLine("M-29 -18h58M-8 35h16", colour),
            labText(0, -24, run.names[node], { bold: true, colour }),
            ...KEYS.map((key, row) => labText(0, 2 + 19 * row, shown(field(updates, node, key)), { bold: row === 0, room: 54 })),
        ];
    };

    /** Returns the label of a write on its way from its author; relayed copies have none. @param {Trip} trip @param {LabRun} run */
    const label = (trip, run) => {
        const { t, key, value } = labFind(run.events[trip.record]?.value, "Set") ?? {};
        return t?.[1] === run.names[trip.from] ? `${worded(key, value)} (${t.join(", ")})` : "";
    };

    LAB_TOPICS["map-crdt"] = {
        title: "Map CRDT",
        bugs: [
            ["map-last-to-arrive-wins", "Last arrival wins", "A device now keeps whichever write arrives last: watch the two calendars end with different times."],
            ["map-clock-not-raised", "Clock ignores others", "A clock now ignores the timestamps that it receives: watch a new title lose to the one that it should replace."],
            ["map-own-not-counted", "Clock never ticks", "A write no longer advances the clock: watch B's second write get the same timestamp and be discarded."],
        ],
        runs: { "map-own-not-counted": { parameters: { nodes: 2, apart: 4 }, script: { calm: true, without: [1, 3] } } },
        opensAtEnd: true,
        stage: {
            height: 190,
            radius: 36,
            places: ({ names }) => names.map((_, node) => [44 + (272 * node) / (names.length - 1), names.length === 2 ? 95 : node % 2 ? 45 : 128]),
            captions: () => [],
            figure,
            label,
        },
        board,
        narrate,
    };
}
