//! What the pages need to know of each other: the facts of each, joined in the [`outline`].

pub mod exercises;
pub(crate) mod facts;
pub mod glossary;
pub mod imported;
pub(crate) mod opening;
pub mod originals;
pub mod outline;
pub mod placements;
pub mod public;
pub(crate) mod questions;
pub mod small_zoo;
pub mod sources;
pub(crate) mod withheld;
pub mod zoo;
