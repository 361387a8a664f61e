//! Exercises, as the pages state them: `### Exercise 4: A FIFO link {#exercise-4 .code}`. Only the
//! word and the number are required.

use std::fs;
use std::path::PathBuf;

use super::markdown::{Heading, headings, plain};
use super::shipped::{EXERCISES_OF_THE_COURSE, is_lesson, is_of_the_course};
use super::summary::listed_pages;
use crate::examples;
use crate::project::Project;

/// Exercise on a page.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Exercise {
    pub number: u32,
    /// Plain text. An exercise without a title is called "Exercise 23".
    pub title: String,
    /// The first class of its heading, such as "proof"; or empty.
    pub kind: String,
    /// Path below `src/`.
    pub page: String,
    /// Line of its heading.
    pub line: usize,
}

cache::kept!(Exercise { number, title, kind, page, line });

impl Exercise {
    /// Returns the exercise that a heading of this page begins, if it begins one.
    pub fn under(heading: &Heading, page: &str) -> Option<Self> {
        let (number, title) = Self::in_title(&heading.text)?;
        let kind = heading.attributes.iter().find_map(|it| it.strip_prefix('.'));
        let kind = kind.unwrap_or_default().to_owned();
        Some(Self { number, title, kind, page: page.to_owned(), line: heading.line })
    }

    /// Returns the number and the title of the exercise that a heading with this Markdown begins.
    pub fn in_title(markdown: &str) -> Option<(u32, String)> {
        let text = plain(markdown);
        let (word, rest) = text.split_once(char::is_whitespace)?;
        let rest = rest.trim_start();
        let after = rest.trim_start_matches(|c: char| c.is_ascii_digit());
        let number = rest[..rest.len() - after.len()].parse().ok()?;
        // "Exercise 4b" and "Exercise 4.1" are parts of an exercise.
        let is_part = after.starts_with(char::is_alphanumeric)
            || after.strip_prefix('.').is_some_and(|it| it.starts_with(char::is_numeric));
        if !word.eq_ignore_ascii_case("exercise") || is_part {
            return None;
        }
        let title = after.trim_start().trim_start_matches([':', '.', '-', '–', '—']).trim();
        let title = if title.is_empty() { format!("Exercise {number}") } else { title.to_owned() };
        Some((number, title))
    }

    /// Returns its program, such as `code/examples/ex23_ring.rs`, if it has one.
    pub fn program(&self, project: &Project) -> Option<PathBuf> {
        let mut all = examples::all(project).into_iter();
        all.find(|(name, _)| examples::exercise_of(name) == Some(self.number)).map(|(_, file)| file)
    }

    /// Returns whether it comes with the notebook, so that the house rules apply to it.
    pub fn is_of_the_course(&self) -> bool {
        is_lesson(&self.page) && (1..=EXERCISES_OF_THE_COURSE).contains(&self.number)
    }
}

/// The exercises of a notebook.
#[derive(Debug, Default)]
pub struct Exercises {
    /// One exercise for each number, in ascending order.
    pub all: Vec<Exercise>,
    /// Exercises on the owner's pages whose number is taken, such as their answers to the course's.
    pub answers: Vec<Exercise>,
    /// Exercises on the course's pages whose number is taken, each with a message that names the other one.
    pub duplicates: Vec<(Exercise, String)>,
}

impl Exercises {
    /// Reads the exercises on the pages that SUMMARY.md lists.
    pub fn read(project: &Project) -> Result<Self, String> {
        let mut found = Vec::new();
        for page in listed_pages(project)? {
            found.extend(
                headings(&text_of(project, &page))
                    .iter()
                    .filter_map(|heading| Exercise::under(heading, &page)),
            );
        }
        Ok(Self::of(found))
    }

    /// Sorts the exercises that were `found`, which are in the order of SUMMARY.md.
    pub(super) fn of(mut found: Vec<Exercise>) -> Self {
        // Readers' progress is stored by number, so the course keeps its numbers.
        found.sort_by_key(|exercise| (exercise.number, !exercise.is_of_the_course()));
        let free = found.last().map_or(1, |last| last.number.saturating_add(1));
        let mut exercises = Self::default();
        for exercise in found {
            match exercises.all.last().filter(|first| first.number == exercise.number) {
                // An owner's sheet may count from 1. Such a number counts only on its page.
                Some(_) if !is_of_the_course(&format!("src/{}", exercise.page)) => {
                    exercises.answers.push(exercise);
                }
                Some(Exercise { number, page, line, .. }) => {
                    let what = format!(
                        "there is already an exercise {number}, at src/{page}:{line}; the next free number is {free}"
                    );
                    exercises.duplicates.push((exercise, what));
                }
                None => exercises.all.push(exercise),
            }
        }
        exercises
    }

    /// Returns the exercise with this number.
    pub fn find(&self, number: u32) -> Option<&Exercise> {
        self.all.iter().find(|exercise| exercise.number == number)
    }
}

/// Returns the text of a page below `src/`. A page that cannot be read counts as empty, because
/// mdBook reports it, and it must not keep a reader from running an exercise.
pub(super) fn text_of(project: &Project, page: &str) -> String {
    let bytes = fs::read(project.src().join(page)).unwrap_or_default();
    shell::decode_lossy(&bytes).0.into_owned()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_heading_needs_only_the_word_and_the_number() {
        let read = |text: &str| {
            let exercise = Exercise::under(&headings(text)[0], "a.md")?;
            Some(format!("{}|{}|{}", exercise.number, exercise.title, exercise.kind))
        };
        for (heading, expected) in [
            ("### Exercise 23", Some("23|Exercise 23|")),
            ("## exercise  300 – A `ring` ", Some("300|A ring|")),
            ("### **Exercise 23.** Rings", Some("23|Rings|")),
            ("### Exercise 4: A: B {#exercise-4 .code}", Some("4|A: B|code")),
            ("## Exercises 4 and 5", None),
            ("### Exercise 4b", None),
            ("### Exercise 4.1", None),
            ("### Exercise caution", None),
        ] {
            assert_eq!(read(heading).as_deref(), expected, "{heading}");
        }
    }
}
