//! Workloads that a seed draws, for the scenarios and for the quick runs alike. Each function gets the number of nodes and
//! the seed.
//!
//! Their sizes and gaps are of every magnitude, and several requests may come at the same instant. Where the guarantees
//! permit it, values come from a small pool, so they repeat, and include those that code mistakes for something else.

pub mod adversarial;
mod data;
mod machines;
mod messages;
mod schedule;
pub(crate) mod sized;

pub use data::*;
pub use machines::*;
pub use messages::*;
#[doc(hidden)]
pub use sized::{
    BACKLOG, BETWEEN_REWRITES, COLLISIONS, REPEATS, REWRITES, TIES, has_backlog, has_collisions,
    has_rewrites, has_series, lagging,
};

use contract::layer::{MICROS, MILLIS, NodeId, Time};
use contract::random::{Purpose, below, draws};

/// Requests, each with its time and its node.
pub type Requests<R> = Vec<(Time, NodeId, R)>;

/// The parameter with the seed of a run's drawn workload. Without it, a run has the usual workload of its scenario.
pub const SEED: &str = "drawn";

/// The parameter that is 1 in adversarial runs. Their workload is one of [`adversarial`], and the generator times their
/// requests to meet timers and outages.
pub const ADVERSARIAL: &str = "adversarial";

/// The parameters that every scenario with a drawn workload accepts.
pub const PARAMETERS: [&str; 5] = [SEED, ADVERSARIAL, crate::plain::PLAIN, COLLISIONS, BACKLOG];

/// The generator keeps requests together that are closer than this.
pub const SHORTEST_GAP: Time = 10 * MICROS;

/// The time from the beginning of a transaction to the request to commit it.
const WORK: Time = 30 * MILLIS;

/// A gap that is this long lies between two transactions, and so may be widened.
pub(crate) const BETWEEN_TRANSACTIONS: Time = WORK + 1;

/// Draws a number of nodes from `fewest` to five. Most mistakes show with three.
pub fn nodes(fewest: u32, seed: u64) -> u32 {
    const SIZES: [u32; 12] = [1, 2, 2, 3, 3, 3, 3, 3, 3, 4, 4, 5];
    fewest.max(SIZES[below(&mut draws(seed, Purpose::Workload, 1, 0), 12) as usize])
}
