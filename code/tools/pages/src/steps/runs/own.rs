//! `{{#run main.py ARGUMENTS}}` and `{{#run PACKAGE}}`: runs an owner's program in its folder, and shows what it prints.

mod last_run;
#[cfg(test)]
mod tests;

use std::fs;
use std::path::Path;
use std::process::Command;

use anyhow::{Context as _, Error, Result};
use front::project::Project;
use snippets::deadline;

use super::cargo;
use super::interpreter::Python;
use super::limits::{self, Setting};
use super::output::Output;
use crate::cache::{self, Cache};
use crate::index::exercises::{Needs, Program};
use crate::paths::with_slashes;
use last_run::{Inputs, LastRun};

/// A run of an owner's program on a page.
#[derive(Debug)]
pub(super) struct OwnRun<'a> {
    /// The page, from the root of the notebook.
    pub(super) page: &'a str,
    pub(super) program: &'a Program,
    pub(super) arguments: &'a [String],
    pub(super) input: Option<&'a Path>,
}

/// Compiles a program if it is Rust, and returns the command that runs it in its folder.
pub fn command(project: &Project, program: &Program) -> Result<Command> {
    let mut command = match program {
        Program::Python(file) => {
            let mut python = Command::new(&Python::find().map_err(Error::msg)?.program);
            // Without `-B`, Python would write a folder `__pycache__` among the pages.
            python.arg("-B").arg(file);
            python
        }
        Program::Cargo { package, main } => {
            let mut compiled = Command::new(cargo::in_package(project, package, main)?);
            compiled.env("CARGO_MANIFEST_DIR", package);
            compiled
        }
    };
    command.current_dir(program.folder());
    Ok(command)
}

impl OwnRun<'_> {
    /// Returns the HTML of the output, in one line. The error has the traceback.
    pub(super) fn html(&self, cache: &Cache<'_>, needs: &Needs) -> Result<String> {
        // `LastRun` decides whether the program runs again, because only it knows which files the program writes itself.
        cache.keep_nothing();
        let name = cache.project().name_of(self.program.path());
        self.output(cache, needs).context(name.clone())?.html(&name, &self.as_typed()?)
    }

    /// Returns all that the run depends on, for the key of a remembered pass.
    pub(super) fn identity(&self, project: &Project, needs: &Needs) -> String {
        format!("{self:?} {} {:?}", self.interpreter(), Inputs::read(project, self, needs))
    }

    fn interpreter(&self) -> String {
        match self.program {
            Program::Python(_) => format!("{:?}", Python::find()),
            Program::Cargo { .. } => String::new(),
        }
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
    fn output(&self, cache: &Cache<'_>, needs: &Needs) -> Result<Output> {
        let project = cache.project();
        let limit = deadline::limit()?;
        let name = cache::hash(&[&self.program.file().to_string_lossy()]);
        let scratch = project.target().join(cache::FOLDER).join("programs").join(name);
        // A program that writes a file makes the server start another build, which must wait for this run's result.
        let _alone = fs::create_dir_all(&scratch)
            .and_then(|()| fs::File::create(scratch.join("lock")))
            .and_then(|file| file.lock().map(|()| file))
            .with_context(|| scratch.display().to_string())?;
        let record =
            scratch.join(cache::hash(&[&format!("{self:?} {limit:?}"), &self.interpreter()]));
        let last = cache.keeps_results().then(|| LastRun::read(&record)).flatten();
        let mut before = Inputs::read(project, self, needs);
        if let Some(output) = last.as_ref().and_then(|last| last.output_for(&before)) {
            return Ok(output);
        }
        let mut command = command(project, self.program)?;
        before.take_lock_files(&Inputs::read(project, self, needs));
        let setting =
            Setting { input: self.input, scratch: &scratch, catches_panics: needs.catches_panics };
        let finished = limits::run(command.args(self.arguments), &setting)?;
        let output = Output::of(&finished, project, self.program.folder());
        if cache.keeps_results() {
            let inputs = [before, Inputs::read(project, self, needs)];
            LastRun::new(last.as_ref(), inputs, &output, finished.ended.was_stopped).write(&record);
        }
        Ok(output)
    }
}
