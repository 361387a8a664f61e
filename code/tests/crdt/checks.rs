//! Small systems explored exhaustively, with every order of changes and deliveries.

use distsys::broadcast::Causal;
use distsys::crdt::{Fugue, MultiValueMap, OperationMap, StateMap, Text};
use distsys::layer::{Layer, NodeId};
use distsys::node::names::{A, B};
use distsys::service::{Edit, MapRequest, SharedMap};
use distsys::spec::{shared_map, shared_text};
use model_checker::{Explorable, Explored, Packets};
use model_checks::{direct, editing, ends_with, explore, unfailing};
use tests::golden;

type Map = SharedMap<char, u32>;

/// Returns a system on links that lose nothing, in which each node sets the keys of its word,
/// letter by letter. No two requests set the same number.
fn setting<N: Explorable + Layer<Implements = Map>>(node: N, words: &[&str]) -> Explored<N> {
    let mut system = Explored::new(vec![node; words.len()]);
    system.packets = Packets::Reliable;
    system.recovery = false;
    for (node, word) in (0..).map(NodeId).zip(words) {
        for (i, key) in (0..).zip(word.chars()) {
            system = system.asking(node, MapRequest::Set { key, value: 10 * node.0 + i });
        }
    }
    system.always("no creation", |_, now| shared_map::no_creation(&now.seen).is_ok())
}

fn converging<N: Explorable + Layer<Implements = Map>>(system: Explored<N>) -> Explored<N> {
    system
        .always("convergence", |all, now| ends_with(all, now, shared_map::convergence))
        .always("overwritten", |all, now| ends_with(all, now, shared_map::overwritten))
}

#[test]
fn the_map_by_operations_converges_in_every_order() {
    let node = |n| OperationMap::new().over(unfailing(n));
    let sizes = [
        explore(converging(setting(node(2), &["xx", "x"]))),
        explore(converging(setting(node(2), &["xy", "yx"]))),
        explore(converging(setting(node(3), &["x", "x", "x"]))),
    ];
    golden::pin(sizes, [137, 1_851, 31_942]);
}

#[test]
fn the_map_by_states_converges_in_every_order() {
    let node = |n| StateMap::new().over(direct(n));
    let sizes = [
        explore(converging(setting(node(2), &["xx", "x"]))),
        explore(converging(setting(node(2), &["xy", "yx"]))),
        explore(converging(setting(node(3), &["x", "x", "x"]))),
    ];
    golden::pin(sizes, [85, 820, 5_538]);
}

#[test]
fn the_multi_value_map_keeps_all_concurrent_values_in_every_order() {
    let node = |n| MultiValueMap::new().over(Causal::new(n).over(unfailing(n)));
    let kept = |system: Explored<_>| {
        converging(system).always("kept", |all, now| ends_with(all, now, shared_map::all_kept))
    };
    let sizes = [
        explore(kept(setting(node(2), &["xx", "x"]))),
        explore(converging(setting(node(2), &["xy", "yx"]))),
        explore(converging(setting(node(3), &["x", "x", "x"]))),
    ];
    golden::pin(sizes, [111, 1_067, 30_670]);
}

/// Returns three edits for each node: two letters inserted at the same place, and a delete.
fn edits() -> Vec<(NodeId, Edit)> {
    let of = |node, [x, y]: [char; 2]| {
        let insert = |value| (node, Edit::Insert { index: 0, value });
        [insert(x), insert(y), (node, Edit::Delete { index: 1 })]
    };
    [of(A, ['a', 'b']), of(B, ['c', 'd'])].concat()
}

#[test]
#[ignore = "slow"]
fn texts_and_sequences_converge_in_every_order() {
    // A hundred thousand states each.
    let text = Text::new().over(Causal::new(2).over(unfailing(2)));
    let sequence = Fugue::new().over(Causal::new(2).over(unfailing(2)));
    let sizes = [
        explore(
            editing(text, &edits())
                .always("one order", |_, now| shared_text::one_order(&now.seen).is_ok()),
        ),
        explore(
            editing(sequence, &edits())
                .always("one order", |_, now| shared_text::one_order(&now.seen).is_ok()),
        ),
    ];
    golden::pin(sizes, [101_569, 101_569]);
}
