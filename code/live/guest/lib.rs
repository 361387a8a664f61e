//! The reader's side of the boundary to the judge of a published page, which `../judge/README.md` explains.
//!
//! The Rust Playground compiles these files at every *Run*, without optimisation. So they use few generic functions.

pub mod forms;
pub mod held;
pub mod host;
pub mod node;
pub mod operation;

// In a reader's program, these take the place of two modules of the contract. Here they are only checked.
#[allow(dead_code, unreachable_pub, reason = "the contract calls them")]
mod stand_ins {
    mod choices;
    mod lines;
}
extern crate self as program;
use {crate as guest, distsys::layer};
