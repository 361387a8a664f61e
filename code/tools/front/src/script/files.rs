//! The files that belong to a program in Python, as far as its text shows them.

use std::collections::BTreeSet;
use std::fs;
use std::path::{Path, PathBuf};

use super::{Script, is_python};
use crate::project::is_folder_of_a_tool;

/// The ways in which Python names the folder above its own.
const UPWARDS: [&str; 4] = ["\"..", "'..", "sys.path", ".parent.parent"];

impl Script {
    /// Returns the text of its Python, and its arguments as strings.
    pub fn text(&self) -> String {
        self.read().1
    }

    /// Returns whether it seems to use files in the folder above its own.
    pub fn looks_upwards(&self) -> bool {
        let text = self.text();
        UPWARDS.iter().any(|sign| text.contains(sign))
    }

    /// Returns the Python files in its folder, the packages there that these import, and the other files that they name.
    /// Pages, dot-files and the folders of tools are never among them.
    pub fn files(&self) -> BTreeSet<PathBuf> {
        self.read().0
    }

    fn read(&self) -> (BTreeSet<PathBuf>, String) {
        let mut all = Vec::new();
        list(self.folder(), &mut all);
        let mut files = BTreeSet::new();
        let mut text: String = self.arguments.iter().map(|word| format!("\"{word}\"\n")).collect();
        // Each new file of Python may name further files.
        loop {
            let is_new = |file: &PathBuf| !files.contains(file) && self.uses(file, &text);
            let new: Vec<_> = all.iter().filter(|file| is_new(file)).cloned().collect();
            if new.is_empty() {
                return (files, text);
            }
            for file in new.iter().filter(|file| is_python(file)) {
                text += &String::from_utf8_lossy(&fs::read(file).unwrap_or_default());
                text.push('\n');
            }
            files.extend(new);
        }
    }

    /// Returns whether a file below its folder belongs to it, given the `text` of its Python so far.
    fn uses(&self, file: &Path, text: &str) -> bool {
        let below = file.strip_prefix(self.folder()).unwrap_or(file);
        let parts: Vec<_> = below.iter().map(|part| part.to_string_lossy()).collect();
        match &parts[..] {
            [name] => is_python(file) || name == "requirements.txt" || is_named(name, text),
            [folder, .., name] if is_python(file) => {
                is_imported(folder, text) || is_quoted(folder, text) || is_quoted(name, text)
            }
            [folder, ..] => is_quoted(folder, text),
            [] => false,
        }
    }
}

/// Returns whether some Python has a file's name in a string, or a pattern such as `*.csv` that fits it.
pub fn is_named(file: &str, text: &str) -> bool {
    let pattern = file.rsplit_once('.').map(|(_, ending)| format!("*.{ending}"));
    is_quoted(file, text) || pattern.is_some_and(|pattern| text.contains(&pattern))
}

/// Returns whether a name is a whole part of a path in a string.
fn is_quoted(name: &str, text: &str) -> bool {
    text.match_indices(name).any(|(at, _)| {
        text[..at].ends_with(['"', '\'', '/', '='])
            && text[at + name.len()..].starts_with(['"', '\'', '/'])
    })
}

fn is_imported(package: &str, text: &str) -> bool {
    let imports = text.lines().map(str::trim_start);
    let imports = imports.filter(|line| line.starts_with("import ") || line.starts_with("from "));
    imports.flat_map(|line| line.split([' ', ',', '.'])).any(|word| word == package)
}

fn list(folder: &Path, files: &mut Vec<PathBuf>) {
    for entry in fs::read_dir(folder).into_iter().flatten().flatten() {
        let (path, name) = (entry.path(), entry.file_name().to_string_lossy().into_owned());
        if name.starts_with('.') || name.ends_with(".md") {
            continue;
        }
        // A link to a folder is not followed, because it may lead in a circle.
        if entry.file_type().is_ok_and(|kind| kind.is_dir()) && !is_folder_of_a_tool(&path) {
            list(&path, files);
        } else if path.is_file() {
            files.push(path);
        }
    }
}
