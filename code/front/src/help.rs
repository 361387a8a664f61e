//! The texts of `--help`. They are copies of the programs' own texts, so that reading them needs no
//! compilation. The test `help` of the package `tests` compares the two.

use std::ffi::OsString;

/// List of all commands, in the order in which readers need them.
const USAGE: &str = include_str!("../help/book.txt");

macro_rules! texts {
    ($($name:literal),* $(,)?) => {
        [$(($name, include_str!(concat!("../help/", $name, ".txt")))),*]
    };
}

/// Help texts of the commands that have one, and of all exercises.
const TEXTS: [(&str, &str); 30] = texts![
    "check",
    "cluster",
    "maelstrom",
    "replay",
    "run",
    "sweep",
    "new",
    "grade",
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

/// Returns the help text, if these arguments ask for one.
pub(crate) fn of(command: &str, arguments: &[OsString]) -> Option<&'static str> {
    let (command, arguments) = match (command, arguments.split_first()) {
        ("help" | "--help" | "-h", None) => return Some(USAGE),
        ("help", Some((about, rest))) => (about.to_string_lossy().into_owned(), rest),
        _ if arguments.iter().any(|it| it == "--help" || it == "-h") => {
            (command.to_owned(), arguments)
        }
        _ => return None,
    };
    let number = arguments.first().and_then(|number| number.to_string_lossy().parse::<u8>().ok());
    let name = match (command.as_str(), number) {
        // An owner's exercise has a program that answers for itself.
        ("exercise", Some(23..)) if arguments.len() > 1 => return None,
        ("exercise", Some(number)) => format!("exercise-{number:02}"),
        _ => command,
    };
    TEXTS.iter().find(|(known, _)| **known == name).map_or(Some(USAGE), |(_, text)| Some(text))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn asked(command: &str, arguments: &[&str]) -> Option<&'static str> {
        of(command, &arguments.iter().map(OsString::from).collect::<Vec<_>>())
    }

    #[test]
    fn every_command_says_what_it_does() {
        for command in crate::OTHERS.iter().chain(&crate::OF_THE_TOOL) {
            assert!(
                asked(command, &["--help"]).is_some_and(|text| text.lines().count() > 3),
                "{command}"
            );
        }
        assert_eq!(asked("check", &["--help"]), asked("help", &["check"]));
        assert!(asked("exercise", &["4", "--help"]).unwrap().starts_with("Exercise 4"));
        assert_eq!(asked("exercise", &["4"]), None);
    }
}
