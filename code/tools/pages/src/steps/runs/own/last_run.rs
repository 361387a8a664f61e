//! Keeps the output of a program for a server, until a file in its folder changes.
//!
//! The cache of the pages keeps nothing whose inputs change while it is made. But a program may write a file in every run, and a
//! server builds again after each write, so it would never rest.

use std::fs;
use std::path::PathBuf;

use ::cache::{Contents, kept};
use front::project::{Project, is_folder_of_a_tool};
use walkdir::{DirEntry, WalkDir};

use super::{Output, OwnRun};
use crate::index::exercises::{Needs, Task, is_source};

/// The size in bytes above which a file's date stands for its content.
const LARGEST: u64 = 4 << 20;

/// The files of Cargo's configuration, which it looks for in a package's folder and in each one above.
const CARGO_CONFIGURATION: [&str; 2] = [".cargo/config.toml", ".cargo/config"];

/// The state of each file that a program may read.
#[derive(Debug, PartialEq, Eq)]
pub(super) struct Inputs {
    files: Contents,
}

kept!(Inputs { files });

impl Inputs {
    /// Reads the program's folder, and the files elsewhere that it `needs`. An edit of the run's page does not count.
    pub(super) fn read(project: &Project, run: &OwnRun<'_>, needs: &Needs) -> Self {
        let above = run.program.folder().ancestors();
        let above = above.take_while(|folder| folder.starts_with(project.root()));
        let configuration =
            above.flat_map(|folder| CARGO_CONFIGURATION.map(|file| folder.join(file)));
        let needed = needs.files().cloned().chain(configuration);
        if run.task == Task::Grade {
            // Notes and the grader's reports do not count. The compiled grader for Python changes whenever either grader does.
            let grader = project.code().join("python").join(starters::MODULE);
            return Self::of(needed.chain([grader]));
        }
        let others = [project.root().join(run.page), project.target()];
        let counts = |entry: &DirEntry| {
            let is_of_a_tool = entry.file_type().is_dir() && is_folder_of_a_tool(entry.path());
            // Git and editors write these while the owner works on the page.
            let name = entry.file_name().to_string_lossy();
            let is_passing = name == ".git" || name == ".obsidian" || name.ends_with(".swp");
            !is_passing && !is_of_a_tool && !others.iter().any(|other| other == entry.path())
        };
        let all = WalkDir::new(run.program.folder()).min_depth(1).follow_links(true);
        let in_folder = all.into_iter().filter_entry(counts).flatten().map(DirEntry::into_path);
        Self::of(in_folder.chain(needed))
    }

    fn of(paths: impl Iterator<Item = PathBuf>) -> Self {
        let mut files = Contents::default();
        for path in paths {
            match fs::metadata(&path) {
                Ok(file) if file.len() > LARGEST => {
                    let state = format!("{} {:?}", file.len(), file.modified().ok());
                    files.0.insert(path.display().to_string(), Some(state));
                }
                Ok(file) if file.is_file() => files.add(&path),
                _ => {}
            }
        }
        Self { files }
    }

    /// Adopts the lock files that Cargo has written since, which are no change by the owner or by the program.
    pub(super) fn take_lock_files(&mut self, later: &Self) {
        let locks = later.files.0.iter().filter(|(name, _)| name.ends_with("Cargo.lock"));
        self.files.0.extend(locks.map(|(name, state)| (name.clone(), state.clone())));
    }

    fn of_sources(&self) -> impl Iterator<Item = (&String, &Option<String>)> {
        self.files.0.iter().filter(|(name, _)| is_source(name.as_ref()))
    }
}

/// A run of a program.
pub(super) struct LastRun {
    /// The files as it has left them.
    inputs: Inputs,
    /// Whether a file has changed while it ran.
    has_written: bool,
    /// Its output, if that may be shown again.
    output: Option<Output>,
}

kept!(LastRun { inputs, has_written, output });

impl LastRun {
    /// Describes a run, given the `previous` one and the files before and after it.
    pub(super) fn new(
        previous: Option<&Self>,
        [before, after]: [Inputs; 2],
        output: &Output,
        was_stopped: bool,
    ) -> Self {
        let has_written = before != after;
        let holds = if has_written {
            // The owner may have saved a file meanwhile. If files change in two runs in a row, the program is writing them.
            before.of_sources().eq(after.of_sources())
                && previous.is_some_and(|run| run.has_written)
        } else {
            // A failure may end without an edit, as when a package is installed. A run that hangs is too slow to repeat.
            output.has_passed || was_stopped
        };
        Self { inputs: after, has_written, output: holds.then(|| output.clone()) }
    }

    pub(super) fn output_for(&self, inputs: &Inputs) -> Option<Output> {
        self.output.clone().filter(|_| self.inputs == *inputs)
    }
}
