//! Checks that each algorithm of the course stands on its page as pseudocode, with the names of its Rust.
//!
//! The pseudocode is a comment in the algorithm's source file, between anchors whose names begin with `pseudocode`.

use std::collections::BTreeSet;
use std::path::Path;

use anyhow::{Context as _, Result};
use front::course::{ALGORITHMS, CourseAlgorithm, lessons_of};
use front::examples;
use front::project::Project;
use notes::page::{Page, sources_below};
use notes::problem::Problem;

use checks::CheckResult;

const START: &str = "ANCHOR: pseudocode";
const END: &str = "ANCHOR_END: pseudocode";

/// Looks for the pseudocode of each algorithm on the pages of its section, and compares its names with the Rust. The
/// pseudocode of the examples is compared, too.
pub(crate) fn check(project: &Project, pages: &[Page]) -> Result<CheckResult> {
    let mut problems: Vec<_> =
        ALGORITHMS.iter().filter_map(|it| missing(project, pages, it)).collect();
    let read = |path: &Path| shell::read_text(path).with_context(|| project.name_of(path));
    for topic in front::names::topics(project).known {
        let files = sources_below(&project.code().join("src/algorithms").join(&topic))?;
        let texts = files.iter().map(|file| read(file)).collect::<Result<Vec<_>>>()?;
        let rust: String = texts.iter().map(|text| without_comments(text)).collect();
        for (file, text) in files.iter().zip(&texts) {
            problems.extend(foreign_names(&project.name_of(file), text, &rust));
            if topic != "broadcast" {
                problems.extend(receives_a_broadcast(&project.name_of(file), text));
            }
        }
    }
    for (_, file) in examples::all(project) {
        let text = read(&file)?;
        problems.extend(foreign_names(&project.name_of(&file), &text, &without_comments(&text)));
    }
    Ok(CheckResult::Checked(problems))
}

/// Returns the parts of pseudocode in a source file.
fn blocks(source: &str) -> Vec<&str> {
    let parts = source.split(START).skip(1);
    parts.filter_map(|part| Some(part.split_once('\n')?.1.split_once(END)?.0)).collect()
}

/// Returns a problem unless the algorithm's section shows pseudocode from its files, with the initial state.
fn missing(project: &Project, pages: &[Page], algorithm: &CourseAlgorithm) -> Option<Problem> {
    let files: Vec<_> =
        algorithm.code.iter().map(|it| format!("code/src/algorithms/{it}")).collect();
    let lessons = lessons_of(algorithm.section);
    let mut shown = Vec::new();
    for page in pages.iter().filter(|page| lessons.contains(&page.below_src())) {
        let whole = page.with_includes(project);
        for fence in whole.fences().iter().filter(|fence| fence.says("pseudocode")) {
            let lines = fence.lines().map(|number| whole.line(number));
            let included =
                lines.filter(|line| files.iter().any(|it| it == whole.origin(line.start).file));
            shown.extend(included.map(|line| whole.text()[line].to_owned()));
        }
    }
    let has_state =
        shown.iter().any(|line| line.starts_with("initially") || line.starts_with("no state"));
    let what = format!(
        "shows no pseudocode of {} that begins with `initially` or `no state`",
        algorithm.name
    );
    (!has_state)
        .then(|| Problem::new(&format!("src/{}", algorithm.page().unwrap_or_default()), what))
}

/// Returns the source without its pseudocode and its line comments.
fn without_comments(source: &str) -> String {
    let code =
        blocks(source).into_iter().fold(source.to_owned(), |code, block| code.replace(block, ""));
    code.lines().flat_map(|line| [line.split("//").next().unwrap_or_default(), "\n"]).collect()
}

fn words(text: &str) -> impl Iterator<Item = &str> {
    text.split(|c: char| !c.is_ascii_alphanumeric() && c != '_').filter(|word| !word.is_empty())
}

/// Returns a problem for each name in the pseudocode of a `source` that the `rust` lacks. Names are the variables that
/// get an initial value, and all words with an underscore.
fn foreign_names(file: &str, source: &str, rust: &str) -> Vec<Problem> {
    let (known, mut names) = (words(rust).collect::<BTreeSet<_>>(), BTreeSet::new());
    for block in blocks(source) {
        let mut is_initial = false;
        for line in block.lines().filter_map(|line| line.split("--").next()) {
            is_initial = line.starts_with("initially") || (is_initial && line.starts_with(' '));
            names.extend(words(line).filter(|word| word.trim_matches('_').contains('_')));
            let statements = line.split(';').filter(|_| is_initial);
            let assigned = statements.filter_map(|it| it.split_once('←')?.0.split('[').next());
            names.extend(assigned.filter_map(|target| words(target).last()));
        }
    }
    let foreign = names.difference(&known);
    foreign
        .map(|name| {
            Problem::new(file, format!("its pseudocode has `{name}`, but its Rust does not"))
        })
        .collect()
}

/// Returns a problem if pseudocode broadcasts and never delivers. The course tells receiving a message from delivering
/// it, and only the broadcast algorithms themselves are concerned with the former.
fn receives_a_broadcast(file: &str, source: &str) -> Option<Problem> {
    let has = |start: &str| {
        blocks(source).into_iter().flat_map(str::lines).any(|it| it.trim_start().starts_with(start))
    };
    (has("broadcast ") && !has("on delivering "))
        .then(|| Problem::new(file, "its pseudocode broadcasts, but has no `on delivering`"))
}

#[cfg(test)]
mod tests {
    use super::*;
    use notes::fixture::Fixture;

    #[test]
    fn an_application_delivers_what_it_broadcasts() {
        let source = |verb| format!("{START}\non request\n    broadcast m\non {verb} m\n{END}");
        assert!(receives_a_broadcast("a.rs", &source("receiving")).is_some());
        assert!(receives_a_broadcast("a.rs", &source("delivering")).is_none());
    }

    const SOURCE: &str = "/*\nANCHOR: pseudocode\ninitially\n    buffer[j] ← {}  -- a_comment\n\non request\n    \
        local ← send_seq\nANCHOR_END: pseudocode\n*/\nstruct S { buffer: u8, send_seq: u8 } // buffer, send_seq\n";

    #[test]
    fn a_name_that_only_the_rust_changes_is_noticed() {
        let problems = |source: &str| foreign_names("a.rs", source, &without_comments(source));
        assert_eq!(problems(SOURCE), []);
        for name in ["buffer", "send_seq"] {
            let found = problems(&SOURCE.replace(&format!("{name}: u8"), "renamed: u8"));
            assert!(found.len() == 1 && found[0].what.contains(name), "{found:?}");
        }
    }

    #[test]
    fn an_algorithm_needs_its_own_pseudocode_with_initial_values_on_its_page() {
        let causal = ALGORITHMS.iter().find(|it| it.code == ["broadcast/causal.rs"]).unwrap();
        let is_missing = |source: &str, file: &str| {
            let page = format!(
                "# T\n\n```text,pseudocode\n{{{{#include ../../code/src/algorithms/{file}:pseudocode}}}}\n```\n"
            );
            let (lesson, file) =
                (format!("src/{}", causal.page().unwrap()), format!("code/src/algorithms/{file}"));
            let fixture = Fixture::new(&[(&lesson, &page), (&file, source)]);
            missing(fixture.project(), &fixture.pages(), causal).is_some()
        };
        assert!(!is_missing(SOURCE, "broadcast/causal.rs"));
        assert!(is_missing(SOURCE, "broadcast/fifo.rs"));
        assert!(is_missing(&SOURCE.replace("initially\n", ""), "broadcast/causal.rs"));
    }
}
