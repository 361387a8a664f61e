// Commit wait: a node's interval of uncertainty slides down the axis of true time until it has cleared the timestamp.
/* global LAB_TOPICS, draw, labText, labBox, labLine, labArrow */

/**
 * @typedef {object} TimedTransaction
 * @property {string} name
 * @property {boolean} isWrite
 * @property {LabEvent} request
 * @property {LabEvent} [start] the event in which it reads the clock; a write first needs its node's lock
 * @property {LabEvent} [end]
 * @property {LabEvent} [crash]
 * @property {number} [stamp] the trace has it only if the transaction ends
 */

{
    /** The reading of a correct clock when a run begins. */
    const EPOCH = 86_400e9;
    const ms = (/** @type {number} */ time) => String(Math.round(time / 1e5) / 10).replace("-", "−");

    /** Returns the transactions as they are after this many records. @param {LabRun} run @param {number} [records] */
    const transactions = ({ events }, records = Infinity) => {
        /** @type {TimedTransaction[]} */
        const all = [];
        for (const event of events) {
            const { kind, node, value, details } = event;
            const open = () => all.filter((it) => it.request.node === node && !it.end);
            const ended = kind === "Deliver" && open().find(({ request }) => request.value.op.client === value.op.client);
            if (ended) ended.stamp = Number(value.result.at) - EPOCH;
            if (event.record >= records) continue;
            if (ended) Object.assign(ended, { end: event, start: ended.start ?? event });
            if (kind === "Request") {
                const isWrite = value.call.is === "Update";
                all.push({ name: `T${all.length + 1}`, isWrite, request: event, start: isWrite ? undefined : event });
            }
            const locking = kind === "SetTimer" && details.timer.includes("Waited") && open().find(({ start }) => !start);
            if (locking) locking.start = event;
            if (kind === "Crash") for (const it of open()) it.crash = event;
        }
        return all;
    };

    /** @param {LabEvent[]} events @param {number} node @param {number} [record] @returns {{ offset: number, uncertainty: number }} */
    const clockOf = (events, node, record = Infinity) =>
        events.findLast((it) => it.kind === "Clock" && it.node === node && (it.record <= record || it.at === 0))?.details.clock ?? { offset: 0, uncertainty: 0 };

    /** Returns the earliest and the latest time that a node considers possible. @param {LabEvent[]} events @param {{ node: number, at: number, record?: number }} when */
    const interval = (events, { node, at, record }) => {
        const { offset, uncertainty } = clockOf(events, node, record);
        return [at + offset - uncertainty, at + offset + uncertainty];
    };

    const error = (/** @type {number} */ offset) => (offset === 0 ? "exact" : `${ms(Math.abs(offset))} ms ${offset > 0 ? "fast" : "slow"}`);

    /** Returns what a snapshot has read. @param {LabEvent} end */
    const valuesRead = ({ value }) => Object.entries(value.result.read).map(([key, it]) => `${key.replaceAll("'", "")} ${it === "None" ? "empty" : `= ${it[0]}`}`);

    /** Returns the writes that ended before a transaction began. @param {TimedTransaction} it @param {TimedTransaction[]} all */
    const forerunners = (it, all) => all.filter(({ isWrite, end }) => isWrite && end && end.record < it.request.record);

    /** Returns a forerunner whose timestamp is not smaller. A snapshot may have an equal one. @param {TimedTransaction} it @param {TimedTransaction[]} all */
    const overtaken = (it, all) => it.end && forerunners(it, all).findLast(({ stamp }) => Number(stamp) + Number(it.isWrite) > Number(it.stamp));

    /** Says what is wrong with a write whose timestamp lies outside its lifetime. @param {TimedTransaction} it */
    const misdated = ({ isWrite, request, end, stamp = 0 }) => isWrite && end && (stamp >= end.at ? "is not yet in the past" : stamp < request.at && "is from before it began");

    /** @param {TimedTransaction} it @param {LabEvent} start @param {TimedTransaction[]} all @param {LabRun} run @returns {Remark} */
    const onStart = ({ name, isWrite, stamp }, start, all, run) => {
        const { record } = start;
        const open = all.find((it) => it.start && it.start.record < record && it.end && it.end.record > record && Number(it.stamp) > Number(stamp));
        if (open) return { record, says: `${name} gets a smaller timestamp than ${open.name}, which is allowed, because ${open.name} has not ended yet.` };
        const [earliest, latest] = interval(run.events, start);
        const does = stamp === undefined ? "must allow for the latest possible time" : `takes the ${stamp === earliest ? "earliest" : "latest"} possible time, ${ms(stamp)}, as its timestamp`;
        const says = earliest === latest ? `${start.name}'s clock says that it is exactly ${ms(latest)} ms, so ${name} has no uncertainty to wait out.`
            : `${start.name}'s clock reads ${ms((earliest + latest) / 2)} ± ${ms((latest - earliest) / 2)} ms. The ${isWrite ? "write" : "snapshot"} ${name} ${does}.`;
        return { record, tone: "wait", says };
    };

    /** @param {TimedTransaction} it @param {LabEvent} end @param {TimedTransaction[]} all @param {LabRun} run @returns {Remark} */
    const onEnd = (it, end, all, run) => {
        const { name, stamp = 0, start = end } = it;
        const [rival, earlier, wrong] = [overtaken(it, all), forerunners(it, all).at(-1), misdated(it)];
        const remark = (/** @type {Remark["tone"]} */ tone, /** @type {string} */ says) => ({ record: end.record, tone, says, isOutcome: Boolean(rival) });
        const { read } = end.value.result;
        const stale = rival && !it.isWrite && Object.entries(rival.request.value.call.writes).find(([key]) => read[key] === "None");
        if (stale) return remark("harm", `${name} reads ${stale[0].replaceAll("'", "")} as empty, although ${rival.name} had already set it to ${stale[1]}, because its timestamp ${ms(stamp)} is not after ${ms(rival.stamp ?? 0)}.`);
        if (rival) return remark("harm", `${name} began after ${rival.name} had ended, yet its timestamp ${ms(stamp)} is not after ${ms(rival.stamp ?? 0)}, so the order is broken.`);
        if (wrong) {
            const { offset, uncertainty } = clockOf(run.events, end.node, start.record);
            const isOff = Math.abs(offset) > uncertainty;
            if (!isOff && stamp < end.at) return remark("harm", `Timestamp ${ms(stamp)} was already past when ${name} began at ${ms(start.at)} ms, so ${name} commits without waiting.`);
            const why = isOff ? `${end.name}'s clock is ${error(offset)}` : "the wait was too short";
            return remark("harm", `${name} commits at ${ms(end.at)} ms, but its timestamp ${ms(stamp)} ${wrong}, because ${why}.`);
        }
        if (!it.isWrite) return remark("good", `Snapshot ${name} returns the values as of its timestamp ${ms(stamp)}: ${valuesRead(end).join(", ")}.`);
        if (interval(run.events, end)[0] <= stamp) return remark("wait", `${name} commits before ${end.name}'s interval has passed ${ms(stamp)}, so its timestamp is in the past only by luck.`);
        const waiting = all.find((other) => other.isWrite && other.start && other.start.record < start.record && Number(other.end?.record) > end.record && Number(other.stamp) > stamp);
        if (waiting) return remark("good", `${waiting.name} is still waiting, so the two overlap, and ${name} may have the smaller timestamp.`);
        const newer = all.find((other) => other.request.record > start.record && other.request.record < end.record && Number(other.stamp) < stamp);
        if (newer) return remark("good", `${name} commits only after ${newer.name} has begun, so the two overlap, and either order is allowed.`);
        return remark("good", earlier ? `${name} commits. It began after ${earlier.name} had finished waiting, so its timestamp is greater: ${ms(stamp)} > ${ms(earlier.stamp ?? 0)}.`
            : `After ${ms(end.at - start.at)} ms, ${end.name}'s whole interval has passed ${ms(stamp)}, so that timestamp is in the past and ${name} commits.`);
    };

    /** @param {LabRun} run @returns {Remark[]} */
    const narrate = (run) => {
        const all = transactions(run);
        const steps = run.events.filter(({ kind, at }) => kind === "Clock" && at > 0).map(({ record, name, details: { clock } }) => /** @type {Remark} */ (
            { record, tone: "harm", says: `${name}'s clock is now ${error(clock.offset)}, but ${name} still trusts it to within ${ms(clock.uncertainty)} ms.` }));
        return steps.concat(all.flatMap((it) => {
            const { name, request, start, end } = it;
            /** @type {Remark} */
            const queued = { record: request.record, tone: "wait", says: `${name} has to queue, because an earlier write holds ${request.name}'s lock until its wait is over.` };
            // The start of a queued write would hide the commit that made way for it.
            return [start?.at === request.at ? onStart(it, start, all, run) : queued, ...(end ? [onEnd(it, end, all, run)] : [])];
        }));
    };

    /** The width of the axis with its numbers. */
    const AXIS = 36;

    /** Draws a clock's interval. It is amber, as in the lesson's figure. @param {number} x @param {number} top @param {number} bottom */
    const band = (x, top, bottom) => labBox(x - 10, top, 20, Math.max(2, bottom - top), "wait", { rx: 2, "fill-opacity": 0.3 });

    /** Draws the interval from which a timestamp was taken. @param {number} x @param {number} top @param {number} bottom */
    const outline = (x, top, bottom) => labBox(x - 12, top, 24, Math.max(2, bottom - top), "wait", { rx: 2, fill: "none", "stroke-dasharray": "3 3" });

    /** Draws a transaction. @param {number} x @param {number} top @param {number} bottom */
    const bar = (x, top, bottom, colour = "one") => labBox(x - 3, top, 6, Math.max(3, bottom - top), colour, { rx: 1, "fill-opacity": 1 });

    /** The latest transaction of each node, beside an axis on which true time runs down. */
    class Timeline {
        /** @param {LabMoment} moment @param {BoardRoom} room @param {number} top @param {number} bottom */
        constructor(moment, { width, runs }, top, bottom) {
            const { run, past } = moment;
            this.moment = moment;
            this.width = width;
            this.top = top;
            this.bottom = bottom;
            this.pitch = (width - AXIS) / run.names.length;
            /** Whether a column has room for long labels. */
            this.isWide = this.pitch > 150;
            this.all = transactions(run, past.length);
            const activity = (/** @type {TimedTransaction} */ it) => (it.end ?? it.start)?.record ?? -1;
            const recent = this.all.toSorted((a, b) => activity(b) - activity(a)).flatMap((it) => [it, overtaken(it, this.all) ?? it]);
            this.shown = this.all.filter((it) => it === recent.find(({ request }) => request.node === it.request.node));
            // The axis has room for what is still to come, so that it stands still while the run plays.
            const isFramed = (/** @type {number} */ i) => this.shown.includes(this.all[i]) || (i >= this.all.length && i < run.names.length);
            const times = runs.flatMap((one) => transactions(one).filter((_, i) => runs.length > 1 || isFramed(i)).flatMap((it) => [it.stamp ?? it.request.at, it.request.at,
                ...[it.start ?? it.request, this.last(it)].flatMap((when) => [when.at, ...interval(one.events, when)])]));
            this.from = Math.min(...times, times[0] ?? 0);
            this.span = Math.max(4e6, Math.max(...times) - this.from);
        }

        /** Returns the last moment of a transaction so far. @param {TimedTransaction} it */
        last({ end, crash, request: { node } }) {
            return end ?? crash ?? { node, at: this.moment.now, record: this.moment.past.length - 1 };
        }

        /** @param {number} node */
        x(node) {
            return AXIS + this.pitch * node + Math.max(14, this.pitch / 2 - 70);
        }

        /** @param {number} time */
        y(time) {
            return this.top + Math.max(0, Math.min(1, (time - this.from) / this.span)) * (this.bottom - this.top);
        }

        axis() {
            const { from, span, top, bottom, moment: { now } } = this;
            const least = (span * 26) / (bottom - top);
            const step = [1, 2, 5, 10].map((factor) => factor * 10 ** Math.floor(Math.log10(least))).find((it) => it >= least) ?? least;
            const [isNow, look] = [now >= from && now <= from + span, { size: 12, colour: "soft", anchor: "end", room: AXIS - 5 }];
            const parts = [labArrow(AXIS, top - 4, AXIS, bottom + 6, "soft"), ...["true", "time", "(ms)"].map((word, row) => labText(AXIS - 5, 11 + 13 * row, word, look))];
            for (let time = Math.ceil(from / step) * step; time <= from + span; time += step) {
                if (!isNow || Math.abs(this.y(time) - this.y(now)) > 12) parts.push(labLine(`M${AXIS} ${this.y(time)}h-3`, "soft"), labText(AXIS - 5, this.y(time) + 4, ms(time), look));
            }
            if (isNow) parts.push(labLine(`M${AXIS - 3} ${this.y(now)}h6`, "ink"), labText(AXIS - 5, this.y(now) + 4, "now", { ...look, colour: "ink", bold: true }));
            return parts;
        }

        /** Writes labels as near to their times as they fit. @param {number} x @param {[number, string, string, boolean?][]} labels */
        notes(x, labels) {
            let y = this.top - 12;
            return draw("g", { class: "stage-label" }, ...labels.toSorted(([a], [b]) => a - b).map(([time, text, colour, bold], place) => {
                y = Math.min(Math.max(y + 14, this.y(time)), this.bottom - 14 * (labels.length - 1 - place));
                return labText(x, y + 4, text, { size: 12, colour, anchor: "start", bold });
            }));
        }

        /** Draws a node's lifeline, and its interval during a transaction. That of a snapshot matters only at the start. @param {number} node */
        clock(node) {
            const [x, it] = [this.x(node), this.shown.find(({ request }) => request.node === node)];
            const shaped = (/** @type {typeof band} */ shape, /** @type {Parameters<typeof interval>[1]} */ when) => {
                const [earliest, latest] = interval(this.moment.run.events, when);
                return shape(x, this.y(earliest), this.y(latest));
            };
            const shapes = it?.start && !it.crash ? [shaped(outline, it.start), it.isWrite ? shaped(band, this.last(it)) : ""] : [];
            return draw("g", {}, labLine(`M${x} ${this.top - 8}V${this.bottom}`, "line", { "stroke-width": 1 }), ...shapes);
        }

        /** Describes a transaction. @param {TimedTransaction} it */
        words(it) {
            const { name, request, start, end, crash, stamp } = it;
            const rival = overtaken(it, this.all);
            const title = `${name} at ${request.name}${start && stamp !== undefined ? `: timestamp ${ms(stamp)}` : ""}${rival ? `, not after ${rival.name}'s` : ""}`;
            if (crash || !start) return [title, crash ? "lost in crash" : "queued"];
            if (!it.isWrite) return [title, `${end ? "read" : "reading"} a snapshot`];
            return [title, end ? `waited ${Math.round((end.at - start.at) / 1e6)} ms` : "waiting …"];
        }

        /** Draws a transaction from its start to its end, with its timestamp. @param {TimedTransaction} it */
        lifetime(it) {
            const { name, isWrite, request, start, end, crash, stamp } = it;
            const [x, from, to, rival] = [this.x(request.node), (start ?? request).at, this.last(it).at, overtaken(it, this.all)];
            const parts = [bar(x, this.y(from), this.y(to), crash ? "bad" : "one")];
            const does = crash ? "is lost" : !start ? "queues" : !isWrite ? "reads" : end ? `commits${this.pitch > 220 ? ` after ${Math.round((to - from) / 1e6)} ms` : ""}` : "waits …";
            /** @type {Parameters<Timeline["notes"]>[1]} */
            const labels = [[to, `${name} ${does}`, crash ? "bad" : "one"]];
            for (const value of end && !isWrite ? valuesRead(end) : []) labels.push([to, value, "one"]);
            if (start && stamp !== undefined) {
                const colour = rival || misdated(it) ? "bad" : "ink";
                parts.push(labLine(`M${AXIS} ${this.y(stamp)}H${x + 11}`, colour, { "stroke-dasharray": "4 4" }));
                labels.push([stamp, `${this.isWide ? "timestamp" : "t ="} ${ms(stamp)}`, colour, true]);
            }
            return [...parts, this.notes(x + 14, labels)];
        }
    }

    /** Explains the bars, on the baseline `y`. @param {number} middle @param {number} y */
    const legend = (middle, y) => [
        bar(middle - 174, y - 10, y + 1), labText(middle - 166, y, "transaction", { size: 12, anchor: "start" }),
        outline(middle - 76, y - 10, y + 1), labText(middle - 60, y, "clock's interval at its start", { size: 12, anchor: "start" }),
        band(middle + 104, y - 10, y + 1), labText(middle + 119, y, "at its end", { size: 12, anchor: "start" }),
    ];

    /** Draws the nodes, each with the error of its clock. @param {LabMoment} moment @param {BoardRoom} room */
    const nodes = ({ run: { names, events }, past, scenes }, room) => names.map((name, node) => {
        const { offset, uncertainty } = clockOf(events, node, past.length - 1);
        const fault = { up: "", down: "crashed", paused: "paused" }[scenes[node]?.is ?? "up"];
        const [pitch, colour] = [(room.width - AXIS) / names.length, fault === "paused" ? "wait" : fault || Math.abs(offset) > uncertainty ? "bad" : "ink"];
        const [x, isWide] = [AXIS + pitch * (node + 0.5), pitch > 220];
        const face = draw("g", {}, labBox(x - pitch / 2 + 2, 2, pitch - 4, 38, colour, { rx: 7, "fill-opacity": 0.06 }));
        const texts = draw("g", { "pointer-events": "none" },
            labText(x, 18, `${name}${isWide && !fault ? "'s clock is" : ":"} ${fault || error(offset)}`, { size: isWide ? 14 : 12, bold: true, colour, room: pitch - 6 }),
            labText(x, 33, `${isWide ? `${name} trusts it to within` : "claims"} ±${ms(uncertainty)} ms`, { size: 12, colour: "soft" }));
        return draw("g", {}, room.handle(face, `Node ${name}`, { node }), texts);
    });

    /** Returns a run in which the fast A begins a transaction at 20 ms, and the slow B a little later. @param {number} apart */
    const fastThenSlow = (apart, snapshots = 0) => ({
        parameters: { nodes: 2, operations: 2, gap: 19, apart, snapshots },
        script: { calm: true, without: [0, 1], faults: [8e6, -8e6].map((offset, node) => [0, { Clock: [node, { offset, drift_ppm: 0, uncertainty: 10e6 }] }]) },
    });

    LAB_TOPICS["commit-wait"] = {
        title: "Commit wait",
        bugs: [
            ["commit-half-the-wait", "Wait half as long", "A write now waits half as long: watch T1 commit before its timestamp has passed, and T2 get a smaller one."],
            ["commit-stamp-earliest", "Take the earliest time", "A write now takes the earliest time of its interval: watch the later T2 get a smaller timestamp than T1."],
            ["snapshot-of-the-early-end", "Read too far back", "A snapshot now reads at the earliest time of its interval: watch T2 read x and y, and miss T1's committed x = 3."],
        ],
        runs: { "commit-half-the-wait": fastThenSlow(12), "commit-stamp-earliest": fastThenSlow(8), "snapshot-of-the-early-end": fastThenSlow(25, 4) },
        stage: false,
        isAnimated: true,
        opensAtEnd: true,
        narrate,
        board(moment, room) {
            const [{ width, height }, isSmall] = [room, room.height < 300];
            const line = new Timeline(moment, room, 50, height - (isSmall ? 26 : 42));
            const { shown } = line;
            const hint = isSmall ? [] : [labText(width / 2, height - 3, "Tap a node to write there, or to set its clock ahead.", { size: 12, colour: "soft" })];
            return {
                parts: [...nodes(moment, room), ...line.axis(), ...moment.run.names.map((_, node) => line.clock(node)), ...shown.toSorted((a, b) => b.request.node - a.request.node).flatMap((it) => line.lifetime(it)),
                    ...legend(width / 2, line.bottom + 22), ...hint],
                description: shown.map((it) => `${line.words(it).join(", ")}.`).join(" ") || "No transaction has begun yet.",
            };
        },
    };
}
