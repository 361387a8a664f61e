//! What an import makes of an original: a page loses its comments, because a commit gets the copy.

use std::fs;
use std::path::Path;

use anyhow::{Context as _, Result};
use front::course::markdown::outside_code;
use notes::conventions::with_line_feeds;
use notes::dialects::{
    Comments, FrontMatter, broken_html_comment, visible, without_front_matter,
    without_html_comments,
};
use notes::document::{Document, Edits};

pub(super) fn bytes(file: &Path) -> Result<Vec<u8>> {
    fs::read(file).with_context(|| format!("cannot read {}", file.display()))
}

/// Returns the contents that a file's copy gets.
pub(super) fn for_copy(file: &Path) -> Result<Vec<u8>> {
    let bytes = bytes(file)?;
    let is_page = file.extension().is_some_and(|end| end == "md");
    let text = is_page.then(|| shell::decode(&bytes).ok()).flatten();
    Ok(text.as_deref().and_then(without_comments).map_or(bytes, String::into_bytes))
}

/// Returns whether it is unclear where a comment of this page ends.
pub(super) fn has_open_comment(text: &str) -> bool {
    let page = document(text);
    Comments::of(&without_front_matter(&page)).unclosed.is_some()
        || broken_html_comment(&visible(&page)).is_some()
}

/// Returns a page without its comments, unless it has none that can be removed for certain. Its front
/// matter stays, and each line keeps its number.
fn without_comments(text: &str) -> Option<String> {
    let page = document(text);
    let shown = without_link_comments(&without_html_comments(&visible(&page)));
    if shown.text() == without_front_matter(&page).text() || has_open_comment(text) {
        return None;
    }
    let count = FrontMatter::of(page.text()).lines;
    let front_matter = page.text().split_inclusive('\n').take(count);
    Some(front_matter.chain(shown.text().split_inclusive('\n').skip(count)).collect())
}

/// Removes the lines `[//]: # (a comment)`. They define links that nothing uses, so no site shows them.
fn without_link_comments(page: &Document) -> Document {
    let mut edits = Edits::default();
    for (number, line) in outside_code(page.text()) {
        let definition = line.trim_start().strip_prefix('[').and_then(|rest| rest.split_once("]:"));
        let after_target = |rest: &str| {
            let title =
                rest.trim_start().strip_prefix('#').or(rest.trim_start().strip_prefix("<>"));
            title.is_some_and(|title| {
                title.starts_with([' ', '\t', '(']) && !title.trim().is_empty()
            })
        };
        if definition.is_some_and(|(label, rest)| !label.starts_with('^') && after_target(rest)) {
            let start = page.line(number).start;
            edits.replace(start..start + line.len(), "");
        }
    }
    page.edited(&edits)
}

fn document(text: &str) -> Document {
    Document::of(&with_line_feeds(text))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_comments_are_removed() {
        let page = "---\r\ntitle: 5%% <!-- a -->\r\n---\r\nA %%b%% <!-- c -->`%%`\r\n";
        let wanted = "---\r\ntitle: 5%% <!-- a -->\r\n---\r\nA  <!-- -->`%%`\r\n";
        assert_eq!(without_comments(page).as_deref(), Some(wanted));
        let links = "[//]: # (a)\n[comment]: <> \"b\"\n[top]: #\n[c]: #part \"C\"\n";
        assert_eq!(without_comments(links).unwrap(), "\n\n[top]: #\n[c]: #part \"C\"\n");
        assert_eq!([wanted, "A %%b%% %%c"].map(without_comments), [None, None]);
    }
}
