//! Hashes of the sources from which the committed modules were compiled.
//!
//! The algorithms and the simulator are not among them: their runs show whether they still behave the same
//! (`traces.rs`). An edit that only makes them clearer needs no new modules.

use std::fs;
use std::path::PathBuf;

use anyhow::{Context as _, Result, ensure};
use front::project::Project;
use notes::page::files_below;
use sha2::{Digest, Sha256};

/// The package of the labs, below `code/`. The scripts of the pages may not work with modules of other sources.
const LABS: &str = "live/lab";

/// Further folders below `code/`, with the texts that the modules have from them. No run shows whether these are stale.
const TEXTS: [(&str, &str); 5] = [
    ("src/figures", "labels and pictures"),
    ("src/histories", "explanations of histories"),
    ("src/properties", "explanations"),
    ("src/scenarios", "titles and guarantees"),
    ("zoo/src", "patches"),
];

const HEADER: &str = "# Made by `cargo book labs`: a folder of code/, and a hash of its code when the labs were compiled.\n";

/// The hash of each folder as it is now.
pub(super) struct Sources(Vec<(&'static str, String)>);

impl Sources {
    pub(super) fn read(project: &Project) -> Result<Self> {
        let folders = [LABS].into_iter().chain(TEXTS.map(|(folder, _)| folder));
        folders.map(|folder| Ok((folder, hash(project, folder)?))).collect::<Result<_>>().map(Self)
    }

    /// Records that the modules were compiled from these sources.
    pub(super) fn record(&self, project: &Project) -> Result<()> {
        let lines: String =
            self.0.iter().map(|(folder, hash)| format!("{folder} {hash}\n")).collect();
        let path = record(project);
        fs::write(&path, HEADER.to_owned() + &lines).with_context(|| project.name_of(&path))
    }

    /// Records that the texts in the modules are still right. Refuses if the labs' own sources have changed.
    pub(super) fn record_same_texts(&self, project: &Project) -> Result<()> {
        ensure!(!self.labs_have_changed(project), "code/{LABS} has changed: run `cargo book labs`");
        self.record(project)
    }

    /// Returns whether the labs' own sources differ from the record.
    pub(super) fn labs_have_changed(&self, project: &Project) -> bool {
        self.has_changed(project, LABS)
    }

    /// Returns a warning for each further folder that differs from the record.
    pub(super) fn warnings(&self, project: &Project) -> Vec<String> {
        let changed = TEXTS.iter().filter(|(folder, _)| self.has_changed(project, folder));
        let warning = |(folder, texts): &(&str, &str)| {
            format!(
                "code/{folder} has changed, so the labs may show stale {texts}: run `cargo book labs`"
            )
        };
        changed.map(warning).collect()
    }

    fn has_changed(&self, project: &Project, folder: &str) -> bool {
        let record = fs::read_to_string(record(project)).unwrap_or_default();
        let is_recorded = |hash| record.lines().any(|line| line == format!("{folder} {hash}"));
        !self.0.iter().any(|(name, hash)| *name == folder && is_recorded(hash))
    }
}

fn record(project: &Project) -> PathBuf {
    super::folder(project).join("sources.txt")
}

/// Returns a hash of a folder's Rust without comments, blank lines and files of tests, which need no new modules.
pub(super) fn hash(project: &Project, folder: &str) -> Result<String> {
    let root = project.code().join(folder);
    let mut files = files_below(&root, "rs")?;
    files.retain(|path| !path.starts_with(root.join("tests")) && !path.ends_with("tests.rs"));
    files.extend((folder == LABS).then(|| root.join("Cargo.toml")));
    let mut hash = Sha256::new();
    for path in files {
        let text = fs::read_to_string(&path).with_context(|| project.name_of(&path))?;
        hash.update(project.name_of(&path));
        for line in text.lines().map(str::trim).filter(|line| counts(line)) {
            hash.update(line);
            hash.update("\n");
        }
    }
    Ok(hash.finalize().iter().take(16).map(|byte| format!("{byte:02x}")).collect())
}

fn counts(line: &str) -> bool {
    !line.is_empty() && !line.starts_with("//")
}

#[cfg(test)]
mod tests {
    use notes::fixture::Fixture;

    use super::*;

    /// Returns a notebook in which a file got this text after a build.
    fn edited(file: &str, text: &str) -> Fixture {
        let sources = TEXTS.map(|(folder, _)| format!("code/{folder}/a.rs"));
        let others = ["code/live/lab/a.rs", "code/live/lab/Cargo.toml", "src/lab/generated/a.js"];
        let files =
            sources.iter().map(String::as_str).chain(others).map(|file| (file, "fn a() {}"));
        let fixture = Fixture::new(&files.collect::<Vec<_>>());
        let project = fixture.project();
        Sources::read(project).unwrap().record(project).unwrap();
        fs::write(project.code().join(file), text).unwrap();
        fixture
    }

    /// Returns whether the check fails after such an edit, and its warnings.
    fn after_edit(file: &str, text: &str) -> (bool, Vec<String>) {
        let fixture = edited(file, text);
        let project = fixture.project();
        let now = Sources::read(project).unwrap();
        (now.labs_have_changed(project), now.warnings(project))
    }

    #[test]
    fn an_edit_of_the_labs_fails_the_check_and_an_edit_of_a_patch_only_warns() {
        assert_eq!(after_edit("live/lab/a.rs", "fn b() {}"), (true, vec![]));
        let warning =
            "code/zoo/src has changed, so the labs may show stale patches: run `cargo book labs`";
        assert_eq!(after_edit("zoo/src/a.rs", "fn b() {}"), (false, vec![warning.to_owned()]));
    }

    #[test]
    fn a_refactoring_can_be_recorded_but_not_an_edit_of_the_labs() {
        for (file, is_recorded) in [("src/scenarios/a.rs", true), ("live/lab/a.rs", false)] {
            let fixture = edited(file, "fn b() {}");
            let project = fixture.project();
            let now = Sources::read(project).unwrap();
            assert_eq!(now.record_same_texts(project).is_ok(), is_recorded, "{file}");
            assert!(now.warnings(project).is_empty());
            assert_eq!(now.labs_have_changed(project), !is_recorded, "{file}");
        }
    }

    #[test]
    fn comments_and_files_of_tests_change_nothing() {
        assert_eq!(
            after_edit("live/lab/a.rs", "/// Does nothing.\n\n  fn a() {}\n"),
            (false, vec![])
        );
        assert_eq!(after_edit("src/figures/tests.rs", "fn b() {}"), (false, vec![]));
    }

    #[test]
    fn the_folders_exist() {
        Sources::read(&Project::find().unwrap()).unwrap();
    }
}
