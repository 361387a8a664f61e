//! The preprocessor's step that follows the outline of the notebook: it fills in the tables, and gives an owner's
//! exercises and questions the anchors and classes that those of the lessons have.

use anyhow::{Error, Result};
use front::course::markdown::headings;
use front::course::{Course, Exercise, is_of_the_course};
use front::project::Project;
use notes::page::{Page, parser};
use notes::problem::Problem;
use pulldown_cmark::{Event, TagEnd};

use crate::{cards, contents, generated, solutions};

/// The last element of an owner's page. `theme/progress.js` tracks the pages that have it.
const OWN_PAGE: &str = "\n\n<div class=\"own-page\" hidden></div>\n";

/// The outline with the pages as they are published.
pub struct Outline {
    course: Course,
    pages: Vec<Page>,
}

impl Outline {
    /// Reads the outline, and the pages with or without their `solutions`.
    pub fn read(project: &Project, solutions: bool) -> Result<Self> {
        Ok(Self {
            course: Course::read(project).map_err(Error::msg)?,
            pages: solutions::pages(project, solutions)?,
        })
    }

    /// Returns the page with this path below `src/`.
    pub(crate) fn page(&self, page: &str) -> Option<&Page> {
        self.pages.iter().find(|it| it.below_src() == page)
    }

    /// Prints a warning for each question or exercise of a page below `src/` that has to be left out.
    pub(crate) fn warn_about(&self, project: &Project, page: &str) -> Result<()> {
        let Ok(source) = Page::read(project, &project.src().join(page)) else { return Ok(()) };
        let mut warnings = duplicates(&self.course);
        warnings.retain(|warning| warning.file == source.name);
        warnings.extend(cards::unreadable(project, &self.course, &[source])?);
        warnings.iter().for_each(|warning| eprintln!("warning: {warning}"));
        Ok(())
    }

    /// Returns the text of a page below `src/` as readers see it.
    pub fn shown(&self, page: &str, text: &str) -> String {
        let text = self.with_tables(page, &with_anchors(&cards::in_the_usual_form(text)));
        let is_own =
            !is_of_the_course(&format!("src/{page}")) && self.course.chapter_of(page).is_some();
        let marked = format!("{text}{OWN_PAGE}");
        // A block of code that is never closed would show the element as text.
        if is_own && parser(&marked).last() == Some(Event::End(TagEnd::HtmlBlock)) {
            marked
        } else {
            text
        }
    }

    fn with_tables(&self, page: &str, text: &str) -> String {
        let base = "../".repeat(page.matches('/').count());
        generated::replaced(text, |block| {
            let table = contents::table(block.name, &self.course, &self.pages, &base)?;
            if block.is_edited(&table) {
                eprintln!("warning: {}", self.edited(page, block.name));
                return None;
            }
            Some(table)
        })
    }

    /// Returns the warning about a table that was edited by hand, with its line in the page's file.
    fn edited(&self, page: &str, table: &str) -> Problem {
        let source = self.page(page);
        let blocks = source.map(|source| generated::blocks(&source.text)).unwrap_or_default();
        let line = blocks.iter().find(|block| block.name == table).map(|block| block.line);
        Problem { file: format!("src/{page}"), line, what: generated::EDITED.into() }
    }
}

/// Returns a problem for each exercise whose number is taken.
pub fn duplicates(course: &Course) -> Vec<Problem> {
    let problem = |(exercise, what): &(Exercise, String)| {
        Problem::at(&format!("src/{}", exercise.page), exercise.line, what)
    };
    course.exercises.duplicates.iter().map(problem).collect()
}

/// Gives each exercise the anchor `exercise-N`, besides the id that its heading has anyway.
fn with_anchors(text: &str) -> String {
    let mut lines: Vec<String> = text.split_inclusive('\n').map(str::to_owned).collect();
    for heading in headings(text) {
        let Some(Exercise { number, .. }) = Exercise::under(&heading, "") else { continue };
        let id = format!("exercise-{number}");
        let line = &mut lines[heading.line - 1];
        let alone = Page {
            name: String::new(),
            path: "".into(),
            text: format!("# {}", line.trim_start_matches([' ', '#'])),
        };
        if !alone.headings().contains(&id) {
            let at = line.find(&heading.text).unwrap_or_default();
            line.insert_str(at, &format!("<span id=\"{id}\"></span>"));
        }
    }
    lines.concat()
}
