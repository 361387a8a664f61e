// The FIFO link: a buffer with a slot for each number, in which one gap holds up all later messages.
/* global LAB_TOPICS, LAB_POST_STAGE, LabPost, labEffects, labRemark, labNote, labEnvelope, labBox, labLine, labText, labList */
{
    const SLOTS = 6;
    const middle = (/** @type {number} */ slot) => 40 + 56 * slot;
    const discards = (/** @type {LabRun} */ run) => run.subject === "fifo-early-dropped";

    /** @param {LabEvent} event @param {PostedMessage} message @param {LabPost} post */
    const explain = (event, message, post) => {
        const { word, number, from, to, tries } = message;
        if (message.isDoomed) {
            return labRemark(event, discards(post.run) ? `${to} never delivers ${word}: it was acknowledged before it was discarded, so ${from} does not retransmit it.`
                : `${word} is never delivered, because ${to} takes at most one message from its buffer per arrival.`, "harm");
        }
        if (event.kind === "Deliver") return explainDelivery(event, message, post);
        if (event.kind === "Send" && tries === 1) return labRemark(event, `${from} sends ${word} as number ${number}, so that ${to} can restore the order.`);
        if (event.kind === "Send" && tries === 2) return labRemark(event, `The reliable link below retransmits ${word}, because no acknowledgement has reached ${from}.`, "wait");
        if (event.kind !== "Receive" || event.value.is !== "Data" || message.arrivals > 1 || labEffects(post.run, event, "Deliver").length > 0) return undefined;
        if (discards(post.run)) return labRemark(event, `${word} arrives out of turn, and ${to} discards it instead of buffering it.`, "harm");
        const gap = post.gapBefore(message);
        return labRemark(event, `${to} buffers ${word} (number ${number}), because ${gap?.number ? `it has not delivered number ${gap.number} yet` : "it expects another number"}.`, "wait");
    };

    /** @param {LabEvent} event @param {PostedMessage} message @param {LabPost} post */
    const explainDelivery = (event, message, post) => {
        const { word, number, to } = message;
        const [gap, arrived] = [post.gapBefore(message), event.cause?.value.msg[0]];
        if (gap) return labRemark(event, `${to} delivers ${word} (number ${number}) without waiting for ${gap.word}, which was sent first.`, "harm");
        const early = post.delivered.find((it) => it.overtaken === message);
        if (early) return labRemark(event, `${to} delivers ${word} after ${early.message.word}, which overtook it, because ${to} ignores the numbers.`, "harm");
        return labRemark(event, arrived === word ? `${to} delivers ${word} at once, because number ${number} is next in line.`
            : `${arrived} fills the gap, so ${to} delivers it and then the buffered messages up to ${word}.`, "good");
    };

    /** @param {PostedMessage} message @param {number} x @param {boolean} isGap @param {LabRun} run */
    const slot = ({ word, number, isHeld, isDoomed, deliveries }, x, isGap, run) => {
        const caption = (/** @type {string} */ text, /** @type {string} */ colour) => labText(x, 79, text, { size: 12, colour });
        if (isHeld && discards(run)) return [labLine(`M${x - 10} 37l20 20m0 -20l-20 20`, "bad", { "stroke-width": 3 }), caption(word, "bad")];
        if (isHeld) return [labEnvelope(x, 47, number ?? "", isDoomed ? "bad" : "wait", 46, 32), isDoomed ? caption("stuck", "bad") : caption(word, "ink")];
        const colour = isGap ? "wait" : "soft";
        return [labBox(x - 23, 31, 46, 32, colour, { fill: "none", rx: 2, "stroke-dasharray": "4 4" }),
            labText(x, 52, number ?? "", { size: 15, colour }), deliveries > 0 ? caption("✓", "good") : caption(isGap ? "missing" : "", "wait")];
    };

    /** @param {LabMoment} moment */
    const board = ({ run, past }) => {
        const post = new LabPost(run, past, explain);
        const [{ from, to }, messages, inbox] = [post.link, post.on(), post.inbox()];
        const gap = messages.findIndex((it) => it.deliveries === 0);
        const first = Math.max(0, Math.min(gap < 0 ? Infinity : gap, messages.length - SLOTS));
        const lastHeld = messages.findLastIndex((it) => it.isHeld);
        const more = (/** @type {number} */ y, /** @type {number} */ count) => labNote(352, y, count > 0 ? `+${count} more` : "", { anchor: "end" });
        const words = (/** @type {PostedMessage[]} */ all) => labList(all.map(({ word }) => word)) || "nothing";
        return {
            description: `From ${from}, ${to} has delivered ${words(inbox.map((it) => it.message))}, and buffers ${words(messages.filter((it) => it.isHeld && !discards(run)))}.`,
            parts: [
                labNote(8, 16, `${to}'s buffer for messages from ${from}`), more(16, messages.slice(first + SLOTS).filter((it) => it.isHeld).length),
                labLine("M8 28v60h344v-60", "soft", { "stroke-width": 2 }),
                ...messages.slice(first, first + SLOTS).flatMap((it, i) => slot(it, middle(i), it.deliveries === 0 && first + i < lastHeld, run)),
                labNote(8, 113, `Delivered at ${to}${inbox.length > 0 ? ", in this order" : ": nothing yet"}`), more(113, inbox.length - SLOTS),
                ...inbox.slice(-SLOTS).flatMap(({ message, overtaken }, i) => [
                    labEnvelope(middle(i), 140, message.number ?? "", overtaken ? "bad" : "good", 46, 32),
                    labText(middle(i), 172, overtaken ? "too early" : message.word, { size: 12, colour: overtaken ? "bad" : "ink" })]),
            ],
        };
    };

    LAB_TOPICS["fifo-link"] = {
        title: "FIFO link",
        bugs: [
            ["fifo-if-for-while", "“if” for “while”", "Each arrival now releases at most one message: watch bravo stay in the buffer when its turn has come."],
            ["fifo-early-dropped", "Discard early arrivals", "The receiver now discards a message that arrives early: watch bravo overtake alfa and never be delivered."],
            ["fifo-on-arrival", "Ignore the numbers", "The receiver now delivers each message on arrival: watch B deliver bravo before alfa."],
        ],
        departure: "The lectures leave this algorithm as exercise 4; this is our solution.",
        narrate: (run) => new LabPost(run, run.events, explain).remarks,
        stage: LAB_POST_STAGE,
        board,
    };
}
