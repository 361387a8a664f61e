//! Tells the owner what will happen after an import: what a build runs, what no page runs, and what fails a test.
//!
//! Nothing is run here, because the owner has not yet seen the list of programs.

use std::collections::BTreeSet;
use std::path::Path;

use anyhow::Result;
use front::project::Project;
use notes::page::Page;
use notes::problem::Problem;
use pages::index::exercises::{Exercises, Placed, Program, Suites, Task};
use pages::index::outline::Outline;
use pages::index::public::held_back::HeldBack;
use pages::index::public::{Names, Publication};
use pages::output::exercise::unrun_lines;
use pages::output::{chapters, exercise_index};
use pages::steps::runs;
use pages::steps::runs::interpreter::{Origin, Python};
use snippets::{Snippet, snippets_of};

use site::{book_toml, links};

pub(super) const WILL_RUN: &str = "The next build or test runs these programs with your rights, so read them first if they are not yours:";
pub(super) const WILL_FAIL: &str =
    "warning: these fail `cargo book test`, so GitHub publishes nothing until they are fixed:";

/// The crates that the snippets of every notebook can use.
const CRATES: [&str; 6] = ["distsys", "my_code", "notebook", "rand", "serde", "serde_json"];

/// Returns the lines for the folder `src/name`, and writes the table of the owner's exercises.
pub(super) fn lines(project: &Project, name: &str, record: &HeldBack) -> Vec<String> {
    let mut lines = Vec::new();
    // The import itself is complete, and its remaining lines say what has become public.
    for part in [of_programs(project, name, record), of_index(project)] {
        lines.extend(part.unwrap_or_else(|error| vec![format!("warning: {error:#}")]));
    }
    lines
}

fn of_index(project: &Project) -> Result<Vec<String>> {
    let line = format!(
        "{} lists your exercises for GitHub, and `cargo book exercise` runs them.",
        exercise_index::FILE
    );
    Ok(Vec::from_iter(exercise_index::write(project)?.then_some(line)))
}

fn of_programs(project: &Project, name: &str, record: &HeldBack) -> Result<Vec<String>> {
    let is_inside = |page: &str| Path::new(page).starts_with(name);
    let public = Publication::own_pages(project, &mut Names::new(project.root()))?;
    let outline = Outline::read(&public, true)?;
    let exercises = Exercises::of(&outline);
    let due: Vec<_> = exercises.runs.iter().filter(|placed| is_inside(&placed.page)).collect();
    let mut unrun = exercises.unrun();
    unrun.retain(|program| is_inside(&program.page));

    let mut failures = of_pages(project, &is_inside)?;
    let mut packages = BTreeSet::new();
    failures.extend(due.iter().flat_map(|placed| of_run(&exercises, placed, &mut packages)));
    failures.sort_by_key(|problem| (problem.file.clone(), problem.line));

    let mut will_run: Vec<_> = due.iter().map(|placed| placed.place.to_string()).collect();
    let suites = Suites::of(&public)?;
    for (page, program) in suites.programs().filter(|(page, _)| is_inside(page)) {
        will_run.push(format!("src/{page}: the tests of {}", project.name_of(program.path())));
    }
    let held_back = record
        .pages
        .iter()
        .filter(|page| is_inside(page) && project.src().join(page).exists())
        .cloned()
        .collect();
    let preview = public.with_pages(held_back);
    let with_held_back = Outline::read(&preview, true)?;
    for Placed { page, place, .. } in Exercises::of(&with_held_back).runs {
        let is_held_back = is_inside(&page) && record.pages.contains(&page);
        will_run.extend(is_held_back.then(|| format!("{place} (only under `cargo book serve`)")));
    }
    let mut lines =
        [listed(WILL_RUN, &will_run), unrun_lines(&unrun), listed(WILL_FAIL, &failures)].concat();
    let unportable = exercises.unportable().into_iter().filter(|(page, _)| is_inside(page));
    lines.extend(unportable.map(|(_, advice)| format!("warning: {advice}.")));
    if !packages.is_empty() {
        lines.push(format!(
            "warning: GitHub's Python lacks {}: add a step with `pip install` to both jobs of .github/workflows/pages.yml.",
            Vec::from_iter(packages).join(", ")
        ));
    }
    Ok(lines)
}

fn listed(heading: &str, items: &[impl ToString]) -> Vec<String> {
    let lines = items.iter().map(|item| format!("  {}", item.to_string()));
    (!items.is_empty()).then(|| heading.to_owned()).into_iter().chain(lines).collect()
}

/// Returns the failures of the listed pages that are inside the folder.
fn of_pages(project: &Project, is_inside: &dyn Fn(&str) -> bool) -> Result<Vec<Problem>> {
    let readable = project.without_pages(unreadable(project)?);
    let all = Page::all(&readable)?;
    let (_, mut problems) = links::check(project, &all)?;
    problems.retain(|problem| problem.file.strip_prefix("src/").is_some_and(is_inside));
    let mut snippets = Vec::new();
    for page in all.iter().filter(|page| is_inside(page.below_src())) {
        let whole = page.with_includes(project);
        problems.extend(chapters::mistakes(project, page, &whole));
        problems.extend(runs::mistyped(project, &whole));
        snippets.extend(snippets_of(&page.shown(project)));
    }
    problems.extend(uncompilable(project, snippets)?);
    Ok(problems)
}

/// Returns the listed pages that are gone or are no text. The import warns of these by itself.
fn unreadable(project: &Project) -> Result<BTreeSet<String>> {
    let listed = front::course::listed_pages(project).map_err(anyhow::Error::msg)?;
    Ok(listed
        .into_iter()
        .filter(|page| Page::read(project, &project.src().join(page)).is_err())
        .collect())
}

/// Compiles the blocks of Rust without running them. Those that need a crate are left out, because compiling the notebook's
/// library would take minutes.
fn uncompilable(project: &Project, mut snippets: Vec<Snippet>) -> Result<Vec<Problem>> {
    let has_option =
        |snippet: &Snippet, option: &str| snippet.info.split([',', ' ']).any(|word| word == option);
    snippets.retain(|snippet| {
        let mut words = snippet.code.split(|sign: char| !sign.is_alphanumeric() && sign != '_');
        let is_tested = !snippet.info.is_empty()
            && !has_option(snippet, "ignore")
            && !has_option(snippet, "compile_fail");
        is_tested && !words.any(|word| CRATES.contains(&word))
    });
    if snippets.is_empty() {
        return Ok(Vec::new());
    }
    let edition = book_toml::edition(project).unwrap_or_default();
    let snippets: Vec<_> =
        snippets.into_iter().map(|snippet| snippet.in_edition(edition.as_deref())).collect();
    let mut problems = snippets::compile(project, &snippets)?;
    for problem in &mut problems {
        let error = problem.what.lines().map(str::trim).find(|line| line.starts_with("error"));
        problem.what = format!(
            "this Rust does not compile ({}): mark it as `rust,continue` if it needs the block before it, or as \
             `rust,ignore` if it is only a fragment, as `--mark-fragments` does for all",
            error.unwrap_or("error")
        );
    }
    Ok(problems)
}

/// Returns why a run is certain to fail, and adds the Python `packages` that only this computer is known to have.
fn of_run(
    exercises: &Exercises<'_>,
    placed: &Placed,
    packages: &mut BTreeSet<String>,
) -> Vec<Problem> {
    if placed.run.task == Task::Grade {
        return Vec::new();
    }
    let needs = exercises.needs(&placed.run);
    let mut reasons = Vec::new();
    if needs.reads_input && placed.run.input.is_none() && placed.run.task == Task::Run {
        reasons.push(
            "if this program asks for input, it gets none: end the directive with `< FILE`".into(),
        );
    }
    if matches!(placed.run.program(), Some(Program::Python(_))) {
        match Python::find() {
            Err(missing) => reasons.push(missing),
            Ok(python) => {
                for module in needs.modules {
                    match python.origin_of(&module) {
                        Origin::StandardLibrary => {}
                        Origin::Package => drop(packages.insert(module)),
                        Origin::Missing => reasons.push(format!(
                            "Python cannot find the module `{module}` from this program's folder"
                        )),
                    }
                }
            }
        }
    }
    reasons.into_iter().map(|what| Problem { what, ..placed.place.clone() }).collect()
}
