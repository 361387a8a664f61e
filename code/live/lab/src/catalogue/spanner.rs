//! Section 8.2: Spanner's commit wait.

use super::observe::{records, requests, violation};
use super::{Chapter, Goal, Lab, Zoo, all, asks};
use crate::model::challenge::Progress;
use crate::model::played::Played;
use crate::model::state::State;
use distsys::node::SECONDS;
use distsys::scenarios;
use distsys::sim::What;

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
    caption: "No clock knows the exact time, so a write waits until its timestamp is certain to be in the past.",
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
        says: "Set a clock ahead, so that a later write gets a smaller timestamp than an earlier one.",
        hint: "Commit wait trusts the clocks. Select a node, set its clock ahead, and write there. When that write has ended, write at another node.",
        learnt: "A clock was further off than its node assumed, so the wait was too short. Spanner guarantees nothing for such a clock.",
        by_settings: false,
        progress: out_of_order,
    }],
    ..Lab::PLAIN
};

fn out_of_order(_: &State, played: &Played) -> Progress {
    let mut wrong = records(played).filter(|(_, it)| {
        matches!(&it.what, What::Clock { clock } if clock.offset.unsigned_abs() > clock.uncertainty)
    });
    let is_any_wrong = wrong.clone().next().is_some();
    let is_used = wrong.any(|(since, clock)| {
        requests(played).any(|(record, node, request)| {
            record > since && node == clock.node && request.find("Update").is_some()
        })
    });
    Progress::of(
        violation(played, "transactions::external_consistency"),
        &[
            (
                is_used,
                "Let a write at the fast node commit. Then write at a node with a slower clock, before that clock reaches the first write's timestamp.",
            ),
            (
                is_any_wrong,
                "A clock is wrong, but no write has begun at its node since then. Write a value there.",
            ),
        ],
        "Every clock is within its uncertainty, so commit wait preserves the order. Select a node, and set its clock ahead.",
    )
}
