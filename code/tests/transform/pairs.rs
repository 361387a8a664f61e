//! The transformation of two concurrent operations.

use distsys::node::NodeId;
use distsys::node::names::{A, B};
use distsys::transform::{Operation, transform};

/// Returns all operations of a node on a text with `length` characters.
fn operations(length: usize, node: NodeId, value: char) -> Vec<Operation> {
    let inserts = (0..=length).map(|i| Operation::Insert(i, value, node));
    inserts.chain((0..length).map(Operation::Delete)).chain([Operation::Nothing]).collect()
}

#[test]
fn both_ways_round_two_transformed_operations_give_the_same_text() {
    let mut pairs = 0;
    for length in 0..=6 {
        let text: Vec<char> = "abcdef".chars().take(length).collect();
        for one in operations(length, A, 'x') {
            for other in operations(length, B, 'y') {
                let way = |first: Operation, second: Operation| {
                    let mut text = text.clone();
                    first.apply(&mut text);
                    transform(second, first).apply(&mut text);
                    text
                };
                assert_eq!(way(one, other), way(other, one), "{one:?} and {other:?} on {text:?}");
                pairs += 1;
            }
        }
    }
    assert_eq!(pairs, 560);
}

#[test]
fn the_examples_of_the_lecture_are_transformed_as_there() {
    let (one, other) = (Operation::Insert(2, 'D', B), Operation::Insert(0, 'A', A));
    assert_eq!(transform(one, other), Operation::Insert(3, 'D', B));
    assert_eq!(transform(other, one), other);
}
