//! The stamps of the compiled modules that are committed.
//!
//! A stamp lists every file and package that a module uses and every file that the build wrote, each with its hash. Only a
//! build writes one (`tools/maintenance/src/labs/inputs.rs` finds the files). Checking it needs no compiler.

mod manifests;

use std::collections::BTreeSet;
use std::fs;

use anyhow::{Context as _, Result};
use front::project::Project;
use notes::page::Page;
use notes::problem::Problem;
use pages::index::sources::{Key, derive};
use pages::steps::{edited_labs, page_judge};
use stamp::Stamp;

use manifests::Packages;

/// The start of an input that is not a file, as in `package serde@1.0.228`.
pub const PACKAGE: &str = "package ";

const ABSENT: &str = "absent";

/// A module, or several that are compiled together.
pub struct Module {
    /// Its file or folder, from the root of the notebook.
    pub path: &'static str,
    stamp: &'static str,
    /// Its line in the map of the sources. Without one, it runs all topics.
    key: Option<Key<'static>>,
    /// The arguments of the `cargo book` command that compiles it.
    pub command: &'static str,
}

/// The engines of the labs.
pub const LABS: Module = Module {
    path: "code/web/lab/generated",
    stamp: edited_labs::STAMP,
    key: Some(Key::Module("labs")),
    command: "labs",
};

/// The grader for Python.
pub const PYTHON: Module = Module {
    path: "code/python/distsys/grader.wasm.gz",
    stamp: "code/python/bridge/sources.txt",
    key: Some(Key::Module("python")),
    command: "labs --python",
};

/// The viewer of the runs that *Edit and run* reports.
pub const VIEWER: Module = Module {
    path: "code/web/lab/generated/viewer.js",
    stamp: "code/live/viewer/sources.txt",
    key: Some(Key::Module("viewer")),
    command: "labs --viewer",
};

/// The judge of *Edit and run* on a published site.
pub const JUDGE: Module = Module {
    path: page_judge::MODULE,
    stamp: "code/live/judge/sources.txt",
    key: None,
    command: "labs --judge",
};

/// All modules.
pub const MODULES: [Module; 4] = [LABS, PYTHON, VIEWER, JUDGE];

/// The number of changed files that a message names.
const NAMED: usize = 5;

impl Module {
    /// Stamps the module with those of the `compiled` inputs that it runs. Paths start at the root of the notebook.
    pub fn write_stamp(&self, project: &Project, compiled: &BTreeSet<String>) -> Result<()> {
        let map = derive::current(project, &Page::all(project)?)?;
        let unused = self.key.map_or_default(|key| map.unused_by(key));
        self.write(project, &(compiled - &unused))
    }

    fn write(&self, project: &Project, inputs: &BTreeSet<String>) -> Result<()> {
        let mut stamp = stamp_of(project, inputs);
        // The standard library is compiled, too, and has a lock file of its own.
        stamp.0.retain(|input, hash| !input.starts_with(PACKAGE) || hash != ABSENT);
        // The hash of a package depends on which others are among the inputs.
        let lines = stamp_of(project, &stamp.0.into_keys().collect()).to_string();
        fs::write(project.root().join(self.stamp), self.header(&lines) + "\n" + &lines)
            .context(self.stamp)
    }

    /// Returns a problem if the module is stale.
    pub fn check(&self, project: &Project) -> Option<Problem> {
        let why = self.why_stale(project)?;
        Some(Problem::new(self.path, format!("{why}: run `cargo book {}`", self.command)))
    }

    /// Like [`Self::check`], but without the command, because an ordinary change leaves the modules to the next release.
    pub(crate) fn lag(&self, project: &Project) -> Option<Problem> {
        self.why_stale(project).map(|why| Problem::new(self.path, why))
    }

    fn why_stale(&self, project: &Project) -> Option<String> {
        let stamp = shell::read_text(project.root().join(self.stamp)).unwrap_or_default();
        let (header, body) = stamp.split_once('\n').unwrap_or_default();
        if header != self.header(body) {
            return Some(format!(
                "its stamp {} is missing, or was not written by a build",
                self.stamp
            ));
        }
        let stamped = Stamp::parse(body);
        let now = stamp_of(project, &stamped.0.keys().cloned().collect());
        let changed = stamped.changed(&now);
        let names = match changed.len() {
            0 => return None,
            1..=NAMED => changed.join(", "),
            all => format!("{} and {} more", changed[..NAMED].join(", "), all - NAMED),
        };
        Some(format!("its stamp no longer fits {names}"))
    }

    /// Returns the first line of a stamp. Its checksum reveals an edit by hand, and a merge of two stamps.
    fn header(&self, body: &str) -> String {
        format!("# Made by `cargo book {}`, checksum {}", self.command, stamp::of_bytes(body))
    }
}

/// Returns the stamp of these inputs as they are.
fn stamp_of(project: &Project, inputs: &BTreeSet<String>) -> Stamp {
    let packages = Packages(inputs.iter().filter_map(|it| it.strip_prefix(PACKAGE)).collect());
    let lock = fs::read_to_string(project.code().join("Cargo.lock")).unwrap_or_default();
    let lock = lock.parse().unwrap_or_default();
    let hash = |input: &str| match input.strip_prefix(PACKAGE) {
        Some(package) => packages.locked(&lock, package).map_or(ABSENT.to_owned(), stamp::of_bytes),
        None => hash(project, input, &packages),
    };
    Stamp(inputs.iter().map(|input| (input.clone(), hash(input))).collect())
}

/// Returns the hash of a file. Comments do not count in Rust and TOML; any other file is data, and is embedded whole.
fn hash(project: &Project, file: &str, packages: &Packages<'_>) -> String {
    let Ok(bytes) = fs::read(project.root().join(file)) else { return ABSENT.to_owned() };
    let (text, _) = shell::decode_lossy(&bytes);
    match file.rsplit('.').next() {
        Some("rs") => stamp::of_rust(&text),
        Some("toml") => match text.parse::<toml::Table>() {
            Ok(mut table) => {
                packages.trim(&mut table);
                stamp::of_bytes(serde_json::json!(table).to_string())
            }
            Err(_) => stamp::of_bytes(&bytes),
        },
        _ => stamp::of_bytes(&bytes),
    }
}

#[cfg(test)]
mod tests;
