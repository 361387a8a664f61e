//! Says at a compiled lab that it shows the published code, once the owner has edited one of its algorithms.
//!
//! The stamp of the labs has a hash of each source file from which they were compiled.

use notes::document::{Document, Edits};
use stamp::Stamp;

use crate::cache::Cache;
use crate::index::sources::{self, Files, Key, SourceMap};

/// The stamp of the labs, from the root of the notebook.
pub const STAMP: &str = "code/web/lab/generated/sources.txt";

/// The folder of the algorithms, from the root of the notebook.
const ALGORITHMS: &str = "code/src/algorithms";

/// Puts a notice before each lab of a page that runs an edited algorithm.
pub(super) fn edits(page: &Document, map: &SourceMap, cache: &Cache<'_>) -> Edits {
    let (project, mut edits) = (cache.project(), Edits::default());
    for lab in page.divs("lab") {
        let Some(id) = lab.tag.attribute("id").filter(|id| id.starts_with("lab-")) else {
            continue;
        };
        let used = map.used_by(Key::Recording(id));
        cache.depend_on(&[STAMP, sources::FILE]);
        cache.depend_on(&Vec::from_iter(&used));
        let Ok(stamp) = shell::read_text(project.root().join(STAMP)) else { break };
        let stamp = Stamp::parse(&stamp);
        let text = |file: &str| shell::read_text(project.root().join(file)).unwrap_or_default();
        let mut edited = used.clone();
        edited.retain(|file| file.starts_with(ALGORITHMS) && stamp.is_edited(file, &text(file)));
        let names: Vec<_> = edited
            .iter()
            .map(|it| format!("<code>{}</code>", &it[ALGORITHMS.len() + 1..]))
            .collect();
        if !edited.is_empty() {
            edits.insert(lab.open.start, notice(&names, scenario_for(map, id, &used, &edited)));
        }
    }
    edits
}

/// Returns a scenario of the lab that runs an `edited` file: the one with the lab's name, or else the smallest.
fn scenario_for<'a>(map: &'a SourceMap, id: &str, used: &Files, edited: &Files) -> Option<&'a str> {
    let files = |name| map.used_by(Key::Scenario(name));
    let fitting = map
        .scenarios()
        .filter(|name| files(name).is_subset(used) && !files(name).is_disjoint(edited));
    fitting.min_by_key(|name| (!id.ends_with(name), files(name).len()))
}

fn notice(files: &[String], scenario: Option<&str>) -> String {
    // The braces are escaped, so that no later preprocessor takes the advice for a directive.
    let advice = match scenario {
        Some(scenario) => format!(
            "write <code>&#123;&#123;#run {scenario}&#125;&#125;</code> on a page to see a run of your version"
        ),
        None => "<code>cargo book labs</code> compiles your version".to_owned(),
    };
    let files = files.join(" and ");
    format!(
        "<p class=\"lab-edited\">This lab shows the published code, without your changes to {files}; {advice}.</p>\n"
    )
}

#[cfg(test)]
mod tests {
    use std::fs;

    use super::*;
    use front::project::Project;
    use notes::fixture::Fixture;
    use notes::page::files_below;
    use std::path::PathBuf;

    /// Stamps the algorithms, as a build of the labs does.
    fn record(project: &Project) {
        let line = |path: PathBuf| {
            let hash = stamp::of_rust(&fs::read_to_string(&path).unwrap());
            format!("{} {hash}\n", project.name_of(&path))
        };
        let files = files_below(&project.root().join(ALGORITHMS), "rs").unwrap();
        fs::write(project.root().join(STAMP), files.into_iter().map(line).collect::<String>())
            .unwrap();
    }

    fn golden(project: &Project) -> Vec<PathBuf> {
        let is_lab =
            |path: &PathBuf| path.file_name().unwrap().to_string_lossy().starts_with("lab-");
        files_below(&project.code().join("tests/golden"), "html")
            .unwrap()
            .into_iter()
            .filter(is_lab)
            .collect()
    }

    /// A notebook with a line of code in each file that a lab runs, and a page with all the real labs.
    struct Notebook(Fixture, String);

    impl Notebook {
        fn published() -> Self {
            let paths = SourceMap::read(&Project::find().unwrap()).topics();
            let code = paths
                .iter()
                .map(|path| (path.as_str(), "fn next(n: u64) -> u64 {\n    n + 1\n}\n"));
            let fixture = Fixture::new(
                &code.chain([("code/web/lab/generated/time.js", "")]).collect::<Vec<_>>(),
            );
            record(fixture.project());
            let labs = golden(&Project::find().unwrap());
            Notebook(fixture, labs.iter().map(|path| fs::read_to_string(path).unwrap()).collect())
        }

        fn file(&self, file: &str) -> PathBuf {
            self.0.project().root().join(ALGORITHMS).join(file)
        }

        fn edit(&self, file: &str, change: impl Fn(String) -> String) {
            fs::write(self.file(file), change(fs::read_to_string(self.file(file)).unwrap()))
                .unwrap();
        }

        fn shown(&self) -> String {
            let page = Document::of(&self.1);
            let map = SourceMap::read(&Project::find().unwrap());
            page.edited(&edits(&page, &map, &Cache::none(self.0.project()))).text().to_owned()
        }

        /// Returns the labs that follow a notice.
        fn noticed(&self) -> Vec<String> {
            let page = self.shown();
            let lab = |after: &str| {
                after.split("id=\"lab-").nth(1).unwrap().split('"').next().unwrap().to_owned()
            };
            page.split("class=\"lab-edited\"").skip(1).map(lab).collect()
        }
    }

    #[test]
    fn the_labs_that_run_an_edited_file_say_so_until_they_are_compiled() {
        let notebook = Notebook::published();
        assert_eq!(notebook.shown(), notebook.1);
        notebook.edit("generals/two.rs", |code| code.replace("+ 1", "+ 2"));
        assert_eq!(notebook.noticed(), ["two-generals"]);
        notebook.edit("link/fifo.rs", |code| code.replace("+ 1", "+ 2"));
        let says_so = |lab: &str| notebook.noticed().contains(&lab.to_owned());
        assert_eq!(["fifo-link", "lamport-total-order", "raft"].map(says_so), [true, true, false]);
        let page = notebook.shown();
        assert!(page.contains(
            "changes to <code>link/fifo.rs</code>; write <code>&#123;&#123;#run fifo-link&#125;"
        ));
        record(notebook.0.project());
        assert!(notebook.noticed().is_empty());
    }

    #[test]
    fn a_file_that_is_deleted_or_half_written_is_edited() {
        let notebook = Notebook::published();
        notebook.edit("raft/course/mod.rs", |code| code + "fn open() {");
        fs::remove_file(notebook.file("quorum/replica.rs")).unwrap();
        assert_eq!(notebook.noticed(), ["quorum", "raft"]);
    }

    #[test]
    fn comments_anchors_line_endings_and_new_modules_are_no_edit() {
        let notebook = Notebook::published();
        notebook.edit("link/fifo.rs", |code| {
            let code = code.replace("n + 1", "n /* one */ + 1 // more").replace("    ", "\t");
            format!("\u{feff}// ANCHOR: next\n/// The next.\n{code}// ANCHOR_END: next\n")
                .replace('\n', "\r\n")
        });
        notebook
            .edit("link/mod.rs", |code| format!("pub mod own;\npub use own::{{A, B}};\n{code}"));
        assert!(notebook.noticed().is_empty());
    }
}
