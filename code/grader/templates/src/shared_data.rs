//! Data that all nodes may change at the same time: maps and texts.

use crate::{Judged, Runs, Step, Template, step};

const MAPS: &str = "ch07-replica-consistency/7.3-eventual-consistency";
const TEXTS: &str = "ch08-case-studies/8.1-text";

const CALM: Step = step(
    "keeps what is set",
    "If a node sets a value, all nodes have it after a while.",
    (Runs::Calm, Judged::All),
    &["on_request", "on_receive", "tell"],
    "Who tells the application that something has changed?",
);
const CUT: Step = step(
    "works alone",
    "Nodes that are cut off go on working, and agree with the others again afterwards.",
    (Runs::Cut, Judged::All),
    &[],
    "When a node is connected again, how does it learn what the others already know?",
);
const DEAD: Step = step(
    "tolerates crashes",
    "A change that reaches one correct node reaches all of them.",
    (Runs::Crashes, Judged::All),
    &[],
    "Does any decision depend on a node that may be dead?",
);
const CHANGES: Step = step(
    "whatever happens",
    "The guarantees hold in many variants of a short run, in which a packet is late, lost or duplicated. They also hold when a search aims faults at the nodes.",
    (Runs::Changes(100), Judged::All),
    &[],
    "In which two orders can these changes arrive, and do both lead to the same?",
);

pub(crate) const EVENTUAL: Template = Template {
    name: "eventual-consistency",
    scenario: "anti-entropy",
    title: "Eventually consistent store",
    page: MAPS,
    sources: &["src/algorithms/replication/anti_entropy.rs"],
    service: None,
    bodies: &[
        ("on_start", "As a replica, set the timer for comparisons, if there are to be any."),
        (
            "on_request",
            "A read is answered from your own copy. A write, or a removal, makes a new record of your own: keep it, and send it to all replicas, once.",
        ),
        (
            "merge",
            "Merge your own record with this one, as the register defines it. If the result is new, store it.",
        ),
        (
            "store",
            "Change the record in memory and on stable storage, and tell the application the new value of the key.",
        ),
        (
            "send_hashes",
            "Send the hashes of the smaller parts of this part: `self.records.hashes_in` returns them.",
        ),
        (
            "on_hashes",
            "For each smaller part whose hash differs from yours: if you have few records in it, send them. Otherwise send the hashes of its parts.",
        ),
        (
            "on_ours",
            "Merge the records of the other replica. Answer with the records in this part that it lacks.",
        ),
        (
            "on_timeout",
            "Choose another replica, send it the hashes of all your records, and set the timer again.",
        ),
        ("on_recovery", "Restore the stored records, and start."),
    ],
    steps: &[
        step(
            "keeps what is written",
            "If a node writes or removes a value, all nodes learn of it after a while.",
            (Runs::Calm, Judged::All),
            &["on_request", "merge", "store"],
            "A removal is a write. What is left of the key when the value is gone?",
        ),
        step(
            "agrees on the latest write",
            "Replicas compare their records in pairs, and find the writes that did not arrive. A write wins over those that its node has seen, whatever the clocks say.",
            (Runs::Lossy, Judged::All),
            &["on_start", "on_timeout", "send_hashes", "on_hashes", "on_ours"],
            "Two replicas differ in one record. Follow the hashes down to it: who sends what, and who answers? If both have it, which of the two writes wins, and why?",
        ),
        CUT,
        step(
            "remembers after a crash",
            "A value that was overwritten or removed does not come back, even if nodes crash.",
            (Runs::Crashes, Judged::All),
            &["on_recovery"],
            "What does a replica know when it comes back, and does it go on comparing?",
        ),
        step(
            "whatever happens",
            "The guarantees hold in many variants of a short run, in which a packet is late, lost or duplicated, or a node crashes. They also hold when a search aims faults at the nodes.",
            (Runs::Changes(100), Judged::All),
            &[],
            "Which record is the newer one, and does every replica say so?",
        ),
    ],
    seeds: 45,
};

pub(crate) const OPERATIONS: Template = Template {
    name: "operation-map",
    scenario: "operation-map",
    title: "Map CRDT that broadcasts operations",
    page: MAPS,
    sources: &["src/algorithms/crdt/operation_map.rs"],
    service: None,
    bodies: &[
        (
            "on_request",
            "A read is answered from your own copy. To set a key, broadcast the new value with a timestamp that is greater than all that you know.",
        ),
        (
            "on_receive",
            "Adopt the value if it is newer than yours, update the clock, and tell the application the value of the key.",
        ),
    ],
    steps: &[
        CALM,
        step(
            "the same everywhere",
            "All nodes have the same values in the end, whatever the order in which the changes arrive.",
            (Runs::Lossy, Judged::All),
            &["on_receive"],
            "Two nodes set the same key at once. Which value wins, and does each node say so?",
        ),
        CUT,
        DEAD,
        CHANGES,
    ],
    seeds: 45,
};

pub(crate) const STATES: Template = Template {
    name: "state-map",
    scenario: "state-map",
    title: "Map CRDT that broadcasts its state",
    page: MAPS,
    sources: &["src/algorithms/crdt/state_map.rs"],
    service: None,
    bodies: &[
        ("merge", "Take, for each key in either of them, the value with the greater timestamp."),
        (
            "on_request",
            "A read is answered from your own copy. Carry out a set there at once, and then broadcast your whole state.",
        ),
        (
            "on_receive",
            "Merge the received state into yours, update the clock, and tell the application which keys have changed.",
        ),
    ],
    steps: &[
        CALM,
        step(
            "the same everywhere",
            "All nodes have the same values in the end, whatever the order in which the states arrive, and even if they arrive twice.",
            (Runs::Lossy, Judged::All),
            &["merge"],
            "Does it make a difference whether A is merged into B or B into A? And what if it is done twice?",
        ),
        CUT,
        DEAD,
        CHANGES,
    ],
    seeds: 45,
};

pub(crate) const VALUES: Template = Template {
    name: "multi-value-map",
    scenario: "multi-value-map",
    title: "Map CRDT that keeps concurrent values",
    page: MAPS,
    sources: &["src/algorithms/crdt/multi_value_map.rs"],
    service: None,
    bodies: &[
        (
            "on_request",
            "A read is answered from your own copy. To set a key, broadcast the new value with a new timestamp, and with the timestamps of the values that it replaces.",
        ),
        (
            "on_receive",
            "Remove the replaced values, add the new one, and tell the application the values of the key.",
        ),
    ],
    steps: &[
        CALM,
        step(
            "loses no value",
            "A value is replaced only by a node that has seen it. Concurrent values stay side by side.",
            (Runs::Lossy, Judged::All),
            &["on_request", "on_receive"],
            "What did the node see when it set the key? That is what it replaces, and nothing else.",
        ),
        CUT,
        DEAD,
        CHANGES,
    ],
    seeds: 45,
};

/// The first step of the shared texts, in runs without faults.
const TYPES: Step = step(
    "shows what is typed",
    "If a node types something, all nodes show it after a while.",
    (Runs::Calm, Judged::All),
    &["on_request", "on_receive"],
    "Who shows a change first, and who tells the others?",
);

pub(crate) const TEXT: Template = Template {
    name: "text-crdt",
    scenario: "text",
    title: "Text CRDT",
    page: TEXTS,
    sources: &["src/algorithms/crdt/text.rs"],
    service: None,
    bodies: &[
        (
            "on_request",
            "Find the neighbours of that place. For a new character, choose a position between them and a name. Then broadcast the change.",
        ),
        ("on_receive", "Make the change, and show the text."),
        (
            "neighbours",
            "Return the positions before and at that place of the text. The marks at the start and the end count, too.",
        ),
        ("new_tag", "Return a name for an insertion that no other insertion has."),
        (
            "between",
            "Choose a position between these two that no other node can choose. If there is no room between their fractions, there is room below the first.",
        ),
    ],
    steps: &[
        TYPES,
        step(
            "the same everywhere",
            "All nodes show the same text in the end, and no two characters ever change places.",
            (Runs::Lossy, Judged::All),
            &["between"],
            "Two nodes type at the same place at once. Can both choose the same position?",
        ),
        CUT,
        DEAD,
        CHANGES,
    ],
    seeds: 45,
};

pub(crate) const TRANSFORMATION: Template = Template {
    name: "operational-transformation",
    scenario: "transformation",
    title: "Operational transformation",
    page: TEXTS,
    sources: &["src/algorithms/transform/server_order.rs"],
    service: None,
    bodies: &[
        (
            "on_request",
            "Make the edit at once, remember it until it comes back, and broadcast it with the number of other nodes' edits that you have received since your last one.",
        ),
        (
            "on_receive",
            "Rewrite the edit so that it comes after all edits that its author had not seen, and then after your own edits in flight. Then make it, unless it is your own.",
        ),
        ("show", "Make the edit in the text, and show the text."),
        (
            "rewrite",
            "Rewrite the edit so that it comes after the others, one by one, and rewrite each of them so that it comes after this edit. `transform` does this for two edits.",
        ),
    ],
    steps: &[
        TYPES,
        step(
            "the same everywhere",
            "All nodes show the same text in the end.",
            (Runs::Lossy, Judged::All),
            &["on_receive", "rewrite"],
            "For which text was the edit made, and to which text is it applied now? List the edits in between.",
        ),
        CUT,
        step(
            "nothing wrong if somebody dies",
            "If a node crashes, the texts of the others may stay different, but each node still shows its own edits.",
            (Runs::Crashes, Judged::All),
            &[],
            "Does an edit wait for another node before it is shown?",
        ),
        CHANGES,
    ],
    seeds: 45,
};
