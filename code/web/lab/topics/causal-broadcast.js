// Causal broadcast as a group chat: each node's screen, below which a reply waits for the message that it answers.
/* global LAB_TOPICS, LAB_GROUP_STAGE, LabGroup, labEffects, labRemark, labOutline, labBox, labLine, labText, labList, labColour, labWidth */
{
    const BUBBLES = 3;
    const words = (/** @type {GroupMessage[]} */ messages) => labList(messages.map(({ word }) => word)) || "nothing";
    const missing = (/** @type {GroupMessage} */ { causes }, /** @type {GroupMessage[]} */ delivered) => causes.find((it) => !delivered.includes(it));

    /** @param {LabEvent} event @param {GroupMessage} message @param {LabGroup} group */
    const explain = (event, message, group) => {
        const [{ name, kind, cause }, { word, vector, causes }, say] = [event, message, labRemark.bind(null, event)];
        const { delivered } = group.members[event.node];
        const lacks = missing(message, delivered);
        if (message.isDoomed) return say(`${word} stays in the buffer at ${labList(group.lacking(message))} forever, because each arrival releases at most one message.`, "harm");
        if (kind === "Send" && cause?.kind === "Request" && labEffects(group.run, cause, "Send")[0] === event) {
            if (causes.length === 0) return say(`${name} broadcasts ${word} to every node, including itself; it depends on no other message, so its vector is ⟨${vector}⟩.`);
            const omitted = causes.findLast(({ sender }) => vector?.[group.run.names.indexOf(sender)] === 0);
            return omitted ? say(`${name} broadcasts ${word} after ${omitted.word}, but the vector ⟨${vector}⟩ leaves that dependency out.`, "harm")
                : say(`${name} broadcasts ${word} after seeing ${causes.length > 3 ? `${causes.length} messages` : words(causes)}, and records that in the vector ⟨${vector}⟩.`);
        }
        if (kind !== "Deliver") {
            const isHeld = lacks && group.isNews(event, message) && labEffects(group.run, event, "Deliver").length === 0;
            return isHeld ? say(`${word} has overtaken ${lacks.word}, on which it depends, so ${name} holds it back in its buffer.`, "wait") : undefined;
        }
        if (lacks?.sender === name) return say(`${name}'s copy of ${lacks.word} to itself is slow, and ⟨${vector}⟩ does not make ${name} wait for it, so it delivers ${word} before its cause ${lacks.word}.`, "harm");
        if (lacks) return say(`${name} delivers ${word} before its cause ${lacks.word}, because the vector ⟨${vector}⟩ does not make it wait.`, "harm");
        const early = delivered.find((it) => it.causes.includes(message));
        if (early) return say(`${name} delivers ${word} too late: ${early.word} depends on it, but had a vector that did not say so.`, "harm");
        if (message.sender === name) return undefined;
        const arrived = labEffects(group.run, cause ?? event, "Deliver")[0]?.value.msg;
        if (arrived !== word) return say(`${arrived} has reached ${name} at last, so ${name} can also deliver ${word} from its buffer.`, "good");
        const why = causes.length > 0 ? `it has already delivered everything that ⟨${vector}⟩ counts` : `${word} has no dependencies`;
        const how = cause?.trip && detour(cause.trip, group.run);
        return say(`${how ? `${how} ${word} to ${name}, which delivers it` : `${name} delivers ${word} at once`}, because ${why}.`, "good");
    };

    /** Says how a copy came, unless it is the broadcaster's first. @param {Trip} trip @param {LabRun} run */
    const detour = (trip, run) => {
        if (LabGroup.isForwarded(trip, run)) return `${run.names[trip.from]} has relayed`;
        return LabGroup.isRepeated(trip, run) && `${run.names[trip.from]} has retransmitted`;
    };

    /** @param {number} x @param {number} y @param {number} width @param {GroupMessage} message @param {string} colour @param {string} [note] */
    const bubble = (x, y, width, { word, vector }, colour, note = vector ? `⟨${vector}⟩` : "") => [
        labLine(`M${x + 11} ${y}h${width - 19}q8 0 8 8v6q0 8 -8 8H${x}q3 -3 3 -7v-7q0 -8 8 -8z`, colour, { fill: labColour(colour), "fill-opacity": 0.16 }),
        labText(x + width / 2 + 1, y + 15.5, labWidth(`${word} ${note}`, 12) < width - 6 ? `${word} ${note}` : word, { size: 12 }),
    ];

    /** Draws a node's screen and its buffer. @param {GroupMember} member @param {number} x @param {number} width @param {string[]} names */
    const screen = ({ name, delivered, held, isDown }, x, width, names) => {
        const line = (/** @type {number} */ y, /** @type {string} */ text, colour = "soft") =>
            labText(x + width / 2, y, text, { size: 12, colour, bold: colour === "ink", room: width - 2 });
        const counts = names.map((sender) => delivered.filter((it) => it.sender === sender).length);
        const first = Math.max(0, delivered.length - BUBBLES);
        const [head] = held;
        const [lacks, colour] = [head && missing(head, delivered), head?.isDoomed ? "bad" : "wait"];
        return [
            labBox(x, 2, width, 112, isDown ? "bad" : "soft", { rx: 11, "fill-opacity": 0.05 }), labLine(`M${x} 26h${width}`, "line", { "stroke-width": 1 }),
            isDown ? line(19, `${name} crashed`, "bad") : line(19, `${name} ⟨${counts}⟩`, "ink"),
            ...delivered.slice(first).flatMap((it, row) => {
                const isEarly = missing(it, delivered.slice(0, first + row));
                return bubble(x + 4, 32 + 27 * row, width - 9, it, isEarly ? "bad" : "good", isEarly && "too early");
            }),
            labBox(x, 122, width, 54, head ? colour : "line", { rx: 11, fill: "none", "stroke-dasharray": "4 4" }),
            ...(head ? [...bubble(x + 4, 129, width - 9, head, colour, held.size > 1 ? `+${held.size - 1}` : undefined),
                line(168, head.isDoomed ? "stuck" : lacks ? `needs ${lacks.word}` : head.sender === name ? "sent to itself" : "pending", colour)] : [line(153, "buffer")]),
        ];
    };

    LAB_TOPICS["causal-broadcast"] = {
        title: "Causal broadcast",
        bugs: [
            ["causal-only-own-entry", "Omit others' messages", "A vector now omits the messages of other nodes: watch C deliver B's reply b1 before its cause a1."],
            ["causal-no-own-entry", "Omit own messages", "A vector now omits the sender's own messages: watch B deliver a2 before a1, which breaks even FIFO order."],
            ["causal-if-for-while", "“if” for “while”", "Each arrival now releases at most one message: watch b2 stay in A's buffer when its turn has come."],
        ],
        runs: {
            "causal-only-own-entry": { parameters: { messages: 1, senders: 2, apart: 40 }, script: { calm: true, fates: { "A>C#1": { After: [45e6] }, "B>C#1": { After: [40e6] } } } },
            "causal-no-own-entry": { parameters: { nodes: 2, apart: 2 }, script: { calm: true, without: [1, 3], fates: { "A>B#2": { After: [5e6] } } } },
            "causal-if-for-while": { parameters: { nodes: 2, apart: 2 }, script: { calm: true, without: [0, 2], fates: { "B>A#2": { After: [5e6] } } } },
        },
        narrate: (run) => new LabGroup(run, run.events, explain).remarks,
        stage: {
            ...LAB_GROUP_STAGE,
            captions: () => [],
            figure(node, { run, scenes }) {
                const { colour, look } = labOutline(scenes[node], scenes[node].waits.length > 0 ? "wait" : "soft");
                return [labBox(-13, -21, 26, 42, colour, look), labLine("M-4 16h8", colour), labText(0, 4, run.names[node], { size: 14, bold: true })];
            },
        },
        board({ run, past }) {
            const { members } = new LabGroup(run, past);
            const pitch = 360 / members.length;
            return {
                description: members.map(({ name, delivered, held }) => `${name} has delivered ${words(delivered)}; it buffers ${words([...held])}.`).join(" "),
                parts: members.flatMap((member, node) => screen(member, pitch * node + 3, pitch - 6, run.names)),
            };
        },
    };
}
