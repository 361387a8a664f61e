//! The places of an owner's code: their crate, and the modules that they have added to `distsys`.

use std::fs;

use crate::course::is_of_the_course;
use crate::project::Project;

/// The name of the owner's crate.
pub const CRATE: &str = "my_code";

/// Its folder, from the root of the notebook.
pub const FOLDER: &str = "code/my_code";

/// The modules that the course declares in `code/src/lib.rs`.
const OF_THE_COURSE: [&str; 2] = ["clock", "formats"];

/// Returns whether the notebook has the owner's crate.
pub fn has_crate(project: &Project) -> bool {
    project.root().join(FOLDER).join("Cargo.toml").is_file()
}

/// Returns whether a page, named from the root, is the owner's: one that they have added, or the one that shows their crate.
pub fn has_page(name: &str) -> bool {
    name == "src/my-code.md" || !is_of_the_course(name)
}

/// Returns the names of the modules that an owner has added to `distsys`. They may use any topic, so that the library
/// then compiles only with all of them.
pub fn modules_in_library(project: &Project) -> Vec<String> {
    let text = fs::read_to_string(project.code().join("src/lib.rs")).unwrap_or_default();
    let declared = text.lines().filter_map(module_in);
    declared.filter(|name| !OF_THE_COURSE.contains(name)).map(str::to_owned).collect()
}

/// Returns the module that a line declares at the top level of its file.
fn module_in(line: &str) -> Option<&str> {
    let code = line.split("//").next()?.trim_end();
    let is_nested = code.starts_with(' ') && !code.ends_with(';');
    let words = code.split([' ', '\t', ';', '{']).filter(|word| !word.is_empty());
    words.skip_while(|word| *word != "mod").nth(1).filter(|_| !is_nested)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_module_is_found_however_it_is_declared() {
        for line in ["mod a;", " pub mod a; // Mine.\r", "#[cfg(unix)] pub(crate) mod a {"] {
            assert_eq!(module_in(line), Some("a"), "{line}");
        }
        assert_eq!(["// mod a;", "    pub mod a {", "use model;"].map(module_in), [None; 3]);
    }

    #[test]
    fn the_course_s_modules_are_not_an_owner_s() {
        assert_eq!(modules_in_library(&Project::find().unwrap()), [""; 0]);
    }
}
