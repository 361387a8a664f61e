//! `cargo book new NUMBER FOLDER`, as users start it.

#![allow(clippy::unwrap_used, reason = "a test that cannot go on has failed")]

use std::path::Path;
use std::process::{Command, Output};
use std::{env, fs};

fn new(number: u32, folder: &Path) -> Output {
    let mut builder = Command::new(shell::program!("builder"));
    builder.arg("new").arg(number.to_string()).arg(folder).output().unwrap()
}

/// Runs a project. All projects share one target folder, so that the library is compiled once for each topic.
fn cargo_run(folder: &Path) -> Output {
    let target = Path::new(env!("CARGO_TARGET_TMPDIR")).join("copied-exercises");
    shell::cargo().arg("run").current_dir(folder).env("CARGO_TARGET_DIR", target).output().unwrap()
}

fn said(output: &Output) -> String {
    String::from_utf8_lossy(&output.stderr).into_owned()
}

#[test]
fn a_copy_runs_by_itself_without_a_warning() {
    let is_full = ["DISTSYS_FULL", "DISTSYS_THOROUGH"].iter().any(|it| env::var_os(it).is_some());
    // Exercise 4 has a test of its own.
    for number in (1..=22).filter(|&it| it != 4 && (is_full || it == 20)) {
        let folder = tempfile::tempdir().unwrap();
        assert!(new(number, folder.path()).status.success(), "{number}");
        let output = cargo_run(folder.path());
        let said = said(&output);
        assert!(output.status.success() && !said.contains("warning"), "{number}: {said}");
        assert!(!output.stdout.is_empty(), "{number} prints nothing");
    }
}

#[test]
fn a_copy_runs_its_own_file_of_the_algorithm() {
    let folder = tempfile::tempdir().unwrap();
    assert!(new(4, folder.path()).status.success());
    let output = cargo_run(folder.path());
    assert!(output.status.success() && !said(&output).contains("warning"), "{}", said(&output));

    let file = folder.path().join("src/fifo.rs");
    fs::write(&file, fs::read_to_string(&file).unwrap().replace("while let", "if let")).unwrap();
    let output = cargo_run(folder.path());
    assert!(said(&output).contains("B should deliver the words"), "{}", said(&output));
}

#[test]
fn a_mistake_is_named_and_nothing_is_written() {
    let folder = tempfile::tempdir().unwrap();
    fs::write(folder.path().join("README.md"), "mine").unwrap();
    for (number, target, message) in [
        (10, folder.path().to_owned(), "nothing is overwritten"),
        (10, folder.path().join("README.md"), "is not a folder"),
        (23, folder.path().join("new"), "there is no exercise 23"),
        (10, shell::package_folder().join("mine"), "is inside the notebook"),
    ] {
        let output = new(number, &target);
        assert!(!output.status.success() && said(&output).contains(message), "{}", said(&output));
    }
    assert_eq!(fs::read_dir(folder.path()).unwrap().count(), 1);
    assert_eq!(fs::read_to_string(folder.path().join("README.md")).unwrap(), "mine");
}
