//! The list that `cargo book exercise` prints.

use crate::course::{Chapter, Course, Exercise};

/// Prints a line for each of the course's exercises, with its command.
pub(crate) fn exercises(course: &Course) {
    for (Exercise { page, line, .. }, what) in &course.exercises.duplicates {
        eprintln!("warning: src/{page}:{line}: {what}");
    }
    print_line(["", "Chapter", "Exercise", "Kind", "Command"]);
    for exercise in course.exercises.all.iter().filter(|exercise| exercise.is_of_the_course()) {
        let Exercise { number, kind, title, page, .. } = exercise;
        let command = format!("cargo book exercise {number}");
        print_row(Some(*number), course.chapter_of(page), [title, kind, &command]);
    }
}

/// Prints the line of one exercise.
pub fn print_row(
    number: Option<u32>,
    chapter: Option<&Chapter>,
    [title, kind, command]: [&str; 3],
) {
    let [number, chapter] = [number, chapter.map(|chapter| chapter.number)]
        .map(|number| number.map_or_default(|number| number.to_string()));
    print_line([&number, &chapter, title, kind, command]);
}

fn print_line([number, chapter, title, kind, command]: [&str; 5]) {
    println!("{number:>2}  {chapter:>7}  {title:<50} {kind:<12} {command}");
}
