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
    let run = Practice::of(&Lamport::new());
    if notebook::full() {
        println!();
        run.print(u64::to_string);
    }
    notebook::conclude(&conclusion(&run));
    run.draw(file)
}

/// States the rule that the answer asserts, with a counterexample to its converse.
fn conclusion(run: &Practice<u64>) -> String {
    let is_less = |a: usize, b: usize| run.stamps.times[a] < run.stamps.times[b];
    let rule = "Whenever a -> b, the timestamp of a is less than that of b.";
    match run.pairs().find(|&(a, b)| is_less(a, b) && !run.before.holds(a, b)) {
        Some((a, b)) => format!(
            "{rule} The converse is false: \"{}\" has a smaller timestamp than \"{}\", but the two events are concurrent.",
            run.names[a], run.names[b]
        ),
        None => rule.to_string(),
    }
}
