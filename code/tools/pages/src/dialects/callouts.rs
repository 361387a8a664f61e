//! Obsidian's callouts: `> [!type] Title`, which `-` or `+` after the type makes a closed or an open fold.

use std::ops::Range;

use notes::page::parser;
use pulldown_cmark::{Event, TagEnd};

use super::Changes;

/// Marks the titles of callouts. GitHub's five alerts without a title are left to mdBook.
pub(super) fn translate(text: &str, changes: &mut Changes) {
    if !text.contains("[!") {
        return;
    }
    // Inner quotations end first, so their folds are closed first.
    for (event, range) in parser(text).into_offset_iter() {
        if event == Event::End(TagEnd::BlockQuote(None)) {
            changes.edits.extend(edits(text, range).into_iter().flatten());
        }
    }
}

fn edits(text: &str, quote: Range<usize>) -> Option<[(Range<usize>, String); 3]> {
    let line = text[quote.clone()].lines().next()?.trim_end();
    let marked = line.trim_start().strip_prefix('>')?.trim_start();
    let (kind, rest) = marked.strip_prefix("[!")?.split_once(']')?;
    let kind = kind.split('|').next()?.to_lowercase();
    if rest.starts_with('(') || !kind.chars().all(|c| c.is_alphanumeric() || "-_ ".contains(c)) {
        return None;
    }
    let title = rest.strip_prefix(['-', '+']).unwrap_or(rest).trim_start();
    let mut letters = kind.chars();
    let name: String = letters.next()?.to_uppercase().chain(letters).collect();
    let name = if title.is_empty() { &name } else { "" };
    let (line_end, end) = (quote.start + line.len(), quote.start + text[quote].trim_end().len());
    let start = line_end - marked.len();
    let margin = text[..start].rsplit('\n').next()?.replace(|c| c != '>' && c != '\t', " ");
    let mut open = format!("<strong class=\"callout-title\" data-callout=\"{kind}\">{name}");
    let (mut middle, mut close) = ("</strong>\n", "");
    if rest.starts_with(['-', '+']) {
        let state = if rest.starts_with('+') { " open" } else { "" };
        open = format!("<details class=\"callout\"{state}><summary>\n\n{open}");
        (middle, close) = ("</strong>\n\n</summary>\n", "\n\n</details>");
    }
    let edits =
        [(start..line_end - title.len(), &*open), (line_end..line_end, middle), (end..end, close)];
    Some(edits.map(|(range, new)| (range, new.replace('\n', &format!("\n{margin}")))))
}
