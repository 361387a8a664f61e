//! Finds the formulas of a page.

use std::ops::Range;

use pulldown_cmark::{CodeBlockKind, Event, Options, Parser, Tag, TagEnd};

use super::summaries;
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

/// Returns the text with letters in place of the formulas, so that all offsets stay the same.
pub fn masked(text: &str, formulas: &[Formula]) -> String {
    let mut text = text.to_owned();
    for Formula { range, .. } in formulas {
        text.replace_range(range.clone(), &"x".repeat(range.len()));
    }
    text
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
