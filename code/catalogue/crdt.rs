//! CRDTs.

use crate::{Algorithm, Lesson, Look, Place};

pub(crate) const ALGORITHMS: &[Algorithm] = &[
    Algorithm {
        title: "Map CRDT by operations",
        lesson: Some(Lesson::first_of("8.1")),
        files: &["crdt/operation_map.rs"],
        places: &[Place {
            module: "crdt/operation_map.rs",
            scenario: "operation-map",
            made_by: "shared_data::map({name}, \"\", shared_data::convergent, {mutant}::OperationMap::new)",
            boundary: boundary!(() SharedMap<String, String>, over ReliableBroadcast<_>),
            look: Look::SharedData,
            ..Place::USUAL
        }],
    },
    Algorithm {
        title: "Map CRDT by states",
        lesson: Some(Lesson::first_of("8.1")),
        files: &["crdt/state_map.rs"],
        places: &[Place {
            module: "crdt/state_map.rs",
            scenario: "state-map",
            made_by: "shared_data::map({name}, \"\", shared_data::exchanged, {mutant}::StateMap::new)",
            boundary: boundary!(() SharedMap<String, String>, over BestEffortBroadcast<_>),
            look: Look::SharedData,
            ..Place::USUAL
        }],
    },
    Algorithm {
        title: "Multi-value map CRDT",
        lesson: Some(Lesson::first_of("8.1")),
        files: &["crdt/multi_value_map.rs"],
        places: &[Place {
            module: "crdt/multi_value_map.rs",
            scenario: "multi-value-map",
            made_by: "shared_data::map({name}, \"\", shared_data::multi_value, {mutant}::MultiValueMap::new)",
            boundary: boundary!(() SharedMap<String, String>, over CausalBroadcast<_>),
            look: Look::SharedData,
            ..Place::USUAL
        }],
    },
    Algorithm {
        title: "Text CRDT by operations",
        lesson: Some(Lesson::second_of("8.1")),
        files: &["crdt/text.rs", "crdt/fugue.rs"],
        places: &[
            Place {
                module: "crdt/text.rs",
                scenario: "text",
                made_by: "shared_data::text({name}, \"\", shared_data::identified, |_| {mutant}::Text::new())",
                boundary: boundary!((u32) SharedText, over CausalBroadcast<_>),
                look: Look::SharedData,
                ..Place::USUAL
            },
            Place {
                module: "crdt/fugue.rs",
                scenario: "sequence",
                made_by: "shared_data::text({name}, \"\", shared_data::identified, |_| {mutant}::Fugue::new())",
                boundary: boundary!((u32) SharedText, over CausalBroadcast<_>),
                look: Look::SharedData,
                ..Place::USUAL
            },
        ],
    },
];
