//! A copy of the notebook that holds all mutants at once, and its tests.

use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::time::Duration;
use std::{fs, io};

use anyhow::{Context, Result, bail};
use front::project::Project;
use serde_json::Value;
use syntax::Switched;
use walkdir::{DirEntry, WalkDir};

use super::{Mutant, NoticedBy, Tests, schemata};

/// Names of folders that are not copied.
const LEFT_BEHIND: [&str; 4] = [".git", "target", "node_modules", "artifacts"];

/// The limit on processor time for one test program. The tests need a tenth of it.
const LIMIT: Duration = Duration::from_secs(300);

/// The copy, compiled.
pub(super) struct Copied {
    /// The programs of the tests, by name.
    programs: BTreeMap<String, PathBuf>,
    /// The folder of their package.
    folder: PathBuf,
    /// The numbers of the mutants that can be activated.
    pub(super) viable: BTreeSet<usize>,
    /// The numbers of the mutants that cannot be switched on inside a function.
    pub(super) left_out: BTreeSet<usize>,
}

impl Copied {
    /// Makes the copy and compiles these tests in it, retrying without the mutants that the compiler rejects. The
    /// graders get only these features of `distsys`.
    pub(super) fn build(
        project: &Project,
        mutants: &[Mutant],
        by: NoticedBy,
        (programs, features): (&BTreeSet<&str>, &BTreeSet<&str>),
    ) -> Result<Self> {
        let root = project.target().join("mutants");
        copy(project.root(), &root).with_context(|| root.display().to_string())?;
        let code = root.join("code");
        // The zoo's patches and the templates need the unmodified algorithms.
        copy(&project.code().join("src"), &code.join("clean/src"))?;
        edit(&code.join("zoo/build.rs"), |text| text.replace("../src/", "../clean/src/"))?;
        edit(&code.join("grader/templates/given/build.rs"), |text| {
            text.replace("../../..", "../../../clean")
        })?;
        edit(&code.join("src/algorithms/lib.rs"), |text| text + schemata::ACTING)?;
        edit(&code.join("grader/Cargo.toml"), |text| with_features(&text, features))?;
        let mut viable: BTreeSet<usize> = (1..=mutants.len()).collect();
        let mut left_out = BTreeSet::new();
        loop {
            let files = put_in(project, &code, mutants, &viable)?;
            left_out.extend(files.values().flat_map(|file| &file.left_out));
            eprintln!("   Compiling {} mutants", viable.len() - left_out.len());
            match compile(&code, by, programs)? {
                Ok(programs) => {
                    viable.retain(|number| !left_out.contains(number));
                    return Ok(Self {
                        programs,
                        folder: code.join(by.package()),
                        viable,
                        left_out,
                    });
                }
                Err(errors) => {
                    let refused = refused(&files, &errors)?;
                    viable.retain(|number| !refused.contains(number));
                }
            }
        }
    }

    /// Checks that the tests pass without a mutant; otherwise a failure would prove nothing.
    pub(super) fn can_notice(&self, tests: &[Tests]) -> Result<()> {
        if self.notice(tests, 0)? {
            let programs: Vec<_> = tests.iter().map(|tests| tests.program).collect();
            bail!("without a mutant, too, a test of {} fails", programs.join(", "));
        }
        Ok(())
    }

    /// Returns whether one of these tests fails, hangs or crashes when that mutant acts.
    pub(super) fn notice(&self, tests: &[Tests], mutant: usize) -> Result<bool> {
        for tests in tests {
            let name = tests.program;
            let program = self.programs.get(name).with_context(|| format!("no tests {name}"))?;
            let fails = fails(program, &self.folder, tests, mutant);
            if fails.context(name)? {
                return Ok(true);
            }
        }
        Ok(false)
    }
}

/// Runs these tests of a program, up to the first that fails.
fn fails(program: &Path, folder: &Path, tests: &Tests, mutant: usize) -> io::Result<bool> {
    let output = tempfile::NamedTempFile::new()?;
    let mut command = Command::new(program);
    command.arg("--test-threads=1").args(&tests.names).current_dir(folder);
    command.env("CARGO_MANIFEST_DIR", folder).env("MUTANT", mutant.to_string());
    command.envs(tests.variables.iter().copied());
    command.stdin(Stdio::null()).stdout(output.reopen()?).stderr(Stdio::null());
    let end = process::run(&mut command, |usage| {
        let has_failed = String::from_utf8_lossy(&fs::read(&output)?).contains("... FAILED\n");
        Ok((has_failed || usage.computed > LIMIT).then_some(()))
    })?;
    Ok(!matches!(end, process::End::Exited(status) if status.success()))
}

/// Returns the manifest of the grader with only these features of `distsys`, and without the broken variants. To compile
/// everything would take several times as long.
fn with_features(manifest: &str, features: &BTreeSet<&str>) -> String {
    let features: Vec<_> = features.iter().collect();
    let (rest, _) = manifest.split_once("[dev-dependencies]").unwrap_or((manifest, ""));
    format!(
        "{rest}[dev-dependencies]\ndistsys = {{ path = \"..\", default-features = false, features = {features:?} }}\n"
    )
}

/// Copies only changed files, so that cargo compiles nothing else again.
fn copy(from: &Path, to: &Path) -> Result<()> {
    let is_wanted =
        |it: &DirEntry| it.depth() == 0 || LEFT_BEHIND.iter().all(|name| it.file_name() != *name);
    for entry in WalkDir::new(from).follow_links(true).into_iter().filter_entry(is_wanted) {
        let entry = entry?;
        let copy = to.join(entry.path().strip_prefix(from)?);
        if entry.file_type().is_dir() {
            fs::create_dir_all(copy)?;
        } else {
            let content = fs::read(entry.path())?;
            if !fs::read(&copy).is_ok_and(|old| old == content) {
                fs::write(copy, content)?;
            }
        }
    }
    Ok(())
}

fn edit(file: &Path, change: impl Fn(String) -> String) -> Result<()> {
    let text = fs::read_to_string(file).map(change);
    text.and_then(|text| fs::write(file, text)).with_context(|| file.display().to_string())
}

/// Writes the files with their mutants. Returns each file's text and the lines of its mutants.
fn put_in(
    project: &Project,
    code: &Path,
    mutants: &[Mutant],
    viable: &BTreeSet<usize>,
) -> Result<BTreeMap<String, Switched>> {
    let mut files: BTreeMap<&str, Vec<(usize, &Mutant)>> = BTreeMap::new();
    for (mutant, number) in mutants.iter().zip(1..) {
        let held = files.entry(&mutant.file).or_default();
        held.extend(viable.contains(&number).then_some((number, mutant)));
    }
    let mut made = BTreeMap::new();
    for (file, mutants) in files {
        let text = fs::read_to_string(project.code().join(file))?;
        let schemata = schemata::with_all(&text, &mutants).with_context(|| file.to_owned())?;
        edit(&code.join(file), |_| schemata.text.clone())?;
        made.insert(file.to_owned(), schemata);
    }
    Ok(made)
}

/// The programs by name, or the lines that the compiler refuses with its messages.
type Compiled = Result<BTreeMap<String, PathBuf>, Vec<(String, usize, String)>>;

fn compile(code: &Path, by: NoticedBy, programs: &BTreeSet<&str>) -> Result<Compiled> {
    let mut cargo = shell::cargo();
    cargo.args(["test", "--no-run", "--message-format=json", "-p", by.package()]);
    cargo.args(programs.iter().flat_map(|program| ["--test", program]));
    // In a folder that both share, cargo would take the crates of the copy for those of the notebook.
    templates::compile_in_own_target(&mut cargo, code);
    let output = cargo.current_dir(code).args(by.profile()).output();
    let output = output.context("cannot start cargo")?;
    let report = String::from_utf8_lossy(&output.stdout);
    let messages = report.lines().filter_map(|line| serde_json::from_str::<Value>(line).ok());
    if output.status.success() {
        let program = |message: Value| {
            let file = message["executable"].as_str()?;
            Some((message["target"]["name"].as_str()?.to_owned(), PathBuf::from(file)))
        };
        return Ok(Ok(messages.filter_map(program).collect()));
    }
    let place = |error: &Value, span: &Value| {
        let line = usize::try_from(span["line_start"].as_u64()?).ok()?;
        let text = error["rendered"].as_str().unwrap_or_default();
        Some((span["file_name"].as_str()?.to_owned(), line, text.to_owned()))
    };
    let places = |message: Value| {
        let error = &message["message"];
        let spans = error["spans"].as_array().filter(|_| error["level"] == "error");
        let spans = spans.into_iter().flatten().filter(|span| span["is_primary"] == true);
        spans.filter_map(|span| place(error, span)).collect::<Vec<_>>()
    };
    let errors: Vec<_> = messages.flat_map(places).collect();
    if errors.is_empty() {
        bail!("{}", String::from_utf8_lossy(&output.stderr));
    }
    Ok(Err(errors))
}

/// Returns the mutants in the lines that the compiler refuses.
fn refused(
    files: &BTreeMap<String, Switched>,
    errors: &[(String, usize, String)],
) -> Result<BTreeSet<usize>> {
    let mutant = |(file, line, text): &(String, usize, String)| {
        let lines = files.get(file).into_iter().flat_map(|file| &file.lines);
        let mut hit = lines.filter(|(lines, _)| lines.contains(line)).map(|&(_, number)| number);
        hit.next().with_context(|| format!("an error in the copy that no mutant made:\n{text}"))
    };
    errors.iter().map(mutant).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::time::UNIX_EPOCH;

    #[test]
    fn only_changed_sources_are_copied() {
        let folder = tempfile::tempdir().unwrap();
        let (from, to) = (folder.path().join("target"), folder.path().join("copy"));
        for (file, text) in [("a/same", "1"), ("a/changed", "2"), ("a/target/built", "3")] {
            fs::create_dir_all(from.join(file).parent().unwrap()).unwrap();
            fs::write(from.join(file), text).unwrap();
        }
        copy(&from, &to).unwrap();
        let same = fs::File::options().append(true).open(to.join("a/same")).unwrap();
        same.set_modified(UNIX_EPOCH).unwrap();
        fs::write(from.join("a/changed"), "4").unwrap();
        copy(&from, &to).unwrap();
        assert_eq!(same.metadata().unwrap().modified().unwrap(), UNIX_EPOCH);
        assert_eq!(fs::read_to_string(to.join("a/changed")).unwrap(), "4");
        assert!(!to.join("a/target").exists());
    }
}
