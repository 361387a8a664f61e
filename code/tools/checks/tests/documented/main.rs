//! The programs that follow the user docs of the last release still compile.
//!
//! They come from that release in git's history, because a copy here could be edited along with what it guards.
//! `python/tests/test_documented.py` does the same for Python.
#![cfg(test)]

mod names;
mod projects;

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::sync::LazyLock;

use front::project::Project;
use notes::page::{Page, files_below};
use rayon::prelude::*;
use snippets::externs::{self, Externs};
use snippets::passes::Passes;
use snippets::{Snippet, snippets_of};

static NOW: LazyLock<Project> = LazyLock::new(|| Project::find().unwrap());

/// The files of the last release.
static RELEASE: LazyLock<Project> = LazyLock::new(|| {
    let releases = fs::read_to_string(NOW.root().join(".ci/releases")).unwrap();
    let commit = releases.lines().last().unwrap();
    let root = NOW.target().join("documented").join(commit);
    // A folder that is unpacked anew would also be compiled anew.
    if !root.exists() {
        let unfinished = emptied(root.with_extension("unfinished"));
        let archive = unfinished.with_extension("tar");
        let mut git = Command::new("git");
        git.env_remove("GIT_DIR").current_dir(NOW.root());
        run(git.args(["archive", commit, "--output"]).arg(&archive));
        run(Command::new("tar").arg("-xf").arg(&archive).current_dir(&unfinished));
        fs::remove_file(archive).unwrap();
        fs::rename(unfinished, &root).unwrap();
    }
    Project::at(&root)
});

/// The compiler's arguments for today's crates.
static CRATES: LazyLock<Vec<String>> = LazyLock::new(|| {
    // An example needs the crates that only examples may use.
    let artifacts = externs::compile(&NOW, &["--example", "chandy_lamport"]).unwrap();
    let mut crates = Externs::build(&NOW).unwrap();
    for name in ["hmac", "lexopt", "notebook", "problems", "sha2", "zoo"] {
        crates = crates.with(name, &artifacts).unwrap();
    }
    crates.arguments()
});

fn emptied(folder: PathBuf) -> PathBuf {
    if folder.exists() {
        fs::remove_dir_all(&folder).unwrap();
    }
    fs::create_dir_all(&folder).unwrap();
    folder
}

/// Runs a command that must succeed, and returns its standard error.
fn run(command: &mut Command) -> String {
    let output = command.output().unwrap();
    let said = String::from_utf8_lossy(&output.stderr).into_owned();
    assert!(output.status.success(), "{command:?}\n{said}");
    said
}

#[needs::tools(releases)]
#[test]
fn the_snippets_of_the_pages_compile() {
    let pages = Page::all(&RELEASE).unwrap();
    let mut snippets: Vec<Snippet> =
        pages.iter().flat_map(|page| snippets_of(&page.shown(&RELEASE))).collect();
    // A fix in an algorithm may change what a snippet prints or asserts.
    snippets.iter_mut().for_each(|snippet| snippet.info = "rust,no_run".into());
    let outcome = snippets::run(&RELEASE, &snippets, &CRATES, &Passes::default()).unwrap();
    let problems: Vec<_> = outcome.problems.iter().map(ToString::to_string).collect();
    assert!(problems.is_empty(), "{}", problems.join("\n"));
    assert!(outcome.passed > 100, "only {} snippets were compiled", outcome.passed);
}

#[needs::tools(releases)]
#[test]
fn the_examples_and_the_harnesses_compile() {
    // A harness names an algorithm by its path, which must lead to today's file.
    let code = tempfile::tempdir().unwrap();
    for (notebook, folder) in [(&RELEASE, "examples"), (&RELEASE, "harnesses"), (&NOW, "src")] {
        for file in files_below(&notebook.code().join(folder), "rs").unwrap() {
            let copy = code.path().join(file.strip_prefix(notebook.code()).unwrap());
            fs::create_dir_all(copy.parent().unwrap()).unwrap();
            fs::copy(file, copy).unwrap();
        }
    }
    let mut programs = Vec::new();
    for folder in ["examples", "harnesses/examples"] {
        let folder = code.path().join(folder);
        let is_of_an_exercise = |file: &Path| {
            let path = file.strip_prefix(&folder).unwrap().to_str().unwrap();
            path.starts_with("ex") && (file.ends_with("main.rs") || file.ends_with("command.rs"))
        };
        let files = files_below(&folder, "rs").unwrap().into_iter();
        programs
            .extend(files.filter(|file| file.parent() == Some(&folder) || is_of_an_exercise(file)));
    }
    assert!(programs.len() > 120, "only {} programs were found", programs.len());
    let errors: Vec<_> = programs.par_iter().filter_map(|file| errors_of(file)).collect();
    assert!(errors.is_empty(), "{}", errors.join("\n"));
}

/// Returns the compiler's errors, if a program does not compile with today's crates.
fn errors_of(program: &Path) -> Option<String> {
    let folder = tempfile::tempdir().unwrap();
    let mut rustc = Project::rustc();
    rustc.args(["--edition=2024", "--emit=metadata", "--cap-lints=allow", "--error-format=short"]);
    let output = rustc.args(&*CRATES).arg(program).arg("--out-dir").arg(folder.path()).output();
    let output = output.unwrap();
    (!output.status.success()).then(|| String::from_utf8_lossy(&output.stderr).into_owned())
}
