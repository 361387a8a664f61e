//! Section 8.2: Spanner's commit wait.

use super::observe::violation;
use super::{Chapter, Goal, Lab, Zoo, all, asks};
use crate::model::challenge::Progress;
use distsys::node::SECONDS;
use distsys::scenarios;

/// The lab of section 8.2. By itself, since the texts and maps of section 8.1 need none of its code.
pub const SPANNER: Chapter = Chapter {
    name: "spanner",
    labs: &[COMMIT_WAIT],
    explorers: &[],
    scenarios: || all([scenarios::transactions::scenarios]),
    opened: || all([scenarios::transactions::scenarios]),
    judge: None,
    zoo: Some(Zoo::of(&[(zoo::topic("transactions"), zoo::broken::transactions)])),
};

const COMMIT_WAIT: Lab = Lab {
    name: "commit-wait",
    caption: "A transaction ends only when its timestamp is certain to be in the past at every node.",
    scenario: "commit-wait",
    rivals: &[],
    seed: 1,
    parameters: &[("operations", &[1, 2, 3], 1), ("apart", &[9, 45], 45), ("gap", &[30, 135], 135)],
    faults: &[
        ("clock-uncertainty", &["0ns", "5ms", "20ms", "50ms"]),
        ("clock-offset", &["0ns", "5ms", "20ms", "50ms"]),
        ("delay", &["1ms..20ms", "10ms"]),
    ],
    first: ["clock-uncertainty", "clock-offset"],
    menu: "clock-uncertainty=20ms clock-offset=5ms",
    until: 2 * SECONDS,
    asks: asks::TRANSACTIONS,
    has_clocks: true,
    goals: &[Goal {
        name: "wait-wrong-clock",
        says: "Give a transaction a smaller timestamp than one that ended before it began.",
        hint: "Commit wait trusts the clocks. Select a node, set its clock ahead, and write there. When that write has ended, write at another node.",
        learnt: "A clock was further off than its node assumed, so the wait was too short. Spanner guarantees nothing for such a clock.",
        by_settings: false,
        progress: |_, played| {
            let why = match played.assumptions.safety {
                Some(_) => {
                    "The order still holds. A write at a node with a fast clock must end before one at another node begins."
                }
                None => {
                    "Every clock is within its uncertainty, so commit wait preserves the order."
                }
            };
            let met = violation(played, "transactions::external_consistency");
            Progress::of(met, &[], why)
        },
    }],
    ..Lab::PLAIN
};
