//! The words of a `{{#run}}`: what to run, with which arguments and input.

use std::path::{Path, PathBuf};

use front::project::Project;
use front::{examples, names};
use notes::document::{Directive, Document};

use super::program::{MANIFEST, Program, is_python, is_source};
use super::{folder_of, joined, package, python};

/// The word before the file that a program reads as its input.
const INPUT: &str = "<";
/// The word before a path that asks for its tests.
const TESTS: &str = "--tests ";
/// The other words with which a shell redirects or joins commands.
const OF_A_SHELL: [&str; 7] = ["<<", "<<<", ">", ">>", "|", "&&", "2>&1"];

/// What a `{{#run}}` asks for.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Run {
    /// The program and its arguments.
    pub target: Target,
    /// The whole path of the file that the program gets as its standard input.
    pub input: Option<PathBuf>,
    /// What is done with the program.
    pub task: Task,
}

/// The purpose of a [`Run`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Task {
    /// The program runs, and the page shows its output.
    Run,
    /// The tests of its package or of its file run.
    Test,
    /// It is a project of `cargo book new`, and is graded.
    Grade,
}

impl Task {
    /// Returns the task that a program's path alone asks for. Starting a library or a mere list of tests would do nothing.
    fn of(program: &Program) -> Self {
        let has_only_tests = match program {
            Program::Python(file) => {
                python::is_named_as_tests(file)
                    && shell::read_text(file).is_ok_and(|text| {
                        let source = python::Source::of(&text);
                        source.is_suite(file, false) && !source.has_guard
                    })
            }
            Program::Cargo { package, main } => {
                (main.ends_with(MANIFEST) || main.ends_with("src/lib.rs"))
                    && package::is_library(package)
            }
        };
        if program.is_graded() {
            Self::Grade
        } else if has_only_tests {
            Self::Test
        } else {
            Self::Run
        }
    }
}

/// The program of a [`Run`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Target {
    /// A program that is named by its path, with its arguments.
    Program(Program, Vec<String>),
    /// The name of a Cargo example or of a scenario, and its options.
    Named(String),
}

impl Run {
    /// Reads a directive of a page. The error says what to write.
    pub(crate) fn of(
        project: &Project,
        page: &Document,
        directive: &Directive,
    ) -> Result<Self, String> {
        Self::read(project, page.origin(directive.bytes.start).file, directive.words.as_ref()?)
    }

    /// Reads the words of a directive in the `file` with this path from the root.
    pub(crate) fn read(project: &Project, file: &str, words: &str) -> Result<Self, String> {
        let page = project.root().join(file);
        let folder = folder_of(&page);
        if let Some(path) = words.strip_prefix(TESTS) {
            let path = path.trim().trim_matches(['"', '\'']);
            let program = program(project, folder, &format!("./{path}"))?;
            let program = program.ok_or("name a package or a file of Python")?;
            return Ok(if program.is_graded() { program.into() } else { Self::of_tests(program) });
        }
        let (words, input) = without_input(words);
        let input = input.map(|path| joined(folder, &path));
        if let Some(missing) = input.as_ref().filter(|file| !file.is_file()) {
            return Err(no_such_file(project, missing));
        }
        let (path, arguments) = path_and_arguments(words, |path| joined(folder, path).is_file()).ok_or(
            "name an example or a scenario, as in {{#run fifo-link --seed 3}}, or a file such as main.py",
        )?;
        let target = match program(project, folder, &path)? {
            Some(program) => Target::Program(program, arguments_in(arguments)?),
            None => Target::Named(words.into()),
        };
        Ok(match target {
            Target::Program(program, arguments) if arguments.is_empty() && input.is_none() => {
                program.into()
            }
            target => Self { target, input, task: Task::Run },
        })
    }

    /// Returns the run of the tests in a file of Python, or in the whole package of a program.
    pub(super) fn of_tests(program: Program) -> Self {
        let program = match &program {
            Program::Cargo { package, .. } => {
                Program::at(&package.join(MANIFEST)).unwrap_or(program)
            }
            Program::Python(_) => program,
        };
        Self { target: Target::Program(program, Vec::new()), input: None, task: Task::Test }
    }

    /// Returns the program, if it is named by its path.
    pub fn program(&self) -> Option<&Program> {
        match &self.target {
            Target::Program(program, _) => Some(program),
            Target::Named(_) => None,
        }
    }
}

impl From<Program> for Run {
    fn from(program: Program) -> Self {
        match Task::of(&program) {
            Task::Test => Self::of_tests(program),
            task => Self { target: Target::Program(program, Vec::new()), input: None, task },
        }
    }
}

/// Returns the program to which a path leads from a folder, or `None` if it is no path but a name.
fn program(project: &Project, folder: &Path, path: &str) -> Result<Option<Program>, String> {
    let whole = joined(folder, path);
    let is_path = path.contains(['/', '\\']) || [".", ".."].contains(&path) || is_python(&whole);
    let found = Program::at(&whole).or_else(|| Program::in_folder(&whole));
    // An example or a scenario keeps its name, even if a folder or a file has it too.
    if !is_path && (found.is_none() && !whole.exists() || is_named(project, path)) {
        return Ok(None);
    }
    let name = project.name_of(&whole);
    match found {
        Some(program) => Ok(Some(program)),
        None if whole.is_dir() => {
            Err(format!("{name} has neither a main.py nor a Cargo.toml: name the file to run"))
        }
        None if whole.is_file() => Err(format!(
            "{name} is neither Python nor a part of a Cargo package: for Rust, type `cargo init` in its folder"
        )),
        None => Err(no_such_file(project, &whole)),
    }
}

fn is_named(project: &Project, name: &str) -> bool {
    let is_scenario = names::scenarios().known.iter().any(|known| known == name);
    is_scenario || examples::named_in(project, name).is_some()
}

fn no_such_file(project: &Project, file: &Path) -> String {
    format!("there is no file {}: the path is relative to the page", project.name_of(file))
}

/// Separates a final `< FILE` from the words before it.
fn without_input(words: &str) -> (&str, Option<String>) {
    for (at, _) in words.rmatch_indices(INPUT) {
        let (before, after) = (&words[..at], &words[at + INPUT.len()..]);
        let is_a_word = before.ends_with([' ', '\t']) && after.starts_with([' ', '\t']);
        // In quotes, the sign leaves one of them open.
        if is_a_word && split(&before.replace('\\', "/")).is_some() {
            return (before.trim_end(), Some(after.trim().trim_matches(['"', '\'']).into()));
        }
    }
    (words, None)
}

fn arguments_in(words: &str) -> Result<Vec<String>, String> {
    // Taken for an argument, such a sign would give a wrong output without any message.
    if let Some(sign) = words.split_whitespace().find(|word| OF_A_SHELL.contains(word))
        && !words.contains(['"', '\''])
    {
        return Err(format!(
            "no shell runs this line, so `{sign}` does not work: let the program open the file, or put the sign in quotes"
        ));
    }
    split(words).ok_or_else(|| "a quotation mark is not closed".into())
}

/// Separates the first word, or quoted path, from the rest. As in an include, a path that `exists` may have spaces.
fn path_and_arguments(words: &str, exists: impl Fn(&str) -> bool) -> Option<(String, &str)> {
    if let Some(quote) = words.chars().next().filter(|first| ['"', '\''].contains(first)) {
        let (path, arguments) = words[1..].split_once(quote)?;
        return Some((path.to_owned(), arguments));
    }
    let spaces = words.match_indices(char::is_whitespace).map(|(at, _)| at);
    let ends: Vec<_> = spaces.chain([words.len()]).collect();
    let of_a_file =
        ends.iter().find(|&&end| is_source(words[..end].as_ref()) && exists(&words[..end]));
    let (path, arguments) = words.split_at(*of_a_file.unwrap_or(&ends[0]));
    (!path.is_empty()).then(|| (path.to_owned(), arguments))
}

/// Splits arguments at blanks as a POSIX shell does, with its quotes and backslashes, but expands nothing. Returns `None`
/// if a quote is not closed. Unlike in the crate `shlex`, a `#` begins no comment.
pub fn split(text: &str) -> Option<Vec<String>> {
    let mut words = Vec::new();
    let mut word: Option<String> = None;
    let mut quote = None;
    let mut rest = text.chars().peekable();
    while let Some(sign) = rest.next() {
        match (quote, sign) {
            (None, ' ' | '\t') => words.extend(word.take()),
            (None, '"' | '\'') => {
                quote = Some(sign);
                word.get_or_insert_default();
            }
            (Some(open), _) if open == sign => quote = None,
            (None, '\\') => word.get_or_insert_default().push(rest.next()?),
            (Some('"'), '\\') => {
                let escaped = rest.next_if(|next| ['"', '\\', '$', '`'].contains(next));
                word.get_or_insert_default().push(escaped.unwrap_or(sign));
            }
            _ => word.get_or_insert_default().push(sign),
        }
    }
    words.extend(word);
    quote.is_none().then_some(words)
}
