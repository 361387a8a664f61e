//! Compiles the package `lab` to WebAssembly.

use std::collections::BTreeSet;
use std::env;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::time::SystemTime;

use anyhow::{Context as _, Result, ensure};
use front::project::Project;
use serde_json::Value;
use snippets::externs::artifacts;

use super::share::Modules;
use super::toolchain::Toolchain;
use super::{inputs, modules, wasm};

const TARGET: &str = "wasm32-unknown-unknown";

/// Modules of the labs with the longest runs, which are compiled for speed more than for size.
pub(super) const FAST: [&str; 2] = ["consensus", "replication"];

/// The result of a build.
pub(super) struct Built {
    pub(super) modules: Modules,
    /// The files that went into the modules, from the root of the notebook.
    pub(super) inputs: BTreeSet<String>,
}

/// The optimisation effort for the modules.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Effort {
    /// For readers: small and fast.
    ForReaders,
    /// For comparing runs: quick to build.
    ToCompare,
}

/// Packages of which each module uses only a small part. Code is generated for that part only, when the module is
/// compiled.
const USED_IN_PART: [&str; 3] = ["lab", "lectures", "zoo"];

/// Compiles all modules to WebAssembly.
pub(super) fn all(project: &Project, toolchain: &Toolchain, effort: Effort) -> Result<Built> {
    let names = modules(project)?;
    let (fast, small) = names.iter().cloned().partition(|name| FAST.contains(&name.as_str()));
    let groups: Vec<(_, Vec<_>)> = match effort {
        Effort::ForReaders => vec![("lab", small), ("lab-fast", fast)],
        Effort::ToCompare => vec![("quick", names)],
    };
    let mut builds = Vec::new();
    for (profile, names) in groups.iter().filter(|(_, names)| !names.is_empty()) {
        let in_part = if effort == Effort::ForReaders { &USED_IN_PART[..] } else { &[] };
        let mut cargo =
            command(project, toolchain, &["build", "--package", "lab"], profile, in_part)?;
        cargo.args(names.iter().flat_map(|name| ["--example", name]));
        // Two progress bars would overwrite each other.
        cargo.args((!builds.is_empty()).then_some("--quiet"));
        builds.push(cargo);
    }
    run(project, toolchain, builds)
}

/// Runs these builds.
pub(super) fn run(project: &Project, toolchain: &Toolchain, builds: Vec<Command>) -> Result<Built> {
    let (start, mut made) = (SystemTime::now(), Vec::new());
    // The profiles are compiled side by side, because each keeps only one core busy for a long time.
    for output in checks::side_by_side(builds, |mut cargo| cargo.output()) {
        let output = output.context("cannot start cargo")?;
        ensure!(
            output.status.success(),
            "the labs do not compile to WebAssembly with {}: see above",
            toolchain.version()
        );
        made.extend(artifacts(&String::from_utf8_lossy(&output.stdout)));
    }
    let (mut modules, mut files) = (Modules::new(), Vec::new());
    for (name, path) in made.iter().filter_map(module) {
        let read = || wasm::without_custom_sections(&fs::read(path)?);
        modules.insert(name.to_owned(), read().with_context(|| path.to_owned())?);
        files.push(path.into());
    }
    let inputs = inputs::of(project, &made, &files)?;
    inputs::ensure_unchanged(project, &inputs, start)?;
    Ok(Built { modules, inputs })
}

/// Returns the name and the file of an artifact that is a module.
fn module(artifact: &Value) -> Option<(&str, &str)> {
    let mut files = artifact["filenames"].as_array()?.iter().filter_map(Value::as_str);
    Some((artifact["target"]["name"].as_str()?, files.find(|file| file.ends_with(".wasm"))?))
}

/// Returns the cargo command with these arguments. Of the packages `in_part`, only the code that is used is generated.
pub(super) fn command(
    project: &Project,
    toolchain: &Toolchain,
    arguments: &[&str],
    profile: &str,
    in_part: &[&str],
) -> Result<Command> {
    let mut cargo = toolchain.cargo();
    cargo.args(arguments).args(["--profile", profile]);
    cargo.arg("--manifest-path").arg(project.code().join("Cargo.toml"));
    cargo.arg("--target-dir").arg(project.target().join("labs")).args(["--target", TARGET]);
    cargo.arg("--message-format=json-render-diagnostics").stderr(Stdio::inherit());
    for package in in_part {
        cargo
            .arg("--config")
            .arg(format!("profile.{profile}.package.{package}.hint-mostly-unused=true"));
    }
    cargo.env("CARGO_ENCODED_RUSTFLAGS", flags(project, toolchain.sysroot()));
    cargo.env("CARGO_INCREMENTAL", "0");
    // With one of these, the zoo would have a single mutant.
    cargo.env_remove("DISTSYS_ONLY_MUTANT");
    Ok(cargo)
}

/// Returns the compiler flags. Paths are remapped, so that no module names a folder of the machine that built it.
fn flags(project: &Project, sysroot: &Path) -> String {
    let home = env::var_os("CARGO_HOME").map(PathBuf::from);
    let home = home.or_else(|| env::home_dir().map(|home| home.join(".cargo")));
    let renamed =
        |path: &Path, name: &str| format!("--remap-path-prefix={}={name}", path.display());
    let mut flags = vec![renamed(project.root(), "notebook")];
    flags.extend(home.map(|home| renamed(&home, "cargo")));
    flags.push(renamed(sysroot, "rust"));
    // The text of a panic is never shown: the page starts the module anew.
    flags.extend(["-Zunstable-options", "-Cpanic=immediate-abort"].map(str::to_string));
    flags.join("\u{1f}")
}
