//! Golden files of runs, and all of [`support::golden`].

pub use support::golden::*;

use distsys::draw::{Style, figure};
use distsys::sim::{Text, Trace};

/// Compares a run with its golden files: the trace itself, and the figure that a page includes.
#[track_caller]
pub fn check_run(name: &str, caption: &str, trace: &Trace<Text>, style: &Style) {
    check(&format!("{name}.txt"), &trace.to_string());
    check(&format!("{name}.html"), &figure(name, caption, trace, style));
}
