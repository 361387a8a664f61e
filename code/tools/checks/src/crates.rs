//! The tests of the crates, as `cargo test` runs them.

use std::collections::BTreeMap;
use std::io;
use std::path::{Path, PathBuf};
use std::process::{Command, Output, Stdio};

use anyhow::{Context, Error, Result, bail, ensure};
use front::project::Project;
use front::{examples, names};
use pages::index::small_zoo;
use rayon::prelude::*;
use serde_json::Value;
use snippets::externs::{Externs, artifacts};
use snippets::passes::{Key, Passes};

use crate::edits::Edits;
use crate::parts::Part;
use crate::report::{Report, Skip};

/// The variable that turns off the comparisons with recordings, and names the edited scenarios.
const EDITED: &str = "DISTSYS_EDITED";

/// The variable with the length of an `Algorithm`'s search, and its value for the course's examples, whose flaws are known
/// to show early. They get the whole search with `--thorough`.
const EVENTS: &str = "DISTSYS_EVENTS";
const EVENTS_FOR_DESIGNS: &str = "5000";

const NOT_STARTED: &str = "cannot start the tests";

/// The reason with which a test is ignored if only a thorough run has the time for it.
const SLOW: &str = "slow";

/// A program of tests, as cargo built it.
#[derive(Debug, PartialEq, Eq)]
struct Program {
    file: PathBuf,
    /// The folder of its package, in which it expects to run.
    package: PathBuf,
    /// The arguments that select its tests, unless all are run.
    filter: Option<String>,
    /// Whether it reads only the course's code, so that its pass can be remembered. The tests of the tools also read pages.
    reads_only_code: bool,
    /// Whether it has the tests of the course's examples.
    has_designs: bool,
}

/// The test targets with all that a reader or an owner can break, apart from an owner's examples: the guarantees of the
/// algorithms, the course's examples, and the programs of the exercises.
const OF_READERS: [&str; 3] = ["guarantees", "designs", "solved"];

/// A selection of test programs.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Tests {
    /// Those of `cargo book test`, which include the behaviour of edited topics.
    OfReaders,
    /// All others.
    Rest,
    /// A part of those others.
    Part(Part),
    /// Those of readers and all others.
    All,
    /// The tests of this topic.
    Topic(String),
    /// Those of a topic that depend on no recording and no mutant's code.
    Behaviour(String),
    /// These test targets, each with the names of its tests to run. Without a name, all its tests are run.
    Named(BTreeMap<String, Vec<String>>),
}

impl Tests {
    /// Returns whether this part of the rest is among them.
    pub fn include(&self, part: Part) -> bool {
        matches!(self, Self::Rest | Self::All) || *self == Self::Part(part)
    }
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
    /// The crates that snippets use.
    pub externs: Externs,
    tests: Tests,
    edits: Option<Edits>,
    /// The folder of the workspace.
    code: PathBuf,
}

/// Compiles these tests and the programs that they start. Shows cargo's progress.
///
/// The packages are always the workspace's default members: cargo chooses the features of a package for the whole
/// command, so that each package is compiled only once.
pub fn compile(project: &Project, tests: Tests) -> Result<Compiled> {
    let mut cargo = project.cargo("test");
    match &tests {
        Tests::OfReaders => cargo.args(OF_READERS.map(|name| format!("--test={name}"))),
        Tests::Rest | Tests::Part(_) | Tests::All => cargo.arg("--tests"),
        Tests::Topic(topic) => {
            names::topics(project).check(topic).map_err(Error::msg)?;
            // For the target `programs`, cargo compiles the exercises.
            cargo.args(["--test", topic, "--test", "guarantees", "--test", "programs"])
        }
        Tests::Behaviour(topic) => {
            names::topics(project).check(topic).map_err(Error::msg)?;
            cargo.arg("--test=guarantees")
        }
        Tests::Named(targets) => {
            cargo.args(targets.keys().map(|name| format!("--test={name}"))).arg("--test=programs")
        }
    };
    let edits = match &tests {
        Tests::OfReaders => Edits::find(project, None),
        Tests::Behaviour(topic) => Edits::find(project, Some(topic)),
        _ => None,
    };
    if let Some(edits) = &edits {
        edits.announce();
        cargo.args(edits.topics.iter().map(|topic| format!("--test={topic}")));
        cargo.args((!edits.scenarios.is_empty()).then_some("--test=graded"));
    } else if tests == Tests::OfReaders {
        cargo.args(small_zoo::option(project));
    }
    if matches!(tests, Tests::OfReaders | Tests::All) {
        cargo.args(examples::own(project).iter().map(|name| format!("--example={name}")));
    }
    cargo.args(["--no-run", "--message-format=json-render-diagnostics"]);
    let compiled = cargo.stderr(Stdio::inherit()).output().context(NOT_STARTED)?;
    ensure!(compiled.status.success(), "the tests do not compile: see above");
    let artifacts = artifacts(&String::from_utf8_lossy(&compiled.stdout));
    Ok(Compiled {
        artifacts,
        externs: Externs::build(project)?,
        tests,
        edits,
        code: project.code(),
    })
}

impl Compiled {
    /// Returns the crates that snippets use, and a further one that the tests have compiled.
    pub fn with(&self, name: &str) -> Result<Externs> {
        self.externs.clone().with(name, &self.artifacts)
    }

    /// Returns the crates that snippets use, and the broken variants.
    pub fn with_zoo(&self) -> Result<Externs> {
        // The zoo needs no other crates than the library does, and Windows limits the length of a command.
        let zoo = self.artifacts.iter().filter(|artifact| artifact["target"]["name"] == "zoo");
        self.externs.clone().with("zoo", &zoo.cloned().collect::<Vec<_>>())
    }

    /// Returns the files of the programs that tests may start, as a JSON object with their names as keys.
    fn started_by_tests(&self) -> String {
        let programs = self.artifacts.iter().filter(|it| it["profile"]["test"] == false);
        let entry = |it: &Value| {
            Some((it["target"]["name"].as_str()?.into(), it["executable"].as_str()?.into()))
        };
        Value::Object(programs.filter_map(entry).collect()).to_string()
    }

    /// Returns the variables by which Cargo tells a test where the programs of its package are.
    fn places_of_programs(&self) -> impl Iterator<Item = (String, String)> {
        let is_program = |built: &&Value| {
            built["profile"]["test"] == false && built["target"]["kind"][0] == "bin"
        };
        self.artifacts.iter().filter(is_program).filter_map(|built| {
            let name = built["target"]["name"].as_str()?;
            Some((format!("CARGO_BIN_EXE_{name}"), built["executable"].as_str()?.into()))
        })
    }

    /// Returns the variables that tell the tests which scenarios are edited, and where the programs
    /// are.
    fn variables(&self) -> BTreeMap<String, String> {
        let mut variables = BTreeMap::from([("DISTSYS_PROGRAMS".into(), self.started_by_tests())]);
        // An empty variable may count as unset on Windows.
        variables.extend(self.edits.iter().map(|it| (EDITED.into(), it.scenarios.join(" ") + " ")));
        variables.extend(self.places_of_programs());
        variables
    }

    /// Runs the tests, and shows the output of those that fail.
    ///
    /// `cargo test` runs one program after the other, and most of them end with one long test that keeps a single core
    /// busy. So here as many programs as there are cores run side by side.
    pub fn run(&self, mode: Mode, passes: &Passes) -> Result<Report> {
        let variables = self.variables();
        let mut programs = programs(&self.artifacts, &self.tests, self.edits.as_ref());
        if let Tests::Part(part) = self.tests {
            programs.retain(|Program { package, .. }| {
                Part::of_package(package.strip_prefix(&self.code).unwrap_or(package)) == part
            });
        }
        eprintln!("     Testing {} programs", programs.len());
        let progress = shell::Progress::new("test programs", programs.len() as u64);
        let run = |program: Program| {
            let report = program.test(mode, &variables, passes);
            progress.advance();
            report
        };
        let mut all = Report::default();
        for report in side_by_side(programs, run) {
            all.add(report.context(NOT_STARTED)?);
        }
        let is_idle = all.passed.is_empty() && all.remembered == 0 && all.problems.is_empty();
        if is_idle && mode != Mode::Bless {
            bail!("no test has run");
        }
        Ok(all)
    }
}

/// Runs the tests of one program, and in a thorough run also its slow ones.
fn run_all(mode: Mode, run: impl Fn(&[&str]) -> io::Result<Output>) -> io::Result<Report> {
    let mut report = Report::of(&run(&[])?);
    for Skip { test, reason } in std::mem::take(&mut report.skipped) {
        let reason = match reason.as_str() {
            SLOW if mode == Mode::Thorough => {
                report.add(Report::of(&run(&["--ignored", "--exact", &test])?));
                continue;
            }
            SLOW => "it is slow, and needs --thorough".into(),
            "" => "it is marked #[ignore]".into(),
            _ => reason,
        };
        report.skipped.push(Skip { test, reason });
    }
    Ok(report)
}

impl Program {
    /// Runs its tests, unless they have passed before.
    fn test(
        &self,
        mode: Mode,
        variables: &BTreeMap<String, String>,
        passes: &Passes,
    ) -> io::Result<Report> {
        let key = if self.reads_only_code {
            let options = (mode, &self.filter, variables.get(EDITED), std::env::var_os(EVENTS));
            passes.key_of_program(&self.file, &format!("{options:?}"))
        } else {
            Key::default()
        };
        if let Some(remembered) = key.remembered() {
            return Ok(Report { remembered, ..Report::default() });
        }
        let report = run_all(mode, |arguments| self.run(mode, arguments, variables))?;
        // What a skipped test needs may be installed by the next run.
        if report.problems.is_empty() && report.skipped.is_empty() {
            passes.note([(key, report.passed.len())]);
        }
        Ok(report)
    }

    /// Runs it as `cargo test` does.
    fn run(
        &self,
        mode: Mode,
        arguments: &[&str],
        variables: &BTreeMap<String, String>,
    ) -> io::Result<Output> {
        let mut command = Command::new(&self.file);
        command.current_dir(&self.package).env("CARGO_MANIFEST_DIR", &self.package);
        command.env_remove(EDITED).envs(variables);
        // If `BLESS` were inherited, every comparison with a golden file would pass.
        command.env_remove("BLESS").env_remove("DISTSYS_FULL").env_remove("DISTSYS_THOROUGH");
        command.envs(match mode {
            Mode::Quick => None,
            Mode::Usual => Some(("DISTSYS_FULL", "1")),
            Mode::Thorough => Some(("DISTSYS_THOROUGH", "1")),
            Mode::Bless => Some(("BLESS", "1")),
        });
        if self.has_designs && mode != Mode::Thorough && std::env::var_os(EVENTS).is_none() {
            command.env(EVENTS, EVENTS_FOR_DESIGNS);
        }
        // An ignored test is named in full.
        command
            .args(self.filter.iter().filter(|_| arguments.is_empty()).flat_map(|it| it.split(' ')));
        command.args(arguments).stdin(Stdio::null()).output()
    }
}

/// Picks the programs of these tests out of cargo's artifacts.
fn programs(artifacts: &[Value], tests: &Tests, edits: Option<&Edits>) -> Vec<Program> {
    let program = |artifact: &Value| {
        let package = Path::new(artifact["manifest_path"].as_str()?).parent()?;
        let name = artifact["target"]["name"].as_str()?;
        let file =
            artifact["executable"].as_str().filter(|_| artifact["profile"]["test"] == true)?;
        let filter = match tests {
            Tests::Rest | Tests::Part(_) if OF_READERS.contains(&name) => return None,
            Tests::Named(targets) => {
                Some(targets.get(name)?.join(" ")).filter(|names| !names.is_empty())
            }
            Tests::Topic(topic) if name == "guarantees" => Some(format!("{topic}::")),
            Tests::Topic(topic) if name != topic => return None,
            _ if edits.is_some_and(|it| it.topics.contains(name)) => Some("--skip recorded".into()),
            Tests::Behaviour(topic) if edits.is_some_and(|it| !it.scenarios.is_empty()) => {
                Some(format!("{topic}:: edited::"))
            }
            Tests::Behaviour(topic) => Some(format!("{topic}::")),
            _ => None,
        };
        Some(Program {
            file: file.into(),
            package: package.into(),
            filter,
            has_designs: name == "designs",
            reads_only_code: artifact["target"]["kind"][0] == "test"
                && (OF_READERS.contains(&name) || edits.is_some_and(|it| it.topics.contains(name))),
        })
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
        let link = || Program {
            file: "/t/link-1".into(),
            package: "/n/tests".into(),
            filter: None,
            reads_only_code: false,
            has_designs: false,
        };
        assert_eq!(programs(&artifacts(report), &Tests::All, None), [link()]);
        assert_eq!(programs(&artifacts(report), &Tests::Topic("link".into()), None), [link()]);
        assert_eq!(programs(&artifacts(report), &Tests::Topic("raft".into()), None), []);
    }

    #[test]
    fn the_guarantees_are_left_out_of_the_rest_and_run_in_part_for_a_topic() {
        let compiled = ["guarantees", "link"].map(|name| {
            serde_json::json!({
                "manifest_path": "/n/Cargo.toml", "target": { "name": name },
                "profile": { "test": true }, "executable": name,
            })
        });
        let edits = Edits { topics: ["link".into()].into(), scenarios: vec!["fifo-link".into()] };
        let edited = programs(&compiled, &Tests::Behaviour("link".into()), Some(&edits));
        let filters: Vec<_> = edited.into_iter().filter_map(|it| it.filter).collect();
        assert_eq!(filters, ["link:: edited::", "--skip recorded"]);
        let run = |tests| {
            let programs = programs(&compiled, &tests, None).into_iter();
            programs.map(|it| format!("{} {:?}", it.file.display(), it.filter)).collect::<Vec<_>>()
        };
        assert_eq!(run(Tests::Rest), ["link None"]);
        assert_eq!(run(Tests::Topic("link".into())), ["guarantees Some(\"link::\")", "link None"]);
    }

    #[test]
    #[cfg(unix)]
    fn a_program_s_pass_is_remembered_for_its_mode_and_its_failure_is_not() {
        let fixture = notes::fixture::Fixture::new(&[]);
        let project = fixture.project();
        let program = Program {
            file: "/bin/sh".into(),
            package: project.code(),
            filter: Some("tests.sh".into()),
            reads_only_code: true,
            has_designs: false,
        };
        let counts = |result: &str, mode| {
            std::fs::write(project.code().join("tests.sh"), format!("echo test a ... {result}"))
                .unwrap();
            let passes = Passes::open(project, &[]).unwrap();
            let report = program.test(mode, &BTreeMap::new(), &passes).unwrap();
            [report.passed.len(), report.remembered, report.problems.len()]
        };
        assert_eq!(counts("ok", Mode::Quick), [1, 0, 0]);
        assert_eq!(counts("ok", Mode::Quick), [0, 1, 0]);
        assert_eq!(counts("ok", Mode::Usual), [1, 0, 0]);
        assert_eq!([(); 2].map(|()| counts("FAILED", Mode::Quick)), [[0, 0, 1]; 2]);
    }

    #[test]
    fn only_a_thorough_run_has_the_slow_tests_and_none_has_those_that_lack_a_tool() {
        let program = |arguments: &[&str]| {
            let stdout = match arguments {
                [] => "test a ... ok\ntest b ... ignored, slow\ntest c ... ignored, needs git\n",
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
        assert_eq!((thorough.passed.len(), thorough.skipped.len()), (2, 1));
    }
}
