//! Recorded pictures of the `{{#run}}`s on the notebook's own pages, so that a fresh clone shows its first page without
//! compiling the algorithms.
//!
//! A recording has a hash of all code that draws it, without comments. After an edit the hash no longer fits, and the code is compiled
//! and run instead. On the pages for study, only an edit of the example has this effect: they have so many runs that
//! every edit of an algorithm would otherwise wait for all of them. `cargo book bless` writes the file.

use std::cell::{OnceCell, RefCell};
use std::collections::BTreeMap;
use std::fs;
use std::path::Path;

use anyhow::{Context as _, Result, bail};
use front::course::is_of_the_course;
use front::project::Project;
use notes::dialects::visible;
use notes::page::{Page, sources_below};
use notes::problem::Problem;
use serde_json::{Map, Value, json};
use snippets::bundle::tokens::without_comments;

use super::own::Ahead;
use super::program::{self, Drawn};
use crate::cache::Cache;
use crate::index::originals;
use crate::index::sources::{Key, SourceMap};

/// The file of the recordings, from the root of the notebook.
pub const FILE: &str = "code/tools/pages/runs.json";

/// The crates beside the library that an example may use.
const FURTHER_CRATES: [&str; 2] = ["problems", "zoo"];

/// The code that must be unchanged for a recording to be used.
#[derive(Clone, Copy)]
pub(super) enum Unchanged {
    /// The example and all that it runs.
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

/// The file and the sources, each read when it is first needed.
pub(super) struct Recordings<'a> {
    project: &'a Project,
    file: OnceCell<Value>,
    /// The hash of each source, without its comments.
    hashes: RefCell<BTreeMap<String, String>>,
}

impl<'a> Recordings<'a> {
    pub(super) fn new(project: &'a Project) -> Self {
        Self { project, file: OnceCell::new(), hashes: RefCell::default() }
    }

    /// Returns the recorded picture with this id, if that `code` is unchanged.
    pub(super) fn find(&self, id: &str, run: &str, code: Unchanged) -> Option<Drawn> {
        let read = || shell::read_text(self.project.root().join(FILE)).ok()?.parse().ok();
        let recording = self.file.get_or_init(|| read().unwrap_or_default()).get(id)?;
        if recording[code.key()] != self.hash_of_sources(run, code).ok()? {
            return None;
        }
        let lines = recording["html"].as_array()?.iter().map(Value::as_str);
        let html = lines.collect::<Option<Vec<_>>>()?.join("\n");
        Some(Drawn { html, has_lab: recording["lab"] == true })
    }

    /// Returns an entry of the file, with a line for each line of the picture, so that diffs are readable.
    fn entry(&self, run: &str, drawn: &Drawn) -> Result<Value> {
        let html: Vec<_> = drawn.html.split('\n').collect();
        let mut recording = json!({ "run": run, "html": html, "lab": drawn.has_lab });
        for code in [Unchanged::All, Unchanged::Example] {
            recording[code.key()] = json!(self.hash_of_sources(run, code)?);
        }
        Ok(recording)
    }

    /// Returns the file of the example that the words of a directive name, and those that it runs if they count.
    pub(super) fn sources(&self, run: &str, code: Unchanged) -> Result<Vec<String>> {
        let (project, example) = (self.project, front::examples::named_in(self.project, run));
        let mut files: Vec<_> = example.iter().map(|(_, file)| project.name_of(file)).collect();
        let key = match (&example, code) {
            (Some(_), Unchanged::Example) => return Ok(files),
            (Some((name, _)), Unchanged::All) => Key::Example(name),
            // A scenario of the course has all its code in the library.
            (None, _) => Key::Scenario(run.split_whitespace().next().unwrap_or_default()),
        };
        let unused = SourceMap::read(project).unused_by(key);
        files.extend(originals::all(project).into_iter().filter(|file| !unused.contains(file)));
        files.extend(
            sources_below(&project.code().join("examples/notebook"))?
                .iter()
                .map(|it| project.name_of(it)),
        );
        let text = example.and_then(|(_, file)| shell::read_text(file).ok()).unwrap_or_default();
        for name in FURTHER_CRATES.iter().filter(|name| text.contains(&format!("{name}::"))) {
            let sources = sources_below(&project.code().join(name).join("src"))?;
            files.extend(sources.iter().map(|file| project.name_of(file)));
        }
        Ok(files)
    }

    fn hash_of_sources(&self, run: &str, code: Unchanged) -> Result<String> {
        let (mut hashes, mut all) = (self.hashes.borrow_mut(), String::new());
        for file in self.sources(run, code)? {
            all += hashes.entry(file).or_insert_with_key(|file| {
                let text = shell::read_text(self.project.root().join(file)).unwrap_or_default();
                stamp::of_bytes(without_comments(&text))
            });
        }
        Ok(stamp::of_bytes(all))
    }
}

/// Draws those runs of the notebook's own pages whose recordings do not fit, or `all`. Returns whether that has changed the file.
pub fn bless(project: &Project, pages: &[Page], all: bool) -> Result<bool> {
    let (mut recordings, sources) = (Map::new(), Recordings::new(project));
    for page in pages.iter().filter(|page| is_of_the_course(&page.name)) {
        let record = |id: &str, run: &str, input: Option<&Path>| {
            let kept = sources.find(id, run, Unchanged::All).filter(|_| !all);
            let drawn = kept.map_or_else(|| program::draw(project, id, run, input), Ok)?;
            recordings.insert(id.to_owned(), sources.entry(run, &drawn)?);
            Ok(drawn)
        };
        let page = visible(&page.document());
        if let Some(problem) =
            super::replaced(&Cache::none(project), &Ahead::default(), &page, record)
                .problems(&page)
                .first()
        {
            bail!("{problem}");
        }
    }
    let (file, text) = (project.root().join(FILE), format!("{:#}\n", Value::Object(recordings)));
    if shell::read_text(&file).is_ok_and(|old| old == text) {
        return Ok(false);
    }
    fs::write(file, text).map(|()| true).context(FILE)
}

/// Returns the number of runs on the notebook's own pages whose recordings fit, and a problem for each of the others.
pub fn check(project: &Project, pages: &[Page]) -> (usize, Vec<Problem>) {
    let (mut passed, mut problems, recordings) = (0, Vec::new(), Recordings::new(project));
    for page in pages.iter().filter(|page| is_of_the_course(&page.name)) {
        let stale = "the recorded picture of this run does not fit its code";
        let look_up = |id: &str, run: &str, _: Option<&Path>| {
            recordings.find(id, run, Unchanged::All).inspect(|_| passed += 1).context(stale)
        };
        let page = visible(&page.document());
        problems.extend(
            super::replaced(&Cache::none(project), &Ahead::default(), &page, look_up)
                .problems(&page),
        );
    }
    (passed, problems)
}

#[cfg(test)]
mod tests {
    use super::*;
    use notes::fixture::Fixture;

    #[test]
    fn a_recording_is_shown_only_while_its_code_is_unchanged() {
        let sources = [
            "code/src/a.rs",
            "code/src/used.rs",
            "code/examples/notebook/lib.rs",
            "code/examples/mine.rs",
        ];
        let others = [
            "code/examples/other.rs",
            "code/src/unused.rs",
            "code/src/own.rs",
            FILE,
            originals::FILE,
        ];
        let files: Vec<_> = sources.iter().chain(&others).map(|name| (*name, "")).collect();
        let fixture = Fixture::new(&files);
        let (project, run) = (fixture.project(), "mine --seed 3");
        let write = |name: &str, text: &str| fs::write(project.root().join(name), text).unwrap();
        write(originals::FILE, "a.rs 0\nunused.rs 0\nused.rs 0\n");
        write(crate::index::sources::FILE, "example mine: used.rs\ntopics: unused.rs used.rs\n");
        let drawn = Drawn { html: "<svg>\n</svg>\n".into(), has_lab: true };
        write(
            FILE,
            &json!({ "id": Recordings::new(project).entry(run, &drawn).unwrap() }).to_string(),
        );
        others[..3].iter().for_each(|other| write(other, "edited"));
        for source in sources {
            write(source, "// A comment.\n");
        }
        let find = |id, code| Recordings::new(project).find(id, run, code);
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
