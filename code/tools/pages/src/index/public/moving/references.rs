//! Corrects the relative paths that a move would break: those in the files that move, and those that lead to them.

use std::fs;
use std::ops::Range;
use std::path::{Path, PathBuf};

use front::course::is_of_the_course;
use front::course::markdown::decoded;
use front::project::{Project, clean};
use notes::document::{Document, Edits};

use super::super::Inventory;
use super::Moves;
use crate::paths::with_slashes;
use crate::read::dialects::{retarget, targets};

/// Returns the new text of each of the owner's files that needs one, with its path after the `moves`. It reads the files
/// before they have moved.
pub(super) fn corrected(project: &Project, moves: &Moves) -> Vec<(String, String)> {
    let src = project.src();
    let Inventory { mut pages, files, .. } = Inventory::of(&src, "");
    pages.retain(|page| !is_of_the_course(&format!("src/{page}")));
    pages.push("SUMMARY.md".into());
    let manifests = files.into_iter().filter(|file| Path::new(file).ends_with("Cargo.toml"));
    let mut corrections = Vec::new();
    for file in pages.into_iter().chain(manifests) {
        let Ok(old) = fs::read_to_string(src.join(&file)) else { continue };
        let (document, place) = (Document::of(&old), Place { src: &src, moves, file: &file });
        let edits =
            if file.ends_with(".md") { place.in_page(&document) } else { place.in_manifest(&old) };
        let new = document.edited(&edits).text().to_owned();
        if new != old {
            corrections.push((moves.get(&file).unwrap_or(&file).clone(), new));
        }
    }
    corrections
}

/// The file from which paths lead.
struct Place<'a> {
    src: &'a Path,
    moves: &'a Moves,
    file: &'a str,
}

impl Place<'_> {
    fn in_page(&self, page: &Document) -> Edits {
        let mut edits = Edits::default();
        for (target, bytes) in targets(page) {
            let path = target.split(['#', '?']).next().unwrap_or_default();
            if let Some(new) = self.new_path(&decoded(path)) {
                let new = new.replace(' ', "%20") + &target[path.len()..];
                retarget(page.text(), bytes, &target, new, &mut edits);
            }
        }
        for bytes in paths_of_directives(page.text()) {
            let Some(new) = self.new_path(&page.text()[bytes.clone()]) else { continue };
            let needs_quotes = new.contains(' ') && !page.text()[..bytes.start].ends_with('"');
            edits.replace(bytes, if needs_quotes { format!("\"{new}\"") } else { new });
        }
        edits
    }

    /// A string that begins with `../` is the path of a dependency or of a source file.
    fn in_manifest(&self, text: &str) -> Edits {
        let mut edits = Edits::default();
        for (quote, _) in text.match_indices("\"../") {
            let start = quote + 1;
            let path = text[start..].split('"').next().unwrap_or_default();
            let Some(new) = self.new_path(path) else { continue };
            edits.replace(start..start + path.len(), new);
        }
        edits
    }

    /// Returns what must replace a path that leads to a file or a folder now, unless it will still lead there.
    fn new_path(&self, path: &str) -> Option<String> {
        let folder_of = |file: &str| self.src.join(file).with_file_name("");
        let old_target = clean(&folder_of(self.file).join(path));
        if path.is_empty() || Path::new(path).has_root() || !old_target.exists() {
            return None;
        }
        let new_folder = folder_of(self.moves.get(self.file).map_or(self.file, String::as_str));
        let new_target = self.moved(&old_target).unwrap_or(old_target);
        if clean(&new_folder.join(path)) == new_target {
            return None;
        }
        let (steps_up, shared) =
            new_folder.ancestors().enumerate().find(|(_, above)| new_target.starts_with(above))?;
        let way = "../".repeat(steps_up) + &with_slashes(new_target.strip_prefix(shared).ok()?);
        Some(if path.ends_with('/') && !way.ends_with('/') { way + "/" } else { way })
    }

    /// Returns the new place of a file that moves, or of a folder all of whose files do.
    fn moved(&self, target: &Path) -> Option<PathBuf> {
        let old = with_slashes(target.strip_prefix(self.src).ok()?);
        if let Some(new) = self.moves.get(&old) {
            return Some(self.src.join(new));
        }
        let Inventory { pages, files, .. } = Inventory::of(self.src, &old);
        let mut inner = pages.iter().chain(&files);
        let first = inner.next()?;
        let new_folder = self.moves.get(first)?.strip_suffix(&first[old.len()..])?;
        inner.all(|file| self.moves.contains_key(file)).then(|| self.src.join(new_folder))
    }
}

/// Returns the places of the paths in a text's `{{#name path}}`, also in code, and of the file after a `<` there.
fn paths_of_directives(text: &str) -> Vec<Range<usize>> {
    let mut paths = Vec::new();
    for (start, _) in text.match_indices("{{#").filter(|(at, _)| !text[..*at].ends_with('\\')) {
        let line = text[start..].lines().next().unwrap_or_default();
        let Some((directive, _)) = line.split_once("}}") else { continue };
        let Some((_, arguments)) = directive.split_once(' ') else { continue };
        let program = arguments.trim_start().trim_start_matches("--tests");
        let input = arguments.split_once(" < ").map(|(_, input)| input);
        for rest in [program].into_iter().chain(input).map(str::trim_start) {
            let path = match rest.strip_prefix('"') {
                Some(quoted) => quoted.split('"').next(),
                None => rest.split([' ', ':']).next(),
            };
            paths.extend(path.and_then(|path| text.substr_range(path)).map(Range::from));
        }
    }
    paths
}
