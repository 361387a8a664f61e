//! The algorithms and the simulator under their paths in `distsys`.
//!
//! Every topic of `distsys` also compiles the guarantees, the scenarios, the search and the pictures,
//! which no answer calls. They would double the time of a first `cargo run`.

#[allow(unused_imports, reason = "without any topic, there is no algorithm")]
pub use algorithms::*;
pub use contract::*;
#[cfg(feature = "link")]
pub use simulator as sim;
