// Commit wait: a node's interval of uncertainty slides along true time until it has cleared the timestamp.
/* global LAB_TOPICS, draw, labColour, labWidth, labText, labBox, labLine, labArrow */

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
        const which = stamp === latest ? "the latest" : stamp === earliest ? "the earliest" : stamp !== undefined && ms(stamp);
        const does = which ? `takes ${which} as its timestamp` : "must allow for the latest";
        const says = earliest === latest ? `${start.name}'s clock says that it is exactly ${ms(latest)} ms, so ${name} has no uncertainty to wait out.`
            : `${start.name}'s clock says that it is between ${ms(earliest)} and ${ms(latest)} ms, and ${isWrite ? "write" : "snapshot"} ${name} ${does}.`;
        return { record, tone: "wait", says };
    };

    /** @param {TimedTransaction} it @param {LabEvent} end @param {TimedTransaction[]} all @param {LabRun} run @returns {Remark} */
    const onEnd = (it, end, all, run) => {
        const { name, stamp = 0, start = end } = it;
        const [rival, earlier, wrong] = [overtaken(it, all), forerunners(it, all).at(-1), misdated(it)];
        const remark = (/** @type {Remark["tone"]} */ tone, /** @type {string} */ says) => ({ record: end.record, tone, says });
        const { read } = end.value.result;
        const stale = rival && !it.isWrite && Object.entries(rival.request.value.call.writes).find(([key]) => read[key] === "None");
        if (stale) return remark("harm", `${name} reads ${stale[0].replaceAll("'", "")} as empty, although ${rival.name} had already set it to ${stale[1]}, because its timestamp ${ms(stamp)} is not after ${ms(rival.stamp ?? 0)}.`);
        if (rival) return remark("harm", `${name} began after ${rival.name} had ended, yet its timestamp ${ms(stamp)} is not after ${ms(rival.stamp ?? 0)}, so the order is broken.`);
        if (wrong) {
            const { offset, uncertainty } = clockOf(run.events, end.node, start.record);
            const why = Math.abs(offset) > uncertainty ? `${end.name}'s clock is ${error(offset)}` : stamp >= end.at ? "the wait was too short" : "it is not the latest possible time";
            return remark("harm", `${name} commits at ${ms(end.at)} ms, but its timestamp ${ms(stamp)} ${wrong}, because ${why}.`);
        }
        if (!it.isWrite) return remark("good", `Snapshot ${name} has its answers, so it returns the values as of its timestamp ${ms(stamp)}.`);
        if (interval(run.events, end)[0] <= stamp) return remark("wait", `${name} commits before ${end.name}'s interval has passed ${ms(stamp)}, so its timestamp is in the past only by luck.`);
        return remark("good", earlier ? `${name} commits; it began after ${earlier.name} had waited and ended, so its timestamp is greater: ${ms(stamp)} > ${ms(earlier.stamp ?? 0)}.`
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

    /** The latest transactions, one below the other, above an axis of true time. */
    class Timeline {
        /** @param {LabMoment} moment @param {BoardRoom} room @param {number} top */
        constructor(moment, room, top) {
            this.moment = moment;
            this.width = room.width;
            this.top = top;
            this.bottom = room.height - 34;
            this.all = transactions(moment.run, moment.past.length);
            const [whole, rows] = [transactions(moment.run), Math.floor((this.bottom - top) / 68)];
            const activity = (/** @type {TimedTransaction} */ it) => (it.end ?? it.start)?.record ?? -1;
            const recent = this.all.toSorted((a, b) => activity(b) - activity(a)).slice(0, rows).flatMap((it) => [it, overtaken(it, this.all) ?? it]);
            const kept = [...new Set(recent)].slice(0, rows);
            this.shown = this.all.filter((it) => kept.includes(it));
            this.pitch = (this.bottom - top - 6) / Math.max(1, Math.min(rows, whole.length));
            // The axis has room for what is still to come, so that it stands still while the run plays.
            const framed = whole.filter((_, i) => whole.length <= rows || kept.includes(this.all[i]) || i + kept.length === 0);
            const times = framed.flatMap((it) => [it.stamp ?? it.request.at, it.request.at,
                ...[it.start ?? it.request, this.last(it)].flatMap((when) => [when.at, ...interval(moment.run.events, when)])]);
            this.from = Math.min(...times, times[0] ?? 0);
            this.span = Math.max(4e6, Math.max(...times) - this.from);
        }

        /** Returns the last moment of a transaction so far. @param {TimedTransaction} it */
        last({ end, crash, request: { node } }) {
            return end ?? crash ?? { node, at: this.moment.now, record: this.moment.past.length - 1 };
        }

        /** @param {number} time */
        x(time) {
            return 14 + ((time - this.from) / this.span) * (this.width - 32);
        }

        /** @param {TimedTransaction} it */
        y(it) {
            return this.top + (this.shown.indexOf(it) + 0.5) * this.pitch - 12;
        }

        /** Draws a text as near to a time as the edges allow, in front of the lines. @param {number} time @param {number} y @param {string} text @param {string} colour */
        note(time, y, text, colour, bold = false) {
            const half = labWidth(text, 12, bold) / 2 + 2;
            const x = Math.max(half, Math.min(this.width - half, this.x(time)));
            return draw("g", {}, labBox(x - half, y - 11, 2 * half, 14, "paper", { "fill-opacity": 1, stroke: "none" }), labText(x, y, text, { size: 12, colour, bold }));
        }

        /** Returns a path down to the axis, from below the transactions in its way. @param {number} time @param {number} from */
        plumb(time, from) {
            const x = this.x(time);
            const isInWay = (/** @type {TimedTransaction} */ it) => {
                const times = [it.start ?? it.request, this.last(it)].flatMap((when) => [when.at, ...interval(this.moment.run.events, when)]);
                const half = labWidth(this.words(it)[0], 12, true) / 2 + 4;
                const middle = Math.max(half, Math.min(this.width - half, this.x((it.start && it.stamp) ?? it.request.at)));
                return Math.abs(x - middle) < half || (x > this.x(Math.min(...times)) - 4 && x < this.x(Math.max(...times)) + 4);
            };
            return `M${x} ${Math.min(this.bottom, Math.max(from, ...this.shown.filter(isInWay).map((it) => this.y(it) + 51)))}V${this.bottom}`;
        }

        axis() {
            const { from, span, width, bottom, moment: { now } } = this;
            const least = (span * 50) / width;
            const step = [1, 2, 5, 10].map((factor) => factor * 10 ** Math.floor(Math.log10(least))).find((it) => it >= least) ?? least;
            const parts = [labArrow(4, bottom, width - 2, bottom, "soft"), labText(width - 2, bottom + 31, "true time in ms", { size: 12, colour: "soft", anchor: "end" })];
            for (let time = Math.ceil(from / step) * step; time <= from + span; time += step) {
                parts.push(labLine(`M${this.x(time)} ${bottom}v4`, "soft"), this.note(time, bottom + 18, ms(time), "soft"));
            }
            return now < from || now > from + span ? parts : [labLine(`M${this.x(now)} ${bottom}l-4 -8h8z`, "soft", { fill: labColour("soft") }), ...parts];
        }

        /** Draws an interval of uncertainty. @param {number[]} ends @param {number} y @param {string} colour @param {string} text @param {Attributes} [look] */
        band([from, to], y, colour, text, look) {
            const width = Math.max(2, this.x(to) - this.x(from));
            const label = [text, text.replace("clock ", "")].find((it) => text && labWidth(it, 12) + 12 < width);
            const fill = `color-mix(in srgb, ${labColour(colour)} 22%, ${labColour("paper")})`;
            return draw("g", {}, labBox(this.x(from), y, width, 22, colour, { rx: 3, fill, "fill-opacity": 1, ...look }),
                label ? labText(this.x(from) + width / 2, y + 17, label, { size: 12 }) : "");
        }

        /** Draws the node's interval at the start, and that of a write now or at its commit. @param {TimedTransaction} it */
        bands(it) {
            if (!it.start) return [];
            const [first, second] = [it.start, this.last(it)].map((when) => interval(this.moment.run.events, when));
            const [y, isClear] = [this.y(it), second[0] >= first[1]];
            if (!it.isWrite || it.crash) return [this.band(first, y, "wait", "clock at start")];
            if (!it.end) return [this.band(first, y, "wait", ""), this.band(second, y, "soft", "clock now", { "stroke-dasharray": "4 3", "fill-opacity": 0.55 })];
            if (isClear) return [this.band(first, y, "wait", "clock at start"), this.band(second, y, misdated(it) ? "bad" : "good", "clock at commit")];
            return [this.band(first, y, "wait", ""), this.band(second, y, "soft", ""), this.band([second[0], first[1]], y, "bad", "overlap")];
        }

        /** Draws the gap between true time and an interval that misses it. @param {TimedTransaction} it */
        gap(it) {
            if (!it.start) return [];
            const [{ at }, [earliest], y] = [it.start, interval(this.moment.run.events, it.start), this.y(it) + 17];
            if (this.x(earliest) - this.x(at) < 80) return [];
            return [labArrow(this.x(at), y, this.x(earliest) - 2, y, "bad", { "stroke-dasharray": "3 4" }), this.note((at + earliest) / 2, y - 6, "clock error", "bad")];
        }

        /** Draws the interval of every node, while no transaction has begun. */
        clocks() {
            const { run: { names, events }, now, past } = this.moment;
            return names.flatMap((name, node) => {
                const [from, to] = interval(events, { node, at: now, record: past.length - 1 }).map((it) => Math.max(this.from, Math.min(this.from + this.span, it)));
                const y = this.top + ((node + 0.5) * (this.bottom - this.top)) / names.length - 8;
                return [this.band([from, to], y, "wait", ""), this.note((from + to) / 2, y - 6, `${name}'s clock`, "ink")];
            });
        }

        /** Draws a timestamp, its place on the axis, and an arrow from the one that it should follow. @param {TimedTransaction} it */
        stamp(it) {
            if (!it.start || it.stamp === undefined) return [];
            const [x, y, rival] = [this.x(it.stamp), this.y(it) - 1, overtaken(it, this.all)];
            const colour = rival || misdated(it) ? "bad" : "ink";
            const diamond = (/** @type {number} */ at) => labLine(`M${x} ${at - 5}l5 5l-5 5l-5 -5z`, colour, { fill: labColour(colour) });
            const back = rival && this.shown.includes(rival) && this.x(rival.stamp ?? 0) > x + 14
                ? [labArrow(this.x(rival.stamp ?? 0), this.bottom, x + 6, this.bottom, "bad", { "stroke-width": 2.5 })] : [];
            return [labLine(this.plumb(it.stamp, y), colour, { "stroke-dasharray": "1 4", opacity: 0.55 }), diamond(y), diamond(this.bottom), ...back];
        }

        /** Returns the two lines of text about a transaction. @param {TimedTransaction} it */
        words(it) {
            const { name, request, start, end, crash, stamp } = it;
            const rival = overtaken(it, this.all);
            const title = `${name} at ${request.name}${start && stamp !== undefined ? `: timestamp ${ms(stamp)}` : ""}${rival ? `, not after ${rival.name}'s` : ""}`;
            if (crash || !start) return [title, crash ? "lost in the crash" : "queued for the lock"];
            return [title, it.isWrite ? `${end ? "waited" : "waiting:"} ${Math.round((this.last(it).at - start.at) / 1e6)} ms` : `${end ? "read" : "reading"} a snapshot`];
        }

        /** Draws the time for which a transaction waits, and its text. @param {TimedTransaction} it */
        lifetime(it) {
            const [from, to, y, [title, state]] = [(it.start ?? it.request).at, this.last(it).at, this.y(it), this.words(it)];
            const colour = it.crash ? "bad" : it.end ? "soft" : "wait";
            return [labLine(`M${this.x(from)} ${y + 23}v7H${this.x(to)}v-7`, colour, { "stroke-width": 2 }), this.note((from + to) / 2, y + 43, state, colour),
                this.note((it.start && it.stamp) ?? from, y - 9, title, overtaken(it, this.all) || misdated(it) ? "bad" : "ink", true)];
        }
    }

    /** Draws the nodes, each with the error of its clock. @param {LabMoment} moment @param {BoardRoom} room */
    const nodes = ({ run: { names, events }, past, scenes }, room) => names.map((name, node) => {
        const { offset, uncertainty } = clockOf(events, node, past.length - 1);
        const fault = { up: "", down: "crashed", paused: "paused" }[scenes[node]?.is ?? "up"];
        const [x, colour] = [(room.width * (node + 0.5)) / names.length - 58, fault === "paused" ? "wait" : fault || Math.abs(offset) > uncertainty ? "bad" : "ink"];
        const face = draw("g", {}, labBox(x, 2, 116, 38, colour, { rx: 7, "fill-opacity": 0.06 }));
        const texts = draw("g", { "pointer-events": "none" }, labText(x + 14, 27, name, { size: 16, bold: true, colour }),
            labText(x + 27, 18, fault || error(offset), { size: 12, colour, anchor: "start", room: 88 }),
            labText(x + 27, 33, `claims ±${ms(uncertainty)} ms`, { size: 12, colour: "soft", anchor: "start", room: 88 }));
        return draw("g", {}, room.handle(face, `Node ${name}`, { node }), texts);
    });

    LAB_TOPICS["commit-wait"] = {
        title: "Commit wait",
        bugs: [["commit-half-the-wait", "Wait half as long"], ["commit-stamp-earliest", "Take the earliest time"], ["snapshot-of-the-early-end", "Read too far back"]],
        stage: false,
        isAnimated: true,
        narrate,
        board(moment, room) {
            const isSmall = room.height < 300;
            const line = new Timeline(moment, room, isSmall ? 4 : 66);
            const { shown } = line;
            const rule = labText(room.width / 2, 58, "A write's two intervals of uncertainty must not overlap.", { size: 12, colour: "soft" });
            const hint = labText(2, room.height - 3, "Tap a node to act on it or its clock.", { size: 12, colour: "soft", anchor: "start" });
            return {
                parts: [...(isSmall ? [] : [...nodes(moment, room), rule, hint]), ...line.axis(), ...(shown.length === 0 ? line.clocks() : []),
                    ...shown.flatMap((it) => line.bands(it)), ...shown.flatMap((it) => line.stamp(it)), ...shown.flatMap((it) => [...line.gap(it), ...line.lifetime(it)])],
                description: shown.map((it) => `${line.words(it).join(", ")}.`).join(" ") || "No transaction has begun yet.",
            };
        },
    };
}
