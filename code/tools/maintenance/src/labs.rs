//! `cargo book labs`: compiles the labs to WebAssembly, for the pages to load.
//!
//! Most chapters have two modules in `code/web/lab/generated`: one with their algorithms, and one that also has the broken
//! variants. A module is a script that holds the WebAssembly as text, so that it also loads from a file.

mod build;
pub mod graders;
mod inputs;
mod pack;
mod share;
mod toolchain;
mod traces;
pub mod viewer;
mod wasm;

use std::fs;
use std::path::{Path, PathBuf};

use crate::stamps::{LABS, MODULES};
use anyhow::{Context as _, Result};
use checks::CheckResult;
use front::project::Project;
use notes::page::files_below;
use rayon::prelude::*;

use build::{Built, Effort};
use share::{Modules, Piece};
use toolchain::Toolchain;

/// The code that turns the compiled modules into scripts, and is therefore in their stamp.
const PACKERS: [&str; 2] =
    ["code/tools/maintenance/src/labs/pack.rs", "code/tools/maintenance/src/labs/share.rs"];

/// The start of each script that this command writes.
const MADE_BY: &str = "// Made by `cargo book labs`";

/// Returns the folder from which pages load the modules.
fn folder(project: &Project) -> PathBuf {
    project.root().join(LABS.path)
}

/// Returns the names of the modules: one for each file in `live/lab/pages`.
fn modules(project: &Project) -> Result<Vec<String>> {
    let files = files_below(&project.code().join("live/lab/pages"), "rs")?;
    Ok(files.iter().filter_map(|path| Some(path.file_stem()?.to_str()?.to_owned())).collect())
}

/// Compiles and stamps the modules if they are stale, or if `in_any_case` is set.
pub fn write(project: &Project, in_any_case: bool) -> Result<()> {
    if !in_any_case && LABS.check(project).is_none() {
        println!("The labs are up to date.");
        return Ok(());
    }
    let toolchain = Toolchain::find_or_install()?;
    let compiler = toolchain.version();
    let Built { modules, mut inputs } = build::all(project, &toolchain, Effort::ForReaders)?;
    println!("Packing {} modules …", modules.len());
    let written = store(&folder(project), compiler, &modules)?;
    for (path, size) in &written {
        println!("{:<44} {:>4} kB", project.name_of(path), size / 1000);
    }
    println!("{} files have changed. The compiler was {compiler}.", written.len());
    inputs.extend(PACKERS.map(str::to_owned));
    inputs.extend(scripts(&folder(project))?.iter().map(|script| project.name_of(script)));
    LABS.write_stamp(project, &inputs)
}

/// Makes a quick build of the modules, and checks that their runs match the native ones. Skipped if no compiler can
/// target WebAssembly.
pub fn compare(project: &Project) -> Result<CheckResult> {
    let toolchain = match Toolchain::find() {
        Ok(toolchain) => toolchain,
        Err(why) => return Ok(CheckResult::Skipped(format!("{why:#}"))),
    };
    let fresh = project.target().join("labs").join("fresh");
    let built = build::all(project, &toolchain, Effort::ToCompare)?;
    store(&fresh, toolchain.version(), &built.modules)?;
    let mut problems = Vec::new();
    let same = traces::compare(project, &fresh, &mut problems)?;
    Ok(CheckResult::Counted(same, problems))
}

/// Checks that no committed module is stale, and then that the runs of the labs match the native ones.
pub fn check(project: &Project) -> Result<CheckResult> {
    let mut problems: Vec<_> = MODULES.iter().filter_map(|module| module.check(project)).collect();
    if !problems.is_empty() {
        return Ok(CheckResult::Checked(problems));
    }
    let same = traces::compare(project, &folder(project), &mut problems)?;
    Ok(CheckResult::Counted(same, problems))
}

/// Returns the scripts in a folder that this command has written.
fn scripts(folder: &Path) -> Result<Vec<PathBuf>> {
    let mut scripts = files_below(folder, "js")?;
    scripts.retain(|path| fs::read_to_string(path).is_ok_and(|text| text.starts_with(MADE_BY)));
    Ok(scripts)
}

/// Writes the scripts of the modules and of their parts, and deletes those that are no longer needed. A script that
/// would differ only in its compiler stays as it is. Returns the paths and sizes of the scripts that were written.
fn store(folder: &Path, compiler: &str, modules: &Modules) -> Result<Vec<(PathBuf, usize)>> {
    let named = |path: &Path| path.display().to_string();
    let path_of = |piece: &Piece| folder.join(format!("{}.js", piece.name));
    let pieces = share::pieces(modules)?;
    let statements: Vec<_> = pieces.par_iter().map(Piece::statement).collect::<Result<_>>()?;
    fs::create_dir_all(folder).with_context(|| named(folder))?;
    let mut written = Vec::new();
    for (path, statement) in pieces.iter().map(path_of).zip(statements) {
        let old = fs::read_to_string(&path).unwrap_or_default();
        let (first, rest) = old.split_once('\n').unwrap_or_default();
        if !first.starts_with(MADE_BY) || rest != statement {
            let text = format!("{MADE_BY} with {compiler}\n{statement}");
            fs::write(&path, &text).with_context(|| named(&path))?;
            written.push((path, text.len()));
        }
    }
    for path in scripts(folder)? {
        if !pieces.iter().any(|piece| path_of(piece) == path) {
            fs::remove_file(&path).with_context(|| named(&path))?;
        }
    }
    Ok(written)
}

#[cfg(test)]
mod tests;
