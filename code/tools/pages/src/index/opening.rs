//! The title and the first paragraph of a page, for its link preview and its entry in the sidebar.

use notes::document::Document;
use pulldown_cmark::{Event, HeadingLevel, Tag, TagEnd};

use crate::cache::kept;

/// The length of the longest description, in characters.
const LONGEST: usize = 200;

/// The first heading and the first paragraph of a page, as plain text.
pub(crate) struct Opening {
    pub(crate) title: Option<String>,
    pub(crate) paragraph: Option<String>,
    /// Whether the title has the badge *beyond the course*.
    pub(crate) is_beyond: bool,
}

kept!(Opening { title, paragraph, is_beyond });

impl Opening {
    pub(crate) fn of(page: &Document) -> Self {
        let (title, paragraph) = opening(page);
        let classes = page.events().iter().find_map(|(event, _)| match event {
            Event::Start(Tag::Heading { level: HeadingLevel::H1, classes, .. }) => Some(classes),
            _ => None,
        });
        let is_beyond = classes.is_some_and(|all| all.iter().any(|class| &**class == "beyond"));
        Self { title, paragraph: paragraph.map(|it| shortened(&it)), is_beyond }
    }
}

/// Returns the first heading and the first paragraph of a page, as plain text. Nothing after the start of a fold or
/// a callout is read, because a fold may hold a solution.
fn opening(page: &Document) -> (Option<String>, Option<String>) {
    let (mut title, mut text) = (None, String::new());
    let end = page.folds().first().map_or(usize::MAX, |fold| fold.element.open.start);
    for (event, range) in page.events().iter().take_while(|(_, range)| range.start < end) {
        let words = || {
            let text = with_labels(&text);
            text.split_whitespace().collect::<Vec<_>>().join(" ")
        };
        match event {
            Event::Start(Tag::BlockQuote(None)) if page.text()[range.clone()].contains("[!") => {
                break;
            }
            Event::Start(Tag::Heading { .. } | Tag::Paragraph) => text.clear(),
            Event::Text(part) | Event::Code(part) => text += part,
            Event::SoftBreak | Event::HardBreak => text.push(' '),
            Event::End(TagEnd::Heading(_)) if title.is_none() => title = Some(words()),
            // Directives such as `{{#include}}` and `[TOC]` are not expanded here.
            Event::End(TagEnd::Paragraph) if text.trim().contains(' ') && !text.contains("{{") => {
                return (title, Some(words()));
            }
            _ => {}
        }
    }
    (title, None)
}

/// Replaces each wiki link by the words that a reader sees, because the name of its page may be private.
fn with_labels(text: &str) -> String {
    let mut parts = text.split("[[");
    let mut plain = parts.next().unwrap_or_default().to_owned();
    for part in parts {
        let (link, rest) = part.split_once("]]").unwrap_or(("", part));
        plain.extend([link.split_once('|').map_or(link, |(_, label)| label), rest]);
    }
    plain
}

/// Cuts a long text after a sentence, or else after a word.
fn shortened(text: &str) -> String {
    let Some((end, _)) = text.char_indices().nth(LONGEST) else { return text.to_owned() };
    let start = &text[..end];
    match [". ", "? "].iter().filter_map(|stop| start.rfind(stop)).max() {
        Some(stop) if stop > end / 3 => start[..=stop].to_owned(),
        _ => format!("{} …", start.rsplit_once(' ').map_or(start, |(words, _)| words)),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_page_is_described_by_its_first_paragraph_but_never_by_a_fold() {
        let page =
            "# A `b`\n\n{{#include x}}\n\nA <dfn title=\"T.\">node</dfn>\n*fails*.\n\nMore.\n";
        assert_eq!(
            opening(&Document::of(page)),
            (Some("A b".into()), Some("A node fails.".into()))
        );
        let folded = "# A\n\n<details class=\"solution\">\n\nSecret.\n\n</details>\n";
        assert_eq!(opening(&Document::of(folded)), (Some("A".into()), None));
    }

    #[test]
    fn a_long_description_ends_after_a_sentence_or_a_word() {
        let sentence = format!("{}end.", "wörd ".repeat(25));
        assert_eq!(shortened(&format!("{sentence} {sentence}")), sentence);
        assert_eq!(shortened(&"wörd ".repeat(50)), format!("{}…", "wörd ".repeat(40)));
    }
}
