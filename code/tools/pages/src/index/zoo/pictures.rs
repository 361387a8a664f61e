//! The files of the riddles' pictures.
//!
//! Most are in `src/zoo/runs`. Those of mutants that give a solution away are stored with the golden files.

use std::fs;

use front::project::Project;

/// The folder of most pictures.
pub(crate) const PUBLIC: &str = "src/zoo/runs";
/// The folder of the pictures that give a solution away.
pub(crate) const STORED: &str = "code/tests/golden/zoo-of-solutions";

/// Returns the file of a mutant's picture from the root of the notebook, and its address on a page of the zoo.
pub(crate) fn of(project: &Project, mutant: &str) -> (String, String) {
    let stored = format!("{STORED}/{mutant}.svg");
    if project.root().join(&stored).is_file() {
        (stored, format!("../bundles/zoo/{mutant}.svg"))
    } else {
        (format!("{PUBLIC}/{mutant}.svg"), format!("runs/{mutant}.svg"))
    }
}

/// Returns the path in the site's folder `bundles` and the text of a mutant's picture, if it is a stored one.
pub(crate) fn copy(project: &Project, mutant: &str) -> Option<(String, String)> {
    let picture = fs::read_to_string(project.root().join(format!("{STORED}/{mutant}.svg")));
    Some((format!("zoo/{mutant}.svg"), picture.ok()?))
}
