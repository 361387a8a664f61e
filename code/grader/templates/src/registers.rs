//! Registers that are stored on several replicas.

use crate::{Judged, Runs, Step, Template, step};

const CUT: Step = step(
    "goes on with a majority",
    "If a minority of the nodes is cut off or silent, the others go on.",
    (Runs::Cut, Judged::All),
    &["ask"],
    "For how many answers does an operation wait, and whom does it ask again?",
);
const CHANGES: Step = step(
    "whatever happens",
    "The guarantees hold in many variants of a short run, in which a packet is late, lost or duplicated, or a node crashes. They also hold when a search aims faults at the nodes.",
    (Runs::Changes(100), Judged::Safety),
    &[],
    "Which answer was counted that belongs to another question?",
);

pub(crate) const QUORUM: Template = Template {
    name: "quorum-register",
    scenario: "quorum",
    title: "Quorum reads and writes",
    page: "ch05-replication/5.2-quorums",
    sources: &["src/algorithms/quorum/read_write.rs", "src/algorithms/quorum/replica.rs"],
    service: None,
    bodies: &[
        (
            "on_request",
            "Begin the first phase of the operation. A set gets a timestamp that is greater than all that this client knows. Store this timestamp.",
        ),
        (
            "ask",
            "Ask all replicas from which this operation has not heard, and set a timer to ask again.",
        ),
        (
            "on_set",
            "Offer the value to `self.replica`. If the replica takes it, put it on stable storage. Acknowledge it in any case.",
        ),
        (
            "on_ok",
            "Count the replicas that have the new value. When they are enough, the operation ends.",
        ),
        (
            "on_answer",
            "Remember the answer. With enough of them, return the newest, and remember its timestamp for the next set.",
        ),
        (
            "repair",
            "Send the newest value to the replicas that did not answer with it. No step asks for this at first.",
        ),
        ("on_timeout", "Ask again."),
        ("on_recovery", "Restore the stored state."),
    ],
    steps: &[
        step(
            "reads what it wrote",
            "A get returns the value that was set before.",
            (Runs::Calm, Judged::ChieflySafety),
            &["on_request", "ask", "on_set", "on_ok", "on_answer"],
            "Which node returns the result to the client, and when?",
        ),
        step(
            "asks again",
            "Lost packets only delay an operation, and old answers do no harm.",
            (Runs::Lossy, Judged::All),
            &["on_timeout", "on_answer"],
            "Does a replica that answers twice count twice?",
        ),
        CUT,
        step(
            "remembers after a crash",
            "A replica that has acknowledged a value still has it after a crash.",
            (Runs::Crashes, Judged::ChieflySafety),
            &["on_set", "on_recovery"],
            "What had the node acknowledged before it crashed, and does it still have that?",
        ),
        CHANGES,
    ],
    seeds: 90,
};

pub(crate) const ABD: Template = Template {
    name: "abd",
    scenario: "abd",
    title: "ABD: linearizable gets and sets",
    page: "ch07-replica-consistency/7.2-linearizability",
    sources: &["src/algorithms/quorum/abd.rs", "src/algorithms/quorum/replica.rs"],
    service: None,
    bodies: &[
        (
            "on_request",
            "Begin the first phase of the operation. A set gets the next number. Store this number.",
        ),
        (
            "ask",
            "Ask all replicas that have not yet given this operation the answer that it needs, and set a timer to ask again.",
        ),
        (
            "on_set",
            "Offer the value to `self.replica`. If the replica takes it, put it on stable storage. Acknowledge it in any case.",
        ),
        (
            "on_ok",
            "Count the replicas that have the value. When they are a majority, the operation ends.",
        ),
        (
            "on_answer",
            "Remember the answer. Once a majority has answered, the get returns the newest value, but only when a majority has this value.",
        ),
        ("on_timeout", "Ask again."),
        ("on_recovery", "Restore the stored state."),
    ],
    steps: &[
        step(
            "reads what it wrote",
            "A get returns the value that was set before.",
            (Runs::Calm, Judged::ChieflySafety),
            &["on_request", "ask", "on_set", "on_ok", "on_answer"],
            "Which node returns the result to the client, and when?",
        ),
        step(
            "never goes back in time",
            "Once a get has returned a value, no later get of any client returns an older one.",
            (Runs::Lossy, Judged::ChieflySafety),
            &["on_answer", "on_timeout"],
            "A set has reached one replica so far. One get sees it, and the next one asks the others. What must the first have done?",
        ),
        CUT,
        step(
            "remembers after a crash",
            "A replica that has acknowledged a value still has it after a crash.",
            (Runs::Crashes, Judged::ChieflySafety),
            &["on_set", "on_recovery"],
            "What had the node acknowledged before it crashed? Can the writer use a number twice?",
        ),
        CHANGES,
    ],
    seeds: 90,
};

pub(crate) const SWAP: Template = Template {
    name: "compare-and-swap",
    scenario: "compare-and-swap",
    title: "Registers with compare-and-swap",
    page: "ch07-replica-consistency/7.2-linearizability",
    sources: &["src/algorithms/replication/compare_and_swap.rs"],
    service: None,
    bodies: &[
        (
            "on_request",
            "Broadcast the operation. It is carried out when its turn in the common order comes.",
        ),
        (
            "on_receive",
            "Carry out the operation on your own copy. If it was requested at your node, return the result.",
        ),
    ],
    steps: &[
        step(
            "answers",
            "Each operation returns its result, and only once.",
            (Runs::Calm, Judged::All),
            &["on_request", "on_receive"],
            "Who returns the result? All replicas carry the operation out.",
        ),
        step(
            "one order for all",
            "All clients see the operations in the same order, including gets.",
            (Runs::Lossy, Judged::All),
            &["on_request"],
            "Is there an operation that does not take its place in the order?",
        ),
        step(
            "waits for silent nodes",
            "Paused nodes delay operations, but do no other harm.",
            (Runs::Cut, Judged::All),
            &[],
            "Does every replica do the same when it is told the same?",
        ),
        step(
            "nothing wrong if somebody dies",
            "If a node crashes, operations may wait for ever, but none returns a wrong result.",
            (Runs::Crashes, Judged::Safety),
            &[],
            "Can an operation return before its place in the order is known?",
        ),
        CHANGES,
    ],
    seeds: 90,
};
