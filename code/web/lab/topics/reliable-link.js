// The reliable link: an outbox that keeps each message until it is acknowledged, and an inbox that takes it once.
/* global LAB_TOPICS, LAB_POST_STAGE, LabPost, labEffects, labRemark, labNote, labEnvelope, labBox, labLine, labText, labList */
{
    const ROWS = 4;

    /** @param {LabEvent} event @param {PostedMessage} message @param {LabPost} post */
    const explain = (event, { word, number, from, to, tries, arrivals, deliveries, isDoomed }, { run }) => {
        const say = labRemark.bind(null, event);
        if (isDoomed) {
            return say(arrivals > 0 ? `${word} was sent after the crash, yet is never delivered: ${from} reused number ${number}, so ${to} mistook it for a duplicate.`
                : `${word} is never delivered: no copy has reached ${to}, and ${from} has stopped retransmitting.`, "harm");
        }
        if (event.kind === "Send") {
            if (tries === 1) return say(`${from} sends ${word} as number ${number}, and keeps a copy in case it is lost.`);
            return say(`${from}'s timer expires with no acknowledgement of ${word}, so ${from} retransmits it.`, "wait");
        }
        if (event.kind === "Deliver") {
            if (deliveries === 1) return say(`Number ${number} is new to ${to}, so ${to} delivers ${word} and acknowledges it.`, "good");
            return say(`${to} delivers ${word} again, because ${run.subject === "retransmit-no-dedup" ? "it does not check for duplicates" : "its crash erased the numbers that it had seen"}.`, "harm");
        }
        if (event.kind !== "Receive" || deliveries > 1 || labEffects(run, event, "Deliver").length > 0) return undefined;
        if (event.value.is === "Ack") return say(`Number ${number} is acknowledged, so ${from} removes ${word} from its outbox.`, deliveries > 0 ? "good" : undefined);
        return deliveries > 0 ? say(`${to} recognises number ${number}, so it acknowledges ${word} again without delivering it twice.`, "good")
            : say(`${to} has never delivered ${word}, but discards it because its number looks old.`, "harm");
    };

    /** @param {LabEvent} event @param {number} record @param {LabEvent[]} events */
    const explainLoss = (event, record, events) => {
        const { kind, details, cause } = event;
        const word = kind === "Lose" && cause?.cause?.kind === "Timeout" && cause.value?.msg;
        if (word && events.slice(record).some((it) => it.kind === "Send" && it.value?.msg === word)) {
            return labRemark(event, `The retransmission of ${word} is lost, but ${cause?.name} keeps trying until it gets an acknowledgement.`, "wait");
        }
        if (kind === "Lose" && cause?.cause?.kind === "Request" && cause.at === event.at) {
            return labRemark(event, `${cause.name} sends ${cause.value.msg} and keeps a copy, but the network loses the packet.`, "harm");
        }
        if (kind !== "Lose" || cause?.value?.is !== "Ack" || details.why === "Down") return [];
        return labRemark(event, `Number ${cause.value.number} has reached ${cause.name}, but the acknowledgement is lost, which to the sender looks like a lost message.`, "harm");
    };

    /** @typedef {{ message: PostedMessage, colour: string, note: string }} TrayItem */

    /** Draws a tray with a pile of the latest envelopes. @param {number} x @param {string} title @param {TrayItem[]} items @param {string} empty */
    const tray = (x, title, items, empty) => [
        labLine(`M${x} 48v108h168v-108`, "soft", { "stroke-width": 2 }),
        labText(x + 84, 174, items.length > ROWS ? `${title} (+${items.length - ROWS})` : title, { bold: true }),
        labNote(x + 84, 139, items.length > 0 ? "" : empty, { anchor: "middle" }),
        ...items.slice(-ROWS).flatMap(({ message, colour, note }, row) => {
            const y = 134 - 37 * row;
            const isAbsent = message.isDoomed && colour === "bad";
            return [isAbsent ? labBox(x + 8, y - 15, 44, 30, colour, { rx: 2, fill: "none", "stroke-dasharray": "4 4" }) : labEnvelope(x + 30, y, message.number ?? "", colour, 44, 30),
                labText(x + 59, y - 3, message.word, { anchor: "start", bold: true }),
                labNote(x + 59, y + 12, note, { colour, room: 108 })];
        }),
    ];

    /** @param {LabMoment} moment */
    const board = ({ run, past }) => {
        const post = new LabPost(run, past, explain);
        const { from, to } = post.link;
        const times = (/** @type {number} */ count) => ["once", "twice"][count - 1] ?? `${count} times`;
        const outbox = post.on().filter((it) => !it.isAcknowledged && !it.isForgotten)
            .map((message) => ({ message, colour: "wait", note: message.tries > 0 ? `${message.tries} attempt${message.tries > 1 ? "s" : ""}` : "queued" }));
        const inbox = post.inbox().map(({ message, isRepeated }) =>
            ({ message, colour: isRepeated ? "bad" : "good", note: isRepeated ? "delivered again" : `received ${times(message.arrivals)}` }));
        const doomed = post.on().filter((it) => it.isDoomed).map((message) => ({ message, colour: "bad", note: "never delivered" }));
        const words = (/** @type {TrayItem[]} */ items) => labList(items.map((it) => it.message.word)) || "nothing";
        const empty = inbox.length > 0 && post.on().every((it) => it.isAcknowledged) ? "all acknowledged" : "empty";
        return {
            description: `From ${from}, ${to} has delivered ${words(inbox)}, and the outbox holds ${words(outbox)}.`,
            parts: [...tray(4, `${from}'s outbox`, outbox, empty), ...tray(188, `${to}'s inbox`, [...inbox, ...doomed], "empty")],
        };
    };

    LAB_TOPICS["reliable-link"] = {
        title: "Reliable link",
        bugs: [
            ["retransmit-no-dedup", "Deliver every copy", "The receiver no longer checks for duplicates: watch B deliver alfa twice after an acknowledgement is lost."],
            ["retransmit-once", "Retry only once", "The sender now retransmits only once: watch A give up after both copies of alfa are lost."],
            ["retransmit-same-incarnation", "Reuse old numbers", "A restarted sender now reuses its old numbers: watch B discard bravo as a duplicate."],
        ],
        departure: "The lectures give only the idea; the numbering and the recovery from crashes are ours.",
        narrate: (run) => [...new LabPost(run, run.events, explain).remarks, ...run.events.flatMap(explainLoss)],
        stage: { ...LAB_POST_STAGE, hasTimers: true },
        board,
    };
}
