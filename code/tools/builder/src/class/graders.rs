//! Grades a copy of one submission with the teacher's grader.

use super::confinement::{Access, Confinement};
use super::marks;
use super::rust::Build;
use super::settings::Settings;
use super::source::{Language, Source};
use crate::python::Python;
use anyhow::{Context, Result, ensure};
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
    confinement: Confinement,
    python: Option<Python>,
    rust: Option<Build>,
}

impl Grader for Graders<'_> {
    fn prepare(&mut self, language: Language, cache: &Path) -> Result<()> {
        if language == Language::Python && self.python.is_none() {
            let python = Python::find(self.project, Some(&cache.join("python")))?;
            let folder = tempfile::tempdir_in(cache)?;
            let access = access_of(&python, folder.path());
            self.try_out(python.grader(folder.path()).arg("--prepare"), &access)?;
            self.python = Some(python);
        } else if language == Language::Rust && self.rust.is_none() {
            let build = Build::new(self.project, self.settings.template, cache.join("submission"))?;
            self.try_out(&mut build.recompiler()?, &build.access)?;
            self.rust = Some(build);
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
    pub(super) fn new(
        project: &'a Project,
        settings: &'a Settings,
        confinement: Confinement,
    ) -> Self {
        Graders { project, settings, confinement, python: None, rust: None }
    }

    /// Fails if a tool does not work in confinement, which must not be blamed on a student.
    fn try_out(&self, tool: &mut Command, access: &Access) -> Result<()> {
        let mut running = self.confinement.start(tool.stdout(Stdio::null()), access)?;
        ensure!(
            matches!(running.wait(|_| Ok(None::<()>))?, End::Exited(status) if status.success()),
            "{} does not work in confinement, for the reason above. In a virtual machine that holds nothing else, add --disposable-machine",
            tool.get_program().display()
        );
        Ok(())
    }

    fn in_python(&self, folder: &Path, report: &File) -> Result<Option<Stop>> {
        let python = self.python.as_ref().context("no grader for Python")?;
        let mut grader = python.grader(folder);
        self.configure(grader.args(["--title", self.settings.template.title]), folder);
        // The grader creates the marks when the file calls `grade`. Until then, no watchdog looks for endless loops.
        let (marks, timeout) = (folder.join(marks::FILE), self.settings.timeout);
        let limit = || if marks.exists() { timeout } else { TIME_TO_START.max(timeout / 20) };
        Ok(match self.run_within(&mut grader, &access_of(python, folder), report, limit)? {
            Some(_) => None,
            None if marks.exists() => Some(TIMEOUT),
            None => Some("stopped at the time limit, before the file reached `grade`"),
        })
    }

    fn in_rust(&self, source: &Source, folder: &Path, report: &File) -> Result<Option<Stop>> {
        let build = self.rust.as_ref().context("no grader for Rust")?;
        let limit = || self.settings.timeout;
        let mut compiler = build.compiler(self.settings.template, source)?;
        match self.run_within(&mut compiler, &build.access, report, limit)? {
            Some(status) if status.success() => {}
            Some(_) => return Ok(Some("the code does not compile")),
            None => return Ok(Some(TIMEOUT)),
        }
        let mut grader = build.grader(folder);
        self.configure(&mut grader, folder);
        let status =
            self.run_within(&mut grader, &build.access_of_grader(folder), report, limit)?;
        Ok(status.is_none().then_some(TIMEOUT))
    }

    fn configure(&self, grader: &mut Command, folder: &Path) {
        grader.args(self.settings.thorough.then_some("--thorough"));
        grader.env("NOTEBOOK_MARKS", folder.join(marks::FILE));
    }

    /// Runs a program with its output in the report, and a limit on its processor time. Returns `None` if it had to be stopped.
    fn run_within(
        &self,
        command: &mut Command,
        access: &Access,
        report: &File,
        limit: impl Fn() -> Duration,
    ) -> Result<Option<ExitStatus>> {
        command.stdin(Stdio::null()).stdout(report.try_clone()?).stderr(report.try_clone()?);
        let end = self.confinement.start(command, access)?.wait(|usage| {
            let limit = limit();
            Ok((usage.computed > limit || usage.asleep > limit.max(PATIENCE)).then_some(()))
        })?;
        Ok(match end {
            End::Exited(status) => Some(status),
            End::Stopped(()) => None,
        })
    }
}

fn access_of(python: &Python, folder: &Path) -> Access {
    let (library, reads) = python.files();
    Access { reads, lists: vec![library], writes: vec![folder.to_owned()], sets_attributes: false }
}
