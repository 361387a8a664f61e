//! The names that the docs show outside a whole program: in a sentence, or in a fragment.

use std::collections::BTreeSet;

use notes::document::parser;
use pulldown_cmark::{Event, Tag, TagEnd};

use super::*;

/// The folders of the crates that readers' programs use.
const LIBRARIES: [&str; 7] =
    ["src", "grader/src", "live/src", "net/src", "zoo/src", "problems/src", "examples/notebook"];

/// The words that may stand between `pub` and a name.
const KEYWORDS: [&str; 8] = ["const", "enum", "fn", "mod", "static", "struct", "trait", "type"];

fn words(text: &str) -> impl Iterator<Item = &str> {
    text.split(|c: char| !c.is_alphanumeric() && c != '_').filter(|word| !word.is_empty())
}

/// Returns the words that a piece of code uses as the names of items, and as `.name` those that may be fields. That leaves
/// out its variables, and the words of a command.
fn names_in(code: &str) -> Vec<String> {
    let mut names = Vec::new();
    for word in words(code) {
        let field = format!(".{word}");
        let is_member = code.contains(&field);
        let is_called = code.contains(&format!("{word}("));
        let is_in_path = code.contains(&format!("::{word}")) || code.contains(&format!("{word}::"));
        if is_member || is_called || is_in_path || word.starts_with(char::is_uppercase) {
            names.push(word.to_owned());
        }
        names.extend(is_member.then_some(field));
        // A word by itself may mean an item or a field.
        names.extend((word == code).then(|| format!("`{word}`")));
    }
    names
}

/// Returns the names that a Markdown file has in backticks, or in a block of Rust.
fn shown_in(file: &Path) -> Vec<String> {
    let text = fs::read_to_string(file).unwrap();
    let (mut shown, mut is_rust) = (Vec::new(), false);
    for event in parser(&text) {
        match event {
            Event::Start(Tag::CodeBlock(kind)) => is_rust = format!("{kind:?}").contains("rust"),
            Event::End(TagEnd::CodeBlock) => is_rust = false,
            Event::Code(code) => shown.extend(names_in(&code)),
            Event::Text(code) if is_rust && !code.contains("{{#") => {
                let lines = code.lines().filter_map(|line| line.split("//").next());
                shown.extend(lines.flat_map(names_in));
            }
            _ => {}
        }
    }
    shown
}

/// Returns the names of the items and fields that are marked `pub`. With `only_visible`, hidden and deprecated ones are left out.
fn public_names(notebook: &Project, only_visible: bool) -> BTreeSet<String> {
    let mut names = BTreeSet::<String>::new();
    let folders = LIBRARIES.map(|folder| notebook.code().join(folder));
    for file in folders.iter().flat_map(|folder| files_below(folder, "rs").unwrap()) {
        let mut is_hidden = false;
        for line in fs::read_to_string(file).unwrap().lines().map(str::trim) {
            if line.starts_with('#') {
                is_hidden |= line.starts_with("#[doc(hidden)") || line.starts_with("#[deprecated");
                continue;
            }
            names.extend(declared_in(line).filter(|_| !(is_hidden && only_visible)));
            is_hidden = false;
        }
    }
    let alone = names.iter().map(|name| format!("`{}`", name.trim_start_matches('.')));
    &names | &alone.collect()
}

/// Returns the name that a line makes public, and that of a field as `.name`.
fn declared_in(line: &str) -> Option<String> {
    let rest = line.strip_prefix("pub ")?;
    let name = words(rest).find(|word| !KEYWORDS.contains(word)).filter(|word| *word != "use")?;
    let is_field = rest.starts_with(&format!("{name}:"));
    Some(if is_field { format!(".{name}") } else { name.to_owned() })
}

/// Returns the public names of the release that these Markdown files show.
pub(super) fn promised_in(docs: &[PathBuf]) -> BTreeSet<String> {
    let shown: BTreeSet<_> = docs.iter().flat_map(|file| shown_in(file)).collect();
    &shown & &public_names(&RELEASE, true)
}

#[needs::tools(releases)]
#[test]
fn the_names_in_the_docs_are_still_public() {
    let mut docs = files_below(&RELEASE.src(), "md").unwrap();
    docs.push(RELEASE.root().join("README.md"));
    let promised = &promised_in(&docs) | &fixture::names();
    assert!(promised.len() > 500, "only {} names were found", promised.len());
    let gone = &promised - &public_names(&NOW, false);
    assert!(gone.is_empty(), "the docs of the release show these names: {gone:?}");
}
