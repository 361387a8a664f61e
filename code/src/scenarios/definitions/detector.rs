//! The failure detectors of chapter 2. They get no requests.

use crate::Definition;
use crate::detectors::{eventually_perfect_guarantees, perfect_guarantees};
use contract::model::Timing;
use contract::service::FailureDetector;

/// The perfect failure detector, in a synchronous system.
pub fn failure_detector_perfect() -> Definition<FailureDetector> {
    Definition::new("failure-detector-perfect", "Perfect failure detector")
        .owing(perfect_guarantees())
        .allowing(|it| it.timing = Timing::Synchronous)
}

/// The eventually perfect failure detector.
pub fn failure_detector() -> Definition<FailureDetector> {
    Definition::new("failure-detector", "Eventually perfect failure detector")
        .owing(eventually_perfect_guarantees())
}
