//! The command `cargo book exercise 13`: conclusions from the timestamps of exercises 10 and 12 about pairs of events.
//! The answer that the page shows is `main.rs`.

#[path = "main.rs"]
mod answer;

use distsys::clock::{Lamport, Vector, VectorTime};
use notebook::stamps::Practice;
use std::process::ExitCode;

pub(crate) fn main() -> ExitCode {
    let about = "Exercise 13: what Lamport and vector timestamps tell us about pairs of events.";
    let file = match notebook::stamps::options(about) {
        Ok(file) => file,
        Err(status) => return status,
    };
    let numbers = Practice::of(&Lamport::new());
    let vectors = Practice::of(&Vector::new(4));
    answer::main();
    println!();
    print_counts(&numbers, &vectors);
    vectors.draw(file)
}

/// How much of all pairs each kind of timestamp decides.
fn print_counts(numbers: &Practice<u64>, vectors: &Practice<VectorTime>) {
    let n = numbers.names.len();
    let pairs: Vec<_> = (0..n).flat_map(|a| (0..a).map(move |b| (a, b))).collect();
    let before = &numbers.before;
    let ordered = |&&(a, b): &&(usize, usize)| before.holds(a, b) || before.holds(b, a);
    let causal = pairs.iter().filter(ordered).count();
    let same = |&&(a, b): &&(usize, usize)| numbers.stamps.times[a] == numbers.stamps.times[b];
    let equal = pairs.iter().filter(same).count();
    let comparable = |&&(a, b): &&(usize, usize)| {
        vectors.stamps.times[a].partial_cmp(&vectors.stamps.times[b]).is_some()
    };
    let less = pairs.iter().filter(comparable).count();
    let all = pairs.len();
    println!("All {all} pairs of the {n} events\n");
    println!("  happens-before    {causal:>3} ordered, {:>3} concurrent", all - causal);
    println!("  vectors           {less:>3} ordered, {:>3} incomparable", all - less);
    println!(
        "  Lamport           {:>3} with different timestamps: only one direction is ruled out",
        all - equal
    );
    println!(
        "                        ({causal} of them ordered, {} concurrent)",
        all - equal - causal
    );
    println!("                    {equal:>3} with equal timestamps: certainly concurrent");
    let found =
        if less == causal { format!("all {}", all - less) } else { (all - less).to_string() };
    notebook::conclude(&format!(
        "Vector timestamps identify {found} concurrent pairs. Lamport timestamps identify only the {equal} pairs \
         with equal timestamps, and never prove that one event happened before another."
    ));
}
