//! `cargo book new NUMBER FOLDER`, as users start it.

#![allow(clippy::unwrap_used, reason = "a test that cannot go on has failed")]

use std::fs;
use std::path::Path;
use std::process::{Command, Output};

fn new(number: u32, folder: &Path) -> Output {
    let mut scaffold = Command::new(shell::program!("scaffold"));
    scaffold.arg("new").arg(number.to_string()).arg(folder).output().unwrap()
}

/// Starts Cargo in a project. All share one target folder, so that the library is compiled once for
/// each topic.
fn cargo(command: &str, folder: &Path) -> Output {
    let target = Path::new(env!("CARGO_TARGET_TMPDIR")).join("copied-exercises");
    let mut cargo = shell::cargo();
    cargo.arg(command).current_dir(folder).env("CARGO_TARGET_DIR", target).output().unwrap()
}

fn said(output: &Output) -> String {
    String::from_utf8_lossy(&output.stderr).into_owned()
}

#[test]
fn a_copy_compiles_without_a_warning() {
    let folder = tempfile::tempdir().unwrap();
    assert!(new(4, folder.path()).status.success());
    let output = cargo("check", folder.path());
    assert!(output.status.success() && !said(&output).contains("warning"), "{}", said(&output));
    let read = |name| fs::read_to_string(folder.path().join(name)).unwrap();
    assert!(read("src/main.rs").contains("mod fifo;") && read("src/fifo.rs").contains("while let"));
    assert!(read("src/main.rs").contains("mod tests;") && read("src/tests.rs").contains("#[test]"));
}

#[test]
#[ignore = "slow"]
fn a_copy_runs_by_itself_without_a_warning() {
    // Exercise 4 has a test of its own.
    for number in (1..=22).filter(|&number| number != 4) {
        let folder = tempfile::tempdir().unwrap();
        assert!(new(number, folder.path()).status.success(), "{number}");
        let output = cargo("run", folder.path());
        let said = said(&output);
        assert!(output.status.success() && !said.contains("warning"), "{number}: {said}");
        assert!(!output.stdout.is_empty(), "{number} prints nothing");
    }
}

#[test]
#[ignore = "slow"]
fn a_copy_runs_its_own_file_of_the_algorithm() {
    let folder = tempfile::tempdir().unwrap();
    assert!(new(4, folder.path()).status.success());
    let output = cargo("run", folder.path());
    assert!(output.status.success() && !said(&output).contains("warning"), "{}", said(&output));

    let file = folder.path().join("src/fifo.rs");
    fs::write(&file, fs::read_to_string(&file).unwrap().replace("while let", "if let")).unwrap();
    let output = cargo("run", folder.path());
    assert!(said(&output).contains("B should deliver the words"), "{}", said(&output));
    let tested = cargo("test", folder.path());
    assert!(String::from_utf8_lossy(&tested.stdout).contains("1 passed; 1 failed"), "{tested:?}");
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
