//! Services of time servers: estimates of the time, and a clock that they correct.

use crate::clock::filter::Combined;
use crate::layer::{Never, Service};
use crate::node::{NodeId, Time};
use crate::service::AtLeast;
use serde::{Deserialize, Serialize};

/// Estimates of the time by time servers. The layer sends them without being asked.
#[derive(Clone, Debug)]
pub struct TimeEstimates;

impl Service for TimeEstimates {
    type Request = Never;
    type Indication = Estimated;
}

impl AtLeast<TimeEstimates> for TimeEstimates {
    fn request(request: Never) -> Never {
        request
    }
    fn indication(indication: Estimated) -> Estimated {
        indication
    }
}

/// A message about the time.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum Estimated {
    /// An answer has come from a server.
    Answer(Estimate),
    /// A round of answers has ended, with this combined estimate.
    Round(Combined),
}

/// The estimate from one server's answer.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct Estimate {
    /// The server.
    pub server: NodeId,
    /// The server's time now, give or take half the delay: `t3 + delta/2`.
    pub time: Time,
    /// How long request and answer were in flight together: delta.
    pub delay: Time,
    /// How far this node's own clock is behind the server's: theta; negative if it is ahead.
    pub skew: i64,
}

/// A clock that is corrected by asking time servers.
#[derive(Clone, Debug)]
pub struct ClockSync;

impl Service for ClockSync {
    type Request = ReadClock;
    type Indication = ClockReport;
}
impl AtLeast<ClockSync> for ClockSync {
    fn request(request: Self::Request) -> Self::Request {
        request
    }
    fn indication(indication: Self::Indication) -> Self::Indication {
        indication
    }
}

/// The correction of a skew.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum Correction {
    /// The clock runs faster or slower for a while.
    Slew,
    /// The clock is set at once.
    Step,
    /// The skew is too large: the clock is left as it is.
    Panic,
}

/// A request for the time of both clocks.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct ReadClock;

/// The messages of a corrected clock.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum ClockReport {
    /// An answer has come from a server.
    Estimate(Estimate),
    /// Enough answers have come, and the clock was corrected.
    Corrected {
        /// Skew of the clock before the correction; negative if it was ahead.
        skew: i64,
        /// The correction.
        correction: Correction,
    },
    /// The time of both clocks.
    Clocks {
        /// The time of day.
        time_of_day: Time,
        /// The monotonic clock.
        monotonic: Time,
        /// Greatest error of the time of day; `None` before the first correction.
        error: Option<Time>,
    },
}
