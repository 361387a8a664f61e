//! The command `cargo book exercise 10`: the Lamport timestamps of a run of four nodes and nine messages.
//! The answer that the page shows is `main.rs`.

#[path = "main.rs"]
mod answer;

use distsys::clock::Lamport;
use notebook::stamps::Practice;
use std::process::ExitCode;

pub(crate) fn main() -> ExitCode {
    let file = match notebook::stamps::options("Exercise 10: the Lamport timestamps of a run.") {
        Ok(file) => file,
        Err(status) => return status,
    };
    println!("Lamport timestamps\n");
    answer::main();
    notebook::conclude(
        "Whenever a -> b, the timestamp of a is less than that of b. The converse is false, because concurrent events \
         can have different timestamps too.",
    );
    Practice::of(&Lamport::new()).draw(file)
}
