//! Golden files: expected outputs that a person has read and found right.
//!
//! The pages of the notebook include these files. `cargo book bless` rewrites them; read the
//! difference afterwards.

use std::path::{Path, PathBuf};
use std::sync::LazyLock;

/// Returns the path of a golden file: in the package's own folder `golden`, or in that of `tests`.
pub fn path(name: &str) -> PathBuf {
    let package = Path::new(env!("CARGO_MANIFEST_DIR"));
    let shared = package.ancestors().map(|folder| folder.join("tests/golden"));
    let mut folders = [package.join("golden")].into_iter().chain(shared);
    folders.find(|folder| folder.is_dir()).expect("code/tests/golden is there").join(name)
}

/// Compares `actual` with the golden file, or writes the file if `BLESS` is set.
pub fn check(name: &str, actual: &str) {
    let path = path(name);
    let expected = std::fs::read_to_string(&path).map(|text| text.replace("\r\n", "\n"));
    if expected.as_ref().is_ok_and(|expected| expected == actual) {
        return;
    }
    if std::env::var_os("BLESS").is_some() {
        // Other tests read golden files meanwhile, and must not see half of one.
        let new =
            path.with_file_name(format!("{}.new", path.file_name().unwrap_or_default().display()));
        let written = std::fs::write(&new, actual).and_then(|()| std::fs::rename(&new, &path));
        return written.expect("golden files can be written");
    }
    let expected =
        expected.unwrap_or_else(|error| panic!("{name}: {error}; `cargo book bless` writes it"));
    let lines = expected.lines().zip(actual.lines());
    let same = lines.take_while(|(expected, actual)| expected == actual).count();
    panic!(
        "{name} differs from its golden file from line {} on.\n\nexpected: {}\nactual:   {}\n\nIf the new one is right, \
         run `cargo book bless` and read the difference.",
        same + 1,
        expected.lines().nth(same).unwrap_or("(the end)"),
        actual.lines().nth(same).unwrap_or("(the end)"),
    );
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
    static PAGES: LazyLock<String> = LazyLock::new(|| text_below(&path("../../../src")));
    PAGES.contains(&format!("/{name}}}}}"))
}

/// Returns the text of all pages below this folder.
fn text_below(folder: &Path) -> String {
    let entries = std::fs::read_dir(folder).expect("the pages are there");
    let paths = entries.map(|entry| entry.expect("it can be read").path());
    let text = |path: PathBuf| match path.extension().and_then(|it| it.to_str()) {
        _ if path.is_dir() => text_below(&path),
        Some("md") => std::fs::read_to_string(path).expect("a page is text"),
        _ => String::new(),
    };
    paths.map(text).collect()
}
