//! Arms of `match` for variants that a bundle never constructs. Their bodies are left out, with the code that only they
//! reach: a snippet without faults needs none of the simulator's code for faults.

use std::ops::Range;

use super::items::{Id, attribute, end_of_part, is_gate};
use super::needs::Needs;
use super::tokens::Token;

/// A variant of an enum. The name `*` stands for all of them.
pub(super) type Variant<'a> = (Id, &'a str);
pub(super) const ALL: &str = "*";

/// An arm of a `match`, or the block behind an `if let`, that is needed only for certain variants.
#[derive(Clone, Debug)]
pub(super) struct Arm<'a> {
    /// The variants that each alternative of the pattern needs.
    pub(super) alternatives: Vec<Vec<Variant<'a>>>,
    /// The guard, the arrow and the body, or the block, in the tokens of the file.
    pub(super) body: Range<usize>,
    /// Dependencies of the body.
    pub(super) needs: Needs<'a>,
}

/// The token ranges of an arm.
pub(super) struct Place {
    pub(super) pattern: Range<usize>,
    pub(super) body: Range<usize>,
}

/// Finds the arms of the `match` whose brace opens here, except those that every bundle leaves out.
pub(super) fn places(tokens: &[Token<'_>], open: usize) -> Vec<Place> {
    let end = tokens[open].close;
    let (mut at, mut places) = (open + 1, Vec::new());
    while at < end {
        if let Some(attribute) = attribute(tokens, at) {
            let is_gate = is_gate(&tokens[attribute.clone()]);
            at = if is_gate { end_of_part(tokens, attribute.end) } else { attribute.end };
            continue;
        }
        let arrow = |at: usize| tokens[at].is("=") && tokens[at + 1].is(">");
        let middle = find(tokens, at..end, |it| tokens[it].is("if") || arrow(it));
        let start = find(tokens, middle..end, arrow) + 2;
        let is_block = tokens[start].is("{");
        let after =
            if is_block { tokens[start].close + 1 } else { end_of_body(tokens, start..end) };
        places.push(Place { pattern: at..middle, body: middle..after });
        at = after + usize::from(after < end && tokens[after].is(","));
    }
    places
}

/// Returns the first index outside brackets that satisfies `is_wanted`.
pub(super) fn find(
    tokens: &[Token<'_>],
    range: Range<usize>,
    is_wanted: impl Fn(usize) -> bool,
) -> usize {
    let mut at = range.start;
    while at < range.end && !is_wanted(at) {
        at = tokens[at].close.max(at) + 1;
    }
    at.min(range.end)
}

/// Returns the end of a body without braces: the next comma outside a parameter list.
fn end_of_body(tokens: &[Token<'_>], range: Range<usize>) -> usize {
    let mut at = range.start;
    while at < range.end && !tokens[at].is(",") {
        let is_closure = tokens[at].is("|") && (at == range.start || tokens[at - 1].is("move"));
        let is_list = tokens[at].is("<") && tokens[at - 1].is(":");
        at = if is_closure {
            find(tokens, at + 1..range.end, |it| tokens[it].is("|")) + 1
        } else if is_list {
            end_of_list(tokens, at)
        } else {
            tokens[at].close.max(at) + 1
        };
    }
    at.min(range.end)
}

/// Returns the end of the type list `<…>` that begins at `start`.
fn end_of_list(tokens: &[Token<'_>], start: usize) -> usize {
    let mut depth = 0;
    for (at, token) in tokens.iter().enumerate().skip(start) {
        depth += i32::from(token.is("<")) - i32::from(token.is(">"));
        if depth == 0 {
            return at + 1;
        }
    }
    tokens.len()
}

/// Returns the alternatives of a pattern.
pub(super) fn alternatives(tokens: &[Token<'_>], pattern: Range<usize>) -> Vec<Range<usize>> {
    let (mut start, mut all) = (pattern.start, Vec::new());
    while start < pattern.end {
        let end = find(tokens, start..pattern.end, |it| tokens[it].is("|"));
        all.push(start..end);
        start = end + 1;
    }
    // A leading `|` produces an empty alternative.
    all.retain(|range| !range.is_empty());
    all
}
