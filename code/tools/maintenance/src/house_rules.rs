//! The rules of the course, on which only its maintainers can act. A plain `cargo book test` checks none of them.

use anyhow::Result;
use front::course::is_of_the_course;
use front::project::Project;
use notes::page::Page;
use snippets::externs::Externs;
use snippets::recorded;

use crate::{built_pages, coverage, marks, misfits, pseudocode, registry, tables};
use checks::{CheckResult, Summary};

/// `cargo book test --house-rules`.
pub fn run(project: &Project) -> Result<()> {
    let (pages, mut summary) = (Page::all(project)?, Summary::default());
    check_pages(project, &pages, &mut summary);
    check_snippets(project, &pages, &Externs::build(project)?, &mut summary);
    summary.end()
}

/// Checks the rules that need no compiled library.
pub(crate) fn check_pages(project: &Project, pages: &[Page], sum: &mut Summary) {
    sum.add("registry", || registry::check(project));
    sum.add("coverage", || coverage::check(project, pages));
    sum.add("tables", || {
        tables::check(project).map(|(fresh, stale)| CheckResult::Counted(fresh, stale))
    });
    sum.add("pseudocode", || pseudocode::check(project, pages));
    sum.add("mark schemes", || anyhow::Ok(marks::check(pages)));
    sum.add("languages of the blocks", || {
        let mut plain = checks::marked_and_plain(project, pages).1;
        plain.retain(|problem| is_of_the_course(&problem.file));
        anyhow::Ok(CheckResult::Checked(plain))
    });
    sum.add("built pages", || built_pages::check(project, pages));
}

/// Checks what the pages show of the output of programs and of the compiler.
pub(crate) fn check_snippets(
    project: &Project,
    pages: &[Page],
    externs: &Externs,
    sum: &mut Summary,
) {
    sum.add("recorded outputs", || {
        let (passed, problems) = recorded::fresh::check(project, pages, externs)?;
        anyhow::Ok(CheckResult::Counted(passed, problems))
    });
    sum.add("layers that do not fit", || misfits::check(project, externs));
}
