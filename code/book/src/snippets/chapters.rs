//! `mdbook test`, chapter by chapter.
//!
//! mdBook cannot pass the crates on to rustdoc, and it does not tell a preprocessor which chapters it will test. So each
//! chapter is replaced by one small test, which starts this program again to run the snippets of that page.

use std::path::Path;
use std::{env, slice};

use serde_json::{Value, json};

use super::snippets_of;
use crate::course::is_of_the_course;
use crate::diagrams;
use crate::include::{Expanded, warn};
use crate::page::Page;
use crate::problem::Problem;
use crate::project::Project;

/// The environment variable by which a chapter's test names its page and the crates.
const JOB: &str = "DISTSYS_TEST_PAGE";

/// Returns the text that mdBook tests in the place of `page`. `crates` are the compiler's arguments that name the crates.
pub(crate) fn stand_in(
    project: &Project,
    page: &Page,
    crates: &[String],
) -> Result<String, String> {
    let expanded = Expanded::of(project, page);
    if !is_of_the_course(&page.name) {
        warn(&expanded.problems);
    }
    let has_snippets = !snippets_of(&page.name, &expanded).is_empty();
    if !has_snippets && mistakes(project, page, expanded).is_empty() {
        return Ok(String::new());
    }
    let program = env::current_exe().map_err(|error| format!("where is this program? {error}"))?;
    let arguments: Vec<_> = env::args().skip(1).collect();
    let job = json!({ "page": page.path.to_string_lossy(), "crates": crates }).to_string();
    let package = project.code().join("book");
    // In an older edition, rustdoc compiles one program for a test instead of two.
    Ok(format!(
        "```rust,edition2021\n\
         let arguments: &[&str] = &{arguments:?};\n\
         let status = std::process::Command::new({program:?})\n\
         .args(arguments).env({JOB:?}, {job:?}).env(\"CARGO_MANIFEST_DIR\", {package:?})\n\
         .status().expect(\"the notebook's preprocessor can be started\");\n\
         std::process::exit(status.code().unwrap_or(1));\n\
         ```\n"
    ))
}

/// Runs the snippets of a page if a chapter's test has started this program. Otherwise returns `None`.
pub(crate) fn run_job(project: &Project) -> Option<Result<(), String>> {
    let job: Value = serde_json::from_str(&env::var(JOB).ok()?).ok()?;
    let crates: Vec<String> = serde_json::from_value(job["crates"].clone()).ok()?;
    Some(run_page(project, Path::new(job["page"].as_str()?), &crates))
}

/// Returns the mistakes of a page that fail its test without any compiling.
fn mistakes(project: &Project, page: &Page, expanded: Expanded) -> Vec<Problem> {
    let mut mistakes = if is_of_the_course(&page.name) { expanded.problems } else { Vec::new() };
    mistakes.extend(diagrams::check(project, slice::from_ref(page)).1);
    mistakes
}

fn run_page(project: &Project, path: &Path, crates: &[String]) -> Result<(), String> {
    let page = Page::read(project, path)?;
    let mut problems = mistakes(project, &page, Expanded::of(project, &page));
    let outcome = super::test(project, [&page], crates)?;
    problems.extend(outcome.problems);
    for problem in &problems {
        eprintln!("{problem}");
    }
    match problems.len() {
        0 => Ok(()),
        failed => Err(format!("{}: {} passed, {failed} failed", page.name, outcome.passed)),
    }
}
