//! Grades a copy of one submission with the teacher's grader.

use super::confinement::{Access, Confinement, LAUNCHER};
use super::limit::{self, Limit, Watch};
use super::marks;
use super::rust::Build;
use super::settings::Settings;
use super::source::{Language, Source};
use crate::python::Python;
use anyhow::{Context, Result, ensure};
use front::project::Project;
use process::End;
use std::fs::{self, File};
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::time::Duration;
use std::{env, io};
use tempfile::TempDir;

/// The least time in which a Python file must reach `grade`. It includes the start of the grader.
const TIME_TO_START: Duration = Duration::from_secs(10);

/// The line with which a grader says that a process of the submission has run out of memory.
const OUT_OF_MEMORY: &str = "limit memory";

/// The reason why a grading has ended early.
enum Stop {
    Because(&'static str),
    At(Limit),
}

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
    /// This program, through which a grader starts the code of a submission.
    launcher: PathBuf,
    python: Option<Python>,
    rust: Option<Build>,
}

impl Grader for Graders<'_> {
    fn prepare(&mut self, language: Language, cache: &Path) -> Result<()> {
        if language == Language::Python && self.python.is_none() {
            let python = Python::find(self.project, Some(&cache.join("python")))?;
            let folder = tempfile::tempdir_in(cache)?;
            let access = Access { writes: vec![folder.path().to_owned()], ..access_of(&python) };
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
        let write_source =
            |folder: &Path| source.write(&folder.join(if is_rust { "src" } else { "" }));
        let desk = Desk::beside(folder)?;
        // Nothing that the submission hands in or leaves behind may take this name.
        File::create(folder.join(marks::FILE))?;
        let stop = if source.files[source.language.main_file()].trim_ascii().is_empty() {
            Some(Stop::Because("the file is empty"))
        } else if write_source(folder).and_then(|()| write_source(&desk.folder)).is_err() {
            Some(Stop::Because("its files cannot be copied"))
        } else if is_rust {
            self.in_rust(source, &desk, report)?
        } else {
            self.in_python(&desk, report)?
        };
        if !matches!(stop, Some(Stop::At(Limit::Disk))) {
            desk.move_new_files(folder);
        }
        let lines = fs::read_to_string(&desk.marks).unwrap_or_default();
        let lines = lines.replace(OUT_OF_MEMORY, &Limit::Memory.line());
        Ok(match stop {
            None => lines,
            Some(Stop::Because(reason)) => format!("{lines}\n{} {reason}\n", marks::STOPPED),
            Some(Stop::At(limit)) => format!("{lines}\n{}\n", limit.line()),
        })
    }
}

/// The places of one grading. The submission never has access to the folder of its report, which a later run believes.
struct Desk {
    /// The only folder that the submission can change.
    folder: PathBuf,
    /// The file that only the grader can write.
    marks: PathBuf,
    scratch: TempDir,
}

impl Desk {
    fn beside(report_folder: &Path) -> io::Result<Self> {
        let scratch = tempfile::tempdir_in(report_folder.parent().unwrap_or(report_folder))?;
        let (folder, marks) = (scratch.path().join("copy"), scratch.path().join("marks"));
        fs::create_dir(&folder)?;
        Ok(Desk { folder, marks, scratch })
    }

    /// Moves the failed run and the submission's own files to the report, where they replace nothing.
    fn move_new_files(&self, report_folder: &Path) {
        let _ = fs::remove_file(self.folder.join("progress.txt"));
        for entry in fs::read_dir(&self.folder).into_iter().flatten().flatten() {
            let place = report_folder.join(entry.file_name());
            if !place.exists() {
                // No mark depends on these files.
                let _ = fs::rename(entry.path(), place);
            }
        }
    }
}

impl<'a> Graders<'a> {
    pub(super) fn new(
        project: &'a Project,
        settings: &'a Settings,
        confinement: Confinement,
    ) -> io::Result<Self> {
        // A process of a submission must be found even if its parent has ended.
        limits::adopt_orphans();
        let launcher = env::current_exe()?;
        Ok(Graders { project, settings, confinement, launcher, python: None, rust: None })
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

    fn in_python(&self, desk: &Desk, report: &File) -> Result<Option<Stop>> {
        let python = self.python.as_ref().context("no grader for Python")?;
        let mut grader = python.grader(&desk.folder);
        grader.args(["--title", self.settings.template.title]);
        // The grader creates the marks when the file calls `grade`. Until then, no watchdog looks for endless loops.
        let timeout = self.settings.timeout;
        let time = || if desk.marks.exists() { timeout } else { TIME_TO_START.max(timeout / 20) };
        Ok(match self.run_grader(&mut grader, access_of(python), desk, report, &time)? {
            Some(Limit::Time) if !desk.marks.exists() => {
                Some(Stop::Because("stopped at the time limit, before the file reached `grade`"))
            }
            limit => limit.map(Stop::At),
        })
    }

    fn in_rust(&self, source: &Source, desk: &Desk, report: &File) -> Result<Option<Stop>> {
        let build = self.rust.as_ref().context("no grader for Rust")?;
        let time = || self.settings.timeout;
        let mut compiler = build.compiler(self.settings.template, source)?;
        let watch = Watch::of_compiler(&build.folder, report, &time);
        match self.run_within(&mut compiler, &build.access, watch)? {
            End::Exited(status) if status.success() => {}
            End::Exited(_) => return Ok(Some(Stop::Because("the code does not compile"))),
            End::Stopped(limit) => return Ok(Some(Stop::At(limit))),
        }
        let access = Access { reads: build.programs(), ..Access::default() };
        let mut grader = build.grader(&desk.folder);
        Ok(self.run_grader(&mut grader, access, desk, report, &time)?.map(Stop::At))
    }

    /// Runs a grader that reads the files of `access`. Returns the limit at which it had to be stopped.
    fn run_grader(
        &self,
        grader: &mut Command,
        mut access: Access,
        desk: &Desk,
        report: &File,
        time: &dyn Fn() -> Duration,
    ) -> Result<Option<Limit>> {
        grader.args(self.settings.thorough.then_some("--thorough"));
        grader.env("NOTEBOOK_MARKS", &desk.marks).env(LAUNCHER, &self.launcher);
        access.reads.push(self.launcher.clone());
        access.writes.push(desk.folder.clone());
        access.reports_to.push(desk.scratch.path().to_owned());
        let watch = Watch::of_submission(&desk.folder, report, time);
        Ok(match self.run_within(grader, &access, watch)? {
            End::Exited(_) => None,
            End::Stopped(limit) => Some(limit),
        })
    }

    /// Runs a program with its output in the report, and leaves none of its processes behind.
    fn run_within(
        &self,
        command: &mut Command,
        access: &Access,
        mut watch: Watch,
    ) -> Result<End<Limit>> {
        let report = watch.report;
        command.stdin(Stdio::null()).stdout(report.try_clone()?).stderr(report.try_clone()?);
        let mut running = self.confinement.start(command, access)?.with_orphans();
        let end = running.wait(|usage| watch.exceeded(usage));
        running.stop();
        limit::shorten(report)?;
        Ok(match end? {
            End::Exited(_) if let Some(limit) = watch.exceeded_on_disk(&[]) => End::Stopped(limit),
            end => end,
        })
    }
}

fn access_of(python: &Python) -> Access {
    let (library, reads) = python.files();
    Access { reads, lists: vec![library], ..Access::default() }
}
