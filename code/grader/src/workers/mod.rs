//! The players that carry out tasks: in this process, or in worker processes with limits.

pub(crate) mod execute;
pub(crate) mod large;
pub(crate) mod player;
pub(crate) mod pool;
pub(crate) mod tasks;
