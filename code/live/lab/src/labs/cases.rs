//! Section 8.1: shared maps and texts.

use super::observe::{any, indications, records};
use super::{Chapter, Goal, Lab, Zoo, all, asks};
use crate::challenge::Progress;
use crate::intervention::Intervention;
use crate::play::Played;
use crate::state::State;
use distsys::crdt::{OperationMap, Text};
use distsys::node::SECONDS;
use distsys::scenarios::shared_data;
use distsys::sim::What;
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
    caption: "Type in either editor: each character gets a position that never changes.",
    scenario: "text",
    rivals: &["sequence"],
    parameters: &[("nodes", &[2, 3], 2)],
    faults: &[("delay", &["1ms..20ms", "10ms"])],
    first: ["delay", "nodes"],
    menu: "none",
    goals: &[Goal {
        name: "text-apart",
        says: "Disconnect an editor, type in both, and then reconnect it.",
        hint: "First untick \u{201c}connected\u{201d} for one of the editors.",
        learnt: "Each editor accepted edits on its own. Once they were reconnected, both converged to the same text, with every character in it.",
        by_settings: false,
        progress: apart,
    }],
    typed: true,
    until: 2 * SECONDS,
    ..Lab::PLAIN
};

const TRANSFORMATION: Lab = Lab {
    name: "transformation",
    caption: "Type in either editor: all edits are totally ordered, and each is transformed against the concurrent edits before it.",
    scenario: "transformation",
    rivals: &[],
    goals: &[],
    ..TEXT
};

const MAP: Lab = Lab {
    name: "map-crdt",
    caption: "Each replica accepts writes at once, and the greater timestamp wins if writes are concurrent.",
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
    asks: asks::MAPS,
    goals: &[Goal {
        name: "map-split",
        says: "Set the title at both replicas while their link is cut, and then heal it. Which title wins?",
        hint: "Select the link to cut it. Then select each node in turn.",
        learnt: "Both replicas accepted a write, and both converged to the one with the greater timestamp. The other write is silently lost.",
        by_settings: false,
        progress: split,
    }],
    until: 2 * SECONDS,
    ..Lab::PLAIN
};

fn apart(state: &State, played: &Played) -> Progress {
    let faults = state.run.script.faults.as_deref().unwrap_or_default();
    let typists = state.typed.as_ref().map_or(0, |typed| typed.typists_apart(faults).len());
    let is_together = played.over && played.texts.iter().all(|text| *text == played.texts[0]);
    let last = indications(played).last().map(|(record, ..)| record);
    let why =
        "Only one editor was changed while they were disconnected, so there was nothing to merge.";
    Progress::of(last.filter(|_| typists > 1 && is_together), &[(typists == 1 && is_together, why)])
}

/// Finds the change with which the replicas converge, if the reader has written at two of them during a cut.
fn split(state: &State, played: &Played) -> Progress {
    let is_readers = |at| {
        let mut all = state.interventions.iter();
        all.any(|(time, it)| *time == at && matches!(it, Intervention::Ask(_)))
    };
    let (mut is_cut, mut writers, mut last) = (false, Vec::new(), None);
    for (index, record) in records(played) {
        match &record.what {
            What::Cut { .. } | What::Heal { .. } => {
                is_cut = matches!(record.what, What::Cut { .. });
            }
            What::Request { .. } if is_cut && is_readers(record.at) => writers.push(record.node),
            What::Deliver { .. } if !is_cut => last = Some(index),
            _ => {}
        }
    }
    let conflict = writers.iter().any(|writer| *writer != writers[0]);
    let is_healed = !is_cut && any(played, |what| matches!(what, What::Heal { .. }));
    let has_converged = is_healed && played.over && !played.goes_on;
    let apart = "Both replicas have accepted a write that the other has not seen. Heal the link.";
    let alone = "You did not set the title at both replicas while the link was cut, so there was no conflict.";
    let met = last.filter(|_| conflict && has_converged);
    Progress::of(met, &[(is_cut && conflict, apart), (is_healed && !conflict, alone)])
}
