//! The command `cargo book exercise 11`: the order that Lamport timestamps give is a causal order.
//! The answer that the page shows is `main.rs`.
//!
//! The proof is on the page. Here all executions of a few events are tried, with the very clocks of
//! section 4.1; and it is shown that each part of the rule is needed.

#[expect(dead_code, reason = "the answer has its own `main`")]
#[path = "main.rs"]
mod answer;

use distsys::clock::Lamport;
use distsys::clock::logical::{Timestamps, stamp};
use distsys::layer::Layer;
use distsys::service::FairLossLink;
use distsys::spec::causality::Relation;
use notebook::scope::{Claims, Scope, Small};
use std::process::ExitCode;
use zoo::broken;

pub(crate) fn main() -> ExitCode {
    // The original stands in for a variant that is left out, and would lead to a false conclusion.
    let variants = ["lamport-no-increment", "lamport-increment-first", "lamport-no-maximum"];
    if let Some(why) = variants.iter().find_map(|name| zoo::Mutant::named(name).ok()?.misfit()) {
        eprintln!("error: this exercise needs the course's own version of the clock: {why}");
        return ExitCode::from(2);
    }
    let scope = match Scope::read("Exercise 11: the Lamport order is a causal order.") {
        Ok(scope) => scope,
        Err(status) => return status,
    };
    let all = scope.drawings();
    let mut claims = Claims::new(all.iter().filter(|it| it.can_happen));
    println!(
        "In the possible drawings, as proved, for the order by timestamp and then by name of the node:"
    );
    claims.claim("a -> b implies L(a) < L(b)", |it| {
        let times = times(Lamport::new(), it);
        it.before.pairs().into_iter().all(|(a, b)| times[a] < times[b])
    });
    claims.claim("it is irreflexive", |it| order(Lamport::new(), it).is_irreflexive());
    claims.claim("it is transitive", |it| order(Lamport::new(), it).is_transitive());
    claims.claim("it is total", |it| order(Lamport::new(), it).is_total());
    claims.claim("it contains happens-before", |it| order(Lamport::new(), it).contains(&it.before));
    mutants(&mut claims);
    let statement =
        "the order by Lamport timestamp and node name is total, and contains happens-before";
    scope.end(&[&claims], statement)
}

fn mutants(claims: &mut Claims) {
    println!(
        "\nFalse versions of the statement, each with the smallest counterexample and its timestamps:"
    );
    claims.mutant("the timestamps alone order all events", number, |it| {
        let times = times(Lamport::new(), it);
        Relation::new(it.events.len(), |a, b| times[a] < times[b]).is_total()
    });
    claims.mutant("the order by name and then by timestamp is causal, too", number, |it| {
        let times = times(Lamport::new(), it);
        let named = |e: usize| (it.events[e].node, times[e]);
        Relation::new(it.events.len(), |a, b| named(a) < named(b)).contains(&it.before)
    });
    claims.mutant("if a comes before b in the order, then a -> b", number, |it| {
        it.before.contains(&order(Lamport::new(), it))
    });
    let note = |it: &Small, e: usize| {
        format!("={}", times(broken::lamport_no_increment::Lamport::new(), it)[e])
    };
    claims.mutant("maximum without increment: L(a) < L(b) for a -> b", note, |it| {
        let times = times(broken::lamport_no_increment::Lamport::new(), it);
        it.before.pairs().into_iter().all(|(a, b)| times[a] < times[b])
    });
    let note = |it: &Small, e: usize| {
        format!("={}", times(broken::lamport_increment_first::Lamport::new(), it)[e])
    };
    claims.mutant("increment before maximum: L(a) < L(b) for a -> b", note, |it| {
        let times = times(broken::lamport_increment_first::Lamport::new(), it);
        it.before.pairs().into_iter().all(|(a, b)| times[a] < times[b])
    });
    let note = |it: &Small, e: usize| {
        format!("={}", times(broken::lamport_no_maximum::Lamport::new(), it)[e])
    };
    claims.mutant("increment without maximum: it contains happens-before", note, |it| {
        order(broken::lamport_no_maximum::Lamport::new(), it).contains(&it.before)
    });
}

/// Returns the timestamp of each event.
fn times<C>(clock: C, it: &Small) -> Vec<u64>
where
    C: Layer<Implements = Timestamps<u64, ()>, Uses = FairLossLink<(u64, ())>>,
{
    stamp(vec![clock; it.nodes as usize], &it.events).unwrap_or_default()
}

/// The order by number, and where numbers are equal, by the name of the node.
fn order<C>(clock: C, it: &Small) -> Relation
where
    C: Layer<Implements = Timestamps<u64, ()>, Uses = FairLossLink<(u64, ())>>,
{
    answer::lamport_order(&it.events, &times(clock, it))
}

/// The number of the event.
fn number(it: &Small, event: usize) -> String {
    format!("={}", times(Lamport::new(), it)[event])
}
