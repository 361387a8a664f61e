//! Changes the source of the notebook's crates in a project's manifests, and nothing else.

use super::pin::{Pin, Wanted};
use crate::moved::saved_like;
use anyhow::{Context, Result};
use front::project::clean;
use std::fs;
use std::path::{Path, PathBuf};
use toml_edit::visit_mut::{self, VisitMut};
use toml_edit::{DocumentMut, Item, Key, KeyMut, TableLike, Value};

/// The keys that choose a commit.
const REVISIONS: [&str; 3] = ["rev", "tag", "branch"];

/// A Cargo.toml.
pub(super) struct Manifest {
    folder: PathBuf,
    original: String,
    document: DocumentMut,
}

impl Manifest {
    pub(super) fn read(folder: &Path) -> Result<Self> {
        let file = folder.join("Cargo.toml");
        let name = || file.display().to_string();
        let original = fs::read_to_string(&file).with_context(name)?;
        Ok(Manifest {
            folder: folder.into(),
            document: original.parse().with_context(name)?,
            original,
        })
    }

    pub(super) fn save(&self) -> Result<()> {
        self.write(&saved_like(&self.original, &self.document))
    }

    pub(super) fn restore(&self) -> Result<()> {
        self.write(&self.original)
    }

    fn write(&self, text: &str) -> Result<()> {
        let file = self.folder.join("Cargo.toml");
        shell::replace(&file, text).with_context(|| format!("cannot write {}", file.display()))
    }

    /// Returns the repository and the revision that the project names already.
    pub(super) fn wanted(&self) -> Wanted {
        Wanted {
            url: self.of_distsys("git"),
            rev: REVISIONS.iter().find_map(|key| self.of_distsys(key)),
        }
    }

    fn of_distsys(&self, key: &str) -> Option<String> {
        let places = [Some(self.document.as_item()), self.document.get("workspace")];
        let value =
            places.iter().flatten().find_map(|it| it.get("dependencies")?.get("distsys")?.get(key));
        value?.as_str().map(String::from)
    }

    /// Returns the project's manifest and those of the builder's crates that it uses, with the notebook pinned.
    pub(super) fn pinned(self, pin: &Pin) -> Result<Vec<Manifest>> {
        let code = self.of_distsys("path").map(|path| Old::Folder(clean(&self.folder.join(path))));
        let old = code.or(self.of_distsys("git").map(Old::Repository));
        let old = old.context(
            "the project's Cargo.toml has no dependency `distsys` with a `path` or a `git`",
        )?;
        let mut pinning = Pinning { old, pin, crates: vec![self.folder], current: 0 };
        let mut manifests = Vec::new();
        while let Some(folder) = pinning.crates.get(pinning.current) {
            let mut manifest = Manifest::read(folder)?;
            pinning.visit_document_mut(&mut manifest.document);
            manifests.push(manifest);
            pinning.current += 1;
        }
        Ok(manifests)
    }
}

/// The place from which the project has got the notebook so far.
enum Old {
    Folder(PathBuf),
    Repository(String),
}

/// A walk through the dependencies of a project.
struct Pinning<'a> {
    old: Old,
    pin: &'a Pin,
    /// The project's folder, followed by those of the crates that were found in it.
    crates: Vec<PathBuf>,
    /// The index of the crate whose manifest is being visited.
    current: usize,
}

impl Pinning<'_> {
    fn dependency(&mut self, entry: &mut dyn TableLike) {
        let url = entry.get("git").and_then(Item::as_str);
        if matches!(&self.old, Old::Repository(old) if url == Some(old)) {
            return set_source(entry, self.pin);
        }
        let Some(path) = entry.get("path").and_then(Item::as_str) else { return };
        let folder = clean(&self.crates[self.current].join(path));
        if folder.starts_with(&self.crates[0]) && Path::new(path).is_relative() {
            if !self.crates.contains(&folder) {
                self.crates.push(folder);
            }
        } else if matches!(&self.old, Old::Folder(code) if folder.starts_with(code)) {
            set_source(entry, self.pin);
        } else {
            eprintln!(
                "note: a clone will not find your dependency in {path}; it needs a relative path inside the project"
            );
        }
    }
}

impl VisitMut for Pinning<'_> {
    fn visit_table_like_kv_mut(&mut self, key: KeyMut<'_>, item: &mut Item) {
        match item.as_table_like_mut() {
            Some(table) if key.get().ends_with("dependencies") => {
                let entries = table.iter_mut().filter_map(|(_, entry)| entry.as_table_like_mut());
                entries.for_each(|entry| self.dependency(entry));
            }
            _ => visit_mut::visit_table_like_kv_mut(self, key, item),
        }
    }
}

/// Puts `git` and `rev` where a dependency had its source and revision, with their comments.
fn set_source(entry: &mut dyn TableLike, pin: &Pin) {
    let has_revision = REVISIONS.iter().any(|key| entry.contains_key(key));
    let keys: Vec<Key> = entry.iter().filter_map(|(name, _)| entry.key(name).cloned()).collect();
    // A table can only grow at its end, so each key is removed and added in turn.
    for key in keys {
        let Some(item) = entry.remove(key.get()) else { continue };
        match key.get() {
            "path" | "git" if has_revision => {
                append(entry, "git", &key, in_place_of(&item, &pin.url));
            }
            "path" | "git" => {
                append(entry, "git", &key, toml_edit::value(&pin.url));
                entry.insert("rev", in_place_of(&item, &pin.commit));
            }
            name if REVISIONS.contains(&name) => {
                append(entry, "rev", &key, in_place_of(&item, &pin.commit));
            }
            name => append(entry, name, &key, item),
        }
    }
}

/// Adds a key with the spaces and the comment of an old one.
fn append(entry: &mut dyn TableLike, name: &str, old: &Key, item: Item) {
    entry.insert(name, item);
    if let Some(mut key) = entry.key_mut(name) {
        *key.leaf_decor_mut() = old.leaf_decor().clone();
    }
}

/// Returns a text with the spaces and the comment of an old value.
fn in_place_of(old: &Item, text: &str) -> Item {
    let mut value = Value::from(text);
    *value.decor_mut() = old.as_value().map(Value::decor).cloned().unwrap_or_default();
    Item::Value(value)
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Ways to write a dependency, each with the text between two of its keys.
    const FORMS: [(&str, &str); 4] = [
        ("]\n# Mine.\nNAME = { SOURCE } # Here.\n", ", "),
        ("]\nNAME = {optional=true, SOURCE, features=[ 'raft' ]}\n", ", "),
        (".NAME]\n# Mine.\nSOURCE # Here.\noptional = true\n", "\n"),
        ("]\n# Mine.\nNAME.SOURCE\nNAME.optional = true\n", "\nNAME."),
    ];
    const TABLES: [&str; 3] =
        ["dev-dependencies", "workspace.dependencies", "target.'cfg(unix)'.dependencies"];
    const SOURCES: [&str; 3] =
        ["path = '/old/codeBELOW'", "git = 'old'", "git = 'old';branch = 'main'"];
    const OTHERS: &str = "[[bin]]\npath = '/old/code/x.rs'\n[build-dependencies]\na.path = '/old/code-2'\nb.git = 'other'\nc = '1'\n";

    /// Returns the manifest with this number, in which the notebook's crates have this source.
    fn manifest(case: usize, source: &str) -> String {
        let entry = |(form, between): (&str, &str), name, below| {
            form.replace("SOURCE", source)
                .replace(';', between)
                .replace("NAME", name)
                .replace("BELOW", below)
        };
        let distsys = entry(FORMS[case % 4], "distsys", "");
        let zoo = entry(FORMS[case / 4 % 4], "zoo", "/zoo");
        let text = format!("[dependencies{distsys}[{}{zoo}{OTHERS}", TABLES[case % 3]);
        if case < 48 { text } else { format!("\u{feff}{}", text.replace('\n', "\r\n")) }
    }

    #[test]
    fn only_the_source_changes_however_a_manifest_is_written() {
        let folder = tempfile::tempdir().unwrap();
        let file = folder.path().join("Cargo.toml");
        let pin = Pin { url: "new".into(), commit: "abc".into() };
        for case in 0..96 {
            for source in SOURCES {
                fs::write(&file, manifest(case, source)).unwrap();
                Manifest::read(folder.path()).unwrap().pinned(&pin).unwrap()[0].save().unwrap();
                let expected = manifest(case, "git = \"new\";rev = \"abc\"");
                assert_eq!(fs::read_to_string(&file).unwrap(), expected);
            }
        }
    }
}
