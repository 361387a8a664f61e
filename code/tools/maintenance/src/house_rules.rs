//! The rules of the course, on which only its maintainers can act. A plain `cargo book test` checks none of them.

use anyhow::Result;
use front::course::is_of_the_course;
use front::project::Project;
use notes::page::Page;
use snippets::recorded;

use crate::{api_examples, built_pages, coverage, marks, misfits};
use crate::{pseudocode, registry, tables, variants};
use checks::{CheckResult, Compiled, Mode, Summary, Tests};

/// `cargo book test --house-rules`.
pub fn run(project: &Project) -> Result<()> {
    let (pages, mut summary) = (Page::all(project)?, Summary::default());
    check_pages(project, &pages, &mut summary);
    // With any topic's tests, Cargo compiles the zoo and the model checker.
    let link = Tests::Named([("link".into(), Vec::new())].into());
    if let Some(compiled) = checks::compile_as_check(project, link, &mut summary) {
        check_snippets(project, &pages, &compiled, Mode::Quick, &mut summary);
    }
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

/// Checks what the pages show of the output of programs and of the compiler, that the snippets of
/// the lessons are strict enough, and the examples in the library's documentation.
pub(crate) fn check_snippets(
    project: &Project,
    pages: &[Page],
    compiled: &Compiled,
    mode: Mode,
    sum: &mut Summary,
) {
    let is_whole = mode == Mode::Thorough || std::env::var_os("DISTSYS_FULL").is_some();
    let compare = if is_whole { recorded::fresh::check } else { recorded::fresh::check_sample };
    sum.add("recorded outputs", || {
        let (passed, problems) = compare(project, pages, &compiled.externs)?;
        anyhow::Ok(CheckResult::Counted(passed, problems))
    });
    sum.add("layers that do not fit", || misfits::check(project, &compiled.externs));
    sum.add("pairs of a lesson and a broken variant", || {
        variants::check(project, pages, &compiled.with_zoo()?)
    });
    sum.add("examples in the documentation", || {
        api_examples::check(project, &compiled.with("model_checker")?).map(CheckResult::from)
    });
}
