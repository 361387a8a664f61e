//! Algorithms that extend Raft or use it: reads and snapshots for its log, and a key-value store.

use crate::{Judged, Runs, Step, Template, step};

const CHANGES: Step = step(
    "whatever happens",
    "The guarantees hold in many variants of a short run, in which a packet is late, lost or duplicated, or a node crashes. They also hold when a search aims faults at the nodes.",
    (Runs::Changes(30), Judged::Safety),
    &[],
    "The run is short: go through it event by event. After which event is a node wrong about something?",
);

pub(crate) const LOG: Template = Template {
    name: "raft-reads-and-snapshots",
    scenario: "raft-members",
    title: "Reads and snapshots for Raft",
    page: "ch06-consensus/6.2-beyond-the-course",
    // The files with functions to write come first.
    sources: &[
        "src/algorithms/raft/beyond/reads.rs",
        "src/algorithms/raft/beyond/snapshots.rs",
        "src/algorithms/raft/beyond/extended.rs",
        "src/algorithms/raft/beyond/members.rs",
        "src/algorithms/raft/beyond/mod.rs",
        "src/algorithms/raft/beyond/messages.rs",
        "src/algorithms/raft/beyond/options.rs",
        "src/algorithms/raft/beyond/prevote.rs",
        "src/algorithms/raft/beyond/check_quorum.rs",
        "src/algorithms/raft/beyond/vote.rs",
        "src/algorithms/raft/beyond/forward.rs",
        "src/algorithms/raft/beyond/replicate.rs",
        "src/algorithms/raft/beyond/follow.rs",
        "src/algorithms/raft/beyond/commit.rs",
    ],
    service: None,
    bodies: &[
        (
            "read",
            "Remember in `reads` that this read is open, and ask every node for its term (`Wire::Read`).",
        ),
        (
            "on_read",
            "Answer with your term (`Wire::Standing`). If you lead for sure, say how many entries are committed, and who the members are.",
        ),
        (
            "leads_for_sure",
            "Return whether you lead and have committed an entry of your own term. Before that, a new leader may not know all committed entries.",
        ),
        (
            "on_standing",
            "Add the answer to those of its read, if the read is still in `reads`. Once it has a read index, move it to `indexed`, and see whether it is ready.",
        ),
        (
            "read_index",
            "The answer of the leader counts only if a majority of the members is still in its term. Then the read has to wait for all entries that were committed there.",
        ),
        (
            "finish_reads",
            "Tell the application which reads are ready (`LogEvent::Ready`): those in `indexed` whose entries are all delivered here.",
        ),
        (
            "compact",
            "The state replaces the first `length` entries. `Beginning::and` computes the facts about them that are still needed, and `begin_with` does the rest. Do nothing if these entries are already gone, or not all committed yet.",
        ),
        (
            "needs_snapshot",
            "Return whether this node leads, and the follower has refused a request that began with the first entry in the log.",
        ),
        (
            "send_snapshot",
            "Send the follower the state, and the facts about the replaced entries that it needs (`Wire::Snapshot`).",
        ),
        (
            "on_snapshot",
            "Adopt the leader's term first if it is higher. Refuse a leader of an old term as you refuse its requests. Install the snapshot only if it is from the current term and covers more entries than are committed here, and give the state to the application (`LogEvent::Restore`). Then go on as after a request without entries.",
        ),
    ],
    steps: &[
        step(
            "reads",
            "Every read ends.",
            (Runs::Calm, Judged::These(&["replicated_log::termination"])),
            &["read", "on_read", "leads_for_sure", "on_standing", "read_index", "finish_reads"],
            "Who answers a read, and how many answers does it need? And what if the entries that it waits for are delivered later than the last answer?",
        ),
        step(
            "reads what is new",
            "A node that reads has delivered everything that any node had delivered before, even if an old leader does not know yet that there is a new one.",
            (Runs::Cut, Judged::These(&["replicated_log::fresh_reads"])),
            &["leads_for_sure", "read_index"],
            "A leader is cut off, and another one is elected. Which answers does a read at the old leader get?",
        ),
        step(
            "forgets",
            "When the application hands over the state after some entries, these entries leave the log.",
            (Runs::Calm, Judged::All),
            &["compact"],
            "Which entries may go, and what must the node still know of them?",
        ),
        step(
            "sends snapshots",
            "A follower that needs an entry that is gone gets the state instead.",
            (Runs::Cut, Judged::All),
            &["needs_snapshot", "send_snapshot", "on_snapshot"],
            "A follower was away for long. What does the leader send when it no longer has the next entry, and what does the follower do with an old snapshot?",
        ),
        step(
            "survives crashes",
            "After a crash, a node begins with its last snapshot.",
            (Runs::Crashes, Judged::All),
            &["on_snapshot"],
            "A crash can come between any two stores. Is what is on disk right after each of them?",
        ),
        step(
            "survives a bad network",
            "All of this holds when packets are lost, late or duplicated.",
            (Runs::Lossy, Judged::All),
            &["read", "on_standing", "on_snapshot"],
            "What does a node do with an answer or a snapshot that arrives late, or for the second time?",
        ),
    ],
    seeds: 8,
};

pub(crate) const STORE: Template = Template {
    name: "key-value-store",
    scenario: "key-value",
    title: "Key-value store over Raft",
    page: "ch06-consensus/6.2-beyond-the-course",
    sources: &["src/algorithms/replication/key_value.rs"],
    service: Some("Registers<u64>"),
    bodies: &[
        (
            "on_request",
            "Append a set to the log (`LogCall::Append`). For a get, ask the log when you may read (`LogCall::Read`), and remember the key until then. `ctx.request` passes a call on to the log.",
        ),
        (
            "on_receive",
            "Apply the sets that the log delivers (`LogEvent::Deliver`), each only once, and compact the log after every `every` entries (`LogCall::Compact`). If the log restores a state (`LogEvent::Restore`), replace yours by it. If a read is ready (`LogEvent::Ready`), answer its get (`Return`).",
        ),
        (
            "confirm",
            "Tell the clients of this replica which of their sets in this range are done (`Return`). A set can also be part of a state that was restored.",
        ),
    ],
    steps: &[
        step(
            "answers",
            "Every get and set ends, if nothing goes wrong.",
            (Runs::Calm, Judged::These(&["registers::termination"])),
            &["on_request", "on_receive", "confirm"],
            "Follow one set: who puts it into the log, and which replica answers the client, and when?",
        ),
        step(
            "reads what was written",
            "Every operation takes effect at a single instant, as if there were only one copy, and ends even if its replica was cut off for a while.",
            (Runs::Cut, Judged::These(&["registers::linearizable", "registers::termination"])),
            &["on_request", "on_receive"],
            "May a replica answer from its own state at once? What has it missed if it was cut off?",
        ),
        step(
            "keeps the log short",
            "Only the last entries stay in the log.",
            (Runs::Lossy, Judged::All),
            &["on_receive"],
            "When was the log compacted last, and how many entries has it delivered since?",
        ),
        step(
            "survives crashes",
            "After a crash, a replica gets the state again, and nothing that was confirmed is lost.",
            (Runs::Crashes, Judged::All),
            &["on_receive", "confirm"],
            "What does a replica still know after a crash, and what does the log give it then?",
        ),
        CHANGES,
    ],
    seeds: 8,
};
