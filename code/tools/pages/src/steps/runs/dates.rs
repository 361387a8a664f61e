//! Makes cargo notice a source that was restored with its old date, as by `mv` or from an archive. Cargo goes by dates
//! alone, so it would run the program of the other version, and a page would show that one's picture, or pass its test.

use std::collections::BTreeSet;
use std::fs::{self, File};
use std::time::SystemTime;

use front::project::{Project, list_files};

use crate::cache;
use crate::index::code_hash;

/// Gives the present date to each source that has changed since the last call, and is dated before that call.
pub fn renew(project: &Project) {
    let record = project.target().join(cache::FOLDER).join("compiled.txt");
    let (old, mut new) = (fs::read_to_string(&record).unwrap_or_default(), String::new());
    let (known, last) = (
        old.lines().collect::<BTreeSet<_>>(),
        fs::metadata(&record).and_then(|it| it.modified()).ok(),
    );
    let mut files = Vec::new();
    ["src", "examples", front::owner::CRATE]
        .iter()
        .for_each(|folder| list_files(&project.code().join(folder), &mut files));
    for (file, date, _) in files {
        let line = format!(
            "{} {}",
            project.name_of(&file),
            code_hash::of_bytes(fs::read(&file).unwrap_or_default())
        );
        if date < last && !known.contains(&*line) {
            // A file that cannot be written keeps its date.
            let _ = File::options()
                .write(true)
                .open(&file)
                .and_then(|it| it.set_modified(SystemTime::now()));
        }
        new.extend([&line, "\n"]);
    }
    let _ = fs::create_dir_all(record.with_file_name(""))
        .and_then(|()| front::files::replace(&record, &new));
}
