//! The tests in a headless browser, where there is one.

use std::process::{Command, Stdio};

use crate::check::CheckResult;
use crate::problem::Problem;
use crate::project::Project;

/// Runs the browser tests with `npm`.
pub(crate) fn check(project: &Project) -> Result<CheckResult, String> {
    let dir = project.code().join("book").join("browser");
    if Command::new("npm").arg("--version").stdout(Stdio::null()).status().is_err() {
        return Ok(CheckResult::Skipped("there is no npm on the PATH".into()));
    }
    let npm = |arguments: &[&str]| {
        let npm = Command::new("npm").args(arguments).current_dir(&dir).output();
        npm.map_err(|error| format!("cannot start npm: {error}"))
    };
    if !npm(&["ci", "--no-audit", "--no-fund"])?.status.success() {
        return Ok(CheckResult::Skipped("`npm ci` fails: is there a network?".into()));
    }
    let output = npm(&["test", "--silent"])?;
    let said = String::from_utf8_lossy(&output.stdout);
    if let Some(why) = said.lines().find_map(|line| line.strip_prefix("skipped: browser tests: ")) {
        return Ok(CheckResult::Skipped(why.to_owned()));
    }
    let counts = said.lines().filter_map(|line| line.split_once(" passed, "));
    let passed = counts.filter_map(|(passed, _)| passed.parse::<usize>().ok()).sum();
    let failed = said.lines().filter_map(|line| line.strip_prefix("FAILED "));
    let problems: Vec<_> =
        failed.map(|test| Problem::new(test.trim(), "this test fails: see above")).collect();
    if !output.status.success() {
        print!("{said}");
        if problems.is_empty() {
            return Err(String::from_utf8_lossy(&output.stderr).into_owned());
        }
    }
    Ok(CheckResult::Tested { passed, problems, skipped: Vec::new() })
}
