//! The commands of a project in Rust: `cargo test` and `cargo run`.

mod failed;
pub(crate) mod grade;
mod hints;
pub(crate) mod live;
pub(crate) mod own_build;
pub(crate) mod own_tests;
pub(crate) mod program;
mod stale;
mod stored;
