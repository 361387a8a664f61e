//! Section 8.1: shared maps and texts.

use super::observe::happened;
use super::spanner::COMMIT_WAIT;
use super::{Chapter, Goal, Lab, Zoo, all};
use distsys::crdt::{OperationMap, Text};
use distsys::scenarios::shared_data;
use distsys::sim::What;
use distsys::sim::trace::Loss;
use distsys::transform::ServerOrder;

/// The labs of section 8.1.
pub const CASES: Chapter = Chapter {
    name: "cases",
    labs: &[MAP, TEXT, TRANSFORMATION],
    explorers: &[],
    scenarios: || all([shared_data::scenarios]),
    opened: || {
        use shared_data::{convergent, identified, map, ordered, text};
        vec![
            map("operation-map", "Map CRDT by operations", convergent, OperationMap::new),
            text("text", "Text CRDT by operations", identified, |_| Text::new()),
            text("transformation", "Operational transformation", ordered, ServerOrder::new),
        ]
    },
    judge: None,
    zoo: Some(Zoo::of(&[(zoo::topic("shared-data"), zoo::broken::shared_data)])),
};

const TEXT: Lab = Lab {
    name: "text",
    caption: "A shared text as a CRDT: all users type at once, and see the same text in the end.",
    scenario: "text",
    rivals: &["sequence"],
    parameters: &[("nodes", &[2, 3], 2)],
    faults: &[("delay", &["1ms..20ms", "10ms"])],
    first: ["delay", "nodes"],
    menu: "none",
    goals: &[Goal {
        name: "text-apart",
        says: "Disconnect an editor, type in both, and connect it again.",
        hint: "Clear the box \u{201c}connected\u{201d} of one of them first.",
        learnt: "Each went on typing alone. When they heard of each other, both came to the same text, and nothing was lost.",
        reached: |state, played| {
            let all = &played.texts;
            let healed = state.run.script.faults.as_ref().is_some_and(|faults| faults.len() >= 4);
            healed && all.iter().all(|text| *text == all[0] && text.len() >= 2)
        },
    }],
    typed: true,
    ..COMMIT_WAIT
};

const TRANSFORMATION: Lab = Lab {
    name: "transformation",
    caption: "A shared text by operational transformation: all edits are put in one order, and each is adjusted to the edits before it.",
    scenario: "transformation",
    rivals: &[],
    goals: &[],
    ..TEXT
};

const MAP: Lab = Lab {
    name: "map-crdt",
    caption: "A replicated map that converges: of two values that are set at the same time, the one with the later timestamp stays.",
    scenario: "operation-map",
    rivals: &["state-map", "multi-value-map"],
    parameters: &[("nodes", &[2, 3], 2), ("changes", &[1, 2, 4], 2), ("plan", &[0, 1, 2, 3], 0)],
    faults: &[
        ("delay", &["1ms..20ms", "10ms", "heavy:10ms"]),
        ("partitions", &["0", "1"]),
        ("loss", &["0%", "20%", "40%"]),
    ],
    first: ["partitions", "changes"],
    menu: "until=1s",
    goals: &[Goal {
        name: "map-split",
        says: "Let the replicas change the map while a partition keeps them apart, and agree in the end.",
        hint: "Turn on a partition and try some seeds; or be the network, and cut the links first.",
        learnt: "Each replica went on by itself, and all came to the same map once they heard of each other: that is strong eventual consistency.",
        reached: |_, played| {
            let apart = happened(played, |it| matches!(it, What::Lose { why: Loss::Cut, .. }));
            apart && played.over && played.verdicts.iter().all(|(_, broken)| broken.is_none())
        },
    }],
    ..COMMIT_WAIT
};
