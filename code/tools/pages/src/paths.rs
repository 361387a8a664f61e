//! The files that several parts name, and the addresses under which pages are published.

use std::fs;
use std::path::Path;

use front::course::markdown::decoded;
use front::project::clean;
use unicode_normalization::UnicodeNormalization as _;

/// The page whose rows repeat the definitions of terms, below `src/`.
pub(crate) const GLOSSARY: &str = "glossary.md";
/// The page that shows the cards and holds the questions on the exercises, below `src/`.
pub(crate) const REVIEW: &str = "review.md";
/// The template for the head of all pages, from the root of the notebook. Every build writes it, and git ignores it.
pub const HEAD: &str = "code/web/theme/head.hbs";

/// The record of the imported files, from the root of the notebook. It is outside `src/`, so that the names of unlisted
/// notes are not published.
pub const IMPORTS: &str = "own/imports.json";

/// The folder of the records that name private files, from the root of the notebook.
pub const PRIVATE: &str = "own/private";
/// The record of what imports have held back.
pub(crate) const PRIVATE_RECORD: &str = "own/private/held-back.json";
/// The attachments of the pages that imports have held back, by their paths below `src/`. Only a preview
/// shows them.
pub const PRIVATE_ATTACHMENTS: &str = "own/private/attachments";

/// The size in bytes above which a file is not read, because it is neither a page nor a part of one.
const LARGEST: u64 = 4 << 20;

pub(crate) fn with_slashes(path: &Path) -> String {
    path.display().to_string().replace('\\', "/")
}

/// Returns a name with each accent joined to its letter, as keyboards type it. macOS saves the two apart.
pub(crate) fn composed(name: &str) -> String {
    if name.is_ascii() { name.to_owned() } else { name.nfc().collect() }
}

/// Returns the form in which names are compared, because editors mind neither their case nor how their accents are saved.
pub(crate) fn folded(name: &str) -> String {
    composed(name).to_lowercase()
}

/// Returns the file that a relative path on `page` names.
pub(crate) fn beside(page: &str, path: &str) -> String {
    with_slashes(&clean(&Path::new(page).with_file_name("").join(path)))
}

/// Returns the path that mdBook must use for a page. A README.md is the index of its folder, and characters that
/// would break the sidebar's script or an address are replaced by their codes. Other files keep their paths.
pub(crate) fn published(file: &str) -> String {
    if file.strip_suffix(".md").is_none() {
        return file.to_owned();
    }
    let (folder, name) = file.split_at(file.rfind('/').map_or(0, |slash| slash + 1));
    let name = if name.eq_ignore_ascii_case("README.md") { "index.md" } else { name };
    let safe =
        |c| if "'\"#?%:".contains(c) { format!("_{:x}", u32::from(c)) } else { String::from(c) };
    folder.chars().chain(name.chars()).map(safe).collect()
}

/// Returns the address of a page, or of another file, below `src/`.
pub fn address(file: &str) -> String {
    as_html(&published(file))
}

pub(crate) fn as_html(file: &str) -> String {
    file.strip_suffix(".md").map_or_else(|| file.to_owned(), |page| format!("{page}.html"))
}

/// Returns the file to which an address in the file `from` leads.
pub(crate) fn file_at(from: &str, address: &str) -> String {
    let mut file = decoded(address.split(['#', '?']).next().unwrap_or_default());
    if file.ends_with('/') {
        file += "index.html";
    }
    match file.strip_prefix('/') {
        Some(from_root) => beside("src/SUMMARY.md", from_root),
        None => beside(from, &file),
    }
}

/// Returns the text of a file that may be a page or a part of one. Pictures and the like would take minutes to parse.
pub fn text_in(file: &Path) -> Option<String> {
    fs::metadata(file).ok().filter(|it| it.len() <= LARGEST)?;
    let bytes = fs::read(file).ok()?;
    let (text, _) = shell::decode_lossy(&bytes);
    (!text.contains('\0')).then(|| text.into_owned())
}
