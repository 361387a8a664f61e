//! Consensus.

use crate::{Algorithm, Lesson, Place};

pub(crate) const ALGORITHMS: &[Algorithm] = &[Algorithm {
    title: "Consensus from total order broadcast, and back",
    lesson: Some(Lesson::first_of("6.1")),
    files: &["consensus/from_total_order.rs", "consensus/to_total_order.rs"],
    places: &[
        Place {
            module: "consensus/from_total_order.rs",
            scenario: "consensus-from-total-order",
            made_by: "consensus::decided({name}, {mutant}::FromTotalOrder::new)",
            boundary: boundary!(
                () Consensus<String>,
                over TotalOrderBroadcast<(Instance, String)>
            ),
            ..Place::USUAL
        },
        Place {
            module: "consensus/to_total_order.rs",
            scenario: "total-order-from-consensus",
            made_by: "consensus::positioned::<_, {mutant}::Proposal<_>>({name}, {mutant}::ToTotalOrder::new)",
            boundary: boundary!(() FifoTotalOrderBroadcast<String>, over Consensus<_>),
            ..Place::USUAL
        },
    ],
}];
