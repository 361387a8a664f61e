// Quorum reads and writes: the replicas that acknowledged a write, those that answered a read, and their answers.
/* global LAB_TOPICS, labFind, labEffects, labViolation, labRemark, labNote, labDatabase, labCorners, labBox, labText, labList */
{
    /**
     * @typedef {object} QuorumOperation
     * @property {LabEvent} request
     * @property {boolean} isWrite
     * @property {any} [pair] the value and timestamp that a write sends
     * @property {Map<string, any>} replies the replicas that replied before it ended; for a read, with their pairs
     * @property {Map<string, any>} kept the pairs with greater timestamps that replicas had when a write reached them
     * @property {LabEvent} [end] its result, or the crash of its client
     * @property {boolean} [isHarm] whether it violates a guarantee
     */

    const shown = (/** @type {any} */ option) => String(option?.is === "Some" ? option[0] : "nothing");
    /** A counter, and the writer whose name breaks ties. */
    const timestamp = (/** @type {number[]} */ stamp) => `t${stamp[0]}${stamp[0] > 0 ? "ABCDEFGHI"[stamp[1]] : ""}`;
    const stamped = (/** @type {any} */ { value, stamp }) => (value.is === "Some" ? `${shown(value)} (${timestamp(stamp)})` : "nothing");
    const compare = (/** @type {any} */ { stamp: a }, /** @type {any} */ { stamp: b }) => a[0] - b[0] || a[1] - b[1];
    const title = (/** @type {QuorumOperation} */ { request, isWrite }) => `${request.name}'s ${isWrite ? `write of ${request.value.call[1]}` : "read"}`;
    const members = (/** @type {QuorumOperation} */ { replies }) => labList([...replies.keys()].sort());

    /** Returns the pair that a replica has after these events. @param {number} node @param {LabEvent[]} events */
    const stored = (node, events) => {
        const own = events.filter((it) => it.node === node);
        const onDisk = own.filter((it) => it.kind === "Store").flatMap((it) => it.values).findLast((it) => it.is === "Has")?.[1];
        const sinceCrash = own.slice(own.findLastIndex((it) => it.kind === "Crash") + 1);
        return onDisk ?? sinceCrash.filter((it) => it.kind === "Receive" && it.value.is === "Set").map((it) => it.value[2]).sort(compare).at(-1);
    };

    /** Returns the replicas in both quorums, except those that answered before the write reached them. @param {QuorumOperation} [write] @param {QuorumOperation} [read] */
    const inBoth = (write, read) => [...(read?.replies ?? [])].flatMap(([name, pair]) => (write?.replies.has(name) && compare(pair, write.pair) >= 0 ? name : [])).sort();

    /** Returns the replicas that acknowledged a write before a read began, and answered without it. @param {QuorumOperation} [write] @param {QuorumOperation} [read] */
    const forgetful = (write, read) => (write?.end && read && write.end.record < read.request.record
        ? [...read.replies].flatMap(([name, pair]) => (write.replies.has(name) && compare(pair, write.pair) < 0 ? name : [])) : []);

    /** Notes an event, and returns the operation that it advances. @param {LabEvent} event @param {Map<string, QuorumOperation>} open @param {LabEvent[]} events */
    const note = (event, open, events) => {
        const { kind, value } = event;
        const id = JSON.stringify(labFind(kind === "Lose" ? event.cause?.value : value, "OpId"));
        if (kind === "Request") open.set(id, { request: event, isWrite: value.call.is === "Set", replies: new Map(), kept: new Map() });
        for (const it of kind === "Crash" ? open.values() : []) if (it.request.node === event.node) it.end ??= event;
        const operation = open.get(id);
        if (!operation || operation.end) return undefined;
        if (kind === "Send" && value.is === "Set") operation.pair = value[2];
        const held = kind === "Receive" && value.is === "Set" && stored(event.node, events.slice(0, event.record));
        if (held && compare(held, value[2]) > 0) operation.kept.set(event.name, held);
        if (kind === "Receive" && ["Ok", "Answer"].includes(value.is)) operation.replies.set(event.details.id[0], value[1]);
        if (kind === "Deliver") operation.end = event;
        return operation;
    };

    /** @param {LabEvent} event @param {QuorumOperation} operation @param {LabRun} run @param {QuorumOperation} [write] the one on the board */
    const explain = (event, operation, run, write) => {
        const [{ kind, name, value }, { isWrite, replies, isHarm }, say] = [event, operation, labRemark.bind(null, event)];
        const count = `${replies.size} of ${run.names.length} replicas`;
        if (isHarm && !operation.end) return say(`${title(operation)} never completes: ${count} have replied, but it waits for all of them.`, "harm");
        if (kind === "Request") return say(isWrite ? `${name} writes x = ${value.call[1]}: it sends the value to every replica, including its own.` : `${name} reads x: it asks every replica, because any single one could be stale.`);
        if (kind === "Lose" && isWrite && event.trip && event.at === operation.request.at) {
            return say(`${title(operation)} goes to every replica, but the network loses the copy for ${run.names[event.trip.to]}.`, "wait");
        }
        if (kind === "Timeout") return say(`${title(operation)} has replies from only ${count}, so ${name} asks the rest again.`, "wait");
        if (kind === "Receive" && value.is === "Answer" && labEffects(run, event, "Deliver").length === 0) {
            const [replica] = event.details.id;
            const [gets, waits] = [`${title(operation)} gets “${shown(value[1].value)}” from replica ${replica}`, `That is only ${count}, so it waits.`];
            if (forgetful(write, operation).includes(replica)) return say(`${gets}, which lost the value in its crash. ${waits}`, "harm");
            return say(`${gets}${write?.pair && compare(value[1], write.pair) < 0 ? ", which the write had not reached" : ""}. ${waits}`, "wait");
        }
        if (kind !== "Deliver") return undefined;
        if (!isWrite) return explainResult(event, operation, run, write);
        const newer = run.events.findLast((it) => it.record < event.record && it.value?.is === "Has" && compare(it.value[1], operation.pair) > 0)?.value[1];
        if (newer) return say(`${title(operation)} completes, but loses to ${shown(newer.value)}, whose timestamp ${timestamp(newer.stamp)} is greater than ${timestamp(operation.pair.stamp)}.`);
        const crashed = run.names.filter((it, node) => replies.has(it) && run.stage.scenes.findLast((scene) => scene.node === node && scene.record <= event.record)?.is === "down");
        const late = crashed.length > 0 && `${labList(crashed)} acknowledged it before crashing, which still counts towards the majority`;
        return say(`${title(operation)} completes, because ${late || `${members(operation)} have acknowledged it and form a majority`}.`, "good");
    };

    /** @param {LabEvent} event @param {QuorumOperation} read @param {LabRun} run @param {QuorumOperation} [write] */
    const explainResult = (event, read, run, write) => {
        const answers = [...read.replies].sort((a, b) => compare(b[1], a[1])).map(([name, pair]) => ({ name, pair, value: shown(pair.value) }));
        const [[newest], result] = [answers, shown(event.value.result[0])];
        const [returns, stale] = [`${title(read)} returns ${result}`, answers.find(({ value }) => value !== newest.value)];
        if (result !== newest.value) return labRemark(event, `${returns}, although replica ${newest.name} answered ${newest.value}, because it does not pick the newest answer.`, "harm");
        if (read.isHarm) return labRemark(event, `${returns} and misses a completed write, because ${forgetful(write, read)[0] ?? "a replica"} is in both quorums but has forgotten it.`, "harm");
        const isEarly = !run.events.some((it) => it.kind === "Deliver" && it.record < read.request.record && it.value.result.is !== "Got");
        if (result === "nothing" && isEarly) {
            return labRemark(event, `${returns}, which is allowed, because no write had completed when it began.`, "good");
        }
        if (write?.pair && compare(newest.pair, write.pair) > 0) {
            return labRemark(event, `${title(read)} returns ${stamped(newest.pair)}, not ${stamped(write.pair)}: the greater timestamp wins, whichever write came last.`);
        }
        const [shared] = inBoth(write, read);
        if (stale && shared && write?.end?.kind === "Deliver") return labRemark(event, `${returns}: ${stale.name} had missed the write, but ${shared} is in both quorums, and its answer has the greater timestamp.`, "good");
        const overlap = run.subject === "quorum" ? " Majorities overlap, so no earlier completed write has a greater timestamp." : "";
        return labRemark(event, stale ? `${returns}: ${stale.name} answered “${stale.value}”, but ${newest.name}'s answer has the greater timestamp.`
            : `${returns} once ${members(read)} have answered.${overlap}`, "good");
    };

    /** Returns the remarks, and the write and the read that they last mention. @param {LabRun} run @param {LabEvent[]} events */
    const follow = (run, events) => {
        const [stale, stuck] = [labViolation(run, /read_after_write/), labViolation(run, /termination/)];
        /** @type {Map<string, QuorumOperation>} */
        const all = new Map();
        /** @type {{ remarks: Remark[], write?: QuorumOperation, read?: QuorumOperation }} */
        const story = { remarks: [] };
        for (const event of events) {
            const noted = note(event, all, events);
            const blocked = event === stuck ? [...all.values()].find((it) => !it.end) : undefined;
            const operation = blocked ?? noted;
            if (!operation) continue;
            if (blocked || (!operation.isWrite && event.kind === "Deliver" && event.at === stale?.at)) operation.isHarm = true;
            const remark = explain(event, operation, run, story.write);
            if (!remark) continue;
            story.remarks.push(remark);
            if (event.kind === "Request" && story.read?.end) story.read = undefined;
            story[operation.isWrite ? "write" : "read"] = operation;
        }
        return story;
    };

    /** @param {QuorumOperation} operation */
    const status = (operation) => {
        const { end, isWrite, isHarm } = operation;
        if (end?.kind === "Crash") return `${title(operation)} was abandoned in a crash`;
        if (!end) return `${title(operation)} ${isHarm ? "waits forever" : "waits for a quorum"}`;
        if (operation.kept.size > 0) return `${title(operation)} completes, but loses`;
        return `${title(operation)} ${isWrite ? "is complete" : `returns ${shown(end.value.result[0])}`}`;
    };

    /** Draws a replica's reply. @param {QuorumOperation | undefined} operation @param {string} name @param {number} x @param {number} y @param {number} width */
    const reply = (operation, name, x, y, width) => {
        const isWide = width > 80;
        if (!operation?.replies.has(name)) {
            const colour = !operation || operation.end ? "soft" : operation.isHarm ? "bad" : "wait";
            const says = operation?.end?.kind === "Deliver" ? (isWide ? "not counted" : "–") : colour === "soft" ? "" : "waiting";
            return [labBox(x - width / 2, y, width, 40, colour, { fill: "none", "stroke-dasharray": "3 4", "stroke-width": 1 }), labText(x, y + 24, says, { size: 12, colour })];
        }
        const kept = operation.kept.get(name);
        const pair = kept ?? operation.replies.get(name) ?? operation.pair;
        const did = kept ? "ok, but kept" : operation.isWrite ? "stored" : "answered";
        return [labBox(x - width / 2, y, width, 40, operation.isWrite ? "one" : "two"),
            labText(x, y + 17, isWide ? did : shown(pair.value), { size: 12, bold: true }), labText(x, y + 33, isWide ? stamped(pair) : timestamp(pair.stamp), { size: 12 })];
    };

    /** @param {LabMoment} moment */
    const board = ({ run, past, scenes }) => {
        const { write, read } = follow(run, past);
        const pitch = 304 / run.names.length;
        const shared = inBoth(write, read);
        const columns = run.names.flatMap((name, node) => {
            const [x, width, isShared, isDown] = [55 + pitch * (node + 0.5), pitch - 10, shared.includes(name), scenes[node].is === "down"];
            const forgot = forgetful(write, read).includes(name);
            return [...(isShared || forgot ? [labBox(x - width / 2 - 4, 20, width + 8, 112, forgot ? "bad" : "good", { rx: 8, "fill-opacity": 0.06 })] : []),
                ...reply(write, name, x, 24, width), ...reply(read, name, x, 70, width),
                labText(x, 14, width > 80 ? `replica ${name}` : name, { bold: true }),
                labText(x, 126, isDown ? "crashed" : forgot ? "forgot" : isShared ? "in both" : "", { size: 12, bold: true, colour: isDown || forgot ? "bad" : "good" })];
        });
        const rows = [["write", "one"], ["read", "two"]].flatMap(([name, colour], row) =>
            [labNote(2, 41 + 46 * row, name, { size: 15, bold: true, colour }), labNote(2, 57 + 46 * row, "quorum", { colour })]);
        const [above, below] = [write ? status(write) : "No write yet", read ? status(read) : `No read ${write ? "since then" : "yet"}`];
        const answers = [...(read?.replies ?? [])].map(([name, pair]) => `${name} answered ${shown(pair.value)}`);
        const heading = { size: 14, bold: true };
        return {
            description: `${[above, below, ...answers, ...shared.map((name) => `${name} is in both quorums`)].join(". ")}.`,
            parts: [...rows, ...columns, labNote(60, 152, above, { ...heading, colour: write?.isHarm ? "bad" : "one" }),
                labNote(60, 172, below, { ...heading, colour: read?.isHarm ? "bad" : "two" })],
        };
    };

    /** Returns the fates of packets that take this many milliseconds. @param {number} millis @param {string[]} packets */
    const take = (millis, ...packets) => Object.fromEntries(packets.map((packet) => [packet, { After: [millis * 1e6] }]));

    /** Returns a run in which A's write misses C, and A then reads from its own replica and C's. @param {unknown[]} faults */
    const writeThenRead = (faults) => {
        const fates = { ...take(1, "A>A#1", "A>A#2", "A>A#3", "A>A#4"), ...take(25, "A>B#2"), "A>C#1": "Lost" };
        return { parameters: { operations: 2, gap: 39 }, script: { calm: true, without: [1, 2, 4, 5], faults, fates } };
    };

    LAB_TOPICS.quorum = {
        title: "Quorum reads and writes",
        bugs: [
            ["quorum-last-answer-wins", "Ignore timestamps", "A read no longer compares timestamps: watch it return a stale answer although it also has the new one."],
            ["quorum-memory-only", "Memory only", "A replica now keeps its value only in memory: watch A restart, and a read miss a completed write."],
            ["quorum-waits-for-all", "Wait for all", "An operation now waits for every replica: watch a single crash block A's write forever."],
        ],
        runs: {
            // A's write misses C, and completes before C reads.
            quorum: { script: { without: [1], fates: { ...take(1, "A>A#1", "A>A#2", "C>C#1", "C>C#2"), ...take(4, "A>B#1", "B>A#1", "C>A#1", "A>C#2"), ...take(9, "C>B#1"), "A>C#1": "Lost" } } },
            "quorum-last-answer-wins": writeThenRead([]),
            "quorum-memory-only": writeThenRead([[25e6, { Crash: 0 }], [30e6, { Recover: 0 }]]),
        },
        departure: "Unlike in the lectures, replicas are also clients. t1A is timestamp 1, by writer A.",
        opensAtEnd: true,
        narrate: (run) => follow(run, run.events).remarks,
        stage: {
            radius: 22,
            // From left to right, like the columns of the board.
            places: (run) => labCorners(run).toSorted(([a], [b]) => a - b),
            figure: (node, { run, scenes }) => labDatabase(run.names[node], scenes[node]),
            label({ record, from, quiet, says }, { events, names }) {
                const { value } = events[record];
                if (value?.is === "Answer") return `${names[from]} had ${stamped(value[1])}`;
                return value?.is === "Set" ? `set x to ${stamped(value[2])}` : quiet ? "" : says;
            },
            captions(node, { past }) {
                const pair = stored(node, past);
                return [pair ? `x = ${stamped(pair)}` : "empty"];
            },
        },
        board,
    };
}
