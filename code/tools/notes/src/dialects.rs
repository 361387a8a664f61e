//! Finds the parts of a page that are not Markdown to Obsidian, Typora and GitHub: front matter and formulas.

mod formulas;

use std::ops::Range;

use pulldown_cmark::{Event, Tag, TagEnd};

use crate::page::parser;
pub use formulas::{Formula, formulas, masked};

/// Returns the page with empty lines in place of its front matter. Prose between two rules stays.
pub fn without_front_matter(text: &str) -> String {
    let page = text.trim_start_matches('\u{feff}');
    let length = front::course::markdown::front_matter(page);
    "\n".repeat(length) + &page.split_inclusive('\n').skip(length).collect::<String>()
}

/// Returns the page without Obsidian's `%%comments%%`, but with their line breaks.
pub fn without_comments(text: &str) -> String {
    let (mut shown, mut at) = (String::new(), 0);
    for comment in between(text, "%%") {
        shown += &text[at..comment.start];
        at = comment.end;
        shown.extend(text[comment].matches('\n'));
    }
    shown + &text[at..]
}

/// Returns the places that a pair of these marks encloses, with the marks. Marks in code do not count, nor do those
/// in HTML other than a summary, nor does an opening one within a word.
pub fn between(text: &str, mark: &str) -> Vec<Range<usize>> {
    let (mut found, mut open, mut is_code) = (Vec::new(), None, false);
    for (event, range) in parser(if text.contains(mark) { text } else { "" }).into_offset_iter() {
        match event {
            Event::Start(Tag::CodeBlock(_)) | Event::End(TagEnd::CodeBlock) => is_code = !is_code,
            Event::Start(Tag::HtmlBlock) if open.is_none() => {
                for Range { start, end } in summaries(text, range) {
                    found.extend(
                        between(&text[start..end], mark)
                            .iter()
                            .map(|it| start + it.start..start + it.end),
                    );
                }
            }
            Event::Text(_) if !is_code => {
                for at in text[range.clone()].match_indices(mark).map(|it| range.start + it.0) {
                    // `a == b` is a comparison.
                    let is_operator = mark == "==" && text[at + 2..].starts_with([' ', '=', '>']);
                    let is_in_word = text[..at]
                        .ends_with(|c: char| c.is_ascii_alphanumeric() || "\\=)]".contains(c));
                    match open.take() {
                        Some(start) => found.push(start..at + mark.len()),
                        None => open = (!is_in_word && !is_operator).then_some(at),
                    }
                }
            }
            _ => {}
        }
    }
    found
}

/// Returns the places of the texts of all `<summary>` elements in a block of HTML.
fn summaries(text: &str, block: Range<usize>) -> impl Iterator<Item = Range<usize>> {
    let mut at = block.start;
    text[block].split_inclusive("</summary>").filter_map(move |part| {
        let start = at;
        at += part.len();
        let (_, tag) = part.strip_suffix("</summary>")?.rsplit_once("<summary")?;
        let end = start + part.len() - "</summary>".len();
        Some(end - tag.split_once('>')?.1.len()..end)
    })
}
