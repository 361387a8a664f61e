//! `cargo book`: handles small commands itself, and compiles the programs of all others on first
//! use. Running an exercise therefore does not require compiling a web server.

pub mod compile;
#[allow(missing_docs, reason = "the fields are what they are called")]
pub mod course;
pub mod examples;
pub mod exercise;
mod help;
pub mod list;
pub mod names;
pub mod owner;
pub mod programs;
pub mod project;
// Only this file, because every command would wait for a dependency on `templates`.
#[path = "../../../grader/templates/src/python.rs"]
pub mod python;
mod seed;

use std::ffi::OsString;
use std::process::ExitCode;

use project::Project;

/// Where the code of a command is.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Handler {
    /// In this package.
    Front,
    /// In this program, one of those that work on the pages.
    Tool(&'static str),
    /// In a program that is compiled by itself.
    Program,
}

/// All commands. `help/book.txt` lists them for readers, and `help/NAME.txt` describes each.
const COMMANDS: [(&str, Handler); 25] = [
    ("serve", Handler::Tool("book")),
    ("import", Handler::Tool("book")),
    ("private", Handler::Tool("pages")),
    ("build", Handler::Tool("paper")),
    ("pdf", Handler::Tool("paper")),
    ("doc", Handler::Tool("paper")),
    ("cards", Handler::Tool("paper")),
    ("test", Handler::Tool("checks")),
    ("solution", Handler::Tool("book")),
    ("labs", Handler::Tool("maintenance")),
    ("mutants", Handler::Tool("maintenance")),
    ("bless", Handler::Tool("checks")),
    ("preprocess", Handler::Front),
    ("exercise", Handler::Front),
    ("run", Handler::Front),
    ("check", Handler::Program),
    ("replay", Handler::Program),
    ("sweep", Handler::Program),
    ("cluster", Handler::Program),
    ("maelstrom", Handler::Program),
    ("new", Handler::Program),
    ("grade", Handler::Program),
    ("detach", Handler::Program),
    ("lab", Handler::Program),
    ("help", Handler::Front),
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
    if let Some((mistake, status)) = names::mistake_in(&command, &arguments) {
        eprintln!("error: {mistake}");
        std::process::exit(status);
    }
    let handler = COMMANDS.iter().find(|(name, _)| *name == command).map(|(_, handler)| *handler);
    match (command.as_str(), handler) {
        ("exercise", _) => exercise::exercise(&Project::find()?, &arguments),
        ("run", _) => exercise::run_of_a_lecture(&Project::find()?, &arguments),
        ("preprocess", _) => programs::preprocess(&arguments),
        (command, Some(Handler::Tool(program))) => {
            help::check_options(command, &arguments)?;
            let is_for_maintainers = is_for_maintainers(command, &arguments);
            let program = if is_for_maintainers { "maintenance" } else { program };
            programs::tool(program, command, &arguments)
        }
        (command, Some(Handler::Program)) => programs::run(command, &arguments),
        (option, _) if option.starts_with('-') => {
            Err(format!("invalid option '{option}'; try `cargo book help`"))
        }
        (unknown, _) => Err(not_a_command(unknown)),
    }
}

/// Returns whether a command that owners use too is meant in one of its forms for maintainers.
fn is_for_maintainers(command: &str, arguments: &[OsString]) -> bool {
    let has = |option: &str| arguments.iter().any(|argument| argument == option);
    let has_option = arguments.iter().any(|argument| argument.to_string_lossy().starts_with("--"));
    match command {
        "test" => has_option && !has("--solutions"),
        "bless" => !has("--own"),
        _ => false,
    }
}

/// Returns the error message for an unknown command, with a similar one if there is any.
fn not_a_command(unknown: &str) -> String {
    let shared =
        |command: &&str| command.chars().zip(unknown.chars()).take_while(|(a, b)| a == b).count();
    let known = COMMANDS.iter().map(|(name, _)| *name).filter(|name| *name != "preprocess");
    match known.max_by_key(shared).filter(|command| shared(command) > 0) {
        Some(near) => format!("there is no command `{unknown}`; did you mean `cargo book {near}`?"),
        None => format!("there is no command `{unknown}`; `cargo book help` lists them"),
    }
}
