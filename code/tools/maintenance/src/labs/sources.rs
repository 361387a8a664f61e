//! Hash of the labs' own sources.
//!
//! The algorithms are not part of it: their runs show whether they still behave the same (`traces.rs`). An edit that
//! only makes an algorithm clearer needs no new modules, and the history does not fill up with equal ones.

use std::fs;
use std::path::PathBuf;

use front::project::Project;
use notes::page::files_below;
use sha2::{Digest, Sha256};

/// The folders of Rust that the labs are written in, below `code/`.
const FOLDERS: [&str; 2] = ["live/lab/src", "live/lab/pages"];
/// Further sources.
const FILES: [&str; 1] = ["live/lab/Cargo.toml"];

/// Returns a hash of all sources without comments and blank lines, so that a better comment needs no new modules.
pub(super) fn hash(project: &Project) -> Result<String, String> {
    let mut files: Vec<PathBuf> = FILES.iter().map(|file| project.code().join(file)).collect();
    for folder in FOLDERS {
        files.extend(
            files_below(&project.code().join(folder), "rs")
                .map_err(|error| format!("{error:#}"))?,
        );
    }
    files.sort();
    let mut hash = Sha256::new();
    for path in files {
        let text =
            fs::read_to_string(&path).map_err(|error| format!("{}: {error}", path.display()))?;
        hash.update(project.name_of(&path));
        for line in text.lines().map(str::trim).filter(|line| counts(line)) {
            hash.update(line);
            hash.update("\n");
        }
    }
    Ok(hash.finalize().iter().take(16).map(|byte| format!("{byte:02x}")).collect())
}

fn counts(line: &str) -> bool {
    !line.is_empty() && !line.starts_with("//")
}

#[cfg(test)]
mod tests {
    use super::*;
    use notes::fixture::Fixture;

    fn hash_of(text: &str) -> String {
        let others = FILES.map(|file| (format!("code/{file}"), String::new()));
        let mut files: Vec<(&str, &str)> =
            others.iter().map(|(path, text)| (path.as_str(), text.as_str())).collect();
        files.extend([("code/live/lab/src/a.rs", text), ("code/live/lab/pages/a.rs", "")]);
        hash(Fixture::new(&files).project()).unwrap()
    }

    #[test]
    fn code_changes_the_hash_and_comments_do_not() {
        assert_eq!(hash_of("fn a() {}"), hash_of("/// Does nothing.\n\n  fn a() {}\n"));
        assert_ne!(hash_of("fn a() {}"), hash_of("fn b() {}"));
    }
}
