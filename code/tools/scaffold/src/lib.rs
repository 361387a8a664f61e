//! `cargo book new`, and what `cargo book grade` needs to know of its projects.

pub mod exercise;
pub mod folders;
mod ladder;
pub mod new;
pub mod projects;
mod reference;
