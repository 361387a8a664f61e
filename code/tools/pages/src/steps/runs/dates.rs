//! Makes cargo notice a source that was restored with its old date, as by `mv` or from an archive. Cargo goes by dates
//! alone, so it would run the program of the other version, and a page would show that one's picture, or pass its test.

use std::collections::BTreeMap;
use std::fs::{self, File};
use std::time::SystemTime;

use ::cache::{Store, hash_of_file};
use front::project::{Project, list_files};

use crate::cache;

const SOURCES: &str = "sources by name";

/// The hash of each source, by its path from the root of the notebook, which stays when the notebook moves.
type Hashes = BTreeMap<String, Option<String>>;

/// Gives the present date to each source that has changed since the last call, and is dated before that call.
pub fn renew(project: &Project) {
    let store = Store(project.target().join(cache::FOLDER).join("compiled"));
    let last_call = fs::metadata(&store.0).and_then(|folder| folder.modified()).ok();
    let before: Option<Hashes> = store.load(SOURCES, "");
    let mut files = Vec::new();
    for folder in ["src", "examples", front::owner::CRATE] {
        list_files(&project.code().join(folder), &mut files);
    }
    let mut now = Hashes::new();
    for (file, date, _) in &files {
        let name = project.name_of(file);
        let hash = hash_of_file(file);
        let has_changed = before.as_ref().is_some_and(|all| all.get(&name) != Some(&hash));
        if has_changed && *date < last_call {
            let opened = File::options().write(true).open(file);
            // A file that cannot be written keeps its date.
            let _ = opened.and_then(|file| file.set_modified(SystemTime::now()));
        }
        now.insert(name, hash);
    }
    store.save(SOURCES, "", &now);
}

#[cfg(test)]
mod tests {
    use notes::fixture::Fixture;

    use super::*;

    #[test]
    fn in_a_moved_notebook_only_a_changed_source_gets_a_new_date() {
        let names = ["code/src/same.rs", "code/src/restored.rs"];
        let fixture = Fixture::new(&[]);
        let [old, new] = ["old", "new"].map(|name| fixture.project().root().join(name));
        let write = |file: std::path::PathBuf, text: &str| {
            shell::replace(&file, text).unwrap();
            let file = File::options().write(true).open(file).unwrap();
            file.set_modified(SystemTime::UNIX_EPOCH).unwrap();
        };
        for name in names {
            write(old.join(name), "first");
        }
        renew(&Project::at(&old));
        fs::rename(&old, &new).unwrap();
        write(new.join(names[1]), "second");
        renew(&Project::at(&new));
        let dates = names.map(|name| fs::metadata(new.join(name)).unwrap().modified().unwrap());
        assert_eq!(dates.map(|date| date == SystemTime::UNIX_EPOCH), [true, false]);
    }
}
