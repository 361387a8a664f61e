//! `cargo book labs`: compiles the labs to WebAssembly, for the pages to load.
//!
//! Most chapters have two modules in `src/lab/generated`: one with their algorithms, and one that also has the broken
//! variants. A module is a script that holds the WebAssembly as text, so that it also loads from a file. The algorithms
//! in it match those of the notebook as long as both play the same runs.

mod build;
mod pack;
pub(crate) mod python;
mod share;
mod sources;
mod toolchain;
mod traces;
mod wasm;

use std::fs;
use std::path::{Path, PathBuf};

use anyhow::{Context as _, Result};
use checks::CheckResult;
use front::project::Project;
use notes::page::files_below;
use notes::problem::Problem;
use pages::edited_labs;
use rayon::prelude::*;

use build::Effort;
use share::{Modules, Piece};
use sources::Sources;
use toolchain::Toolchain;

/// Modules of the labs with the longest runs, which are compiled for speed more than for size.
const FAST: [&str; 2] = ["consensus", "replication"];

/// The start of each script that this command writes.
const MADE_BY: &str = "// Made by `cargo book labs`";

/// Returns the folder from which pages load the modules.
fn folder(project: &Project) -> PathBuf {
    project.src().join("lab/generated")
}

/// Returns the names of the modules: one for each file in `live/lab/pages`.
fn modules(project: &Project) -> Result<Vec<String>> {
    let files = files_below(&project.code().join("live/lab/pages"), "rs")?;
    Ok(files.iter().filter_map(|path| Some(path.file_stem()?.to_str()?.to_owned())).collect())
}

/// Rebuilds the modules if they no longer match the sources, or if `in_any_case` is set. Records the algorithms in
/// them either way.
pub(crate) fn write(project: &Project, in_any_case: bool) -> Result<()> {
    let sources = Sources::read(project)?;
    let passes = || check(project).is_ok_and(|(_, problems)| problems.is_empty());
    // The few runs that the check compares cannot show that an edited algorithm behaves as before.
    if let Some((_, file)) = edited_labs::edited(project, |_| true).first() {
        println!(
            "{file} has been edited, so the labs are compiled again. After an edit that changes no behaviour, \
             `cargo book labs --record` is enough."
        );
    } else if !in_any_case && sources.warnings(project).is_empty() && passes() {
        println!("The labs are up to date.");
        return edited_labs::record(project);
    }
    let toolchain = Toolchain::find_or_install()?;
    let compiler = toolchain.version()?;
    let built = build::all(project, &toolchain, Effort::ForReaders)?;
    println!("Packing {} modules …", built.len());
    let written = store(&folder(project), &compiler, &built)?;
    for (path, size) in &written {
        println!("{:<44} {:>4} kB", project.name_of(path), size / 1000);
    }
    println!("{} files have changed. The compiler was {compiler}.", written.len());
    sources.record(project)?;
    edited_labs::record(project)
}

/// Notes that the edits since the last build change neither a behaviour nor a text of the labs.
pub(crate) fn record(project: &Project) -> Result<()> {
    Sources::read(project)?.record_same_texts(project)?;
    edited_labs::record(project)
}

/// Makes a quick build of the modules, and checks that their runs match the native ones. Skipped if no compiler can
/// target WebAssembly.
pub(crate) fn compare(project: &Project) -> Result<CheckResult> {
    let toolchain = match Toolchain::find() {
        Ok(toolchain) => toolchain,
        Err(why) => return Ok(CheckResult::Skipped(format!("{why:#}"))),
    };
    let fresh = project.target().join("labs").join("fresh");
    store(&fresh, &toolchain.version()?, &build::all(project, &toolchain, Effort::ToCompare)?)?;
    let mut problems = Vec::new();
    let same = traces::compare(project, &fresh, &mut problems)?;
    Ok(CheckResult::Counted(same, problems))
}

/// Checks the committed modules. Returns the number of runs that match, and the problems.
pub(crate) fn check(project: &Project) -> Result<(usize, Vec<Problem>)> {
    let folder = folder(project);
    let problem = |path: &Path, what: &str| {
        Problem::new(&project.name_of(path), format!("{what}: run `cargo book labs`"))
    };
    let scripts = modules(project)?.into_iter().map(|module| folder.join(format!("{module}.js")));
    let missing = scripts.filter(|path| !path.is_file());
    let mut problems: Vec<_> = missing.map(|path| problem(&path, "is missing")).collect();
    if Sources::read(project)?.labs_have_changed(project) {
        problems.push(problem(&folder, "not built from these sources of the labs"));
    }
    let same = match problems.is_empty() {
        true => traces::compare(project, &folder, &mut problems)?,
        false => 0,
    };
    Ok((same, problems))
}

/// Returns a warning for each kind of text that may be stale in the committed modules. Runs do not show these.
pub(crate) fn warnings(project: &Project) -> Result<Vec<String>> {
    let edited = edited_labs::edited(project, |_| true).into_iter().map(|(lab, file)| {
        format!(
            "the lab {lab} runs {file} as it was before an edit: run `cargo book labs`, or \
             `cargo book labs --record` if it behaves as before"
        )
    });
    Ok(Sources::read(project)?.warnings(project).into_iter().chain(edited).collect())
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
        if !fs::read_to_string(&path).is_ok_and(|old| old.ends_with(&statement)) {
            let text = format!("{MADE_BY} with {compiler}\n{statement}");
            fs::write(&path, &text).with_context(|| named(&path))?;
            written.push((path, text.len()));
        }
    }
    for path in files_below(folder, "js")? {
        let is_needed = pieces.iter().any(|piece| path_of(piece) == path);
        if !is_needed && fs::read_to_string(&path).is_ok_and(|text| text.starts_with(MADE_BY)) {
            fs::remove_file(&path).with_context(|| named(&path))?;
        }
    }
    Ok(written)
}

#[cfg(test)]
mod tests;
