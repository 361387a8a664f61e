//! Failure detectors.

use crate::{Algorithm, Lesson, Place};

pub(crate) const ALGORITHMS: &[Algorithm] = &[Algorithm {
    title: "Failure detector by timeout",
    lesson: Some(Lesson::first_of("2.4")),
    files: &["detector/heartbeat.rs"],
    places: &[
        Place {
            module: "detector/heartbeat.rs",
            scenario: "failure-detector-perfect",
            made_by: "detectors::perfect({name}, {mutant}::Heartbeats::new)",
            boundary: boundary!((u32, Time, Time) FailureDetector, over ReliableLink<_>),
            ..Place::USUAL
        },
        Place {
            module: "detector/heartbeat.rs",
            scenario: "failure-detector",
            made_by: "detectors::eventually_perfect({name}, {mutant}::Heartbeats::new)",
            boundary: boundary!((u32, Time, Time) FailureDetector, over ReliableLink<_>),
            ..Place::USUAL
        },
    ],
}];
