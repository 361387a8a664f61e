//! The command `cargo book exercise 9`: of two events, one happened before the other, or they are concurrent; never two
//! of these at once.
//! The answer that the page shows is `main.rs`.
//!
//! The proof is on the page. Here all executions of a few events are tried; and some statements that
//! are easily mixed up with it are refuted.

#[expect(dead_code, reason = "the answer has its own `main`")]
#[path = "main.rs"]
mod answer;

use distsys::spec::causality::{Relation, directly_before};
use notebook::scope::{Claims, Scope, Small, plain};
use std::process::ExitCode;

pub(crate) fn main() -> ExitCode {
    let scope = match Scope::read("Exercise 9: before, after, or concurrent.") {
        Ok(scope) => scope,
        Err(status) => return status,
    };
    let all = scope.drawings();
    let mut claims = Claims::new(all.iter().filter(|it| it.can_happen));
    println!("In the possible drawings, as proved:");
    claims.claim("exactly one of a -> b, b -> a and a || b holds", |it| {
        pairs(it).all(|(a, b)| answer::cases(&it.before, a, b).len() == 1)
    });
    claims.claim("a || b if and only if b || a", |it| {
        let concurrent = it.before.concurrent();
        pairs(it).all(|(a, b)| concurrent.holds(a, b) == concurrent.holds(b, a))
    });
    claims.claim("concurrent events are at different nodes", |it| {
        let concurrent = it.before.concurrent().pairs();
        concurrent.into_iter().all(|(a, b)| it.events[a].node != it.events[b].node)
    });

    mutants(&mut claims);
    let statement = "any two different events satisfy exactly one of a -> b, b -> a and a || b";
    scope.end(&[&claims], statement)
}

fn mutants(claims: &mut Claims) {
    println!("\nFalse versions of the statement, each with the smallest counterexample:");
    claims.mutant("concurrent is transitive: a || b and b || c imply a || c", plain, |it| {
        is_transitive_between_three(&it.before.concurrent())
    });
    claims.mutant("events at nodes without a message between them are concurrent", plain, |it| {
        let talk = |a: usize, b: usize| {
            let (of_a, of_b) = (it.events[a].node, it.events[b].node);
            it.events.iter().any(|event| {
                let from = event.received.map(|send| it.events[send].node);
                (from, event.node) == (Some(of_a), of_b)
            })
        };
        it.before
            .pairs()
            .into_iter()
            .all(|(a, b)| it.events[a].node == it.events[b].node || talk(a, b))
    });
    claims.mutant("a || b if neither rule 1 nor rule 2 relates a and b", plain, |it| {
        directly_before(&it.events).concurrent() == it.before.concurrent()
    });
}

/// Every two different events.
fn pairs(it: &Small) -> impl Iterator<Item = (usize, usize)> {
    let n = it.events.len();
    (0..n).flat_map(move |a| (0..n).filter(move |&b| a != b).map(move |b| (a, b)))
}

/// Whether it holds from `a` to `c` wherever it holds from `a` to `b` and from `b` to `c`, for three
/// different events.
fn is_transitive_between_three(relation: &Relation) -> bool {
    let steps = relation.pairs();
    let chain = |&(a, b): &(usize, usize)| {
        (0..relation.size()).any(|c| c != a && relation.holds(b, c) && !relation.holds(a, c))
    };
    !steps.iter().any(chain)
}
