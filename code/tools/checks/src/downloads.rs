//! The checks that need the program `paper`. It is compiled only for these, so that a plain `cargo book test` does not
//! wait for its libraries.

use std::process::Command;

use anyhow::{Context as _, Error, Result, ensure};
use front::compile::compile;
use front::programs::tool_arguments;
use front::project::Project;
use notes::problem::Problem;
use site::offers::{DATE_CARDS, FIND_SOLUTIONS, UNDATED_CARDS, WITHOUT_PDFS};

use crate::{CheckResult, Summary};

/// Checks that a copy with hidden solutions has nothing of them.
pub fn hidden_solutions(project: &Project, summary: &mut Summary, with_pdfs: bool) {
    let mut obstacle = String::new();
    summary.add("hidden solutions", || {
        if with_pdfs {
            obstacle = paper(project, &[WITHOUT_PDFS])?;
        }
        let pdfs = (with_pdfs && obstacle.is_empty()).then_some("pdfs");
        let found = paper(project, &[&[FIND_SOLUTIONS], pdfs.as_slice()].concat())?;
        let lines = found.lines().map(|line| line.split_once('\t').unwrap_or(("", line)));
        anyhow::Ok(CheckResult::Checked(
            lines.map(|(file, what)| Problem::new(file, what)).collect(),
        ))
    });
    if !obstacle.is_empty() {
        summary.add("hidden solutions in the PDFs", || anyhow::Ok(CheckResult::Skipped(obstacle)));
    }
}

/// Notes which cards have changed, so that Anki updates only those.
pub fn date_cards(project: &Project) -> Result<()> {
    print!("{}", paper(project, &[DATE_CARDS])?);
    Ok(())
}

/// Like [`date_cards`], but writes only to the folder `own`.
pub fn date_own_cards(project: &Project) -> Result<()> {
    print!("{}", paper(project, &[DATE_CARDS, "own"])?);
    Ok(())
}

/// Returns a problem for each record in which [`date_cards`] has not noted the change of a card.
pub fn undated_cards(project: &Project) -> Result<Vec<Problem>> {
    let what = "the time of a new or changed card is not recorded: run `cargo book bless --tables`";
    let records = paper(project, &[UNDATED_CARDS])?;
    Ok(records.lines().map(|file| Problem::new(file, what)).collect())
}

/// Compiles and runs `paper`, and returns its output.
fn paper(project: &Project, arguments: &[&str]) -> Result<String> {
    let program = compile(project, &tool_arguments("paper"), &[]).map_err(Error::msg)?;
    let output = Command::new(program).args(arguments).output().context("cannot start paper")?;
    let said = String::from_utf8_lossy(&output.stderr);
    ensure!(output.status.success(), "{}", said.trim().trim_start_matches("error: "));
    eprint!("{said}");
    Ok(String::from_utf8_lossy(&output.stdout).into_owned())
}
