//! Golden files: expected outputs that a person has reviewed.
//!
//! The pages of the notebook include these files. `cargo book bless` rewrites them; review the difference afterwards.
//!
//! Golden files and [pinned](pin) figures describe the course's own code, so nothing is compared or written once the
//! algorithms are [edited]. A guarantee therefore needs an assertion of its own. A test that is a recording as a whole has
//! a name that starts with `recorded_`, and is skipped after an edit.

use std::collections::BTreeSet;
use std::fmt::Debug;
use std::fs;
use std::panic::Location;
use std::path::{Path, PathBuf};
use std::sync::LazyLock;

use similar::{Algorithm, DiffTag, capture_diff_slices};
use walkdir::WalkDir;

use crate::effort::edited;

/// Says how to renew the golden files of the test that is running.
#[track_caller]
fn advice() -> String {
    let folder = Path::new(Location::caller().file()).iter().nth(1).unwrap_or_default();
    let is_topic = shell::code_folder().join("src/algorithms").join(folder).is_dir();
    let topic = if is_topic { format!(" {}", folder.display()) } else { String::new() };
    format!(
        "If the new output is right, run `cargo book bless{topic}` and review the difference. \
         If that changes nothing, run this test with BLESS=1."
    )
}

/// Returns the path of a file in `code/tests/golden`.
pub fn path(name: &str) -> PathBuf {
    shell::code_folder().join("tests/golden").join(name)
}

/// Compares `actual` with a file in `code/tests/golden`, or writes the file if `BLESS` is set.
#[track_caller]
pub fn check(name: &str, actual: &str) {
    check_file(&path(name), actual);
}

/// Compares `actual` with the golden file at `path`, or writes the file if `BLESS` is set.
#[track_caller]
pub fn check_file(path: &Path, actual: &str) {
    if edited() {
        return;
    }
    match difference(path, actual) {
        None => {}
        Some(_) if std::env::var_os("BLESS").is_some() => write(path, actual),
        Some(difference) => panic!("{} {difference}\n{}", path.display(), advice()),
    }
}

/// Checks that the golden file contains all of these lines.
#[track_caller]
pub fn check_lines(name: &str, lines: &str) {
    if edited() {
        return;
    }
    assert!(!lines.is_empty(), "there is nothing to compare with {name}");
    let text = fs::read_to_string(path(name)).unwrap_or_default();
    let known: BTreeSet<_> = text.lines().collect();
    let missing: Vec<_> = lines.lines().filter(|line| !known.contains(line)).collect();
    assert!(missing.is_empty(), "{name} lacks these lines:\n{}\n{}", missing.join("\n"), advice());
}

/// Asserts a figure that only describes the course's own code, such as a number of states or an exact time.
#[track_caller]
#[allow(clippy::needless_pass_by_value, reason = "a call reads like `assert_eq!`")]
pub fn pin<A: PartialEq<E> + Debug, E: Debug>(actual: A, expected: E) {
    if !edited() {
        assert_eq!(actual, expected);
    }
}

/// Describes how `actual` differs from the file, whose line endings may be those of Windows.
fn difference(path: &Path, actual: &str) -> Option<String> {
    let expected = match fs::read_to_string(path) {
        Ok(text) => text.replace("\r\n", "\n"),
        Err(error) => return Some(format!("cannot be read: {error}")),
    };
    if expected == actual {
        return None;
    }
    let old: Vec<_> = expected.split('\n').collect();
    let new: Vec<_> = actual.split('\n').collect();
    let mut report = "differs:\n".to_owned();
    let changes = capture_diff_slices(Algorithm::Myers, &old, &new);
    for change in changes.iter().filter(|change| change.tag() != DiffTag::Equal) {
        report += &format!("line {}:\n", change.old_range().start + 1);
        report.extend(old[change.old_range()].iter().flat_map(|line| ["- ", line, "\n"]));
        report.extend(new[change.new_range()].iter().flat_map(|line| ["+ ", line, "\n"]));
    }
    Some(report)
}

/// Replaces the file atomically, because other tests may be reading it.
fn write(path: &Path, text: &str) {
    let mut new = path.as_os_str().to_owned();
    new.push(".new");
    let written = fs::write(&new, text).and_then(|()| fs::rename(&new, path));
    written.expect("golden files can be written");
}

/// Formats a number with commas: `1,234,567`.
pub fn thousands(number: u64) -> String {
    match number {
        0..1_000 => number.to_string(),
        _ => format!("{},{:03}", thousands(number / 1_000), number % 1_000),
    }
}

/// Returns whether a page includes the golden file.
pub fn is_shown(name: &str) -> bool {
    static PAGES: LazyLock<String> = LazyLock::new(|| {
        let files = WalkDir::new(path("../../../src")).into_iter();
        let files = files.map(|file| file.expect("the pages can be listed").into_path());
        let pages = files.filter(|file| file.extension().is_some_and(|it| it == "md"));
        pages.map(|page| fs::read_to_string(page).expect("a page is text")).collect()
    });
    PAGES.contains(&format!("/{name}}}}}"))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn compared(expected: &str, actual: &str) -> Option<String> {
        let folder = tempfile::tempdir().expect("there is a temporary folder");
        let file = folder.path().join("golden.txt");
        write(&file, expected);
        difference(&file, actual)
    }

    #[test]
    fn a_difference_shows_every_changed_line() {
        let diff = compared("one\nsame\ntwo\n", "first\nsame\nsecond\n").expect("they differ");
        assert!(["one", "two", "first", "second"].iter().all(|it| diff.contains(it)), "{diff}");
    }

    #[test]
    fn only_the_line_endings_of_the_file_may_differ() {
        assert_eq!(compared("a\r\nb\r\n", "a\nb\n"), None);
        let different =
            [("a\n", "a\r\n"), ("a\n", "a"), ("...\n", "a\n"), ("[..]", "a"), ("a/b", "a\\b")];
        for (expected, actual) in different {
            assert!(compared(expected, actual).is_some(), "{expected:?} and {actual:?}");
        }
    }

    #[test]
    fn a_missing_file_differs_even_from_empty_output() {
        assert!(difference(&path("there-is-no-such-file"), "").is_some());
    }
}
