//! The course. Its chapters, sections and exercises are read from SUMMARY.md and the pages. Only
//! what the pages do not state is listed here: the files of each algorithm, the runs of the
//! lectures, and which pages come with the notebook.

mod chapters;
mod exercises;
pub mod markdown;
mod runs;
mod shipped;
mod stated;
mod summary;
mod zoo;

use std::sync::LazyLock;

use catalogue::Lesson;

pub use chapters::{Chapter, Course, Section};
pub use exercises::{Exercise, Exercises};
pub use runs::RUNS;
pub use shipped::{
    EXERCISES_OF_THE_COURSE, LESSONS, PROBLEMS, SUMMARIES, is_for_study, is_lesson,
    is_of_the_course, pages_of_the_course, section_of_lesson,
};
pub use stated::Stated;
pub use summary::{
    Entry, Item, KEPT_FROM_GIT, OWN_PAGES_END, PRIVATE_FOLDER, UNTITLED, absent_pages, contents,
    item_in, listed_entries, listed_pages,
};
pub use zoo::ZOO;

/// The algorithms of the lectures, in the order of the course.
pub static ALGORITHMS: LazyLock<Vec<CourseAlgorithm>> = LazyLock::new(|| {
    let taught = catalogue::algorithms().filter_map(|entry| {
        let Lesson { section, page } = entry.lesson?;
        Some(CourseAlgorithm { name: entry.title, section, code: entry.files, page })
    });
    let mut taught: Vec<_> = taught.collect();
    taught.sort_by_key(|algorithm| (algorithm.section, algorithm.page));
    taught
});

/// Algorithm of the course.
pub struct CourseAlgorithm {
    pub name: &'static str,
    /// Section that introduces it.
    pub section: &'static str,
    /// Files below `code/src/algorithms/`.
    pub code: &'static [&'static str],
    /// The index of its page among those of the section.
    page: usize,
}

/// Run that the lectures draw.
pub struct CourseRun {
    /// Id such as "R4.3", or two if the run is drawn twice.
    pub ids: &'static [&'static str],
    pub title: &'static str,
    /// Section that shows it.
    pub section: &'static str,
}

impl CourseAlgorithm {
    /// Returns the first file of its topic's tests, below `code/tests/`.
    pub fn tests(&self) -> String {
        let topic = self.code[0].split('/').next().unwrap_or_default();
        format!("{topic}/main.rs")
    }

    /// Returns its page below `src/`.
    pub fn page(&self) -> Option<&'static str> {
        lessons_of(self.section).get(self.page).copied()
    }
}

/// Returns the lessons of a section of the lectures, such as "2.4", as paths below `src/`.
pub fn lessons_of(section: &str) -> Vec<&'static str> {
    let is_in = |page: &&str| page.contains(section) && section_of_lesson(page) == Some(section);
    LESSONS.iter().copied().filter(is_in).collect()
}

/// Returns the chapter of a section, such as 2 for "2.4".
pub fn chapter_of(id: &str) -> Option<u32> {
    id.split_once('.').and_then(|(chapter, _)| chapter.parse().ok())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn all_algorithms_and_runs_are_listed() {
        let drawings = RUNS.iter().map(|run| run.ids.len()).sum::<usize>();
        assert_eq!((RUNS.len(), drawings), (46, 49));
        assert!(ALGORITHMS.len() >= 37, "the lectures alone have that many");
    }

    #[test]
    fn every_algorithm_and_run_has_its_lesson() {
        for algorithm in ALGORITHMS.iter() {
            assert!(algorithm.page().is_some(), "{}", algorithm.name);
        }
        for run in RUNS {
            assert!(!lessons_of(run.section).is_empty(), "{}", run.title);
        }
    }
}
