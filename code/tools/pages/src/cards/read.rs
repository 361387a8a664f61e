//! Reads the questions from the pages.

use std::path::Path;

use anyhow::Result;
use front::course::markdown::headings;
use front::course::{Course, Exercise};
use front::project::{Project, clean};
use notes::include::{self, Line};
use notes::page::{Page, parser};
use notes::problem::Problem;
use pulldown_cmark::{CowStr, Event, Tag, html::push_html};

use super::folds::{self, Fold};
use super::{PAGE, Question};
use crate::diagrams;
use crate::dialects::Vault;
use crate::solutions;

/// The questions of a notebook.
#[derive(Default)]
pub(super) struct Questions<'a> {
    /// For each section, the questions of its pages and then those on its exercises.
    pub(super) all: Vec<Question<'a>>,
    /// What looks like a question or an exercise, and cannot be read as one.
    pub(super) unreadable: Vec<Problem>,
}

impl<'a> Questions<'a> {
    /// Reads the questions. Without `solutions`, none comes from a solution, and no answer contains one.
    pub(super) fn read(
        project: &Project,
        course: &'a Course,
        pages: &'a [Page],
        solutions: bool,
    ) -> Result<Self> {
        let mut questions = Self::default();
        let mut on_exercises = Vec::new();
        for path in course.sections().flat_map(|section| section.pages()) {
            let Some(page) = page_at(path, pages) else { continue };
            let source = Source::of(project, page, solutions)?;
            questions.add(course, path, &source);
            if page.name == PAGE {
                on_exercises = questions.on_exercises(course, &source);
            }
        }
        questions.all.extend(on_exercises);
        questions.all.sort_by_key(|it| course.sections().position(|section| section == it.section));
        Ok(questions)
    }

    /// Adds the questions of the page at `path`.
    fn add(&mut self, course: &'a Course, path: &'a str, source: &Source<'a>) {
        let Some(section) = course.section_of(path) else { return };
        let folds = folds::questions(&source.text);
        for fold in &folds {
            let Some((question, answer)) = self.readable(fold, source) else { continue };
            let (from, anchor) = (source.page, fold.id.clone());
            self.all.push(Question {
                section,
                exercise: None,
                page: path,
                from,
                anchor,
                question,
                answer,
            });
        }
        let strays = folds::strays(&source.text, &folds).into_iter();
        self.unreadable.extend(strays.map(|(at, what)| source.problem(at, what)));
        self.unreadable.extend(source.included_exercises());
    }

    /// Returns the questions on the exercises: `<summary>Exercise 4: …</summary>` in a solution.
    fn on_exercises(&mut self, course: &'a Course, source: &Source<'a>) -> Vec<Question<'a>> {
        let mut questions = Vec::new();
        for fold in folds::all(&source.text).iter().filter(|fold| fold.has_class("solution")) {
            let Some((summary, answer)) = self.readable(fold, source) else { continue };
            let question = || {
                let (number, question) = summary.strip_prefix("Exercise ")?.split_once(':')?;
                let exercise = course.exercises.find(number.trim().parse().ok()?)?;
                let (section, page) = (course.section_of(&exercise.page)?, &*exercise.page);
                let (from, anchor, question) =
                    (source.page, fold.id.clone(), question.trim().into());
                let exercise = Some(exercise.number);
                Some(Question { section, exercise, page, from, anchor, question, answer })
            };
            let what = "this question is no card: begin it with `Exercise N:`, where N is an exercise of a page in SUMMARY.md";
            match question() {
                Some(question) => questions.push(question),
                None => self.unreadable.push(source.problem(fold.tag.start, what.into())),
            }
        }
        questions
    }

    /// Returns question and answer, or records why the fold has none.
    fn readable(&mut self, fold: &Fold, source: &Source<'_>) -> Option<(String, String)> {
        let read = fold.read(&source.text);
        read.map_err(|what| self.unreadable.push(source.problem(fold.tag.start, what))).ok()
    }
}

/// A page with the text and the code that it includes.
struct Source<'a> {
    page: &'a Page,
    text: String,
    /// The origin of each line of the text, as long as no solution is cut out.
    lines: Vec<Line>,
}

impl<'a> Source<'a> {
    fn of(project: &Project, page: &'a Page, solutions: bool) -> Result<Self> {
        // Pictures are large, and a card shows none in its answer.
        let is_picture = |line: &str| {
            include::is_include(line) && (line.contains(".html") || line.contains(".svg"))
        };
        let lines = page.text.lines().map(|line| if is_picture(line) { "" } else { line });
        let text = lines.flat_map(|line| [line, "\n"]).collect();
        let (name, path) = (page.name.clone(), page.path.clone());
        let (lines, _) = include::expand(project, &Page { name, path, text });
        let text: String = lines.iter().flat_map(|line| [&*line.text, "\n"]).collect();
        let mut text = notes::dialects::without_comments(&text);
        if !solutions {
            text = solutions::hidden(&Vault::new(project), page.below_src(), &text)?;
        }
        Ok(Self { page, text, lines })
    }

    fn problem(&self, at: usize, what: String) -> Problem {
        self.problem_in_line(self.text[..at].matches('\n').count(), what)
    }

    fn problem_in_line(&self, index: usize, what: String) -> Problem {
        match self.lines.get(index) {
            Some(line) => Problem::at(&line.file, line.number, what),
            None => Problem::new(&self.page.name, what),
        }
    }

    /// Returns the exercises whose headings are in included files, where `cargo book exercise` does not look.
    fn included_exercises(&self) -> Vec<Problem> {
        let exercises = headings(&self.text).into_iter().filter_map(|it| Exercise::under(&it, ""));
        let what =
            format!("this exercise is in no table: move its heading into {}", self.page.name);
        let problems = exercises.map(|it| self.problem_in_line(it.line - 1, what.clone()));
        problems.filter(|problem| problem.file != self.page.name).collect()
    }
}

/// Returns the page at that path below `src/`.
pub(super) fn page_at<'a>(path: &str, pages: &'a [Page]) -> Option<&'a Page> {
    pages.iter().find(|page| page.name.strip_prefix("src/") == Some(path))
}

/// Renders Markdown of the page `from` as HTML, with links relative to the root of the notebook.
pub(super) fn html(markdown: &str, from: &Page) -> String {
    let markdown = diagrams::drawn_in_part(markdown);
    let events = parser(&markdown).map(|event| match event {
        Event::Start(Tag::Link { link_type, dest_url, title, id }) => {
            let dest_url = CowStr::from(from_root(&dest_url, from));
            Event::Start(Tag::Link { link_type, dest_url, title, id })
        }
        Event::Start(Tag::Image { link_type, dest_url, title, id }) => {
            let dest_url = CowStr::from(from_root(&dest_url, from));
            Event::Start(Tag::Image { link_type, dest_url, title, id })
        }
        Event::InlineHtml(tag) if tag.starts_with("<img ") => {
            Event::InlineHtml(rebased(&tag, "src=\"", from).into())
        }
        Event::InlineHtml(tag) if tag.starts_with("<a class=\"embed\" ") => {
            Event::InlineHtml(linked(&tag, from).into())
        }
        other => other,
    });
    let mut html = String::new();
    push_html(&mut html, events);
    html.trim().to_owned()
}

/// Returns inline HTML of the page `from`, with links relative to the root of the notebook.
pub(super) fn linked(html: &str, from: &Page) -> String {
    rebased(html, "href=\"", from)
}

/// Makes the address after each `opening` of an attribute relative to the root of the notebook.
fn rebased(html: &str, opening: &str, from: &Page) -> String {
    let mut parts = html.split(opening);
    let first = parts.next().unwrap_or_default().to_owned();
    parts.fold(first, |html, part| {
        let (target, rest) = part.split_at(part.find('"').unwrap_or(part.len()));
        format!("{html}{opening}{}{rest}", from_root(target, from))
    })
}

/// Makes a link on the page `from` relative to the root of the notebook.
fn from_root(target: &str, from: &Page) -> String {
    if target.contains("://") || target.starts_with("mailto:") || target.starts_with("data:") {
        return target.to_owned();
    }
    let page = Path::new(from.below_src());
    let (file, id) = target.split_once('#').map_or((target, None), |(file, id)| (file, Some(id)));
    let file = match file {
        "" => address(from.below_src()).into(),
        file => clean(&page.parent().unwrap_or(Path::new("")).join(file)),
    };
    let file = file.display().to_string().replace('\\', "/");
    // In an address, these signs are not part of a file's name.
    let file = if file.contains(['%', '?']) { as_html(&file) } else { address(&file) };
    id.map_or_else(|| file.clone(), |id| format!("{file}#{id}"))
}

/// Returns the address of a page, or of another file, below `src/`.
pub fn address(file: &str) -> String {
    as_html(&crate::dialects::published(file))
}

fn as_html(file: &str) -> String {
    file.strip_suffix(".md").map_or_else(|| file.to_owned(), |page| format!("{page}.html"))
}
