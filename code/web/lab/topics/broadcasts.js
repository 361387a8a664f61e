// Follows the messages of a broadcast: which node has received each one, by which route, and has delivered it.
/* global labFind, labCarried, labViolation, labEnvelope, labCorners, labArrow */
/* exported LabGroup, LAB_GROUP_STAGE, labPointer */

/**
 * @typedef {object} GroupMessage
 * @property {string} word
 * @property {string} sender
 * @property {GroupMessage[]} causes the messages that its sender had delivered or broadcast before
 * @property {number} [stamp] the Lamport timestamp in its packets
 * @property {number[]} [vector] the dependencies in its packets
 * @property {boolean} [isDoomed] whether the run violates a guarantee because a node never delivers it
 *
 * @typedef {object} GroupMember
 * @property {string} name
 * @property {boolean} isDown
 * @property {GroupMessage[]} delivered
 * @property {Set<GroupMessage>} held the messages that it has broadcast or received, but not delivered
 * @property {{ message: GroupMessage, via: string, event: LabEvent, isDelivered?: boolean }[]} copies its requests and receipts
 * @property {Record<string, number[]>} stamps the timestamps that it has seen, by sender and sequence number
 */

class LabGroup {
    /**
     * @param {LabRun} run @param {LabEvent[]} events
     * @param {(event: LabEvent, message: GroupMessage, group: LabGroup) => Remark | undefined} [explain]
     */
    constructor(run, events, explain) {
        this.run = run;
        this.members = run.names.map(LabGroup.member);
        /** @type {Map<string, GroupMessage>} */
        this.messages = new Map();
        /** @type {Remark[]} */
        this.remarks = [];
        const violation = labViolation(run, /::(validity|agreement)/);
        for (const event of events) {
            const noted = this.note(event);
            const doomed = event === violation ? [...this.messages.values()].find((it) => this.isOwed(it)) : undefined;
            if (doomed) doomed.isDoomed = true;
            const message = doomed ?? noted;
            const remark = message && explain?.(event, message, this);
            if (!remark) continue;
            this.remarks.push(remark);
            /** The subject of the latest remark. */
            this.latest = message;
        }
    }

    /** @param {string} name @returns {GroupMember} */
    static member(name) {
        return { name, isDown: false, delivered: [], held: new Set(), copies: [], stamps: {} };
    }

    /** Notes an event, and returns the message that it concerns. @param {LabEvent} event */
    note(event) {
        const { kind, node, name, value } = event;
        const member = this.members[node];
        if (kind === "Crash") Object.assign(member, { isDown: true, held: new Set(), stamps: {} });
        if (kind === "Recover") this.members[node] = LabGroup.member(name);
        if (kind === "Request") {
            const causes = [...this.messages.values()].filter((it) => it.sender === name || member.delivered.includes(it));
            this.messages.set(value.msg, { word: value.msg, sender: name, causes });
        }
        const message = kind === "Send" || kind === "Receive" ? this.notePacket(value.msg, member) : this.messages.get(value?.msg);
        if (!message || kind === "Send") return message;
        if (kind === "Deliver") {
            member.delivered.push(message);
            member.held.delete(message);
            const copy = member.copies.at(-1);
            if (copy?.message === message) copy.isDelivered = true;
        } else {
            member.copies.push({ message, via: event.details.id?.[0] ?? name, event });
            if (!member.delivered.includes(message)) member.held.add(message);
        }
        return message;
    }

    /** @param {any} named the contents of a packet, unless it is the link's acknowledgement @param {GroupMember} member */
    notePacket(named, member) {
        const [body, header] = [named?.msg].flat();
        const stamp = body?.is && body[0];
        if (stamp) (member.stamps[named.sender] ??= [])[header] = stamp;
        const message = this.messages.get(stamp ? body[1] : body);
        return message && Object.assign(message, { stamp, vector: labFind(header, "PerNode")?.[0] });
    }

    /** Returns whether an event brings a message to a node for the first time. @param {LabEvent} event @param {GroupMessage} message */
    isNews(event, message) {
        return event.kind === "Receive" && this.members[event.node].copies.find((it) => it.message === message)?.event === event;
    }

    /** Returns the names of the nodes that are up and have not delivered a message. @param {GroupMessage} message */
    lacking(message) {
        return this.members.filter((it) => !it.isDown && !it.delivered.includes(message)).map(({ name }) => name);
    }

    /** Returns whether a node lacks a message that a node which is up has broadcast or delivered. @param {GroupMessage} message */
    isOwed(message) {
        return this.lacking(message).length > 0 && this.members.some((it) => !it.isDown && (it.name === message.sender || it.delivered.includes(message)));
    }

    /** Returns whether a packet is a retransmission. @param {Trip} trip @param {LabRun} run */
    static isRepeated(trip, run) {
        return run.events[trip.record]?.cause?.kind === "Timeout";
    }

    /** Returns whether a packet is a copy that another node than the broadcaster passes on. @param {Trip} trip @param {LabRun} run */
    static isForwarded(trip, run) {
        return labCarried(trip, run).msg?.sender !== run.names[trip.from];
    }
}

/** Draws an arrow from one node to another. @param {LabRun} run @param {string[]} ends @param {string} colour */
function labPointer(run, ends, colour) {
    const [[x1, y1], [x2, y2]] = ends.map((name) => labCorners(run)[run.names.indexOf(name)]);
    const [x, y] = [x2 - x1, y2 - y1].map((side) => (30 * side) / Math.hypot(x2 - x1, y2 - y1));
    return labArrow(x1 + x, y1 + y, x2 - x, y2 - y, colour, { "stroke-width": 2 });
}

/** Envelopes, which are small if they are forwarded. @type {StageLook} */
const LAB_GROUP_STAGE = {
    places: labCorners,
    packet: (trip, run) => [LabGroup.isForwarded(trip, run) ? labEnvelope(0, 0, "", "packet", 14, 10) : labEnvelope(0, 0, "", "packet", 22, 15)],
};
