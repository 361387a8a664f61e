//! Finds the pages that look private, although no rule says so. Only their owner can list them.

use std::path::Path;

use notes::conventions::{Sign, signs};
use notes::dialects::FrontMatter;
use notes::document::Document;
use pages::index::public::text_in;

use super::renames::is_similar;

/// The properties in which owners describe the state of a page.
const PROPERTIES: [&str; 5] = ["tags", "tag", "keywords", "status", "visibility"];

/// Returns whether a page with this path below `folder` and this `text` looks private.
pub(super) fn looks_private(folder: &Path, page: &str, text: &str) -> bool {
    let body: Vec<_> = text.lines().skip(FrontMatter::of(text).lines).collect();
    let body = body.join("\n");
    let prose = without_code(&body);
    let is_journal = page.starts_with("journals/") && folder.join("logseq").is_dir();
    is_journal
        || has_telling_path(folder, page)
        || has_telling_property(&FrontMatter::of(text))
        || has_telling_property(&properties_in_text(&prose))
        || has_telling_tag(&prose)
        || has_second_front_matter(&body)
        || is_conflict_copy(folder, page, text)
}

fn without_code(text: &str) -> String {
    let mut prose = text.to_owned();
    for fence in Document::of(text).fences().into_iter().rev() {
        prose.replace_range(fence.bytes, "\n");
    }
    prose
}

/// Joplin exports its own front matter first, so that an owner's `publish: false` becomes text.
fn has_second_front_matter(body: &str) -> bool {
    FrontMatter::of(body.trim_start()).is_private() == Ok(true)
}

/// Returns whether a label is a word such as "private". The signs and numbers around it do not count, because owners
/// sort and decorate their labels with them, and Notion adds an id to each name.
fn is_telling(label: &str) -> bool {
    let is_word = |it: &&str| !it.is_empty() && it.chars().all(char::is_alphabetic);
    let words: Vec<_> = label.split(|c: char| !c.is_alphanumeric()).filter(is_word).collect();
    signs().any(|sign| matches!(sign, Sign::Suggests(its) if its == words.join(" ").to_lowercase()))
}

/// Returns whether such a word names a folder of the page, or stands in its name in capitals. Notion keeps the pages
/// below a page in a folder of the same name, so that folder counts too.
pub(super) fn has_telling_path(folder: &Path, page: &str) -> bool {
    let own_folder = page.strip_suffix(".md").filter(|it| folder.join(it).is_dir());
    let folders = own_folder.unwrap_or(page).rsplit('/').skip(usize::from(own_folder.is_none()));
    let capitals = page.split(|c: char| !c.is_alphabetic()).filter(|it| *it == it.to_uppercase());
    folders.chain(capitals).any(is_telling)
}

fn has_telling_property(properties: &FrontMatter) -> bool {
    let values: Vec<_> = PROPERTIES.iter().flat_map(|key| properties.values(key)).collect();
    properties.is_private() == Ok(true)
        || values.iter().flat_map(|value| value.split([',', '/', '`'])).any(is_telling)
}

/// Reads the lines `Key: value`, in which Notion, HackMD and many templates put a page's properties.
fn properties_in_text(prose: &str) -> FrontMatter {
    // A string of JSON is one of YAML too.
    let quoted = |text: &str| serde_json::json!(text.trim_matches(|c: char| !c.is_alphanumeric()));
    let pairs = prose.lines().filter_map(|line| line.split_once(':'));
    let lines: String =
        pairs.map(|(key, value)| format!("{}: {}\n", quoted(key), quoted(value))).collect();
    FrontMatter::of(&format!("---\n{lines}---\n"))
}

/// Returns whether such a word is a `#tag`, a level of a `#nested/tag`, Bear's `#tag with spaces#` or the kind of a
/// `[!callout]`.
fn has_telling_tag(prose: &str) -> bool {
    let words = prose.split_whitespace().map(|word| word.trim_start_matches('>'));
    let tags = words.filter_map(|word| word.strip_prefix('#').or(word.strip_prefix("[!")));
    let enclosed = prose.lines().flat_map(|line| line.split_inclusive('#').skip(1));
    let of_bear = enclosed.filter(|it| it.ends_with('#') && it.starts_with(char::is_alphabetic));
    tags.chain(of_bear).flat_map(|tag| tag.split('/')).any(is_telling)
}

/// OneDrive calls a conflict copy of `raft.md` after the computer, as in `raft-thinkpad.md`. Such a name may also be that
/// of another note, so the computer's name must be a usual one, or the two pages must have most lines in common.
fn is_conflict_copy(folder: &Path, page: &str, text: &str) -> bool {
    let name_begins = page.rfind('/').map_or(0, |slash| slash + 1);
    page.match_indices('-').filter(|(at, _)| *at > name_begins).any(|(at, _)| {
        let Some(original) = text_in(&folder.join(format!("{}.md", &page[..at]))) else {
            return false;
        };
        let rest = page[at + 1..].to_lowercase();
        signs().any(|sign| matches!(sign, Sign::Device(part) if rest.contains(part)))
            || is_similar(original.as_bytes(), text.as_bytes())
    })
}
