//! `cargo book labs`: compiles the labs to WebAssembly, for the pages to load.
//!
//! Each chapter has two modules below `src/lab`: one with its algorithms, and one that also has their broken variants.
//! A module is a script that holds the WebAssembly as text (LZMA, base64), so that it also loads from a file. Its first
//! line holds a hash of the labs' own sources. The algorithms in it match those of the notebook as long as both play
//! the same runs.

mod build;
mod sources;
mod traces;

use std::fs;
use std::io::Write as _;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::thread;

use book::serve::base64;
use checks::CheckResult;
use front::project::Project;
use notes::problem::Problem;
use pages::edited_labs;

use build::Effort;

/// The modules, named after the examples of the package `lab`.
pub(crate) const MODULES: [&str; 16] = [
    "models",
    "models-zoo",
    "time",
    "broadcasts",
    "broadcasts-zoo",
    "replication",
    "replication-zoo",
    "consensus",
    "consensus-zoo",
    "replicas",
    "replicas-zoo",
    "register",
    "cases",
    "cases-zoo",
    "spanner",
    "spanner-zoo",
];

/// Returns the path from which pages load a module.
fn path_of(project: &Project, module: &str) -> PathBuf {
    project.src().join("lab/generated").join(format!("{module}.js"))
}

/// Rebuilds the modules if they no longer match the sources, or if `in_any_case` is set. Records the algorithms in
/// them either way.
pub(crate) fn write(project: &Project, in_any_case: bool) -> Result<(), String> {
    let up_to_date = || check(project).is_ok_and(|(_, problems)| problems.is_empty());
    // The few runs that the check compares cannot show that an edited algorithm behaves as before.
    if let Some((_, file)) = edited_labs::edited(project, |_| true).first() {
        println!(
            "{file} has been edited, so the labs are compiled again. After an edit that changes no behaviour, \
             `cargo book labs --record` is enough."
        );
    } else if !in_any_case && up_to_date() {
        println!("The labs are up to date.");
        return edited_labs::record(project);
    }
    let hash = sources::hash(project)?;
    for (module, wasm) in build::all(project, Effort::ForReaders)? {
        let path = path_of(project, module);
        let size = write_module(&path, module, &hash, &wasm)?;
        println!("{:<28} {:>4} kB", project.name_of(&path), size / 1000);
    }
    edited_labs::record(project)
}

/// Makes a quick build of the modules, and checks that their runs match the native ones. Skipped if no compiler can
/// target WebAssembly.
pub(crate) fn compare(project: &Project) -> Result<CheckResult, String> {
    if let Err(why) = build::cargo() {
        return Ok(CheckResult::Skipped(why));
    }
    let fresh = project.target().join("labs").join("fresh");
    fs::create_dir_all(&fresh).map_err(|error| format!("{}: {error}", fresh.display()))?;
    for (module, wasm) in build::all(project, Effort::ToCompare)? {
        write_module(&fresh.join(format!("{module}.js")), module, "fresh", &wasm)?;
    }
    let mut problems = Vec::new();
    let same = traces::compare(project, &fresh, &mut problems)?;
    Ok(CheckResult::Counted(same, problems))
}

/// Checks the committed modules. Returns the number of runs that match, and the problems.
pub(crate) fn check(project: &Project) -> Result<(usize, Vec<Problem>), String> {
    let problems = stale(project)?.into_iter().map(|module| {
        let name = project.name_of(&path_of(project, module));
        Problem::new(&name, "not built from these sources: run `cargo book labs`")
    });
    let mut problems: Vec<_> = problems.collect();
    let same = match problems.is_empty() {
        true => traces::compare(project, &project.src().join("lab/generated"), &mut problems)?,
        false => 0,
    };
    Ok((same, problems))
}

/// Returns the modules that were built from other sources, or not at all.
fn stale(project: &Project) -> Result<Vec<&'static str>, String> {
    let hash = sources::hash(project)?;
    let is_fresh = |module: &&str| {
        let text = fs::read_to_string(path_of(project, module)).unwrap_or_default();
        text.lines().next().is_some_and(|line| line.ends_with(&hash))
    };
    Ok(MODULES.into_iter().filter(|module| !is_fresh(module)).collect())
}

/// Writes a module's script, and returns its size in bytes.
fn write_module(path: &Path, name: &str, hash: &str, wasm: &[u8]) -> Result<usize, String> {
    let text = script(name, hash, wasm)?;
    fs::write(path, &text).map_err(|error| format!("{}: {error}", path.display()))?;
    Ok(text.len())
}

/// Returns the script that holds a module.
fn script(name: &str, hash: &str, wasm: &[u8]) -> Result<String, String> {
    let packed = base64(&packed(wasm)?);
    Ok(format!(
        "// Made by `cargo book labs` from sources {hash}\n(globalThis.labModules ??= {{}})[\"{name}\"] = \"{packed}\";\n"
    ))
}

/// Packs a module as `src/lab/unpack.js` unpacks it: gzip, which browsers unpack themselves, would be a third larger.
fn packed(wasm: &[u8]) -> Result<Vec<u8>, String> {
    let missing = |error| {
        format!(
            "cannot start xz, which packs the labs: {error}; it is in the package xz-utils, or xz"
        )
    };
    let mut xz = Command::new("xz")
        .args(["--format=lzma", "--lzma1=preset=9e,lc=3,lp=0,pb=0", "--stdout"])
        .stdin(Stdio::piped())
        .stdout(Stdio::piped())
        .spawn()
        .map_err(missing)?;
    let mut input = xz.stdin.take().ok_or("xz reads nothing")?;
    // A second thread writes the input, because xz produces output before it has read everything.
    let output = thread::scope(|scope| {
        scope.spawn(move || input.write_all(wasm));
        xz.wait_with_output()
    });
    let output = output.map_err(|error| format!("xz: {error}"))?;
    if !output.status.success() {
        return Err(format!("xz could not pack a module: {}", output.status));
    }
    let mut packed = output.stdout;
    // Fills in the unpacked size, which xz did not know when it wrote the header.
    let size = packed.get_mut(5..13).ok_or("xz packs nothing")?;
    size.copy_from_slice(&(wasm.len() as u64).to_le_bytes());
    Ok(packed)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_module_is_a_script_that_names_its_sources_first() {
        let text = script("models", "abc", b"\0asm").unwrap();
        assert!(text.lines().next().unwrap().ends_with(" abc"));
        assert!(text.contains("[\"models\"] = \"Aw"), "{text}");
    }
}
