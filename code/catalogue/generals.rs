//! The two generals and the Byzantine generals.

use crate::{Algorithm, Place};

pub(crate) const ALGORITHMS: &[Algorithm] = &[
    Algorithm {
        title: "Oral messages",
        lesson: None,
        files: &["generals/oral.rs"],
        places: &[Place {
            module: "generals/oral.rs",
            scenario: "oral-messages",
            made_by: "generals::oral({name}, {mutant}::OralMessages::new)",
            boundary: boundary!(
                (u32, u32, Time) distsys::generals::Command,
                over ReliableLink<distsys::generals::Report>
            ),
            ..Place::USUAL
        }],
    },
    Algorithm {
        title: "A sale with refunds",
        lesson: None,
        files: &["generals/sale.rs"],
        places: &[Place {
            module: "generals/sale.rs",
            scenario: "sale",
            made_by: "generals::trade({name}, {mutant}::Trade::both)",
            boundary: boundary!(
                () distsys::generals::Sale,
                over FairLossLink<_>,
                makes_all_nodes: true
            ),
            ..Place::USUAL
        }],
    },
];
