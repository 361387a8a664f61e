//! Recorded pictures of the `{{#run}}`s on the notebook's own pages, so that a fresh clone shows its first page without
//! compiling the algorithms.
//!
//! A recording has a hash of all code that draws it, without comments. After an edit the hash no longer fits, and the code is compiled
//! and run instead. On the pages for study, only an edit of the example has this effect: they have so many runs that
//! every edit of an algorithm would otherwise wait for all of them. `cargo book bless` writes the file.

use std::fs;

use anyhow::{Context as _, Result, bail};
use front::course::is_of_the_course;
use front::project::Project;
use notes::page::{Page, sources_below};
use notes::problem::Problem;
use serde_json::{Map, Value, json};
use snippets::bundle::tokens::without_comments;

use super::program::{self, Drawn};
use crate::code_hash;

/// The file of the recordings, from the root of the notebook.
pub const FILE: &str = "code/tools/pages/runs.json";

/// The folders below `code/` whose sources decide every picture.
const SOURCES: [&str; 2] = ["src", "examples/notebook"];

/// The code that must be unchanged for a recording to be used.
#[derive(Clone, Copy)]
pub(super) enum Unchanged {
    /// The example and the library.
    All,
    /// The example.
    Example,
}

impl Unchanged {
    /// Returns the key under which a recording has the hash of this code.
    fn key(self) -> &'static str {
        match self {
            Self::All => "sources",
            Self::Example => "example",
        }
    }
}

/// Returns the recorded picture with this id, if that `code` is unchanged.
pub(super) fn find(project: &Project, id: &str, run: &str, code: Unchanged) -> Option<Drawn> {
    let text = fs::read_to_string(project.root().join(FILE)).ok()?;
    let recordings: Value = serde_json::from_str(&text).ok()?;
    let recording = recordings.get(id)?;
    if recording[code.key()] != hash_of_sources(project, run, code).ok()? {
        return None;
    }
    let lines = recording["html"].as_array()?.iter().map(Value::as_str);
    let html = lines.collect::<Option<Vec<_>>>()?.join("\n");
    Some(Drawn { html, has_lab: recording["lab"] == true })
}

/// Draws the runs of the notebook's own pages anew. Returns whether that has changed the file.
pub fn bless(project: &Project, pages: &[Page]) -> Result<bool> {
    let mut recordings = Map::new();
    for page in pages.iter().filter(|page| is_of_the_course(&page.name)) {
        let record = |id: &str, run: &str| {
            let drawn = program::draw(project, id, run)?;
            recordings.insert(id.to_owned(), recording(project, run, &drawn)?);
            Ok(drawn)
        };
        let name = page.name.trim_start_matches("src/");
        if let Some(problem) = super::replaced(project, name, &page.text, record).1.first() {
            bail!("{problem}");
        }
    }
    let (file, text) = (project.root().join(FILE), format!("{:#}\n", Value::Object(recordings)));
    if fs::read_to_string(&file).is_ok_and(|old| old == text) {
        return Ok(false);
    }
    fs::write(file, text).map(|()| true).context(FILE)
}

/// Returns the number of runs on the notebook's own pages whose recordings fit, and a problem for each of the others.
pub fn check(project: &Project, pages: &[Page]) -> (usize, Vec<Problem>) {
    let (mut passed, mut problems) = (0, Vec::new());
    for page in pages.iter().filter(|page| is_of_the_course(&page.name)) {
        let stale =
            "the first page would have to compile this run: run `cargo book bless --outputs`";
        let look_up = |id: &str, run: &str| {
            find(project, id, run, Unchanged::All).inspect(|_| passed += 1).context(stale)
        };
        let name = page.name.trim_start_matches("src/");
        problems.extend(super::replaced(project, name, &page.text, look_up).1);
    }
    (passed, problems)
}

/// Returns an entry of the file, with a line for each line of the picture, so that diffs are readable.
fn recording(project: &Project, run: &str, drawn: &Drawn) -> Result<Value> {
    let html: Vec<_> = drawn.html.split('\n').collect();
    let mut recording = json!({ "run": run, "html": html, "lab": drawn.has_lab });
    for code in [Unchanged::All, Unchanged::Example] {
        recording[code.key()] = json!(hash_of_sources(project, run, code)?);
    }
    Ok(recording)
}

/// Returns a hash of the example that the words of a directive name, and of the library if that counts.
fn hash_of_sources(project: &Project, run: &str, code: Unchanged) -> Result<String> {
    let name = run.split_whitespace().next().unwrap_or_default();
    let mut files: Vec<_> = program::example(project, name).into_iter().map(|it| it.1).collect();
    // A scenario of the course has all its code in the library.
    if matches!(code, Unchanged::All) || files.is_empty() {
        for folder in SOURCES {
            files.extend(sources_below(&project.code().join(folder))?);
        }
    }
    let mut all = String::new();
    for file in files {
        let text = fs::read_to_string(&file).with_context(|| file.display().to_string())?;
        all += &without_comments(&text);
    }
    Ok(code_hash::of_bytes(all))
}

#[cfg(test)]
mod tests {
    use super::*;
    use notes::fixture::Fixture;

    #[test]
    fn a_recording_is_shown_only_while_its_code_is_unchanged() {
        let sources = ["code/src/a.rs", "code/examples/notebook/lib.rs", "code/examples/mine.rs"];
        let others = ["code/examples/other.rs", FILE];
        let files: Vec<_> = sources.iter().chain(&others).map(|name| (*name, "")).collect();
        let fixture = Fixture::new(&files);
        let (project, run) = (fixture.project(), "mine --seed 3");
        let write = |name: &str, text: &str| fs::write(project.root().join(name), text).unwrap();
        let drawn = Drawn { html: "<svg>\n</svg>\n".into(), has_lab: true };
        write(FILE, &json!({ "id": recording(project, run, &drawn).unwrap() }).to_string());
        write(others[0], "edited");
        for source in sources {
            write(source, "// A comment.\n");
        }
        let find = |id, code| find(project, id, run, code);
        assert_eq!(
            (find("id", Unchanged::All), find("other", Unchanged::All)),
            (Some(drawn), None)
        );
        for source in sources {
            write(source, "edited");
            assert_eq!(find("id", Unchanged::All), None, "{source}");
            assert_eq!(
                find("id", Unchanged::Example).is_none(),
                source.ends_with("mine.rs"),
                "{source}"
            );
            write(source, "");
        }
    }
}
