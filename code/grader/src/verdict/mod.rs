//! Judges a solution by its trials. A [`Player`](task::Player) runs the nodes, so nothing here depends on where they run.

pub(crate) mod charges;
pub(crate) mod earliest;
pub(crate) mod judge;
pub(crate) mod known;
mod searches;
pub(crate) mod task;
