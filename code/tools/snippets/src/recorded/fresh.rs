//! Runs the recorded snippets as one program, so that the linker runs only once.

use std::fmt::Write as _;
use std::fs;
use std::path::Path;
use std::process::Command;

use anyhow::{Context as _, Result};
use front::course::is_of_the_course;
use front::project::Project;
use notes::page::Page;
use notes::problem::Problem;
use serde_json::{Map, Value};

use super::{FILE, Recording, Recordings, read, text_of};
use crate::externs::Externs;
use crate::passes::FRESH;
use crate::run_buttons::{Buttons, Runnable, programs};

/// The beginning of a line with a verdict.
const VERDICT: &str = "@verdict ";

/// A sample has one of this many snippets.
const STRIDE: usize = 5;

/// A snippet that can be run.
struct Snippet {
    page: String,
    /// The line of its fence.
    line: usize,
    code: String,
    hash: String,
    /// Whether it is a harness in an editor.
    prints_verdicts: bool,
}

/// Returns the snippets that have no recording, and the recordings that have no snippet. Compiles nothing.
pub fn stale(project: &Project, pages: &[Page]) -> Result<Vec<Problem>> {
    Ok(stale_among(read(project)?, &snippets(project, pages)))
}

fn stale_among(mut recorded: Recordings, snippets: &[Snippet]) -> Vec<Problem> {
    let mut problems = Vec::new();
    for Snippet { page, line, hash, .. } in snippets {
        if recorded.remove(hash).is_none_or(|old| old.page != *page) {
            problems.push(Problem::at(
                page,
                *line,
                "the output of this snippet, as it is now, is not recorded",
            ));
        }
    }
    // A snippet has a new hash when the code that it uses has changed, and that has been reported.
    recorded.retain(|_, old| problems.iter().all(|problem| problem.file != old.page));
    let gone =
        |old: &Recording| Problem::new(FILE, format!("{} has no such snippet any more", old.page));
    problems.extend(recorded.values().map(gone));
    problems
}

/// Records the snippets that have no recording, or `all` of them. Asks for the `externs` only if there is one.
pub fn bless(
    project: &Project,
    pages: &[Page],
    all: bool,
    externs: &dyn Fn() -> Result<Externs>,
) -> Result<bool> {
    let old = if all { read(project).unwrap_or_default() } else { read(project)? };
    let is_kept = |snippet: &Snippet| !all && old.contains_key(&snippet.hash);
    let (kept, due): (Vec<_>, Vec<_>) = snippets(project, pages).into_iter().partition(is_kept);
    let mut recordings = Recordings::new();
    for Snippet { page, hash, .. } in kept {
        recordings.insert(hash.clone(), Recording { page, output: old[&hash].output.clone() });
    }
    if !due.is_empty() {
        recordings.extend(run(project, &due, &externs()?, &Recordings::new())?);
    }
    if old == recordings {
        return Ok(false);
    }
    fs::write(project.root().join(FILE), text_of(&recordings)).context(FILE)?;
    Ok(true)
}

/// Compares the recordings with fresh runs. Returns the number of equal ones, and the problems.
pub fn check(
    project: &Project,
    pages: &[Page],
    externs: &Externs,
) -> Result<(usize, Vec<Problem>)> {
    compare(project, pages, externs, 1, &Recordings::new())
}

/// Like [`check`], but runs only a sample. The hashes still show that each other recording was made
/// with exactly the code that its snippet reaches now.
pub fn check_sample(
    project: &Project,
    pages: &[Page],
    externs: &Externs,
) -> Result<(usize, Vec<Problem>)> {
    compare(project, pages, externs, STRIDE, &read(project)?)
}

/// Runs one of each `stride` snippets. `earlier` is as for [`run`].
fn compare(
    project: &Project,
    pages: &[Page],
    externs: &Externs,
    stride: usize,
    earlier: &Recordings,
) -> Result<(usize, Vec<Problem>)> {
    let recorded = read(project)?;
    let snippets = snippets(project, pages);
    let mut passed = 0;
    let mut problems = stale_among(recorded.clone(), &snippets);
    problems.iter_mut().for_each(|problem| problem.what += ": run `cargo book bless`");
    let snippets: Vec<_> = snippets.into_iter().step_by(stride).collect();
    for (snippet, (hash, fresh)) in snippets.iter().zip(run(project, &snippets, externs, earlier)?)
    {
        match recorded.get(&hash) {
            Some(old) if old.output == fresh.output => passed += usize::from(old.output.is_some()),
            Some(_) => problems.push(Problem::at(
                &snippet.page,
                snippet.line,
                format!("this snippet prints something else than is recorded: if you intended this change, run `cargo book bless --outputs` with {FRESH}=1"),
            )),
            None => {}
        }
    }
    Ok((passed, problems))
}

/// Returns the snippets with a Run button that are expected to compile and succeed. An owner's pages have no
/// recordings, so their snippets may print and do anything.
fn snippets(project: &Project, pages: &[Page]) -> Vec<Snippet> {
    let buttons = Buttons::new(project);
    let mut snippets: Vec<Snippet> = Vec::new();
    for page in pages.iter().filter(|page| is_of_the_course(&page.name)) {
        let all = programs(project, &page.with_includes(project));
        for Runnable { line, code, breadth, .. } in all.into_iter().filter(ends_well) {
            let hash = buttons.hash(&code);
            if snippets.iter().all(|snippet| snippet.hash != hash) {
                let prints_verdicts = buttons.prints_verdicts(&code, breadth);
                snippets.push(Snippet {
                    page: page.name.clone(),
                    line,
                    code,
                    hash,
                    prints_verdicts,
                });
            }
        }
    }
    snippets
}

fn ends_well(Runnable { info, is_starter, .. }: &Runnable) -> bool {
    // The recorded snippets are compiled as one program, which has one edition.
    !is_starter && !info.contains("should_panic") && !info.contains("edition")
}

/// Returns a recording of each snippet. It has an output if the snippet prints the same whenever it
/// is run: twice now, or once now and once in its `earlier` recording.
fn run(
    project: &Project,
    snippets: &[Snippet],
    externs: &Externs,
    earlier: &Recordings,
) -> Result<Vec<(String, Recording)>> {
    let compiled = externs.compile_program(&project.target().join("recorded"), &program(snippets));
    let program = compiled.context("the snippets do not compile as one program")?;
    let mut recordings = Vec::new();
    for (number, Snippet { page, code, hash, prints_verdicts, .. }) in snippets.iter().enumerate() {
        let printed = output_of(&program, number)?;
        let output =
            if *prints_verdicts { printed.as_deref().map(without_runs) } else { printed.clone() };
        let is_as_earlier = earlier.get(hash).is_some_and(|old| old.output == output);
        // Two runs may read the same time from a clock.
        let is_steady =
            !code.contains("::now()") && (is_as_earlier || printed == output_of(&program, number)?);
        let output = output.filter(|_| is_steady);
        recordings.push((hash.clone(), Recording { page: page.clone(), output }));
    }
    Ok(recordings)
}

/// Removes the run from each verdict in an output, because runs would be most of the file.
fn without_runs(output: &str) -> String {
    let shortened = |line: &str| {
        let mut verdict: Map<String, Value> =
            serde_json::from_str(line.strip_prefix(VERDICT)?).ok()?;
        verdict.retain(|key, _| key != "run");
        for tried in verdict.get_mut("tried")?.as_array_mut()? {
            tried.as_object_mut()?.retain(|key, _| key != "isShown");
        }
        Some(format!("{VERDICT}{}", Value::Object(verdict)))
    };
    let lines = output.lines().filter(|line| !line.is_empty());
    lines.map(|line| shortened(line).unwrap_or_else(|| line.to_owned()) + "\n").collect()
}

/// Returns a program that runs the snippet whose number it is given.
fn program(snippets: &[Snippet]) -> String {
    let mut text = "#![allow(warnings)]\n".to_owned();
    let mut arms = String::new();
    for (i, Snippet { code, prints_verdicts, .. }) in snippets.iter().enumerate() {
        // Its module takes the place of its crate.
        let code = code.replace("crate::", &format!("crate::snippet_{i}::"));
        let code = code.replace("pub(crate)", &format!("pub(in crate::snippet_{i})"));
        let has_main = code.contains("fn main()");
        let (begin, end) = if has_main { ("", "") } else { ("fn main() {", "}") };
        let switch =
            if *prints_verdicts { "distsys::harness::run_for_page(run_main);" } else { "" };
        let _ = write!(
            text,
            "mod snippet_{i} {{\n{begin}{code}{end}\n\
             pub fn run_main() -> std::process::ExitCode {{ {switch} std::process::Termination::report(main()) }}\n}}\n"
        );
        let _ = writeln!(arms, "Some(\"{i}\") => snippet_{i}::run_main(),");
    }
    text + "fn main() -> std::process::ExitCode {\nmatch std::env::args().nth(1).as_deref() { "
        + &arms
        + "_ => std::process::ExitCode::FAILURE }\n}\n"
}

/// Returns the output of the snippet with this number, unless it fails or writes to standard error.
fn output_of(program: &Path, number: usize) -> Result<Option<String>> {
    let output = Command::new(program).arg(number.to_string()).output();
    let output = output.with_context(|| program.display().to_string())?;
    let ended_well = output.status.success() && output.stderr.is_empty();
    Ok(String::from_utf8(output.stdout).ok().filter(|_| ended_well))
}

#[cfg(test)]
mod tests {
    use super::*;
    use notes::fixture::Fixture;

    const PAGE: &str = "```rust\nprintln!(\"<b> & 1\");\n```\n\n\
        ```rust\nfn main() -> Result<(), String> {\n    println!(\"2\");\n    Ok(())\n}\n```\n\n\
        ```rust\nprintln!(\"{:?}\", std::time::Instant::now());\n```\n\n\
        ```rust,compile_fail\nmissing();\n```\n\n\
        ```rust\nprintln!(\"{}\", std::process::id());\n```\n";

    fn notebook(page: &str) -> Fixture {
        let own = ("src/own.md", "```rust\nprintln!(\"mine\");\n```\n\n```rust\n(\n```\n");
        Fixture::new(&[
            ("src/introduction.md", page),
            own,
            ("code/src/lib.rs", ""),
            ("code/tools/snippets/Cargo.toml", ""),
        ])
    }

    #[test]
    fn a_sample_notices_a_false_output_of_its_own_and_an_edit_of_any_snippet() {
        let externs = Externs::default();
        let fixture = notebook(PAGE);
        let project = fixture.project();
        bless(project, &fixture.pages(), false, &|| Ok(externs.clone())).unwrap();
        let lines = || {
            let (passed, problems) = check_sample(project, &fixture.pages(), &externs).unwrap();
            (passed, Vec::from_iter(problems.iter().filter_map(|problem| problem.line)))
        };
        assert_eq!(lines(), (1, vec![]));

        let file = project.root().join(FILE);
        fs::write(&file, fs::read_to_string(&file).unwrap().replace("& 1", "& 0")).unwrap();
        fs::write(project.src().join("introduction.md"), PAGE.replace("\"2\"", "\"3\"")).unwrap();
        assert_eq!(lines(), (0, vec![5, 1]));
    }

    #[test]
    fn what_prints_the_same_each_time_is_recorded_and_compared() {
        let externs = Externs::default();
        let fixture = notebook(PAGE);
        let (project, pages) = (fixture.project(), fixture.pages());
        let compiling = || Ok(externs.clone());
        assert_eq!(stale(project, &pages).unwrap().len(), 4);
        assert!(bless(project, &pages, false, &compiling).unwrap());
        assert!(!bless(project, &pages, true, &compiling).unwrap());
        fs::write(project.src().join("introduction.md"), PAGE.replace("Ok(())", "Ok(()) // Done."))
            .unwrap();
        assert_eq!(stale(project, &fixture.pages()).unwrap(), []);
        assert!(
            !bless(project, &fixture.pages(), false, &|| panic!("a comment is compiled")).unwrap()
        );
        let outputs: Vec<_> =
            read(project).unwrap().into_values().filter_map(|it| it.output).collect();
        assert!(outputs.contains(&"<b> & 1\n".into()) && outputs.contains(&"2\n".into()));
        assert_eq!(outputs.len(), 2, "{outputs:?}");
        assert_eq!(check(project, &pages, &externs).unwrap().0, 2);

        let places = |page: String| {
            fs::write(project.src().join("introduction.md"), page).unwrap();
            let (passed, problems) = check(project, &fixture.pages(), &externs).unwrap();
            (passed, problems.into_iter().map(|it| (it.file, it.line)).collect::<Vec<_>>())
        };
        let edited = places(PAGE.replace("\"2\"", "\"3\""));
        assert_eq!(edited, (1, vec![("src/introduction.md".into(), Some(5))]));
        // The recordings of removed snippets are stale.
        assert_eq!(places(String::new()), (0, vec![(FILE.into(), None); 4]));
    }
}
