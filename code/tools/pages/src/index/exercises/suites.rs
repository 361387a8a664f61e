//! Finds the tests that run with a page although it does not name them.

use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;

use anyhow::Result;
use front::project::Project;

use super::program::{MANIFEST, is_python};
use super::{Exercises, Program, Run, graded, package};
use crate::index::outline::Outline;
use crate::index::public::{Names, Publication};

/// The tests of the owner's pages, be these public or not: a run for each package, and for each file of Python that has any.
#[derive(Debug, Default)]
pub struct Suites(BTreeMap<String, Vec<Run>>);

impl Suites {
    /// Reads the owner's pages and the code beside them, and runs nothing.
    pub fn of(project: &Project) -> Result<Self> {
        // A page that cannot be read fails a test of its own.
        let own = Publication::readable_own_pages(project)?;
        // Git gets the tests of public pages, so both must agree on which those are.
        let private = Publication::of(&own)?.private.into_keys().collect();
        Ok(Exercises::with_private(&Outline::read(&own, true)?, &private).suites())
    }

    /// Returns each package or file with its page below `src/`.
    pub fn programs(&self) -> impl Iterator<Item = (&str, &Program)> {
        let all = self.0.iter().flat_map(|(page, runs)| runs.iter().map(move |run| (page, run)));
        all.filter_map(|(page, run)| Some((&**page, run.program()?)))
    }

    /// Returns the tests of a page below `src/`, apart from those that it shows.
    pub(crate) fn on(&self, page: &str) -> &[Run] {
        self.0.get(page).map_or(&[], Vec::as_slice)
    }
}

impl Exercises<'_> {
    pub(super) fn suites(&self) -> Suites {
        let mut pages: BTreeMap<_, _> =
            self.public_sources().map(|(file, page)| (file.clone(), page)).collect();
        // A package that belongs to no listed page is tested with the first one that runs it.
        for placed in &self.runs {
            if let Some(Program::Cargo { package, .. }) = placed.run.program()
                && package.starts_with(self.project().src())
            {
                pages.entry(package.join(MANIFEST)).or_insert(&placed.page);
            }
        }
        let imported: BTreeSet<_> =
            pages.keys().flat_map(|file| self.sources.imported_by(file)).collect();
        let mut names = Names::new(self.project().root());
        let mut is_private =
            |file: &Path| !names.is_public(&self.project().name_of(file)).unwrap_or(false);
        let mut suites = Suites::default();
        for (file, page) in pages {
            // A clone lacks a private file, so it must not decide whether a public page passes.
            if !self.is_tested(&file, imported.contains(&file))
                || is_private(&file) && !is_private(&self.project().src().join(page))
            {
                continue;
            }
            let Some(run) = Program::at(&file).map(Run::of_tests) else { continue };
            if !self.runs.iter().any(|placed| placed.page == page && placed.run == run) {
                suites.0.entry(page.into()).or_default().push(run);
            }
        }
        suites
    }

    fn is_tested(&self, file: &Path, is_imported: bool) -> bool {
        if is_python(file) {
            return self.sources.python(file).is_suite(file, is_imported);
        }
        // Only Cargo knows whether a package has tests, so each gets a `cargo test`, and a workspace's members get one each.
        // The only test of a graded project is its grader, which may fail until the project is finished.
        file.ends_with(MANIFEST)
            && !package::is_virtual(file)
            && !graded::is_in_rust(super::folder_of(file))
    }
}
