//! Starts the notebook's grader for Python: `code/python/submission.py`.

use anyhow::{Result, bail};
use front::project::Project;
use std::path::{Path, PathBuf};
use std::process::Command;

/// An interpreter that can run the grader.
pub(crate) struct Python {
    program: PathBuf,
    script: PathBuf,
    /// The folder in which wasmtime keeps the compiled grader on Linux, unless it is the usual one.
    cache: Option<PathBuf>,
    /// The files and folders of the interpreter and of its packages.
    installation: Vec<PathBuf>,
}

impl Python {
    /// Tries the interpreter that `PYTHON` names, or else those on the PATH.
    pub(crate) fn find(project: &Project, cache: Option<&Path>) -> Result<Self> {
        let programs = match std::env::var_os("PYTHON").map(PathBuf::from) {
            // The grader runs in another folder.
            Some(path) if path.components().count() > 1 => vec![std::path::absolute(path)?],
            Some(name) => vec![name],
            None => vec!["python3".into(), "python".into()],
        };
        let mut reasons = String::new();
        for program in programs {
            let script = project.code().join("python/submission.py");
            let cache = cache.map(Path::to_owned);
            let python = Python { program, script, cache, installation: Vec::new() };
            let said = match python.grader(project.root()).arg("--prepare").output() {
                Ok(output) if output.status.success() => {
                    let said = String::from_utf8_lossy(&output.stdout);
                    let installation: Vec<_> = said.lines().map(PathBuf::from).collect();
                    // The name on the PATH may be a script that chooses an interpreter.
                    let program = installation.first().unwrap_or(&python.program).clone();
                    return Ok(Python { program, installation, ..python });
                }
                Ok(output) => String::from_utf8_lossy(&output.stderr).into_owned(),
                Err(error) => error.to_string(),
            };
            let reason = said.lines().last().unwrap_or_default();
            reasons += &format!("\n  {}: {reason}", python.program.display());
        }
        bail!(
            "the grader needs Python 3.10 or newer with wasmtime. Type `python3 -m pip install wasmtime`, or set PYTHON to an interpreter that has it, such as .venv/bin/python3{reasons}"
        )
    }

    /// Returns the command that grades `main.py` in this folder.
    pub(crate) fn grader(&self, folder: &Path) -> Command {
        let mut command = Command::new(&self.program);
        command.arg(&self.script).current_dir(folder);
        command.envs(self.cache.iter().map(|folder| ("XDG_CACHE_HOME", folder)));
        // A relative entry would let the grader import modules from this folder.
        if let Some(path) = std::env::var_os("PYTHONPATH") {
            let entries = std::env::split_paths(&path).flat_map(std::path::absolute);
            command.env("PYTHONPATH", std::env::join_paths(entries).unwrap_or_default());
        }
        command
    }

    /// Returns the folder with the script and its library, and the files that the grader reads.
    pub(crate) fn files(&self) -> (PathBuf, Vec<PathBuf>) {
        let own = [self.script.clone(), self.script.with_file_name("distsys")];
        let all = self.installation.iter().chain(&self.cache).cloned().chain(own);
        (self.script.with_file_name(""), all.collect())
    }
}
