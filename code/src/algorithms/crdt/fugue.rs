//! # Sequence CRDT (Fugue)
//!
//! **Implements** [`SharedText`]. **Uses** [`CausalBroadcast`].
//!
//! **Model**: asynchronous, crash-stop; any number of crashes. The broadcast must deliver a node's
//! own messages at once, so that each change sees the one before.
//!
//! **Guarantees**: convergence (`shared_text::convergence`): in the end, all correct nodes
//! show the same text; own edits (`shared_text::own_edits`): an edit does what its user asked
//! for, at the node of this user; nothing lost (`shared_text::nothing_lost`): a character
//! that was inserted and not deleted is there, and a deleted one is not; one order
//! (`shared_text::one_order`): two characters never change places. Unlike with
//! [positions](super::text), two words that are typed at the same place and time stay whole.
//!
//! **How it works**: the characters form a tree. A character hangs to the right of the one
//! that it was typed after. If another one already hangs there, it hangs to the left of the
//! one that it was typed before. The text is the tree, read from left to right. Characters on
//! the same side of the same parent are in the order of their names. A deleted character
//! stays as a tombstone, because others may hang on it.
//!
//! **Source**: beyond the notes; Weidner and Kleppmann 2023, *The Art of the Fugue*.
//!
//! **Departures**: from the paper, none. [`Indexed`](super::Indexed) does the same with an
//! index, for long texts.

/*
ANCHOR: pseudocode
initially
    elements ← a tree with only a root, the beginning of the text
    inserted ← 0

on request to insert value at index
    before ← the visible character at index − 1, or the root if index = 0
    broadcast hang(before, value) by causal broadcast

on request to delete the character at index
    broadcast Delete(the id of that character) by causal broadcast

function hang(before, value)
    id ← (me, inserted)
    inserted ← inserted + 1
    if before has no right child
        return Insert(id, before, Right, value)
    parent ← the element that follows before in order()
    return Insert(id, parent, Left, value)

on delivering Insert(id, parent, side, value) by causal broadcast
    add (id, value) to elements, as a child on that side of parent

on delivering Delete(id) by causal broadcast
    elements[id].value ← none     -- a tombstone

function order()                  -- the text, including its tombstones
    return the elements, each after its left subtrees and before its
        right subtrees, with siblings on one side sorted by id
ANCHOR_END: pseudocode
*/

use crate::layer::*;
use crate::service::{CausalBroadcast, Deliver, Edit, SharedText, Shows};
use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, BTreeSet};

/// The name of a character: the node that inserted it, and the number of this insertion.
pub type Id = (NodeId, u64);

/// The side of another character on which a character hangs.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum Side {
    /// The character comes before its parent.
    Left,
    /// The character comes after its parent.
    Right,
}

/// A change of the text, as it is broadcast.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum TreeChange {
    /// A character is inserted. It hangs on its parent, or on the beginning of the text.
    Insert {
        /// The name of the new character.
        id: Id,
        /// The character that it hangs on, if any.
        parent: Option<Id>,
        /// The side of the parent.
        side: Side,
        /// The character.
        value: char,
    },
    /// A character is deleted.
    Delete {
        /// The name of the character.
        id: Id,
    },
}

/// A character, with the characters that hang on it.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
struct Element {
    /// `None` for a deleted character, and for the beginning of the text.
    value: Option<char>,
    left: BTreeSet<Id>,
    right: BTreeSet<Id>,
}

/// A sequence CRDT that remembers after which character each character was typed.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Fugue {
    /// All characters ever inserted, and the beginning of the text, whose name is `None`.
    elements: BTreeMap<Option<Id>, Element>,
    /// How many characters this node has inserted.
    inserted: u64,
}

impl Fugue {
    /// Makes an empty text.
    #[expect(clippy::new_without_default, reason = "layers are built with `new`")]
    pub fn new() -> Self {
        Fugue { elements: BTreeMap::from([(None, Element::default())]), inserted: 0 }
    }
    /// Returns the text.
    pub fn text(&self) -> String {
        self.order().iter().filter_map(|id| self.elements[id].value).collect()
    }
}

impl Layer for Fugue {
    type Implements = SharedText;
    type Uses = CausalBroadcast<TreeChange>;
    type Timer = NoTimer;
    type Stable = ();
    const MODEL: Model = Model::any_links(Nodes::CrashStop, Timing::Asynchronous);

    /// Broadcasts an edit of this node's user.
    fn on_request(&mut self, edit: Edit, ctx: &mut Context<Self>) {
        if let Some(change) = self.change(edit, ctx.me) {
            ctx.broadcast(change);
        }
    }

    /// The broadcast delivers a change of any node, including this one.
    fn on_receive(&mut self, Deliver { msg, .. }: Deliver<TreeChange>, ctx: &mut Context<Self>) {
        self.apply(msg);
        ctx.indicate(Shows { text: self.text() });
    }

    /// Crash-stop: a node that recovers is a new node.
    fn on_recovery(fresh: Self, (): (), _: &mut Context<Self>) -> Self {
        fresh
    }
}

impl Fugue {
    // ANCHOR: change
    /// Translates an edit at an index into a change that uses names, if the index exists.
    pub fn change(&mut self, edit: Edit, me: NodeId) -> Option<TreeChange> {
        let order = self.order();
        match edit {
            // ANCHOR: beside on request to insert
            Edit::Insert { index, value } => {
                // The root is at place 0.
                let before = if index == 0 { 0 } else { self.place(&order, index - 1)? };
                Some(self.hang(&order, before, value, me))
            }

            // ANCHOR: beside on request to delete
            Edit::Delete { index } => {
                let place = self.place(&order, index)?;
                let id = order[place]?;
                Some(TreeChange::Delete { id })
            }
        }
    }

    // ANCHOR: beside function hang
    /// Inserts a character after the one at the place `before`.
    fn hang(&mut self, order: &[Option<Id>], before: usize, value: char, me: NodeId) -> TreeChange {
        let id = (me, self.inserted);
        self.inserted += 1;
        if self.elements[&order[before]].right.is_empty() {
            return TreeChange::Insert { id, parent: order[before], side: Side::Right, value };
        }
        TreeChange::Insert { id, parent: order[before + 1], side: Side::Left, value }
    }
    // ANCHOR_END: change

    // ANCHOR: apply
    /// Applies a change that this node or another one has made.
    pub fn apply(&mut self, change: TreeChange) {
        match change {
            // ANCHOR: beside on delivering Insert
            TreeChange::Insert { id, parent, side, value } => {
                let parent = self.elements.entry(parent).or_default();
                match side {
                    Side::Left => parent.left.insert(id),
                    Side::Right => parent.right.insert(id),
                };
                let inserted = Element { value: Some(value), ..Element::default() };
                self.elements.insert(Some(id), inserted);
            }
            // ANCHOR: beside on delivering Delete
            TreeChange::Delete { id } => {
                self.elements.entry(Some(id)).and_modify(|element| element.value = None);
            }
        }
    }
    // ANCHOR_END: apply

    /// Returns the place in `order` of the visible character at `index`.
    fn place(&self, order: &[Option<Id>], index: u64) -> Option<usize> {
        let index = usize::try_from(index).ok()?;
        let is_visible = |&place: &usize| self.elements[&order[place]].value.is_some();
        (0..order.len()).filter(is_visible).nth(index)
    }

    // ANCHOR: order
    // ANCHOR: beside function order
    /// Returns the names of all characters in order, by reading the tree from left to right.
    fn order(&self) -> Vec<Option<Id>> {
        let mut order = Vec::new();
        // The characters still to be read, the next one last; `true` if its left side is done.
        let mut ahead = vec![(None, false)];
        while let Some((id, opened)) = ahead.pop() {
            if opened {
                order.push(id);
                continue;
            }
            let Some(element) = self.elements.get(&id) else { continue };
            ahead.extend(element.right.iter().rev().map(|&id| (Some(id), false)));
            ahead.push((id, true));
            ahead.extend(element.left.iter().rev().map(|&id| (Some(id), false)));
        }
        order
    }
    // ANCHOR_END: order
}
