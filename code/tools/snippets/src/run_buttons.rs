//! Data of a page's Run buttons: a script, the recorded outputs of its snippets, and for each snippet a file with the
//! part of the crate that it uses.
//!
//! The files are in `src/bundles`, from where mdBook copies them beside the pages. Git ignores them. They are named by
//! their contents, so equal ones are stored once and a page never loads an old one.

use std::collections::BTreeSet;
use std::fs;
use std::path::PathBuf;

use anyhow::{Context, Result};
use front::project::Project;
use notes::page::{Fence, fences};
use serde_json::json;
use sha2::{Digest, Sha256};

use crate::bundle::Library;
use crate::recorded::{self, Recordings, hash_of};

/// The folder of the files, below that of the notes.
pub const FOLDER: &str = "bundles";

const SCRIPT: &str = include_str!("run.js");

/// Keeps the reader's edits of snippets.
const EDITS: &str = include_str!("edits.js");

/// The maximum size in bytes of a snippet with its part of the crate. The Rust Playground has only 10 s to compile and
/// run it.
pub const MOST: usize = 100_000;

/// A generator of the data for the pages' Run buttons.
pub struct RunButtons<'t, 'a> {
    library: Library<'t, 'a>,
    folder: PathBuf,
    /// The names of the files that the pages need.
    files: BTreeSet<String>,
    recordings: Recordings,
}

impl<'t, 'a> RunButtons<'t, 'a> {
    /// Prepares the buttons, whose bundles come from `library`.
    pub fn new(project: &Project, library: Library<'t, 'a>) -> Result<Self> {
        let (folder, files) = (project.src().join(FOLDER), BTreeSet::new());
        Ok(Self { library, folder, files, recordings: recorded::read(project)? })
    }

    /// Returns the page with working Run buttons.
    pub fn add_to(&mut self, content: &str) -> Result<String> {
        let mut lines: Vec<String> = content.lines().map(str::to_owned).collect();
        let mut outputs = serde_json::Map::new();
        for fence in fences(content).iter().filter(|fence| has_button(fence)) {
            let code = unhidden(&fence.code);
            // Code that is not Rust goes to the compiler alone, which says what is wrong with it.
            let bundle = self.library.bundle(&code).unwrap_or_default();
            // mdBook makes a class of each word.
            if code.len() + bundle.len() > MOST {
                lines[fence.line - 1].push_str(",too-long");
            } else if !bundle.is_empty() {
                let name = self.write(&bundle)?;
                lines[fence.line - 1].push_str(&format!(",library-{name}"));
            }
            let hash = hash_of(&code, &bundle);
            if let Some(recording) = self.recordings.get(&hash) {
                lines[fence.line - 1].push_str(&format!(",recorded-{hash}"));
                outputs.insert(hash, json!(recording.output));
            }
        }
        // Printed text must not end the script.
        let outputs = json!(outputs).to_string().replace('<', "\\u003c");
        let recorded =
            format!("Object.assign((window.notebook ??= {{}}).recorded ??= {{}}, {outputs});");
        let page = lines.join("\n");
        let script = format!("<script>\n{recorded}\n{SCRIPT}{EDITS}</script>\n");
        Ok(if ends_in_a_block(&page) {
            format!("{script}\n{page}\n")
        } else {
            format!("{page}\n\n{script}")
        })
    }

    /// Writes a bundle where mdBook finds it, and returns its name. It is a script, so that pages opened from disk can
    /// load it.
    fn write(&mut self, bundle: &str) -> Result<String> {
        let hash = Sha256::digest(bundle);
        let name: String = hash.iter().take(8).map(|byte| format!("{byte:02x}")).collect();
        let file = format!("{name}.js");
        let path = self.folder.join(&file);
        if self.files.insert(file) && !path.exists() {
            let text = format!(
                "((window.notebook ??= {{}}).bundles ??= {{}})[\"{name}\"] = {};\n",
                json!(bundle)
            );
            let written = fs::create_dir_all(&self.folder).and_then(|()| fs::write(&path, text));
            written.with_context(|| path.display().to_string())?;
        }
        Ok(name)
    }

    /// Removes the bundles that no page needs any more. Other files in their folder stay.
    pub fn tidy(&self) {
        for entry in fs::read_dir(&self.folder).into_iter().flatten().flatten() {
            let file = entry.file_name().to_string_lossy().into_owned();
            let is_hash =
                |name: &str| name.len() == 16 && name.bytes().all(|c| c.is_ascii_hexdigit());
            if file.strip_suffix(".js").is_some_and(is_hash) && !self.files.contains(&file) {
                // A leftover file does no harm.
                let _ = fs::remove_file(entry.path());
            }
        }
    }
}

/// Returns whether the page has a Run button.
pub fn has_buttons(content: &str) -> bool {
    fences(content).iter().any(has_button)
}

/// Returns whether mdBook gives this block a Run button.
pub(crate) fn has_button(fence: &Fence) -> bool {
    let words = fence.info.split([',', ' ', '\t']).filter(|word| !word.is_empty());
    let words: Vec<_> = words.collect();
    let has_none = ["ignore", "noplayground", "noplaypen"].iter().any(|word| words.contains(word));
    words.first() == Some(&"rust") && (!has_none || words.contains(&"mdbook-runnable"))
}

/// Returns whether the last fence of a page is never closed, so that it would swallow any text after the page.
fn ends_in_a_block(page: &str) -> bool {
    let last = |text: &str| fences(text).pop().map(|fence| fence.code);
    last(&format!("{page}\n\na")) != last(&format!("{page}\n\nb"))
}

/// Returns a snippet as it is compiled: rustdoc hides the lines that begin with a hash and a space, and two
/// hashes stand for one.
pub(crate) fn unhidden(code: &str) -> String {
    let line = |line: &str| match line.trim_start() {
        "#" => String::new(),
        text if text.starts_with("##") => line.replacen('#', "", 1),
        text => text.strip_prefix("# ").unwrap_or(line).to_owned(),
    };
    code.lines().flat_map(|text| [line(text), "\n".to_owned()]).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::bundle::{Sources, tests::CRATE};
    use notes::fixture::Fixture;

    #[test]
    fn only_a_page_with_a_snippet_to_run_has_buttons() {
        assert!(has_buttons("```rust,editable\nlet x = 1;\n```\n"));
        assert!(!has_buttons("```rust,noplayground\nlet x = 1;\n```\n\n```text\nx\n```\n"));
        assert!(has_buttons("> ~~~rust\tignore mdbook-runnable\n> ~~~\n"));
        assert!(!has_buttons("```should_panic,rust\n```\n"), "the first word is the language");
    }

    #[test]
    fn no_snippet_stops_the_build() {
        let fixture = Fixture::new(&CRATE);
        let sources = Sources::read(&fixture.project().code()).unwrap();
        let tree = sources.tree().unwrap();
        let mut buttons = RunButtons::new(fixture.project(), Library::new(&tree)).unwrap();
        let pieces = "use |distsys|distsys::|::|link|Fifo|*|;|,|{}|()|{a}|[]|<|>|impl |for |as |self|\
            super|crate|mod |fn |match |=>|#|!|.|'|\"|\\|r#|/*|{|)|ü|\n| |let |=|$|macro_rules!";
        let pieces: Vec<_> = pieces.split('|').collect();
        for seed in 0..5_000 {
            let code = notes::stock::shuffled(&pieces, 1 + seed as usize % 8, seed);
            for code in [format!("use distsys::link;\n{code}"), format!("{code} distsys")] {
                let page = buttons.add_to(&format!("```rust\n{code}\n```\n")).unwrap();
                assert!(page.contains(&code));
            }
        }
    }

    #[test]
    fn a_fence_that_is_never_closed_does_not_show_the_script() {
        let fixture = Fixture::new(&CRATE);
        let sources = Sources::read(&fixture.project().code()).unwrap();
        let tree = sources.tree().unwrap();
        let mut buttons = RunButtons::new(fixture.project(), Library::new(&tree)).unwrap();
        let page = buttons.add_to("# Title\n\n```rust\nlet a = 1;\n").unwrap();
        assert_eq!(fences(&page)[0].code, "let a = 1;\n");
        assert!(page.contains(SCRIPT));
    }

    #[test]
    fn a_snippet_names_the_file_with_its_part_of_the_crate() {
        let fixture = Fixture::new(&CRATE);
        let project = fixture.project();
        let sources = Sources::read(&project.code()).unwrap();
        let tree = sources.tree().unwrap();
        let mut buttons = RunButtons::new(project, Library::new(&tree)).unwrap();
        let snippet = "```rust\n# use distsys::link::Fifo;\n```\n";
        let page = buttons
            .add_to(&format!("{snippet}\n{snippet}\n```rust\nfn main() {{}}\n```\n"))
            .unwrap();
        let files: Vec<_> = fs::read_dir(project.src().join(FOLDER)).unwrap().collect();
        assert_eq!(files.len(), 1, "equal bundles are stored once");
        let name = files[0].as_ref().unwrap().file_name().into_string().unwrap();
        let class = format!("```rust,library-{}\n", name.strip_suffix(".js").unwrap());
        assert_eq!(page.matches(&class).count(), 2, "{page}");
        assert!(!page.contains("mod distsys"), "the crate is no part of the page");
        buttons.files.clear();
        let mine = project.src().join(FOLDER).join("mine.js");
        fs::write(&mine, "").unwrap();
        buttons.tidy();
        let left = fs::read_dir(project.src().join(FOLDER)).unwrap().map(|it| it.unwrap().path());
        assert_eq!(left.collect::<Vec<_>>(), [mine]);
    }

    #[test]
    fn a_page_has_the_recordings_that_fit_its_snippets() {
        let hash = hash_of("print!(\"</script>\");\n", "");
        let recorded =
            json!({ &hash: { "page": "src/a.md", "output": ["</script>"] } }).to_string();
        let fixture = Fixture::new(&[("code/src/lib.rs", ""), (recorded::FILE, &recorded)]);
        let sources = Sources::read(&fixture.project().code()).unwrap();
        let tree = sources.tree().unwrap();
        let mut buttons = RunButtons::new(fixture.project(), Library::new(&tree)).unwrap();
        let page = buttons.add_to("```rust\nprint!(\"</script>\");\n```\n").unwrap();
        assert!(page.starts_with(&format!("```rust,recorded-{hash}\n")), "{page}");
        assert!(page.contains(&format!(r#""{hash}":"\u003c/script>""#)), "{page}");
        let edited = buttons.add_to("```rust\nprint!(\"2\");\n```\n").unwrap();
        assert!(edited.starts_with("```rust\n"), "{edited}");
    }

    #[test]
    fn hidden_lines_are_compiled() {
        assert_eq!(unhidden("# use a;\n#[b]\n#\n ## c\n"), "use a;\n#[b]\n\n # c\n");
    }
}
