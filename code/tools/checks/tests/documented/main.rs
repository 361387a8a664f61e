//! The programs that follow the user docs of the last release still compile.
//!
//! They come from that release in git's history, because a copy here could be edited along with
//! what it guards. Only the projects are stored, and a slow test compares them with the history.
//! `python/tests/test_documented.py` does the same for Python.
#![cfg(test)]

mod compiler;
mod fixture;
mod names;
mod projects;

use std::fs::{self, File};
use std::path::{Path, PathBuf};
use std::process::Command;
use std::sync::LazyLock;

use front::project::Project;
use notes::page::{Page, files_below};
use rayon::prelude::*;
use snippets::snippets_of;

use compiler::{Batch, errors_of};

static NOW: LazyLock<Project> = LazyLock::new(|| Project::find().unwrap());

/// The files of the last release.
static RELEASE: LazyLock<Project> = LazyLock::new(|| {
    let commit = last_release();
    let folder = NOW.target().join("documented");
    fs::create_dir_all(&folder).unwrap();
    // Each test may be a process of its own, and only the first one unpacks the release.
    let lock = File::create(folder.join("lock")).unwrap();
    lock.lock().unwrap();
    let root = folder.join(&commit);
    // A folder that is unpacked anew would also be compiled anew.
    if !root.exists() {
        let unfinished = tempfile::tempdir_in(&folder).unwrap();
        let archive = root.with_extension("tar");
        let mut git = Command::new("git");
        git.env_remove("GIT_DIR").current_dir(NOW.root());
        run(git.args(["archive", &commit, "--output"]).arg(&archive));
        run(Command::new("tar").arg("-xf").arg(&archive).current_dir(&unfinished));
        fs::remove_file(archive).unwrap();
        fs::rename(unfinished.keep(), &root).unwrap();
    }
    Project::at(&root)
});

/// Returns the commit of the last release.
fn last_release() -> String {
    let releases = fs::read_to_string(NOW.root().join(".ci/releases")).unwrap();
    releases.lines().last().unwrap().to_owned()
}

/// Runs a command that must succeed, and returns its standard output.
fn run(command: &mut Command) -> String {
    let output = command.output().unwrap();
    assert!(output.status.success(), "{command:?}\n{}", String::from_utf8_lossy(&output.stderr));
    String::from_utf8_lossy(&output.stdout).into_owned()
}

/// Copies the Rust files of a folder below a notebook's `code` to the same place below `code`.
fn copy_sources(notebook: &Project, folder: &str, code: &Path) {
    for file in files_below(&notebook.code().join(folder), "rs").unwrap() {
        let copy = code.join(file.strip_prefix(notebook.code()).unwrap());
        fs::create_dir_all(copy.parent().unwrap()).unwrap();
        fs::copy(file, copy).unwrap();
    }
}

/// Returns the roots of the programs in a folder of examples.
fn programs_in(folder: &Path) -> Vec<PathBuf> {
    let is_of_an_exercise = |file: &Path| {
        let path = file.strip_prefix(folder).unwrap().to_str().unwrap();
        path.starts_with("ex") && (file.ends_with("main.rs") || file.ends_with("command.rs"))
    };
    let mut files = files_below(folder, "rs").unwrap();
    files.retain(|file| file.parent() == Some(folder) || is_of_an_exercise(file));
    files
}

/// None is run, because a fix in an algorithm may change what a snippet prints or asserts.
#[needs::tools(releases)]
#[test]
fn the_snippets_of_the_pages_compile() {
    let pages = Page::all(&RELEASE).unwrap();
    let snippets: Vec<_> =
        pages.iter().flat_map(|page| snippets_of(&page.shown(&RELEASE))).collect();
    assert!(snippets.len() > 100, "only {} snippets were found", snippets.len());
    let mut batch = Batch::new();
    for (number, snippet) in snippets.iter().enumerate() {
        // An error names this file. One line of a page may include several snippets.
        let folder = batch.folder().join(&snippet.page);
        let file = folder.join(format!("line-{}-snippet-{number}.rs", snippet.line));
        fs::create_dir_all(folder).unwrap();
        fs::write(&file, snippet.program()).unwrap();
        batch.add_program(&file, "");
    }
    batch.assert_compiles(&[]);
}

#[needs::tools(releases)]
#[test]
fn the_examples_compile() {
    let mut batch = Batch::new();
    copy_sources(&RELEASE, "examples", batch.folder());
    let programs = programs_in(&batch.folder().join("examples"));
    assert!(programs.len() > 60, "only {} examples were found", programs.len());
    for program in programs {
        batch.add_program(&program, "");
    }
    batch.assert_compiles(&[]);
}

#[needs::tools(releases)]
#[test]
fn the_harnesses_compile() {
    let code = tempfile::tempdir().unwrap();
    copy_sources(&RELEASE, "harnesses", code.path());
    // A harness names an algorithm by its path, which must lead to today's file.
    copy_sources(&NOW, "src", code.path());
    let programs = programs_in(&code.path().join("harnesses/examples"));
    assert!(programs.len() >= 60, "only {} harnesses were found", programs.len());
    // They cannot be a batch: in such a file, `crate` means the harness.
    let errors: Vec<_> = programs.par_iter().filter_map(|file| errors_of(file, &[])).collect();
    assert!(errors.is_empty(), "{}", errors.join("\n"));
}
