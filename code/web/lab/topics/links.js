// Follows the messages of a point-to-point link, from the request to the acknowledgement.
/* global labCarried, labViolation, labEnvelope, labComputer, labCloud, labCorners, labLine */
/* exported LabPost, LAB_POST_STAGE */

/**
 * @typedef {object} PostedMessage
 * @property {LabEvent} request
 * @property {string} word
 * @property {string} from
 * @property {string} to
 * @property {string} [key] identifies its packets, once it has been sent
 * @property {number} [number]
 * @property {number} tries
 * @property {number} arrivals
 * @property {number} deliveries
 * @property {boolean} [isAcknowledged]
 * @property {boolean} [isForgotten] whether its sender has crashed since
 * @property {boolean} [isHeld] whether it has arrived since its receiver's last crash, and is undelivered
 * @property {boolean} [isDoomed] whether the run violates a guarantee by not delivering it
 */

class LabPost {
    /**
     * @param {LabRun} run @param {LabEvent[]} events
     * @param {(event: LabEvent, message: PostedMessage, post: LabPost) => Remark | undefined} explain
     */
    constructor(run, events, explain) {
        this.run = run;
        /** @type {PostedMessage[]} */
        this.messages = [];
        /** @type {{ message: PostedMessage, isRepeated: boolean, overtaken?: PostedMessage }[]} */
        this.delivered = [];
        /** @type {Remark[]} */
        this.remarks = [];
        /** The direction of the latest remark, which the board shows. @type {{ from: string, to: string }} */
        this.link = { from: run.names[0], to: run.names[1] };
        const violation = labViolation(run, /::delivery/);
        for (const event of events) {
            const noted = this.note(event);
            const doomed = event === violation ? this.messages.findLast((it) => it.deliveries === 0 && !it.isForgotten) : undefined;
            if (doomed) doomed.isDoomed = true;
            const message = doomed ?? noted;
            const remark = message && explain(event, message, this);
            if (!remark) continue;
            this.remarks.push(remark);
            this.link = message;
        }
    }

    /** Returns the messages of one direction. */
    on({ from, to } = this.link) {
        return this.messages.filter((it) => it.from === from && it.to === to);
    }

    /** Returns the deliveries of the direction that is shown. */
    inbox() {
        const messages = this.on();
        return this.delivered.filter(({ message }) => messages.includes(message));
    }

    /** Returns the first earlier message that is undelivered. @param {PostedMessage} message */
    gapBefore(message) {
        return this.on(message).find((it) => it.deliveries === 0 && it.request.record < message.request.record);
    }

    /** Notes an event, and returns the message that it concerns. @param {LabEvent} event */
    note(event) {
        const { kind, name, value } = event;
        if (kind === "Send" || kind === "Receive") return this.notePacket(event);
        if (kind === "Deliver") return this.noteDelivery(event);
        for (const message of kind === "Crash" ? this.messages : []) {
            message.isForgotten ||= message.from === name;
            message.isHeld &&= message.to !== name;
        }
        if (kind !== "Request") return undefined;
        this.messages.push({ request: event, word: value.msg, from: name, to: value.to, tries: 0, arrivals: 0, deliveries: 0 });
        return this.messages.at(-1);
    }

    /** @param {LabEvent} event */
    notePacket({ kind, value, details }) {
        const [from, to] = details.id.split(/[>#]/);
        const key = `${value.incarnation} ${value.number}`;
        if (value.is === "Ack") {
            const message = kind === "Receive" && this.on({ from: to, to: from }).find((it) => it.key === key && !it.isForgotten && !it.isAcknowledged);
            return message ? Object.assign(message, { isAcknowledged: true }) : undefined;
        }
        const [word, number = value.number] = [value.msg].flat();
        const message = this.on({ from, to }).find((it) => it.word === word && (it.key ?? key) === key);
        if (!message) return undefined;
        if (kind === "Send") return Object.assign(message, { key, number, tries: message.tries + 1 });
        return Object.assign(message, { arrivals: message.arrivals + 1, isHeld: message.deliveries === 0 });
    }

    /** @param {LabEvent} event */
    noteDelivery({ name, value }) {
        const alike = this.on({ from: value.from, to: name }).filter((it) => it.word === value.msg);
        const message = alike.find((it) => it.isHeld) ?? alike[0];
        this.delivered.push({ message, isRepeated: message.deliveries > 0, overtaken: this.gapBefore(message) });
        return Object.assign(message, { deliveries: message.deliveries + 1, isHeld: false });
    }
}

/** Numbered envelopes one way, and ticks for their acknowledgements the other. @type {StageLook} */
const LAB_POST_STAGE = {
    radius: 23,
    places: labCorners,
    backdrop: labCloud,
    captions: () => [],
    figure: (node, { run, scenes }) => labComputer(run.names[node], scenes[node]),
    packet(trip, run) {
        const { is, number, msg } = labCarried(trip, run);
        if (is === "Ack") return [labLine("M-6 0l4 5l8 -10", "packet", { "stroke-width": 3 })];
        return [labEnvelope(0, 0, [msg].flat()[1] ?? number, "packet", 21, 19)];
    },
    label: ({ says }) => says.replace("Ack", "ack"),
};
