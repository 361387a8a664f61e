//! Reads the questions from the pages.

use std::path::Path;

use pulldown_cmark::{CowStr, Event, Tag, html::push_html};

use super::{PAGE, Question};
use crate::course::{Registered as Exercise, Section};
use crate::diagrams;
use crate::page::{Page, parser};
use crate::project::clean;

const QUESTION: &str = "<details class=\"check\">";
/// A question on an exercise, which a teacher hides with the solutions.
const ON_EXERCISE: &str = "<details class=\"solution\">";

/// Returns the questions under "Check yourself" on the pages of a section.
pub(super) fn of_section<'a>(section: &'static Section, pages: &'a [Page]) -> Vec<Question<'a>> {
    let mut questions = Vec::new();
    for path in section.pages() {
        let Some(page) = page_at(path, pages) else { continue };
        for (question, answer) in folded(&page.text, QUESTION) {
            let question = one_line(question);
            questions.push(Question {
                section,
                exercise: None,
                page: path,
                from: page,
                question,
                answer,
            });
        }
    }
    questions
}

/// Returns the questions on the exercises: `<summary>Exercise 4: …</summary>`.
pub(super) fn on_exercises(pages: &[Page]) -> Vec<Question<'_>> {
    let Some(from) = pages.iter().find(|page| page.name == PAGE) else { return Vec::new() };
    let question = |(question, answer)| {
        let question = one_line(question);
        let (number, question) = question.strip_prefix("Exercise ")?.split_once(": ")?;
        let exercise = Exercise::find(number.parse().ok()?)?;
        let (section, page) = (Section::find(exercise.section)?, exercise.page()?);
        let question = question.to_owned();
        Some(Question { section, exercise: Some(exercise), page, from, question, answer })
    };
    folded(&from.text, ON_EXERCISE).filter_map(question).collect()
}

/// Returns the page at that path below `src/`.
pub(super) fn page_at<'a>(path: &str, pages: &'a [Page]) -> Option<&'a Page> {
    pages.iter().find(|page| page.name.strip_prefix("src/") == Some(path))
}

/// Returns the summary and the body of each folded part that begins with `open`.
fn folded<'a>(text: &'a str, open: &'a str) -> impl Iterator<Item = (&'a str, &'a str)> {
    text.split(open).skip(1).filter_map(|part| {
        let (part, _) = part.split_once("</details>")?;
        let (_, part) = part.split_once("<summary>")?;
        part.split_once("</summary>")
    })
}

fn one_line(text: &str) -> String {
    text.split_whitespace().collect::<Vec<_>>().join(" ")
}

/// Renders Markdown of the page `from` as HTML, with links relative to the root of the notebook.
pub(super) fn html(markdown: &str, from: &Page) -> String {
    let markdown = diagrams::drawn_in_part(markdown);
    let events = parser(&markdown).map(|event| match event {
        Event::Start(Tag::Link { link_type, dest_url, title, id }) => {
            let dest_url = CowStr::from(from_root(&dest_url, from));
            Event::Start(Tag::Link { link_type, dest_url, title, id })
        }
        other => other,
    });
    let mut html = String::new();
    push_html(&mut html, events);
    html.trim().to_owned()
}

/// Makes a link on the page `from` relative to the root of the notebook.
fn from_root(target: &str, from: &Page) -> String {
    if target.contains("://") || target.starts_with("mailto:") {
        return target.to_owned();
    }
    let page = Path::new(from.name.strip_prefix("src/").unwrap_or(&from.name));
    let (file, id) = target.split_once('#').map_or((target, None), |(file, id)| (file, Some(id)));
    let file = match file {
        "" => page.to_path_buf(),
        file => clean(&page.parent().unwrap_or(Path::new("")).join(file)),
    };
    let file = address(&file.display().to_string().replace('\\', "/"));
    id.map_or_else(|| file.clone(), |id| format!("{file}#{id}"))
}

/// Returns the address of a page, or of another file, below `src/`.
pub(super) fn address(file: &str) -> String {
    file.strip_suffix(".md").map_or_else(|| file.to_owned(), |page| format!("{page}.html"))
}
