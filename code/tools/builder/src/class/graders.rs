//! Grades a copy of one submission with the teacher's grader.

use super::marks;
use super::rust::Build;
use super::settings::Settings;
use super::source::{Language, Source};
use crate::python::Python;
use anyhow::{Context, Result};
use front::project::Project;
use process::End;
use std::fs::{self, File};
use std::path::Path;
use std::process::{Command, ExitStatus, Stdio};
use std::time::Duration;

/// The least time in which a Python file must reach `grade`. It includes the start of the grader.
const TIME_TO_START: Duration = Duration::from_secs(10);

/// A program may always sleep this long, for instance while it waits for a slow disk.
const PATIENCE: Duration = Duration::from_secs(30);

/// The reason why a grading has ended early.
type Stop = &'static str;
const TIMEOUT: Stop = "stopped at the time limit: see --timeout";

pub(super) trait Grader {
    /// Gets ready for code in this language, so that a missing tool is noticed before any grading.
    fn prepare(&mut self, language: Language, cache: &Path) -> Result<()>;

    /// Copies the source into a folder, grades it there, and returns its marks. An error is never the submission's fault.
    fn grade(&mut self, source: &Source, folder: &Path, report: &File) -> Result<String>;
}

/// The notebook's graders for one project.
pub(super) struct Graders<'a> {
    project: &'a Project,
    settings: &'a Settings,
    python: Option<Python>,
    rust: Option<Build>,
}

impl Grader for Graders<'_> {
    fn prepare(&mut self, language: Language, cache: &Path) -> Result<()> {
        if language == Language::Python && self.python.is_none() {
            self.python = Some(Python::find(self.project)?);
        } else if language == Language::Rust && self.rust.is_none() {
            let folder = cache.join("submission");
            self.rust = Some(Build::new(self.project, self.settings.template, folder)?);
        }
        Ok(())
    }

    fn grade(&mut self, source: &Source, folder: &Path, report: &File) -> Result<String> {
        let is_rust = source.language == Language::Rust;
        let stop = if source.files[source.language.main_file()].trim_ascii().is_empty() {
            Some("the file is empty")
        } else if source.write(&folder.join(if is_rust { "src" } else { "" })).is_err() {
            Some("its files cannot be copied")
        } else if is_rust {
            self.in_rust(source, folder, report)?
        } else {
            self.in_python(folder, report)?
        };
        let _ = fs::remove_file(folder.join("progress.txt"));
        let mut lines = fs::read_to_string(folder.join(marks::FILE)).unwrap_or_default();
        lines.extend(stop.map(|reason| format!("\n{} {reason}\n", marks::STOPPED)));
        Ok(lines)
    }
}

impl<'a> Graders<'a> {
    pub(super) fn new(project: &'a Project, settings: &'a Settings) -> Self {
        Graders { project, settings, python: None, rust: None }
    }

    fn in_python(&self, folder: &Path, report: &File) -> Result<Option<Stop>> {
        let mut grader = self.python.as_ref().context("no grader for Python")?.grader(folder);
        self.configure(grader.args(["--title", self.settings.template.title]), folder);
        // The grader creates the marks when the file calls `grade`. Until then, no watchdog looks for endless loops.
        let (marks, timeout) = (folder.join(marks::FILE), self.settings.timeout);
        let limit = || if marks.exists() { timeout } else { TIME_TO_START.max(timeout / 20) };
        Ok(match run_within(&mut grader, report, limit)? {
            Some(_) => None,
            None if marks.exists() => Some(TIMEOUT),
            None => Some("stopped at the time limit, before the file reached `grade`"),
        })
    }

    fn in_rust(&self, source: &Source, folder: &Path, report: &File) -> Result<Option<Stop>> {
        let build = self.rust.as_ref().context("no grader for Rust")?;
        let limit = || self.settings.timeout;
        match run_within(&mut build.compiler(self.settings.template, source)?, report, limit)? {
            Some(status) if status.success() => {}
            Some(_) => return Ok(Some("the code does not compile")),
            None => return Ok(Some(TIMEOUT)),
        }
        let mut grader = build.grader(folder);
        self.configure(&mut grader, folder);
        Ok(run_within(&mut grader, report, limit)?.is_none().then_some(TIMEOUT))
    }

    fn configure(&self, grader: &mut Command, folder: &Path) {
        grader.args(self.settings.thorough.then_some("--thorough"));
        grader.env("NOTEBOOK_MARKS", folder.join(marks::FILE));
    }
}

/// Runs a program with its output in the report, and a limit on its processor time. Returns `None` if it had to be stopped.
fn run_within(
    command: &mut Command,
    report: &File,
    limit: impl Fn() -> Duration,
) -> Result<Option<ExitStatus>> {
    command.stdin(Stdio::null()).stdout(report.try_clone()?).stderr(report.try_clone()?);
    let end = process::run(command, |usage| {
        let limit = limit();
        Ok((usage.computed > limit || usage.asleep > limit.max(PATIENCE)).then_some(()))
    })?;
    Ok(match end {
        End::Exited(status) => Some(status),
        End::Stopped(()) => None,
    })
}
