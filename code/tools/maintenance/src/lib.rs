//! The commands and checks of the course's maintainers. No command of a reader or an owner compiles
//! them.

mod api_examples;
pub mod bless;
mod browser;
mod built_pages;
mod commands;
mod coverage;
pub mod generated;
pub mod house_rules;
pub mod labs;
#[cfg(test)]
mod layout;
mod marks;
mod misfits;
pub mod mutants;
#[cfg(test)]
mod owner;
mod performance;
mod pseudocode;
mod registry;
pub mod stale;
pub mod stamps;
pub mod tables;
pub mod tiers;
#[cfg(test)]
mod typed;
pub mod variants;
