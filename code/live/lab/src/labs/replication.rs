//! Chapter 5: quorums and registers.

use super::observe::{breaks, outlived};
use super::{Chapter, Goal, Lab, Zoo, all};
use crate::explore::QUORUMS;
use distsys::node::SECONDS;
use distsys::quorum::Quorum;
use distsys::scenarios::{quorums, registers};

/// The labs of chapter 5.
pub const REPLICATION: Chapter = Chapter {
    name: "replication",
    labs: &[QUORUM],
    explorers: &[QUORUMS],
    scenarios: || all([quorums::scenarios, registers::scenarios]),
    opened: || vec![quorums::plain("quorum", Quorum::new)],
    judge: None,
    zoo: Some(Zoo::of(&[
        (zoo::topic("quorum"), zoo::broken::quorum),
        (zoo::topic("registers"), zoo::broken::registers),
    ])),
};

const QUORUM: Lab = Lab {
    name: "quorum",
    caption: "Quorum reads and writes: two of three replicas have to answer.",
    scenario: "quorum",
    rivals: &["read-repair", "abd"],
    seed: 1,
    parameters: &[("nodes", &[3, 5], 3), ("operations", &[1, 2, 3], 2), ("writers", &[0, 1, 2], 1)],
    faults: &[
        ("crashes", &["0", "1"]),
        ("loss", &["0%", "20%", "40%"]),
        ("delay", &["1ms..20ms", "10ms", "heavy:10ms"]),
    ],
    first: ["crashes", "loss"],
    // A crash comes while there is something to do.
    menu: "until=100ms",
    until: 2 * SECONDS,
    goals: &[Goal {
        name: "quorum-one-down",
        says: "Crash a replica while the others still have something to do. Can they end it?",
        hint: "Be the network, crash a node after the first few events, and let the rest happen. Two of three answers are enough.",
        learnt: "Yes. A majority is up, so each operation finds a quorum, and any two quorums share a replica.",
        reached: |_, played| {
            let ended = played.over && !breaks(played, "quorums::read_after_write");
            ended && outlived(played).is_some()
        },
    }],
    question: None,
    typed: false,
};
