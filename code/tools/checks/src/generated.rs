//! `cargo book test --generated`: finds the generated files that are stale, without compiling any algorithm.
//!
//! Golden files and the outputs of snippets are not among them, because the tests compare those.

use anyhow::Result;
use front::project::Project;
use notes::page::Page;
use pages::runs::recorded;

use crate::{CheckResult, Summary, downloads, stamps, tables};

/// Makes the checks. A stale module is only named, so that it can be compiled once, at the end of a change.
pub fn run(project: &Project) -> Result<()> {
    let mut summary = Summary::default();
    let stale = Vec::from_iter(stamps::MODULES.iter().filter_map(|module| module.check(project)));
    stale.iter().for_each(|problem| println!("stale {problem}"));
    summary.add("compiled modules", || match stale.len() {
        0 => anyhow::Ok(CheckResult::Counted(stamps::MODULES.len(), Vec::new())),
        _ => Ok(CheckResult::Skipped("a stale module fails only `cargo book labs --check`".into())),
    });
    check_recordings_and_tables(project, &mut summary);
    summary.add("times of the cards", || downloads::check_card_times(project));
    println!(
        "left out: golden files and the outputs of snippets, which `cargo book test --all` compares"
    );
    summary.end()
}

/// Checks that the first page compiles no algorithm. Also checks the course's tables, which `cargo book test` leaves out
/// as soon as a page or a question looks like an owner's.
pub(crate) fn check_recordings_and_tables(project: &Project, summary: &mut Summary) {
    summary.add("recorded runs", || {
        let (passed, problems) = recorded::check(project, &Page::all(project)?);
        anyhow::Ok(CheckResult::Counted(passed, problems))
    });
    summary.add("tables of the course", || {
        tables::check_course(project).map(|(fresh, stale)| CheckResult::Counted(fresh, stale))
    });
}
