//! The generated blocks that only README has, because they refer to files in `code/`.

use std::fmt::Write as _;
use std::path::Path;

use front::course::{ALGORITHMS, Course, EXERCISES_OF_THE_COURSE, Exercise, Section};
use front::project::Project;
use pages::steps::tables::{cell, link};

/// The output of `cargo book exercise 4`. A test compares this file with the program's.
const OUTPUT: &str = "code/tests/golden/ex04.txt";

/// Returns the text of the block with this name, if there is one.
pub(super) fn block(name: &str, project: &Project, course: &Course) -> Option<String> {
    match name {
        "programs" => Some(programs(project, course)),
        "count" => Some(format!(
            "The notebook has {} algorithms in pseudocode and tested Rust, and solves all {EXERCISES_OF_THE_COURSE} exercises.",
            ALGORITHMS.len()
        )),
        "output" => Some(excerpt(&super::file::read(project, OUTPUT).unwrap_or_default())),
        _ => None,
    }
}

/// Returns the index of the course's exercises, with their explanations and folders.
fn programs(project: &Project, course: &Course) -> String {
    let mut table = String::from(
        "| No. | Chapter | Topic | Explanation | Code |\n| --: | --: | --- | --- | --- |\n",
    );
    for exercise in course.exercises.all.iter().filter(|it| it.is_of_the_course()) {
        let Exercise { number, title, page, .. } = exercise;
        let chapter = course.chapters.iter().find(|it| it.pages().into_iter().any(|it| it == page));
        let chapter = chapter.map_or_default(|it| it.number.to_string());
        let section = format!("section {}", course.section_of(page).map_or("", Section::label));
        let explanation = link(&section, "src/", page, &format!("exercise-{number}"));
        let program = exercise.program(project);
        let code = program.as_deref().and_then(Path::parent).map_or_default(|folder| {
            let name = folder.file_name().unwrap_or_default().display();
            format!("[{name}]({})", project.name_of(folder))
        });
        let _ =
            writeln!(table, "| {number} | {chapter} | {} | {explanation} | {code} |", cell(title));
    }
    table
}

/// Returns the summary of the run and its guarantees, as a block of code.
fn excerpt(output: &str) -> String {
    let parts = output.split("\n\n").skip_while(|part| !part.starts_with("A to B"));
    format!("```text\n{}\n```", parts.take(2).collect::<Vec<_>>().join("\n\n"))
}

/// Returns a row of the index without its chapter and section, which depend on SUMMARY.md.
pub(super) fn facts(row: &str) -> Option<String> {
    let cells: Vec<_> = row.splitn(5, '|').collect();
    let [_, number, _, topic, links] = cells[..] else { return None };
    Some([number, topic, links.split_once("](")?.1].concat().split_whitespace().collect())
}

#[cfg(test)]
mod tests {
    use notes::fixture::Fixture;

    use super::*;
    use crate::tables::course_tables;

    #[test]
    fn readme_is_outdated_by_another_output_title_or_program_but_not_by_another_order() {
        let lesson = "src/ch02-models/2.4-fifo-links.md";
        let summary = format!("- [Models]()\n  - [Links]({})\n", &lesson[4..]);
        let compared = |readme: &str, change: (&str, &str)| {
            let fixture = Fixture::new(&[
                ("README.md", readme),
                ("src/SUMMARY.md", &summary),
                (lesson, "### Exercise 4: Order\n"),
                ("code/examples/ex04_link/main.rs", "fn main() {}"),
                (OUTPUT, "Title\n\nA to B  alfa\n\nholds\n\nConclusion\n"),
                change,
            ]);
            course_tables(fixture.project()).unwrap().remove(0)
        };
        let empty =
            ["output", "programs"].map(|it| format!("<!-- generated: {it} -->\n<!-- end -->\n"));
        let readme = compared(&empty.concat(), ("other", "")).wanted;
        assert!(readme.contains("```text\nA to B  alfa\n\nholds\n```"), "{readme}");
        for (change, problems) in [
            (("src/SUMMARY.md", &*format!("- [First]()\n{summary}")), 0),
            ((OUTPUT, "A to B  bravo\n\nholds\n"), 1),
            ((lesson, "### Exercise 4: FIFO\n"), 1),
            (("code/examples/ex04_fifo/main.rs", "fn main() {}"), 1),
        ] {
            assert_eq!(compared(&readme, change).outdated.len(), problems, "{change:?}");
        }
    }
}
