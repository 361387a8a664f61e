//! Physical and logical clocks.

use crate::{Algorithm, Lesson, Look, Place};

pub(crate) const ALGORITHMS: &[Algorithm] = &[
    Algorithm {
        title: "NTP estimate of the skew",
        lesson: Some(Lesson::first_of("3.2")),
        files: &["clock/ntp.rs"],
        places: &[Place {
            module: "clock/ntp.rs",
            scenario: "ntp",
            made_by: "clocks::ntp({name}, distsys::clock::Discipline::new, |servers, requests, work| {mutant}::Ntp::new(servers, requests).with_work(work))",
            boundary: boundary!(
                (Vec<NodeId>, u32, Time) distsys::clock::sync::TimeEstimates,
                over FairLossLink<_>
            ),
            look: Look::PhysicalClock,
            ..Place::USUAL
        }],
    },
    Algorithm {
        title: "Clock correction",
        lesson: Some(Lesson::first_of("3.2")),
        files: &["clock/discipline.rs"],
        places: &[Place {
            module: "clock/discipline.rs",
            scenario: "ntp",
            made_by: "clocks::ntp({name}, {mutant}::Discipline::new, |servers, requests, work| distsys::clock::Ntp::new(servers, requests).with_work(work))",
            boundary: boundary!(
                () distsys::clock::sync::ClockSync,
                over distsys::clock::sync::TimeEstimates
            ),
            look: Look::PhysicalClock,
            ..Place::USUAL
        }],
    },
    Algorithm {
        title: "Lamport clock",
        lesson: Some(Lesson::first_of("4.1")),
        files: &["clock/lamport.rs"],
        places: &[Place {
            module: "clock/lamport.rs",
            scenario: "lamport-clock",
            made_by: "logical::lamport({name}, \"Lamport clock\", |_| {mutant}::Lamport::new())",
            boundary: boundary!(
                (u32) distsys::clock::logical::Timestamps<u64, String>,
                over FairLossLink<_>
            ),
            look: Look::LogicalClock,
            ..Place::USUAL
        }],
    },
    Algorithm {
        title: "Vector clock",
        lesson: Some(Lesson::first_of("4.1")),
        files: &["clock/vector.rs"],
        places: &[Place {
            module: "clock/vector.rs",
            scenario: "vector-clock",
            made_by: "logical::vector({name}, {mutant}::Vector::new)",
            boundary: boundary!(
                (u32) distsys::clock::logical::Timestamps<_, String>,
                over FairLossLink<_>,
                reads: "<Option<u32>>::put(value::<{mutant}::VectorTime>(a).clone().partial_cmp(value(b)).map(|it| (it as i32 + 1) as u32))"
            ),
            look: Look::LogicalClock,
            ..Place::USUAL
        }],
    },
    Algorithm {
        title: "Lamport clock on disk",
        lesson: None,
        files: &["clock/durable_lamport.rs"],
        places: &[Place {
            module: "clock/durable_lamport.rs",
            scenario: "lamport-clock-on-disk",
            made_by: "logical::lamport({name}, \"Lamport clock on disk\", |_| {mutant}::DurableLamport::new())",
            boundary: boundary!(
                (u32) distsys::clock::logical::Timestamps<u64, String>,
                over FairLossLink<_>
            ),
            look: Look::LogicalClock,
            ..Place::USUAL
        }],
    },
];
