//! Only `printed` takes `{:?}` output apart. This test looks for code that searches such text instead.

use std::fs;
use std::path::Path;

/// The folders below `code/` whose code reads traces.
const READERS: [&str; 9] = [
    "examples",
    "examples/notebook",
    "examples/program",
    "grader/src",
    "live/lab/src",
    "src/figures",
    "src/lectures",
    "src/properties",
    "src/scenarios",
];

/// The files that may search, with the number of lines that do, and the reason.
const ALLOWED: &[(&str, usize, &str)] = &[
    ("grader/src/above.rs", 2, "tidies a finished label, and splits a sentence of its own"),
    ("grader/src/evidence/state.rs", 2, "compares a node's state line by line, for advice only"),
    ("live/lab/src/look.rs", 1, "hides lines of a node's state"),
    ("src/figures/shared_label.rs", 1, "reads a long fraction, whose `Debug` is hand-written"),
    ("src/figures/style.rs", 2, "reads a finished label, and rewords an explanation"),
    ("src/lectures/remote_state.rs", 1, "replaces one timestamp by that of the lecture"),
];

const METHODS: &str = "contains starts_with ends_with strip_prefix strip_suffix split split_once rsplit \
                       rsplit_once trim_start_matches trim_end_matches replace replacen";

/// Returns whether a line calls a method of `str` with a literal that looks like a piece of `{:?}` output: it begins
/// with a capital letter, or has a bracket or a colon and a blank.
fn searches(line: &str) -> bool {
    let line = line.replace("&format!(", "");
    let is_printed = |after: &str| {
        let literal = after.split('"').next().unwrap_or(after);
        literal.starts_with(|c: char| c.is_ascii_uppercase())
            || ["(", ")", "[", "]", " {", " }", ": "].iter().any(|mark| literal.contains(mark))
    };
    METHODS.split(' ').any(|method| line.split(&format!(".{method}(\"")).skip(1).any(is_printed))
}

/// Adds the files with searches outside tests, each with the number of such lines.
fn scan(code: &Path, path: &str, found: &mut Vec<(String, usize)>) {
    if path.ends_with("tests.rs") || path.ends_with("/tests") {
        return;
    }
    if path.ends_with(".rs") {
        let source = fs::read_to_string(code.join(path)).expect("it is text");
        let lines = source.lines().take_while(|line| *line != "#[cfg(test)]");
        let count =
            lines.filter(|line| !line.trim_start().starts_with("//") && searches(line)).count();
        found.extend((count > 0).then(|| (path.to_string(), count)));
    } else if code.join(path).is_dir() {
        for entry in fs::read_dir(code.join(path)).expect("it is a folder") {
            let name = entry.expect("it can be listed").file_name();
            let name = name.to_string_lossy();
            // The other files in `examples` belong to the notebook's owner.
            let is_exercise =
                name.strip_prefix("ex").is_some_and(|it| it.starts_with(char::is_numeric));
            if path != "examples" || is_exercise {
                scan(code, &format!("{path}/{name}"), found);
            }
        }
    }
}

#[test]
fn no_further_code_searches_printed_values() {
    let code = Path::new(env!("CARGO_MANIFEST_DIR")).join("../..");
    let mut found = Vec::new();
    for folder in READERS {
        assert!(code.join(folder).is_dir(), "{folder} has moved");
        scan(&code, folder, &mut found);
    }
    found.sort();
    let allowed: Vec<_> =
        ALLOWED.iter().map(|(file, lines, _)| (file.to_string(), *lines)).collect();
    assert_eq!(
        found, allowed,
        "read values with `simulator::printed`, or give a reason in ALLOWED"
    );
}

#[test]
fn searches_for_names_and_fields_are_recognised() {
    assert!(searches(r#"packet.contains("Vote")"#));
    assert!(searches(r#"text.split_once(&format!("{field}: "))"#));
    assert!(!searches(r#"name.starts_with("fifo_link::")"#));
}
