//! `cargo book test`: all checks, one summary line each.

mod api_examples;
mod browser;
mod commands;
mod coverage;
mod crates;
pub mod downloads;
mod edits;
pub mod generated;
pub mod house_rules;
#[cfg(test)]
mod layout;
mod marks;
mod misfits;
mod modules;
mod needs;
#[cfg(test)]
mod owner;
mod parts;
mod performance;
mod pseudocode;
mod registry;
mod rendered;
mod report;
mod rust_on_pages;
pub mod stale;
pub mod stamps;
mod summary;
pub mod tables;
#[cfg(test)]
mod typed;
pub mod variants;

pub use crates::{Mode, Tests, compile, side_by_side};
use std::time::Instant;
pub use summary::{CheckResult, Summary};

use anyhow::Result;
use crates::Compiled;
use front::project::Project;
use notes::include;
use notes::page::Page;
use notes::problem::Problem;
use pages::index::originals;
use pages::index::public::{doubts, uncommitted};
use pages::steps::diagrams;
pub use parts::Part;
use snippets::Snippet;
use snippets::passes::Passes;
use stale::Kind;

/// Says in one line what a plain `cargo book test` leaves out.
fn print_left_out(project: &Project) {
    let edited = originals::named(&originals::edited(project));
    let edited = edited.map(|files| {
        format!(" The recorded pictures and the zoo do not follow your changes to {files}.")
    });
    println!(
        "left out: the course's house rules and the tests of its tools, which maintainers run with --all.{}",
        edited.unwrap_or_default()
    );
}

/// Runs these tests, and the other checks of their tier. The searches that take long, and the browser, are only for
/// [`Mode::Thorough`].
pub fn run(project: &Project, tests: &Tests, mode: Mode) -> Result<()> {
    let start = Instant::now();
    let pages = Page::all(project)?;
    let mut summary = Summary::default();
    let sum = &mut summary;
    let mut passes = Passes::default();
    if matches!(tests, Tests::OfReaders | Tests::All) {
        check_pages(project, &pages, sum);
        passes = rust_on_pages::check(project, sum)?;
        sum.add("mdbook build", || rendered::check(project));
    }
    if tests.include(Part::Tools) {
        house_rules::check_pages(project, &pages, sum);
    }
    if *tests == Tests::All {
        downloads::hidden_solutions(project, sum, mode == Mode::Thorough);
    }
    let mut compiled = None;
    sum.add("compiling the tests", || {
        compiled = Some(compile(project, tests.clone())?);
        anyhow::Ok(CheckResult::Checked(Vec::new()))
    });
    if let Some(compiled) = &compiled {
        if tests.include(Part::Bundles) {
            check_the_rest(project, &pages, compiled, sum);
        }
        if mode == Mode::Thorough {
            // Only the usual seeds give the figures on the pages. These are the same tests, so they are not counted.
            let usual =
                || anyhow::Ok(CheckResult::Checked(compiled.run(Mode::Usual, &passes)?.problems));
            sum.add("tests with the usual seeds", usual);
        }
        sum.add("tests", || compiled.run(mode, &passes).map(CheckResult::from));
    }
    if mode == Mode::Thorough {
        sum.add("browser", || browser::check(project));
    }
    println!("all of it in {:.0} s", start.elapsed().as_secs_f64());
    if *tests == Tests::OfReaders {
        print_left_out(project);
    }
    summary.end()
}

/// Checks the examples in the library's documentation, and that the snippets of the lessons are strict enough.
fn check_the_rest(project: &Project, pages: &[Page], compiled: &Compiled, sum: &mut Summary) {
    house_rules::check_snippets(project, pages, &compiled.externs, sum);
    sum.add("pairs of a lesson and a broken variant", || {
        variants::check(project, pages, &compiled.with_zoo()?)
    });
    sum.add("examples in the documentation", || {
        api_examples::check(project, &compiled.externs).map(CheckResult::from)
    });
}

fn snippets_of(project: &Project, page: &Page) -> Vec<Snippet> {
    snippets::snippets_of(&page.shown(project))
}

/// Returns the snippets that are marked as Rust, and the places of the blocks without a language, which rarely are.
fn marked_and_plain(project: &Project, pages: &[Page]) -> (Vec<Snippet>, Vec<Problem>) {
    let all = pages.iter().flat_map(|page| snippets_of(project, page));
    let (plain, marked): (Vec<_>, _) = all.partition(|it| it.info.is_empty());
    let what = "a block without a language is not tested as Rust";
    (marked, plain.iter().map(|it| Problem::at(&it.page, it.line, what)).collect())
}

/// Checks that the pages show what their author meant them to.
fn check_pages(project: &Project, pages: &[Page], sum: &mut Summary) {
    sum.add("includes", || anyhow::Ok(includes(project, pages)));
    sum.add("comments and front matter", || {
        let doubts =
            pages.iter().flat_map(|page| doubts::of_page(project, &page.with_includes(project)));
        anyhow::Ok(CheckResult::Checked(doubts.collect()))
    });
    sum.add("diagrams", || {
        let checked = pages.iter().map(|page| diagrams::check(&page.shown(project)));
        let (passed, problems): (Vec<_>, Vec<_>) = checked.unzip();
        anyhow::Ok(CheckResult::Counted(passed.iter().sum(), problems.concat()))
    });
    sum.add("links", || {
        book::links::check(project, pages)
            .map(|(passed, problems)| CheckResult::Counted(passed, problems))
    });
    let in_clone = pages
        .iter()
        .flat_map(|page| uncommitted::of_page(project, &page.document(), &page.shown(project)));
    let in_clone: Vec<_> = in_clone.collect();
    if !in_clone.is_empty() {
        sum.add("files of your programs", || anyhow::Ok(CheckResult::Checked(in_clone)));
    }
    pages::output::exercise::unrun_notes(project).iter().for_each(|note| println!("{note}"));
}

/// Checks a copy with hidden solutions, PDFs included, and nothing else.
pub fn run_published(project: &Project) -> Result<()> {
    let mut summary = Summary::default();
    downloads::hidden_solutions(project, &mut summary, true);
    summary.end()
}

/// Types the commands that README and the pages print, and checks the recorded runs and the course's tables.
pub fn run_commands(project: &Project) -> Result<()> {
    let mut summary = Summary::default();
    generated::check(project, &[Kind::Runs, Kind::Stamp, Kind::Tables], &mut summary)?;
    summary.add("commands", || commands::check(project));
    summary.end()
}

/// Runs the compiled tests, and no other check.
pub fn run_only(compiled: &Compiled, mode: Mode) -> Result<()> {
    let mut summary = Summary::default();
    summary.add("tests", || compiled.run(mode, &Passes::default()).map(CheckResult::from));
    summary.end()
}

/// Whether every include names a file and an anchor that are there.
fn includes(project: &Project, pages: &[Page]) -> CheckResult {
    let mut problems = Vec::new();
    let mut passed = 0;
    for page in pages {
        let includes = include::Expanded::of(project, page);
        let include::Verdict { failures, warnings } = include::Verdict::of(page, &includes);
        passed += includes.included.len();
        problems.extend(failures);
        include::warn(&warnings);
    }
    CheckResult::Counted(passed, problems)
}

#[cfg(test)]
mod tests {
    use super::*;
    use front::course::is_of_the_course;
    use notes::fixture::Fixture;

    #[test]
    fn the_includes_of_the_notebook_are_counted_once_each() {
        let project = Project::find().unwrap();
        let mut pages = Page::all(&project).unwrap();
        pages.retain(|page| is_of_the_course(&page.name));
        let text: String = pages.iter().map(|page| page.text.replace("\\{{#", "")).collect();
        let written =
            text.matches("{{#include ").count() + text.matches("{{#rustdoc_include ").count();
        assert!(matches!(includes(&project, &pages), CheckResult::Counted(n, _) if n == written));
    }

    #[test]
    fn a_broken_include_is_reported_with_page_and_line() {
        let fixture = Fixture::new(&[
            (
                "src/introduction.md",
                "ok\n\n{{#include ../code/x.rs:good}}\n\n{{#include ../code/x.rs:bad}}\n\n\
                          {{#include ../code/x.rs:open}}\n\n{{#include ../code/none.rs}}\n",
            ),
            ("src/own.md", "{{#include ../code/x.rs:bad}}\n"),
            ("code/x.rs", "// ANCHOR: good\nfn x() {}\n// ANCHOR_END: good\n// ANCHOR: open\ny\n"),
        ]);
        let CheckResult::Counted(passed, problems) = includes(fixture.project(), &fixture.pages())
        else {
            panic!("the check was skipped")
        };
        assert_eq!(passed, 1);
        let lines: Vec<_> = problems.iter().map(|problem| problem.line).collect();
        assert_eq!(lines, [Some(5), Some(7), Some(9), Some(1)]);
        assert!(
            problems[1]
                .to_string()
                .starts_with("src/introduction.md:7: ../code/x.rs: the anchor `open`")
        );
    }

    #[test]
    fn a_block_is_tested_only_if_it_is_marked_as_rust() {
        let page = "```\na\n```\n\n    b\n\n```rust\nc\n```\n";
        let fixture = Fixture::new(&[("src/introduction.md", page), ("src/own.md", page)]);
        let (snippets, plain) = marked_and_plain(fixture.project(), &fixture.pages());
        assert_eq!(snippets.iter().map(|it| it.code.trim()).collect::<Vec<_>>(), ["c", "c"]);
        assert_eq!(plain.len(), 4);
    }
}
