//! Runs the programs of the exercises as a reader runs them.

use std::path::{Path, PathBuf};
use std::process::{Command, Output};
use std::sync::LazyLock;

/// Folder of the programs, which are compiled with the same profile as this test.
static FOLDER: LazyLock<PathBuf> = LazyLock::new(|| {
    // `cargo book test` has compiled them together with the tests.
    if let Some(folder) = std::env::var_os("DISTSYS_EXERCISES") {
        return folder.into();
    }
    let manifest = Path::new(env!("CARGO_MANIFEST_DIR")).join("../Cargo.toml");
    let mut cargo = Command::new(env!("CARGO"));
    // With this test, cargo compiles the programs. After a plain `cargo test`, nothing is left to do.
    cargo.args(["test", "--quiet", "--no-run", "--test", "programs", "--manifest-path"]);
    cargo.arg(manifest);
    let test = std::env::current_exe().expect("a test is a program");
    let folder = test.parent().and_then(Path::parent).expect("it is in a target folder");
    cargo.args(["--profile", if folder.ends_with("release") { "release" } else { "test" }]);
    assert!(cargo.status().expect("cargo starts").success(), "the exercises do not compile");
    folder.to_path_buf()
});

/// Runs a program with these options. The name of an exercise's program is that of its file.
pub fn run(program: &str, options: &[&str]) -> Output {
    let number = program.strip_prefix("ex").and_then(|name| name[..2].parse::<u8>().ok());
    let program = if number.is_some() { "exercises" } else { program };
    let mut command =
        Command::new(FOLDER.join(format!("{program}{}", std::env::consts::EXE_SUFFIX)));
    command.args(number.map(|number| number.to_string())).args(options);
    command.output().expect("the program starts")
}

/// Returns the output of a program.
pub fn text(output: &Output) -> String {
    String::from_utf8(output.stdout.clone()).expect("it prints text").replace("\r\n", "\n")
}

/// Returns the names of the programs of the course's exercises. An owner's examples are not among them.
pub fn exercises() -> Vec<String> {
    let examples = Path::new(env!("CARGO_MANIFEST_DIR")).join("../examples");
    let files = std::fs::read_dir(examples).expect("the examples are there");
    let names = files.filter_map(|file| file.ok()?.file_name().into_string().ok());
    let exercises = names.filter_map(|name| name.strip_suffix(".rs").map(str::to_string));
    let program = include_str!("../examples/program/exercises.rs");
    let is_of_the_course = |name: &String| program.contains(&format!("mod {name};"));
    let mut exercises: Vec<_> = exercises.filter(is_of_the_course).collect();
    exercises.sort();
    exercises
}
