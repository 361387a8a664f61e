//! `cargo book test`: all checks, one summary line each.

mod browser;
mod commands;
mod coverage;
mod crates;
mod lessons;
mod links;
mod misfits;
mod oldest;
#[cfg(test)]
mod owner;
pub(crate) mod published;
mod registry;
mod rendered;
mod tidy;
mod topics;
mod variants;

pub(crate) use crates::{Mode, compile, side_by_side};
use std::fmt::Display;
use std::time::Instant;
pub(crate) use topics::{SURVIVAL, Topic};

use crate::course::is_of_the_course;
use crate::page::Page;
use crate::problem::Problem;
use crate::project::Project;
use crate::{diagrams, include, recorded, snippets, tables};

/// Result of one check.
pub(crate) enum CheckResult {
    /// Number of things that are right, and the problems.
    Checked(usize, Vec<Problem>),
    /// The check could not be made here.
    Skipped(String),
}

/// Sums up the verdicts of all checks.
#[derive(Default)]
struct Summary {
    passed: usize,
    failed: usize,
}

impl Summary {
    /// Prints the line of one check, and before it everything that it found wrong.
    fn add(&mut self, name: &str, check: impl FnOnce() -> Result<CheckResult, String>) {
        let start = Instant::now();
        let verdict =
            check().unwrap_or_else(|what| CheckResult::Checked(0, vec![Problem::new(name, what)]));
        let seconds = start.elapsed().as_secs_f64();
        match verdict {
            CheckResult::Skipped(why) => println!("skipped {name}: {why}"),
            CheckResult::Checked(passed, problems) => {
                problems.iter().for_each(|problem| println!("{problem}"));
                self.passed += passed;
                self.failed += problems.len();
                let word = if problems.is_empty() { "ok     " } else { "FAILED " };
                let failed = count(problems.len(), ", ", " failed");
                println!("{word} {name}: {passed} passed{failed} ({seconds:.1} s)");
            }
        }
    }

    /// Prints the sum, and fails if a check did.
    fn end(self) -> Result<(), String> {
        println!("{} passed, {} failed", self.passed, self.failed);
        if self.failed == 0 { Ok(()) } else { Err(String::new()) }
    }
}

/// `before`, `n` and `after`; nothing if there are none.
fn count(n: usize, before: impl Display, after: impl Display) -> String {
    if n == 0 { String::new() } else { format!("{before}{n}{after}") }
}

/// Runs every check. The searches that take long, and the browser, are only for [`Mode::Thorough`].
pub(crate) fn run(project: &Project, mode: Mode) -> Result<(), String> {
    let start = Instant::now();
    let pages = Page::all(project)?;
    let mut summary = Summary::default();
    let sum = &mut summary;
    sum.add("registry", || registry::check(project, &pages));
    sum.add("coverage", || coverage::check(project, &pages));
    sum.add("tables", || {
        tables::check(project).map(|(fresh, stale)| CheckResult::Checked(fresh, stale))
    });
    sum.add("includes", || Ok(includes(project, &pages)));
    sum.add("diagrams", || {
        let (passed, problems) = diagrams::check(project, &pages);
        Ok(CheckResult::Checked(passed, problems))
    });
    sum.add("runs on the pages", || {
        let (passed, problems) = crate::runs::check(project, &pages);
        Ok(CheckResult::Checked(passed, problems))
    });
    sum.add("links", || links::check(project, &pages));
    sum.add("length of the lessons", || Ok(lessons::check(project, &pages)));
    sum.add("tidy", || tidy::check(project, &pages));
    sum.add("oldest Rust", || oldest::check(project));
    sum.add("mdbook build", || rendered::check(project, &pages));
    hidden_solutions(project, sum, mode == Mode::Thorough);
    let mut compiled = None;
    sum.add("compiling the tests", || {
        compiled = Some(compile(project, None)?);
        Ok(CheckResult::Checked(1, Vec::new()))
    });
    if let Some(compiled) = compiled {
        let of_snippets = || compiled.externs()?.with_all_of_rand(project, "test");
        sum.add("snippets", || {
            let old = Page::read(project, &project.code().join("tests/released.md"))?;
            let pages = pages.iter().chain([&old]);
            let outcome = snippets::test(project, pages, &of_snippets()?.arguments())?;
            Ok(CheckResult::Checked(outcome.passed, outcome.problems))
        });
        sum.add("recorded output", || {
            let (passed, problems) = recorded::fresh::check(project, &pages, &of_snippets()?)?;
            Ok(CheckResult::Checked(passed, problems))
        });
        sum.add("broken variants of the lessons", || {
            variants::check(project, &pages, &compiled.with_zoo(of_snippets()?)?)
        });
        sum.add("layers that do not fit", || misfits::check(project, &compiled.externs()?));
        if mode == Mode::Thorough {
            sum.add("tests", || compiled.run(Mode::Usual));
            sum.add("long searches", || compiled.run(mode));
        } else {
            sum.add("tests", || compiled.run(Mode::Quick));
        }
    }
    sum.add("examples in the documentation", || crates::check_documentation(project));
    if mode == Mode::Thorough {
        sum.add("browser", || browser::check(project));
    }
    println!("all of it in {:.0} s", start.elapsed().as_secs_f64());
    summary.end()
}

/// Checks a copy with hidden solutions, PDFs included, and nothing else.
pub(crate) fn run_published(project: &Project) -> Result<(), String> {
    let mut summary = Summary::default();
    hidden_solutions(project, &mut summary, true);
    summary.end()
}

fn hidden_solutions(project: &Project, summary: &mut Summary, with_pdfs: bool) {
    let obstacle = with_pdfs.then(published::without_pdfs).flatten();
    summary.add("hidden solutions", || published::check(project, with_pdfs && obstacle.is_none()));
    if let Some(why) = obstacle {
        summary.add("hidden solutions in the PDFs", || Ok(CheckResult::Skipped(why)));
    }
}

/// Types the commands that README and the pages print, and checks that the first of them compiles no algorithm.
pub(crate) fn run_commands(project: &Project) -> Result<(), String> {
    let mut summary = Summary::default();
    summary.add("recorded runs", || {
        let (passed, problems) = crate::runs::recorded::check(project, &Page::all(project)?);
        Ok(CheckResult::Checked(passed, problems))
    });
    summary.add("commands", || commands::check(project));
    summary.end()
}

/// Runs the compiled tests, and no other check.
pub(crate) fn run_only(compiled: &crates::Compiled, mode: Mode) -> Result<(), String> {
    let mut summary = Summary::default();
    summary.add("tests", || compiled.run(mode));
    summary.end()
}

/// Whether every include names a file and an anchor that are there. On an owner's page, a mistake is only a warning.
fn includes(project: &Project, pages: &[Page]) -> CheckResult {
    let mut problems = Vec::new();
    let mut passed = 0;
    for page in pages {
        let (lines, broken) = include::expand(project, page);
        let mut files: Vec<_> = lines.iter().filter(|line| line.file != page.name).collect();
        files.dedup_by(|a, b| a.file == b.file && a.number == b.number + 1);
        passed += files.len();
        if is_of_the_course(&page.name) {
            problems.extend(broken);
        } else {
            include::warn(&broken);
        }
    }
    CheckResult::Checked(passed, problems)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::fixture::Fixture;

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
        let CheckResult::Checked(passed, problems) = includes(fixture.project(), &fixture.pages())
        else {
            panic!("the check was skipped")
        };
        assert_eq!(passed, 2, "an unclosed anchor includes the rest of its file");
        let lines: Vec<_> = problems.iter().map(|problem| problem.line).collect();
        assert_eq!(lines, [Some(5), Some(7), Some(9)]);
        assert!(
            problems[1]
                .to_string()
                .starts_with("src/introduction.md:7: ../code/x.rs: the anchor `open`")
        );
    }
}
