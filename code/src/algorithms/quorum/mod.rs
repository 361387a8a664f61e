//! Quorums: operations that wait for enough replicas, not for all.
//!
//! The three registers share one replica. Each has its own types of packets and of stable storage, because stored runs
//! and programs depend on their spelling.

pub mod abd;
pub mod abd_multi_writer;
pub mod availability;
pub mod read_write;
pub mod replica;

pub use abd::Abd;
pub use abd_multi_writer::AbdMultiWriter;
pub use read_write::Quorum;

/// Returns the size of the smallest majority: more than half of the nodes.
pub const fn majority(nodes: usize) -> usize {
    nodes / 2 + 1
}
