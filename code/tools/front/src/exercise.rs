//! `cargo book exercise` and `cargo book run`: list exercises and runs, or compile and show one.

use std::ffi::OsString;
use std::path::PathBuf;
use std::process::{self, Command};

use crate::compile::{compile, print};
use crate::course::{Course, EXERCISES_OF_THE_COURSE, Exercise, Exercises, RUNS, is_of_the_course};
use crate::examples;
use crate::list;
use crate::owner;
use crate::programs;
use crate::project::Project;
use crate::seed::seed;

/// Exit status with which the program of an exercise asks for features that were not compiled.
const NEEDS_MORE: i32 = 99;

/// Environment variable that names the only mutant to compile.
const ONLY: &str = "DISTSYS_ONLY_MUTANT";

/// Lists all exercises, or runs the one that the first argument names. The preprocessor knows the owner's.
pub(crate) fn exercise(project: &Project, arguments: &[OsString]) -> Result<(), String> {
    let course = Course::read(project)?;
    let exercises = &course.exercises;
    let has_own = exercises.all.iter().any(|exercise| !exercise.is_of_the_course())
        || course.pages.iter().any(|page| !is_of_the_course(&format!("src/{page}")));
    let of_owner = || programs::tool("pages", "exercise", arguments);
    let Some((name, options)) = arguments.split_first() else {
        list::exercises(&course);
        return if has_own { of_owner() } else { Ok(()) };
    };
    let name = name.to_string_lossy();
    match name.parse().ok().and_then(|number| exercises.find(number)) {
        Some(Exercise { number: number @ 1..=EXERCISES_OF_THE_COURSE, .. }) => {
            for Exercise { page, .. } in
                exercises.answers.iter().filter(|own| own.number == *number)
            {
                eprintln!(
                    "note: this is the course's exercise {number}. `cargo book exercise` lists the command for yours, in src/{page}."
                );
            }
            of_the_course(project, *number, &with_seed(options, seed(project)?.as_deref()))
        }
        _ if has_own || project.root().join(&*name).is_file() => of_owner(),
        _ => Err(no_such(&name, exercises)),
    }
}

/// Returns the message for a name that no exercise has.
pub fn no_such(name: &str, exercises: &Exercises) -> String {
    let last = exercises.all.last().map_or(0, |last| last.number);
    match name.parse::<u32>() {
        Ok(number) => format!(
            "there is no exercise {number}: no page in SUMMARY.md has the heading `### Exercise {number}`"
        ),
        Err(_) => format!(
            "an exercise has a number from 1 to {last}, or the path that `cargo book exercise` lists, not \"{name}\""
        ),
    }
}

/// Compiles an owner's example, and returns its command with these options and the teacher's seed.
pub fn example(project: &Project, name: &str, options: &[OsString]) -> Result<Command, String> {
    let (name, _) =
        examples::named_in(project, name).ok_or(format!("there is no example {name}"))?;
    let mut program = Command::new(compile(project, &["--example", &name], &[])?);
    program.args(with_seed(options, seed(project)?.as_deref()));
    Ok(program)
}

/// Runs one of the course's exercises. Unlike `cargo run --example`, this compiles only the exercise's own topic.
fn of_the_course(project: &Project, number: u32, options: &[OsString]) -> Result<(), String> {
    let own = format!("ex{number:02}");
    let variant = variant_in(options);
    // Try without the mutants first, since most calls need none. Compile all topics only as a last
    // resort, for a run of another topic.
    for features in [own.clone(), format!("{own},zoo"), "all".to_owned()] {
        if variant.is_some() && features == own {
            continue;
        }
        let only = variant.clone().filter(|_| features != "all").map(|name| (ONLY, name));
        let program = match features.as_str() {
            "all" => compile_quickly(project, "exercises", "all", &[])?,
            some => {
                compile_quickly(project, "exercise", &format!("single,{some}"), only.as_slice())?
            }
        };
        let mut program = Command::new(program);
        program.arg(number.to_string()).args(options);
        let status = print(program)?;
        if status != NEEDS_MORE {
            process::exit(status);
        }
    }
    Err(format!("exercise {number} needs a broken variant that is not compiled into it"))
}

/// Compiles a program of the package `exercises` with only these features and no optimisation, and returns its path.
fn compile_quickly(
    project: &Project,
    program: &str,
    features: &str,
    variables: &[(&str, OsString)],
) -> Result<PathBuf, String> {
    let quickly = ["--profile", "quick", "-p", "exercises", "--no-default-features"];
    let more = if owner::modules_in_library(project).is_empty() { "" } else { ",distsys/all" };
    let features = &format!("{features}{more}");
    compile(
        project,
        &[&quickly[..], &["--bin", program, "--features", features]].concat(),
        variables,
    )
}

/// Returns the mutant that the options name.
pub(crate) fn variant_in(options: &[OsString]) -> Option<OsString> {
    let position =
        options.iter().position(|option| option.to_string_lossy().starts_with("--zoo"))?;
    let option = options[position].to_string_lossy();
    match option.split_once('=') {
        Some((_, name)) => Some(name.into()),
        None => Some(options.get(position + 1).cloned().unwrap_or_default()),
    }
}

/// Lists all runs of the lectures, or shows the one that the arguments name.
pub(crate) fn run_of_a_lecture(project: &Project, arguments: &[OsString]) -> Result<(), String> {
    if arguments.is_empty() {
        for run in RUNS {
            for id in run.ids {
                println!("{id:<6} {:>5}  {:<56} cargo book run {id}", run.section, run.title);
            }
        }
        return Ok(());
    }
    let mut program = Command::new(compile_quickly(project, "run", "lectures", &[])?);
    program.args(arguments);
    process::exit(print(program)?)
}

/// Returns the options, with the teacher's seed if they contain none. Drops a leading `--`, which
/// cargo itself requires.
pub fn with_seed(options: &[OsString], seed: Option<&str>) -> Vec<OsString> {
    let names_seed = |option: &OsString| option.to_string_lossy().starts_with("--seed");
    let options = options.strip_prefix(&[OsString::from("--")]).unwrap_or(options);
    let mut options = options.to_vec();
    if let Some(seed) = seed.filter(|_| !options.iter().any(names_seed)) {
        options.extend(["--seed".into(), seed.into()]);
    }
    options
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_caller_s_seed_goes_before_the_teacher_s() {
        assert_eq!(with_seed(&[], Some("3")), ["--seed", "3"]);
        assert_eq!(with_seed(&["--seed=5".into()], Some("3")), ["--seed=5"]);
        assert_eq!(with_seed(&["--".into(), "--loss".into()], None), ["--loss"]);
        assert!(with_seed(&[], None).is_empty());
    }

    #[test]
    fn only_the_broken_variant_that_was_asked_for_is_compiled() {
        let asked = |options: &[&str]| {
            let options: Vec<_> = options.iter().map(OsString::from).collect();
            variant_in(&options).map(|name| name.into_string().unwrap())
        };
        assert_eq!(asked(&["--seed", "3", "--zoo", "x"]).as_deref(), Some("x"));
        assert_eq!(asked(&["--zoo=x"]).as_deref(), Some("x"));
        assert_eq!(asked(&["--seed", "3"]), None);
    }
}
