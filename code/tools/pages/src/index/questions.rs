//! The questions of all pages, in the order of the course.

use std::collections::BTreeMap;

use front::course::{Course, EXERCISES_OF_THE_COURSE, Section};
use notes::document::{Document, Fold};
use notes::problem::Problem;

use crate::cache::kept;
use crate::paths::REVIEW;
use crate::read::questions;

/// A question with its place in the course. Pages are named by their paths below `src/`.
pub(crate) struct Question<'a> {
    pub(crate) section: &'a Section,
    pub(crate) exercise: Option<u32>,
    /// The page that explains it.
    pub(crate) page: &'a str,
    /// The page that contains it.
    pub(crate) from: &'a str,
    /// The `id` of its `<details>`.
    pub(crate) anchor: Option<&'a str>,
    /// The id of the heading that explains it, from `data-see`.
    pub(crate) see: Option<&'a str>,
    /// Inline HTML.
    pub(crate) question: &'a str,
    /// Markdown.
    pub(crate) answer: &'a str,
    /// Whether a class says that neither edition of the course teaches it.
    pub(crate) is_beyond: bool,
    /// Its first and last line in the file of the page that contains it.
    pub(crate) lines: (usize, usize),
}

/// A question as it is written.
struct Written {
    /// The `id` of its `<details>`.
    anchor: Option<String>,
    /// The id of the heading that explains it.
    see: Option<String>,
    /// Inline HTML.
    question: String,
    /// Markdown.
    answer: String,
    is_beyond: bool,
    lines: (usize, usize),
}

/// The questions that a page contains.
#[derive(Default)]
pub(crate) struct OnPage {
    questions: Vec<Written>,
    /// Those on the exercises, which only the page *Review* has; each with the warning for an exercise that is missing.
    on_exercises: Vec<(Written, Problem)>,
}

kept!(Written { anchor, see, question, answer, is_beyond, lines });
kept!(OnPage { questions, on_exercises });

impl OnPage {
    /// Reads the questions, and reports what looks like a question or an exercise and cannot be read as one.
    pub(crate) fn read(page: &Document) -> (Self, Vec<Problem>) {
        let (mut found, mut folds) = (Self::default(), questions::folds(page));
        folds.retain(|it| !questions::is_picture(page, it.element.open.start));
        let mut unreadable = questions::strays(page, &folds);
        let headings = page.headings();
        let mut written = |fold: &Fold<'_>| {
            let report = |what| unreadable.push((fold.element.open.start, what));
            let (question, answer) = questions::read(page, fold).map_err(report).ok()?;
            let see = fold.element.tag.attribute("data-see");
            if let Some(id) = see.filter(|id| headings.iter().all(|heading| heading.id != *id)) {
                let what =
                    format!("this page has no heading with the id `{id}`: correct `data-see`");
                unreadable.push((fold.element.open.start, what));
            }
            let (bytes, line) = (fold.element.outer()?, |at| page.origin(at).line_of_page);
            Some(Written {
                lines: (line(bytes.start), line(bytes.end - 1)),
                anchor: fold.element.tag.attribute("id").map(str::to_owned),
                see: see.map(str::to_owned),
                is_beyond: ["beyond", "beyond-course"]
                    .iter()
                    .any(|it| fold.element.tag.has_class(it)),
                question,
                answer,
            })
        };
        found.questions.extend(folds.iter().filter_map(&mut written));
        if page.below_src() == REVIEW {
            let what = "this question is no card: begin it with `Exercise N:`, where N is an exercise of a page in SUMMARY.md";
            for fold in page.folds().iter().filter(|it| it.element.tag.has_class("solution")) {
                let problem = page.problem(fold.element.open.start, what);
                found.on_exercises.extend(written(fold).map(|it| (it, problem)));
            }
        }
        // `cargo book exercise` does not look into included files.
        for heading in headings.iter().filter(|it| it.exercise.is_some()) {
            if page.origin(heading.bytes.start).file != page.name() {
                let what = "this exercise is in no table: move its heading into the page";
                unreadable.push((heading.bytes.start, what.into()));
            }
        }
        (found, unreadable.iter().map(|(at, what)| page.problem(*at, what)).collect())
    }
}

/// The questions of a notebook.
#[derive(Default)]
pub(crate) struct Questions<'a> {
    /// For each section, the questions of its pages and then those on its exercises.
    pub(crate) all: Vec<Question<'a>>,
    /// The questions on exercises that are not there.
    pub(crate) unreadable: Vec<Problem>,
}

impl<'a> Questions<'a> {
    /// Collects the questions that `on` returns for each page below `src/`.
    pub(super) fn of(course: &'a Course, on: &dyn Fn(&str) -> Option<&'a OnPage>) -> Self {
        let mut questions = Self::default();
        // The questions on the exercises, `<summary>Exercise 4: …</summary>`, by the first pages of their sections.
        let mut on_exercises: BTreeMap<&str, Vec<Question<'a>>> = BTreeMap::new();
        for (written, problem) in on(REVIEW).into_iter().flat_map(|it| &it.on_exercises) {
            let question = || {
                let (number, question) =
                    written.question.strip_prefix("Exercise ")?.split_once(':')?;
                let exercise = course.exercises.find(number.trim().parse().ok()?)?;
                let on_page = written.on(course.section_of(&exercise.page)?, &exercise.page);
                Some(Question {
                    exercise: Some(exercise.number),
                    from: REVIEW,
                    question: question.trim(),
                    ..on_page
                })
            };
            match question() {
                Some(it) => on_exercises.entry(&it.section.page).or_default().push(it),
                // An owner has dropped the lesson of this exercise.
                None if (1..=EXERCISES_OF_THE_COURSE)
                    .any(|it| written.question.starts_with(&format!("Exercise {it}:"))) => {}
                None => questions.unreadable.push(problem.clone()),
            }
        }
        for section in course.sections() {
            for page in section.pages() {
                let written = on(page).into_iter().flat_map(|it| &it.questions);
                questions.all.extend(written.map(|it| it.on(section, page)));
            }
            questions.all.extend(on_exercises.remove(&*section.page).unwrap_or_default());
        }
        questions
    }
}

impl Written {
    fn on<'a>(&'a self, section: &'a Section, page: &'a str) -> Question<'a> {
        let Self { anchor, see, question, answer, is_beyond, lines } = self;
        Question {
            section,
            exercise: None,
            page,
            from: page,
            anchor: anchor.as_deref(),
            see: see.as_deref(),
            is_beyond: *is_beyond,
            lines: *lines,
            question,
            answer,
        }
    }
}
