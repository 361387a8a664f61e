//! Correct solutions of the templates that differ from the notebook's. Each file says how. The
//! tests check that the grader accepts them.

#![allow(missing_docs, reason = "they are written like a builder's code")]

pub mod abd_by_exchange;
pub mod abd_in_rounds;
pub mod commit_by_asking;
pub mod commit_in_line;
pub mod commit_without_coordinator;
pub mod map_by_changes;
pub mod map_by_history;
pub mod raft_by_other_messages;
pub mod store_by_copies;
pub mod store_by_logs;
pub mod store_by_outbox;
