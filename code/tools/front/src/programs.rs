//! Commands with a program of their own, which is compiled on first use.

use std::ffi::OsString;
use std::process::{self, Command};

use crate::compile::{become_program, compile};
use crate::project::Project;

/// Exit status of `cargo book check` without a verdict. Status 1 would mean that the history
/// violates the guarantee.
const NOT_JUDGED: i32 = 3;

/// Returns the arguments of `cargo build` for the program of a command.
pub fn arguments_for(command: &str, arguments: &[OsString]) -> &'static [&'static str] {
    match command {
        // A cluster that is used by hand is not optimised, because compiling takes longer than
        // anything else. Measurements and load tests need optimised code.
        "cluster"
            if !arguments.iter().any(|argument| argument == "--speed" || argument == "--soak") =>
        {
            &["--profile", "quick", "-p", "net", "--bin", "cluster"]
        }
        // Optimised, because checks can be hard, replays are timed, and nodes have clients.
        "check" => &["--release", "-p", "check-history", "--features", "book", "--bin", "check"],
        "replay" => {
            &["--release", "-p", "check-history", "--features", "replay", "--bin", "replay"]
        }
        "cluster" => &["--release", "-p", "net", "--bin", "cluster"],
        "maelstrom" => &["--release", "-p", "net", "--bin", "maelstrom"],
        "sweep" => &[
            "--release",
            "-p",
            "exercises",
            "--bin",
            "sweep",
            "--no-default-features",
            "--features",
            "sweep",
        ],
        "lab" => &["--profile", "quick", "-p", "lab", "--bin", "show-lab"],
        // Both packages are selected, so that the crates that they share are compiled once.
        "new" => &["-p", "builder", "-p", "scaffold", "--bin", "scaffold"],
        _ => &["-p", "builder", "-p", "scaffold", "--bin", "builder"],
    }
}

/// Compiles the program of a command, and replaces this process by it.
pub(crate) fn run(command: &str, arguments: &[OsString]) -> Result<(), String> {
    let project = Project::find()?;
    let program = match compile(&project, arguments_for(command, arguments), &[]) {
        Ok(program) => program,
        Err(error) if command == "check" => {
            eprintln!("error: {error}");
            process::exit(NOT_JUDGED)
        }
        Err(error) => return Err(error),
    };
    let mut program = Command::new(program);
    if ["new", "grade", "detach"].contains(&command) {
        program.arg(command);
    }
    program.args(arguments);
    if command == "lab" {
        process::exit(crate::compile::print(program)?);
    }
    become_program(program)
}

/// The environment variable that tells a tool where the compiled preprocessor is. Its name is unlike those of the
/// settings, which are part of a remembered pass's key.
pub const PREPROCESSOR: &str = "BOOK_PREPROCESSOR";

/// The commands that build pages.
const BUILDING: [&str; 6] = ["serve", "solution", "build", "pdf", "doc", "test"];

/// Returns the arguments of `cargo build` for `program`, one of those that work on the pages.
///
/// All their packages are selected, so that the crates that they share get the same features and are compiled once.
/// Cargo still compiles only the crates that this program needs.
pub fn tool_arguments(program: &str) -> Vec<&str> {
    let packages = ["book", "checks", "maintenance", "page_numbers", "pages", "paper", "renderer"];
    let selection = packages.into_iter().flat_map(|package| ["-p", package]);
    selection.chain(["--bin", program]).collect()
}

/// Compiles the program `name`, one of those that work on the pages, and replaces this process by it.
pub(crate) fn tool(name: &str, command: &str, arguments: &[OsString]) -> Result<(), String> {
    let project = Project::find()?;
    let tool = compile(&project, &tool_arguments(name), &[])?;
    let mut program = Command::new(tool);
    if BUILDING.contains(&command) {
        // The preprocessor keeps its results under its own name, so with one program, all commands and mdBook share them.
        program.env(PREPROCESSOR, compile(&project, &tool_arguments("pages"), &[])?);
    }
    program.arg(command).args(arguments);
    become_program(program)
}

/// Compiles the preprocessor, and replaces this process by it. It runs from cargo's own file, not from a copy, because
/// `mdbook test` starts it again after it has ended.
pub(crate) fn preprocess(arguments: &[OsString]) -> Result<(), String> {
    let mut cargo = Project::find()?.cargo("build");
    let mut program = Command::new(shell::build(cargo.args(tool_arguments("pages")))?);
    program.args(arguments);
    become_program(program)
}

#[cfg(test)]
mod tests {
    use super::arguments_for;

    #[test]
    fn only_a_cluster_under_load_is_compiled_for_speed() {
        let release = |words: &[&str]| {
            let words: Vec<_> = words.iter().map(Into::into).collect();
            arguments_for("cluster", &words).contains(&"--release")
        };
        assert!(!release(&["raft"]));
        assert!(!release(&["raft", "--dir", "data"]));
        assert!(release(&["raft", "--speed"]));
        assert!(release(&["raft", "--soak", "5"]));
    }
}
