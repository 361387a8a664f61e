//! Recognises the role of one file of code, without running it.

use super::download::Entry;
use super::source::{Language, extension, file_name, without_extension, without_text_suffix};
use regex_lite::Regex;
use std::borrow::Cow;
use std::sync::LazyLock;

/// The suffix that Canvas adds to a resubmitted file, and a browser to a second download. After `-7`, Canvas adds a UUID.
static COPY_SUFFIX: LazyLock<Regex> =
    pattern!(r"(-[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}|-\d+| ?\(\d+\))+$");

pub(super) struct Code<'a> {
    /// The path in the download.
    pub(super) path: &'a str,
    /// The path in the submission, with `util.py` for `util-1.py` or `util (1).PY`.
    pub(super) name: String,
    pub(super) language: Language,
    pub(super) bytes: &'a [u8],
    pub(super) text: Cow<'a, str>,
}

impl<'a> Code<'a> {
    pub(super) fn of(entry: &'a Entry, name: &str) -> Option<Self> {
        let (language, bytes) = (Language::of(name)?, entry.bytes()?);
        let name = without_text_suffix(name);
        let stem = COPY_SUFFIX.replace(without_extension(name), "");
        let name = format!("{stem}.{}", extension(name));
        let (text, _) = shell::decode_lossy(bytes);
        Some(Code { path: &entry.path, name, language, bytes, text })
    }

    /// Returns the folder in the submission, which is empty or ends with `/`.
    pub(super) fn folder(&self) -> &str {
        &self.name[..self.name.len() - file_name(&self.name).len()]
    }

    pub(super) fn is_saved_as_text(&self) -> bool {
        extension(self.path) == "txt"
    }

    pub(super) fn has_main_name(&self) -> bool {
        file_name(&self.name).eq_ignore_ascii_case(self.language.main_file())
    }

    /// Returns whether the file is a test, or one of the programs around a library in Rust.
    pub(super) fn is_accessory(&self) -> bool {
        let folder = file_name(self.folder().trim_end_matches('/'));
        let stem = without_extension(file_name(&self.name));
        let is_test = stem.split('_').any(|word| ["test", "tests", "conftest"].contains(&word));
        let is_program = self.text.contains("fn main(") && !self.text.contains("Layer for");
        let is_aside = ["tests", "examples", "benches", "bin"].contains(&folder);
        !self.has_main_name() && (is_test || is_program || is_aside)
    }

    pub(super) fn resembles_solution(&self) -> bool {
        let has = |text| self.text.contains(text);
        let has_nodes = match self.language {
            Language::Python => has("grade(") || has("distsys") && has("def on_"),
            Language::Rust => has("distsys"),
        };
        self.has_main_name() || has_nodes && !self.is_accessory()
    }

    /// Returns the words in the file's `import` or `mod` statements.
    pub(super) fn imported_words(&self) -> Vec<&str> {
        let keyword = if self.language == Language::Python { "import " } else { "mod " };
        let lines = self.text.lines().filter_map(|line| line.split(['#', '/']).next());
        let statements = lines.filter(|line| line.contains(keyword));
        statements.flat_map(|it| it.split(|c: char| !c.is_alphanumeric() && c != '_')).collect()
    }

    /// Returns the name by which other files import this one.
    pub(super) fn module(&self) -> &str {
        let path = without_extension(&self.name);
        file_name(path.trim_end_matches("/__init__").trim_end_matches("/mod"))
    }
}
