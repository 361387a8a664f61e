//! `cargo book`, as users start it.

mod commands;
mod replaced;
