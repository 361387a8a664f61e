//! The Cargo examples in `code/examples` and in the owner's crate: the course's exercises, and an owner's algorithms.

use std::fs;
use std::path::PathBuf;

use crate::owner;
use crate::project::Project;

/// The program that holds the course's exercises, each as a module.
const EXERCISES: &str = include_str!("../../../examples/program/exercises.rs");

/// The test program that holds the course's other examples, each as a module.
const DESIGNS: &str = include_str!("../../../tests/designs.rs");

/// Returns the name and the main file of each example, sorted by name. As for cargo, an example is
/// a file `NAME.rs` or a folder `NAME` with a `main.rs`. In the folder of one of the course's exercises, it is
/// `command.rs`, as Cargo.toml says.
pub fn all(project: &Project) -> Vec<(String, PathBuf)> {
    let folders = [project.code(), project.root().join(owner::FOLDER)];
    let entries =
        folders.iter().flat_map(|it| fs::read_dir(it.join("examples"))).flatten().flatten();
    let example = |entry: fs::DirEntry| {
        let name = entry.file_name().into_string().ok().filter(|name| !name.starts_with('.'))?;
        let (name, file) = match name.strip_suffix(".rs") {
            Some(stem) => (stem.to_owned(), entry.path()),
            None if is_of_the_course(&name) => (name, entry.path().join("command.rs")),
            None => (name, entry.path().join("main.rs")),
        };
        file.is_file().then_some((name, file))
    };
    let mut examples: Vec<_> = entries.filter_map(example).collect();
    examples.sort();
    examples
}

/// Returns the name and the main file of the example with which some words begin: with or without `.rs`, and with hyphens or
/// underscores.
pub fn named_in(project: &Project, words: &str) -> Option<(String, PathBuf)> {
    let name = words.split_whitespace().next()?;
    let name = name.strip_suffix(".rs").unwrap_or(name);
    let all = all(project);
    let is_alike = |example: &String| example.replace('-', "_") == name.replace('-', "_");
    let alike = || all.iter().find(|(example, _)| is_alike(example));
    all.iter().find(|(example, _)| example == name).or_else(alike).cloned()
}

/// Fails if two examples have this name, because Cargo would write both programs to one file.
pub fn check_unique(project: &Project, name: &str) -> Result<(), String> {
    let files = all(project).into_iter().filter(|(other, _)| other == name);
    match &files.map(|(_, file)| project.name_of(&file)).collect::<Vec<_>>()[..] {
        [first, second, ..] => Err(format!("{second} has the same name as {first}: rename it")),
        _ => Ok(()),
    }
}

/// Returns whether the example is one of the course's exercises.
pub fn is_of_the_course(name: &str) -> bool {
    EXERCISES.contains(&format!(" mod {name};"))
}

/// Returns the names of the examples that an owner has added to `code/examples`.
pub fn own(project: &Project) -> Vec<String> {
    let folder = project.code().join("examples");
    all(project)
        .into_iter()
        .filter_map(|(name, file)| file.starts_with(&folder).then_some(name))
        .filter(|name| !is_of_the_course(name) && !DESIGNS.contains(&format!(" mod {name};")))
        .collect()
}

/// Returns the number of the exercise that an example is named after: 23 for `ex23_ring` or `ex23`.
pub fn exercise_of(name: &str) -> Option<u32> {
    name.strip_prefix("ex")?.split(['_', '-']).next()?.parse().ok()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_example_is_named_after_its_exercise() {
        let names = ["ex04_fifo_link", "ex23", "ex230-ring", "exchange", "ex2pc", "ring"];
        assert_eq!(names.map(exercise_of), [Some(4), Some(23), Some(230), None, None, None]);
    }

    #[test]
    fn the_course_has_22_of_the_examples() {
        let project = Project::find().unwrap();
        assert_eq!(all(&project).iter().filter(|(name, _)| is_of_the_course(name)).count(), 22);
        assert!(!own(&project).iter().any(|name| name == "ex04_fifo_link" || name == "p1_recalls"));
        assert!(is_of_the_course("ex04_fifo_link") && !is_of_the_course("ex04_mine"));
    }
}
