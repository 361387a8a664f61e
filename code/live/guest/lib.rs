//! The reader's side of the boundary to the judge of a published page, which `../judge/README.md` explains.
//!
//! The Rust Playground compiles these files at every *Run*, without optimisation. So they use few generic functions.

pub mod described;
pub mod forms;
pub mod held;
pub mod host;
pub mod node;
pub mod operation;

// In a reader's program, these take the place of modules of the library. Here they are only checked.
#[allow(dead_code, unreachable_pub, reason = "the library calls them")]
mod stand_ins {
    mod contract {
        mod choices;
        mod lines;
    }
    mod description {
        mod algorithm;
        mod labelled;
        mod quick;
    }
}
extern crate self as program;
use {crate as guest, distsys::layer};
