//! The tests of the crates, as `cargo test` runs them.

use std::panic::resume_unwind;
use std::path::{Path, PathBuf};
use std::process::{Command, Output, Stdio};
use std::sync::Mutex;
use std::{io, iter, thread};

use front::examples;
use front::project::Project;
use serde_json::Value;
use snippets::externs::{Externs, artifacts};

use crate::report::{Report, Skip};
use crate::{SURVIVAL, Topic, needs};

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
    topic: Option<Topic>,
}

/// Compiles the tests of a topic, or all, and the programs that they start. Shows cargo's progress.
///
/// The packages are always the workspace's default members: cargo chooses the features of a package for the whole
/// command, so that each package is compiled only once.
pub fn compile(project: &Project, topic: Option<Topic>) -> Result<Compiled, String> {
    let mut cargo = project.cargo("test");
    match topic {
        None => {
            let examples = examples::own(project);
            cargo.arg("--tests").args(examples.iter().flat_map(|name| ["--example", name]))
        }
        // For the last one, cargo compiles the exercises.
        Some(topic) => {
            let programs = topic.programs.iter().copied().chain([SURVIVAL, "programs"]);
            cargo.args(programs.flat_map(|program| ["--test", program]))
        }
    };
    cargo.args(["--no-run", "--message-format=json-render-diagnostics"]);
    let compiled = cargo.stderr(Stdio::inherit()).output().map_err(not_started)?;
    if !compiled.status.success() {
        return Err("the tests do not compile: see above".into());
    }
    Ok(Compiled { artifacts: artifacts(&String::from_utf8_lossy(&compiled.stdout)), topic })
}

impl Compiled {
    /// Adds the compiled broken variants to these crates.
    pub(crate) fn with_zoo(&self, externs: Externs) -> anyhow::Result<Externs> {
        externs.with("zoo", &self.artifacts)
    }

    /// The crates that snippets use.
    pub fn externs(&self) -> anyhow::Result<Externs> {
        Externs::among(&self.artifacts)
    }

    /// The program that holds all exercises.
    fn exercises(&self) -> Result<PathBuf, String> {
        let is_it = |artifact: &&Value| {
            artifact["target"]["name"] == "exercises" && artifact["executable"].is_string()
        };
        let file = self.artifacts.iter().find(is_it).and_then(|it| it["executable"].as_str());
        file.map(PathBuf::from).ok_or_else(|| "cargo did not say where the exercises are".into())
    }

    /// Runs the tests, and shows the output of those that fail.
    ///
    /// `cargo test` runs one program after the other, and most of them end with one long test that keeps a single core
    /// busy. So here as many programs as there are cores run side by side.
    pub fn run(&self, mode: Mode) -> Result<Report, String> {
        let folder = self.exercises()?.parent().map(Path::to_path_buf).unwrap_or_default();
        let crates = self.externs().map_err(|error| format!("{error:#}"))?.arguments().join("\n");
        let programs = programs(&self.artifacts);
        eprintln!("     Testing {} programs", programs.len());
        let names = self.topic.map(|topic| topic.tests).unwrap_or_default();
        let run = |program: Program| {
            run_all(mode, names, |arguments| program.run(mode, arguments, &folder, &crates))
        };
        let mut all = Report::default();
        for report in side_by_side(programs, run) {
            all.add(report.map_err(not_started)?);
        }
        match names.iter().find(|name| all.problems.is_empty() && !all.has_run(name)) {
            Some(name) => {
                Err(format!("no test of `{name}` has run: see code/tools/checks/src/topics.rs"))
            }
            None => Ok(all),
        }
    }
}

/// Runs the tests of one program that have these names, or all. Then runs the ignored ones whose needs are met.
fn run_all(
    mode: Mode,
    names: &[&str],
    run: impl Fn(&[&str]) -> io::Result<Output>,
) -> io::Result<Report> {
    let mut report = Report::of(&run(names)?);
    for Skip { test, reason } in std::mem::take(&mut report.skipped) {
        match needs::obstacle(&reason, mode) {
            Some(reason) => report.skipped.push(Skip { test, reason }),
            None => report.add(Report::of(&run(&["--ignored", "--exact", &test])?)),
        }
    }
    Ok(report)
}

/// Runs the examples in the documentation of the algorithms, compiled as for their tests.
pub(crate) fn check_documentation(project: &Project) -> Result<Report, String> {
    let mut cargo = project.cargo("test");
    cargo.arg("--doc");
    Ok(Report::of(&cargo.stdin(Stdio::null()).output().map_err(not_started)?))
}

#[expect(clippy::needless_pass_by_value, reason = "for `map_err`")]
fn not_started(error: io::Error) -> String {
    format!("cannot start the tests: {error}")
}

impl Program {
    /// Runs it as `cargo test` does. Tells it in which folder the programs of the exercises are, and the compiler's
    /// arguments for `distsys`, so that no test compiles them once more.
    fn run(
        &self,
        mode: Mode,
        arguments: &[&str],
        exercises: &Path,
        crates: &str,
    ) -> io::Result<Output> {
        let mut command = Command::new(&self.file);
        command.current_dir(&self.package).env("CARGO_MANIFEST_DIR", &self.package);
        command.env("DISTSYS_EXERCISES", exercises).env("DISTSYS_CRATES", crates);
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

/// Picks the test programs out of cargo's artifacts.
fn programs(artifacts: &[Value]) -> Vec<Program> {
    let program = |artifact: &Value| {
        let package = Path::new(artifact["manifest_path"].as_str()?).parent()?;
        let is_test = artifact["profile"]["test"] == true;
        let file = artifact["executable"].as_str().filter(|_| is_test)?;
        Some(Program { file: file.into(), package: package.into() })
    };
    artifacts.iter().filter_map(program).collect()
}

/// Calls `run` for each of `programs`, on all cores, and returns the results.
pub fn side_by_side<P: Send, R: Send>(programs: Vec<P>, run: impl Fn(P) -> R + Sync) -> Vec<R> {
    let cores = thread::available_parallelism().map_or(1, usize::from);
    let programs = Mutex::new(programs.into_iter());
    let next = || programs.lock().ok()?.next();
    let work = || iter::from_fn(next).map(&run).collect::<Vec<R>>();
    thread::scope(|scope| {
        let workers: Vec<_> = (0..cores).map(|_| scope.spawn(work)).collect();
        workers
            .into_iter()
            .flat_map(|worker| worker.join().unwrap_or_else(|panic| resume_unwind(panic)))
            .collect()
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_programs_of_tests_are_run() {
        let report = concat!(
            r#"{"reason":"compiler-artifact","manifest_path":"/n/tests/Cargo.toml","#,
            r#""profile":{"test":true},"executable":"/t/links-1"}"#,
            "\n",
            r#"{"reason":"compiler-artifact","manifest_path":"/n/net/Cargo.toml","#,
            r#""profile":{"test":false},"executable":"/t/server"}"#,
            "\n",
            r#"{"reason":"compiler-artifact","manifest_path":"/n/Cargo.toml","#,
            r#""profile":{"test":true},"executable":null}"#,
            "\n{\"reason\":\"build-finished\",\"success\":true}\n"
        );
        let links = Program { file: "/t/links-1".into(), package: "/n/tests".into() };
        assert_eq!(programs(&artifacts(report)), [links]);
    }

    #[test]
    fn each_program_is_run_once() {
        let mut run = side_by_side((0..100).collect(), |n: u32| n * n);
        run.sort_unstable();
        assert_eq!(run, (0..100).map(|n| n * n).collect::<Vec<_>>());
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
        let quick = run_all(Mode::Quick, &[], program).unwrap();
        assert_eq!((quick.passed, &*quick.skipped[0].test), (vec!["a".to_owned()], "b"));
        let thorough = run_all(Mode::Thorough, &[], program).unwrap();
        assert_eq!((thorough.passed.len(), thorough.skipped.len()), (2, 0));
    }
}
