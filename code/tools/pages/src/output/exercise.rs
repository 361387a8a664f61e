//! `cargo book exercise` for an owner's exercises. `front` handles the course's, for which nothing else must be compiled.

use std::ffi::OsString;
use std::fs::File;
use std::process;

use anyhow::{Context as _, Error, Result, bail};
use front::compile::print;
use front::course::{Course, EXERCISES_OF_THE_COURSE};
use front::exercise::{example, no_such, with_seed};
use front::list::print_row;
use front::project::{Project, clean};

use crate::index::exercises::{Exercises, OwnExercise, Program, Run, Target, Unrun, split};
use crate::index::outline::Outline;
use crate::index::public::{Names, Publication};
use crate::steps::runs::own;

/// Lists the owner's exercises, or runs the one that the first argument names.
pub fn run(project: &Project, arguments: &[OsString]) -> Result<()> {
    shell::end_when_output_closes();
    let outline = Outline::kept(project, true)?;
    let list = outline.own_exercises();
    let Some((name, options)) = arguments.split_first() else {
        let rows = list.iter().flat_map(|exercise| exercise.rows(project));
        rows.for_each(|row| print_line(&outline.course, &row));
        return Ok(());
    };
    let Run { target, input, task } =
        find(project, &outline.course, list, &name.to_string_lossy())?;
    let mut command = match target {
        Target::Program(program, arguments) => {
            let name = project.name_of(program.path());
            let mut command = own::command(project, &program, task).context(name)?;
            // Only the course's programs are known to take a teacher's seed.
            command
                .args(if options.is_empty() { arguments } else { Vec::new() })
                .args(with_seed(options, None));
            command
        }
        Target::Named(words) => {
            // The options on a page may be those of a picture, such as `--caption`.
            let words = split(&words).unwrap_or_default();
            example(project, words.first().map_or("", String::as_str), options)
                .map_err(Error::msg)?
        }
    };
    if let Some(file) = input.filter(|_| options.is_empty()) {
        command.stdin(File::open(&file).with_context(|| project.name_of(&file))?);
    }
    process::exit(print(command).map_err(Error::msg)?)
}

/// Returns the command that runs an exercise.
pub(crate) fn command_for(exercise: &OwnExercise) -> String {
    let name = shlex::try_quote(&exercise.name).map_or_else(|_| exercise.name.clone(), Into::into);
    format!("cargo book exercise {name}")
}

fn print_line(course: &Course, exercise: &OwnExercise) {
    let OwnExercise { number, title, kind, page, runs, .. } = exercise;
    let command = if runs.is_empty() {
        format!("(no program; see src/{page})")
    } else {
        command_for(exercise)
    };
    // An answer belongs to the chapter of its question.
    let question =
        number.and_then(|it| course.exercises.find(it)).filter(|it| it.is_of_the_course());
    let chapter = course.chapter_of(question.map_or(page, |question| &question.page));
    print_row(*number, chapter, [title, kind, &command]);
}

/// Returns the run of the exercise or the program with this name.
fn find(project: &Project, course: &Course, list: &[OwnExercise], typed: &str) -> Result<Run> {
    let path = clean(typed.replace('\\', "/").as_ref());
    let name = crate::paths::with_slashes(path.strip_prefix("src").unwrap_or(&path));
    let name = name.parse::<u32>().map_or(name, |number| number.to_string());
    let rows = list.iter().map(|exercise| exercise.rows(project)).filter(|rows| rows.len() > 1);
    if let Some(row) = rows.flatten().find(|row| row.name == name) {
        return only_run(project, &row);
    }
    let mut found: Vec<_> =
        list.iter().filter(|exercise| exercise.names().contains(&name)).collect();
    // Of two logs with one number, the one with the heading is meant.
    let first = name.parse().ok().and_then(|number| course.exercises.find(number));
    if let Some(first) = first.filter(|first| first.number > EXERCISES_OF_THE_COURSE) {
        found.retain(|exercise| exercise.page == first.page);
    }
    match found[..] {
        [exercise] => {
            let run = only_run(project, exercise)?;
            let rows = exercise.rows(project);
            for other in rows.iter().filter(|row| !row.runs.contains(&run)) {
                eprintln!("note: `{}` runs another program of this exercise", command_for(other));
            }
            Ok(run)
        }
        [] if !project.src().join(&name).exists() => bail!(no_such(typed, &course.exercises)),
        [] => Run::read(project, "src/SUMMARY.md", &format!("\"./{name}\"")).map_err(Error::msg),
        _ => {
            let commands: Vec<_> = found.into_iter().map(command_for).collect();
            bail!("several exercises are called {name}: type {}", commands.join(", or "))
        }
    }
}

/// Returns the first run on an exercise's page, or else its only program, or else the one for which its folder stands.
fn only_run(project: &Project, exercise: &OwnExercise) -> Result<Run> {
    let OwnExercise { name, page, runs, on_page, .. } = exercise;
    let is_main = |run: &&Run| run.program().is_some_and(Program::stands_for_folder);
    let path = |run: &Run| match &run.target {
        Target::Program(program, _) => project.name_of(program.path()),
        Target::Named(words) => words.clone(),
    };
    match (&runs[..], runs.iter().find(is_main)) {
        ([], _) => bail!(
            "exercise {name} (src/{page}) has no program; to give it one, put a file of Python or a Cargo package beside its page"
        ),
        ([first, ..], _) if *on_page > 0 || runs.len() == 1 => Ok(first.clone()),
        (_, Some(main)) => Ok(main.clone()),
        _ => {
            let paths: Vec<_> = runs.iter().map(path).collect();
            bail!("exercise {name} has several programs, so name one of them: {}", paths.join(", "))
        }
    }
}

/// Returns the lines that name these programs, each with the directive that would run it.
pub fn unrun_lines(unrun: &[Unrun]) -> Vec<String> {
    let heading = "No page runs these programs, so no test covers them. To run one, add its line to the page:";
    let lines = unrun.iter().map(|Unrun { page, line, .. }| format!("  src/{page}: {line}"));
    (!unrun.is_empty()).then(|| heading.to_owned()).into_iter().chain(lines).collect()
}

/// Returns the note of a test on the programs that it does not cover. A page that cannot be read fails a test of its own.
pub fn unrun_notes(project: &Project) -> Vec<String> {
    let lines = || {
        let own = Publication::own_pages(project, &mut Names::new(project.root()))?;
        let outline = Outline::read(&own, true)?;
        anyhow::Ok(unrun_lines(&Exercises::of(&outline).unrun()))
    };
    let mut lines = lines().unwrap_or_default();
    lines.iter_mut().take(1).for_each(|heading| heading.insert_str(0, "note: "));
    lines
}
