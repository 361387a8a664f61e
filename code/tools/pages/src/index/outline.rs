//! The notebook as a whole: its chapters, and the facts of all pages. The tables are made from these.

use std::cell::OnceCell;
use std::collections::{BTreeMap, BTreeSet};

use anyhow::{Error, Result};
use front::course::{Course, Exercise, listed_pages};
use front::project::Project;
use notes::document::Document;
use notes::problem::Problem;

use super::exercises::{Exercises, OwnExercise};
use super::facts::Facts;
use super::questions::Questions;
use super::withheld::Withheld;
use super::zoo::Zoo;
use crate::cache::Cache;
use crate::read::Reader;

/// The outline with the pages as they are published.
pub struct Outline<'a> {
    pub(crate) reader: Reader<'a>,
    pub(crate) course: Course,
    /// The pages that SUMMARY.md lists, by their paths below `src/`.
    pub(crate) pages: BTreeMap<String, Facts>,
    /// Those of them that are in a chapter.
    pub(crate) in_chapters: BTreeSet<String>,
    own_exercises: OnceCell<Vec<OwnExercise>>,
}

impl<'a> Outline<'a> {
    /// Reads the outline, and the pages with or without their `solutions`.
    pub fn read(project: &'a Project, solutions: bool) -> Result<Self> {
        Self::with(Cache::none(project), solutions)
    }

    /// Like [`Outline::read`], but with the results that earlier builds have kept.
    pub fn kept(project: &'a Project, solutions: bool) -> Result<Self> {
        Self::with(Cache::open(project, solutions), solutions)
    }

    fn with(cache: Cache<'a>, solutions: bool) -> Result<Self> {
        let (reader, mut pages) = (Reader::new(cache, solutions), BTreeMap::new());
        let cache = &reader.vault.cache;
        for page in listed_pages(cache.project()).map_err(Error::msg)? {
            let facts =
                cache.get(&format!("facts of {page}"), &[], || Facts::read(&reader, &page))?;
            pages.insert(page, facts);
        }
        let stated = |page: &str| pages.get(page).map_or_default(|it| it.stated.clone());
        let course = Course::of(cache.project(), &stated).map_err(Error::msg)?;
        let in_chapters =
            course.chapters.iter().flat_map(|it| it.pages()).map(str::to_owned).collect();
        Ok(Self { reader, course, pages, in_chapters, own_exercises: OnceCell::new() })
    }

    pub(crate) fn cache(&self) -> &Cache<'a> {
        &self.reader.vault.cache
    }

    /// Returns the page with this path below `src/` as it is published. Its includes are not expanded.
    pub fn prose(&self, path: &str) -> Result<Document> {
        Ok(self.reader.page(path)?.prose.clone())
    }

    /// Returns the owner's exercises. They are looked for only once.
    pub(crate) fn own_exercises(&self) -> &[OwnExercise] {
        self.own_exercises.get_or_init(|| Exercises::of(self).list())
    }

    pub(crate) fn questions(&self) -> Questions<'_> {
        Questions::of(&self.course, &|page| Some(&self.pages.get(page)?.questions))
    }

    /// Returns the zoo as it is published, and the things that go with hidden solutions.
    pub fn zoo_and_withheld(&self) -> Result<(Zoo, Withheld)> {
        let (project, mut withheld) = (self.cache().project(), Withheld::default());
        let mut zoo = Zoo::read(project)?;
        if !self.reader.shows_solutions {
            withheld = Withheld::of_all(self.pages.values().map(|it| &it.withheld));
            zoo.withhold(project, &mut withheld);
        }
        zoo.find_in(
            self.pages.iter().map(|(page, facts)| (&**page, facts.listings.clone())).collect(),
        );
        Ok((zoo, withheld))
    }
}

/// Returns a problem for each exercise on a page of the course whose number is taken.
pub fn duplicates(course: &Course) -> Vec<Problem> {
    let problem = |(exercise, what): &(Exercise, String)| {
        Problem::at(&format!("src/{}", exercise.page), exercise.line, what)
    };
    course.exercises.duplicates.iter().map(problem).collect()
}
