// Two-phase commit: a client, a coordinator that collects votes, and databases that stay locked until it decides.
/* global LAB_TOPICS, draw, labEffects, labViolation, labRemark, labNote, labOutline, labComputer, labDatabase, labBox, labChip, labLine, labText, labList */
{
    const [CLIENT, COORDINATOR, FIRST_PARTICIPANT] = [0, 1, 2];

    /**
     * @typedef {object} Ballot
     * @property {string} tx
     * @property {string[]} participants
     * @property {Record<string, boolean>} votes those that reached the coordinator before it decided
     * @property {Record<string, string>} states each participant's state on stable storage
     * @property {string} [log] the coordinator's state on stable storage
     * @property {boolean} [isStuck] whether the run violates a guarantee by leaving a participant in doubt
     */

    const doubters = (/** @type {Ballot} */ { participants, states }) => participants.filter((name) => states[name] === "in doubt");
    const withoutYes = (/** @type {Ballot} */ { participants, votes }) => participants.filter((name) => !votes[name]);
    const having = (/** @type {Ballot} */ { participants, states }, /** @type {string} */ state) => labList(participants.filter((name) => states[name] === state));
    const isSplit = (/** @type {Ballot} */ ballot) => having(ballot, "committed") && ballot.log === "abort";
    const isRash = (/** @type {Ballot} */ ballot) => ballot.log === "commit" && withoutYes(ballot).length > 0;

    /** Notes an event, and returns the transaction that it concerns. @param {LabEvent} event @param {Map<string, Ballot>} ballots */
    const note = ({ kind, node, name, value, details }, ballots) => {
        if (value?.is === "Begin") ballots.set(value[0], { tx: value[0], participants: Object.keys(value[1]), votes: {}, states: {} });
        if (kind === "Crash" && node === COORDINATOR) return [...ballots.values()].findLast((it) => doubters(it).length > 0);
        const ballot = ballots.get(value?.[0]);
        if (kind === "Receive" && value.is === "Vote" && ballot?.log === "undecided") ballot.votes[details.id[0]] = value[1];
        if (kind !== "Store" || !ballot) return ballot;
        if (value.is === "Asked") ballot.log = "undecided";
        if (value.is === "Decided") ballot.log = value[1].toLowerCase();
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
            return say(`${tx} is committed at ${having(ballot, "committed")} but aborted at ${having(ballot, "aborted")}, because the coordinator announced a decision that it had not logged.`, "harm");
        }
        if (kind === "Crash" && log === "undecided" && withoutYes(ballot).length === 0) return say("The coordinator has every yes, but crashes before it has logged “commit”.", "harm");
        if (kind === "Crash") return say(`The coordinator crashes. Having voted yes, ${waiting} may neither commit nor abort until a decision arrives.`, "harm");
        switch (`${kind} ${value.is}`) {
            case "Request Begin": return say(`The client begins ${tx} by sending writes to ${labList(participants)}. They must take effect everywhere or nowhere.`);
            case "Request Commit": return say(`The client has sent all its writes, so it asks the coordinator to commit ${tx}.`);
            case "Store Asked": return say(`Phase 1: the coordinator asks ${labList(participants)} to prepare, because it needs a yes from every participant.`);
            case "Store Ready":
                return run.stage.scenes.findLast((it) => it.node === COORDINATOR && it.record <= event.record)?.is === "down"
                    ? say(`${name} votes yes, but the coordinator has crashed, so ${name} is in doubt and must keep its lock.`, "harm")
                    : say(`${name} votes yes. That is a promise to commit if told to, so it keeps its lock until it learns the decision.`, "wait");
            case "Store Decided": return explainDecision(event, ballot, run);
            case "Store Ended":
                if (cause?.value?.is === "Prepare") return say(`${name} votes no and aborts ${tx}, because it does not hold the transaction's writes and locks.`);
                if (isRash(ballot)) return say(`${name} commits ${tx} as told, although the coordinator never had a yes from ${labList(withoutYes(ballot))}.`, "harm");
                if (value[1] === "Commit" && log !== "commit") return say(`${name} commits ${tx} as told, but the coordinator sent that decision without logging it first.`, "harm");
                return log === "commit" ? say(`${name} learns the decision, so it commits ${tx} and releases its lock.`, "good")
                    : say(`${name} learns the decision, so it aborts ${tx} and releases any lock that it held for it.`);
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
        const why = { Timeout: `its timeout expired without a vote from ${absent}`, Receive: "a single no is a veto" }[event.cause?.kind ?? ""];
        return say(`The coordinator aborts ${tx}, because ${why ?? "it has restarted and finds no decision in its log"}.`);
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

    /** @param {number} x @param {number} y @param {string} colour @param {boolean} isShut */
    const padlock = (x, y, colour, isShut, scale = 1) => draw("g", { transform: `translate(${x} ${y}) scale(${scale})` },
        labLine(isShut ? "M-6 -6v-5a6 6 0 0 1 12 0v5" : "M6 -6v-6a6 6 0 0 1 12 0v2", colour, { "stroke-width": 2.5 }),
        labBox(-10, -6, 20, 16, colour, { rx: 3, "fill-opacity": 1 }), labLine("M0 0v4", "paper", { "stroke-width": 2.5 }));

    /** @param {Ballot} ballot @param {string} name */
    const colourOf = (ballot, name) => {
        const state = ballot.states[name];
        if (isSplit(ballot)) return "bad";
        if (state === "in doubt") return ballot.isStuck ? "bad" : "wait";
        return state === "committed" ? (ballot.votes[name] ? "good" : "bad") : "soft";
    };

    /** Draws a participant's vote and state. @param {Ballot} ballot @param {string} name @param {number} x */
    const column = (ballot, name, x) => {
        const [vote, state, colour] = [ballot.votes[name], ballot.states[name], colourOf(ballot, name)];
        const tint = vote ? "good" : isRash(ballot) ? "bad" : ballot.log === "undecided" ? "wait" : "line";
        return [
            labLine(`M180 48C180 66 ${x} 54 ${x} 74`, tint, vote === undefined ? { "stroke-dasharray": "3 4" } : {}),
            labChip(x - 41, 74, 82, vote === undefined ? `${name}: ${isRash(ballot) ? "no vote" : "?"}` : `${name}: ${vote ? "yes" : "no"}`, tint),
            state ? padlock(x, 136, colour, state === "in doubt", 1.4) : labText(x, 138, "…", { colour }),
            labText(x, 170, state ?? "not prepared", { colour, bold: Boolean(state) }),
        ];
    };

    /** @param {LabMoment} moment */
    const board = ({ run, past }) => {
        const ballot = follow(run, past).latest ?? { tx: "", participants: run.names.slice(FIRST_PARTICIPANT), votes: {}, states: {} };
        const { tx, participants, states, log = "no entry" } = ballot;
        const entry = tx ? `${tx}: ${log}` : "empty";
        return {
            description: [`The coordinator's log: ${entry}.`, ...participants.map((name) => `${name} is ${states[name] ?? "not prepared"}.`)].join(" "),
            parts: [labNote(180, 13, "the coordinator's log, and the votes that reached it", { anchor: "middle" }),
                labBox(115, 20, 130, 28, isRash(ballot) || isSplit(ballot) ? "bad" : { commit: "good", undecided: "wait" }[log] ?? "line"), labText(180, 39, entry, { size: 14, bold: true }),
                ...participants.flatMap((name, place) => column(ballot, name, (360 * (place + 0.5)) / participants.length))],
        };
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
        return [...labDatabase(name, scene, colour), ...(locking ? [padlock(22, 13, colour, true)] : [])];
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

    LAB_TOPICS["two-phase-commit"] = {
        title: "Two-phase commit",
        bugs: [["two-phase-tells-before-it-writes", "Tell first, log later"], ["two-phase-majority", "A majority is enough"], ["two-phase-not-told-again", "Silent after a restart"]],
        narrate: (run) => follow(run, run.events).remarks,
        stage: { height: 180, radius: 22, places, figure, captions },
        board,
    };
}
