//! `cargo book`: handles small commands itself, and compiles the programs of all others on first
//! use. Running an exercise therefore does not require compiling a web server.

pub mod compile;
#[allow(missing_docs, reason = "the fields are what they are called")]
pub mod course;
pub mod examples;
pub mod exercise;
mod help;
mod list;
pub mod programs;
pub mod project;
mod seed;

use std::ffi::OsString;
use std::process::ExitCode;

use project::Project;

/// Commands of the programs in `code/tools` that handle pages, tests and generated files.
pub const OF_THE_TOOL: [&str; 10] = [
    "serve",
    "build",
    "pdf",
    "cards",
    "test",
    "solution",
    "labs",
    "mutants",
    "bless",
    "preprocess",
];

/// Commands that this program handles itself, or that have a program of their own.
const OTHERS: [&str; 11] = [
    "exercise",
    "run",
    "check",
    "replay",
    "sweep",
    "cluster",
    "maelstrom",
    "new",
    "grade",
    "lab",
    "help",
];

/// Runs the command in the arguments, and prints an error if it fails.
pub fn main(arguments: Vec<OsString>) -> ExitCode {
    match run(arguments) {
        Ok(()) => ExitCode::SUCCESS,
        Err(what) => {
            eprintln!("error: {what}");
            ExitCode::FAILURE
        }
    }
}

fn run(mut arguments: Vec<OsString>) -> Result<(), String> {
    if arguments.is_empty() {
        arguments.push("help".into());
    }
    let command = arguments.remove(0).to_string_lossy().into_owned();
    if let Some(text) = help::of(&command, &arguments)? {
        print!("{text}");
        return Ok(());
    }
    match command.as_str() {
        "exercise" => exercise::exercise(&Project::find()?, &arguments),
        "run" => exercise::run_of_a_lecture(&Project::find()?, &arguments),
        tool if OF_THE_TOOL.contains(&tool) => programs::tool(tool, &arguments),
        program if OTHERS.contains(&program) => programs::run(program, &arguments),
        option if option.starts_with('-') => {
            Err(format!("invalid option '{option}'; try `cargo book help`"))
        }
        unknown => Err(not_a_command(unknown)),
    }
}

/// Returns the error message for an unknown command, with a similar one if there is any.
fn not_a_command(unknown: &str) -> String {
    let shared =
        |command: &&&str| command.chars().zip(unknown.chars()).take_while(|(a, b)| a == b).count();
    let known = OF_THE_TOOL.iter().filter(|command| **command != "preprocess").chain(&OTHERS);
    match known.max_by_key(shared).filter(|command| shared(command) > 0) {
        Some(near) => format!("there is no command `{unknown}`; did you mean `cargo book {near}`?"),
        None => format!("there is no command `{unknown}`; `cargo book help` lists them"),
    }
}
