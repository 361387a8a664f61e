//! Runs the program of a page within its limits, and notices the failures that its exit status hides.

use std::path::Path;
use std::process::Command;
use std::{env, fs};

use anyhow::{Context as _, Result};
use front::project::Project;
use snippets::deadline::{self, Ended};

use crate::cache;

/// The module that notes uncaught exceptions, and the variable that tells it where.
const HOOKS: &str = include_str!("sitecustomize.py");
const UNCAUGHT: &str = "NOTEBOOK_UNCAUGHT";

/// The variable that keeps Python from writing compiled modules.
pub(super) const NO_BYTECODE: &str = "PYTHONDONTWRITEBYTECODE";

/// The end of the hint that Rust prints after the first panic of a process.
const AFTER_A_PANIC: &str = "environment variable to display a backtrace";

/// A program that has ended.
pub(super) struct Finished {
    pub(super) ended: Ended,
    /// The first exception or panic that has ended a thread, a task or a child, although the exit status is 0.
    pub(super) uncaught: Option<String>,
}

/// The circumstances of a run.
pub(super) struct Setting<'a> {
    pub(super) project: &'a Project,
    /// The file that is its standard input.
    pub(super) input: Option<&'a Path>,
    /// A folder that no other run uses meanwhile.
    pub(super) scratch: &'a Path,
    /// Whether its code calls `catch_unwind`.
    pub(super) catches_panics: bool,
}

pub(super) fn run(command: &mut Command, setting: &Setting<'_>) -> Result<Finished> {
    let Setting { project, input, scratch, catches_panics } = *setting;
    let hooks = project.target().join(cache::FOLDER).join("hooks");
    let record = scratch.join("uncaught.txt");
    shell::update(&hooks.join("sitecustomize.py"), HOOKS)
        .and_then(|()| fs::create_dir_all(scratch))
        .and_then(|()| fs::write(&record, ""))
        .with_context(|| scratch.display().to_string())?;
    super::environment::hide_others(command);
    // Any program may start Python, so all get these.
    let owners = env::var_os("PYTHONPATH").filter(|path| !path.is_empty());
    let path = [hooks].into_iter().chain(owners.iter().flat_map(env::split_paths));
    command.env("PYTHONPATH", env::join_paths(path)?).env(UNCAUGHT, &record);
    // Unbuffered, so that a traceback follows the lines that were printed before it.
    command.envs([("PYTHONUNBUFFERED", "1"), ("PYTHONUTF8", "1"), ("PYTHONIOENCODING", "utf-8")]);
    // Nobody would close the window of a plot.
    command.envs([("NO_COLOR", "1"), ("MPLBACKEND", "Agg")]);
    // Compiling the hooks takes a third of a short run. They forbid all further compiled modules.
    command.env_remove(NO_BYTECODE);
    let ended = deadline::whole_output_in_time(command, input, scratch)?;
    let exception = shell::read_text(&record)?.lines().next().map(str::to_owned);
    let uncaught = exception.or_else(|| panic_in(&ended.said, catches_panics));
    Ok(Finished { uncaught: uncaught.filter(|_| ended.has_passed), ended })
}

/// Describes the first panic that Rust has reported. It has no hook that can be set from outside, so its report must do.
///
/// A main thread that goes on after a panic has caught it, if the program `catches_panics`. Otherwise it is a child's.
fn panic_in(output: &str, catches_panics: bool) -> Option<String> {
    if !output.contains(AFTER_A_PANIC) {
        return None;
    }
    let mut lines = output.lines();
    while let Some(line) = lines.next() {
        let report = line.strip_prefix("thread '").filter(|rest| rest.ends_with(':'));
        let Some((thread, place)) = report.and_then(|rest| rest.split_once(" panicked at ")) else {
            continue;
        };
        if !(catches_panics && thread.starts_with("main'")) {
            let message = lines.next().unwrap_or_default();
            return Some(format!("a thread or a child has panicked at {place} {message}"));
        }
    }
    None
}
