//! Gives an owner's pages, exercises and questions the anchors and classes that those of the lessons have.

use front::course::is_of_the_course;
use notes::document::{Document, Edits, Element};

use crate::index::outline::Outline;
use crate::read::questions;

/// The last element of an owner's page. `theme/progress.js` tracks the pages that have it.
const OWN_PAGE: &str = "\n\n<div class=\"own-page\" hidden></div>\n";
/// The mark of an exercise whose number counts only on its page. `theme/progress.js` stores it with that page.
const OWN_NUMBER: &str = "<span class=\"own-number\"></span>";

/// The place of a page in the notebook, as far as it changes the page.
#[derive(Debug, Default)]
pub struct Forms {
    /// Whether it is an owner's page in a chapter.
    is_own: bool,
    /// The numbers of its exercises that another page has first.
    taken: Vec<u32>,
}

impl Forms {
    /// Returns the place of a page below `src/`.
    pub fn of(outline: &Outline<'_>, page: &str) -> Self {
        let own = outline.pages.get(page).into_iter().flat_map(|it| &it.stated.exercises);
        let is_taken =
            |number: &u32| outline.course.exercises.find(*number).is_some_and(|it| it.page != page);
        Self {
            is_own: outline.in_chapters.contains(page) && !is_of_the_course(&format!("src/{page}")),
            taken: own.map(|exercise| exercise.number).filter(is_taken).collect(),
        }
    }
}

/// Marks the page, its questions and its exercises. Each of these gets the anchor `exercise-N`, besides its heading's id.
pub fn edits(page: &Document, forms: &Forms) -> Edits {
    let (mut edits, headings) = (of_questions(page), page.headings());
    for (number, at) in headings.iter().filter_map(|it| Some((it.exercise?, it.title.start))) {
        if forms.taken.contains(&number) {
            edits.insert(at, OWN_NUMBER);
        }
        let id = format!("exercise-{number}");
        if headings.iter().all(|it| it.id != id) {
            edits.insert(at, format!("<span id=\"{id}\"></span>"));
        }
    }
    if forms.is_own && !page.ends_in_code() {
        edits.append(OWN_PAGE);
    }
    edits
}

/// Gives each question the form that the styles, the scripts and the PDFs know: the class `check`, and HTML in its summary.
fn of_questions(page: &Document) -> Edits {
    let mut edits = Edits::default();
    for fold in questions::folds(page) {
        let (Ok((question, _)), Some(summary)) = (questions::read(page, &fold), fold.summary)
        else {
            continue;
        };
        if !page.text()[summary.clone()].split_whitespace().eq(question.split_whitespace()) {
            edits.replace(summary, question);
        }
        let Element { tag, open, .. } = fold.element;
        let [classes, id] =
            ["class", "id"].map(|it| Some(tag.attribute(it)?.replace('"', "&quot;")));
        match classes {
            None => edits.insert(open.start + "<details".len(), " class=\"check\""),
            Some(classes) if classes.split_whitespace().any(|it| it == "check") => {}
            Some(classes) => {
                let id = id.map_or_default(|id| format!(" id=\"{id}\""));
                edits.replace(open, format!("<details class=\"check {classes}\"{id}>"));
            }
        }
    }
    edits
}
