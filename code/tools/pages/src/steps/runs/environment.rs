//! The environment variables that a page's program sees. Its result is kept only while they stay
//! the same.

use std::collections::BTreeMap;
use std::env;
use std::ffi::{OsStr, OsString};
use std::process::Command;

use front::project::Project;

/// Variables that say only how the build was started. They differ between commands, so programs do
/// not get them.
const OF_THE_BUILD: [&str; 9] = [
    "BOOK_",
    "CARGO_MANIFEST_",
    "CARGO_PKG_",
    "DISTSYS_BUILD_",
    "DISTSYS_FRESH",
    "MDBOOK_",
    "OLDPWD",
    "RUST_RECURSION_COUNT",
    "SHLVL",
];

/// The variable by which the preprocessor hands its hash to the tests of `mdbook test`. These get
/// the same variables from the owner, but further ones from rustdoc instead of Cargo.
pub(crate) const HANDED_ON: &str = "BOOK_ENVIRONMENT";

fn is_hidden(name: &OsStr) -> bool {
    let name = name.to_string_lossy();
    // A shell sets these two to its last program and to its own folder.
    name == "_" || name == "PWD" || OF_THE_BUILD.iter().any(|start| name.starts_with(start))
}

/// Returns a hash of the variables that a program inherits.
pub(crate) fn hash(project: &Project) -> String {
    // `cargo run` puts build folders on the path for libraries, and these differ between commands.
    let target = project.target();
    let without_builds = |value: OsString| -> Vec<_> {
        env::split_paths(&value).filter(|entry| !entry.starts_with(&target)).collect()
    };
    let inherited = env::vars_os().filter(|(name, _)| !is_hidden(name));
    let seen: BTreeMap<_, _> =
        inherited.map(|(name, value)| (name, without_builds(value))).collect();
    env::var(HANDED_ON).unwrap_or_else(|_| ::cache::hash(&seen))
}

/// Keeps a program from inheriting any other variable.
pub(super) fn hide_others(command: &mut Command) {
    for (name, _) in env::vars_os().filter(|(name, _)| is_hidden(name)) {
        if command.get_envs().all(|(set, _)| set != name) {
            command.env_remove(name);
        }
    }
}
