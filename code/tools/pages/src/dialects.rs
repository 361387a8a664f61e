//! Translates notes from Obsidian, Typora and GitHub into mdBook's Markdown. All other text stays as it is.

mod callouts;
mod links;
mod math;
#[cfg(test)]
mod tests;
mod vault;

use std::ops::Range;

use front::project::Project;
use notes::dialects::{between, formulas, masked, without_comments, without_front_matter};
use notes::include;
use notes::page::{Page, parser};
use notes::problem::Problem;
use pulldown_cmark::{Event, Tag};

pub(crate) use vault::{Vault, published};

/// Replacements in a text, and its mistakes with their offsets.
#[derive(Default)]
struct Changes {
    edits: Vec<(Range<usize>, String)>,
    mistakes: Vec<(usize, String)>,
}

impl Changes {
    fn of(vault: &Vault<'_>, page: &str, text: &str) -> Self {
        let (mut changes, formulas) = (Self::default(), formulas(text));
        math::translate(&formulas, &mut changes);
        let markdown = masked(text, &formulas);
        links::translate(vault, page, &markdown, &mut changes);
        links::translate_wiki(vault, page, text, &markdown, &mut changes);
        changes.highlight(&markdown);
        changes.keep_ids(text);
        callouts::translate(&markdown, &mut changes);
        changes.edits.sort_by_key(|(range, _)| range.start);
        changes.mistakes.sort();
        changes
    }

    /// Marks `==highlighted text==` within a line.
    fn highlight(&mut self, text: &str) {
        for Range { start, end } in between(text, "==") {
            if !text[start..end].contains('\n') && !text[..end - 2].ends_with(' ') {
                self.edits.extend([
                    (start..start + 2, "<mark>".into()),
                    (end - 2..end, "</mark>".into()),
                ]);
            }
        }
    }

    /// Gives each changed heading the id of its source, which is the one that links and cards use.
    fn keep_ids(&mut self, text: &str) {
        if self.edits.is_empty() {
            return;
        }
        let mut starts: Vec<_> = self.edits.iter().map(|(range, _)| range.start).collect();
        starts.sort_unstable();
        let headings = parser(text)
            .into_offset_iter()
            .filter(|it| matches!(it.0, Event::Start(Tag::Heading { .. })));
        for ((_, range), id) in headings.zip(heading_ids(text)) {
            let heading = text[range.clone()].trim_end();
            let end = range.start + heading.len();
            let next = starts.get(starts.partition_point(|at| *at < range.start));
            if next.is_some_and(|at| *at < end)
                && heading.starts_with('#')
                && !heading.ends_with('}')
            {
                self.edits.push((end..end, format!(" {{#{id}}}")));
            }
        }
    }

    fn applied(&self, text: &str) -> String {
        let (mut result, mut at) = (String::new(), 0);
        for (range, new) in &self.edits {
            // An edit inside a replaced part has no effect.
            if let Some(kept) = text.get(at..range.start) {
                result.extend([kept, new]);
                at = range.end;
            }
        }
        result + &text[at..]
    }
}

fn heading_ids(text: &str) -> Vec<String> {
    Page { name: String::new(), path: "".into(), text: text.into() }.headings()
}

/// Translates the `content` of the page with this path below `src/`, and returns its mistakes too.
pub(crate) fn page(vault: &Vault<'_>, page: &str, content: &str) -> (String, Vec<Problem>) {
    let text = without_comments(&without_front_matter(content));
    let changes = Changes::of(vault, page, &text);
    let problems = if changes.mistakes.is_empty() { Vec::new() } else { problems(vault, page) };
    (changes.applied(&text), problems)
}

/// Translates a part of a page.
pub(crate) fn part(vault: &Vault<'_>, page: &str, text: &str) -> String {
    Changes::of(vault, page, text).applied(text)
}

/// Translates only the formulas, in a line of HTML.
pub(crate) fn with_formulas(html: &str) -> String {
    let mut changes = Changes::default();
    math::translate(&formulas(html), &mut changes);
    changes.applied(html)
}

/// Finds the mistakes in the page on disk, whose lines have not been moved by includes and pictures.
fn problems(vault: &Vault<'_>, page: &str) -> Vec<Problem> {
    let project: &Project = vault.project;
    let Ok(source) = Page::read(project, &project.src().join(page)) else { return Vec::new() };
    let (lines, _) = include::expand(project, &source);
    let text: String = lines.iter().flat_map(|line| [&*line.text, "\n"]).collect();
    let text = without_comments(&without_front_matter(&text));
    let ends: Vec<_> = text.match_indices('\n').map(|(at, _)| at).collect();
    let located = |(at, what)| {
        let line = lines.get(ends.partition_point(|end| *end < at))?;
        Some(Problem::at(&line.file, line.number, what))
    };
    Changes::of(vault, page, &text).mistakes.into_iter().filter_map(located).collect()
}

/// Escapes a text so that it means the same in Markdown and in HTML, and takes one line.
pub(crate) fn literal(text: &str) -> String {
    let escaped = |c| {
        if "\\`*_[]<>&|~$\"'{}\r\n".contains(c) {
            format!("&#{};", u32::from(c))
        } else {
            String::from(c)
        }
    };
    text.chars().map(escaped).collect()
}
