//! `cargo book` as users start it.

use std::process::{Command, Output, Stdio};

fn book(arguments: &[&str]) -> Output {
    let mut front = Command::new(shell::program!("cargo-book"));
    front.args(arguments).output().expect("it starts")
}

#[test]
fn without_a_command_it_says_what_there_is() {
    let output = book(&[]);
    assert!(output.status.success());
    assert!(String::from_utf8_lossy(&output.stdout).contains("cargo book serve --open"));
}

#[test]
fn a_mistake_is_named_and_help_is_offered() {
    for (arguments, message) in [
        (&["tset"][..], "there is no command `tset`; did you mean `cargo book test`?"),
        (&["qqq"], "there is no command `qqq`; `cargo book help` lists them"),
        (&["serve", "--prot", "1"], "invalid option '--prot'; try `cargo book help`"),
        (&["serve", "--port", "x"], "--port takes a number from 0 to 65535: "),
        (&["build", "all"], "unexpected argument \"all\"; try `cargo book help`"),
        (&["exercise", "four"], "an exercise has a number from 1 to "),
        (&["exercise", "9999"], "there is no exercise 9999: no page in SUMMARY.md has the"),
        (&["new", "rfat", "x"], "there is no template \"rfat\"; did you mean \"raft\"?"),
        (&["new", "raft"], "where to? As in `cargo book new raft ../my-raft`"),
        (&["detach"], "which project? As in `cargo book detach ../my-raft`"),
        (&["grade"], "which project? As in `cargo book grade ../my-raft`"),
        (&["grade", "."], ". is no project of `cargo book new`: there is no tests/grade.rs in it"),
        (&["solution", "x"], "there is no template \"x\"; there are abd, "),
    ] {
        let output = book(arguments);
        let said = String::from_utf8_lossy(&output.stderr);
        assert!(!output.status.success(), "{arguments:?}");
        assert!(said.contains(&format!("error: {message}")), "{arguments:?}: {said}");
    }
}

#[test]
fn a_mistyped_name_is_reported_before_anything_is_compiled() {
    for (arguments, meant, status) in [
        (&["test", "lnk"][..], "link", 1),
        (&["new", "fifo_link", "x"], "fifo-link", 1),
        (&["solution", "Raft"], "raft", 1),
        (&["run", "4.3"], "R4.3", 2),
        (&["exercise", "4", "--zoo", "fifo-if-for-whlie"], "fifo-if-for-while", 2),
        (&["sweep", "rafft", "--seeds", "0..5"], "raft", 3),
        (&["cluster", "two-phase-comit"], "two-phase-commit", 1),
        (&["maelstrom", "linkv", "--try"], "lin-kv", 1),
    ] {
        let mut front = Command::new(shell::program!("cargo-book"));
        let output =
            front.args(arguments).env("CARGO", "no-such-cargo").output().expect("it starts");
        let said = String::from_utf8_lossy(&output.stderr);
        assert!(said.ends_with(&format!("did you mean {meant:?}?\n")), "{arguments:?}: {said}");
        assert_eq!(output.status.code(), Some(status), "{arguments:?}");
    }
}

#[test]
fn a_mistyped_option_of_a_tool_is_reported_before_the_tool_is_compiled() {
    let said = |option| {
        let mut front = Command::new(shell::program!("cargo-book"));
        let output = front.args(["serve", option]).env("CARGO", "no-such-cargo").output();
        String::from_utf8_lossy(&output.expect("it starts").stderr).into_owned()
    };
    assert!(said("--opn").contains("invalid option '--opn'"));
    assert!(said("--port=0").contains("cannot start cargo"));
}

#[test]
fn exercise_without_a_number_lists_all_of_them() {
    let output = book(&["exercise"]);
    let said = String::from_utf8_lossy(&output.stdout);
    for number in 1..=22 {
        assert!(said.contains(&format!("cargo book exercise {number}\n")), "{said}");
    }
    assert!(said.contains(" 4        2  A FIFO link for nodes that may crash"), "{said}");
}

#[test]
fn a_new_project_has_all_it_needs_and_overwrites_nothing() {
    let folder = std::env::temp_dir().join(format!("My Raft {}", std::process::id()));
    let path = folder.to_str().expect("a plain path");
    let output = book(&["new", "raft", path]);
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    let read = |name: &str| std::fs::read_to_string(folder.join(name)).expect("it is written");
    let manifest = read("Cargo.toml");
    assert!(manifest.contains("name = \"my-raft-"), "{manifest}");
    assert!(manifest.contains("path = \""), "{manifest}");
    assert!(read("src/lib.rs").contains("fn on_vote_request"));
    assert!(read("README.md").contains("raft::election_safety"));
    assert!(read("Cargo.lock").contains("name = \"serde\""));
    for name in ["README.md", "src/main.rs", "tests/grade.rs"] {
        let text = read(name);
        let is_word = |text: &str| !text.is_empty() && text.bytes().all(|c| c.is_ascii_lowercase());
        let mut places = text.split('{').skip(1).filter_map(|rest| Some(rest.split_once('}')?.0));
        assert!(!places.any(is_word), "{name} has a place that was not filled");
    }

    let again = book(&["new", "raft", path]);
    let said = String::from_utf8_lossy(&again.stderr);
    assert!(!again.status.success() && said.contains("nothing is overwritten"), "{said}");
    std::fs::remove_dir_all(&folder).expect("it can be removed");

    let inside = book(&["new", "raft", &shell::package_folder().join("mine").to_string_lossy()]);
    assert!(String::from_utf8_lossy(&inside.stderr).contains("is inside the notebook"));
}

/// A project's Cargo.toml contains the path of the notebook, which `cargo book grade` corrects. The
/// project here has no code, so that nothing is compiled: cargo fails, but no longer because of the
/// path.
#[test]
fn a_project_finds_a_notebook_that_has_moved() {
    let folder = std::env::temp_dir().join(format!("moved-{}", std::process::id()));
    let path = folder.to_str().expect("a plain path");
    assert!(book(&["new", "fifo-link", path]).status.success());
    let file = folder.join("Cargo.toml");
    let manifest = std::fs::read_to_string(&file).expect("it is written");
    let code = &shell::code_folder();
    // As TOML writes it: a backslash is doubled.
    let old = manifest.replace(format!("{code:?}").trim_matches('"'), "/gone/code");
    assert!(old.contains("\"/gone/code/grader\""), "{old}");
    std::fs::write(&file, old).expect("it can be written");
    std::fs::remove_file(folder.join("src/lib.rs")).expect("it is there");
    let output = book(&["grade", path]);
    let said = String::from_utf8_lossy(&output.stderr);
    assert!(!output.status.success() && said.contains("The notebook has moved: "), "{said}");
    assert_eq!(std::fs::read_to_string(&file).expect("it is there"), manifest);
    std::fs::remove_dir_all(&folder).expect("it can be removed");
}

#[test]
fn without_a_name_new_shows_the_way_to_raft() {
    let output = book(&["new"]);
    let said = String::from_utf8_lossy(&output.stdout);
    assert!(said.starts_with("From a FIFO link to Raft") && said.contains(" 7. raft "), "{said}");
    let help = book(&["new", "--help"]);
    assert!(help.status.success());
    assert!(String::from_utf8_lossy(&help.stdout).contains("Usage: cargo book new NAME FOLDER"));
}

#[test]
fn a_project_can_get_the_crates_from_a_repository() {
    let folder = std::env::temp_dir().join(format!("git-{}", std::process::id()));
    let path = folder.to_str().expect("a plain path");
    assert!(book(&["new", "fifo-link", path, "--git", "https://example.org/x"]).status.success());
    let manifest = std::fs::read_to_string(folder.join("Cargo.toml")).expect("it is written");
    assert_eq!(manifest.matches("git = \"https://example.org/x\"").count(), 4, "{manifest}");
    std::fs::remove_dir_all(&folder).expect("it can be removed");
}

#[test]
fn a_reader_that_stops_early_ends_the_program_quietly() {
    let mut tool = Command::new(shell::program!("cargo-book"))
        .args(["exercise", "4", "--json"])
        .stdout(Stdio::piped())
        .stderr(Stdio::piped())
        .spawn()
        .expect("the tool starts");
    drop(tool.stdout.take());
    let output = tool.wait_with_output().expect("the tool ends");
    let said = String::from_utf8_lossy(&output.stderr);
    assert!(output.status.success() && !said.contains("panicked"), "{said}");
}

#[test]
fn closed_output_ends_a_command_quietly() {
    for arguments in [&["help"][..], &["exercise"], &["new"]] {
        let (_, closed) = std::io::pipe().expect("there is a pipe");
        let mut front = Command::new(shell::program!("cargo-book"));
        front.args(arguments).env("CARGO_TERM_QUIET", "true").stdout(closed);
        let output = front.output().expect("it starts");
        assert!(matches!(output.status.code(), Some(0 | 141)), "{}", output.status);
        assert_eq!(String::from_utf8_lossy(&output.stderr), "", "{arguments:?}");
    }
}
