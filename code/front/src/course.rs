//! Registry of the course: its chapters, sections, algorithms and exercises, and where the notebook
//! covers them. `cargo book bless` writes the tables in README.md and the introduction, and all of
//! SUMMARY.md, from this registry. `cargo book test` checks them against it.

mod algorithms;
mod chapters;
mod exercises;
pub mod markdown;
mod registered;
mod runs;
mod shipped;
mod summary;

pub use algorithms::ALGORITHMS;
pub use chapters::{BUILD, CHAPTERS, ENGINE, FOR_REAL, ZOO};
pub use exercises::{Exercise, Exercises};
pub use registered::EXERCISES;
pub use runs::RUNS;
pub use shipped::{
    EXERCISES_OF_THE_COURSE, LESSONS, is_lesson, is_of_the_course, section_of_lesson,
};
pub use summary::listed_pages;

/// A lecture.
pub struct Chapter {
    pub number: u8,
    pub title: &'static str,
    pub topics: &'static str,
    pub sections: &'static [Section],
}

/// Part of a lecture with its own video.
pub struct Section {
    /// Such as "2.4".
    pub id: &'static str,
    pub title: &'static str,
    /// Id of its video on YouTube.
    pub video: &'static str,
    /// Page below `src/`.
    pub page: &'static str,
    /// Further pages, if the section has more than one lesson.
    pub more: &'static [FurtherPage],
}

/// Further page of a section, with its algorithms and exercises. All others are on the first page.
pub struct FurtherPage {
    pub title: &'static str,
    /// Path below `src/`.
    pub page: &'static str,
    /// Ids such as "A04".
    pub algorithms: &'static [&'static str],
    pub exercises: &'static [u8],
}

/// Algorithm of the course.
pub struct Algorithm {
    /// Such as "A04".
    pub id: &'static str,
    pub name: &'static str,
    /// Section that introduces it.
    pub section: &'static str,
    /// Files below `code/src/algorithms/`.
    pub code: &'static [&'static str],
    /// Tests below `code/tests/`.
    pub tests: &'static str,
}

/// Run that the lectures draw.
pub struct CourseRun {
    /// Id such as "R4.3", or two if the run is drawn twice.
    pub ids: &'static [&'static str],
    pub title: &'static str,
    /// Section that shows it.
    pub section: &'static str,
}

/// Kind of an exercise.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Kind {
    Code,
    Calculation,
    Proof,
    Essay,
}

impl Kind {
    pub fn name(self) -> &'static str {
        match self {
            Self::Code => "code",
            Self::Calculation => "calculation",
            Self::Proof => "proof",
            Self::Essay => "essay",
        }
    }
}

/// Exercise of the course.
pub struct Registered {
    pub number: u8,
    /// Section to which it belongs.
    pub section: &'static str,
    pub kind: Kind,
    pub title: &'static str,
    /// Name of its program in `code/examples/`, without `.rs`.
    pub program: &'static str,
}

impl Registered {
    pub fn find(number: u8) -> Option<&'static Self> {
        EXERCISES.iter().find(|exercise| exercise.number == number)
    }

    /// Returns its page below `src/`.
    pub fn page(&self) -> Option<&'static str> {
        let section = Section::find(self.section)?;
        let further = section.more.iter().find(|more| more.exercises.contains(&self.number));
        Some(further.map_or(section.page, |more| more.page))
    }
}

impl Algorithm {
    /// Returns its page below `src/`.
    pub fn page(&self) -> Option<&'static str> {
        let section = Section::find(self.section)?;
        let further = section.more.iter().find(|more| more.algorithms.contains(&self.id));
        Some(further.map_or(section.page, |more| more.page))
    }
}

impl Section {
    /// Returns all its pages below `src/`, in order.
    pub fn pages(&self) -> Vec<&'static str> {
        std::iter::once(self.page).chain(self.more.iter().map(|more| more.page)).collect()
    }

    pub fn find(id: &str) -> Option<&'static Self> {
        CHAPTERS.iter().flat_map(|chapter| chapter.sections).find(|section| section.id == id)
    }
}

/// Returns the chapter of a section, such as 2 for "2.4".
pub fn chapter_of(id: &str) -> Option<u8> {
    id.split_once('.').and_then(|(chapter, _)| chapter.parse().ok())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_whole_course_is_registered() {
        let sections = CHAPTERS.iter().map(|chapter| chapter.sections.len()).sum::<usize>();
        assert_eq!((CHAPTERS.len(), sections), (8, 23));
        assert_eq!((ALGORITHMS.len(), EXERCISES.len()), (37, 22));
        let drawings = RUNS.iter().map(|run| run.ids.len()).sum::<usize>();
        assert_eq!((RUNS.len(), drawings), (46, 49));
    }

    #[test]
    fn numbers_run_without_gaps() {
        for (i, chapter) in CHAPTERS.iter().enumerate() {
            assert_eq!(usize::from(chapter.number), i + 1);
            for (j, section) in chapter.sections.iter().enumerate() {
                assert_eq!(section.id, format!("{}.{}", i + 1, j + 1));
            }
        }
        for (i, exercise) in EXERCISES.iter().enumerate() {
            assert_eq!(usize::from(exercise.number), i + 1);
        }
        for (i, algorithm) in ALGORITHMS.iter().enumerate() {
            assert_eq!(algorithm.id, format!("A{:02}", i + 1));
        }
    }

    #[test]
    fn every_algorithm_exercise_and_run_has_its_section() {
        let sections =
            ALGORITHMS.iter().map(|a| a.section).chain(EXERCISES.iter().map(|e| e.section));
        for id in sections.chain(RUNS.iter().map(|run| run.section)) {
            assert!(Section::find(id).is_some(), "section {id} is not registered");
        }
    }

    #[test]
    fn a_further_page_holds_what_belongs_to_its_section() {
        for section in CHAPTERS.iter().flat_map(|chapter| chapter.sections) {
            for page in section.more {
                let algorithms = ALGORITHMS.iter().filter(|it| page.algorithms.contains(&it.id));
                let exercises = EXERCISES.iter().filter(|it| page.exercises.contains(&it.number));
                let mut held =
                    algorithms.map(|it| it.section).chain(exercises.map(|it| it.section));
                assert!(held.all(|id| id == section.id), "{}", page.page);
            }
        }
    }

    #[test]
    fn no_video_is_named_twice() {
        let mut videos: Vec<_> =
            CHAPTERS.iter().flat_map(|c| c.sections).map(|section| section.video).collect();
        videos.sort_unstable();
        videos.dedup();
        assert_eq!(videos.len(), 23);
    }
}
