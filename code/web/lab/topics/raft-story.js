// @ts-check
// Raft as a story: the lab's usual run with a partition, two broadcasts and a crash, in which a committed entry survives.
/* exported labRaftStory */

/** @returns {TopicStory} */
function labRaftStory() {
    const [A, B, C, MS] = [0, 1, 2, 1e6];
    const network = { delay: { Uniform: [MS, 20 * MS] }, loss: 0, duplication: 0, reordering: 0 };
    const synchrony = { PartiallySynchronous: { bound: 100 * MS, stable_from: 2000 * MS } };
    const faults = { network, synchrony, crashes: 0, recovery: false, pauses: 0, until: 2000 * MS };
    const run = { version: 1, subject: "raft", parameters: { messages: 1, nodes: 3, senders: 1 }, faults, seed: 1 };
    /** @type {[number, unknown][]} */
    const interventions = [
        [900 * MS, { Move: { Fault: { Cut: [[C], [A, B]] } } }],
        [900 * MS, { Move: { Fault: { Cut: [[A, B], [C]] } } }],
        [910 * MS, { Ask: { ask: 0, node: C, peer: C, number: 1 } }],
        [1740 * MS, { Ask: { ask: 0, node: A, peer: A, number: 2 } }],
        [1990 * MS, { Move: { Fault: { Heal: [[C], [B]] } } }],
        [1990 * MS, { Move: { Fault: { Heal: [[B], [C]] } } }],
        [2500 * MS, { Move: { Fault: { Crash: A } } }],
        [3590 * MS, { Move: { Fault: { Heal: [[C], [A]] } } }],
        [3590 * MS, { Move: { Fault: { Heal: [[A], [C]] } } }],
        [3590 * MS, { Move: { Fault: { Recover: A } } }],
    ];
    /** The start and the end of each step, in milliseconds. Only heartbeats happen between steps. @type {[number, number, string][]} */
    const steps = [
        [0, 601, "Three nodes need a leader. Each ring is a timer: C’s random timer expires first, so C starts term 1 and asks for votes."],
        [601, 618, "Each node has one vote per term. A and B vote for C, which leads as soon as it has a majority: two votes of three."],
        [618, 646, "A forwards the message a1 to the leader C, which appends it and copies it to both followers. Faint entries are uncommitted."],
        [646, 830, "A majority has stored a1, so C commits it: the entry is now final. C’s next heartbeat tells the followers, which deliver a1 too."],
        [895, 917, "A partition cuts C off: it still appends m1, a new message, but cannot commit it without a majority."],
        [1420, 1470, "A hears no more heartbeats and wins term 2 with B’s vote, while C still believes that it leads."],
        [1735, 1821, "A and B are a majority, so they commit m2 at index 1. C’s uncommitted m1 has the same index, so it now conflicts."],
        [1985, 2030, "The link between B and C heals. B rejects C’s append because term 1 is over, so C adopts term 2 and steps down."],
        [2470, 2700, "The leader A crashes, and its heartbeats stop. Of the two nodes that could succeed it, only B has m2."],
        [2985, 3011, "C asks for votes in term 3, but B refuses to vote for it: C’s log ends in term 1, and B’s in the later term 2."],
        [3011, 3475, "B wins term 4 and repairs C’s log: m2 replaces the uncommitted m1. In the lectures m1 is now lost; in our version C resubmits it."],
        [3475, 3690, "A recovers and catches up. m2 has survived, because every majority has a node that will not vote for a log without it."],
    ];
    return {
        state: { lab: "raft", run, interventions },
        steps: steps.map(([from, until, says]) => ({ says, from: from * MS, until: until * MS })),
    };
}
