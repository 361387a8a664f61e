//! The pictures on the page about building algorithms: a builder's nodes and the worked ones in the same run, as the page
//! of a project compares them.

#![allow(clippy::unwrap_used, reason = "a test that cannot go on has failed")]

#[expect(dead_code, reason = "only the nodes of this program are needed")]
#[path = "../src/bin/unbuffered_link.rs"]
mod unbuffered;

use distsys::draw::{Style, figure};
use distsys::layer::names::{A, B};
use distsys::layer::{Layer, MILLIS};
use distsys::link::{Direct, Fifo};
use distsys::service::{FifoLink, SendTo};
use distsys::sim::{Fate, Network, Node, PacketId, Script, Text, Trace, What, World};
use support::golden;
use unbuffered::Unbuffered;

/// A sends three messages to B, and the second of them takes longer than the others.
fn with_a_late_message(node: impl Node<Implements = FifoLink<String>>) -> Trace<Text> {
    let late = PacketId { from: A, to: B, ordinal: 2, copy: 0 };
    let fates = [(late, Fate::After(vec![25 * MILLIS]))].into();
    let script = Script { fates, ..Script::default() };
    let mut world = World::new(0, vec![node; 2]).with_network(Network::calm()).with_script(script);
    for (at, msg) in [(0, "m1"), (4, "m2"), (8, "m3")] {
        world.request_at(at * MILLIS, A, SendTo { to: B, msg: msg.to_string() });
    }
    world.run().unwrap();
    world.trace().text()
}

/// Draws the run without the requests, so that it is readable on a phone.
fn draw(name: &str, caption: &str, trace: &Trace<Text>) {
    let is_shown = |index: &usize| !matches!(trace.records[*index].what, What::Request { .. });
    let only = (0..trace.records.len()).filter(is_shown).collect();
    golden::check(name, &figure(name, caption, trace, &Style { only, ..Style::default() }));
}

#[test]
fn the_worked_solution_buffers_what_an_unbuffered_link_delivers() {
    let mine = with_a_late_message(Unbuffered::new().over(Direct::new()));
    let worked = with_a_late_message(Fifo::new(2).over(Direct::new()));
    draw("your-code.html", "With your code, B delivers m3 before m2, which arrives late.", &mine);
    let caption = "With the worked solution, B buffers m3 until m2 arrives.";
    draw("your-code-worked.html", caption, &worked);
}
