//! Compiles and runs the snippets of pages with rustdoc, as `mdbook test` does in a stock book, but with the crates that
//! snippets may use. A failure names the page and the line.

mod blocks;
mod harness;
#[cfg(test)]
mod tests;

use std::collections::BTreeMap;
use std::fmt::Write as _;
use std::fs;
use std::path::Path;
use std::process::{self, Command};

use anyhow::{Context as _, Result, bail};
pub use blocks::{Snippet, snippets_of};
use front::owner;
use front::project::Project;
pub use harness::left_to_their_crates;
use notes::page::Page;
use notes::problem::Problem;

use crate::bundle::tokens::tokens_of_piece;
use crate::deadline::{Ended, tests_in_time, too_long};
use crate::externs::{Dependency, Externs};
use crate::passes::Passes;

/// The file that rustdoc gets. It is Markdown, as in a stock book: in a crate, some blocks would be read differently.
const FILE: &str = "snippets.md";

/// Most code on the web is written for an older `rand`, and the compiler does not say which version it has.
const NEWER_RAND: &str = "\n    The notebook has rand 0.10: `thread_rng()` is `rand::rng()`, `gen_range` is `random_range`, and such methods need `use rand::RngExt`.";

/// Number of snippets that passed, and the problems of the others.
#[derive(Debug, Default)]
pub struct Outcome {
    /// The number of snippets and of their tests that passed.
    pub passed: usize,
    /// The number of those that were not run, because they have passed before.
    pub remembered: usize,
    /// The snippets that failed.
    pub problems: Vec<Problem>,
    /// The tests that could not be run.
    pub skipped: Vec<Problem>,
}

impl Outcome {
    /// Adds the results of further tests.
    pub fn add(&mut self, other: Self) {
        self.passed += other.passed;
        self.remembered += other.remembered;
        self.problems.extend(other.problems);
        self.skipped.extend(other.skipped);
    }
}

/// Runs the snippets of all `pages` in one run of rustdoc, which merges most of them into one program. `crates` are
/// the compiler's arguments that name the crates.
pub fn test<'a>(
    project: &Project,
    pages: impl IntoIterator<Item = &'a Page>,
    crates: &[String],
) -> Result<Outcome> {
    let of_page = |page: &Page| snippets_of(&page.with_includes(project));
    run(
        project,
        &pages.into_iter().flat_map(of_page).collect::<Vec<_>>(),
        crates,
        &Passes::default(),
    )
}

/// Like [`test()`], for a selection of snippets, and without those that have passed before.
pub fn run(
    project: &Project,
    snippets: &[Snippet],
    crates: &[String],
    passes: &Passes,
) -> Result<Outcome> {
    let mut remembered = 0;
    let mut keys = Vec::new();
    let mut due = Vec::new();
    for snippet in snippets {
        let key = snippet.key(passes);
        if let Some(count) = key.remembered() {
            remembered += count;
        } else {
            keys.push(key);
            due.push(snippet.clone());
        }
    }
    if due.is_empty() {
        return Ok(Outcome { remembered, ..Outcome::default() });
    }
    let (outcome, counts) = run_afresh(project, &due, crates)?;
    // The tests of an included file run once for its page, so their failure concerns all snippets there.
    let is_clean =
        |page: &str| outcome.problems.iter().chain(&outcome.skipped).all(|it| it.file != page);
    let passed = counts.into_iter().filter(|&(index, _)| is_clean(&due[index].page));
    passes.note(passed.map(|(index, count)| (keys[index].clone(), count)));
    Ok(Outcome { remembered, ..outcome })
}

/// Returns the problems of the snippets that do not compile by themselves. None is run.
pub fn compile(project: &Project, snippets: &[Snippet]) -> Result<Vec<Problem>> {
    compile_with(project, snippets, &[]).map(|(_, problems)| problems)
}

/// Returns the snippets that should compile but do not, each with its first error. None is run.
pub fn uncompilable(project: &Project, snippets: &[Snippet]) -> Result<Vec<(Snippet, String)>> {
    let mut snippets = snippets.to_vec();
    snippets.retain(|snippet| !snippet.info.contains("compile_fail"));
    // Without cargo's answer, no build of the dependencies would succeed either.
    let mut names: Vec<_> =
        Dependency::all(project).into_iter().flatten().map(|it| it.name).collect();
    names.extend(["distsys", "notebook", owner::CRATE].map(String::from));
    let names_a_crate = |snippet: &Snippet| {
        tokens_of_piece(&snippet.code).iter().any(|token| names.iter().any(|name| token.is(name)))
    };
    // The crates take minutes to build, and most notes need none.
    let needs_crates = snippets.iter().any(names_a_crate);
    let crates = if needs_crates { Externs::build(project)?.arguments() } else { Vec::new() };
    let (passed, problems) = compile_with(project, &snippets, &crates)?;
    let mut failed = Vec::new();
    for (_, snippet) in snippets.into_iter().enumerate().filter(|it| !passed.contains(&it.0)) {
        let is_its = |it: &&Problem| it.file == snippet.page && it.line == Some(snippet.line);
        let Some(problem) = problems.iter().find(is_its) else { continue };
        let error = problem.what.lines().map(str::trim).find(|line| line.starts_with("error"));
        failed.push((snippet, error.unwrap_or("error").to_owned()));
    }
    Ok(failed)
}

/// Like [`run_in`], but only compiles.
fn compile_with(
    project: &Project,
    snippets: &[Snippet],
    crates: &[String],
) -> Result<(Vec<usize>, Vec<Problem>)> {
    // After a word that rustdoc does not know, such as `editable`, `no_run` would make it skip the block.
    let unrun =
        |snippet: &Snippet| Snippet { info: format!("no_run,{}", snippet.info), ..snippet.clone() };
    let dir = project.target().join("doctests").join(process::id().to_string());
    fs::create_dir_all(&dir).with_context(|| dir.display().to_string())?;
    let result = run_in(&dir, &snippets.iter().map(unrun).collect::<Vec<_>>(), crates);
    // A leftover folder does no harm.
    let _ = fs::remove_dir_all(&dir);
    result
}

/// Runs all these snippets. Also returns the index of each that rustdoc has passed, with its number of tests.
fn run_afresh(
    project: &Project,
    snippets: &[Snippet],
    crates: &[String],
) -> Result<(Outcome, Vec<(usize, usize)>)> {
    // `mdbook test` and `cargo book test` may run at the same time.
    let dir = project.target().join("doctests").join(process::id().to_string());
    fs::create_dir_all(&dir).with_context(|| dir.display().to_string())?;
    let result = run_in(&dir, snippets, crates).and_then(|(passed, problems)| {
        let mut outcome = Outcome { passed: passed.len(), problems, ..Outcome::default() };
        let unit_tests =
            harness::Harness { project, dir: &dir, crates }.run(snippets, &mut outcome)?;
        Ok((outcome, passed.into_iter().map(|index| (index, 1 + unit_tests[index])).collect()))
    });
    // A leftover folder does no harm.
    let _ = fs::remove_dir_all(&dir);
    result
}

/// Runs the snippets in `dir`, and returns the indices of those that pass, and the problems of the others. If one hangs, the
/// others are run again without it.
fn run_in(
    dir: &Path,
    snippets: &[Snippet],
    crates: &[String],
) -> Result<(Vec<usize>, Vec<Problem>)> {
    let mut indices: Vec<_> = (0..snippets.len()).collect();
    let mut problems = Vec::new();
    loop {
        let left: Vec<_> = indices.iter().map(|&index| snippets[index].clone()).collect();
        let Ended { has_passed, said: report, hanging, .. } = rustdoc(dir, &left, crates)?;
        if let Some(number) = hanging.as_deref().and_then(number_in) {
            let Snippet { page, line, .. } = &snippets[indices.remove(number)];
            problems.push(Problem::at(page, *line, too_long("this snippet")?));
            continue;
        }
        let failed = failures(&report, &left);
        if !has_passed && failed.is_empty() {
            bail!("rustdoc failed:\n{report}");
        }
        let passed =
            report.lines().filter_map(|it| it.strip_prefix("test ")?.strip_suffix("... ok"));
        let passed = passed.filter_map(|name| indices.get(number_in(name)?).copied());
        return Ok((passed.collect(), [failed, problems].concat()));
    }
}

fn rustdoc(dir: &Path, snippets: &[Snippet], crates: &[String]) -> Result<Ended> {
    // rustdoc names a test after its heading.
    let section = |(number, it): (usize, &Snippet)| format!("# snippet_{number}\n{}", it.block());
    fs::write(dir.join(FILE), snippets.iter().enumerate().map(section).collect::<String>())
        .context(FILE)?;
    let mut rustdoc = Command::new(Project::rustdoc());
    rustdoc.current_dir(dir).args([FILE, "--test", "--edition", "2024"]).args(crates);
    tests_in_time(&mut rustdoc, dir)
}

/// Returns the failed snippets in rustdoc's report, each with the compiler's or the program's output.
fn failures(report: &str, snippets: &[Snippet]) -> Vec<Problem> {
    let mut said: BTreeMap<usize, String> = BTreeMap::new();
    let mut current = None;
    for line in report.lines() {
        let after = |start| line.strip_prefix(start).and_then(number_in);
        if let Some(number) = after("test ") {
            said.extend(line.ends_with("... FAILED").then(|| (number, String::new())));
            current = None;
        } else if let Some(number) = after("---- ") {
            current = Some(number);
        } else if after("    ").is_some() {
            // The list of all failures follows the output of the last one.
            current = None;
        } else if let Some(number) = current.filter(|_| line != "failures:") {
            let said = said.entry(number).or_default();
            let line = with_origin(line, snippets);
            let line = if said.contains("--> ") { without_number(&line) } else { line };
            let _ = write!(said, "\n    {line}");
        }
    }
    let problem = |(number, said): (usize, String)| {
        let Snippet { page, line, info, .. } = snippets.get(number)?;
        let mut what = format!("this snippet fails:{}", said.trim_end());
        // The edition of the book may have been added after the language.
        if info.split(',').next() == Some("") {
            what += "\n    This block has no language, so it is tested as Rust. If it is not Rust, mark it as `text`.";
        } else if said.contains("Couldn't compile the test") {
            what += "\n    If it needs the block before it, mark it as `rust,continue`. If it is only a fragment, mark it as `rust,ignore`.";
        }
        if ["`rand`", "rand::", "`gen_range`", "`gen_bool`"].iter().any(|it| said.contains(it))
            && said.contains("error[")
        {
            what += NEWER_RAND;
        }
        Some(Problem::at(page, *line, what))
    };
    said.into_iter().filter_map(problem).collect()
}

/// Extracts the snippet's number from the name of its test: 7 in `snippets.md - snippet_7 (line 30)`.
fn number_in(name: &str) -> Option<usize> {
    name.strip_prefix(FILE)?.strip_prefix(" - snippet_")?.split(' ').next()?.parse().ok()
}

/// Blanks the number before a line that the compiler quotes, because it counts the lines of a generated file.
fn without_number(line: &str) -> String {
    let code = line.trim_start().trim_start_matches(|c: char| c.is_ascii_digit());
    let is_quoted = [" |", " +", " -", " ~"].iter().any(|mark| code.starts_with(mark));
    if is_quoted { " ".repeat(line.len() - code.len()) + code } else { line.to_owned() }
}

/// Rewrites a line of a compiler message to name the code's original file and line.
fn with_origin(line: &str, snippets: &[Snippet]) -> String {
    let place = line.split_once("--> ").and_then(|(margin, place)| {
        let (row, column) = place.strip_prefix(FILE)?.strip_prefix(':')?.split_once(':')?;
        // Each section has two lines before its code, and one after it.
        let rows = snippets.iter().flat_map(|snippet| {
            [None, None].into_iter().chain(snippet.origins.iter().map(Some)).chain([None])
        });
        let (file, line) = { rows }.nth(row.parse::<usize>().ok()?.checked_sub(1)?)??;
        Some(format!("{margin}--> {file}:{line}:{column}"))
    });
    // rustdoc puts lines of its own before a snippet, so the place of a panic in it would mislead.
    let panic = || {
        let (thread, place) = line.split_once(" panicked at ")?;
        let is_ours = place.starts_with(FILE) || place.contains("doctest_bundle");
        is_ours.then(|| format!("{thread} panicked:"))
    };
    place.or_else(panic).unwrap_or_else(|| line.to_owned())
}
