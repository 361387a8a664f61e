//! The tests of the crates, as `cargo test` runs them.

use std::io;
use std::path::{Path, PathBuf};
use std::process::{Command, Output, Stdio};

use anyhow::{Context, Result, bail, ensure};
use front::examples;
use front::project::Project;
use rayon::prelude::*;
use serde_json::Value;
use snippets::externs::{Externs, artifacts};

use crate::report::{Report, Skip};
use crate::{needs, topics};

const NOT_STARTED: &str = "cannot start the tests";

/// A program of tests, as cargo built it.
#[derive(Debug, PartialEq, Eq)]
struct Program {
    file: PathBuf,
    /// The folder of its package, in which it expects to run.
    package: PathBuf,
}

/// How the tests are run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Mode {
    /// With a quarter of the seeds.
    Quick,
    /// With the seeds whose results the pages show.
    Usual,
    /// With the searches that take long.
    Thorough,
    /// They write the golden files instead of comparing them.
    Bless,
}

/// The compiled tests and the programs that they start.
pub struct Compiled {
    artifacts: Vec<Value>,
    /// The only test target to run, or `None` for all.
    topic: Option<String>,
}

/// Compiles the tests of a topic, or all, and the programs that they start. Shows cargo's progress.
///
/// The packages are always the workspace's default members: cargo chooses the features of a package for the whole
/// command, so that each package is compiled only once.
pub fn compile(project: &Project, topic: Option<&str>) -> Result<Compiled> {
    let mut cargo = project.cargo("test");
    match topic {
        None => {
            let examples = examples::own(project);
            cargo.arg("--tests").args(examples.iter().flat_map(|name| ["--example", name]))
        }
        Some(topic) => {
            topics::check_name(project, topic)?;
            // For the target `programs`, cargo compiles the exercises.
            cargo.args(["--test", topic, "--test", "guarantees", "--test", "programs"])
        }
    };
    cargo.args(["--no-run", "--message-format=json-render-diagnostics"]);
    let compiled = cargo.stderr(Stdio::inherit()).output().context(NOT_STARTED)?;
    ensure!(compiled.status.success(), "the tests do not compile: see above");
    let artifacts = artifacts(&String::from_utf8_lossy(&compiled.stdout));
    Ok(Compiled { artifacts, topic: topic.map(str::to_owned) })
}

impl Compiled {
    /// Adds the compiled broken variants to these crates.
    pub(crate) fn with_zoo(&self, externs: Externs) -> Result<Externs> {
        externs.with("zoo", &self.artifacts)
    }

    /// The crates that snippets use.
    pub fn externs(&self) -> Result<Externs> {
        Externs::among(&self.artifacts)
    }

    /// Returns the files of the programs that tests may start, as a JSON object with their names as keys.
    fn started_by_tests(&self) -> String {
        let programs = self.artifacts.iter().filter(|it| it["profile"]["test"] == false);
        let entry = |it: &Value| {
            Some((it["target"]["name"].as_str()?.into(), it["executable"].as_str()?.into()))
        };
        Value::Object(programs.filter_map(entry).collect()).to_string()
    }

    /// Runs the tests, and shows the output of those that fail.
    ///
    /// `cargo test` runs one program after the other, and most of them end with one long test that keeps a single core
    /// busy. So here as many programs as there are cores run side by side.
    pub fn run(&self, mode: Mode) -> Result<Report> {
        let files = self.started_by_tests();
        let crates = self.externs()?.arguments().join("\n");
        let programs = programs(&self.artifacts, self.topic.as_deref());
        eprintln!("     Testing {} programs", programs.len());
        let progress = shell::Progress::new("test programs", programs.len() as u64);
        let run = |program: Program| {
            let report = run_all(mode, |arguments| program.run(mode, arguments, &files, &crates));
            progress.advance();
            report
        };
        let mut all = Report::default();
        for report in side_by_side(programs, run) {
            all.add(report.context(NOT_STARTED)?);
        }
        if all.passed.is_empty() && all.problems.is_empty() {
            bail!("no test has run");
        }
        Ok(all)
    }
}

/// Runs the tests of one program, and then the ignored ones whose needs are met.
fn run_all(mode: Mode, run: impl Fn(&[&str]) -> io::Result<Output>) -> io::Result<Report> {
    let mut report = Report::of(&run(&[])?);
    for Skip { test, reason } in std::mem::take(&mut report.skipped) {
        match needs::obstacle(&reason, mode) {
            Some(reason) => report.skipped.push(Skip { test, reason }),
            None => report.add(Report::of(&run(&["--ignored", "--exact", &test])?)),
        }
    }
    Ok(report)
}

/// Runs the examples in the documentation of all packages, compiled as for their tests.
pub(crate) fn check_documentation(project: &Project) -> Result<Report> {
    let mut cargo = project.cargo("test");
    cargo.arg("--doc");
    Ok(Report::of(&cargo.stdin(Stdio::null()).output().context(NOT_STARTED)?))
}

impl Program {
    /// Runs it as `cargo test` does. Tells it where the programs of the exercises are, and the compiler's
    /// arguments for `distsys`, so that no test compiles them once more.
    fn run(
        &self,
        mode: Mode,
        arguments: &[&str],
        exercises: &str,
        crates: &str,
    ) -> io::Result<Output> {
        let mut command = Command::new(&self.file);
        command.current_dir(&self.package).env("CARGO_MANIFEST_DIR", &self.package);
        command.env("DISTSYS_PROGRAMS", exercises).env("DISTSYS_CRATES", crates);
        // If `BLESS` were inherited, every comparison with a golden file would pass.
        command.env_remove("BLESS").env_remove("DISTSYS_QUICK").env_remove("DISTSYS_THOROUGH");
        command.envs(match mode {
            Mode::Quick => Some(("DISTSYS_QUICK", "1")),
            Mode::Usual => None,
            Mode::Thorough => Some(("DISTSYS_THOROUGH", "1")),
            Mode::Bless => Some(("BLESS", "1")),
        });
        command.args(arguments).stdin(Stdio::null()).output()
    }
}

/// Picks the test programs out of cargo's artifacts: that of the topic, or all.
fn programs(artifacts: &[Value], topic: Option<&str>) -> Vec<Program> {
    let program = |artifact: &Value| {
        let package = Path::new(artifact["manifest_path"].as_str()?).parent()?;
        let is_test = artifact["profile"]["test"] == true;
        let is_wanted = topic.is_none_or(|topic| artifact["target"]["name"] == topic);
        let file = artifact["executable"].as_str().filter(|_| is_test && is_wanted)?;
        Some(Program { file: file.into(), package: package.into() })
    };
    artifacts.iter().filter_map(program).collect()
}

/// Calls `run` for each of `jobs`, on all cores, and returns the results in the same order.
pub fn side_by_side<J: Send, R: Send>(jobs: Vec<J>, run: impl Fn(J) -> R + Send + Sync) -> Vec<R> {
    // The jobs differ widely in length, so each is scheduled by itself.
    jobs.into_par_iter().with_max_len(1).map(run).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_programs_of_tests_are_run() {
        let report = concat!(
            r#"{"reason":"compiler-artifact","manifest_path":"/n/tests/Cargo.toml","#,
            r#""target":{"name":"link"},"profile":{"test":true},"executable":"/t/link-1"}"#,
            "\n",
            r#"{"reason":"compiler-artifact","manifest_path":"/n/net/Cargo.toml","#,
            r#""profile":{"test":false},"executable":"/t/server"}"#,
            "\n",
            r#"{"reason":"compiler-artifact","manifest_path":"/n/Cargo.toml","#,
            r#""profile":{"test":true},"executable":null}"#,
            "\n{\"reason\":\"build-finished\",\"success\":true}\n"
        );
        let link = || Program { file: "/t/link-1".into(), package: "/n/tests".into() };
        assert_eq!(programs(&artifacts(report), None), [link()]);
        assert_eq!(programs(&artifacts(report), Some("link")), [link()]);
        assert_eq!(programs(&artifacts(report), Some("raft")), []);
    }

    #[test]
    fn an_ignored_test_is_run_if_it_can_be_and_skipped_if_not() {
        let program = |arguments: &[&str]| {
            let stdout = match arguments {
                [] => "test a ... ok\ntest b ... ignored, needs --thorough\n",
                ["--ignored", "--exact", "b"] => "test b ... ok\n",
                _ => panic!("{arguments:?}"),
            };
            Ok(Output {
                status: std::process::ExitStatus::default(),
                stdout: stdout.into(),
                stderr: Vec::new(),
            })
        };
        let quick = run_all(Mode::Quick, program).unwrap();
        assert_eq!((quick.passed, &*quick.skipped[0].test), (vec!["a".to_owned()], "b"));
        let thorough = run_all(Mode::Thorough, program).unwrap();
        assert_eq!((thorough.passed.len(), thorough.skipped.len()), (2, 0));
    }
}
