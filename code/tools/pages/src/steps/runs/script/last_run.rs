//! Keeps the output of a script until a file in its folder changes.
//!
//! The cache of the pages keeps nothing whose inputs change while it is made. But a script may write a file in every run, and a
//! server builds again after each write, so it would never rest.

use std::collections::BTreeMap;
use std::fs;
use std::path::Path;

use front::project::{Project, is_folder_of_a_tool};
use front::script::{Script, is_python};
use serde_json::{Value, json};
use snippets::run_buttons::FOLDER;
use walkdir::{DirEntry, WalkDir};
use xxhash_rust::xxh64::xxh64;

use super::Output;
use crate::cache;

/// The size in bytes above which a file's date stands for its content.
const LARGEST: u64 = 4 << 20;

/// The state of each file that a script may read.
#[derive(Debug, PartialEq, Eq)]
pub(super) struct Inputs(BTreeMap<String, String>);

impl Inputs {
    /// Reads the script's folder, or the one above it if the script seems to use that. An edit of the `page` does not count.
    pub(super) fn read(project: &Project, page: &str, script: &Script) -> Self {
        let looks_up = script.looks_upwards();
        // Outside the pages, the folder above may be a whole home.
        let above =
            script.folder().parent().filter(|above| looks_up && above.starts_with(project.src()));
        let others = [project.root().join(page), project.src().join(FOLDER), project.target()];
        let counts = |entry: &DirEntry| {
            let is_of_a_tool = entry.file_type().is_dir() && is_folder_of_a_tool(entry.path());
            let is_hidden = entry.file_name().to_string_lossy().starts_with('.');
            !is_hidden && !is_of_a_tool && !others.iter().any(|other| other == entry.path())
        };
        let all = WalkDir::new(above.unwrap_or(script.folder())).min_depth(1).follow_links(true);
        let entries = all.into_iter().filter_entry(counts).flatten();
        Self(
            entries
                .filter_map(|entry| Some((project.name_of(entry.path()), state_of(entry.path())?)))
                .collect(),
        )
    }

    fn of_python(&self) -> impl Iterator<Item = (&String, &String)> {
        self.0.iter().filter(|(name, _)| is_python(name))
    }
}

fn state_of(file: &Path) -> Option<String> {
    let metadata = fs::metadata(file).ok().filter(fs::Metadata::is_file)?;
    if metadata.len() > LARGEST {
        return Some(format!("{} {:?}", metadata.len(), metadata.modified().ok()?));
    }
    Some(xxh64(&fs::read(file).ok()?, 0).to_string())
}

/// A run of a script.
pub(super) struct LastRun {
    /// The files as it has left them.
    inputs: Inputs,
    /// Whether a file has changed while it ran.
    has_written: bool,
    /// Its output, if that may be shown again.
    output: Option<Output>,
}

impl LastRun {
    /// Describes a run, given the `previous` one and the files before and after it.
    pub(super) fn new(
        previous: Option<&Self>,
        [before, after]: [Inputs; 2],
        output: &Output,
        was_stopped: bool,
    ) -> Self {
        let has_written = before != after;
        let holds = if has_written {
            // The owner may have saved a file meanwhile. If files change in two runs in a row, the script is writing them.
            before.of_python().eq(after.of_python()) && previous.is_some_and(|run| run.has_written)
        } else {
            // A failure may end without an edit, as when a package is installed. A run that hangs is too slow to repeat.
            output.has_passed || was_stopped
        };
        Self { inputs: after, has_written, output: holds.then(|| output.clone()) }
    }

    pub(super) fn output_for(&self, inputs: &Inputs) -> Option<Output> {
        self.output.clone().filter(|_| self.inputs == *inputs)
    }

    pub(super) fn read(file: &Path) -> Option<Self> {
        let mut record: Value = serde_json::from_slice(&fs::read(file).ok()?).ok()?;
        let output: Option<(bool, String)> =
            serde_json::from_value(record["output"].take()).ok()?;
        Some(Self {
            inputs: Inputs(serde_json::from_value(record["inputs"].take()).ok()?),
            has_written: record["has_written"] == true,
            output: output.map(|(has_passed, text)| Output { has_passed, text }),
        })
    }

    pub(super) fn write(&self, file: &Path) {
        let output = self.output.as_ref().map(|output| (output.has_passed, &output.text));
        let record =
            json!({ "inputs": self.inputs.0, "has_written": self.has_written, "output": output });
        // A run that cannot be recorded is repeated.
        let _ = cache::replace(file, record.to_string().as_bytes());
    }
}
