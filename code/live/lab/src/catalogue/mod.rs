//! The labs of the course: for each algorithm, the controls and the challenges.

mod asks;
pub mod boards;
mod broadcasts;
mod cases;
mod consensus;
mod culprits;
mod events;
mod explore;
mod generals;
mod models;
mod observe;
mod operations;
mod overlap;
pub(crate) mod puzzle;
mod replicas;
mod replication;
mod spanner;
mod time;

use crate::model::search::Zoo;
use distsys::scenarios::Scenario;

pub use crate::model::challenge::Goal;
pub use crate::model::chapter::Chapter;
pub use crate::model::controls::Control;
pub use crate::model::lab::{Lab, Question};
pub use broadcasts::BROADCASTS;
pub use cases::CASES;
pub use consensus::CONSENSUS;
pub use events::EVENTS;
pub use models::MODELS;
pub use replicas::{REGISTER, REPLICAS};
pub use replication::REPLICATION;
pub use spanner::SPANNER;
pub use time::TIME;

/// All chapters that have labs.
pub const CHAPTERS: &[Chapter] =
    &[MODELS, TIME, EVENTS, BROADCASTS, REPLICATION, CONSENSUS, REPLICAS, REGISTER, CASES, SPANNER];

/// The scenarios of several topics.
fn all<const N: usize>(topics: [fn() -> Vec<Scenario>; N]) -> Vec<Scenario> {
    topics.into_iter().flat_map(|topic| topic()).collect()
}

/// The chapter that has the lab of an address.
pub fn chapter_of(address: &str) -> Result<&'static Chapter, String> {
    let name = address.split(':').next().unwrap_or_default();
    let found = CHAPTERS.iter().find(|chapter| chapter.lab(name).is_ok());
    found.ok_or_else(|| format!("there is no lab {name:?}"))
}
