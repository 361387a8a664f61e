//! `cargo book test --all`, `--rest`, `--thorough` and `--commands`.

use std::time::Instant;

use anyhow::Result;
use checks::{CheckResult, Mode, Part, Summary, Tests, downloads};
use front::project::Project;
use notes::page::Page;
use snippets::passes::Passes;

use crate::stale::Kind;
use crate::{browser, commands, generated, house_rules};

/// Runs these tests, and the other checks of their tier. The searches that take long, and the
/// browser, are only for [`Mode::Thorough`].
pub fn run(project: &Project, tests: &Tests, mode: Mode) -> Result<()> {
    let start = Instant::now();
    let pages = Page::all(project)?;
    let mut summary = Summary::default();
    let sum = &mut summary;
    let mut passes = Passes::default();
    if *tests == Tests::All {
        passes = checks::check_notes(project, &pages, sum)?;
    }
    if tests.include(Part::Tools) {
        house_rules::check_pages(project, &pages, sum);
    }
    if *tests == Tests::All {
        downloads::hidden_solutions(project, sum, mode == Mode::Thorough);
    }
    if let Some(compiled) = &checks::compile_as_check(project, tests.clone(), sum) {
        if tests.include(Part::Bundles) {
            house_rules::check_snippets(project, &pages, compiled, mode, sum);
        }
        if mode == Mode::Thorough {
            // Only the usual seeds give the figures on the pages. These are the same tests, so they
            // are not counted.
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
    summary.end()
}

/// Types the commands that README and the pages print, and checks the recorded runs and the
/// course's tables.
pub fn run_commands(project: &Project) -> Result<()> {
    let mut summary = Summary::default();
    generated::check(project, &[Kind::Runs, Kind::Stamp, Kind::Tables], &mut summary)?;
    summary.add("commands", || commands::check(project));
    summary.end()
}
