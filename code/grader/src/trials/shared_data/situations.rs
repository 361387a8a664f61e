//! Situations of the eventually consistent store.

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
];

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
