//! # Text CRDT by operations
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
//! (`shared_text::one_order`): two characters never change places.
//!
//! **How it works**: each character has a position halfway between those of its neighbours,
//! which never changes. If two nodes choose the same position, their names decide which
//! character comes first. Each character that is typed at the end needs one more binary digit,
//! so long texts call for a tree, as in Fugue.
//!
//! **Source**: notes, section 8.1 (A35), slide "Operation-based text CRDT"; for positions
//! with several steps, Weiss, Urso and Molli 2009 (Logoot).
//!
//! **Departures**: two repairs. A node also counts its insertions, so that it uses no
//! identifier again after a deletion. And a position can have several steps: between two
//! characters with equal fractions, the new one goes one step below the first. Elements are
//! looked up in a sorted set, not by removing the smallest again and again.

/*
ANCHOR: pseudocode
initially
    -- pairs (position, value), sorted by position: (number, node)
    chars ← {((0, none), ⊢), ((1, none), ⊣)}

on request to read
    return the values in chars, in order, without the marks ⊢ and ⊣

on request to insert value at index
    before ← the number of chars[index]   -- chars[0] is the mark ⊢
    after ← the number of chars[index + 1]
    position ← ((before + after) / 2, me)
    broadcast Insert(position, value) by causal broadcast

on request to delete the character at index
    broadcast Delete(the position of chars[index + 1]) by causal broadcast

on delivering Insert(position, value) by causal broadcast
    add (position, value) to chars

on delivering Delete(position) by causal broadcast
    remove the pair with this position from chars, if there is one
ANCHOR_END: pseudocode

ANCHOR: pseudocode_between
initially
    inserted ← 0                  -- how many characters I have inserted

function new_tag()                -- takes the place of the node's name
    inserted ← inserted + 1
    return (me, inserted − 1)

-- A position is a list of steps (fraction, tag), compared step by step.
-- The marks have one step each, and a prefix of a position sorts first.
function between(before, after, new)
    position ← the leading steps that before and after have in common
    p1 ← the fraction in the next step of before, or none
    p2 ← the fraction in the next step of after
    if p1 = p2                    -- no room here: go one level down
        append that step of before to position
        p1 ← the fraction in the following step of before, or none
        p2 ← 1
    if p1 = none
        p1 ← 0
    append ((p1 + p2) / 2, new) to position
    return position
ANCHOR_END: pseudocode_between
*/

use crate::crdt::Fraction;
use crate::layer::*;
use crate::service::{CausalBroadcast, Deliver, Edit, SharedText, Shows};
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;

/// The node that inserted a character, and the number of this insertion. `None` for the first text.
pub type Inserted = Option<(NodeId, u64)>;

/// The position of a character: one or more steps, each a fraction and the insertion that chose it.
pub type Position = Vec<(Fraction, Inserted)>;

/// A change of the text, as it is broadcast.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum TextChange {
    /// Insert a character at this position.
    Insert(Position, char),
    /// Delete the character at this position.
    Delete(Position),
}

/// A text CRDT: each character has a position that never changes.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Text {
    /// The characters in order, with a mark at the beginning and one at the end.
    chars: BTreeSet<(Position, char)>,
    /// How many characters this node has inserted.
    inserted: u64,
}

const BEGIN: char = '⊢';
const END: char = '⊣';

impl Text {
    /// Makes an empty text.
    #[expect(clippy::new_without_default, reason = "layers are built with `new`")]
    pub fn new() -> Self {
        let begin = (vec![(Fraction::ZERO, None)], BEGIN);
        let end = (vec![(Fraction::one(), None)], END);
        Text { chars: BTreeSet::from([begin, end]), inserted: 0 }
    }
    /// Makes a text whose characters each stand halfway between the one before and the end.
    pub fn holding(text: &str) -> Self {
        let mut holding = Text::new();
        for (index, value) in text.chars().enumerate() {
            if let Some([before, after]) = holding.neighbours(index as u64) {
                holding.chars.insert((between(&before, &after, None), value));
            }
        }
        holding
    }
    // ANCHOR: read
    // ANCHOR: beside on request to read
    /// Returns the text, without the two marks.
    pub fn text(&self) -> String {
        let without_marks = self.chars.iter().skip(1).take(self.chars.len() - 2);
        without_marks.map(|(_, value)| value).collect()
    }
    // ANCHOR_END: read
    /// Returns the characters with their positions, and the two marks.
    pub fn chars(&self) -> impl Iterator<Item = &(Position, char)> {
        self.chars.iter()
    }
}

impl Layer for Text {
    type Implements = SharedText;
    type Uses = CausalBroadcast<TextChange>;
    type Timer = NoTimer;
    type Stable = ();
    const MODEL: Model = Model::any_links(Nodes::CrashStop, Timing::Asynchronous);

    // ANCHOR: request
    fn on_request(&mut self, edit: Edit, ctx: &mut Context<Self>) {
        match edit {
            // ANCHOR: beside on request to insert
            Edit::Insert { index, value } => {
                let Some([before, after]) = self.neighbours(index) else { return };
                // The tag is this node's name and a counter, so that no position is reused.
                let tag = self.new_tag(ctx.me);
                // The midpoint, with a further level if the neighbours have the same number.
                let position = between(&before, &after, tag);
                ctx.broadcast(TextChange::Insert(position, value));
            }

            // ANCHOR: beside on request to delete
            Edit::Delete { index } => {
                let Some([_, position]) = self.neighbours(index) else { return };
                let is_end_mark = position == [(Fraction::one(), None)];
                if !is_end_mark {
                    ctx.broadcast(TextChange::Delete(position));
                }
            }
        }
    }
    // ANCHOR_END: request

    // ANCHOR: receive
    /// The broadcast delivers a change of any node, including this one.
    fn on_receive(&mut self, Deliver { msg, .. }: Deliver<TextChange>, ctx: &mut Context<Self>) {
        match msg {
            // ANCHOR: beside on delivering Insert
            TextChange::Insert(position, value) => {
                self.chars.insert((position, value));
            }
            // ANCHOR: beside on delivering Delete
            TextChange::Delete(position) => self.chars.retain(|(of, _)| *of != position),
        }
        ctx.indicate(Shows { text: self.text() });
    }
    // ANCHOR_END: receive

    /// Crash-stop: a node that recovers is a new node.
    fn on_recovery(fresh: Self, (): (), _: &mut Context<Self>) -> Self {
        fresh
    }
}

impl Text {
    /// Returns the positions of the two characters (or marks) around the place `index`.
    fn neighbours(&self, index: u64) -> Option<[Position; 2]> {
        let mut from_there = self.chars.iter().skip(usize::try_from(index).ok()?);
        let (before, after) = (from_there.next()?, from_there.next()?);
        Some([before.0.clone(), after.0.clone()])
    }

    // ANCHOR: tag
    // ANCHOR: beside function new_tag
    /// Returns a tag that no other insertion has: this node's name and its count of insertions.
    fn new_tag(&mut self, me: NodeId) -> Inserted {
        let tag = Some((me, self.inserted));
        self.inserted += 1;
        tag
    }
    // ANCHOR_END: tag
}

// ANCHOR: between
// ANCHOR: beside function between
/// Returns a position between two others, for the insertion `new`.
pub fn between(before: &Position, after: &Position, new: Inserted) -> Position {
    let same = before.iter().zip(after).take_while(|(one, other)| one == other).count();
    let fraction = |position: &Position, step: usize| position.get(step).map(|(p, _)| p.clone());
    let mut position = before[..same].to_vec();
    let (mut p1, mut p2) = (fraction(before, same), fraction(after, same));
    if p1 == p2 {
        // Two nodes chose the same fraction, so the new position goes one step below the first.
        position.extend(before.get(same).cloned());
        (p1, p2) = (fraction(before, same + 1), None);
    }
    let (p1, p2) = (p1.unwrap_or_default(), p2.unwrap_or(Fraction::one()));
    position.push((Fraction::halfway(&p1, &p2), new));
    position
}
// ANCHOR_END: between
