//! Files that builders depend on, and that follow from the code. `cargo book bless` never rewrites them.

use std::fs;

/// Checks that a file below `code/grader` has this text. If not, writes the text to a temporary
/// file, and fails with the `effect` that a copy of it would have.
///
/// Does nothing while `cargo book bless` runs, which would stop before its other work.
#[track_caller]
pub(crate) fn check(name: &str, text: &str, effect: &str) {
    let source = shell::package_folder().join("../../grader").join(name);
    let fits = fs::read_to_string(&source).is_ok_and(|it| it.replace("\r\n", "\n") == text);
    if fits || std::env::var_os("BLESS").is_some() {
        return;
    }
    let new = shell::scratch_folder().join(name.replace('/', "-"));
    fs::write(&new, text).expect("a temporary file can be written");
    panic!(
        "{} no longer fits the code, and `cargo book bless` does not rewrite it.\n\
         Compare it with {}. If the change is right, copy that file over it. {effect}",
        source.display(),
        new.display()
    );
}
