//! Cuts a page into the sections that the search finds.

use std::collections::BTreeSet;
use std::ops::Range;

use notes::document::Document;
use notes::html;
use pulldown_cmark::{Event, Tag, TagEnd};

/// The text from one heading of up to three levels to the next.
#[derive(Default)]
pub(super) struct Section {
    pub(super) id: String,
    pub(super) title: String,
    /// Its paragraphs, list items and table rows.
    pub(super) paragraphs: Vec<String>,
    /// The text of its code blocks, HTML blocks, table heads and smaller headings.
    pub(super) others: Vec<String>,
}

impl Section {
    /// Returns the words of the section that `prose` lacks, each once. Code repeats its names, so this is much shorter.
    pub(super) fn words_not_in(&self, prose: &[String]) -> String {
        let known: BTreeSet<_> = words(prose).collect();
        let all: BTreeSet<_> = words(&self.paragraphs).chain(words(&self.others)).collect();
        all.difference(&known).copied().collect::<Vec<_>>().join(" ")
    }
}

fn words(texts: &[String]) -> impl Iterator<Item = &str> {
    let all = texts.iter().flat_map(|it| it.split(|c: char| !c.is_alphanumeric() && c != '_'));
    all.filter(|word| word.len() > 2 && word.starts_with(char::is_alphabetic))
}

/// Returns the sections of a page, without the blocks that touch the bytes `left_out`.
pub(super) fn sections(page: &Document, left_out: &[Range<usize>]) -> Vec<Section> {
    let (mut headings, mut text) = (page.headings().into_iter(), String::new());
    let (mut sections, mut section) = (Vec::new(), Section::default());
    for (event, bytes) in page.events() {
        let finish = |text: &mut String, list: &mut Vec<String>| {
            let is_left_out =
                left_out.iter().any(|it| it.start < bytes.end && bytes.start < it.end);
            list.extend(shown(text).filter(|_| !is_left_out));
            text.clear();
        };
        match event {
            Event::Text(more) | Event::Code(more) | Event::Html(more) => text += more,
            Event::SoftBreak | Event::HardBreak | Event::Start(Tag::Item) => text += " ",
            Event::Start(Tag::TableCell) if !text.is_empty() => text += " · ",
            Event::End(TagEnd::Heading(_)) => match headings.next().filter(|it| it.level <= 3) {
                Some(heading) => {
                    sections.push(section);
                    section =
                        Section { id: heading.id, title: heading.plain, ..Section::default() };
                    text.clear();
                }
                None => finish(&mut text, &mut section.others),
            },
            Event::End(TagEnd::HtmlBlock) => {
                text = html::text(&text);
                finish(&mut text, &mut section.others);
            }
            Event::End(TagEnd::CodeBlock | TagEnd::TableHead) => {
                finish(&mut text, &mut section.others);
            }
            Event::End(
                TagEnd::Paragraph
                | TagEnd::Item
                | TagEnd::TableRow
                | TagEnd::DefinitionListTitle
                | TagEnd::DefinitionListDefinition,
            ) => {
                finish(&mut text, &mut section.paragraphs);
            }
            _ => {}
        }
    }
    sections.push(section);
    sections.retain(|it| !(it.id.is_empty() && it.paragraphs.is_empty() && it.others.is_empty()));
    sections
}

/// Returns the text of a block in one line, unless it is empty or only sets the title of the browser's tab.
fn shown(text: &str) -> Option<String> {
    let block = text.split_whitespace().collect::<Vec<_>>().join(" ");
    (!block.is_empty() && !block.starts_with("{{#title ")).then_some(block)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_directive_for_the_title_is_no_paragraph() {
        let page = Document::of("# A\n\n{{#title B}}\n\nText\n");
        assert_eq!(sections(&page, &[])[0].paragraphs, ["Text"]);
    }
}
