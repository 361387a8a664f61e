//! Keeps a student's nodes apart from their grader, for the marks of a class.
//!
//! `cargo book grade` compiles two programs. The *judge* is the usual grader with [`judge::Remote`] in the place of the
//! student's layer, so it contains none of the student's code. Each of its workers starts the other program, the *guest*,
//! which only runs handlers ([`guest::serve`]). The simulator and the checks stay in the judge, so whatever a guest
//! replies is no more than something that a node has done.
//!
//! States, packets, timers and changes have the student's types, and stay in the guest. The judge knows them by numbers.

pub mod guest;
mod hashing;
pub mod judge;
mod protocol;
