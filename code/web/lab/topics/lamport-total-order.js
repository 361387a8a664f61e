// Total order broadcast: each node's queue in timestamp order, and the nodes for which its head still waits.
/* global LAB_TOPICS, LAB_GROUP_STAGE, LabGroup, draw, labColour, labFind, labCarried, labEffects, labRemark, labNote, labDatabase, labBox, labText, labList */
{
    const MAJORITY = "lamport-order-word-of-a-majority";

    /** Writes a message as its packets do. The sender breaks ties, so it is added unless the name shows it. */
    const stamped = (/** @type {GroupMessage} */ { word, stamp, sender }) => `${word}${stamp ? ` @${stamp}` : ""}${word[0] === sender.toLowerCase() ? "" : ` ${sender}`}`;
    const queue = (/** @type {GroupMember} */ { held }) => [...held].sort((a, b) => (a.stamp ?? Infinity) - (b.stamp ?? Infinity) || a.sender.localeCompare(b.sender));

    /** Returns a sender's latest timestamp before the first gap, where FIFO broadcast stops. @param {GroupMember} member @param {string} sender */
    const heard = ({ stamps }, sender) => {
        const all = [0, ...(stamps[sender] ?? []), 0];
        return all[all.findIndex((stamp, place) => place > 0 && !stamp) - 1];
    };

    /** Returns the nodes that could still send something earlier. @param {GroupMember} member @param {GroupMessage | undefined} message @param {LabGroup} group */
    const awaited = (member, message, { members }) => members.filter((it) => it !== member && heard(member, it.name) < (message?.stamp ?? 0));
    const named = (/** @type {GroupMember[]} */ members) => labList(members.map(({ name, isDown }) => (isDown ? `${name} (crashed)` : name)));

    /** Returns a node that delivered another message in this place. @param {GroupMember} member @param {number} place @param {LabGroup} group */
    const dissenter = ({ delivered }, place, { members }) => members.find((it) => it.delivered[place] && it.delivered[place] !== delivered[place]);

    /** @param {LabEvent} event @param {GroupMessage} message @param {LabGroup} group */
    const explain = (event, message, group) => {
        const [{ name }, { word, stamp }] = [event, message];
        if (message.isDoomed) return labRemark(event, `${word} waits forever: without acknowledgements, a node with nothing to broadcast never sends a timestamp.`, "harm");
        if (event.kind === "Deliver") return explainDelivery(event, message, group);
        const isOwn = event.cause?.kind === "Request" && labEffects(group.run, event.cause, "Send")[0] === event;
        if (!isOwn && !group.isNews(event, message)) return undefined;
        const others = awaited(group.members[event.node], message, group);
        const [did, down] = [`${name} ${isOwn ? "broadcasts" : "receives"} ${word} with timestamp ${stamp}`, others.filter((it) => it.isDown)];
        if (down.length > 0) return labRemark(event, `${did}, but cannot deliver it without a timestamp that high from ${named(down)}.`, "harm");
        if (!isOwn && group.run.subject === "lamport-order-no-acknowledgement") return labRemark(event, `${did}, but does not answer with a timestamp of its own.`, "harm");
        const ack = labEffects(group.run, event, "Send").map(({ value }) => value.msg?.sender === name && labFind(value.msg, "Ack")).find(Boolean);
        if (ack) return labRemark(event, `${name} queues ${word} and acknowledges it with timestamp ${ack[0]}, which tells every node that ${name} will send nothing earlier.`, "wait");
        const queues = `${did} and queues it`;
        return others.length === 0 ? labRemark(event, `${queues}.`)
            : labRemark(event, `${queues} until it hears a timestamp of at least ${stamp} from ${group.run.subject === MAJORITY ? "a majority" : named(others)}.`, "wait");
    };

    /** @param {LabEvent} event @param {GroupMessage} message @param {LabGroup} group */
    const explainDelivery = (event, message, group) => {
        const member = group.members[event.node];
        const [{ name, delivered }, { word, stamp }, say] = [member, message, labRemark.bind(null, event)];
        const [place, others] = [delivered.length - 1, awaited(member, message, group)];
        const split = delivered.findIndex((_, at) => dissenter(member, at, group));
        const other = dissenter(member, split, group);
        const why = { "lamport-order-ties-by-arrival": "each broke the tie by order of arrival", [MAJORITY]: "each waited only for a majority" }[group.run.subject];
        if (other) return say(`${name} has delivered ${delivered[split].word} where ${other.name} delivered ${other.delivered[split].word}, because ${why ?? "a crash erased a node's state"}.`, "harm");
        if (others.length > 0) return say(`${name} delivers ${word} without waiting for ${named(others)}, although an earlier message could be in flight.`, "harm");
        if (!why && place > 0 && group.members.every((it) => it.delivered.length === group.messages.size)) {
            return say("Every node has delivered the same sequence, because each sorts by timestamp and breaks ties by sender.", "good");
        }
        const batch = labEffects(group.run, event.cause ?? event, "Deliver").filter((it) => it.record <= event.record).map((it) => it.value.msg);
        const latest = group.members.filter((it) => it !== member).map((it) => `${heard(member, it.name)} from ${it.name}`);
        const knows = latest.length > 2 ? `a timestamp of at least ${stamp} from every node` : `received timestamp ${labList(latest)}`;
        return say(`${name} has ${knows}, so nothing earlier can arrive: it delivers ${batch.length > 3 ? `up to ${word}` : labList(batch)}.`, "good");
    };

    /** Says why a node does not deliver the head of its queue. @param {GroupMember} member @param {LabGroup} group */
    const status = (member, group) => {
        const [head] = queue(member);
        const others = awaited(member, head, group);
        if (member.isDown) return { says: "crashed", colour: "bad" };
        if (others.length > 0 && group.run.subject === MAJORITY) return { says: `${head.word} waits only for a majority's timestamps`, colour: "wait" };
        if (head && others.length === 0 && group.run.subject === "lamport-order-no-acknowledgement") return { says: `${head.word} waits for ${member.name}'s own ack, which is never sent`, colour: "bad" };
        if (others.length > 0) return { says: `${head.word} waits for a timestamp ≥ ${head.stamp} from ${named(others)}`, colour: head.isDoomed || others.some((it) => it.isDown) ? "bad" : "wait" };
        if (head) return { says: `${head.word} is ${head.isDoomed ? "stuck" : "next"}`, colour: head.isDoomed ? "bad" : "wait" };
        return { says: member.delivered.some((_, place) => dissenter(member, place, group)) ? "the orders differ" : "", colour: "bad" };
    };

    /** Draws the last deliveries and the head of the queue. @param {GroupMember} member @param {number} y @param {number} slots @param {LabGroup} group */
    const sequence = (member, y, slots, group) => {
        const [all, done] = [[...member.delivered, ...queue(member)], member.delivered.length];
        // All rows begin at the same place, so that equal orders look equal.
        const running = group.members.filter((it) => !it.isDown);
        const starts = (running.length > 0 ? running : group.members).map((it) => it.delivered.length + Math.min(-1, it.held.size - slots));
        const first = Math.max(0, Math.min(...starts));
        return Array.from({ length: slots }, (_, slot) => {
            const [place, x] = [first + slot, 32 + 75 * slot];
            if (!all[place]) return [labBox(x, y, 71, 24, "line", { stroke: "none", "fill-opacity": 0.1 })];
            const isHarm = place < done ? dissenter(member, place, group) : all[place].isDoomed;
            const isRest = slot === slots - 1 && place < all.length - 1;
            const text = isRest ? `+${all.length - place}` : stamped(all[place]).length > 10 ? all[place].word : stamped(all[place]);
            return [labBox(x, y, 71, 24, isHarm ? "bad" : place < done ? "good" : "wait", { "stroke-dasharray": place < done ? "none" : "4 3" }),
                labText(x + 35.5, y + 16.5, text, { size: 12, bold: true })];
        }).flat().concat(labNote(24, y + 16, first > 0 ? "…" : "", { anchor: "middle" }));
    };

    /** @param {LabMoment} moment */
    const board = ({ run, past }) => {
        const group = new LabGroup(run, past);
        const { members } = group;
        const pitch = Math.min(64, 150 / members.length);
        const rows = members.flatMap((member, node) => {
            const [y, { says, colour }] = [30 + pitch * node, status(member, group)];
            return [labText(10, y + 17, member.name, { size: 15, bold: true }), ...sequence(member, y, 4, group), labNote(33, y + 39, pitch > 42 ? says : "", { colour, bold: true, room: 325 })];
        });
        const legend = [labBox(32, 5, 16, 12, "good", { rx: 3 }), labNote(53, 15, "delivered"),
            labBox(122, 5, 16, 12, "wait", { rx: 3, "stroke-dasharray": "4 3" }), labNote(143, 15, "queued"), labNote(202, 15, "@1 means timestamp 1")];
        const told = (/** @type {GroupMember} */ it) => [`${it.name} has delivered ${labList(it.delivered.map(({ word }) => word)) || "nothing"}`, status(it, group).says];
        return {
            description: members.map((it) => `${told(it).filter(Boolean).join("; ")}.`).join(" "),
            parts: [...legend, ...rows],
        };
    };

    /** Returns for each node the nodes that hold up its queue. @param {LabMoment} moment */
    const blockers = ({ run, past }) => {
        const group = new LabGroup(run, past);
        return group.members.map((member) => awaited(member, queue(member)[0], group));
    };

    LAB_TOPICS["lamport-total-order"] = {
        title: "Total order",
        bugs: [
            ["lamport-order-ties-by-arrival", "No tie-break", "Equal timestamps are now ordered by arrival: watch A and B deliver a1 and b1 in opposite orders."],
            ["lamport-order-word-of-a-majority", "A majority is enough", "A node now waits only for a majority's timestamps: watch C deliver b1 first, and A deliver a1 first."],
            ["lamport-order-no-acknowledgement", "No acks", "Nodes no longer acknowledge messages: watch a1 wait forever for a timestamp from B."],
        ],
        runs: {
            "lamport-order-ties-by-arrival": { parameters: { nodes: 2, messages: 1, apart: 4 }, script: { calm: true } },
            [MAJORITY]: {
                parameters: { messages: 1, senders: 2, apart: 4 },
                script: { calm: true, fates: { "A>B#1": { After: [30e6] }, "A>C#1": { After: [30e6] }, "B>C#1": { After: [5e6] } } },
            },
        },
        departure: "The lectures only sketch this algorithm; the acks are part of our solution to exercise 16.",
        narrate: (run) => new LabGroup(run, run.events, explain).remarks,
        stage: {
            ...LAB_GROUP_STAGE,
            radius: 22,
            figure: (node, { run, scenes }) => labDatabase(run.names[node], scenes[node], scenes[node].waits.length > 0 ? "wait" : "soft"),
            captions(node, moment) {
                const names = blockers(moment)[node].map(({ name }) => name).join(", ");
                if (names && moment.run.subject === MAJORITY) return ["awaits a majority"];
                return names ? [`awaits ${names}`] : [];
            },
            label: (trip, run) => (LabGroup.isForwarded(trip, run) || LabGroup.isRepeated(trip, run) ? "" : trip.says),
            packet: (trip, run) => (labFind(labCarried(trip, run), "Message") && LAB_GROUP_STAGE.packet?.(trip, run))
                || [draw("circle", { r: LabGroup.isForwarded(trip, run) ? 2.5 : 5, fill: labColour("packet") })],
        },
        board,
    };
}
