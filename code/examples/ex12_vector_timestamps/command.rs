//! The command `cargo book exercise 12`: the vector timestamps of the run of exercise 10.
//! The answer that the page shows is `main.rs`.

#[path = "main.rs"]
mod answer;

use distsys::clock::{Vector, VectorTime};
use notebook::stamps::Practice;
use std::process::ExitCode;

pub(crate) fn main() -> ExitCode {
    let file = match notebook::stamps::options("Exercise 12: the vector timestamps of a run.") {
        Ok(file) => file,
        Err(status) => return status,
    };
    println!("Vector timestamps, with entries for A, B, C and D\n");
    answer::main();
    let run = Practice::of(&Vector::new(4));
    if notebook::full() {
        println!();
        run.print(VectorTime::to_string);
    }
    notebook::conclude(
        "For all events a and b of this run, the vector of a is less than that of b if and only if a -> b.",
    );
    run.draw(file)
}
