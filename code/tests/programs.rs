//! Runs the programs of the exercises as a reader runs them.

use std::collections::BTreeMap;
use std::path::PathBuf;
use std::process::{Command, Output, Stdio};
use std::sync::LazyLock;

use serde_json::Value;

/// The files of the programs, by name.
static FILES: LazyLock<BTreeMap<String, PathBuf>> = LazyLock::new(|| {
    // `cargo book test` has compiled them together with the tests.
    if let Some(files) = std::env::var_os("DISTSYS_PROGRAMS") {
        return serde_json::from_slice(files.as_encoded_bytes()).expect("it is an object of paths");
    }
    let mut cargo = Command::new(env!("CARGO"));
    // With this test, cargo compiles the programs. After a plain `cargo test`, nothing is left to do.
    cargo.args(["test", "--quiet", "--no-run", "--test", "programs"]);
    // In `examples`, where some tests start, cargo has other settings and would compile everything again.
    cargo.current_dir(shell::code_folder()).arg("--message-format=json-render-diagnostics");
    let output = cargo.stderr(Stdio::inherit()).output().expect("cargo starts");
    assert!(output.status.success(), "the exercises do not compile");
    let program = |line: &str| {
        let message: Value = serde_json::from_str(line).ok()?;
        Some((message["target"]["name"].as_str()?.into(), message["executable"].as_str()?.into()))
    };
    text(&output).lines().filter_map(program).collect()
});

/// Runs a program with these options. The name of an exercise's program is that of its folder.
pub fn run(program: &str, options: &[&str]) -> Output {
    let number = program.strip_prefix("ex").and_then(|name| name[..2].parse::<u8>().ok());
    let mut command = Command::new(&FILES[if number.is_some() { "exercises" } else { program }]);
    command.args(number.map(|number| number.to_string())).args(options);
    command.output().expect("the program starts")
}

/// Returns the output of a program.
pub fn text(output: &Output) -> String {
    String::from_utf8(output.stdout.clone()).expect("it prints text").replace("\r\n", "\n")
}

/// Returns the names of the programs of the course's exercises. An owner's examples are not among them.
pub fn exercises() -> Vec<String> {
    let examples = shell::code_folder().join("examples");
    let files = std::fs::read_dir(examples).expect("the examples are there");
    let names = files.filter_map(|file| file.ok()?.file_name().into_string().ok());
    let program = include_str!("../examples/program/exercises.rs");
    let is_of_the_course = |name: &String| program.contains(&format!("mod {name};"));
    let mut exercises: Vec<_> = names.filter(is_of_the_course).collect();
    exercises.sort();
    exercises
}
