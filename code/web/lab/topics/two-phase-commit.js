// Two-phase commit: a client, a coordinator that collects votes, and databases that stay locked until it decides.
/* global LAB_TOPICS, draw, labColour, labEffects, labViolation, labRemark, labNote, labOutline, labComputer, labDatabase, labArrow, labBox, labLine, labText, labList */
{
    const [CLIENT, COORDINATOR, FIRST_PARTICIPANT] = [0, 1, 2];

    /**
     * @typedef {object} Ballot
     * @property {string} tx
     * @property {string[]} participants
     * @property {string[]} written the participants that the writes have reached
     * @property {string[]} [forgotten] those of them that have crashed since
     * @property {string[]} promised the participants that have voted yes
     * @property {Record<string, boolean>} votes those that reached the coordinator before it decided
     * @property {string[]} [late] the participants whose vote reached it afterwards
     * @property {Record<string, string>} states each participant's state on stable storage
     * @property {string} [log] the coordinator's state on stable storage
     * @property {string} [why] what the coordinator did or saw that made it abort
     * @property {boolean} [isStuck] whether the run violates a guarantee by leaving a participant in doubt
     */

    const doubters = (/** @type {Ballot} */ { participants, states }) => participants.filter((name) => states[name] === "in doubt");
    const withoutYes = (/** @type {Ballot} */ { participants, votes }) => participants.filter((name) => !votes[name]);
    const having = (/** @type {Ballot} */ { participants, states }, /** @type {string} */ state) => labList(participants.filter((name) => states[name] === state));
    const isSplit = (/** @type {Ballot} */ ballot) => having(ballot, "committed") && ballot.log === "abort";
    const isRash = (/** @type {Ballot} */ ballot) => ballot.log === "commit" && withoutYes(ballot).length > 0;

    /** Returns the reason for a participant's no. @param {Ballot} ballot @param {string} name */
    const whyNot = ({ written, forgotten }, name) => {
        if (!written.includes(name)) return "the writes have not reached it";
        return forgotten?.includes(name) ? "it lost the writes in a crash" : "another transaction had locked a key that it needs";
    };

    /** Returns whether the coordinator is down at an event. @param {LabRun} run @param {LabEvent} event */
    const isDown = ({ stage }, { record }) => stage.scenes.findLast((it) => it.node === COORDINATOR && it.record <= record)?.is === "down";

    /** Notes an event, and returns the transaction that it concerns. @param {LabEvent} event @param {Map<string, Ballot>} ballots */
    const note = ({ kind, node, name, value, details, cause }, ballots) => {
        if (value?.is === "Begin") ballots.set(value[0], { tx: value[0], participants: Object.keys(value[1]), written: [], promised: [], votes: {}, states: {} });
        if (kind === "Crash") for (const it of ballots.values()) if (it.written.includes(name)) (it.forgotten ??= []).push(name);
        if (kind === "Crash" && node === COORDINATOR) return [...ballots.values()].findLast((it) => doubters(it).length > 0);
        const ballot = ballots.get((kind === "Lose" ? cause?.value : value)?.[0]);
        if (kind === "Receive" && value.is === "Vote" && ballot?.log === "undecided") ballot.votes[details.id[0]] = value[1];
        else if (kind === "Receive" && value.is === "Vote" && ballot) (ballot.late ??= []).push(details.id[0]);
        if (kind === "Receive" && node >= FIRST_PARTICIPANT && details.id[0] === "A") ballot?.written.push(name);
        if (kind !== "Store" || !ballot) return ballot;
        if (value.is === "Asked") ballot.log = "undecided";
        if (value.is === "Decided") ballot.log = value[1].toLowerCase();
        if (value.is === "Decided") ballot.why = { Timeout: `timed out without a vote from ${labList(withoutYes(ballot))}`, Receive: "received a no, which is a veto" }[cause?.kind ?? ""] ?? "restarted and found no decision in its log";
        if (value.is === "Ready") ballot.promised.push(name);
        if (value.is === "Ready") ballot.states[name] = "in doubt";
        if (value.is === "Ended") ballot.states[name] = value[1] === "Commit" ? "committed" : "aborted";
        return ballot;
    };

    /** @param {LabEvent} event @param {Ballot} ballot @param {LabRun} run */
    const explain = (event, ballot, run) => {
        const [{ kind, name, value, cause }, { tx, participants, log }, say] = [event, ballot, labRemark.bind(null, event)];
        const waiting = labList(doubters(ballot));
        if (ballot.isStuck) return say(`The coordinator has restarted but does not resend its decision, which leaves ${waiting} locked forever.`, "harm");
        if (isSplit(ballot) && having(ballot, "aborted") && kind === "Store") {
            return { ...say(`${tx} is committed at ${having(ballot, "committed")} but aborted at ${having(ballot, "aborted")}, because the coordinator announced a decision that it had not logged.`, "harm"), isOutcome: true };
        }
        if (isRash(ballot) && having(ballot, "committed") && having(ballot, "aborted") && kind === "Store") {
            return { ...say(`${tx} is committed at ${having(ballot, "committed")} but aborted at ${having(ballot, "aborted")}, because the coordinator did not wait for every vote.`, "harm"), isOutcome: true };
        }
        if (kind === "Crash" && log === "undecided" && withoutYes(ballot).length === 0) return say("The coordinator has every yes, but crashes before it has logged “commit”.", "harm");
        if (kind === "Crash") return say(`The coordinator crashes. Having voted yes, ${waiting} may neither commit nor abort until a decision arrives.`, "harm");
        if (kind === "Lose") {
            const isUnheard = waiting && cause?.value.is === "Vote" && isDown(run, event);
            return isUnheard ? say(`The coordinator has crashed, so no decision comes. A participant that voted yes must keep its lock and wait: ${waiting}.`, "harm") : undefined;
        }
        switch (`${kind} ${value.is}`) {
            case "Request Begin": return say(`The client sends the writes of transaction ${tx} to ${labList(participants)}. They must take effect everywhere or nowhere.`);
            case "Request Commit":
                if (isDown(run, event)) return say(`The client asks the coordinator to commit ${tx}, but the coordinator is down, so no vote begins. Select it to recover it.`, "wait");
                return say(`The client has sent all its writes, so it asks the coordinator to commit ${tx}.`);
            case "Store Asked": return say(`Phase 1: the coordinator asks ${labList(participants)} to prepare ${tx}, because it needs a yes from ${run.subject === "two-phase-majority" ? "a majority" : "every participant"}.`);
            case "Store Ready":
                return isDown(run, event)
                    ? say(`${name} votes yes, but the coordinator has crashed, so ${name} is in doubt and must keep its lock.`, "harm")
                    : say(`${name} votes yes on ${tx}. That is a promise to commit if told to, so it keeps its lock until it learns the decision.`, "wait");
            case "Store Decided": return explainDecision(event, ballot, run);
            case "Store Ended":
                if (cause?.value?.is === "Prepare") return say(`${name} votes no and aborts ${tx}, because ${whyNot(ballot, name)}.`);
                if (isRash(ballot)) return say(`${name} commits ${tx} as told, although the coordinator never had a yes from ${labList(withoutYes(ballot))}.`, "harm");
                if (value[1] === "Commit" && log !== "commit") return say(`${name} commits ${tx} as told, but the coordinator sent that decision without logging it first.`, "harm");
                return log === "commit" ? say(`${name} learns the decision, so it commits ${tx} and releases its lock.`, "good")
                    : say(`${name} aborts ${tx} as told${ballot.promised.includes(name) ? ", despite its own yes" : ""}, because the coordinator ${ballot.why ?? "has decided so"}.`);
            case "Send Decision":
                return cause?.kind === "Recover" && log === "commit" ? say(`The coordinator restarts, finds “commit” for ${tx} in its log, and sends that decision again.`, "wait") : undefined;
            case "Timeout Acks":
                return labEffects(run, event, "Send").length > 0 ? say(`The coordinator resends its decision on ${tx}, because an acknowledgement is missing.`, "wait") : undefined;
            default: return undefined;
        }
    };

    /** @param {LabEvent} event @param {Ballot} ballot @param {LabRun} run */
    const explainDecision = (event, ballot, run) => {
        const [{ tx, log }, absent, say] = [ballot, labList(withoutYes(ballot)), labRemark.bind(null, event)];
        const committed = having(ballot, "committed");
        if (committed) return say(`${committed} has committed ${tx}, but the restarted coordinator finds no decision in its log, and tells the rest to abort.`, "harm");
        if (isRash(ballot)) {
            const why = run.subject === "two-phase-majority" ? "it settles for a majority" : "it treats silence as consent";
            return say(`The coordinator commits ${tx} without a yes from ${absent}, because ${why}.`, "harm");
        }
        if (log === "commit") return say(`Phase 2: every vote is yes, so the coordinator logs “commit” for ${tx} ${run.subject === "two-phase-tells-before-it-writes" ? "after it tells the participants" : "before it tells any participant"}.`, "good");
        return say(`The coordinator aborts ${tx}, because it ${ballot.why}.`);
    };

    /** Returns the transactions, the remarks, and the subject of the latest. @param {LabRun} run @param {LabEvent[]} events */
    const follow = (run, events) => {
        const stuck = labViolation(run, /termination/);
        /** @type {{ ballots: Map<string, Ballot>, remarks: Remark[], latest?: Ballot }} */
        const story = { ballots: new Map(), remarks: [] };
        for (const event of events) {
            const noted = note(event, story.ballots);
            const blocked = event === stuck ? [...story.ballots.values()].find((it) => doubters(it).length > 0) : undefined;
            if (blocked) blocked.isStuck = true;
            const ballot = blocked ?? noted;
            const remark = ballot && explain(event, ballot, run);
            if (!remark) continue;
            story.remarks.push(remark);
            story.latest = ballot;
        }
        return story;
    };

    /** @param {number} x @param {number} y @param {string} colour */
    const padlock = (x, y, colour) => draw("g", { transform: `translate(${x} ${y})` },
        labLine("M-6 -6v-5a6 6 0 0 1 12 0v5", colour, { "stroke-width": 2.5 }),
        labBox(-10, -6, 20, 16, colour, { rx: 3, "fill-opacity": 1 }), labLine("M0 0v4", "paper", { "stroke-width": 2.5 }));

    /** @param {Ballot} ballot @param {string} name */
    const colourOf = (ballot, name) => {
        const state = ballot.states[name];
        if (isSplit(ballot) || (having(ballot, "committed") && having(ballot, "aborted"))) return "bad";
        if (state === "in doubt") return ballot.isStuck ? "bad" : "wait";
        return state === "committed" ? (ballot.votes[name] ? "good" : "bad") : "soft";
    };

    /** The rows of the board, in the order of the protocol. */
    const STEPS = [["Writes", "from the client"], ["Phase 1: votes", "at the coordinator"], ["Decision", "coordinator's log"], ["Phase 2: result", "at the participant"]];

    /** Draws a cell of the board, which has no colour until its step is reached. @param {number} row @param {number[]} span @param {string} text @param {string} [colour] */
    const cell = (row, [x, width], text, colour) => draw("g", {},
        labBox(x, 22 + 40 * row, width, 33, colour ?? "line", colour ? {} : { fill: "none", "stroke-dasharray": "3 4", "stroke-width": 1 }),
        labText(x + width / 2, 43 + 40 * row, text, colour ? { bold: true } : { size: 12, colour: "soft" }));

    /** Draws a participant's writes, vote and state. @param {Ballot} ballot @param {string} name @param {number[]} span */
    const column = (ballot, name, span) => {
        const [{ tx, log }, vote, state] = [ballot, ballot.votes[name], ballot.states[name]];
        // A participant that has voted yes has its writes on stable storage.
        const received = ballot.forgotten?.includes(name) && !ballot.promised.includes(name) ? "lost" : "received";
        const writes = ballot.written.includes(name) ? [received, "soft"] : tx ? ["sent", "packet"] : ["not sent"];
        const unheard = ballot.promised.includes(name) && span[1] > 100 ? "yes, not received" : "missing";
        const missing = ballot.late?.includes(name) ? "too late" : unheard;
        const silence = log === "undecided" ? ["awaited", "wait"] : log ? [missing, isRash(ballot) ? "bad" : "soft"] : ["not asked"];
        const answer = vote === undefined ? silence : vote ? ["yes", "good"] : ["no", "soft"];
        return [labText(span[0] + span[1] / 2, 14, span[1] > 100 ? `participant ${name}` : name, { bold: true }),
            cell(0, span, writes[0], writes[1]), cell(1, span, answer[0], answer[1]), cell(3, span, state ?? "none yet", state && colourOf(ballot, name))];
    };

    /** @param {LabMoment} moment */
    const board = ({ run, past }) => {
        const ballot = follow(run, past).latest ?? { tx: "", participants: run.names.slice(FIRST_PARTICIPANT), written: [], promised: [], votes: {}, states: {} };
        const { tx, participants, states, log = "no entry" } = ballot;
        const [left, pitch] = [112, 252 / participants.length];
        const colour = isRash(ballot) || isSplit(ballot) ? "bad" : { commit: "good", undecided: "wait", abort: "soft" }[log];
        const entry = tx ? `${tx}: ${log}` : "empty";
        return {
            description: [`The coordinator's log: ${entry}.`, ...participants.map((name) => `${name} is ${states[name] ?? "not prepared"}.`)].join(" "),
            parts: [...STEPS.flatMap(([step, where], row) => [labNote(1, 36 + 40 * row, step, { size: 13, bold: true, colour: "ink" }), labNote(1, 51 + 40 * row, where)]),
                labNote(1, 14, tx && `transaction ${tx}`, { size: 13, bold: true, colour: "packet" }),
                cell(2, [left, 246], colour ? entry : "commit only if every vote is yes", colour),
                ...participants.flatMap((name, place) => column(ballot, name, [left + pitch * place, pitch - 6]))],
        };
    };

    /** Draws the messages of the latest remark as arrows, because the remark outlasts their packets. @param {LabMoment} moment */
    const arrows = ({ run, past }) => {
        const event = past[follow(run, past).remarks.at(-1)?.record ?? -1];
        const handler = ["Store", "Send"].includes(event?.kind) ? event.cause : event;
        if (!handler) return [];
        const messages = handler.value?.is === "Decision" ? [handler] : labEffects(run, handler, "Send");
        return messages.flatMap(({ trip }) => {
            if (!trip || trip.lost || trip.from === trip.to) return [];
            const [[x1, y1], [x2, y2]] = [trip.from, trip.to].map((node) => places(run)[node]);
            const [x, y] = [x2 - x1, y2 - y1].map((side) => (27 * side) / Math.hypot(x2 - x1, y2 - y1));
            return labArrow(x1 + x, y1 + y, x2 - x, y2 - y, "packet", { "stroke-width": 2 });
        });
    };

    /** Lists the end of the coordinator's log beside it, because the board shows only one transaction. @param {LabMoment} moment */
    const decisions = ({ run, past }) => {
        const logged = [...follow(run, past).ballots.values()].filter((it) => it.log).slice(-3);
        return logged.length < 2 ? [] : logged.map(({ tx, log }, row) => labNote(256, 22 + 16 * row, `${tx}: ${log}`, { size: 13, colour: "ink" }));
    };

    /** @param {number} node @param {LabMoment} moment */
    const figure = (node, { run, past, scenes }) => {
        const [name, scene] = [run.names[node], scenes[node]];
        if (node === CLIENT) return labComputer("", scene);
        if (node === COORDINATOR) {
            const { colour, look } = labOutline(scene, "ink");
            return [labBox(-16, -18, 32, 39, colour, look), labBox(-7, -21, 14, 6, colour, { rx: 2, "fill-opacity": 1 }),
                labLine(scene.is === "down" ? "M-7 -5l14 14m0 -14l-14 14" : "M-10 -7h5v5h-5zM0 -4h10M-10 6h5v5h-5zM0 9h10", colour)];
        }
        const { ballots, latest } = follow(run, past);
        const locking = [...ballots.values()].find((it) => doubters(it).includes(name));
        const colour = latest ? colourOf(locking ?? latest, name) : "soft";
        return [...labDatabase(name, scene, colour), ...(locking ? [padlock(22, 13, colour)] : [])];
    };

    /** @param {number} node @param {LabMoment} moment */
    const captions = (node, { run, scenes }) => {
        const { is, doubts = [] } = scenes[node];
        if (node < FIRST_PARTICIPANT) return [run.names[node]];
        return is === "up" ? [doubts.length > 0 ? `locked by ${doubts[0]}` : "participant"] : [];
    };

    /** The client and the coordinator are above an arc of participants, so that no link crosses a node. @param {LabRun} run */
    const places = ({ names }) => [[36, 42], [190, 42], ...names.slice(FIRST_PARTICIPANT).map((_, place, { length }) => {
        const across = length === 1 ? 0 : (2 * place) / (length - 1) - 1;
        return [190 + 115 * across, 136 - (length > 2 ? 24 : 4) * across ** 2];
    })];

    /** The engine counts the client's writes as routine, but the first remark is about them. @param {Trip} trip */
    const isWrite = ({ from, to }) => from === CLIENT && to >= FIRST_PARTICIPANT;

    LAB_TOPICS["two-phase-commit"] = {
        title: "Two-phase commit",
        bugs: [
            ["two-phase-tells-before-it-writes", "Tell first, log later", "The coordinator now sends its decision before logging it: watch it crash, forget, and abort what C has committed."],
            ["two-phase-majority", "A majority is enough", "The coordinator now settles for a majority of the votes: watch C and D commit what E has aborted."],
            ["two-phase-not-told-again", "Silent after a restart", "A restarted coordinator no longer resends its decision: watch C stay locked forever."],
        ],
        runs: {
            "two-phase-majority": {
                parameters: { nodes: 5, transactions: 1, keys: 1, contended: 0, work: 24 },
                script: { calm: true, faults: [[15e6, { Crash: 4 }], [20e6, { Recover: 4 }]], fates: { "B>C#1": { After: [8e6] }, "B>E#1": { After: [14e6] } } },
            },
        },
        playsOn: true,
        narrate: (run) => follow(run, run.events).remarks,
        stage: {
            height: 180, radius: 22, places, figure, captions,
            backdrop: (moment) => [...arrows(moment), ...decisions(moment)],
            label: (trip) => (isWrite(trip) ? "writes" : trip.quiet ? "" : trip.says),
            packet: (trip) => [draw("circle", trip.quiet && !isWrite(trip) ? { r: 3, fill: labColour("soft") } : { r: 6, fill: labColour("packet") })],
        },
        board,
    };
}
