//! The templates that builders fill in, as `cargo book new` creates them.

// Much of a template's code is unused until the builder fills it in.
#![allow(
    missing_docs,
    unreachable_pub,
    unused,
    clippy::all,
    clippy::pedantic,
    reason = "it is to be filled in"
)]

include!(concat!(env!("OUT_DIR"), "/all.rs"));
