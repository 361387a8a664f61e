//! Obsidian's `%%comments%%`, which must not be published.
//!
//! If one mark is overlooked, all later marks pair up wrongly, and every later comment shows. As in Obsidian, any mark
//! in prose therefore begins a comment, even within a word, and the next one outside code ends it.

use std::collections::BTreeSet;
use std::ops::Range;

use pulldown_cmark::{Event, Tag, TagEnd};

use super::between_tags;
use crate::document::Document;

const MARK: &str = "%%";

/// The comments of a page.
#[derive(Debug, Default)]
pub struct Comments {
    /// The place of each comment, with its marks.
    pub closed: Vec<Range<usize>>,
    /// The place of a last mark that has no partner.
    pub unclosed: Option<usize>,
}

impl Comments {
    /// Finds the comments of a page.
    pub fn of(page: &Document) -> Self {
        let mut comments = Comments::default();
        if !page.text().contains(MARK) {
            return comments;
        }
        let is_escaped = |at: &usize| page.text()[..*at].ends_with('\\');
        let openings = BTreeSet::from_iter(in_prose(page).into_iter().filter(|at| !is_escaped(at)));
        for at in outside_code(page) {
            match comments.unclosed.take() {
                Some(start) => comments.closed.push(start..at + MARK.len()),
                None => comments.unclosed = openings.get(&at).copied(),
            }
        }
        comments
    }

    /// Returns the comments whose marks may have been meant as text, as in `hash %% n` or `5%%`.
    pub fn surprising(&self, page: &Document) -> impl Iterator<Item = &Range<usize>> {
        self.closed.iter().filter(|comment| {
            let before = page.margin(comment.start);
            let mut lines = page.text()[comment.start..comment.end].lines();
            let spans_paragraphs = lines.any(|line| line.trim_matches([' ', '\t', '>']).is_empty());
            spans_paragraphs && before.contains(char::is_alphanumeric)
                || before.ends_with(|c: char| c.is_ascii_digit())
        })
    }
}

/// Returns the marks in a part of a text. In `99%%%`, the first sign belongs to the number.
fn marks(text: &str, part: Range<usize>) -> impl Iterator<Item = usize> {
    let places = text[part.clone()].match_indices(MARK).map(move |(at, _)| part.start + at);
    places.map(|at| {
        let has_three = text[at..].starts_with("%%%") && !text[at..].starts_with("%%%%");
        at + usize::from(has_three && text[..at].ends_with(|c: char| c.is_ascii_digit()))
    })
}

/// Returns the marks that can end a comment. Indented lines count, because nobody writes a comment with Markdown in mind.
fn outside_code(page: &Document) -> BTreeSet<usize> {
    let text = page.text();
    let mut found = BTreeSet::from_iter(marks(text, 0..text.len()));
    for (event, range) in page.events() {
        let is_code = match event {
            // A backtick after a letter was meant as an apostrophe.
            Event::Code(_) => !text[..range.start].ends_with(|c: char| c.is_ascii_alphabetic()),
            Event::Start(Tag::CodeBlock(kind)) => kind.is_fenced(),
            _ => false,
        };
        if is_code {
            for at in marks(text, range.clone()) {
                found.remove(&at);
            }
        }
    }
    found
}

/// Returns the marks in prose, including the prose between tags of HTML.
fn in_prose(page: &Document) -> Vec<usize> {
    let (text, mut found, mut is_code) = (page.text(), Vec::new(), false);
    for (event, range) in page.events() {
        match event {
            Event::Start(Tag::CodeBlock(_)) | Event::End(TagEnd::CodeBlock) => is_code = !is_code,
            Event::Start(Tag::HtmlBlock) if text[range.clone()].contains(MARK) => {
                for part in between_tags(text, range.clone()) {
                    let inner = in_prose(&Document::of(&text[part.clone()]));
                    found.extend(inner.into_iter().map(|at| part.start + at));
                }
            }
            Event::Text(_) if !is_code => found.extend(marks(text, range.clone())),
            _ => {}
        }
    }
    found
}

#[cfg(test)]
mod tests {
    use crate::dialects::without_comments;
    use crate::document::Document;

    const COMMENTS: [&str; 14] = [
        "99%%%secret 28%%",
        "%%don`t tell the secret%% and `code` %%secret%%",
        "a%% secret %%",
        "[[a]]%%secret%%",
        "5%%secret%%",
        "slide 12%% secret 13%%",
        "%% secret of 2026%%",
        "5\\%% of it %%ask[^a]%%\n\n[^a]: secret[^b]\n\n[^b]: secret",
        "%%\n\n<details>\n<summary>secret</summary>\n\nsecret\n\n</details>\n%%",
        "<div>%%secret <b>secret</b>%%</div>",
        "<hr>\n%%\n\nsecret\n%%",
        "%% secret\n\n    secret %%",
        "%%\n\n| secret |\n| --- |\n| secret | %%",
        "%%\n```mermaid\n%% secret\n```\n%%",
    ];

    #[test]
    fn any_two_comments_are_removed_and_the_text_between_them_stays() {
        for first in COMMENTS {
            for second in COMMENTS {
                let text = format!("{first}\n\npublic\n\n{second}\n");
                for text in [text.replace('\n', "\r\n"), text] {
                    let page = without_comments(&Document::of(&text));
                    assert!(
                        page.text().contains("public") && !page.text().contains("secret"),
                        "{text}"
                    );
                }
            }
        }
    }
}
