//! `{{#run main.py ARGUMENTS}}` and `{{#run PACKAGE}}`: runs an owner's program in its folder, and shows what it prints.
//! The same goes for its tests (`suite.rs`) and its grade (`grade.rs`).

mod last_run;
mod side_by_side;
#[cfg(test)]
mod tests;

use std::fs;
use std::path::Path;
use std::process::Command;

use ::cache::Store;
use anyhow::{Context as _, Error, Result, bail, ensure};
use figures::drawing::escape;
use front::project::Project;
use snippets::deadline;

use super::interpreter::Python;
use super::limits::{self, Setting};
use super::output::Output;
use super::{cargo, environment, grade, suite};
use crate::cache::{self, Cache};
use crate::index::exercises::{Needs, Program, Run, Target, Task};
use crate::paths::with_slashes;
use last_run::{Inputs, LastRun};
pub(super) use side_by_side::Ahead;

/// Stands for the results of a package that has no tests, or whose tests have a harness of their own.
const NO_TEST_LISTED: &str =
    "<p class=\"quiet-note\"><code>cargo test</code> succeeds, and lists no test.</p>";

/// A run of an owner's program on a page.
#[derive(Debug)]
pub(super) struct OwnRun<'a> {
    /// The page, from the root of the notebook.
    pub(super) page: &'a str,
    pub(super) program: &'a Program,
    pub(super) arguments: &'a [String],
    pub(super) input: Option<&'a Path>,
    task: Task,
}

/// Compiles a program if it is Rust, and returns the command that does the task in a terminal.
pub fn command(project: &Project, program: &Program, task: Task) -> Result<Command> {
    if task == Task::Test {
        return suite::command(project, program);
    }
    let mut command = match program {
        Program::Cargo { .. } if task == Task::Grade => {
            let mut cargo = shell::cargo();
            cargo.arg("test");
            cargo
        }
        Program::Python(file) => {
            let mut python = Command::new(&Python::find().map_err(Error::msg)?.program);
            // Otherwise Python would write a folder `__pycache__` among the pages.
            python.env(limits::NO_BYTECODE, "1").arg(file);
            python
        }
        Program::Cargo { package, main } => cargo::run_of(project, package, main)?,
    };
    command.current_dir(program.folder());
    Ok(command)
}

/// Returns whether the last output of a program may be shown again while its files stay the same.
fn may_be_kept(cache: &Cache<'_>) -> bool {
    cache.keeps_results() && !cache.reruns_programs
}

impl<'a> OwnRun<'a> {
    /// Describes a run on a page, if it names its program by a path.
    pub(super) fn of(page: &'a str, run: &'a Run) -> Option<Self> {
        let Target::Program(program, arguments) = &run.target else { return None };
        Some(Self { page, program, arguments, input: run.input.as_deref(), task: run.task })
    }

    /// Returns the HTML of the output, in one line. The error has the traceback.
    pub(super) fn html(&self, cache: &Cache<'_>, needs: &Needs) -> Result<String> {
        self.html_in(cache.project(), may_be_kept(cache), needs)
    }

    /// Does the same without a cache, which threads cannot share.
    fn html_in(&self, project: &Project, may_be_kept: bool, needs: &Needs) -> Result<String> {
        let name = project.name_of(self.program.path());
        if self.task == Task::Grade
            && let Some(advice) = self.program.absolute_path_advice(project)
        {
            bail!(advice);
        }
        let output = self.output(project, may_be_kept, needs).context(name.clone())?;
        match self.task {
            Task::Run => output.html(&name, &self.as_typed()?),
            Task::Grade => Ok(grade::html(&output, &project.name_of(self.program.folder()))),
            Task::Test => {
                ensure!(output.has_passed, "{name} fails: {}", output.text);
                let file = self.program.path().file_name().unwrap_or_default().to_string_lossy();
                if output.text.is_empty() {
                    return Ok(NO_TEST_LISTED.into());
                }
                Ok(output.below(&format!("The tests of <code>{}</code> pass:", escape(&file))))
            }
        }
    }

    /// Returns all that the run depends on, for the key of a remembered pass.
    pub(super) fn identity(&self, project: &Project, needs: &Needs) -> String {
        format!("{self:?} {} {:?}", self.surroundings(project), Inputs::read(project, self, needs))
    }

    /// Describes what the program sees besides its files.
    fn surroundings(&self, project: &Project) -> String {
        let interpreter = matches!(self.program, Program::Python(_)).then(Python::find);
        // A grade takes long, and a grader's nodes must not depend on the environment.
        let variables = (self.task != Task::Grade).then(|| environment::hash(project));
        format!("{interpreter:?} {variables:?}")
    }

    /// Returns the command that a reader would type in the program's folder.
    fn as_typed(&self) -> Result<String> {
        let file = self.program.file();
        let file = with_slashes(file.strip_prefix(self.program.folder()).unwrap_or(file));
        let name = file
            .trim_end_matches("/main.rs")
            .trim_end_matches(".rs")
            .rsplit('/')
            .next()
            .unwrap_or_default();
        let mut words = match self.program {
            Program::Python(_) => vec!["python3", &file],
            Program::Cargo { .. } if file.starts_with("src/bin/") => {
                vec!["cargo", "run", "--bin", name]
            }
            Program::Cargo { .. } if file.starts_with("examples/") => {
                vec!["cargo", "run", "--example", name]
            }
            Program::Cargo { .. } => vec!["cargo", "run"],
        };
        let is_cargo = matches!(self.program, Program::Cargo { .. });
        words.extend((is_cargo && !self.arguments.is_empty()).then_some("--"));
        words.extend(self.arguments.iter().map(String::as_str));
        Ok(shlex::try_join(words)? + &super::redirection(self.input))
    }

    /// Runs the program, unless the cache has its output.
    fn output(&self, project: &Project, may_be_kept: bool, needs: &Needs) -> Result<Output> {
        let limit = deadline::limit()?;
        let name = cache::hash(&[&self.program.file().to_string_lossy()]);
        let scratch = project.target().join(cache::FOLDER).join("programs").join(name);
        // A program that writes a file makes the server start another build, which must wait for this run's result.
        let _alone = fs::create_dir_all(&scratch)
            .and_then(|()| fs::File::create(scratch.join("lock")))
            .and_then(|file| file.lock().map(|()| file))
            .with_context(|| scratch.display().to_string())?;
        // A grade takes long and fails no test, so builds and tests share it.
        if !may_be_kept && self.task != Task::Grade {
            return Ok(self.run(project, needs, &scratch)?.0);
        }
        let (store, name) = (Store(scratch.clone()), format!("{self:?} {limit:?}"));
        let surroundings = self.surroundings(project);
        let last = store.load::<LastRun>(&name, &surroundings);
        let mut before = Inputs::read(project, self, needs);
        if let Some(output) = last.as_ref().and_then(|last| last.output_for(&before)) {
            return Ok(output);
        }
        let (output, was_stopped) = self.run(project, needs, &scratch)?;
        let after = Inputs::read(project, self, needs);
        before.take_lock_files(&after);
        let run = LastRun::new(last.as_ref(), [before, after], &output, was_stopped);
        store.save(&name, &surroundings, &run);
        Ok(output)
    }

    /// Does the task, and returns its output and whether it has exceeded a limit.
    fn run(&self, project: &Project, needs: &Needs, scratch: &Path) -> Result<(Output, bool)> {
        if self.task == Task::Grade {
            return Ok((grade::output(project, self.program, scratch), false));
        }
        let mut command = command(project, self.program, self.task)?;
        let catches_panics = needs.catches_panics;
        let setting = Setting { project, input: self.input, scratch, catches_panics };
        let finished = limits::run(command.args(self.arguments), &setting)?;
        let was_stopped = finished.ended.was_stopped;
        let output = match self.task {
            Task::Test => suite::output(finished, project, self.program),
            _ => Output::of(&finished, project, self.program.folder()),
        };
        Ok((output, was_stopped))
    }
}
