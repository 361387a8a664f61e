//! The command `cargo book exercise 12`: the vector timestamps of the run of exercise 10.
//! The answer that the page shows is `answers/ex12_vector_timestamps.rs`.

use distsys::clock::{Vector, VectorTime};
use notebook::stamps::Practice;
use std::process::ExitCode;

pub(crate) fn main() -> ExitCode {
    let file = match notebook::stamps::options("Exercise 12: the vector timestamps of a run.") {
        Ok(file) => file,
        Err(status) => return status,
    };
    println!("Vector timestamps, with entries for A, B, C and D\n");
    let run = Practice::of(&Vector::new(4));
    run.print(VectorTime::to_string);
    let is_less = |a: usize, b: usize| run.stamps.times[a] < run.stamps.times[b];
    notebook::conclude(if run.pairs().all(|(a, b)| is_less(a, b) == run.before.holds(a, b)) {
        "For all events a and b of this run, the vector of a is less than that of b if and only if a -> b."
    } else {
        "The order of the vectors differs from happens-before, so the clock has a bug."
    });
    run.draw(file)
}
