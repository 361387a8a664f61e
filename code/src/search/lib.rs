//! Search for runs that break a guarantee, and shrinking of these runs.

#[cfg(feature = "par")]
mod par;
mod smallest;
mod sweep;
mod systematic;
mod tally;
mod trial;

#[cfg(feature = "par")]
pub use par::search_in_parallel;
pub use smallest::{Smallest, shrink, shrink_beside, smallest};
pub use sweep::Sweep;
pub use systematic::{Change, RunChange, Systematic, Variation, Variations, crash_points};
pub use tally::Tally;
pub use trial::{assert_guarantees, first_violation};
