//! The hash of each file as it was last imported, which distinguishes an edit of the copy from one of the original.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::Path;

use anyhow::{Context as _, Result, bail};
use front::project::Project;
use pages::index::public::Names;
use pages::index::public::held_back::{HeldBack, write_private};
use pages::paths::IMPORTS as FILE;
use shell::update as update_file;

/// The part of the record that is not committed: that of private files, and of those that are yet to be judged.
const PRIVATE: &str = "own/private/imports.json";
/// The hashes of the files that an import was about to write when it was interrupted.
const ANNOUNCED: &str = "own/private/announced.json";

/// The hashes of each imported folder, by the path that leads there from the notebook.
type Record = BTreeMap<String, Hashes>;

/// Hashes, by the paths of their files below the imported folder.
pub(super) type Hashes = BTreeMap<String, String>;

pub(super) fn hash(content: &[u8]) -> String {
    stamp::sha256(content, 32)
}

/// Lets `work` change the hashes of a folder, and stores them even if it fails half-way.
pub(super) fn update<T>(
    project: &Project,
    folder: &Path,
    work: impl FnOnce(&mut Hashes) -> Result<T>,
) -> Result<T> {
    let (mut all, mut public) = read(project)?;
    let key = key_of(project, folder)?;
    for old in earlier_places(project, &all, &key)? {
        for record in [&mut all, &mut public] {
            let hashes = record.remove(&old).unwrap_or_default();
            record.entry(key.clone()).or_default().extend(hashes);
        }
    }
    // This import's announcement will replace any earlier one.
    write(project, all.clone(), &public)?;
    let result = work(all.entry(key).or_default());
    write(project, all, &public)?;
    if project.root().join(ANNOUNCED).exists() {
        fs::remove_file(project.root().join(ANNOUNCED)).context(ANNOUNCED)?;
    }
    result
}

/// Returns the keys under which a folder was imported before it moved. Fails if another folder has its
/// name, because one copy cannot mirror both.
fn earlier_places(project: &Project, all: &Record, key: &str) -> Result<Vec<String>> {
    if all.contains_key(key) {
        return Ok(Vec::new());
    }
    let namesakes: Vec<_> = all.keys().filter(|other| name_of(other) == name_of(key)).collect();
    if let Some(other) = namesakes.iter().find(|other| project.root().join(other).exists()) {
        bail!(
            "src/{} is the copy of {other}: give one of the two folders another name",
            name_of(key)
        );
    }
    Ok(namesakes.into_iter().cloned().collect())
}

/// Returns the copies that any import has made, by their paths below `src/`.
pub(super) fn all_copies(project: &Project) -> Result<BTreeSet<String>> {
    let all = read(project)?.0;
    Ok(all.iter().flat_map(|(key, hashes)| hashes.keys().map(|file| copy_of(key, file))).collect())
}

/// Notes the hashes that some copies are about to get, in case the import never stores its record.
pub(super) fn announce(project: &Project, folder: &Path, hashes: &Hashes) -> Result<()> {
    if hashes.is_empty() {
        return Ok(());
    }
    let announced = Record::from([(key_of(project, folder)?, hashes.clone())]);
    write_private(project, ANNOUNCED, &serde_json::to_string(&announced)?)
}

/// Two folders of one name must not replace each other's files, so the key is the whole path.
fn key_of(project: &Project, folder: &Path) -> Result<String> {
    Ok(relative(&project.root().canonicalize()?, folder))
}

/// Returns the path below `src/` of the copy of a file in the folder with this key.
fn copy_of(key: &str, file: &str) -> String {
    format!("{}/{file}", name_of(key))
}

fn name_of(key: &str) -> &str {
    key.rsplit('/').next().unwrap_or(key)
}

/// Leaves in the committed record only those files of `src/name` whose copies are neither held back nor ignored.
pub(super) fn sort(project: &Project, name: &str, held_back: &HeldBack) -> Result<()> {
    let ((all, mut public), mut names) = (read(project)?, Names::new(project.root()));
    for (folder, hashes) in &all {
        let part = public.entry(folder.clone()).or_default();
        for (file, hash) in hashes {
            let copy = copy_of(folder, file);
            if !Path::new(&copy).starts_with(name) {
                continue;
            }
            if held_back.entry_for(&copy).is_some() || names.is_ignored(&format!("src/{copy}"))? {
                part.remove(file);
            } else if project.src().join(&copy).exists() {
                part.insert(file.clone(), hash.clone());
            }
        }
    }
    write(project, all, &public)
}

/// Returns the whole record, and its committed part. That part wins, because it may have come from another computer.
fn read(project: &Project) -> Result<(Record, Record)> {
    let part = |name: &str| {
        let path = project.root().join(name);
        if !path.exists() {
            return Ok(Record::new());
        }
        serde_json::from_slice(&fs::read(&path).with_context(|| name.to_owned())?)
            .with_context(|| format!("{name} is damaged: restore it or delete it"))
    };
    let (mut all, public) = (part(PRIVATE)?, part(FILE)?);
    for (folder, hashes) in &public {
        all.entry(folder.clone()).or_default().extend(hashes.clone());
    }
    for (folder, hashes) in part(ANNOUNCED)? {
        let is_written = |(file, announced): &(String, String)| {
            let copy = fs::read(project.src().join(copy_of(&folder, file)));
            copy.is_ok_and(|copy| hash(&copy) == *announced)
        };
        let written: Hashes = hashes.into_iter().filter(is_written).collect();
        all.entry(folder).or_default().extend(written);
    }
    Ok((all, public))
}

/// Stores `all` hashes. Those of the files that `committed` has go into the committed part.
fn write(project: &Project, all: Record, committed: &Record) -> Result<()> {
    let [mut public, mut private] = <[Record; 2]>::default();
    for (folder, hashes) in all {
        for (file, hash) in hashes {
            let is_public = committed.get(&folder).is_some_and(|hashes| hashes.contains_key(&file));
            let part = if is_public { &mut public } else { &mut private };
            part.entry(folder.clone()).or_default().insert(file, hash);
        }
    }
    let text = |part: &Record| serde_json::to_string_pretty(part).map(|json| json + "\n");
    let is_wanted =
        |part: &Record, name: &str| !part.is_empty() || project.root().join(name).exists();
    if is_wanted(&private, PRIVATE) {
        write_private(project, PRIVATE, &text(&private)?)?;
    }
    if is_wanted(&public, FILE) {
        update_file(&project.root().join(FILE), text(&public)?).context(FILE)?;
    }
    Ok(())
}

/// Returns the path that leads from one folder to another.
fn relative(from: &Path, to: &Path) -> String {
    let shared = from.iter().zip(to).take_while(|(a, b)| a == b).count();
    let down = to.iter().skip(shared).map(|part| part.to_string_lossy());
    "../".repeat(from.iter().count() - shared) + &down.collect::<Vec<_>>().join("/")
}
