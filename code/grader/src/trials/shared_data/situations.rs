//! Situations of the eventually consistent store.

use super::workloads::{ONE_VALUE, letter};
use crate::trials::Situation;
use crate::trials::director::{Director, Steered};
use distsys::layer::{MILLIS, NodeId, SECONDS};
use distsys::node::names::{A, B, C};
use distsys::sim::printed::{Printed, satisfies};
use distsys::sim::trace::Text;
use distsys::sim::{Fault, What};
use templates::Runs;

pub(super) const ALL: &[Situation] = &[
    situation("a node restarts just after a write, and no read follows", Runs::Crashes, 24, unread),
    situation(
        "two nodes write in turn after one whose clock is ahead",
        Runs::Lossy,
        6,
        after_a_fast_clock,
    ),
    Situation {
        parameters: EQUAL_WRITES,
        ..situation(
            "a node misses the writes of one value under two keys",
            Runs::Lossy,
            PAIRS,
            equal_writes_missed,
        )
    },
    Situation {
        parameters: EQUAL_WRITES,
        ..situation(
            "two nodes have one value under different keys, and its writer is gone",
            Runs::Crashes,
            PAIRS,
            equal_writes_divided,
        )
    },
];

/// The number of pairs of keys that get equal values. Only keys that a solution hashes together can hide each other, and
/// the grader does not know which these are.
const PAIRS: u64 = 16;
const EQUAL_WRITES: &[(&str, u64)] = &[("steered", ONE_VALUE), ("spread", PAIRS + 1)];

const fn situation(
    name: &'static str,
    class: Runs,
    runs: u64,
    script: fn(&mut Director) -> Steered,
) -> Situation {
    Situation { name, unless: "", class, runs, parameters: &[("steered", 1)], script }
}

fn ask(d: &mut Director, node: NodeId, test: impl Fn(&Printed) -> bool) -> Steered {
    d.ask_for(|asked, text| asked == node && satisfies(text, &test))
}

/// Returns whether a request sets the key to a value of this variant: `Some`, or `None` for a removal.
fn sets(request: &Printed, key: char, variant: &str) -> bool {
    request.name() == "Set"
        && request.field("key").and_then(Printed::string) == Some(key.to_string())
        && request.field("value").is_some_and(|value| value.name() == variant)
}

fn set(d: &mut Director, node: NodeId, key: char) -> Steered {
    ask(d, node, |it| sets(it, key, "Some"))?;
    d.wait(MILLIS)
}

fn remove(d: &mut Director, node: NodeId, key: char) -> Steered {
    ask(d, node, |it| sets(it, key, "None"))?;
    d.wait(MILLIS)
}

/// Lets a node set a key, and waits until the other nodes have had time to learn of it.
fn spread(d: &mut Director, node: NodeId, key: char) -> Steered {
    set(d, node, key)?;
    d.wait(5 * SECONDS)
}

/// Finds timestamps that follow only a part of those that their node has seen. The others' times of day stay behind the
/// first write, so they can order their writes only by counting.
fn after_a_fast_clock(d: &mut Director) -> Steered {
    let [fast, second, third] =
        [[A, B, C], [A, C, B], [B, A, C], [B, C, A], [C, A, B], [C, B, A]][d.seed() as usize % 6];
    d.fault(Fault::Step(fast, 600 * SECONDS as i64));
    d.wait(MILLIS)?;
    spread(d, fast, 'a')?;
    set(d, second, 'a')?;
    spread(d, second, 'a')?;
    set(d, third, 'a')?;
    d.reached();
    Ok(())
}

/// Returns the first key, and another one that the seed chooses.
fn pair_of_keys(d: &Director) -> [char; 2] {
    [letter(0), letter(1 + d.seed() % PAIRS)]
}

/// Finds hashes in which equal records cancel each other, as in an XOR that leaves out the keys.
fn equal_writes_missed(d: &mut Director) -> Steered {
    for key in pair_of_keys(d) {
        set(d, A, key)?;
        d.lose(|packet| packet.from == A);
    }
    d.reached();
    Ok(())
}

/// Finds hashes that cover the records but not their keys. The writer has both records, so it would repair the others.
fn equal_writes_divided(d: &mut Director) -> Steered {
    for (key, receiver) in pair_of_keys(d).into_iter().zip([B, C]) {
        let earlier = d.in_flight();
        set(d, A, key)?;
        d.lose(|packet| packet.to != receiver && !earlier.contains(&packet));
    }
    d.kill(A);
    d.reached();
    Ok(())
}

/// Finds work that a node puts off, and forgets in a crash between two handlers. A read would make up for a forgotten
/// indication, so there is none. The writer restarts at once, or B after one of its next packets or stores.
fn unread(d: &mut Director) -> Steered {
    let (moment, variant) = (d.seed() as usize % 8, d.seed() / 8 % 3);
    if variant > 0 {
        spread(d, C, 'a')?;
    }
    let began = d.now();
    let count = |d: &Director, is_meant: fn(&What<Text>) -> bool| {
        let records = d.trace().records.into_iter();
        records.filter(|it| it.at > began && it.node == B && is_meant(&it.what)).count()
    };
    if variant == 2 {
        remove(d, A, 'a')?;
    } else {
        set(d, A, 'a')?;
    }
    d.until(|d| match moment {
        0 => true,
        _ if count(d, |it| matches!(it, What::Deliver { .. })) > 0 => true,
        1 | 2 => count(d, |it| matches!(it, What::Store { .. })) >= moment,
        _ => count(d, |it| matches!(it, What::Receive { .. })) >= moment - 2,
    })?;
    d.restart(if moment == 0 { A } else { B });
    d.reached();
    Ok(())
}
