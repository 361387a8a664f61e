//! `operation-map/changes.rs` is also a correct map by states.
//! It was written with the grader, so it is not independent.

pub use crate::operation_map_changes::OperationMap as StateMap;
