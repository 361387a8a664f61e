//! Operational transformation.

use crate::{Algorithm, Lesson, Look, Place};

pub(crate) const ALGORITHMS: &[Algorithm] = &[Algorithm {
    title: "Operational transformation",
    lesson: Some(Lesson::second_of("8.1")),
    files: &["transform/server_order.rs"],
    places: &[Place {
        module: "transform/server_order.rs",
        scenario: "transformation",
        made_by: "shared_data::text({name}, \"\", shared_data::ordered, {mutant}::ServerOrder::new)",
        boundary: boundary!((u32) SharedText, over FifoTotalOrderBroadcast<_>),
        look: Look::SharedData,
        ..Place::USUAL
    }],
}];
