//! The checks that `cargo book test` shares with `mdbook test`: the Rust on the pages, and the owner's code.

use anyhow::Result;
use front::owner;
use front::project::Project;
use notes::page::Page;
use pages::index::exercises::Suites;
use pages::index::small_zoo;
use pages::output::exercise_index;
use pages::steps::{buttons, runs};
use snippets::editable::{self, Recorded};
use snippets::externs::Externs;
use snippets::passes::Passes;
use snippets::{Outcome, own_crate};

use crate::{CheckResult, Summary, marked_and_plain, modules};

/// Makes the checks, and those of the owner's work first. Returns the passes for the notebook's present state.
pub(crate) fn check(project: &Project, sum: &mut Summary) -> Result<Passes> {
    exercise_index::renew(project);
    Passes::forget_if_asked(project)?;
    runs::dates::renew(project);
    let mut externs = None;
    sum.add("compiling the library", || {
        externs = Some(Externs::build(project)?);
        anyhow::Ok(CheckResult::Checked(Vec::new()))
    });
    let Some(externs) = externs else { return Ok(Passes::default()) };
    let crates = externs.arguments();
    let passes = Passes::open(project, &crates)?;
    let tester = Tester { project, crates: &crates, passes: &passes };

    let mut pages = Page::all(project)?;
    pages.sort_by_key(|page| !owner::has_page(&page.name));
    let (own, of_the_course) =
        pages.split_at(pages.partition_point(|it| owner::has_page(&it.name)));
    sum.add("Rust on your pages", || tester.test(own));
    let features = small_zoo::option(project);
    sum.add("tests of your crate", || {
        own_crate::test(project, &crates, &passes, features).map(if_any)
    });
    if modules::have_tests(project) {
        sum.add("tests of your modules", || modules::test(project, &externs, features).map(if_any));
    }
    sum.add("Rust on the course's pages", || tester.test(of_the_course));
    sum.add("Run buttons of a published copy", || {
        buttons::check(project, &pages).map(|passed| CheckResult::Counted(passed, Vec::new()))
    });
    Ok(passes)
}

struct Tester<'a> {
    project: &'a Project,
    crates: &'a [String],
    passes: &'a Passes,
}

impl Tester<'_> {
    /// Tests the snippets, the programs to edit and the runs on these pages, and the code beside them.
    fn test(&self, pages: &[Page]) -> Result<CheckResult> {
        let mut outcome = self.snippets(pages)?;
        let whole: Vec<_> = pages.iter().map(|page| page.shown(self.project)).collect();
        outcome.problems.extend(own_crate::uncompiled(self.project, &whole, self.crates)?);
        // Also with DISTSYS_FRESH, because the house rules run the recorded programs again, all of
        // them for a release.
        let recorded = Recorded::Counts;
        outcome.add(editable::test(self.project, &whole, self.crates, self.passes, recorded)?);
        for of_page in runs::check(self.project, pages, &Suites::of(self.project)?, self.passes) {
            outcome.add(of_page);
        }
        Ok(if_any(outcome))
    }

    fn snippets(&self, pages: &[Page]) -> Result<Outcome> {
        let (marked, plain) = marked_and_plain(self.project, pages);
        plain.first().inspect(|first| println!("note: {first}"));
        let edition = site::book_toml::edition(self.project)?;
        let marked: Vec<_> =
            marked.into_iter().map(|it| it.in_edition(edition.as_deref())).collect();
        snippets::run(self.project, &marked, self.crates, self.passes)
    }
}

/// Skips a check that has found no test to run, since an owner need not write any.
fn if_any(result: impl Into<CheckResult>) -> CheckResult {
    match result.into() {
        CheckResult::Tested { passed: 0, remembered: 0, problems, .. } if problems.is_empty() => {
            CheckResult::Skipped("there is no test to run".into())
        }
        other => other,
    }
}
