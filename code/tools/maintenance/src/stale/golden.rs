//! Finds the tests whose golden files may be stale.
//!
//! A *writer* is a topic's test program, or a file of another one that has golden files. Its key is a hash of the code that it
//! runs, without comments. A writer whose key is unchanged since it was last blessed would write the same files again.

use std::cell::RefCell;
use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::{Path, PathBuf};

use anyhow::{Context as _, Result};
use front::names;
use front::project::Project;
use pages::index::sources::Files;
use serde_json::Value;
use stamp::Stamp;
use walkdir::{DirEntry, WalkDir};

use super::writing::Writing;
use checks::Tests;

/// The file of the keys, from the root of the notebook.
pub(super) const FILE: &str = "code/tests/blessed.txt";

/// The test target and the test that store a failing run of each broken variant, which many other tests read.
const STORING_RUNS: (&str, &str) = ("machinery", "zoo::topics::every_mutant_breaks_its_property");
/// The names of the files at which a crate begins.
const ROOTS: [&str; 3] = ["Cargo.toml", "lib.rs", "main.rs"];

/// Tests that write golden files.
#[derive(Clone, Debug)]
pub(super) struct Writer {
    /// Their folder or file.
    pub(super) place: PathBuf,
    /// Their test target.
    target: String,
    /// The start of their names. It is empty for a topic, because all its tests count.
    module: String,
    /// All Rust files that they may run.
    sources: BTreeSet<PathBuf>,
    /// The files of topics that they do run.
    pub(super) runs: Files,
}

impl Writer {
    /// Returns all writers, without their [`runs`](Self::runs). Cargo is only asked for the layout of the packages.
    pub(super) fn all(project: &Project) -> Result<Vec<Self>> {
        let described =
            shell::output_of(project.cargo("metadata").args(["--no-deps", "--format-version=1"]))?;
        let workspace: Value = serde_json::from_str(&described)?;
        let packages = workspace["packages"].as_array().context("cargo names no packages")?;
        let topics = names::topics(project).known;
        let mut writers = Vec::new();
        for package in packages {
            for (name, root) in targets(package, "test") {
                let own = if root.ends_with("main.rs") {
                    files_of_crate(&root)
                } else {
                    vec![root.clone()]
                };
                let folder = root.with_file_name("");
                let mut sources = files_of_libraries(packages, package);
                sources.extend(own.iter().cloned());
                let places: Vec<_> = if topics.contains(&name) {
                    vec![folder.clone()]
                } else {
                    let writing = Writing::among(&sources);
                    own.into_iter().filter(|file| writing.is_in_file(file)).collect()
                };
                // The tests of the topics start the programs of the exercises.
                if topics.contains(&name) {
                    sources.extend(files_of_exercises(project));
                }
                for place in places {
                    let module =
                        if place == root { String::new() } else { module_at(&folder, &place) };
                    let place =
                        if place.ends_with("mod.rs") { place.with_file_name("") } else { place };
                    writers.push(Self {
                        place,
                        target: name.clone(),
                        module,
                        sources: sources.clone(),
                        runs: Files::new(),
                    });
                }
            }
        }
        Ok(writers)
    }

    /// Returns whether these are the tests of a topic, which write the runs that other writers draw.
    pub(super) fn is_of_a_topic(&self) -> bool {
        self.place.is_dir() && self.module.is_empty()
    }

    /// Returns whether they are the tests of this topic, or run one of its algorithms.
    pub(super) fn concerns(&self, topic: &str) -> bool {
        let folder = format!("code/src/algorithms/{topic}/");
        self.target == topic || self.runs.iter().any(|file| file.starts_with(&folder))
    }

    /// Returns their name in the file of the keys, such as `machinery zoo::`.
    pub(super) fn name(&self) -> String {
        format!("{} {}", self.target, self.module).trim_end().to_owned()
    }
}

/// Returns the tests to run before these writers, because they read the stored runs of the broken variants.
pub(super) fn tests_before(writers: &[&Writer]) -> Option<Tests> {
    let (target, test) = STORING_RUNS;
    let storing = || Tests::Named([(target.into(), vec![test.into()])].into());
    writers.iter().any(|writer| writer.target == target).then(storing)
}

/// Returns the selection of these writers' tests.
pub(super) fn tests_of(writers: &[&Writer]) -> Tests {
    let mut targets = BTreeMap::<String, Vec<String>>::new();
    for writer in writers {
        targets.entry(writer.target.clone()).or_default().push(writer.module.clone());
    }
    targets
        .values_mut()
        .filter(|modules| modules.iter().any(String::is_empty))
        .for_each(Vec::clear);
    Tests::Named(targets)
}

/// The keys of the writers.
pub(super) struct Keys<'a> {
    project: &'a Project,
    /// All files of topics.
    topics: Files,
    /// The hash of each file that has been read.
    hashes: RefCell<BTreeMap<PathBuf, String>>,
}

impl<'a> Keys<'a> {
    pub(super) fn new(project: &'a Project, topics: Files) -> Self {
        Self { project, topics, hashes: RefCell::default() }
    }

    /// Returns the writers whose code has changed since they were blessed.
    pub(super) fn changed<'w>(&self, writers: &'w [Writer]) -> Vec<&'w Writer> {
        let stored = self.stored();
        writers
            .iter()
            .filter(|writer| stored.0.get(&writer.name()) != Some(&self.of(writer)))
            .collect()
    }

    /// Stores the keys of the `blessed` writers, and forgets those that are not among `all`.
    pub(super) fn store(&self, blessed: &[&Writer], all: &[Writer]) -> Result<()> {
        let mut keys = self.stored();
        keys.0.retain(|name, _| all.iter().any(|writer| writer.name() == *name));
        keys.0.extend(blessed.iter().map(|writer| (writer.name(), self.of(writer))));
        fs::write(self.project.root().join(FILE), keys.to_string()).context(FILE)
    }

    fn stored(&self) -> Stamp {
        Stamp::parse(&shell::read_text(self.project.root().join(FILE)).unwrap_or_default())
    }

    fn of(&self, writer: &Writer) -> String {
        let mut hashes = self.hashes.borrow_mut();
        let mut all = String::new();
        for file in &writer.sources {
            let name = self.project.name_of(file);
            if writer.runs.contains(&name) || !self.topics.contains(&name) {
                let hash = || stamp::of_rust(&shell::read_text(file).unwrap_or_default());
                all += hashes.entry(file.clone()).or_insert_with(hash);
            }
        }
        stamp::of_bytes(all)
    }
}

/// Returns the name and the root file of each target of this kind.
fn targets(package: &Value, kind: &str) -> Vec<(String, PathBuf)> {
    let all = package["targets"].as_array().into_iter().flatten();
    let named = |target: &Value| {
        Some((target["name"].as_str()?.into(), target["src_path"].as_str()?.into()))
    };
    all.filter(|target| target["kind"][0] == kind).filter_map(named).collect()
}

/// Returns the files of a package's library, and those of all libraries of the workspace that its tests can use.
fn files_of_libraries(packages: &[Value], tested: &Value) -> BTreeSet<PathBuf> {
    let mut files = BTreeSet::new();
    let mut due = vec![tested];
    let mut seen = BTreeSet::new();
    while let Some(package) = due.pop() {
        if !seen.insert(package["name"].to_string()) {
            continue;
        }
        files.extend(targets(package, "lib").iter().flat_map(|(_, root)| files_of_crate(root)));
        let dependencies = package["dependencies"].as_array().into_iter().flatten();
        for used in dependencies.filter(|used| used["kind"] != "dev" || package == tested) {
            due.extend(packages.iter().find(|other| other["name"] == used["name"]));
        }
    }
    files
}

/// Returns the Rust files of the exercises' folders, and of the program that has all their commands.
fn files_of_exercises(project: &Project) -> Vec<PathBuf> {
    let mut commands = front::examples::all(project);
    commands.retain(|(name, _)| front::examples::is_of_the_course(name));
    let roots = commands.into_iter().map(|(_, file)| file);
    let roots = roots.chain([project.code().join("examples/Cargo.toml")]);
    roots.flat_map(|root| files_of_crate(&root)).collect()
}

/// Returns the Rust files beside and below the root of a crate, apart from those of other crates.
fn files_of_crate(root: &Path) -> Vec<PathBuf> {
    let is_foreign = |entry: &DirEntry| {
        let has_root = || ROOTS.iter().any(|name| entry.path().join(name).exists());
        entry.file_type().is_dir()
            && (has_root() || front::project::is_folder_of_a_tool(entry.path()))
    };
    let all = WalkDir::new(root.with_file_name(""))
        .min_depth(1)
        .into_iter()
        .filter_entry(|entry| !is_foreign(entry));
    let files = all.flatten().map(DirEntry::into_path);
    files.filter(|file| file.extension().is_some_and(|ending| ending == "rs")).collect()
}

/// Returns the path of the module in a file, as in `lab::pages::`, given the folder of its crate's root.
fn module_at(folder: &Path, file: &Path) -> String {
    let path = file.strip_prefix(folder).unwrap_or(file).with_extension("");
    let parts = path.iter().filter(|part| *part != "mod");
    parts.map(|part| format!("{}::", part.display())).collect()
}
