//! Finds the parts of a page that are not Markdown to Obsidian, Typora and GitHub: front matter and formulas.

use std::ops::Range;

use pulldown_cmark::{CodeBlockKind, Event, Options, Parser, Tag, TagEnd};

use crate::page::{options, parser};

/// A formula on a page.
#[derive(Debug)]
pub struct Formula {
    /// Its place, with the delimiters.
    pub range: Range<usize>,
    /// The text between the delimiters.
    pub latex: String,
    /// Whether it is displayed on a line of its own.
    pub is_block: bool,
}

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

/// Returns the text with letters in place of the formulas, so that all offsets stay the same.
pub fn masked(text: &str, formulas: &[Formula]) -> String {
    let mut text = text.to_owned();
    for Formula { range, .. } in formulas {
        text.replace_range(range.clone(), &"x".repeat(range.len()));
    }
    text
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

/// Returns the formulas of a page, in order.
pub fn formulas(text: &str) -> Vec<Formula> {
    if !text.contains('$') && !text.contains("math") {
        return Vec::new();
    }
    let mut found = blocks(text);
    found.extend(in_lines(&masked(text, &found)));
    found.sort_by_key(|formula| formula.range.start);
    found.dedup_by(|next, last| next.range.start < last.range.end);
    found
}

/// Returns the formulas that the parser recognises.
fn in_lines(text: &str) -> Vec<Formula> {
    let (mut found, mut is_literal) = (Vec::new(), false);
    for (event, range) in Parser::new_ext(text, options() | Options::ENABLE_MATH).into_offset_iter()
    {
        match event {
            Event::Start(Tag::Image { .. }) => is_literal = true,
            Event::InlineHtml(tag) if tag.starts_with("<code") => is_literal = true,
            Event::InlineHtml(tag) if tag.starts_with("</code") => is_literal = false,
            Event::End(TagEnd::Image | TagEnd::Paragraph) => is_literal = false,
            Event::InlineMath(latex) if !is_literal && is_formula(text, &range, &latex) => {
                found.push(Formula {
                    range,
                    latex: latex.trim_matches('`').into(),
                    is_block: false,
                });
            }
            Event::DisplayMath(latex)
                if !is_literal && !latex.contains('`') && !latex.trim().is_empty() =>
            {
                found.push(Formula { range, latex: latex.into_string(), is_block: true });
            }
            Event::Start(Tag::HtmlBlock) => {
                for summary in summaries(text, range) {
                    let moved = |at: usize| summary.start + at;
                    let inner = in_lines(&text[summary.clone()]).into_iter();
                    found.extend(inner.map(|it| Formula {
                        range: moved(it.range.start)..moved(it.range.end),
                        ..it
                    }));
                }
            }
            _ => {}
        }
    }
    found
}

/// Returns false if the dollar signs belong to prices or to variables of a shell.
fn is_formula(text: &str, range: &Range<usize>, latex: &str) -> bool {
    if latex.contains('`') {
        return latex.starts_with('`') && latex.ends_with('`');
    }
    let mut words = text[range.end..].split(|c: char| !c.is_ascii_alphanumeric() && c != '_');
    let is_suffix = matches!(words.next(), Some("th" | "st" | "nd" | "rd" | "s"));
    let opens_next = text[range.end..].starts_with(|c: char| c.is_ascii_alphanumeric() || c == '{');
    let ends_price = text[..range.start].ends_with(|c: char| c.is_ascii_digit());
    let has_markup = latex.contains('^') || latex.trim_end_matches('\\').contains('\\');
    has_markup || !(ends_price || latex.ends_with(['/', '(', '"']) || (opens_next && !is_suffix))
}

/// Returns `math` blocks, and `$$` blocks of several lines, in which the parser would see lists and headings.
fn blocks(text: &str) -> Vec<Formula> {
    let (mut found, mut literal) = (Vec::new(), Vec::new());
    for (event, range) in parser(text).into_offset_iter() {
        if matches!(&event, Event::Start(Tag::CodeBlock(CodeBlockKind::Fenced(info))) if &**info == "math")
        {
            let fenced = text[range.clone()].trim_end();
            let body = fenced.trim_matches(['`', '~']).trim_start().trim_start_matches("math");
            found.push(block(text, range.start..range.start + fenced.len(), body));
        }
        if matches!(event, Event::Code(_) | Event::Start(Tag::CodeBlock(_) | Tag::HtmlBlock)) {
            literal.push(range);
        }
    }
    let is_free = |at: &usize| {
        let next = literal.get(literal.partition_point(|range| range.end <= *at));
        !next.is_some_and(|range| range.contains(at)) && !text[..*at].ends_with('\\')
    };
    let is_at_edge = |at: usize| {
        let before = text[..at].trim_end_matches([' ', '\t', '>']).chars().next_back();
        let after = text[at + 2..].trim_start_matches([' ', '\t', '\r']).chars().next();
        [before, after].iter().any(|c| c.is_none_or(|c| c == '\n'))
    };
    let mut signs = text.match_indices("$$").map(|(at, _)| at).filter(is_free).peekable();
    while let (Some(open), Some(&close)) = (signs.next(), signs.peek()) {
        let body = &text[open + 2..close];
        let is_prose = ["`", "\n#", "</"].iter().any(|mark| body.contains(mark));
        if !body.contains('\n') {
            signs.next();
        } else if !is_prose && (body.contains('\\') || (is_at_edge(open) && is_at_edge(close))) {
            found.push(block(text, open..close + 2, body));
            signs.next();
        }
    }
    found
}

/// Creates a displayed formula, without the marks of the quotations that it is in.
fn block(text: &str, range: Range<usize>, body: &str) -> Formula {
    let line = text[..range.start].rsplit('\n').next().unwrap_or_default();
    let marks: &[char] = if line.trim_start().starts_with('>') { &['>', ' ', '\t'] } else { &[] };
    let latex = body.split_inclusive('\n').map(|line| line.trim_start_matches(marks)).collect();
    Formula { range, latex, is_block: true }
}
