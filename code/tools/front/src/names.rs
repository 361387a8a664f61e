//! The names that commands and pages take, read without compiling anything, so that a mistyped one is reported at once.

use std::ffi::OsString;
use std::fs;

use strsim::levenshtein;

use crate::course::RUNS;
use crate::project::{Project, list_files};
use crate::{examples, exercise};

/// The scenarios of the course, one a line. `cargo book bless` writes the file.
const SCENARIOS: &str = include_str!("../help/scenarios.txt");

/// The names of one kind of thing.
pub struct Names {
    kind: &'static str,
    /// The names, sorted.
    pub known: Vec<String>,
    /// A text with further names that may be right. The compiled program decides about these.
    further: String,
}

impl Names {
    fn new(kind: &'static str, known: impl IntoIterator<Item = impl Into<String>>) -> Self {
        let mut known: Vec<_> = known.into_iter().map(Into::into).collect();
        known.sort();
        Names { kind, known, further: String::new() }
    }

    /// Fails if there is no such name. The message has a similar name, or else all of them.
    pub fn check(&self, typed: &str) -> Result<(), String> {
        let Names { kind, known, further } = self;
        if known.iter().any(|name| name == typed) || further.contains(&format!("{typed:?}")) {
            return Ok(());
        }
        let lowercase = typed.to_lowercase();
        let distances =
            known.iter().map(|name| (levenshtein(&name.to_lowercase(), &lowercase), name));
        let advice = match distances.min().filter(|(edits, _)| *edits <= typed.len().div_ceil(3)) {
            Some((_, name)) => format!("; did you mean {name:?}?"),
            None => format!("; there are {}", known.join(", ")),
        };
        Err(format!("there is no {kind} {typed:?}{advice}"))
    }
}

/// Returns the message and the exit status for a command whose arguments name something that does not exist. The status
/// is the one with which the command's own program would end.
pub(crate) fn mistake_in(command: &str, arguments: &[OsString]) -> Option<(String, i32)> {
    let project = Project::find().ok()?;
    let typed = match command {
        "exercise" if is_of_the_course(arguments.first()?) => exercise::variant_in(arguments)?,
        "exercise" => return None,
        _ => arguments.first()?.clone(),
    };
    let typed = typed.to_str().filter(|it| !it.is_empty() && !it.starts_with('-'))?;
    let ids = || RUNS.iter().flat_map(|run| run.ids).copied();
    let (names, status) = match command {
        "test" | "bless" => (topics(&project), 1),
        "new" if typed.parse::<u32>().is_ok() => return None,
        "new" | "solution" => (templates(&project), 1),
        "run" if !ids().any(|id| id.eq_ignore_ascii_case(typed)) => (Names::new("run", ids()), 2),
        "exercise" if typed != "list" => (mutants(&project), 2),
        "sweep" => (scenarios(&project), 3),
        "cluster" => (listed_in("algorithm", include_str!("../help/cluster.txt")), 1),
        "maelstrom" if !["all", "g-counter", "help"].contains(&typed) => {
            (listed_in("workload", include_str!("../help/maelstrom.txt")), 1)
        }
        _ => return None,
    };
    names.check(typed).err().map(|mistake| (mistake, status))
}

/// Returns whether this is the number of one of the course's exercises. An owner's exercise has options of its own.
fn is_of_the_course(number: &OsString) -> bool {
    let number = number.to_str().and_then(|number| number.parse().ok());
    number.is_some_and(|number| (1..=crate::course::EXERCISES_OF_THE_COURSE).contains(&number))
}

/// Returns the topics: the folders of `code/src/algorithms`. Each has a test target of the same name.
pub fn topics(project: &Project) -> Names {
    let entries = fs::read_dir(project.code().join("src/algorithms")).into_iter().flatten();
    let folders = entries.flatten().filter(|entry| entry.path().is_dir());
    Names::new("topic", folders.filter_map(|folder| folder.file_name().into_string().ok()))
}

/// Returns the names that `{{#run}}` takes.
pub fn runs(project: &Project) -> Names {
    let Names { known, further, .. } = scenarios(project);
    let examples = examples::all(project).into_iter().map(|(name, _)| name);
    Names { further, ..Names::new("example or scenario", examples.chain(known)) }
}

/// Returns the scenarios. One that an owner has added is not in the list yet, but its name is in the sources.
pub fn scenarios(project: &Project) -> Names {
    Names {
        further: sources(project, "src/scenarios"),
        ..Names::new("scenario", SCENARIOS.lines())
    }
}

fn mutants(project: &Project) -> Names {
    let further = sources(project, "zoo/src/mutants");
    let name =
        |line: &str| Some(line.trim().strip_prefix('"')?.split_once("\" breaks ")?.0.to_owned());
    let names = Names::new("mutant", further.lines().filter_map(name));
    Names { further, ..names }
}

fn templates(project: &Project) -> Names {
    let entries = fs::read_dir(project.code().join("grader/templates/about")).into_iter().flatten();
    let files = entries.flatten().filter_map(|file| file.file_name().into_string().ok());
    Names::new("template", files.filter_map(|file| file.strip_suffix(".md").map(str::to_owned)))
}

/// Returns the first words of the indented lines in a help text, apart from options.
fn listed_in(kind: &'static str, help: &str) -> Names {
    let words = help.lines().filter_map(|line| line.strip_prefix("  ")?.split(' ').next());
    Names::new(kind, words.filter(|word| word.starts_with(char::is_alphabetic)))
}

/// Returns the text of all files in a folder below `code/`.
fn sources(project: &Project, folder: &str) -> String {
    let mut files = Vec::new();
    list_files(&project.code().join(folder), &mut files);
    files.iter().filter_map(|(path, ..)| shell::read_text(path).ok()).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_mistyped_name_gets_a_similar_one_or_else_all() {
        let names = Names::new("topic", ["raft", "link", "fifo-link"]);
        assert_eq!(names.check("raft"), Ok(()));
        for (typed, meant) in [("Raft", "raft"), ("rfat", "raft"), ("fifo_lnk", "fifo-link")] {
            let message = format!("there is no topic {typed:?}; did you mean {meant:?}?");
            assert_eq!(names.check(typed), Err(message));
        }
        assert!(names.check("paxos").unwrap_err().ends_with("; there are fifo-link, link, raft"));
    }

    #[test]
    fn a_name_that_only_the_sources_have_is_left_to_the_program() {
        let further = "Scenario::new(\"paxos\", \"Single-decree Paxos\")".to_owned();
        let names = Names { further, ..Names::new("scenario", ["raft"]) };
        assert!(names.check("paxos").is_ok() && names.check("Paxos").is_err());
    }
}
