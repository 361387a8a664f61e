//! Keeps mdBook and rustdoc from hiding a line of an included file of Rust that begins with `#` in a string or a comment.

use std::collections::BTreeSet;

use tokens::tokens_of_piece;

use crate::document::{Document, Edits, Fence};

/// Returns the number and the text of each line of some Rust that would lose a `#` which is part of a string or a comment.
///
/// A file that hides a line of code with `# ` is written for rustdoc. It has no such lines, because its author escapes them.
pub(super) fn literal_in(code: &str) -> Vec<(usize, &str)> {
    let mut lines: Vec<_> = (1..).zip(code.lines().map(str::trim)).collect();
    lines.retain(|(_, line)| hides(line) || line.starts_with("##"));
    // Most files have no such line, and so need no tokens.
    if lines.is_empty() {
        return lines;
    }
    let tokens: BTreeSet<_> =
        tokens_of_piece(code).iter().map(|token| token.text.as_ptr()).collect();
    let hides_code = lines.iter().any(|(_, line)| hides(line) && tokens.contains(&line.as_ptr()));
    if hides_code { Vec::new() } else { lines }
}

/// Returns whether rustdoc hides a line, which is given without its indentation.
fn hides(line: &str) -> bool {
    line == "#" || line.starts_with("# ")
}

/// Doubles each such `#` in the blocks that are `wanted`, because mdBook and rustdoc read `##` as a plain `#`.
pub fn with_literal_hashes(page: &Document, wanted: fn(&Fence) -> bool) -> Document {
    let Some(includes) = page.includes().filter(|all| !all.literal_hashes.is_empty()) else {
        return page.clone();
    };
    let mut edits = Edits::default();
    for fence in page.fences().into_iter().filter(wanted) {
        for (number, code) in fence.lines().zip(fence.code.lines()) {
            let line = page.line(number);
            let origin = page.origin(line.start);
            let place = (origin.file.to_owned(), origin.line);
            // Where the page hides the line, its own `#` comes first.
            if includes.literal_hashes.get(&place).is_some_and(|text| text == code.trim())
                && let Some(column) = page.text()[line.clone()].find('#')
            {
                edits.insert(line.start + column, "#");
            }
        }
    }
    page.edited(&edits)
}
