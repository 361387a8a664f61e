//! Golden files of runs, and the functions of `golden_file.rs`.

#[path = "golden_file.rs"]
mod file;

pub use file::*;

use distsys::draw::{Style, figure};
use distsys::sim::{Text, Trace};
use std::collections::BTreeSet;

/// Checks that the golden file contains all of these lines.
pub fn check_lines(name: &str, lines: &str) {
    assert!(!lines.is_empty(), "there is nothing to compare with {name}");
    let text = std::fs::read_to_string(path(name)).unwrap_or_default();
    let known: BTreeSet<_> = text.lines().collect();
    let new: Vec<_> = lines.lines().filter(|line| !known.contains(line)).collect();
    assert!(
        new.is_empty(),
        "{name} has no line {:?}, and {} more are missing. If they are right, run `cargo book bless` and read the difference.",
        new[0],
        new.len() - 1
    );
}

/// Compares a run with its golden files: the trace itself, and the figure that a page includes.
pub fn check_run(name: &str, caption: &str, trace: &Trace<Text>, style: &Style) {
    check(&format!("{name}.txt"), &trace.to_string());
    check(&format!("{name}.html"), &figure(name, caption, trace, style));
}
