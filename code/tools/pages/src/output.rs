//! Answers mdBook ([`preprocess`]), and writes the files that the pages load.

pub mod cards;
pub mod chapters;
mod dead_links;
pub mod exercise;
pub mod exercise_index;
#[cfg(test)]
mod hiding_tests;
mod left_out;
mod notice;
pub mod preprocess;
mod previews;
mod prose;
pub mod pyodide;
mod refusals;
pub mod settings;
pub mod stage;
pub mod theme;
mod turns;
