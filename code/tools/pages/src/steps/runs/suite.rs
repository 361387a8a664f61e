//! Runs the tests of a package or of a file of Python, and reads their results.

use std::process::Command;

use anyhow::{Error, Result};
use front::project::Project;

use super::cargo;
use super::interpreter::Python;
use super::limits::Finished;
use super::output::Output;
use crate::index::exercises::Program;

const RUNNER: &str = include_str!("run_tests.py");

/// The beginnings of the lines in which Cargo and Rust's harness only say what they are doing.
const PROGRESS: [&str; 6] =
    ["Finished `", "Running ", "Doc-tests ", "running ", "test result: ", "all doctests ran"];

/// Compiles the tests if they are Rust, and returns the command that runs them.
pub(super) fn command(project: &Project, program: &Program) -> Result<Command> {
    match program {
        Program::Python(file) => {
            let mut python = Command::new(&Python::find().map_err(Error::msg)?.program);
            python.args(["-B", "-c", RUNNER]).arg(file).current_dir(program.folder());
            Ok(python)
        }
        Program::Cargo { package, .. } => cargo::tests_of(project, package),
    }
}

/// Returns a line for each test. A failure names the tests that have failed, or says that none ran in a file of Python.
pub(super) fn output(mut finished: Finished, project: &Project, program: &Program) -> Output {
    let folder = program.folder();
    let is_python = matches!(program, Program::Python(_));
    if !is_python {
        // Cargo's exit status is the whole verdict: a test may expect a thread or a child to panic.
        finished.uncaught = None;
    }
    let said = std::mem::take(&mut finished.ended.said);
    let mut results: Vec<_> = said.lines().filter_map(result_in).collect();
    // Rust's tests end in any order.
    results.sort_unstable();
    let named = |wanted: &str| -> Vec<_> {
        results.iter().filter(|(_, result)| *result == wanted).map(|(name, _)| *name).collect()
    };
    let failed = named("FAILED");
    if finished.ended.has_passed && finished.uncaught.is_none() {
        if is_python && named("ok").is_empty() {
            let text = "no test ran: a test is a function whose name begins with `test`";
            return Output { has_passed: false, text: text.into() };
        }
        finished.ended.said =
            results.iter().map(|(name, result)| format!("test {name} ... {result}\n")).collect();
        return Output::of(&finished, project, folder);
    }
    let is_news = |line: &&str| {
        !line.trim().is_empty()
            && result_in(line).is_none()
            && !PROGRESS.iter().any(|start| line.trim_start().starts_with(start))
    };
    finished.ended.said = said.lines().filter(is_news).flat_map(|line| [line, "\n"]).collect();
    if !failed.is_empty() {
        finished.uncaught = Some(format!("test {}", failed.join(", test ")));
    }
    Output::of(&finished, project, folder)
}

/// Returns the name and the result in a line such as `test a ... ok`.
fn result_in(line: &str) -> Option<(&str, &str)> {
    line.strip_prefix("test ")?.rsplit_once(" ... ")
}
