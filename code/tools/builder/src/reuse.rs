//! Reuse of an earlier project's compiled crates for a new project, except for the project's own
//! crates.
//!
//! Projects cannot share one target folder: cargo would tell two packages of the same name apart
//! only by the times of their files. After copying a project, a builder could get a grade for the
//! wrong code.

use std::collections::BTreeMap;
use std::ffi::OsStr;
use std::fs::{self, File};
use std::hash::{DefaultHasher, Hash, Hasher};
use std::path::Path;

use anyhow::{Context, Result};
use toml_edit::visit::{self, Visit};
use toml_edit::{DocumentMut, Item};
use walkdir::{DirEntry, WalkDir};

use crate::projects::OwnProject;

/// Crates of each project itself, besides the one with the project's name.
const OWN: [&str; 5] = ["mine", "grade", "own", "cluster", "live"];

/// Copies the compiled crates of the earlier project that fits the one in `folder` best, and
/// returns whether there was one. Cargo compares the crates with their sources and compiles
/// outdated ones again.
pub(crate) fn take_over(projects: &[OwnProject], folder: &Path) -> bool {
    let Some(new) = Manifest::of(folder) else { return false };
    let earlier = projects.iter().filter_map(|it| Some((&it.folder, Manifest::of(&it.folder)?)));
    let fitting = earlier.filter(|(folder, manifest)| {
        manifest.profile == new.profile && folder.join("target/debug/deps").is_dir()
    });
    let best = fitting.max_by_key(|(_, manifest)| manifest.notebook == new.notebook);
    best.is_some_and(|(from, manifest)| copy_compiled(from, &manifest.package, folder).is_ok())
}

/// Makes cargo compile the project's own crates again, unless the last grading was of these files with this content.
/// Cargo misses a change if the new file is older than the last build, as the files of an archive often are.
pub(crate) fn forget_other_code(folder: &Path, files: &[front::project::File]) -> Result<()> {
    let mut hasher = DefaultHasher::new();
    files.iter().for_each(|(path, ..)| (path, fs::read(path).ok()).hash(&mut hasher));
    let (target, code) = (templates::own_target(folder), hasher.finish().to_string());
    let graded = target.join("graded-code");
    if fs::read_to_string(&graded).is_ok_and(|last| last == code) {
        return Ok(());
    }
    let failed = || format!("cannot write in {}", target.display());
    // Cargo has a folder for each package and its settings, with a file for each crate.
    for entry in fs::read_dir(target.join("debug/.fingerprint")).into_iter().flatten().flatten() {
        let is_own = |name| entry.path().join(name).exists();
        if ["lib-mine", "test-integration-test-grade"].into_iter().any(is_own) {
            fs::remove_dir_all(entry.path()).with_context(failed)?;
        }
    }
    fs::create_dir_all(&target).and_then(|()| fs::write(graded, code)).with_context(failed)
}

/// Properties that decide whether crates compiled for one project fit another.
#[derive(Debug, PartialEq)]
struct Manifest {
    package: String,
    /// Path of the notebook and its compiled topics.
    notebook: Settings,
    /// Compiler settings.
    profile: Settings,
}

/// The values below a TOML item by their dotted keys, without comments and layout.
type Settings = BTreeMap<String, String>;

impl Manifest {
    fn of(project: &Path) -> Option<Self> {
        Manifest::parse(&fs::read_to_string(project.join("Cargo.toml")).ok()?)
    }

    fn parse(text: &str) -> Option<Self> {
        let manifest: DocumentMut = text.parse().ok()?;
        // Cargo would mistake a crate inside one project for that of the same name inside the other.
        let is_inside = |path: &str| Path::new(path).is_relative() && !path.starts_with("..");
        let mut paths = Paths::default();
        paths.visit_document(&manifest);
        if paths.0.iter().any(|path| is_inside(path) && !path.ends_with(".rs")) {
            return None;
        }
        Some(Manifest {
            package: manifest.get("package")?.get("name")?.as_str()?.to_owned(),
            notebook: settings("", manifest.get("dependencies")?.get("distsys")?),
            profile: settings("", manifest.get("profile")?.get("dev")?),
        })
    }
}

fn settings(key: &str, item: &Item) -> Settings {
    if let Some(table) = item.as_table_like() {
        return table
            .iter()
            .flat_map(|(name, item)| settings(&format!("{key}.{name}"), item))
            .collect();
    }
    let value = item.as_value().map(|value| value.clone().decorated("", "").to_string());
    [(key.to_owned(), value.unwrap_or_default())].into()
}

/// The value of every key `path` in a manifest.
#[derive(Default)]
struct Paths<'a>(Vec<&'a str>);

impl<'a> Visit<'a> for Paths<'a> {
    fn visit_table_like_kv(&mut self, key: &'a str, item: &'a Item) {
        self.0.extend(item.as_str().filter(|_| key == "path"));
        visit::visit_table_like_kv(self, key, item);
    }
}

/// Copies all compiled crates of the project in the folder `from`, except for the project's own. The files keep their
/// modification times, by which cargo detects changes.
fn copy_compiled(from: &Path, package: &str, to: &Path) -> Result<()> {
    let is_wanted = |entry: &DirEntry| entry.depth() != 1 || !is_own(entry.file_name(), package);
    for part in [".fingerprint", "build", "deps"] {
        let entries = WalkDir::new(from.join("target/debug").join(part)).follow_links(true);
        for entry in entries.into_iter().filter_entry(is_wanted) {
            let entry = entry?;
            let copy = to.join(entry.path().strip_prefix(from)?);
            if entry.file_type().is_dir() {
                fs::create_dir_all(copy)?;
            } else {
                fs::copy(entry.path(), &copy)?;
                let modified = entry.metadata()?.modified()?;
                File::options().append(true).open(copy)?.set_modified(modified)?;
            }
        }
    }
    Ok(())
}

/// Returns whether a name such as `libmine-0123456789abcdef.rlib` belongs to a crate of the project itself.
fn is_own(name: &OsStr, package: &str) -> bool {
    let name = name.to_string_lossy().replace('-', "_");
    let made_of = name.rsplit_once('_').map_or(&*name, |(name, _)| name);
    let made_of = made_of.strip_prefix("lib").unwrap_or(made_of);
    made_of == package.replace('-', "_") || OWN.contains(&made_of)
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::process::Command;

    /// Creates a package with this name, which depends on the package `shared` beside it.
    fn package(folder: &Path, name: &str) {
        let write = |path: &str, text: &str| {
            let path = folder.join(path);
            fs::create_dir_all(path.parent().unwrap()).unwrap();
            fs::write(path, text).unwrap();
        };
        let about = |name: &str| format!("[package]\nname = \"{name}\"\nedition = \"2024\"\n");
        let rest = "[dependencies]\nshared = { path = \"../shared\" }\n[workspace]\n";
        write(&format!("{name}/Cargo.toml"), &(about(name) + rest));
        write(&format!("{name}/src/lib.rs"), "pub use shared::ONE;\n");
        if !folder.join("shared").exists() {
            write("shared/Cargo.toml", &about("shared"));
            write("shared/src/lib.rs", "pub const ONE: u32 = 1;\n");
        }
    }

    fn compile(project: &Path) -> String {
        let mut cargo = Command::new(env!("CARGO"));
        cargo.args(["build", "--verbose", "--offline"]).current_dir(project);
        let output = cargo.env_remove("CARGO_TARGET_DIR").output().unwrap();
        assert!(output.status.success(), "{output:?}");
        String::from_utf8_lossy(&output.stderr).into_owned()
    }

    #[test]
    fn cargo_takes_what_was_compiled_for_another_project() {
        let folder = tempfile::tempdir().unwrap();
        let folder = folder.path();
        package(folder, "first");
        package(folder, "second");
        assert!(compile(&folder.join("first")).contains("Compiling shared"));
        copy_compiled(&folder.join("first"), "first", &folder.join("second")).unwrap();
        let deps = fs::read_dir(folder.join("second/target/debug/deps")).unwrap();
        let names: Vec<_> = deps.map(|it| it.unwrap().file_name().into_string().unwrap()).collect();
        assert!(names.iter().all(|name| !name.contains("first")), "{names:?}");
        let log = compile(&folder.join("second"));
        assert!(log.contains("Fresh shared") && log.contains("Compiling second"), "{log}");
    }

    #[test]
    fn manifests_are_compared_by_their_settings() {
        let usual = "[package]\nname = \"a\"\n[dependencies]\ndistsys = { path = \"/code\" }\n\
                     [profile.dev]\nopt-level = 1\n[profile.dev.package]\ncontract.opt-level = 1\n";
        let edited = "[profile.dev] # Fast.\r\npackage.contract = { opt-level=1 }\r\nopt-level = 1 # Why.\r\n\
                      [dependencies.distsys]\r\npath = \"/code\"\r\n[package]\r\nname = 'a'\r\n";
        let manifest = Manifest::parse(usual).unwrap();
        assert_eq!(Manifest::parse(edited).unwrap(), manifest);
        let slower = usual.replace("contract.opt-level = 1", "contract.opt-level = 0");
        assert_ne!(Manifest::parse(&slower).unwrap().profile, manifest.profile);
        assert_eq!(Manifest::parse(&format!("{usual}[dependencies.inner]\npath='inner'")), None);
    }
}
