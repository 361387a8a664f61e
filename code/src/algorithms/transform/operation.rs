//! Edits for operational transformation, and the function that transforms one past another.

/*
ANCHOR: pseudocode
-- An edit is Insert(index, value, node), Delete(index) or Nothing.
function transform(op1, op2)
    if op1 or op2 is Nothing
        return op1
    (i, j) ← (op1.index, op2.index)
    if op2 is an Insert
        if j < i, or j = i and (op1 is a Delete or op2.node < op1.node)
            return op1 with index i + 1
    else if j < i
        return op1 with index i − 1
    else if j = i and op1 is a Delete
        return Nothing            -- both delete the same character
    return op1
ANCHOR_END: pseudocode
*/

use crate::node::NodeId;
use serde::{Deserialize, Serialize};

/// An edit of a text. Places are counted from 0.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum Operation {
    /// Insert a character at this index. The node is the author.
    Insert(usize, char, NodeId),
    /// Delete the character at this index.
    Delete(usize),
    /// Change nothing, because another node has already deleted the character.
    Nothing,
}

impl Operation {
    /// Applies the edit to the text. An edit at a place that does not exist changes nothing.
    pub fn apply(self, text: &mut Vec<char>) {
        match self {
            Operation::Insert(index, value, _) if index <= text.len() => text.insert(index, value),
            Operation::Delete(index) if index < text.len() => _ = text.remove(index),
            _ => {}
        }
    }
}

// ANCHOR: transform
// ANCHOR: beside function transform
/// Adjusts `op1` so that, applied after `op2`, it still has its intended effect.
pub fn transform(op1: Operation, op2: Operation) -> Operation {
    use Operation::{Delete, Insert, Nothing};
    match (op1, op2) {
        // `op2` inserts before it: move right. At the same place, the names of the nodes decide.
        (Insert(i, value, node), Insert(j, _, other)) if (j, other) < (i, node) => {
            Insert(i + 1, value, node)
        }
        (Delete(i), Insert(j, ..)) if j <= i => Delete(i + 1),
        // `op2` deletes before it: move left.
        (Insert(i, value, node), Delete(j)) if j < i => Insert(i - 1, value, node),
        (Delete(i), Delete(j)) if j < i => Delete(i - 1),
        // Both delete the same character, so nothing is left to do.
        (Delete(i), Delete(j)) if j == i => Nothing,
        _ => op1,
    }
}
// ANCHOR_END: transform
