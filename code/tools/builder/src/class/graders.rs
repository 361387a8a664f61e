//! Grades a copy of one submission with the teacher's grader.

use super::rust::Build;
use super::submissions::{Language, Source, UNREADABLE};
use super::table::{Grade, TIMEOUT};
use super::write_files;
use crate::python::Python;
use anyhow::{Context, Result};
use std::fs::{self, File};
use std::path::Path;
use std::process::{Command, ExitStatus, Stdio};
use std::time::{Duration, Instant};
use templates::Template;

/// The graders of one project, for those languages that the class has used.
pub(super) struct Graders {
    pub(super) template: &'static Template,
    pub(super) python: Option<Python>,
    pub(super) rust: Option<Build>,
    pub(super) thorough: bool,
    pub(super) timeout: Duration,
}

impl Graders {
    /// Copies the source into a folder, and grades it there. An error is never the submission's fault.
    pub(super) fn grade(&self, source: &Source, folder: &Path, report: &File) -> Result<Grade> {
        let Ok(files) = source.files() else { return Ok(Grade::missing(UNREADABLE)) };
        if files.iter().all(|(_, bytes)| bytes.trim_ascii().is_empty()) {
            return Ok(Grade::missing("the file is empty"));
        }
        let copy =
            if source.language == Language::Rust { folder.join("src") } else { folder.into() };
        if write_files(&copy, &files).is_err() {
            return Ok(Grade::missing("its files cannot be copied"));
        }
        let (mut grader, limit) = match source.language {
            Language::Python => {
                let mut grader =
                    self.python.as_ref().context("no grader for Python")?.grader(folder);
                let seconds = self.timeout.as_secs().to_string();
                grader.args(["--title", self.template.title, "--timeout", &seconds]);
                // This grader enforces the limit itself, because it must also end its workers.
                (grader, Duration::MAX)
            }
            Language::Rust => {
                let build = self.rust.as_ref().context("no grader for Rust")?;
                match run(&mut build.compiler(self.template, &files)?, report, self.timeout)? {
                    Some(status) if status.success() => (build.grader(folder), self.timeout),
                    Some(_) => return Ok(Grade::missing("the code does not compile")),
                    None => return Ok(Grade::missing(TIMEOUT)),
                }
            }
        };
        let marks = folder.join(".marks");
        grader.args(self.thorough.then_some("--thorough")).env("NOTEBOOK_MARKS", &marks);
        let has_ended = run(&mut grader, report, limit)?.is_some();
        let mut lines = fs::read_to_string(&marks).unwrap_or_default();
        if !has_ended {
            lines += &format!("{} timeout\n", lines.lines().count());
        }
        for file in [marks, folder.join("progress.txt")] {
            let _ = fs::remove_file(file);
        }
        Ok(Grade::of(self.template, &lines))
    }
}

/// Runs a program with its output in the report. Returns `None` if it had to be stopped.
fn run(command: &mut Command, report: &File, limit: Duration) -> Result<Option<ExitStatus>> {
    command.stdin(Stdio::null()).stdout(report.try_clone()?).stderr(report.try_clone()?);
    let child = command.spawn();
    let mut child =
        child.with_context(|| format!("cannot start {}", command.get_program().display()))?;
    let start = Instant::now();
    while start.elapsed() < limit {
        if let Some(status) = child.try_wait()? {
            return Ok(Some(status));
        }
        std::thread::sleep(Duration::from_millis(20));
    }
    child.kill().and_then(|()| child.wait())?;
    Ok(None)
}

#[cfg(all(test, unix))]
mod tests {
    use super::*;

    #[test]
    fn a_program_is_stopped_at_the_limit() {
        let report = tempfile::tempfile().unwrap();
        assert!(run(Command::new("sleep").arg("600"), &report, Duration::ZERO).unwrap().is_none());
        assert!(run(&mut Command::new("true"), &report, Duration::MAX).unwrap().is_some());
    }
}
