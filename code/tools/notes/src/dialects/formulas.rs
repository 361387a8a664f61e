//! Finds the formulas of a page.

use std::ops::Range;

use pulldown_cmark::{Event, Options, Parser, Tag, TagEnd};

use super::between_tags;
use crate::document::{Document, Edits, options};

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
pub fn masked(page: &Document, formulas: &[Formula]) -> Document {
    let mut edits = Edits::default();
    for Formula { range, .. } in formulas {
        edits.replace(range.clone(), "x".repeat(range.len()));
    }
    page.edited(&edits)
}

/// Returns the formulas of a page, in order.
pub fn formulas(page: &Document) -> Vec<Formula> {
    let text = page.text();
    if !may_have_formulas(text) && !text.contains("``math") && !text.contains("~~math") {
        return Vec::new();
    }
    let mut found = blocks(page);
    found.extend(in_lines(masked(page, &found).text()));
    found.extend(loose(&masked(page, &found)));
    found.sort_by_key(|formula| formula.range.start);
    found.dedup_by(|next, last| next.range.start < last.range.end);
    found
}

fn may_have_formulas(text: &str) -> bool {
    text.contains('$') || text.split('\\').skip(1).any(|rest| rest.starts_with(['(', '[']))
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
            Event::Start(Tag::HtmlBlock) if may_have_formulas(&text[range.clone()]) => {
                for prose in between_tags(text, range) {
                    let moved = |at: usize| prose.start + at;
                    found.extend(formulas(&Document::of(&text[prose.clone()])).into_iter().map(
                        |it| Formula { range: moved(it.range.start)..moved(it.range.end), ..it },
                    ));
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
    let is_variable = matches!(latex.as_bytes(), [b'a'..=b'z']);
    let is_suffix = words.next().is_some_and(|word| {
        matches!(word, "th" | "st" | "nd" | "rd" | "s")
            || (is_variable && word.parse::<u32>().is_ok())
    });
    let opens_next = text[range.end..].starts_with(|c: char| c.is_ascii_alphanumeric() || c == '{');
    let ends_price = text[..range.start].ends_with(|c: char| c.is_ascii_digit());
    let has_markup = latex.contains('^') || latex.trim_end_matches('\\').contains('\\');
    has_markup || !(ends_price || latex.ends_with(['/', '(', '"']) || (opens_next && !is_suffix))
}

/// Returns `math` blocks, and `$$` blocks of several lines, in which the parser would see lists and headings.
fn blocks(page: &Document) -> Vec<Formula> {
    let (text, mut found, mut literal) = (page.text(), Vec::new(), Vec::new());
    for fence in page.fences().into_iter().filter(|it| it.info == "math") {
        found.push(Formula { range: fence.bytes, latex: fence.code, is_block: true });
    }
    for (event, range) in page.events() {
        if matches!(event, Event::Code(_) | Event::Start(Tag::CodeBlock(_) | Tag::HtmlBlock)) {
            literal.push(range.clone());
        }
    }
    let is_free = |at: &usize| is_markup(text, &literal, *at);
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

/// Returns whether the sign at this offset is neither escaped nor in one of the `literal` parts, which are in order.
fn is_markup(text: &str, literal: &[Range<usize>], at: usize) -> bool {
    let next = literal.get(literal.partition_point(|range| range.end <= at));
    !next.is_some_and(|range| range.contains(&at)) && !text[..at].ends_with('\\')
}

/// The delimiters that prose uses, too: for prices, and for escaped brackets. Doubled backslashes are mdBook's form.
const LOOSE: [(&str, &str); 5] =
    [("$", "$"), (r"\\(", r"\\)"), (r"\\[", r"\\]"), (r"\(", r"\)"), (r"\[", r"\]")];

/// The number of bytes within which such a formula must end.
const LONGEST: usize = 2_000;

/// Returns the formulas such as `$ x $` and `\(x\)`, which only their contents tell from prose.
fn loose(page: &Document) -> Vec<Formula> {
    let text = page.text();
    let (mut found, mut literal) = (Vec::<Formula>::new(), Vec::<Range<usize>>::new());
    for (event, range) in page.events() {
        let is_block = matches!(event, Event::Start(Tag::CodeBlock(_) | Tag::HtmlBlock));
        let is_link = matches!(event, Event::Start(Tag::Link { .. } | Tag::Image { .. }));
        if (is_block || is_link || matches!(event, Event::Code(_) | Event::InlineHtml(_)))
            && literal.last().is_none_or(|last| last.end <= range.start)
        {
            literal.push(range.clone());
        }
    }
    for (start, _) in text.match_indices(['$', '\\']) {
        if found.last().is_none_or(|last| last.range.end <= start)
            && is_markup(text, &literal, start)
        {
            found.extend(loose_at(text, start));
        }
    }
    found
}

fn loose_at(text: &str, start: usize) -> Option<Formula> {
    let (open, close) = LOOSE.into_iter().find(|(open, _)| text[start..].starts_with(open))?;
    let rest = &text[start + open.len()..];
    let near = (0..=rest.len().min(LONGEST)).rev().find_map(|end| rest.get(..end))?;
    let (latex, _) = near.split_once(close)?;
    let range = start..start + open.len() + latex.len() + close.len();
    if latex.contains('`') || latex.lines().skip(1).any(|line| line.trim().is_empty()) {
        return None;
    }
    let longest_word = latex.split(|c: char| !c.is_alphabetic()).map(str::len).max()?;
    if open.ends_with('[') {
        let is_relation = (1..=3).contains(&longest_word) && latex.contains(['=', '<', '>']);
        let is_on_its_lines = latex.starts_with(['\r', '\n']);
        return (is_on_its_lines || is_relation || has_notation(latex))
            .then(|| block(text, range, latex));
    }
    let follows_number =
        text[..start].trim_end_matches(' ').ends_with(|c: char| c.is_ascii_digit());
    let is_prose = open == "$"
        && (!(latex.starts_with(' ') || latex.ends_with(' '))
            || (follows_number && !has_notation(latex))
            || text[range.end..]
                .starts_with(|c: char| c.is_ascii_alphanumeric() || "{(".contains(c))
            || latex.contains(" | "));
    let is_short = longest_word == 1 || (longest_word <= 3 && latex.contains(['=', '<', '>', '(']));
    (!is_prose && !latex.contains('\n') && (is_short || has_notation(latex))).then(|| Formula {
        range,
        latex: latex.into(),
        is_block: false,
    })
}

/// Returns whether a text has a command of LaTeX, a script or an equation.
fn has_notation(text: &str) -> bool {
    let is_command = |rest: &str| rest.chars().take_while(char::is_ascii_alphabetic).count() > 1;
    let is_subscript = |(before, _): (&str, &str)| {
        let word = before.rsplit(|c: char| !c.is_alphabetic() && c != '\\').next();
        word.is_some_and(|word| (1..=2).contains(&word.len()) && !word.ends_with('\\'))
    };
    text.split('\\').skip(1).any(is_command)
        || text.contains('^')
        || text.contains(" = ")
        || text.split_once('_').is_some_and(is_subscript)
}

/// Creates a displayed formula, without the marks of the quotations that it is in.
fn block(text: &str, range: Range<usize>, body: &str) -> Formula {
    let line = text[..range.start].rsplit('\n').next().unwrap_or_default();
    let marks: &[char] = if line.trim_start().starts_with('>') { &['>', ' ', '\t'] } else { &[] };
    let latex = body.split_inclusive('\n').map(|line| line.trim_start_matches(marks)).collect();
    Formula { range, latex, is_block: true }
}
