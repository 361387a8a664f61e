//! The list that `cargo book exercise` prints.

use crate::course::{Course, Exercise};
use crate::project::Project;
use crate::script::Script;

/// Prints a line for each exercise, with its command, or with its page if it has no program.
pub(crate) fn exercises(project: &Project) -> Result<(), String> {
    let course = Course::read(project)?;
    let exercises = &course.exercises;
    for (Exercise { page, line, .. }, what) in &exercises.duplicates {
        eprintln!("warning: src/{page}:{line}: {what}");
    }
    println!("{:>2}  {:>7}  {:<50} {:<12} Command", "", "Chapter", "Exercise", "Kind");
    for exercise in &exercises.all {
        let Exercise { number, kind, title, page, .. } = exercise;
        let chapter = course.chapter_of(page).map(|it| it.number.to_string()).unwrap_or_default();
        let has_program = exercise.program(project).is_some()
            || Script::of_exercise(project, exercises, *number) != Ok(None);
        let command = if has_program {
            format!("cargo book exercise {number}")
        } else {
            format!("(no program; see src/{page})")
        };
        println!("{number:>2}  {chapter:>7}  {title:<50} {kind:<12} {command}");
    }
    Ok(())
}
