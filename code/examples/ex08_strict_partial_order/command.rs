//! The command `cargo book exercise 8`: happens-before is a strict partial order.
//!
//! It prints the answer, which looks at two executions, and then tries the page's proof on all
//! drawings of a few events. In some of these, a message arrives before it is sent.

#[path = "main.rs"]
mod answer;

use distsys::spec::causality::{Relation, directly_before};
use notebook::scope::{Claims, Scope, plain};
use std::process::ExitCode;

pub(crate) fn main() -> ExitCode {
    let scope = match Scope::read("Exercise 8: happens-before is a strict partial order.") {
        Ok(scope) => scope,
        Err(status) => return status,
    };
    answer::main();
    println!();
    let all = scope.drawings();

    println!("In the possible drawings, as proved:");
    let mut possible = Claims::new(all.iter().filter(|it| it.can_happen));
    possible.claim("nothing happens before itself", |it| it.before.is_irreflexive());
    possible.claim("a -> b and b -> c imply a -> c", |it| it.before.is_transitive());
    possible.claim("a -> b excludes b -> a", |it| it.before.is_asymmetric());

    println!(
        "\nIn the impossible drawings, in which a cycle of messages makes one arrive before it is sent:"
    );
    let mut impossible = Claims::new(all.iter().filter(|it| !it.can_happen));
    impossible.claim("something happens before itself", |it| !it.before.is_irreflexive());
    impossible.claim("a -> b and b -> c imply a -> c", |it| it.before.is_transitive());

    println!("\nFalse versions of the statement, each with the smallest counterexample:");
    let mut drawn = Claims::new(&all);
    drawn.mutant("it is irreflexive even if messages may travel back in time", plain, |it| {
        it.before.is_irreflexive()
    });
    possible.mutant("it is transitive even without rule 3", plain, |it| {
        directly_before(&it.events).is_transitive()
    });
    possible.mutant("it is total: of two events, one happens before the other", plain, |it| {
        it.before.is_total()
    });
    possible.mutant(
        "it stays irreflexive if \"earlier\" in rule 1 means \"not later\"",
        plain,
        |it| {
            Relation::new(it.events.len(), |a, b| a == b || it.before.holds(a, b)).is_irreflexive()
        },
    );
    let statement = "happens-before is irreflexive and transitive, so it is a strict partial order";
    scope.end(&[&possible, &impossible, &drawn], statement)
}
