//! Chapter 7: two-phase commit, and replicas that converge.

use super::observe::{happened, indicates};
use super::{Chapter, Goal, Lab, Zoo, all};
use crate::puzzle::judge;
use distsys::commit::TwoPhaseCommit;
use distsys::node::SECONDS;
use distsys::scenarios::commit;
use distsys::sim::What;
use distsys::sim::printed::mentions;

/// The labs of chapter 7.
pub const REPLICAS: Chapter = Chapter {
    name: "replicas",
    labs: &[TWO_PHASE],
    explorers: &[],
    scenarios: || all([commit::scenarios]),
    opened: || vec![commit::two_phase("two-phase-commit", TwoPhaseCommit::new)],
    judge: None,
    zoo: Some(Zoo::of(&[(zoo::topic("commit"), zoo::broken::commit)])),
};

/// The register of chapter 7 whose operations a reader moves about. By itself, since it needs no simulator.
pub const REGISTER: Chapter = Chapter {
    name: "register",
    labs: &[],
    explorers: &[],
    scenarios: Vec::new,
    opened: Vec::new,
    judge: Some(judge),
    zoo: None,
};

const TWO_PHASE: Lab = Lab {
    name: "two-phase-commit",
    caption: "Two-phase commit: first all participants vote, then the coordinator decides.",
    scenario: "two-phase-commit",
    rivals: &["fault-tolerant-commit"],
    seed: 1,
    parameters: &[
        ("nodes", &[4, 5], 4),
        ("transactions", &[1, 2, 3], 1),
        ("contended", &[0, 1], 0),
    ],
    faults: &[
        ("crashes", &["0", "1", "2"]),
        ("recovery", &["no", "yes"]),
        ("delay", &["1ms..20ms", "10ms", "heavy:10ms"]),
    ],
    first: ["crashes", "transactions"],
    // A crash comes while the transactions are in flight.
    menu: "recovery until=200ms",
    until: 2 * SECONDS,
    goals: &[
        Goal {
            name: "commit-aborts",
            says: "Let a transaction be aborted.",
            hint: "One participant that says no is enough, and it does so if another transaction holds what this one needs. Let there be two transactions, set \u{201c}contended\u{201d} to 1, and try some seeds.",
            learnt: "A transaction commits only if all say yes. Whoever says nothing counts as a no.",
            reached: |_, played| indicates(played, "Abort"),
        },
        Goal {
            name: "commit-in-doubt",
            says: "Crash the coordinator when the participants have voted and nobody knows the decision yet. What can they do?",
            hint: "Be the network: deliver the votes but one, then crash the coordinator.",
            learnt: "Nothing but wait. They guaranteed to commit if asked to, and only the coordinator knows whether they will be.",
            reached: |state, played| {
                let decided = indicates(played, "Commit") || indicates(played, "Abort");
                let voted = happened(
                    played,
                    |it| matches!(it, What::Send { packet, .. } if mentions(packet, "Vote")),
                );
                let crashed = happened(played, |it| matches!(it, What::Crash { .. }));
                state.hand.is_some() && voted && !decided && crashed
            },
        },
    ],
    question: None,
    typed: false,
};
