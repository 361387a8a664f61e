//! Search for runs that break a guarantee, and shrinking of these runs.
//!
//! [`Search`] combines all methods. Each can also be used alone. No small change of a calm run, such as a lost packet, breaks the FIFO link:
//!
//! ```
//! use distsys::scenarios::links;
//! use distsys::search::Systematic;
//!
//! let fifo = links::scenarios().into_iter().find(|it| it.name == "fifo-link").unwrap();
//! let mut tried = 0;
//! for variation in Systematic::of(&fifo, 1).at_most(20).of_run(&fifo, &fifo.scenes()[0]) {
//!     assert!(variation.unwrap().run.verdict(&fifo).unwrap().blamed().is_none());
//!     tried += 1;
//! }
//! assert!(tried > 1);
//! ```

#![cfg_attr(no_sources, doc(html_no_source))]

mod fingerprint;
mod generator;
mod guided;
#[cfg(feature = "par")]
mod par;
mod plan;
mod rng;
mod rounds;
mod scaled;
mod smallest;
mod sweep;
mod systematic;
mod tally;
mod trial;

pub use generator::{
    Generator, adversarial_workload, drawn_run, drawn_workload, with_drawn_faults,
};
pub use guided::{Guided, Tried};
#[cfg(feature = "par")]
pub use par::search_in_parallel;
#[doc(hidden)]
pub use plan::Find;
pub use plan::{Budget, Method, Search, short_runs};
pub use rounds::Rounds;
#[doc(hidden)]
pub use scaled::{LARGE, MODERATE, Rule};
pub use smallest::{Smallest, shrink, shrink_beside, smaller_verdict};
pub use sweep::Sweep;
pub use systematic::{RunChange, Systematic, Variation, Variations, crash_points};
pub use tally::Tally;
pub use trial::{assert_guarantees, first_violation};
