//! Recorded pictures of the `{{#run}}`s on the notebook's own pages, so that a fresh clone shows its first page without
//! compiling the algorithms.
//!
//! A recording has a hash of all code that draws it. After an edit the hash no longer fits, and the code is compiled
//! and run instead. `cargo book bless` writes the file.

use std::fs;

use anyhow::{Context as _, Result, bail};
use front::course::is_of_the_course;
use front::project::Project;
use notes::page::{Page, sources_below};
use notes::problem::Problem;
use serde_json::{Map, Value, json};
use sha2::{Digest, Sha256};

use super::program::{self, Drawn};

/// The file of the recordings, from the root of the notebook.
pub const FILE: &str = "code/tools/pages/runs.json";

/// The folders below `code/` whose sources decide every picture.
const SOURCES: [&str; 2] = ["src", "examples/notebook"];

/// Returns the recorded picture with this id, if its code is unchanged.
pub(super) fn find(project: &Project, id: &str, run: &str) -> Option<Drawn> {
    let text = fs::read_to_string(project.root().join(FILE)).ok()?;
    let recordings: Value = serde_json::from_str(&text).ok()?;
    let recording = recordings.get(id)?;
    if recording["sources"] != hash_of_sources(project, run).ok()? {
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
        let look_up =
            |id: &str, run: &str| find(project, id, run).inspect(|_| passed += 1).context(stale);
        let name = page.name.trim_start_matches("src/");
        problems.extend(super::replaced(project, name, &page.text, look_up).1);
    }
    (passed, problems)
}

/// Returns an entry of the file, with a line for each line of the picture, so that diffs are readable.
fn recording(project: &Project, run: &str, drawn: &Drawn) -> Result<Value> {
    let (sources, lines) = (hash_of_sources(project, run)?, drawn.html.split('\n'));
    let html: Vec<_> = lines.collect();
    Ok(json!({ "run": run, "sources": sources, "html": html, "lab": drawn.has_lab }))
}

/// Returns a hash of the library, and of the example that the words of a directive name.
fn hash_of_sources(project: &Project, run: &str) -> Result<String> {
    let name = run.split_whitespace().next().unwrap_or_default();
    let mut files: Vec<_> = program::example(project, name).into_iter().map(|it| it.1).collect();
    for folder in SOURCES {
        files.extend(sources_below(&project.code().join(folder))?);
    }
    let mut hasher = Sha256::new();
    for file in files {
        let text = fs::read_to_string(&file).with_context(|| file.display().to_string())?;
        hasher.update(text.replace("\r\n", "\n"));
    }
    Ok(hasher.finalize().iter().take(8).map(|byte| format!("{byte:02x}")).collect())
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
        assert_eq!((find(project, "id", run), find(project, "other", run)), (Some(drawn), None));
        for source in sources {
            write(source, "edited");
            assert_eq!(find(project, "id", run), None, "{source}");
            write(source, "");
        }
    }
}
