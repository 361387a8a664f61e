//! The first line of an `impl`: its trait and its type.

use std::ops::Range;

use super::items::{Id, Kind, Tree};
use super::needs::Reader;
use super::tokens::Token;

/// The first line of an `impl`.
#[derive(Debug)]
pub(super) struct Impl {
    /// The `impl` is kept only if all of these are.
    pub(super) keys: Vec<Id>,
    /// The type, if it is one of ours.
    pub(super) owner: Option<Id>,
    pub(super) interface: Interface,
    /// The token index at which the line ends.
    pub(super) end: usize,
}

/// The kind of an `impl`: inherent, or for a local or foreign trait.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Interface {
    Own,
    OurTrait,
    ForeignTrait,
}

impl Impl {
    pub(super) fn read(tree: &Tree<'_>, id: Id) -> Self {
        let item = &tree.items[id];
        let tokens = &tree.files[item.file];
        let start = end_of_parameters(tokens, item.tokens.start + 1);
        let is_end = |i: &usize| tokens[*i].is("where") || tokens[*i].is("{");
        let end = (start..item.tokens.end).find(is_end).unwrap_or(item.tokens.end);
        let is_for = |i: &usize| tokens[*i].is("for") && !tokens[*i + 1].is("<");
        let middle = (start..end).find(is_for);
        let first = |range: Range<usize>| {
            let length = tokens[range.clone()].iter().take_while(|token| !token.is("<")).count();
            named(tree, id, range.start..range.start + length).into_iter().next()
        };
        let owner = first(middle.map_or(start, |at| at + 1)..end);
        let interface = match middle {
            None => Interface::Own,
            Some(at) if first(start..at).is_some() => Interface::OurTrait,
            Some(_) => Interface::ForeignTrait,
        };
        let mut keys = named(tree, id, start..end);
        // The type behind an alias may be kept without the alias.
        keys.retain(|id| tree.items[*id].kind != Kind::Alias);
        let owner = owner.filter(|id| tree.items[*id].kind == Kind::Type);
        Impl { keys, owner, interface, end }
    }
}

/// Returns the types and traits that these tokens of an `impl` name.
fn named(tree: &Tree<'_>, id: Id, range: Range<usize>) -> Vec<Id> {
    let item = &tree.items[id];
    let mut reader = Reader::new(tree, item.home, None);
    reader.read(&tree.files[item.file], range);
    let mut items = reader.needs().items;
    let kinds = [Kind::Type, Kind::Trait, Kind::Alias, Kind::Call];
    items.retain(|id| kinds.contains(&tree.items[*id].kind));
    items
}

/// Returns the end of the parameters `<…>` at `start`, or `start` if there are none.
fn end_of_parameters(tokens: &[Token<'_>], start: usize) -> usize {
    let mut depth = 0;
    for at in start..tokens.len() {
        let is_arrow = tokens[at - 1].is("-") || tokens[at - 1].is("=");
        depth += i32::from(tokens[at].is("<")) - i32::from(tokens[at].is(">") && !is_arrow);
        if depth == 0 {
            return if at == start { start } else { at + 1 };
        }
    }
    tokens.len()
}
