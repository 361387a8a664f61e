//! The golden files in `net/golden`.

use distsys::draw::{Style, figure};
use distsys::sim::{Text, Trace};

/// Compares `actual` with a golden file.
pub(crate) fn check(name: &str, actual: &str) {
    let folder = shell::package_folder().join("golden");
    support::golden::check_file(&folder.join(name), actual);
}

/// Compares a run with its golden files: the trace itself, and the figure that a page includes.
pub(crate) fn check_run(name: &str, caption: &str, trace: &Trace<Text>, style: &Style) {
    check(&format!("{name}.txt"), &trace.to_string());
    check(&format!("{name}.html"), &figure(name, caption, trace, style));
}
