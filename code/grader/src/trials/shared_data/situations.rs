//! Situations of the eventually consistent store.

use crate::trials::Situation;
use crate::trials::director::{Director, Steered};
use distsys::layer::{MILLIS, NodeId, SECONDS};
use distsys::node::names::{A, B, C};
use distsys::sim::What;
use distsys::sim::printed::{Printed, satisfies};
use distsys::sim::trace::Text;
use templates::Runs;

pub(super) const ALL: &[Situation] = &[
    situation("a node misses a removal, and stays away for long", Runs::Cut, 3, long_absence),
    situation("a node restarts just after a write, and no read follows", Runs::Crashes, 24, unread),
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

fn cut_off(d: &mut Director, node: NodeId) {
    d.connect(|from, to| from != node && to != node);
}

/// Lets a node set a key, and waits until the other nodes have had time to learn of it.
fn spread(d: &mut Director, node: NodeId, key: char) -> Steered {
    set(d, node, key)?;
    d.wait(5 * SECONDS)
}

/// Finds tombstones that expire, and nodes that give up on a peer.
fn long_absence(d: &mut Director) -> Steered {
    let (writer, away) = [(A, C), (C, A), (B, B)][d.seed() as usize % 3];
    spread(d, writer, 'a')?;
    cut_off(d, away);
    remove(d, writer, 'a')?;
    set(d, away, 'b')?;
    d.wait(100 * SECONDS)?;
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
