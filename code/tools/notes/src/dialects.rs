//! Finds the parts of a page that are not Markdown to Obsidian, Typora and GitHub: front matter, comments and formulas.

mod comments;
mod footnotes;
mod formulas;
mod front_matter;
mod html_comments;

use std::ops::Range;

use pulldown_cmark::{Event, Tag, TagEnd};

use crate::document::{Document, Edits};
pub use comments::Comments;
pub use formulas::{Formula, formulas, masked};
pub use front_matter::FrontMatter;
pub use html_comments::{broken_html_comment, without_html_comments};

/// Returns a page without the parts that no editor shows: its front matter, and Obsidian's `%%comments%%`. Their line
/// breaks stay.
pub fn visible(page: &Document) -> Document {
    without_comments(&without_front_matter(page))
}

/// Returns a page with empty lines in the place of its front matter.
pub fn without_front_matter(page: &Document) -> Document {
    blanked(page, (1..=FrontMatter::of(page.text()).lines).map(|line| page.line(line)).collect())
}

/// Returns a page without those comments, and without the footnotes that only they refer to.
pub fn without_comments(page: &Document) -> Document {
    let comments = Comments::of(page).closed;
    if comments.is_empty() {
        return page.clone();
    }
    let page = blanked(page, comments);
    blanked(&page, footnotes::unused(&page))
}

fn blanked(page: &Document, parts: Vec<Range<usize>>) -> Document {
    let mut edits = Edits::default();
    for part in parts {
        // The margin of a quotation stays, or the part would cut the quotation in two.
        let text = &page.text()[part.clone()];
        let last = text.rsplit('\n').next().unwrap_or_default();
        let margin = &last[..last.len() - last.trim_start_matches([' ', '>']).len()];
        let margin = if margin.contains('>') { margin } else { "" };
        edits.replace(part, format!("\n{margin}").repeat(text.matches('\n').count()));
    }
    page.edited(&edits)
}

/// Returns the values of a key in a page's front matter: one for `key: a`, and several for a list in either form.
pub fn property(text: &str, key: &str) -> Vec<String> {
    FrontMatter::of(text).values(key)
}

/// Returns the places that a pair of these marks encloses, with the marks. Marks in code or in a tag do not count.
pub fn between(page: &Document, mark: &str) -> Vec<Range<usize>> {
    let text = page.text();
    let (mut found, mut open, mut is_code) = (Vec::new(), None, false);
    for (event, range) in if text.contains(mark) { page.events() } else { &[] } {
        match event {
            Event::Start(Tag::CodeBlock(_)) | Event::End(TagEnd::CodeBlock) => is_code = !is_code,
            Event::Start(Tag::HtmlBlock)
                if open.is_none() && text[range.clone()].contains(mark) =>
            {
                for Range { start, end } in between_tags(text, range.clone()) {
                    found.extend(
                        between(&Document::of(&text[start..end]), mark)
                            .iter()
                            .map(|it| start + it.start..start + it.end),
                    );
                }
            }
            Event::Text(_) if !is_code => {
                for at in text[range.clone()].match_indices(mark).map(|it| range.start + it.0) {
                    match open.take() {
                        Some(start) => found.push(start..at + mark.len()),
                        None => open = can_open(text, at, mark).then_some(at),
                    }
                }
            }
            _ => {}
        }
    }
    found
}

/// Returns whether the mark at this place can be the first of a pair.
fn can_open(text: &str, at: usize, mark: &str) -> bool {
    let (before, after) = (&text[..at], &text[at + mark.len()..]);
    // `a == b` is a comparison.
    let is_operator = mark == "==" && after.starts_with([' ', '=', '>']);
    let is_in_word = before.ends_with(|c: char| c.is_ascii_alphanumeric() || "\\=)]".contains(c));
    !is_operator && !is_in_word
}

/// The elements whose contents are no prose.
const LITERAL: [&str; 7] = ["code", "math", "pre", "script", "style", "svg", "textarea"];

/// Returns the places of the prose in a block of HTML, without the blanks at their starts.
///
/// A tokenizer would take the `<b$` of `$a<b$` for the start of a tag.
pub fn between_tags(text: &str, block: Range<usize>) -> Vec<Range<usize>> {
    let (mut found, mut start) = (Vec::new(), block.start);
    for at in text[block.clone()].match_indices('<').map(|it| block.start + it.0) {
        if at >= start
            && let Some(length) = markup(&text[at..block.end])
        {
            found.push(start..at);
            start = at + length;
        }
    }
    // Without any tag, the block is something else, such as `<?xml …?>`.
    found.extend((start > block.start).then_some(start..block.end));
    let trimmed = |it: Range<usize>| it.end - text[it.clone()].trim_start().len()..it.end;
    found.into_iter().map(trimmed).filter(|it| !it.is_empty()).collect()
}

/// Returns the length of the tag, comment or literal element with which `html` begins, if it begins with one.
fn markup(html: &str) -> Option<usize> {
    let through = |end: &str| html.find(end).map_or(html.len(), |at| at + end.len());
    if html.starts_with("<!--") {
        return Some(through("-->"));
    }
    let named = html[1..].strip_prefix('/').unwrap_or(&html[1..]);
    let (name, rest) =
        named.split_at(named.find(|c: char| !c.is_ascii_alphanumeric() && c != '-')?);
    if !name.starts_with(char::is_alphabetic)
        || !rest.starts_with(['>', '/', ' ', '\t', '\r', '\n'])
    {
        return None;
    }
    if !html.starts_with("</") && LITERAL.iter().any(|it| name.eq_ignore_ascii_case(it)) {
        return Some(through(&format!("</{name}>")));
    }
    let mut is_quoted = false;
    let end = html.find(|c| {
        is_quoted ^= c == '"';
        c == '>' && !is_quoted
    });
    Some(end.map_or(html.len(), |at| at + 1))
}
