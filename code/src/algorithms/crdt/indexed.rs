//! [`Fugue`](super::Fugue) with an index, for long texts: the same changes and the same text,
//! without a walk over the whole text for every character.
//!
//! Three things make the difference. Characters that were typed in one go form one *span*. Spans
//! lie in *chunks*, each of which knows the number of its visible characters, so that a position is
//! found chunk by chunk, starting from the last edit. And the parent of a character is stored only
//! in the less usual case: a character that hangs to the right of the one that its author inserted
//! just before needs no entry.

use crate::crdt::fugue::{Id, Side, TreeChange};
use crate::node::NodeId;
use crate::service::Edit;
use std::collections::{BTreeMap, BTreeSet};

/// Characters of one author, inserted one after the other, that stand together and are all shown or all deleted.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
struct Span {
    author: NodeId,
    /// The number of the first.
    first: u64,
    length: u64,
    shown: bool,
}

impl Span {
    /// How many of its characters are shown.
    fn width(&self) -> u64 {
        if self.shown { self.length } else { 0 }
    }
}

/// Some spans in a row.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
struct Chunk {
    spans: Vec<Span>,
    /// How many of their characters are shown.
    shown: u64,
}

/// A place between two characters, deleted ones included: the chunk, the span in it, and the number
/// of characters of the span before the place.
#[derive(Clone, Copy, Debug)]
struct Place {
    chunk: usize,
    span: usize,
    behind: u64,
}

/// A position in a list of chunks or spans.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
struct Cursor {
    at: usize,
    /// How many characters the earlier items of the list show.
    before: u64,
}

impl Cursor {
    /// Moves to the item that shows the character at `index`, if there is one.
    fn seek<T>(mut self, index: u64, items: &[T], width: impl Fn(&T) -> u64) -> Option<Self> {
        while self.before > index {
            self.at -= 1;
            self.before -= width(&items[self.at]);
        }
        while self.before + width(items.get(self.at)?) <= index {
            self.before += width(&items[self.at]);
            self.at += 1;
        }
        Some(self)
    }
}

/// A character that was inserted.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
struct Character {
    value: char,
    /// Whether it hangs to the right of the one that its author inserted just before.
    follows: bool,
    /// Whether any character hangs to its right.
    has_right: bool,
}

/// A sequence CRDT with an index.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Indexed {
    /// All characters in their order. There is always a chunk, and only the first can be without spans.
    chunks: Vec<Chunk>,
    /// The characters that each author inserted, by number.
    inserted: BTreeMap<NodeId, Vec<Character>>,
    /// The characters that do not simply follow, by their parent and side.
    hanging: BTreeMap<(Option<Id>, Side), BTreeSet<Id>>,
    /// The chunk of the last edit, and the span in it: the next edit is seldom far away.
    last: (Cursor, Cursor),
    /// The chunk of the last change that came from elsewhere: nor is the next change.
    near: usize,
}

/// A chunk with more spans is split.
const MOST: usize = 96;

impl Indexed {
    /// With nothing in it.
    #[expect(clippy::new_without_default, reason = "like the algorithm")]
    pub fn new() -> Self {
        Indexed {
            chunks: vec![Chunk::default()],
            inserted: BTreeMap::new(),
            hanging: BTreeMap::new(),
            last: Default::default(),
            near: 0,
        }
    }

    /// How many characters are shown.
    pub fn len(&self) -> u64 {
        self.chunks.iter().map(|chunk| chunk.shown).sum()
    }
    /// Whether none is shown.
    pub fn is_empty(&self) -> bool {
        self.len() == 0
    }
    /// The text.
    pub fn text(&self) -> String {
        let spans = self.chunks.iter().flat_map(|chunk| &chunk.spans).filter(|span| span.shown);
        let mut text = String::new();
        for span in spans {
            let (first, end) = (span.first as usize, (span.first + span.length) as usize);
            text.extend(self.inserted[&span.author][first..end].iter().map(|it| it.value));
        }
        text
    }

    /// Makes a local edit. Returns the change to broadcast, if the position exists.
    pub fn edit(&mut self, edit: Edit, me: NodeId) -> Option<TreeChange> {
        match edit {
            Edit::Insert { index, value } => self.insert(index, value, me),
            Edit::Delete { index } => self.delete(index),
        }
    }

    fn insert(&mut self, index: u64, value: char, me: NodeId) -> Option<TreeChange> {
        let (place, before) = match index {
            0 => (Place { chunk: 0, span: 0, behind: 0 }, None),
            _ => {
                let (mut place, before) = self.find(index - 1)?;
                if let Some(change) = self.type_on(place, before, value, me) {
                    return Some(change);
                }
                place.behind += 1;
                (place, Some(before))
            }
        };
        if index == 0 {
            self.last = Default::default();
        }
        let id = (me, self.inserted.get(&me).map_or(0, |all| all.len() as u64));
        let (parent, side) = if self.has_right(before) {
            (Some(self.after(place)?), Side::Left)
        } else {
            (before, Side::Right)
        };
        self.add(id, parent, side, value);
        self.put(place, id);
        Some(TreeChange::Insert { id, parent, side, value })
    }

    /// Makes the usual insertion, if this is one: `before`, which is at `place`, is the newest character
    /// of this node, and nothing hangs to its right. Its span then simply grows.
    fn type_on(&mut self, place: Place, before: Id, value: char, me: NodeId) -> Option<TreeChange> {
        let all = self.inserted.get_mut(&me)?;
        let id = (me, all.len() as u64);
        let newest = all.last_mut()?;
        if id != (before.0, before.1 + 1) || newest.has_right {
            return None;
        }
        newest.has_right = true;
        all.push(Character { value, follows: true, has_right: false });
        let chunk = &mut self.chunks[place.chunk];
        chunk.spans[place.span].length += 1;
        chunk.shown += 1;
        Some(TreeChange::Insert { id, parent: Some(before), side: Side::Right, value })
    }

    fn delete(&mut self, index: u64) -> Option<TreeChange> {
        let (place, id) = self.find(index)?;
        self.hide(place);
        Some(TreeChange::Delete { id })
    }

    /// Makes a change of another node.
    pub fn apply(&mut self, change: TreeChange) {
        match change {
            TreeChange::Insert { id, parent, side, value } => {
                let place = self.place_for(id, parent, side);
                self.add(id, parent, side, value);
                self.last = Default::default();
                self.put(place, id);
            }
            TreeChange::Delete { id } => {
                let place = self.place_of(id);
                self.last = Default::default();
                if self.chunks[place.chunk].spans[place.span].shown {
                    self.hide(place);
                }
            }
        }
    }

    /// The shown character at `index`: its name, and the place right before it.
    fn find(&mut self, index: u64) -> Option<(Place, Id)> {
        let (last_chunk, last_span) = self.last;
        let chunk = last_chunk.seek(index, &self.chunks, |chunk| chunk.shown)?;
        let spans = &self.chunks[chunk.at].spans;
        let start = if chunk == last_chunk { last_span } else { Cursor::default() };
        let span = start.seek(index - chunk.before, spans, Span::width)?;
        self.last = (chunk, span);
        let behind = index - chunk.before - span.before;
        let Span { author, first, .. } = spans[span.at];
        Some((Place { chunk: chunk.at, span: span.at, behind }, (author, first + behind)))
    }

    /// The name of the character after this place.
    fn after(&self, Place { chunk, span, behind }: Place) -> Option<Id> {
        let spans = &self.chunks[chunk].spans;
        if let Some(span) = spans.get(span).filter(|span| behind < span.length) {
            return Some((span.author, span.first + behind));
        }
        let next = spans.get(span + 1).or_else(|| self.chunks.get(chunk + 1)?.spans.first())?;
        Some((next.author, next.first))
    }
}

/// The tree.
impl Indexed {
    fn character(&self, (author, number): Id) -> Option<&Character> {
        self.inserted.get(&author)?.get(number as usize)
    }

    /// The character that simply follows this one, if there is one.
    fn follower(&self, (author, number): Id) -> Option<Id> {
        let follower = (author, number + 1);
        self.character(follower)?.follows.then_some(follower)
    }

    /// Whether something hangs to the right of this character, or of the beginning.
    fn has_right(&self, id: Option<Id>) -> bool {
        match id {
            Some(id) => self.character(id).is_some_and(|it| it.has_right),
            None => self.hanging.contains_key(&(None, Side::Right)),
        }
    }

    /// Returns the children on that side of a character, in order.
    fn children(&self, id: Option<Id>, side: Side) -> BTreeSet<Id> {
        // While someone types on, this spares the search in `hanging`.
        if side == Side::Right && !self.has_right(id) {
            return BTreeSet::new();
        }
        let mut children = self.hanging.get(&(id, side)).cloned().unwrap_or_default();
        if side == Side::Right {
            children.extend(id.and_then(|id| self.follower(id)));
        }
        children
    }

    /// Notes a new character.
    fn add(&mut self, id: Id, parent: Option<Id>, side: Side, value: char) {
        let mut follows = false;
        if let (Some((author, number)), Side::Right) = (parent, side)
            && let Some(all) = self.inserted.get_mut(&author)
            && let Some(parent) = all.get_mut(number as usize)
        {
            parent.has_right = true;
            follows = id == (author, number + 1);
        }
        self.inserted.entry(id.0).or_default().push(Character { value, follows, has_right: false });
        if !follows {
            self.hanging.entry((parent, side)).or_default().insert(id);
        }
    }

    /// Where the new character `id` comes that hangs there.
    fn place_for(&mut self, id: Id, parent: Option<Id>, side: Side) -> Place {
        let siblings = self.children(parent, side);
        if let Some(&next) = siblings.range(id..).next() {
            // Right before the next sibling and all its descendants.
            let mut leftmost = next;
            while let Some(&left) = self.children(Some(leftmost), Side::Left).first() {
                leftmost = left;
            }
            return self.place_of(leftmost);
        }
        match (side, siblings.last().copied().or(parent)) {
            (Side::Left, _) => parent
                .map_or(Place { chunk: 0, span: 0, behind: 0 }, |parent| self.place_of(parent)),
            (Side::Right, None) => Place { chunk: 0, span: 0, behind: 0 },
            (Side::Right, Some(before)) => {
                // Right behind the previous sibling and all its descendants.
                let mut rightmost = before;
                let on_parent = siblings.is_empty();
                while !on_parent
                    && let Some(&right) = self.children(Some(rightmost), Side::Right).last()
                {
                    rightmost = right;
                }
                let mut place = self.place_of(rightmost);
                place.behind += 1;
                place
            }
        }
    }

    /// The place right before the character of that name.
    fn place_of(&mut self, (author, number): Id) -> Place {
        let holds = |span: &Span| {
            span.author == author && (span.first..span.first + span.length).contains(&number)
        };
        // Searches outwards from the chunk of the last change.
        let near = self.near;
        let outwards = |far| [near.checked_sub(far), Some(near + far + 1)];
        for chunk in (0..=self.chunks.len()).flat_map(outwards).flatten() {
            let Some(it) = self.chunks.get(chunk) else { continue };
            if let Some(span) = it.spans.iter().position(holds) {
                self.near = chunk;
                return Place { chunk, span, behind: number - it.spans[span].first };
            }
        }
        // Not reached: causal broadcast delivers a character before its children.
        Place { chunk: 0, span: 0, behind: 0 }
    }
}

/// The spans.
impl Indexed {
    /// Puts a new character at the place.
    fn put(&mut self, Place { chunk, span, behind }: Place, (author, number): Id) {
        let new = Span { author, first: number, length: 1, shown: true };
        let it = &mut self.chunks[chunk];
        it.shown += 1;
        match it.spans.get_mut(span) {
            // At the end of the characters typed just before.
            Some(old)
                if behind == old.length
                    && old.shown
                    && (old.author, old.first + old.length) == (author, number) =>
            {
                old.length += 1;
            }
            Some(old) if behind > 0 && behind < old.length => {
                let rest = Span { first: old.first + behind, length: old.length - behind, ..*old };
                old.length = behind;
                it.spans.splice(span + 1..span + 1, [new, rest]);
            }
            Some(_) if behind > 0 => it.spans.insert(span + 1, new),
            _ => it.spans.insert(span, new),
        }
        self.split(chunk);
    }

    /// Deletes the character after the place.
    fn hide(&mut self, Place { chunk, span, behind }: Place) {
        let it = &mut self.chunks[chunk];
        it.shown -= 1;
        let old = it.spans[span];
        let part = |from: u64, to: u64, shown| Span {
            first: old.first + from,
            length: to - from,
            shown,
            ..old
        };
        it.spans[span] = part(behind, behind + 1, false);
        if behind + 1 < old.length {
            it.spans.insert(span + 1, part(behind + 1, old.length, true));
        }
        if behind > 0 {
            it.spans.insert(span, part(0, behind, true));
        }
        // Deleted spans may now be neighbours.
        let hidden = span + usize::from(behind > 0);
        join(&mut it.spans, hidden);
        if let Some(before) = hidden.checked_sub(1) {
            join(&mut it.spans, before);
        }
        self.split(chunk);
    }

    /// Splits a chunk that has become too long.
    fn split(&mut self, chunk: usize) {
        let it = &mut self.chunks[chunk];
        if it.spans.len() <= MOST {
            return;
        }
        let spans = it.spans.split_off(MOST / 2);
        let shown = spans.iter().map(Span::width).sum();
        it.shown -= shown;
        self.chunks.insert(chunk + 1, Chunk { spans, shown });
        // The span of the last edit may have moved to the new chunk.
        self.last.1 = Cursor::default();
    }
}

/// Makes one span of this one and the next, if both are of one piece.
fn join(spans: &mut Vec<Span>, at: usize) {
    if let [one, next, ..] = spans[at..]
        && (one.author, one.first + one.length, one.shown) == (next.author, next.first, next.shown)
    {
        let length = one.length + next.length;
        spans[at].length = length;
        spans.remove(at + 1);
    }
}
