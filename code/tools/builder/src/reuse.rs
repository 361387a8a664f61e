//! Reuse of an earlier project's compiled crates for a new project, except for the project's own
//! crates.
//!
//! Projects cannot share one target folder: cargo would tell two packages of the same name apart
//! only by the times of their files. After copying a project, a builder could get a grade for the
//! wrong code.

use std::fs::{self, File};
use std::hash::{DefaultHasher, Hash, Hasher};
use std::io;
use std::path::Path;

use crate::projects::Begun;

/// Crates of each project itself, besides the one with the project's name.
const OWN: [&str; 5] = ["mine", "grade", "own", "cluster", "live"];

/// Copies the compiled crates of the earlier project that fits the one in `folder` best, and
/// returns whether there was one. Cargo compares the crates with their sources and compiles
/// outdated ones again.
pub(crate) fn take_over(begun: &[Begun], folder: &Path) -> bool {
    let Some(new) = Manifest::of(folder) else { return false };
    let earlier = begun.iter().filter_map(|it| Some((&it.folder, Manifest::of(&it.folder)?)));
    let fitting = earlier.filter(|(folder, manifest)| {
        manifest.profile == new.profile && folder.join("target/debug/deps").is_dir()
    });
    let best = fitting.max_by_key(|(_, manifest)| manifest.notebook == new.notebook);
    best.is_some_and(|(from, manifest)| copy_compiled(from, &manifest.package, folder).is_ok())
}

/// Makes cargo compile the project's own crates again, unless the last grading was of these files with this content.
/// Cargo misses a change if the new file is older than the last build, as the files of an archive often are.
pub(crate) fn forget_other_code(
    folder: &Path,
    files: &[front::project::File],
) -> Result<(), String> {
    let mut hasher = DefaultHasher::new();
    files.iter().for_each(|(path, ..)| (path, fs::read(path).ok()).hash(&mut hasher));
    let (target, code) = (templates::own_target(folder), hasher.finish().to_string());
    let graded = target.join("graded-code");
    if fs::read_to_string(&graded).is_ok_and(|last| last == code) {
        return Ok(());
    }
    let failed = |error| format!("cannot write in {}: {error}", target.display());
    // Cargo has a folder for each package and its settings, with a file for each crate.
    for entry in fs::read_dir(target.join("debug/.fingerprint")).into_iter().flatten().flatten() {
        let is_own = |name| entry.path().join(name).exists();
        if ["lib-mine", "test-integration-test-grade"].into_iter().any(is_own) {
            fs::remove_dir_all(entry.path()).map_err(failed)?;
        }
    }
    fs::create_dir_all(&target).and_then(|()| fs::write(graded, code)).map_err(failed)
}

/// Properties that decide whether crates compiled for one project fit another.
struct Manifest {
    package: String,
    /// Path of the notebook and its compiled topics.
    notebook: String,
    /// Compiler settings.
    profile: String,
}

impl Manifest {
    fn of(project: &Path) -> Option<Self> {
        let text = fs::read_to_string(project.join("Cargo.toml")).ok()?;
        // Cargo would mistake a crate inside one project for that of the same name inside the other.
        let mut paths = text.split("path = \"").skip(1).filter_map(|rest| rest.split('"').next());
        let is_inside = |path: &str| Path::new(path).is_relative() && !path.starts_with("..");
        if paths.any(|path| is_inside(path) && !path.ends_with(".rs")) {
            return None;
        }
        let line = |start: &str| text.lines().find(|line| line.starts_with(start));
        let (_, profile) = text.split_once("\n[profile.dev]\n")?;
        let (profile, _) = profile.split_once("\n[workspace]\n")?;
        Some(Manifest {
            package: line("name = ")?.split('"').nth(1)?.to_string(),
            notebook: line("distsys = ")?.to_string(),
            profile: profile.to_string(),
        })
    }
}

/// Copies all compiled crates of the project in the folder `from`, except for the project's own.
fn copy_compiled(from: &Path, package: &str, to: &Path) -> io::Result<()> {
    let package = package.replace('-', "_");
    for part in [".fingerprint", "build", "deps"] {
        let part = Path::new("target/debug").join(part);
        for entry in fs::read_dir(from.join(&part))? {
            let name = entry?.file_name();
            // Such as `libmine-0123456789abcdef.rlib`.
            let text = name.to_string_lossy().replace('-', "_");
            let made_of = text.rsplit_once('_').map_or(&*text, |(name, _)| name);
            let made_of = made_of.strip_prefix("lib").unwrap_or(made_of);
            if made_of != package && !OWN.contains(&made_of) {
                copy(&from.join(&part).join(&name), &to.join(&part).join(&name))?;
            }
        }
    }
    Ok(())
}

/// Copies a file or a folder with its modification times, by which cargo detects changes.
fn copy(from: &Path, to: &Path) -> io::Result<()> {
    if from.is_dir() {
        for entry in fs::read_dir(from)? {
            let name = entry?.file_name();
            copy(&from.join(&name), &to.join(&name))?;
        }
        return Ok(());
    }
    fs::create_dir_all(to.parent().unwrap_or(to))?;
    fs::copy(from, to)?;
    let changed = fs::metadata(from)?.modified()?;
    File::options().append(true).open(to)?.set_modified(changed)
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
        let folder = std::env::temp_dir().join(format!("reuse-{}", std::process::id()));
        package(&folder, "first");
        package(&folder, "second");
        assert!(compile(&folder.join("first")).contains("Compiling shared"));
        copy_compiled(&folder.join("first"), "first", &folder.join("second")).unwrap();
        let deps = fs::read_dir(folder.join("second/target/debug/deps")).unwrap();
        let names: Vec<_> = deps.map(|it| it.unwrap().file_name().into_string().unwrap()).collect();
        assert!(names.iter().all(|name| !name.contains("first")), "{names:?}");
        let told = compile(&folder.join("second"));
        assert!(told.contains("Fresh shared") && told.contains("Compiling second"), "{told}");
        fs::remove_dir_all(&folder).unwrap();
    }
}
