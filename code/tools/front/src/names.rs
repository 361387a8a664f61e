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
}

impl Names {
    fn new(kind: &'static str, known: impl IntoIterator<Item = impl Into<String>>) -> Self {
        let mut known: Vec<_> = known.into_iter().map(Into::into).collect();
        known.sort();
        known.dedup();
        Names { kind, known }
    }

    /// Fails if there is no such name. The message has a similar name, or else all of them.
    pub fn check(&self, typed: &str) -> Result<(), String> {
        let Names { kind, known } = self;
        if known.iter().any(|name| name == typed) {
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
        "sweep" => (scenarios(), 3),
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
    let examples = examples::all(project).into_iter().map(|(name, _)| name);
    Names::new("example or scenario", examples.chain(scenarios().known))
}

/// Returns the scenarios. A new one is in the catalogue before it is in the generated list.
pub fn scenarios() -> Names {
    let placed = catalogue::places().map(|place| place.scenario);
    Names::new("scenario", SCENARIOS.lines().chain(placed))
}

/// Returns the mutants. Their tables are too large for a package that every command waits for.
fn mutants(project: &Project) -> Names {
    let mut files = Vec::new();
    list_files(&project.code().join("zoo/src/mutants"), &mut files);
    let tables: String =
        files.iter().filter_map(|(path, ..)| shell::read_text(path).ok()).collect();
    let heads = tables.lines().filter_map(|line| line.split_once("\" breaks "));
    Names::new("mutant", heads.filter_map(|(name, _)| name.trim().strip_prefix('"')))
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
}
