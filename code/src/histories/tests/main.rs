//! Histories and the checker of linearizability, tested against brute force and with broken
//! registers.
#![allow(clippy::unwrap_used, reason = "what fails here is a failed test")]

mod agreement;
mod broken;
mod brute;
mod limits;
mod pictures;
mod quorum;
mod recorded;
mod register;
mod samples;
