//! `cargo book test`: the checks of all that a reader or an owner can break, with a line for each.
//!
//! The package `maintenance` adds the checks of the course itself.

mod crates;
pub mod downloads;
mod edits;
mod modules;
mod parts;
pub mod rendered;
mod report;
mod rust_on_pages;
mod summary;

use std::time::Instant;

use anyhow::Result;
pub use crates::{Compiled, Mode, Tests, compile, side_by_side};
use front::project::Project;
use notes::include;
use notes::page::Page;
use notes::problem::Problem;
use pages::index::originals;
use pages::index::public::{doubts, missing, uncommitted};
use pages::steps::diagrams;
pub use parts::Part;
pub use report::Report;
use snippets::Snippet;
use snippets::passes::Passes;
pub use summary::{CheckResult, Summary};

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

/// Makes all checks of a plain `cargo book test`.
pub fn run(project: &Project) -> Result<()> {
    let start = Instant::now();
    let mut summary = Summary::default();
    missing::create_pages(project)?;
    let passes = check_notes(project, &Page::all(project)?, &mut summary)?;
    if let Some(compiled) = compile_as_check(project, Tests::OfReaders, &mut summary) {
        summary.add("tests", || compiled.run(Mode::Quick, &passes).map(CheckResult::from));
    }
    println!("all of it in {:.0} s", start.elapsed().as_secs_f64());
    print_left_out(project);
    summary.end()
}

/// Checks the pages with their Rust, and the owner's code. Returns the passes for the notebook's present state.
pub fn check_notes(project: &Project, pages: &[Page], sum: &mut Summary) -> Result<Passes> {
    check_pages(project, pages, sum);
    let passes = rust_on_pages::check(project, sum)?;
    sum.add("mdbook build", || rendered::check(project));
    Ok(passes)
}

/// Compiles these tests, and notes in the summary whether they compile.
pub fn compile_as_check(project: &Project, tests: Tests, sum: &mut Summary) -> Option<Compiled> {
    let mut compiled = None;
    sum.add("compiling the tests", || {
        compiled = Some(compile(project, tests)?);
        anyhow::Ok(CheckResult::Checked(Vec::new()))
    });
    compiled
}

/// Tests one topic. After an edit of the library, only its behaviour counts, and not the course's recordings.
pub fn run_topic(project: &Project, topic: String) -> Result<()> {
    let is_edited = !originals::edited(project).is_empty();
    let tests = if is_edited { Tests::Behaviour(topic) } else { Tests::Topic(topic) };
    run_only(&compile(project, tests)?, Mode::Usual)
}

fn snippets_of(project: &Project, page: &Page) -> Vec<Snippet> {
    snippets::snippets_of(&page.shown(project))
}

/// Returns the snippets that are marked as Rust, and the places of the blocks without a language, which rarely are.
pub fn marked_and_plain(project: &Project, pages: &[Page]) -> (Vec<Snippet>, Vec<Problem>) {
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
        site::links::check(project, pages)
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
