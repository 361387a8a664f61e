//! Whether mdBook builds the notebook.

use std::fs;

use anyhow::{Context as _, Result, ensure};
use front::project::Project;
use notes::problem::Problem;
use site::mdbook;

use crate::CheckResult;

/// The folder of the site, below that of all build results.
pub const FOLDER: &str = "checked-book";

/// Builds the notebook beside the one that readers look at. Warnings are shown, and fail nothing.
pub(crate) fn check(project: &Project) -> Result<CheckResult> {
    let all = build(project)?.into_iter();
    let (warnings, problems): (Vec<_>, _) = all.partition(|it| it.what.starts_with("WARN "));
    warnings.iter().for_each(|warning| println!("warning: {warning}"));
    Ok(CheckResult::Checked(problems))
}

/// Returns mdBook's complaints, and prints the preprocessor's warnings.
pub fn build(project: &Project) -> Result<Vec<Problem>> {
    let program = mdbook::find(project)?;
    let front_page = project.target().join(FOLDER).join("index.html");
    // An earlier site must not pass for this one.
    let _ = fs::remove_file(&front_page);
    let output = mdbook::command(project, &program, &project.target().join(FOLDER))?
        .envs([mdbook::PLAIN_NAMES])
        .output()
        .with_context(|| format!("cannot start {}", program.display()))?;
    let said = String::from_utf8_lossy(&output.stderr);
    ensure!(output.status.success(), "the notebook cannot be built:\n{}", said.trim_end());
    ensure!(front_page.is_file(), "{} has written no front page", program.display());
    let (ours, rest): (Vec<_>, Vec<_>) = said.lines().partition(|it| it.starts_with("warning: "));
    ours.iter().for_each(|warning| println!("{warning}"));
    Ok(complaints(&rest.join("\n")))
}

/// Lines of mdBook's output that are more than progress.
fn complaints(said: &str) -> Vec<Problem> {
    let lines = said.lines().map(str::trim).filter(|line| !line.is_empty());
    let mut problems: Vec<Problem> = Vec::new();
    let mut complaining = false;
    for line in lines {
        let is_level = |level: &str| line.starts_with(level);
        if ["INFO ", "DEBUG "].into_iter().any(is_level) {
            complaining = false;
        } else if ["WARN ", "ERROR "].into_iter().any(is_level) {
            complaining = true;
            problems.push(Problem::new("mdbook", line));
        } else if let Some(problem) = problems.last_mut().filter(|_| complaining) {
            problem.what.push_str(&format!("\n    {line}"));
        }
    }
    problems
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn progress_is_no_complaint_but_a_warning_is() {
        let said =
            " INFO Book building has started\n WARN unclosed HTML tag\n  in `a.md`\n INFO x\n y\n";
        let problems = complaints(said);
        assert_eq!(problems.len(), 1);
        assert_eq!(problems[0].what, "WARN unclosed HTML tag\n    in `a.md`");
    }
}
