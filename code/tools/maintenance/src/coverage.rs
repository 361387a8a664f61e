//! Checks that each algorithm and run of the course is on its page and has its tests.

use anyhow::{Error, Result};
use front::course::{ALGORITHMS, Course, Exercise, RUNS, is_lesson, is_of_the_course, lessons_of};
use front::project::Project;
use notes::document::Origin;
use notes::include::{Expanded, is_include};
use notes::page::Page;
use notes::problem::Problem;
use pages::index::glossary;
use snippets::editable::editors;

use checks::CheckResult;

/// Looks for each algorithm's code and tests, each run's picture, each exercise's solution, and Rust that is never compiled.
pub(crate) fn check(project: &Project, pages: &[Page]) -> Result<CheckResult> {
    let course = Course::read(project).map_err(Error::msg)?;
    let mut problems = glossary::problems(&course, pages);
    problems.extend(pages.iter().filter(|it| is_of_the_course(&it.name)).flat_map(untested_rust));
    for algorithm in ALGORITHMS.iter() {
        let file = |file: &&str| format!("code/src/algorithms/{file}");
        let shown = algorithm.code.iter().map(file).collect::<Vec<_>>();
        let tests = format!("code/tests/{}", algorithm.tests());
        let mut missing =
            not_included(algorithm.page().as_slice(), algorithm.name, &shown, pages, project);
        if !project.root().join(&tests).is_file() {
            let what = format!("holds the tests of {}, but is missing", algorithm.name);
            missing.push(Problem::new(&tests, what));
        }
        problems.extend(missing);
    }
    for lesson in pages.iter().filter(|it| is_lesson(it.below_src())) {
        problems.extend(not_editable(lesson, project));
    }
    for run in RUNS {
        let of_section = lessons_of(run.section);
        for id in run.ids {
            let picture = format!("code/tests/golden/{id}.html");
            problems.extend(not_included(&of_section, id, &[picture], pages, project));
        }
    }
    for exercise in course.exercises.all.iter().filter(|it| it.is_of_the_course()) {
        problems.extend(solution(exercise, pages));
    }
    Ok(CheckResult::Checked(problems))
}

/// Returns the listings of a lesson that show a function, although no editor on the page has their file.
fn not_editable(lesson: &Page, project: &Project) -> Vec<Problem> {
    let page = lesson.with_includes(project);
    let editors = editors(&page).into_iter().filter_map(|it| it.editor.ok());
    let programs = editors.filter_map(|it| it.program(project, false, &|_| ()).ok());
    let editable: Vec<_> = programs.flat_map(|it| it.files).map(|it| it.path).collect();
    let mut problems = Vec::new();
    for fence in page.fences().iter().filter(|it| it.is_listing()) {
        let Origin { file, line_of_page, .. } = page.origin(page.line(fence.lines().start).start);
        // The folders below the examples have only the code that supports them.
        let is_example = file.strip_prefix("code/examples/").is_some_and(|it| !it.contains('/'));
        let is_algorithm = is_example || file.starts_with("code/src/algorithms/");
        let has_function =
            fence.code.lines().any(|line| line.contains("fn ") && !line.ends_with(';'));
        if is_algorithm && has_function && !editable.iter().any(|it| it == file) {
            let what = format!("has no *Edit and run* for {file}: see code/harnesses/README.md");
            problems.push(Problem::at(&lesson.name, line_of_page, what));
        }
    }
    problems
}

/// The page at that path below `src/`.
fn page_at<'a>(path: &str, pages: &'a [Page]) -> Option<&'a Page> {
    let name = format!("src/{path}");
    pages.iter().find(|page| page.name == name)
}

/// Returns the Rust on a page that is neither compiled nor part of a file that is.
fn untested_rust(page: &Page) -> Vec<Problem> {
    let ignored =
        page.document().fences().into_iter().filter(|f| f.says("rust") && f.says("ignore"));
    let untested = ignored.filter(|fence| !fence.code.lines().all(is_include));
    let what = "this Rust is never compiled: include it from code/, or drop `ignore`";
    untested.map(|fence| Problem::at(&page.name, fence.line, what)).collect()
}

/// Whether one of the pages at `paths` includes one of these files, whatever is meant by them.
fn not_included(
    paths: &[&str],
    what: &str,
    files: &[String],
    pages: &[Page],
    project: &Project,
) -> Vec<Problem> {
    let found: Vec<&Page> = paths.iter().filter_map(|path| page_at(path, pages)).collect();
    let Some(page) = found.first() else {
        return vec![Problem::new(
            "src/SUMMARY.md",
            format!("does not list the lesson with {what}"),
        )];
    };
    let mut included = found.iter().flat_map(|page| Expanded::of(project, page).included);
    if included.any(|file| files.contains(&file)) {
        return Vec::new();
    }
    vec![Problem::new(
        &page.name,
        format!("shows nothing of {what}: include {}", files.join(" or ")),
    )]
}

/// An exercise has its heading, the command that runs it, a hint and a solution.
fn solution(Exercise { number, page, line, .. }: &Exercise, pages: &[Page]) -> Vec<Problem> {
    let Some(page) = page_at(page, pages) else { return Vec::new() };
    let after: String = page.text.split_inclusive('\n').skip(*line).collect();
    let block = after.split("\n### Exercise").next().unwrap_or_default();
    let command = format!("cargo book exercise {number}");
    let parts = [&*command, "<details class=\"hint\">", "<details class=\"solution\">"];
    let missing = parts.iter().filter(|part| !block.contains(**part));
    missing
        .map(|part| Problem::new(&page.name, format!("exercise {number} lacks `{part}`")))
        .collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use notes::fixture::Fixture;

    const PATH: &str = "ch09-more/9.9-page.md";

    fn page(text: &str) -> Fixture {
        Fixture::new(&[(&format!("src/{PATH}"), text)])
    }

    #[test]
    fn ignored_rust_is_refused_unless_it_is_included() {
        let text = "```rust,ignore\n{{#include a.rs:b}}\n```\n\n```rust,ignore\nlet x;\n```\n";
        let problems = untested_rust(&page(text).pages()[0]);
        assert_eq!(problems.iter().map(|problem| problem.line).collect::<Vec<_>>(), [Some(5)]);
    }

    #[test]
    fn a_printed_function_needs_an_editor_of_its_file() {
        let missing = |editor: &str| {
            let text = format!(
                "```rust,ignore\n{{{{#include ../../code/examples/a.rs}}}}\n```\n\n{editor}\n"
            );
            let fixture = Fixture::new(&[
                (&format!("src/{PATH}"), &text),
                ("code/examples/a.rs", "fn main() {}\n"),
            ]);
            not_editable(&fixture.pages()[0], fixture.project()).len()
        };
        assert_eq!(["", "{{#edit ../../code/examples/a.rs}}"].map(missing), [1, 0]);
    }

    #[test]
    fn a_picture_must_be_included_and_not_only_mentioned() {
        let missing = |paths: &[&str], text: &str| {
            let file = "code/tests/golden/R9.9.html";
            let fixture = Fixture::new(&[(&format!("src/{PATH}"), text), (file, "<figure>")]);
            not_included(paths, "R9.9", &[file.to_owned()], &fixture.pages(), fixture.project())
                .len()
        };
        let include = "{{#include ../../code/tests/golden/R9.9.html}}";
        assert_eq!(missing(&[PATH], include), 0);
        assert_eq!(missing(&["other.md", PATH], include), 0);
        assert_eq!(missing(&["other.md"], include), 1);
        assert_eq!(missing(&[PATH], "See [the run](../../code/tests/golden/R9.9.html)."), 1);
    }

    #[test]
    fn an_exercise_has_a_command_a_hint_and_a_solution() {
        let whole = "# A\n\n### Exercise 4: A\n\ncargo book exercise 4\n<details class=\"hint\">\n\
                     <details class=\"solution\">\n### Exercise 5: B\n";
        let fixture = page(whole);
        let exercises = Course::read(fixture.project()).unwrap().exercises.all;
        let lacks = |exercise| solution(exercise, &fixture.pages()).len();
        assert_eq!(exercises.iter().map(lacks).collect::<Vec<_>>(), [0, 3]);
    }
}
