//! The attribute `#[cfg(…)]`.

use std::slice;

use super::tokens::Token;

/// Features that bundles lack, most because of their crates. All other features are topics, and a snippet gets the part of them that
/// it reaches.
pub(super) const WITHOUT: [&str; 7] =
    ["\"lines\"", "\"auth\"", "\"check\"", "\"formats\"", "\"par\"", "\"thorough\"", "\"txn\""];

/// The same but the first, because a reader's module tells the judge its lines.
pub(super) const WITHOUT_IN_GUESTS: &[&str] = WITHOUT.split_at(1).1;

/// Returns whether the item with this attribute is left out of code that `lacks` these features.
pub(super) fn is_gate(attribute: &[Token<'_>], lacks: &[&str]) -> bool {
    attribute.get(2).is_some_and(|token| token.is("cfg"))
        && !holds(&mut attribute[2..].iter(), lacks)
}

/// Reads a condition of `cfg`, and returns whether it holds.
fn holds(tokens: &mut slice::Iter<'_, Token<'_>>, lacks: &[&str]) -> bool {
    let next_is = |tokens: &slice::Iter<'_, Token<'_>>, text| {
        tokens.as_slice().first().is_some_and(|it| it.is(text))
    };
    let name = tokens.next().map_or("", |token| token.text);
    if next_is(tokens, "=") {
        return tokens.nth(1).is_some_and(|value| !lacks.contains(&value.text));
    }
    if !next_is(tokens, "(") {
        return !["test", "doc"].contains(&name);
    }
    let mut parts = Vec::new();
    // Each part follows the opening bracket or a comma.
    while tokens.next().is_some_and(|token| !token.is(")")) {
        if !next_is(tokens, ")") {
            parts.push(holds(tokens, lacks));
        }
    }
    match name {
        "not" => parts != [true],
        "any" => parts.contains(&true),
        _ => !parts.contains(&false),
    }
}
