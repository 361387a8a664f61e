// The failure detector: a monitor for each node that another one watches, with its pulse and a timeout that fills.
/* global LAB_TOPICS, labEffects, labViolation, labRemark, labNote, labComputer, labCloud, labCorners, labBox, labLine, labText, labColour, labList */
{
    /** The past that a monitor shows, in nanoseconds. The engine forgets older heartbeats. */
    const WINDOW = 2e9;
    const [LEFT, RIGHT] = [72, 212];
    /** The remarks on the first heartbeats from B to A. */
    const INTRODUCTION = [
        "B's first heartbeat reaches A, which cannot see B and has no other sign that it is alive.",
        "B's next heartbeat arrives before the timeout expires, so A restarts its timer and keeps trusting B.",
        "Each heartbeat empties the bar. If the bar ever fills, A suspects B, whatever caused the silence.",
    ];
    const seconds = (/** @type {number} */ time) => (time / 1e9).toFixed(1);

    /** Returns the nodes that a node suspects. @param {string} watcher @param {LabEvent[]} past */
    const suspects = (watcher, past) => {
        const names = new Set();
        for (const { kind, value } of past.filter(({ name }) => name === watcher)) {
            if (kind === "Crash") names.clear();
            if (kind === "Deliver") names[value.is === "Suspect" ? "add" : "delete"](value[0]);
        }
        return [...names];
    };

    /** Says why a running node has been silent for a whole timeout. @param {LabEvent} suspicion @param {LabRun} run */
    const whySilent = ({ node, at, value }, { stage, names }) => {
        const timer = stage.timers.find((it) => it.node === node && it.due === at && it.id.includes(`Silence(${value[0]})`));
        if (timer && at - timer.set < 1e9) return `its heartbeats are 1 s apart, and the timeout is only ${seconds(at - timer.set)} s`;
        const beat = stage.trips.findLast(({ from, to, leaves }) => names[from] === value[0] && to === node && leaves <= at);
        if (beat?.lost) return "the network lost its last heartbeat";
        return beat && (beat.ends ?? Infinity) > at ? "the network is delaying its heartbeat" : "silence looks just like a crash";
    };

    /** @param {LabEvent} event @param {LabRun} run */
    const explainVerdict = (event, run) => {
        const [{ name, value }, peer, say] = [event, event.value[0], labRemark.bind(null, event)];
        const stateOf = (/** @type {string} */ it) => run.stage.scenes.findLast(({ node, record }) => run.names[node] === it && record <= event.record)?.is;
        const isRepeated = run.events.filter((it) => it.kind === "Deliver" && it.node === event.node && it.value[0] === peer && it.record < event.record).length > 1;
        if (run.subject === "detector-fixed-timeout" && isRepeated && stateOf(peer) === "up") return say("The timeout never grows, so the same false suspicion returns again and again.", "harm");
        if (value.is === "Suspect") {
            return stateOf(peer) === "down" ? say(`${name}'s timeout expires without a heartbeat, so it suspects ${peer}, which has indeed crashed.`)
                : say(`${name}'s timeout expires, so it suspects ${peer}. But ${peer} is ${stateOf(peer) === "paused" ? "only paused: silence looks just like a crash" : `alive: ${whySilent(event, run)}`}.`, "harm");
        }
        const [timer] = event.cause ? labEffects(run, event.cause, "SetTimer") : [];
        const flaw = { "detector-fixed-timeout": "keeps the timeout that was too short", "detector-no-second-look": "does not restart its timer" }[run.subject];
        const then = flaw ? `, but ${flaw}` : ` and raises its timeout${timer ? ` to ${seconds(timer.details.due - timer.at)} s` : ""}`;
        return say(`${peer}'s ${stateOf(peer) === "down" ? "last heartbeat before its crash" : "next heartbeat"} arrives, so ${name} withdraws its suspicion${then}.`, flaw ? "harm" : "good");
    };

    /** @param {LabEvent} event @param {LabRun} run */
    const explain = (event, run) => {
        const { kind, name, record } = event;
        if (kind === "Deliver") return explainVerdict(event, run);
        if (kind === "Crash") return labRemark(event, `${name} crashes. No node is told: the only sign is that its heartbeats stop.`, "harm");
        if (kind !== "Receive" || labEffects(run, event, "Deliver").length > 0) return [];
        const [peer, past] = [event.details.id[0], run.events.slice(0, record)];
        if (suspects(name, past).includes(peer)) return labRemark(event, `${name} receives a heartbeat from ${peer}, but goes on suspecting it, because it never withdraws a suspicion.`, "harm");
        // The introduction must not replace a remark on a fault.
        const isCalm = past.every((it) => !["Deliver", "Crash", "Pause", "Cut", "Lose"].includes(it.kind));
        const says = INTRODUCTION[Number(event.details.id.split("#")[1]) - 1];
        return isCalm && says && name + peer === "AB" ? labRemark(event, says) : [];
    };

    /** @param {LabRun} run */
    const narrate = (run) => {
        const blind = run.subject === "detector-no-second-look" && labViolation(run, /completeness/);
        return run.events.flatMap((event) => explain(event, run))
            .concat(blind ? labRemark(blind, "The crashed node is trusted forever, because no timer is left to notice its silence.", "harm") : []);
    };

    /** Returns what one node believes about another, and whether it is right. @param {number[]} pair @param {LabMoment} moment */
    const watch = ([watcher, watched], { run, now, past, scenes }) => {
        const [name, peer, isDead] = [run.names[watcher], run.names[watched], scenes[watched].is === "down"];
        const beats = past.filter((it) => it.kind === "Receive" && it.details.id.startsWith(`${peer}>${name}`) && it.at > now - WINDOW).map(({ at }) => at);
        const timer = run.stage.timers.findLast((it) => it.node === watcher && it.id.includes(`Silence(${peer})`) && it.set <= now && now < (it.ends ?? Infinity));
        const trusts = `${name} trusts ${peer}${isDead ? ", which has crashed" : ""}`;
        const seen = { name, peer, beats, share: 0, clock: "" };
        if (scenes[watcher].is === "down") return { ...seen, sign: "–", colour: "soft", says: `${name} has crashed` };
        if (suspects(name, past).includes(peer)) {
            return { ...seen, share: 1, clock: "suspected", sign: isDead ? "✗" : "?", colour: scenes[watched].is === "paused" ? "wait" : "bad", says: `${name} suspects ${peer}, which ${isDead ? "has crashed" : "is alive"}` };
        }
        if (scenes[watcher].is === "paused") return { ...seen, clock: `${name} is paused`, sign: "–", colour: "soft", says: trusts };
        const isBlind = !timer && run.subject === "detector-no-second-look";
        return {
            ...seen, sign: isDead ? "!" : "✓", colour: isDead ? (isBlind ? "bad" : "wait") : "good", says: trusts,
            share: timer ? Math.min(1, (now - timer.set) / (timer.due - timer.set)) : 0,
            clock: timer ? `${seconds(now - timer.set)} of ${seconds(timer.due - timer.set)} s` : isBlind ? "no timer" : "",
        };
    };

    /** Draws a spike for each heartbeat, and dashes for the silence since the last. @param {number[]} beats @param {number} now @param {number} y @param {number} height */
    const pulse = (beats, now, y, height) => {
        const ends = beats.map((at) => RIGHT - ((RIGHT - LEFT - 13) * (now - at)) / WINDOW);
        const spikes = ends.map((x) => `H${x - 13}l4 ${-0.6 * height}l5 ${height}l4 ${-0.4 * height}`);
        return [labLine(`M${ends.at(-1) ?? LEFT} ${y}H${RIGHT}`, "wait", { "stroke-width": 2, "stroke-dasharray": "3 5" }),
            labLine(`M${LEFT} ${y}${spikes.join("")}`, "packet", { "stroke-width": 2 })];
    };

    /** @param {LabMoment} moment */
    const board = (moment) => {
        const nodes = [...moment.run.names.keys()];
        const watches = nodes.flatMap((a) => nodes.filter((b) => b !== a).map((b) => watch([a, b], moment)));
        const [pitch, isRoomy] = [160 / Math.min(6, watches.length), nodes.length === 2];
        const rows = watches.slice(0, 6).flatMap(({ name, peer, beats, share, clock, sign, colour, says }, row) => {
            const y = 19 + pitch * row + (isRoomy ? 34 : 14);
            return [labNote(4, y + 4, `${peer} → ${name}`, { colour: "ink", bold: true, size: 14 }), ...pulse(beats, moment.now, y, isRoomy ? 42 : 20),
                labBox(222, y - 10, 102 * share, 20, colour === "bad" ? "bad" : "wait", { stroke: "none", "fill-opacity": 0.35 }),
                labBox(222, y - 10, 102, 20, "line", { fill: "none" }), labText(273, y + 4, clock, { size: 12 }),
                labBox(333, y - 11, 22, 22, colour, { rx: 11 }), labText(344, y + 5, sign, { colour, bold: true }),
                labNote(355, y + 32, isRoomy ? says : "", { colour, anchor: "end", size: 13, bold: true })];
        });
        return {
            description: [...new Set(watches.map(({ says }) => `${says}.`))].join(" "),
            parts: [labNote(LEFT, 13, "heartbeats received"), labNote(273, 13, "timeout", { anchor: "middle" }), ...rows],
        };
    };

    LAB_TOPICS["failure-detector"] = {
        title: "Failure detector",
        bugs: [
            ["detector-never-restores", "Suspect forever", "A suspicion is now never withdrawn: watch a node stay suspected while its heartbeats arrive."],
            ["detector-fixed-timeout", "Fixed timeout", "The timeout no longer grows after a mistake: watch a live node be suspected again and again."],
            ["detector-no-second-look", "Stop watching", "Withdrawing a suspicion no longer restarts the timer: watch A go on trusting B after B has crashed."],
        ],
        runs: { "detector-no-second-look": { parameters: { timeout: 500 }, script: { calm: true, faults: [[1500e6, { Crash: 1 }]] } } },
        departure: "The lectures' detector sends a message and awaits a reply; the heartbeats and the growing timeout are ours.",
        narrate,
        stage: {
            radius: 22,
            backdrop: labCloud,
            places: (run) => (run.names.length === 2 ? [[55, 105], [305, 105]] : labCorners(run)),
            figure: (node, { run, scenes }) => labComputer(run.names[node], scenes[node]),
            captions(node, { run, past }) {
                const names = labList(suspects(run.names[node], past));
                return names ? [`suspects ${names}`] : [];
            },
            packet: () => [labLine("M0 8C-15 -2 -6 -13 0 -4C6 -13 15 -2 0 8z", "packet", { fill: labColour("packet") })],
        },
        board,
        isAnimated: true,
    };
}
