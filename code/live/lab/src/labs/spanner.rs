//! Section 8.2: Spanner's commit wait.

use super::observe::breaks;
use super::{Chapter, Goal, Lab, Zoo, all};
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

pub(super) const COMMIT_WAIT: Lab = Lab {
    name: "commit-wait",
    caption: "Spanner's commit wait: a transaction ends only when its timestamp is past at every node.",
    scenario: "commit-wait",
    rivals: &[],
    seed: 1,
    parameters: &[("operations", &[1, 2, 3], 2)],
    faults: &[
        ("clock-uncertainty", &["0ns", "5ms", "20ms", "50ms"]),
        ("clock-offset", &["0ns", "5ms", "20ms", "50ms"]),
        ("delay", &["1ms..20ms", "10ms"]),
    ],
    first: ["clock-uncertainty", "clock-offset"],
    menu: "clock-uncertainty=20ms clock-offset=5ms",
    until: 2 * SECONDS,
    goals: &[Goal {
        name: "wait-wrong-clock",
        says: "Let a transaction have a smaller timestamp than one that had ended before it began.",
        hint: "Commit wait relies on one thing: that a clock is never further off than its node believes.",
        learnt: "The nodes believed their clocks to be better than they were, so they waited too briefly. Nothing was guaranteed for such clocks.",
        reached: |_, played| breaks(played, "transactions::external_consistency"),
    }],
    question: None,
    typed: false,
};
