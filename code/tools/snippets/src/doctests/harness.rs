//! Runs the `#[test]` functions of a snippet and of the files that it includes. rustdoc would not even compile them.

use std::collections::BTreeSet;
use std::fs;
use std::path::Path;
use std::process::Command;

use anyhow::{Context as _, Result};
use front::owner;
use front::project::Project;
use notes::problem::Problem;

use super::{Outcome, Snippet, without_number};
use crate::deadline::{Ended, tests_in_time};
use crate::program::{count_tests, edition, unhidden, with_unknown_macros, without_statements};

/// The file into which a snippet is written.
const FILE: &str = "snippet-tests.rs";

/// A runner of tests, with a folder for its files.
pub(super) struct Harness<'a> {
    pub(super) project: &'a Project,
    pub(super) dir: &'a Path,
    pub(super) crates: &'a [String],
}

impl Harness<'_> {
    /// Runs the tests of the snippets that have not failed already. Returns how many of each snippet's have passed.
    pub(super) fn run(&self, snippets: &[Snippet], outcome: &mut Outcome) -> Result<Vec<usize>> {
        let mut done = BTreeSet::new();
        let mut passed = vec![0; snippets.len()];
        for (index, snippet @ Snippet { page, line, info, .. }) in snippets.iter().enumerate() {
            let passed_before = outcome.passed;
            let has_failed = |it: &Problem| (&it.file, it.line) == (page, Some(*line));
            if !snippet.is_meant_to_pass() || outcome.problems.iter().any(has_failed) {
                continue;
            }
            let code = unhidden(&snippet.code);
            if count_tests(&code) > 0 {
                record(snippet, &self.test_items(&code, info)?, outcome);
            }
            for file in self.files_with_more_tests(snippet).filter(|it| done.insert((page, *it))) {
                match self.test(self.project.root(), file, info)? {
                    Ok(ended) => record(snippet, &ended, outcome),
                    Err(Ended { said, .. }) if self.is_part_of_a_crate(file) => {
                        let said =
                            said.lines().take(2).map(str::trim).collect::<Vec<_>>().join(" ");
                        let why =
                            format!("the tests of {file} need the rest of their crate: {said}");
                        outcome.skipped.push(Problem::at(page, *line, why));
                    }
                    Err(Ended { said, .. }) => {
                        let what =
                            format!("the tests of {file} do not compile:\n{}", said.trim_end());
                        outcome.problems.push(Problem::at(
                            page,
                            *line,
                            what.replace('\n', "\n    "),
                        ));
                    }
                }
            }
            passed[index] = outcome.passed - passed_before;
        }
        Ok(passed)
    }

    /// Runs the tests among the items of a snippet. Only the compiler knows whether an unknown macro makes items.
    fn test_items(&self, code: &str, info: &str) -> Result<Ended> {
        let test = |items: &str| {
            fs::write(self.dir.join(FILE), items).context(FILE)?;
            self.test(self.dir, FILE, info)
        };
        let (wide, narrow) = (with_unknown_macros(code), without_statements(code));
        if wide != narrow
            && let Ok(ended) = test(&wide)?
        {
            return Ok(ended);
        }
        Ok(test(&narrow)?.unwrap_or_else(|refusal| refusal))
    }

    /// Returns whether a file is a module of another file, or belongs to a package other than the notebook's library.
    fn is_part_of_a_crate(&self, file: &str) -> bool {
        let (root, path) = (self.project.root(), self.project.root().join(file));
        let is_ours = |folder: &Path| {
            root.starts_with(folder)
                || ["code", "code/examples", "code/tests"].iter().any(|it| root.join(it) == folder)
        };
        let declaration = format!("mod {};", path.file_stem().unwrap_or_default().display());
        let declares_it =
            |parent| shell::read_text(parent).is_ok_and(|it| it.contains(&declaration));
        path.ancestors().any(|folder| !is_ours(folder) && folder.join("Cargo.toml").is_file())
            || fs::read_dir(path.with_file_name(""))
                .into_iter()
                .flatten()
                .flatten()
                .map(|it| it.path())
                .filter(|it| it.extension() == Some("rs".as_ref()))
                .any(declares_it)
    }

    /// Returns the included files that have tests outside the snippet. The library and the owner's crate are left to cargo,
    /// and so are the examples that need the crate `notebook`, which takes a minute to compile.
    fn files_with_more_tests<'s>(&self, snippet: &'s Snippet) -> impl Iterator<Item = &'s str> {
        let files: BTreeSet<_> = snippet.origins.iter().map(|(file, _)| file.as_str()).collect();
        let is_of_cargo = |file: &str| {
            ["code/src", owner::FOLDER].iter().any(|it| Path::new(file).starts_with(it))
        };
        let files = files.into_iter().filter(move |it| it.ends_with(".rs") && !is_of_cargo(it));
        files.filter(|file| {
            let lines = snippet.code.lines().zip(&snippet.origins).filter(|(_, it)| it.0 == *file);
            let shown: String = lines.map(|(line, _)| unhidden(line)).collect();
            let whole = shell::read_text(self.project.root().join(file)).unwrap_or_default();
            let needs_cargo = file.starts_with("code/examples/") && whole.contains("notebook::");
            !needs_cargo && count_tests(&whole) > count_tests(&shown)
        })
    }

    /// Returns the output of a file's tests, or else that of the compiler which has refused them.
    fn test(&self, folder: &Path, file: &str, info: &str) -> Result<Result<Ended, Ended>> {
        let program = self.dir.join("tests.exe");
        let mut rustc = Project::rustc();
        rustc.current_dir(folder).args([
            file,
            "--test",
            "--crate-name=snippet",
            "--edition",
            edition(info),
        ]);
        // A test inside a function could never run.
        rustc.args(["-Aunused", "-Dunnameable_test_items", "-o"]).arg(&program).args(self.crates);
        let compiled = rustc.output().context("cannot start rustc")?;
        if !compiled.status.success() {
            let said = String::from_utf8_lossy(&compiled.stderr).into_owned();
            return Ok(Err(Ended { has_passed: false, said, was_stopped: false, hanging: None }));
        }
        tests_in_time(Command::new(&program).current_dir(self.dir), self.dir).map(Ok)
    }
}

/// Returns a warning for each included file whose tests may be skipped, because it is a part of a larger crate.
pub fn left_to_their_crates(project: &Project, snippets: &[Snippet]) -> Vec<Problem> {
    let (harness, mut warnings) =
        (Harness { project, dir: project.root(), crates: &[] }, Vec::new());
    for snippet in snippets.iter().filter(|it| it.is_meant_to_pass()) {
        for file in
            harness.files_with_more_tests(snippet).filter(|it| harness.is_part_of_a_crate(it))
        {
            let what = format!(
                "{file} is part of another crate, so its tests are skipped unless it compiles by itself"
            );
            warnings.push(Problem::at(&snippet.page, snippet.line, what));
        }
    }
    warnings
}

fn record(snippet: &Snippet, Ended { has_passed, said, .. }: &Ended, outcome: &mut Outcome) {
    outcome.passed +=
        said.lines().filter(|it| it.starts_with("test ") && it.ends_with("... ok")).count();
    if !has_passed {
        // The output of the failed tests stands between two such headings.
        let lines = said.split("\nfailures:\n").nth(1).unwrap_or(said).lines();
        let lines = lines.filter(|line| !line.is_empty() && !line.contains("RUST_BACKTRACE"));
        let lines = lines.map(|it| with_origin(it, snippet).unwrap_or_else(|| without_number(it)));
        let what = format!(
            "a test of this snippet fails:\n    {}",
            lines.collect::<Vec<_>>().join("\n    ")
        );
        outcome.problems.push(Problem::at(&snippet.page, snippet.line, what));
    }
}

/// Replaces a place in [`FILE`] by the place from which that line comes.
fn with_origin(line: &str, snippet: &Snippet) -> Option<String> {
    let (before, place) = line.split_once(FILE)?;
    let (row, after) = place.strip_prefix(':')?.split_once(':')?;
    let (file, row) = snippet.origins.get(row.parse::<usize>().ok()?.checked_sub(1)?)?;
    Some(format!("{before}{file}:{row}:{after}"))
}
