//! Turns a state that has been played into pictures, verdicts and files.

mod board;
pub(crate) mod page;
mod picture;
mod records;
mod saved;
pub mod stage;
mod verdicts;
pub mod view;
