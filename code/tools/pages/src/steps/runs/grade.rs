//! Grades a project of `cargo book new` for its page. No grade is a failure, because the project may be unfinished.

use std::fs;
use std::path::Path;
use std::process::{Command, Stdio};

use anyhow::{Context as _, Error, Result};
use figures::drawing::escape;
use front::project::Project;

use super::cargo;
use super::interpreter::Python;
use super::output::Output;
use crate::index::exercises::Program;

/// Returns the project's progress. If it cannot be graded, as when it does not compile, the output has not passed.
pub(super) fn output(project: &Project, program: &Program, scratch: &Path) -> Output {
    let name = project.name_of(program.folder());
    eprintln!("Grading {name} …");
    match progress(project, program, scratch) {
        Ok(text) => Output::of_text(&text, project, program.folder()),
        Err(error) => {
            // The reason may quote a hidden solution, so the page does not get it.
            eprintln!("warning: {name} cannot be graded, so its page shows no grade: {error:#}");
            Output { has_passed: false, text: String::new() }
        }
    }
}

/// Returns the HTML of a grade in one line. `folder` is that of its project, from the root.
pub(super) fn html(grade: &Output, folder: &str) -> String {
    if grade.has_passed {
        format!("<div class=\"grade\">{}</div>", grade.below("The grade of the current code:"))
    } else {
        let folder = escape(&shlex::try_quote(folder).unwrap_or_default());
        format!(
            "<p class=\"quiet-note\">This project could not be graded. <code>cargo book grade {folder}</code> says why.</p>"
        )
    }
}

fn progress(project: &Project, program: &Program, scratch: &Path) -> Result<String> {
    let mut grader = match program {
        Program::Python(_) => {
            let mut python = Command::new(&Python::find().map_err(Error::msg)?.program);
            python.arg(project.code().join("python/submission.py"));
            python.env("PYTHONDONTWRITEBYTECODE", "1");
            python
        }
        Program::Cargo { package, main } => {
            let mut compiled = Command::new(cargo::of_graded(package, main)?);
            // The grader's files belong to the builder's own last `cargo test`.
            compiled.arg("--grade").env("CARGO_MANIFEST_DIR", scratch);
            compiled
        }
    };
    let marks = scratch.join("marks.txt");
    fs::write(&marks, "").with_context(|| marks.display().to_string())?;
    // A grader limits each of its runs, and may need more than the minute of other programs.
    grader.env("NOTEBOOK_MARKS", &marks).current_dir(program.folder()).stdin(Stdio::null());
    let ended = grader.output().context("cannot start the grader")?;
    let [said, complaint] = [&ended.stdout, &ended.stderr].map(|it| String::from_utf8_lossy(it));
    starters::progress(&said, &shell::read_text(&marks)?)
        .with_context(|| format!("\n{}", [said.trim(), complaint.trim()].join("\n").trim()))
}
