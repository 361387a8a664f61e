//! Quorums: operations that wait for enough replicas, not for all.
//!
//! The replicas of all three registers follow one rule, in `on_set`, and each file has its own copy of it. Builders write
//! this function in their projects, and stored runs spell the state of each register differently.

pub mod abd;
pub mod abd_multi_writer;
pub mod availability;
pub mod read_write;

pub use abd::Abd;
pub use abd_multi_writer::AbdMultiWriter;
pub use read_write::Quorum;

/// Returns the size of the smallest majority: more than half of the nodes.
pub const fn majority(nodes: usize) -> usize {
    nodes / 2 + 1
}
