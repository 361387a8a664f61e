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

/// Returns the values of a key in a page's front matter: one for `key: a`, and several for a list in either form.
pub fn property(text: &str, key: &str) -> Vec<String> {
    let lines = text.lines().take(front::course::markdown::front_matter(text));
    let value_in = |line: &'_ str| {
        line.strip_prefix(key)?.trim_start().strip_prefix([':', '=']).map(str::to_owned)
    };
    let mut lines = lines.skip_while(|line| value_in(line).is_none());
    let value = lines.next().and_then(value_in).unwrap_or_default();
    let values: Vec<&str> = match value.trim().strip_prefix('[').and_then(|it| it.strip_suffix(']'))
    {
        Some(list) => list.split(',').collect(),
        None if value.trim().is_empty() => {
            lines.map_while(|line| line.trim_start().strip_prefix("- ")).collect()
        }
        None => vec![&value],
    };
    let values = values.iter().map(|value| value.trim().trim_matches(['"', '\'']).to_owned());
    values.filter(|value| !value.is_empty()).collect()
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

/// Returns the places that a pair of these marks encloses, with the marks. Marks in code or in a tag do not count, nor
/// does an opening one within a word.
pub fn between(text: &str, mark: &str) -> Vec<Range<usize>> {
    let (mut found, mut open, mut is_code) = (Vec::new(), None, false);
    for (event, range) in parser(if text.contains(mark) { text } else { "" }).into_offset_iter() {
        match event {
            Event::Start(Tag::CodeBlock(_)) | Event::End(TagEnd::CodeBlock) => is_code = !is_code,
            Event::Start(Tag::HtmlBlock)
                if open.is_none() && text[range.clone()].contains(mark) =>
            {
                for Range { start, end } in between_tags(text, range) {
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
