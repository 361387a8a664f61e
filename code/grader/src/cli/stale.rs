//! Notices when cargo has missed a change in a project.
//!
//! Cargo takes a file that is older than the last build for unchanged, and the files of an archive often are. So the
//! grader notes the sources of each program when it first runs, and compares them in later runs.

use cache::{Contents, Store};
use std::fs;
use std::path::{Path, PathBuf};
use std::time::SystemTime;

/// Returns a source that has changed since the program was compiled, although its date says otherwise. It is returned
/// only once, so the caller must have the program compiled again.
pub(crate) fn missed_change(project: &Path, program: &Path) -> Option<PathBuf> {
    let compiled = fs::metadata(program).and_then(|it| it.modified()).ok()?;
    let mut files = Vec::new();
    for part in ["src", "tests"] {
        shell::list_files(&project.join(part), &mut files);
    }
    let store = Store(templates::own_target(project).join("sources"));
    let (name, build) = (program.display().to_string(), format!("{compiled:?}"));
    let now = Contents::of(files.iter().map(|(path, ..)| path.as_path()));
    let mut older = files.iter().filter(|(_, date, _)| *date <= Some(compiled));
    let Some(known) = store.load(&name, &build) else {
        store.save(&name, &build, &now);
        return older.find(|(path, ..)| arrived(path) > Some(compiled)).map(|file| file.0.clone());
    };
    let (missed, ..) = older.find(|(path, ..)| !now.agrees_on(path, &known))?;
    store.save(&name, &build, &now);
    Some(missed.clone())
}

/// Returns when a file was last written or moved, whatever its date says. This shows a change between a build and its
/// first run.
#[cfg(unix)]
fn arrived(path: &Path) -> Option<SystemTime> {
    use std::os::unix::fs::MetadataExt as _;
    let file = fs::metadata(path).ok()?;
    let (seconds, nanos) = (file.ctime().try_into().ok()?, file.ctime_nsec().try_into().ok()?);
    Some(SystemTime::UNIX_EPOCH + std::time::Duration::new(seconds, nanos))
}

/// Returns `None`, because this system does not say so.
#[cfg(not(unix))]
fn arrived(_: &Path) -> Option<SystemTime> {
    None
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::time::Duration;

    /// The first day, which is in the future, so that no file arrives after a build.
    const START: u64 = 40_000;

    fn write(path: &Path, text: &str, day: u64) {
        fs::write(path, text).unwrap();
        let file = fs::File::options().write(true).open(path).unwrap();
        file.set_modified(SystemTime::UNIX_EPOCH + Duration::from_secs(day * 86_400)).unwrap();
    }

    #[test]
    fn only_a_change_with_an_older_date_than_the_program_is_missed() {
        let project = std::env::temp_dir().join(format!("stale-{}", std::process::id()));
        let (source, program) = (project.join("src/lib.rs"), project.join("program"));
        fs::create_dir_all(project.join("src")).unwrap();
        let after = |file: &Path, text, day| {
            write(file, text, START + day);
            missed_change(&project, &program)
        };
        write(&source, "right", START + 10);
        assert_eq!(after(&program, "first build", 20), None);
        assert_eq!(after(&source, "right", 5), None);
        assert_eq!(after(&source, "edited", 30), None);
        assert_eq!(after(&program, "second build", 40), None);
        assert_eq!(after(&source, "right", 10), Some(source.clone()));
        // The source has arrived after this build, which has never run.
        write(&source, "wrong", 10);
        write(&program, "third build", 20);
        assert_eq!(missed_change(&project, &program), cfg!(unix).then_some(source));
        fs::remove_dir_all(&project).unwrap();
    }
}
