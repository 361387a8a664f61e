//! `cargo book`, as users start it.

mod commands;
mod plain_cargo;
mod replaced;
