//! Recorded outputs of the snippets: readers of a published page see them at once, even offline.
//!
//! `cargo book bless` writes the file, and `cargo book test --house-rules` compares it with fresh runs ([`fresh`]). Each recording
//! has a hash of its snippet and of all code that the snippet reaches. After an edit of that code the hash no longer
//! fits, and pages do not show the recording.

pub mod fresh;

use std::collections::BTreeMap;

use anyhow::{Context as _, Result};
use front::project::Project;
use serde_json::{Value, json};
use stamp::sha256;
use tokens::without_comments;

/// The file of the recordings, from the root of the notebook.
pub const FILE: &str = "code/tools/snippets/recorded.json";

/// The output of one snippet.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Recording {
    /// The page with the snippet, for people who read the file.
    pub page: String,
    /// `None` if it fails, or prints something else each time. The entry then only says that it has been tried.
    pub(crate) output: Option<String>,
}

/// The recordings by the hashes of their snippets.
pub type Recordings = BTreeMap<String, Recording>;

/// Reads the file. Without one, nothing is recorded.
pub fn read(project: &Project) -> Result<Recordings> {
    let Ok(text) = shell::read_text(project.root().join(FILE)) else {
        return Ok(Recordings::new());
    };
    let recording = |(hash, value): (&String, &Value)| {
        let lines: Option<Vec<String>> =
            serde_json::from_value(value.get("output")?.clone()).ok()?;
        let output = lines.map(|lines| lines.join("\n"));
        let page = value["page"].as_str()?.to_owned();
        Some((hash.clone(), Recording { page, output }))
    };
    let value: Value = serde_json::from_str(&text).context(FILE)?;
    let recordings = value.as_object().and_then(|all| all.iter().map(recording).collect());
    recordings.with_context(|| format!("{FILE} holds something else than recordings"))
}

/// Serialises the recordings with one line for each line of output, so that diffs are readable.
fn text_of(recordings: &Recordings) -> String {
    let entry = |(hash, Recording { page, output }): (&String, &Recording)| {
        let lines: Option<Vec<&str>> = output.as_ref().map(|text| text.split('\n').collect());
        (hash.clone(), json!({ "output": lines, "page": page }))
    };
    let all: serde_json::Map<String, Value> = recordings.iter().map(entry).collect();
    format!("{:#}\n", Value::Object(all))
}

/// Returns the hash of a snippet and of the part of the crate that it reaches. Comments and white space do not count.
pub fn hash_of(snippet: &str, bundle: &str) -> String {
    sha256([&without_comments(snippet), "\n", &without_comments(bundle)].concat(), 16)
}

#[cfg(test)]
mod tests {
    use super::*;
    use notes::fixture::Fixture;

    #[test]
    fn what_is_written_is_read_again() {
        let recording =
            |output: &str| Recording { page: "src/a.md".into(), output: Some(output.into()) };
        let recordings =
            Recordings::from([("01".into(), recording("a\n  b\n")), ("02".into(), recording(""))]);
        let fixture = Fixture::new(&[(FILE, &text_of(&recordings))]);
        assert_eq!(read(fixture.project()).unwrap(), recordings);
        assert_eq!(read(Fixture::new(&[]).project()).unwrap(), Recordings::new());
        assert!(read(Fixture::new(&[(FILE, "[1]")]).project()).is_err());
    }

    #[test]
    fn the_hash_changes_with_the_snippet_and_with_what_it_reaches() {
        let hash = hash_of("a();\n", "mod distsys {}");
        assert_eq!(hash_of("  a(); // Why?", "mod distsys {}"), hash);
        assert_ne!(hash_of("b();", "mod distsys {}"), hash);
        assert_ne!(hash_of("a();", "mod distsys { fn a() {} }"), hash);
    }
}
