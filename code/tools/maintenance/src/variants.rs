//! Whether `mdbook test` tests what the lessons show: a lesson's own snippets fail for each of its broken variants.
//!
//! Putting each variant on disk would take hours. Instead, the snippets are compiled with an `assert_guarantees` that
//! records its calls, and the very runs of these calls are repeated with the variants that the zoo has compiled
//! (`variants/driver.rs`).

use std::collections::BTreeSet;
use std::fmt::Write as _;
use std::process::Command;

use anyhow::Result;
use front::course::is_lesson;
use front::project::Project;
use notes::document::Document;
use notes::page::Page;
use notes::problem::Problem;
use pages::index::zoo::Zoo;
use serde_json::json;
use snippets::externs::Externs;
use snippets::snippets_of;

use checks::CheckResult;

const DRIVER: &str = include_str!("variants/driver.rs");

const ALGORITHMS: &str = "code/src/algorithms/";

/// The function whose calls are recorded.
const ASSERTION: &str = "distsys::search::assert_guarantees";

/// Checks each pair of a lesson and a variant that it shows. `externs` must have the crate `zoo`.
pub(crate) fn check(project: &Project, pages: &[Page], externs: &Externs) -> Result<CheckResult> {
    let zoo = Zoo::read(project)?;
    let (mut lessons, mut problems) = (String::new(), Vec::new());
    for page in pages.iter().filter(|page| is_lesson(page.below_src())) {
        let whole = page.with_includes(project);
        let lines = whole.includes().into_iter().flat_map(|it| &it.lines);
        let files = lines.filter_map(|line| line.file.strip_prefix(ALGORITHMS));
        let files: BTreeSet<_> = files.collect();
        let tests = tests_of(&whole);
        if !files.is_empty() && tests.is_empty() {
            let what = "prints an algorithm, but no snippet asserts anything about `distsys`";
            problems.push(Problem::new(&page.name, what));
        }
        let variants = shown(zoo.variants(), &files, whole.text());
        let calls = tests.iter().filter(|code| code.contains(ASSERTION));
        let calls = calls.map(|code| code.replace(ASSERTION, "crate::assert_guarantees"));
        let calls: String =
            calls.flat_map(|code| ["{\n", &code, "}\n"].map(String::from)).collect();
        let _ = writeln!(lessons, "lesson({:?}, &{variants:?}, || {{\n{calls}}});", page.name);
    }
    let code = format!("{DRIVER}\nfn main() {{\n{lessons}}}\n");
    let program = externs.compile_program(&project.target().join("variants"), &code)?;
    let report = shell::output_of(&mut Command::new(program))?;
    let survivors = report.lines().filter_map(|line| line.strip_prefix("survives\t"));
    let survivors = survivors.filter_map(|line| line.split_once('\t'));
    problems.extend(survivors.map(|(page, what)| Problem::new(page, what)));
    Ok(CheckResult::Counted(report.lines().filter(|line| *line == "caught").count(), problems))
}

/// Returns each broken variant as JSON: its name, its patch, its scenario, and whether a lesson names it.
pub fn as_edits(project: &Project) -> Result<String> {
    let (zoo, pages) = (Zoo::read(project)?, Page::all(project)?);
    let lessons = pages.iter().filter(|page| is_lesson(page.below_src()));
    let lessons: String = lessons.map(|page| &*page.text).collect();
    let named = shown(zoo.variants(), &BTreeSet::new(), &lessons);
    let edits = zoo.variants().filter_map(|(name, _)| {
        let scenario = zoo.scenario(name)?;
        Some(json!({ "scenario": scenario, "name": name, "patch": zoo.patch(name)?, "isNamed": named.contains(&name) }))
    });
    Ok(json!(edits.collect::<Vec<_>>()).to_string())
}

/// Returns the code of the snippets that `mdbook test` runs, and that assert something about the crate.
fn tests_of(page: &Document) -> Vec<String> {
    let is_run = |info: &str| {
        ["rust", "rust,editable", "rust,editable,slow", "rust,noplayground"].contains(&info)
    };
    let snippets = snippets_of(page).into_iter().filter(|it| is_run(&it.info));
    let code = snippets.map(|snippet| snippet.code);
    code.filter(|code| code.contains("distsys::") && code.contains("assert")).collect()
}

/// Returns the `variants`, given by name and file, that change one of the `files` that a lesson prints, or that its
/// `text` names: in a table, a picture or a command.
pub(crate) fn shown<'a>(
    variants: impl Iterator<Item = (&'a str, &'a str)>,
    files: &BTreeSet<&str>,
    text: &str,
) -> Vec<&'a str> {
    // A hidden link only redirects the old address of a picture.
    let lines = text.lines().filter(|line| !line.ends_with(" hidden></a>"));
    let words = lines.flat_map(|line| line.split(|c: char| !c.is_alphanumeric() && c != '-'));
    let words: BTreeSet<_> = words.map(|word| word.trim_start_matches("zoo-")).collect();
    let shown = variants.filter(|(name, file)| files.contains(file) || words.contains(name));
    shown.map(|(name, _)| name).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_lesson_shows_the_variants_of_its_files_and_those_that_it_names() {
        let variants =
            [("a-1", "a.rs"), ("b-1", "b.rs"), ("b-2", "b.rs"), ("b-3", "b.rs"), ("b-4", "b.rs")];
        let text = "<figure id=\"zoo-b-1\"> [b](zoo.md#b-2) b-3-and-more `--zoo b-4`.\n<a id=\"zoo-b-3\" hidden></a>";
        let shown = shown(variants.into_iter(), &BTreeSet::from(["a.rs"]), text);
        assert_eq!(shown, ["a-1", "b-1", "b-2", "b-4"]);
    }
}
