//! Starts the notebook's grader for Python: `code/python/submission.py`.

use anyhow::{Result, bail};
use front::project::Project;
use std::path::{Path, PathBuf};
use std::process::Command;

/// An interpreter that can run the grader.
pub(crate) struct Python {
    program: PathBuf,
    script: PathBuf,
}

impl Python {
    /// Tries the interpreter that `PYTHON` names, or else those on the PATH.
    pub(crate) fn find(project: &Project) -> Result<Self> {
        let programs = match std::env::var_os("PYTHON").map(PathBuf::from) {
            // The grader runs in another folder.
            Some(path) if path.components().count() > 1 => vec![std::path::absolute(path)?],
            Some(name) => vec![name],
            None => vec!["python3".into(), "python".into()],
        };
        let mut reasons = String::new();
        for program in programs {
            let python = Python { program, script: project.code().join("python/submission.py") };
            let said = match python.grader(project.root()).arg("--prepare").output() {
                Ok(output) if output.status.success() => return Ok(python),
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
        command
    }
}
