// Eager reliable broadcast: the route by which a message first reaches each node, and the spare copies that follow.
/* global LAB_TOPICS, LAB_GROUP_STAGE, LabGroup, labEffects, labRemark, labNote, labEnvelope, labComputer, labPointer, labBox, labText, labList */
{
    /** @param {LabEvent} event @param {GroupMessage} message @param {LabGroup} group */
    const explain = (event, message, group) => {
        const [{ name, kind }, { word, sender }, { run }, say] = [event, message, group, labRemark.bind(null, event)];
        const { delivered, copies } = group.members[event.node];
        const [via, times] = [copies.at(-1)?.via, delivered.filter((it) => it === message).length];
        const [forwards, isOrphan] = [run.subject !== "eager-no-relay", group.members.some((it) => it.name === sender && it.isDown)];
        if (message.isDoomed) {
            const why = forwards ? "its number was mistaken for that of another node's message" : `${sender} has crashed, and no other node forwards it`;
            return say(`${word} is never delivered at ${labList(group.lacking(message)).replace(" and ", " or ")}, because ${why}.`, "harm");
        }
        if (kind === "Deliver") {
            if (times > 1) return say(`${name} delivers ${word} again, as a broadcast by ${via}. But ${via} never broadcast it, and only forwarded a copy.`, "harm");
            if (via === name) {
                const lost = run.stage.trips.filter((it) => it.lost && it.ends === event.at && it.from === event.node).map(({ to }) => run.names[to]);
                return lost.length > 0 ? say(`${name} broadcasts ${word} and delivers it, but the network loses it on the way to ${labList(lost)}.`, "harm")
                    : say(`${name} broadcasts ${word}: it sends a copy to every other node, and delivers its own at once.`);
            }
            if (!forwards) return say(`${name} delivers ${word} but does not forward it, so every other node depends on ${sender} alone.`, "wait");
            return say(via === sender ? `${name} delivers ${word} and forwards it, in case ${sender}'s other copies never arrive.`
                : `${name} delivers ${word} because ${via} forwarded it, although ${isOrphan ? `${sender} has crashed` : `${sender}'s own copy has not arrived`}.`, "good");
        }
        if (!["Request", "Receive"].includes(kind) || labEffects(run, event, "Deliver").length > 0) return undefined;
        if (times === 0) return run.subject === "eager-name-without-sender" ? say(`${name} ${kind === "Request" ? "broadcasts" : "receives"} ${word} but discards it, because it has seen another node's message with the same number.`, "harm") : undefined;
        const isHarmed = group.members.some((it) => new Set(it.delivered).size < it.delivered.length);
        const isFirstSpare = copies.filter((it) => it.message === message).length === 2;
        return isFirstSpare && !isHarmed ? say(`${name} has already delivered ${word}, so it ignores the copy from ${via}.`) : undefined;
    };

    /** Returns the message of the latest remark, and each node's copies of it. @param {LabMoment} moment */
    const spread = ({ run, past }) => {
        const { latest, members } = new LabGroup(run, past, explain);
        return { message: latest, nodes: members.map((member) => ({ ...member, copies: member.copies.filter((it) => it.message === latest) })) };
    };

    /** @param {GroupMember} member @param {number} y @param {GroupMessage} [message] */
    const row = ({ name, copies, isDown }, y, message) => {
        const first = copies.find((it) => it.isDelivered);
        const spares = copies.filter((it) => it !== first && it.via !== name);
        const colour = isDown || message?.isDoomed ? "bad" : "wait";
        const isRepeated = spares.some((it) => it.isDelivered);
        return [
            labText(14, y + 5, name, { size: 15, bold: true, colour: isDown ? "bad" : "ink" }),
            ...(first ? [labEnvelope(55, y, first.message.word, "good", 44, 29), labNote(84, y + 4, first.via === name ? "its own" : `from ${first.via}`, { colour: "ink" })]
                : [labBox(33, y - 14, 44, 29, colour, { rx: 2, fill: "none", "stroke-dasharray": "4 4" }),
                    labNote(84, y + 4, isDown ? "crashed" : message?.isDoomed ? "never" : "not yet", { colour })]),
            ...spares.slice(0, 3).map((it, place) => labEnvelope(177 + 25 * place, y, "", it.isDelivered ? "bad" : "soft", 22, 16)),
            labNote(170 + 25 * Math.min(3, spares.length), y + 4,
                isRepeated ? "delivered again" : spares.length > 0 ? `from ${labList([...new Set(spares.map(({ via }) => via))])}` : "", { colour: isRepeated ? "bad" : "soft", room: 112 }),
        ];
    };

    /** Draws the route by which each node got the message. @param {LabMoment} moment */
    const backdrop = (moment) => spread(moment).nodes.flatMap(({ name, copies }) => {
        const { via = name } = copies.find((it) => it.isDelivered) ?? {};
        return via === name ? [] : labPointer(moment.run, [via, name], "good");
    });

    /** @param {number} node @param {LabMoment} moment */
    const figure = (node, moment) => {
        const { name, copies } = spread(moment).nodes[node];
        return labComputer(name, moment.scenes[node], ["soft", "good"][copies.filter((it) => it.isDelivered).length] ?? "bad");
    };

    /** Remarks on the crash of a broadcaster whose message is already being forwarded. @param {LabEvent} event @param {LabRun} run */
    const explainCrash = (event, run) => {
        if (event.kind !== "Crash" || run.subject === "eager-no-relay") return [];
        const group = new LabGroup(run, run.events.slice(0, event.record + 1));
        const message = [...group.messages.values()].findLast(({ sender }) => sender === event.name);
        const heirs = group.members.filter((it) => message && !it.isDown && it.delivered.includes(message)).map(({ name }) => name);
        return message && heirs.length > 0 ? labRemark(event, `${event.name} crashes, but ${message.word} survives, because it has already been forwarded by ${labList(heirs)}.`) : [];
    };

    LAB_TOPICS["reliable-broadcast"] = {
        title: "Reliable broadcast",
        bugs: [
            ["eager-no-relay", "Never forward", "Nodes no longer forward messages: watch c1 reach B but never A, because its sender crashes."],
            ["eager-sender-is-the-last-hop", "Credit the forwarder", "A forwarded copy now counts as the forwarder's own message: watch A deliver a1 twice."],
            ["eager-name-without-sender", "IDs without a sender", "Messages are now identified by their number alone: watch b1 be discarded as a duplicate of another message."],
        ],
        narrate: (run) => [...run.events.flatMap((event) => explainCrash(event, run)), ...new LabGroup(run, run.events, explain).remarks],
        stage: {
            ...LAB_GROUP_STAGE,
            radius: 22,
            backdrop,
            captions: (node, { scenes }) => (scenes[node].has.length > 0 ? [`✓ ${scenes[node].has.slice(-3).join(" ")}`] : []),
            figure,
        },
        board(moment) {
            const { message, nodes } = spread(moment);
            const pitch = Math.min(52, 156 / nodes.length);
            const reached = nodes.filter(({ copies }) => copies.some((it) => it.isDelivered)).map(({ name }) => name);
            return {
                description: message ? `${message.word} is delivered at ${labList(reached) || "no node"}.` : "No message has been delivered.",
                parts: [labNote(33, 16, `${message?.word ?? "message"} delivered`), labNote(166, 16, "spare copies"),
                    ...nodes.flatMap((member, node) => row(member, 22 + pitch * (node + 0.5), message))],
            };
        },
    };
}
