//! The tests in a headless browser, where there is one.

use std::env;
use std::ffi::OsStr;
use std::process::Command;

use anyhow::{Context as _, Result, bail, ensure};
use front::project::Project;
use notes::problem::Problem;

use checks::CheckResult;

/// Runs the browser tests with `npm`.
pub(crate) fn check(project: &Project) -> Result<CheckResult> {
    let dir = project.code().join("tests").join("browser");
    let Some(program) = npm_on(&env::var_os("PATH").unwrap_or_default()) else {
        return Ok(CheckResult::Skipped("there is no npm on the PATH".into()));
    };
    let npm = |arguments: &[&str]| {
        let npm = Command::new(program).args(arguments).current_dir(&dir).output();
        npm.context("cannot start npm")
    };
    let version = shell::output_of(Command::new(program).arg("--version"))?;
    ensure!(!version.is_empty(), "npm prints nothing: check that Node works");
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
            bail!("{}", String::from_utf8_lossy(&output.stderr));
        }
    }
    Ok(CheckResult::Tested { passed, remembered: 0, problems, skipped: Vec::new() })
}

/// Returns the name under which npm starts. On Windows it is usually a batch file, and Rust adds only `.exe` by itself.
fn npm_on(path: &OsStr) -> Option<&'static str> {
    let starts =
        |name: &&str| Command::new(name).arg("--version").env("PATH", path).output().is_ok();
    ["npm", "npm.cmd"].into_iter().find(starts)
}

#[cfg(test)]
mod tests {
    use super::*;
    use notes::fixture::Fixture;

    #[test]
    fn npm_is_found_as_a_batch_file() {
        let fixture = Fixture::new(&[]);
        let folder = fixture.project().root();
        #[cfg(unix)]
        std::os::unix::fs::symlink(env!("CARGO"), folder.join("npm.cmd")).unwrap();
        #[cfg(not(unix))]
        std::fs::write(folder.join("npm.cmd"), "@echo 10.0.0\r\n").unwrap();
        assert_eq!(npm_on(folder.as_os_str()), Some("npm.cmd"));
    }
}
