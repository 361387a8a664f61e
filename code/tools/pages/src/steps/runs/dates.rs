//! Makes cargo notice a source that was restored with its old date, as by `mv` or from an archive. Cargo goes by dates
//! alone, so it would run the program of the other version, and a page would show that one's picture, or pass its test.

use std::fs::{self, File};
use std::time::SystemTime;

use ::cache::{Contents, Store};
use front::project::{Project, list_files};

use crate::cache;

const SOURCES: &str = "sources";

/// Gives the present date to each source that has changed since the last call, and is dated before that call.
pub fn renew(project: &Project) {
    let store = Store(project.target().join(cache::FOLDER).join("compiled"));
    let last_call = fs::metadata(&store.0).and_then(|folder| folder.modified()).ok();
    let before = store.load(SOURCES, "").unwrap_or_default();
    let mut files = Vec::new();
    for folder in ["src", "examples", front::owner::CRATE] {
        list_files(&project.code().join(folder), &mut files);
    }
    let now = Contents::of(files.iter().map(|(file, ..)| file.as_path()));
    for (file, date, _) in &files {
        if *date < last_call && !now.agrees_on(file, &before) {
            let opened = File::options().write(true).open(file);
            // A file that cannot be written keeps its date.
            let _ = opened.and_then(|file| file.set_modified(SystemTime::now()));
        }
    }
    store.save(SOURCES, "", &now);
}
