//! The texts of `--help`, which need no compilation. Where a program has a text of its own, this is a copy, and a test
//! of that program compares the two.

use std::ffi::OsString;
use std::sync::LazyLock;

use crate::course::EXERCISES_OF_THE_COURSE;
use crate::python::python_names;

/// The commands of readers and owners, in the order in which they need them.
const USAGE: &str = include_str!("../help/book.txt");

/// The commands of the course's maintainers.
const MAINTAINING: &str = include_str!("../help/maintaining.txt");

/// Help text of `cargo book new`, with the names of the projects for Python.
static NEW: LazyLock<String> = LazyLock::new(|| {
    let lines: Vec<_> = python_names().chunks(4).map(|names| names.join(", ")).collect();
    include_str!("../help/new.txt").replace("{python}", &lines.join(",\n               "))
});

macro_rules! texts {
    ($($name:literal),* $(,)?) => {
        [$(($name, include_str!(concat!("../help/", $name, ".txt")))),*]
    };
}

/// Help texts of the other commands and of the exercises.
const TEXTS: [(&str, &str); 45] = texts![
    "serve",
    "import",
    "private",
    "build",
    "pdf",
    "doc",
    "cards",
    "test",
    "solution",
    "labs",
    "mutants",
    "bless",
    "preprocess",
    "exercise",
    "lab",
    "check",
    "cluster",
    "maelstrom",
    "replay",
    "run",
    "sweep",
    "grade",
    "detach",
    "exercise-01",
    "exercise-02",
    "exercise-03",
    "exercise-04",
    "exercise-05",
    "exercise-06",
    "exercise-07",
    "exercise-08",
    "exercise-09",
    "exercise-10",
    "exercise-11",
    "exercise-12",
    "exercise-13",
    "exercise-14",
    "exercise-15",
    "exercise-16",
    "exercise-17",
    "exercise-18",
    "exercise-19",
    "exercise-20",
    "exercise-21",
    "exercise-22",
];

/// Returns the help text, if these arguments ask for one. Fails if they ask about a command that does not exist.
pub(crate) fn of(command: &str, arguments: &[OsString]) -> Result<Option<&'static str>, String> {
    let is_flag = |it: &OsString| it == "--help" || it == "-h";
    let (command, arguments) = match (command, arguments.split_first()) {
        ("help" | "--help" | "-h", None) => return Ok(Some(USAGE)),
        ("help" | "--help" | "-h", Some((about, rest))) => (about.to_string_lossy(), rest),
        _ if arguments.iter().any(is_flag) => (command.into(), arguments),
        _ => return Ok(None),
    };
    let number = arguments.first().and_then(|number| number.to_string_lossy().parse::<u32>().ok());
    let name = match (&*command, number) {
        ("help" | "--help" | "-h", _) => return Ok(Some(USAGE)),
        ("maintaining", _) => return Ok(Some(MAINTAINING)),
        ("new", _) => return Ok(Some(&NEW)),
        ("exercise", Some(number @ 1..=EXERCISES_OF_THE_COURSE)) => format!("exercise-{number:02}"),
        // An owner's exercise has a program that answers for itself.
        ("exercise", _) if arguments.iter().skip(1).any(is_flag) => return Ok(None),
        _ => command.into_owned(),
    };
    let text = TEXTS.iter().find(|(known, _)| **known == name).map(|(_, text)| *text);
    text.map(Some).ok_or_else(|| crate::not_a_command(&name))
}

/// Fails if an argument is an option that the command's text does not mention.
pub(crate) fn check_options(command: &str, arguments: &[OsString]) -> Result<(), String> {
    let text = of("help", &[command.into()])?.unwrap_or_default();
    let is_known = |option: &str| text.split_whitespace().any(|word| word == option);
    let words = arguments.iter().filter_map(|it| it.to_str()?.split('=').next());
    match words.take_while(|it| *it != "--").find(|it| it.starts_with("--") && !is_known(it)) {
        Some(option) => Err(format!("invalid option '{option}'; try `cargo book help`")),
        None => Ok(()),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{COMMANDS, Handler};
    use std::collections::{BTreeMap, BTreeSet};

    fn asked(command: &str, arguments: &[&str]) -> Result<Option<&'static str>, String> {
        of(command, &arguments.iter().map(OsString::from).collect::<Vec<_>>())
    }

    fn text(command: &str) -> &'static str {
        asked(command, &["--help"]).unwrap().unwrap()
    }

    fn tools() -> impl Iterator<Item = &'static str> {
        let tools = COMMANDS.into_iter().filter(|(_, handler)| matches!(handler, Handler::Tool(_)));
        tools.map(|(name, _)| name)
    }

    fn options(text: &str) -> BTreeSet<&str> {
        let words = text.split(|c: char| !c.is_alphabetic() && c != '-');
        words.filter(|word| word.starts_with("--") && *word != "--help").collect()
    }

    #[test]
    fn the_list_of_commands_agrees_with_their_own_texts() {
        let (list, _examples) = USAGE.split_once("\nExamples:").unwrap();
        let mut listed: BTreeMap<&str, BTreeSet<&str>> = BTreeMap::new();
        // A line that is indented further continues a description.
        for line in list
            .lines()
            .chain(MAINTAINING.lines())
            .filter(|line| line.starts_with("  ") && !line.starts_with("   "))
        {
            let command = line.split_whitespace().next().unwrap();
            listed.entry(command).or_default().extend(options(line));
        }
        let commands = COMMANDS.iter().map(|(name, _)| *name).filter(|name| *name != "preprocess");
        assert_eq!(listed.keys().copied().collect::<BTreeSet<_>>(), commands.collect());
        for (command, listed) in listed {
            let described = options(text(command));
            // The other commands have more options than a line can hold.
            if tools().any(|tool| tool == command) {
                assert_eq!(listed, described, "{command}");
            }
            assert!(listed.is_subset(&described), "{command}");
        }
    }

    #[test]
    fn every_command_has_a_text_of_its_own() {
        for command in COMMANDS.iter().map(|(name, _)| name).filter(|it| **it != "help") {
            let usage = text(command).lines().find(|line| line.starts_with("Usage: ")).unwrap();
            assert_eq!(usage.split_whitespace().nth(3), Some(*command), "{usage}");
            assert_eq!(asked("help", &[command]), Ok(Some(text(command))));
            assert!(
                *command == "preprocess"
                    || [USAGE, MAINTAINING].concat().contains(&format!("\n  {command} "))
            );
        }
        assert!(asked("exercise", &["4", "--help"]).unwrap().unwrap().starts_with("Exercise 4"));
        assert!(python_names().iter().all(|name| text("new").contains(name)));
        assert_eq!(asked("exercise", &["4"]), Ok(None));
        assert_eq!(asked("exercise", &["23", "--help"]), Ok(None));
    }

    #[test]
    fn there_is_no_help_on_a_command_that_does_not_exist() {
        for answer in [asked("serf", &["--help"]), asked("help", &["serf"])] {
            assert!(answer.unwrap_err().contains("did you mean `cargo book serve`?"));
        }
    }

    #[test]
    fn the_texts_list_exactly_the_options_that_the_tool_takes() {
        let after = |text: &'static str, start: &'static str| {
            let word = |rest: &'static str| rest.split(|c: char| !c.is_alphabetic()).next();
            text.split(start).skip(1).filter_map(word).filter(|it| !["", "help"].contains(it))
        };
        let sources = [
            include_str!("../../book/src/main.rs"),
            include_str!("../../paper/src/main.rs"),
            include_str!("../../checks/src/main.rs"),
            include_str!("../../maintenance/src/main.rs"),
            include_str!("../../maintenance/src/bless.rs"),
        ];
        let taken = sources.into_iter().flat_map(|source| after(source, "Arg::Long(\""));
        let listed = tools().flat_map(|command| after(text(command), "  --"));
        assert_eq!(listed.collect::<BTreeSet<_>>(), taken.collect::<BTreeSet<_>>());
    }
}
