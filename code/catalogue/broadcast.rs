//! Broadcasts.

use crate::{Algorithm, Lesson, Look, Place};

pub(crate) const ALGORITHMS: &[Algorithm] = &[
    Algorithm {
        title: "Direct broadcast",
        lesson: Some(Lesson::first_of("4.3")),
        files: &["broadcast/direct.rs"],
        places: &[Place {
            module: "broadcast/direct.rs",
            scenario: "direct-broadcast",
            made_by: "broadcasts::direct({name}, {mutant}::Direct::new)",
            boundary: boundary!((u32) BestEffortBroadcast<String>, over ReliableLink<String>),
            ..Place::USUAL
        }],
    },
    Algorithm {
        title: "Eager reliable broadcast",
        lesson: Some(Lesson::first_of("4.3")),
        files: &["broadcast/eager.rs"],
        places: &[Place {
            module: "broadcast/eager.rs",
            scenario: "eager-reliable-broadcast",
            made_by: "broadcasts::reliable({name}, {mutant}::Eager::new)",
            boundary: boundary!((u32) ReliableBroadcast<String>, over ReliableLink<_>),
            ..Place::USUAL
        }],
    },
    Algorithm {
        title: "Gossip",
        lesson: Some(Lesson::first_of("4.3")),
        files: &["broadcast/gossip.rs"],
        places: &[Place {
            module: "broadcast/gossip.rs",
            scenario: "gossip",
            made_by: "broadcasts::gossip({name}, {mutant}::Gossip::new)",
            boundary: boundary!((u32, u32) BestEffortBroadcast<String>, over FairLossLink<_>),
            ..Place::USUAL
        }],
    },
    Algorithm {
        title: "FIFO broadcast",
        lesson: Some(Lesson::second_of("4.3")),
        files: &["broadcast/fifo.rs"],
        places: &[Place {
            module: "broadcast/fifo.rs",
            scenario: "fifo-broadcast",
            made_by: "broadcasts::fifo({name}, {mutant}::Fifo::new)",
            boundary: boundary!((u32) FifoBroadcast<String>, over ReliableBroadcast<_>),
            look: Look::Buffers,
            ..Place::USUAL
        }],
    },
    Algorithm {
        title: "Causal broadcast",
        lesson: Some(Lesson::second_of("4.3")),
        files: &["broadcast/causal.rs"],
        places: &[Place {
            module: "broadcast/causal.rs",
            scenario: "causal-broadcast",
            made_by: "broadcasts::causal({name}, {mutant}::Causal::new)",
            boundary: boundary!((u32) CausalBroadcast<String>, over ReliableBroadcast<_>),
            look: Look::Buffers,
            ..Place::USUAL
        }],
    },
    Algorithm {
        title: "Total order broadcast by a leader",
        lesson: Some(Lesson::second_of("4.3")),
        files: &["broadcast/leader.rs"],
        places: &[Place {
            module: "broadcast/leader.rs",
            scenario: "leader-total-order",
            made_by: "broadcasts::led_with({name}, |_| {mutant}::Leader::new(distsys::node::names::A))",
            boundary: boundary!(
                (u32) FifoTotalOrderBroadcast<String>,
                over Both<FifoLink<_>, FifoBroadcast<_>>
            ),
            ..Place::USUAL
        }],
    },
    Algorithm {
        title: "Total order broadcast by Lamport clocks",
        lesson: Some(Lesson::second_of("4.3")),
        files: &["broadcast/lamport_order.rs"],
        places: &[Place {
            module: "broadcast/lamport_order.rs",
            scenario: "lamport-total-order",
            made_by: "broadcasts::total({name}, {mutant}::LamportOrder::new)",
            boundary: boundary!((u32) FifoTotalOrderBroadcast<String>, over FifoBroadcast<_>),
            look: Look::Buffers,
            ..Place::USUAL
        }],
    },
];
