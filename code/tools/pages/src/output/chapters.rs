//! `mdbook test`, chapter by chapter.
//!
//! mdBook cannot pass the crates on to rustdoc, and it does not tell a preprocessor which chapters it will test. So each
//! chapter is replaced by one small test, which starts this program again with a *job*: to report on that page.
//!
//! The first job runs the snippets of its own page, which is all that `--chapter` needs. A second job shows that the
//! whole book is being tested. It runs the snippets of all remaining pages together, because rustdoc then compiles them
//! as one program, and leaves their results for the later jobs.

use std::collections::BTreeMap;
use std::path::Path;
use std::time::{SystemTime, UNIX_EPOCH};
use std::{env, fs, process, slice};

use anyhow::{Context as _, Result, anyhow};
use front::course::is_of_the_course;
use front::project::Project;
use notes::document::Document;
use notes::include::warn;
use notes::page::Page;
use notes::problem::Problem;
use serde_json::{Value, json};
use snippets::{editable, snippets_of};

use crate::steps::diagrams;
use crate::steps::runs;

/// The environment variable by which a chapter's test passes on its job.
const JOB: &str = "DISTSYS_TEST_JOB";

/// The messages about each page that has been tested, by its name.
type Results = BTreeMap<String, Vec<String>>;

/// Returns the text that mdBook tests in the place of each of the `pages`. `crates` are the compiler's arguments that
/// name the crates.
pub(crate) fn stand_ins(
    project: &Project,
    pages: &[Page],
    crates: &[String],
) -> Result<Vec<String>> {
    let program = env::current_exe().context("cannot find this program")?;
    // mdBook runs the tests in a temporary folder, which it deletes. No other run uses this name.
    let now = SystemTime::now().duration_since(UNIX_EPOCH).unwrap_or_default();
    let results = format!("results-{}-{}.json", process::id(), now.as_nanos());
    let stand_in = |(i, page): (usize, &Page)| {
        let whole = page.with_includes(project);
        if !is_of_the_course(&page.name) {
            warn(broken_includes(&whole));
        }
        if snippets_of(&whole).is_empty()
            && whole.directives("run").is_empty()
            && whole.directives(editable::DIRECTIVE).is_empty()
            && mistakes(&whole).is_empty()
        {
            return String::new();
        }
        let names: Vec<_> = pages[i..].iter().map(|page| &page.name).collect();
        let job = json!({ "pages": names, "crates": crates, "results": results });
        starter(&program, &project.code().join("tools/pages"), &job.to_string())
    };
    Ok(pages.iter().enumerate().map(stand_in).collect())
}

/// Returns a test that starts `program` as mdBook has started it, but with a job. `package` leads it to the notebook.
fn starter(program: &Path, package: &Path, job: &str) -> String {
    let arguments: Vec<_> = env::args().skip(1).collect();
    // In an older edition, rustdoc compiles one program for a test instead of two.
    format!(
        "```rust,edition2021\n\
         let arguments: &[&str] = &{arguments:?};\n\
         let status = std::process::Command::new({program:?})\n\
         .args(arguments).env({JOB:?}, {job:?}).env(\"CARGO_MANIFEST_DIR\", {package:?})\n\
         .status().expect(\"the notebook's preprocessor can be started\");\n\
         std::process::exit(status.code().unwrap_or(1));\n\
         ```\n"
    )
}

/// Does the job if a chapter's test has started this program. Otherwise returns `None`.
pub(crate) fn run_job(project: &Project) -> Option<Result<()>> {
    let job: Value = serde_json::from_str(&env::var(JOB).ok()?).ok()?;
    let list = |key: &str| serde_json::from_value::<Vec<String>>(job[key].clone()).ok();
    let results = env::current_dir().ok()?.join(job["results"].as_str()?);
    // Cargo looks for its configuration from the current folder upwards, and mdBook has chosen a temporary one.
    env::set_current_dir(project.root()).ok()?;
    Some(report(project, &list("pages")?, &list("crates")?, &results))
}

/// Prints the problems of the first of the `pages`, and fails if it has any.
fn report(project: &Project, pages: &[String], crates: &[String], file: &Path) -> Result<()> {
    let page = pages.first().context("a job needs a page")?;
    let earlier =
        fs::read(file).ok().and_then(|text| serde_json::from_slice::<Results>(&text).ok());
    let results = match earlier {
        None => tested(project, slice::from_ref(page), crates)?,
        Some(results) if results.contains_key(page) => results,
        Some(_) => tested(project, pages, crates)?,
    };
    // Without the file, each job runs its own page.
    let _ = fs::write(file, json!(results).to_string());
    match results[page].as_slice() {
        [] => Ok(()),
        messages => Err(anyhow!("{page} fails its test:\n{}", messages.join("\n"))),
    }
}

/// Runs the snippets of the pages with these names.
fn tested(project: &Project, names: &[String], crates: &[String]) -> Result<Results> {
    let read = |name: &String| Page::read(project, &project.root().join(name));
    let pages = names.iter().map(read).collect::<Result<Vec<_>, _>>()?;
    let mut failures = snippets::test(project, &pages, crates)?.problems;
    let whole = Vec::from_iter(pages.iter().map(|page| page.with_includes(project)));
    failures.extend(editable::test(project, &whole, crates, &|_, _| true)?.problems);
    let result = |(name, page): (&String, &Page)| {
        let mut mistakes = mistakes(&page.with_includes(project));
        mistakes.extend(runs::check(project, slice::from_ref(page)).1);
        let failures = failures.iter().filter(|failure| failure.file == page.name);
        (name.clone(), mistakes.iter().chain(failures).map(Problem::to_string).collect())
    };
    Ok(names.iter().zip(&pages).map(result).collect())
}

/// Returns the mistakes of a page that fail its test without any compiling.
fn mistakes(page: &Document) -> Vec<Problem> {
    let includes = if is_of_the_course(page.name()) { broken_includes(page) } else { &[] };
    [includes, &diagrams::check(page).1].concat()
}

fn broken_includes(page: &Document) -> &[Problem] {
    page.includes().map_or(&[], |it| &it.problems)
}
