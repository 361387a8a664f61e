//! The folders and programs of the checkout in which a test or a benchmark runs.
//!
//! Cargo does not rebuild a checkout that has been copied, so a path from `env!` would still lead to the original.

use std::path::{Path, PathBuf};
use std::sync::LazyLock;
use std::{env, fs};

use crate::cargo::{Folders, cargo};

/// Returns the folder of the package whose test is running. Cargo names it, and also starts the test there.
pub fn package_folder() -> PathBuf {
    let named = env::var_os("CARGO_MANIFEST_DIR").map(PathBuf::from);
    named.or_else(|| env::current_dir().ok()).unwrap_or_default()
}

/// Returns the folder `code` around that package.
pub fn code_folder() -> PathBuf {
    let package = package_folder();
    let code = package.ancestors().find(|folder| folder.join("tools/front").is_dir());
    code.unwrap_or(&package).to_owned()
}

/// Returns a folder among the build results, for files that may stay from one run to the next.
pub fn scratch_folder() -> &'static Path {
    static FOLDER: LazyLock<PathBuf> = LazyLock::new(|| {
        let folders = Folders::of(cargo().arg("metadata").current_dir(code_folder()));
        let scratch =
            folders.map_or_else(|| code_folder().join("target"), |all| all.target).join("tmp");
        // Whoever writes there next reports the failure.
        let _ = fs::create_dir_all(&scratch);
        scratch
    });
    &FOLDER
}

/// Returns the path of a program of the package whose test is running.
///
/// Cargo names it at run time only from Rust 1.94 on, so the path from compile time is the last resort.
#[macro_export]
macro_rules! program {
    ($name:literal) => {
        $crate::program_or($name, env!(concat!("CARGO_BIN_EXE_", $name)))
    };
}

/// The part of [`program!`] that happens at run time.
#[doc(hidden)]
pub fn program_or(name: &str, compiled: &str) -> String {
    env::var(format!("CARGO_BIN_EXE_{name}")).unwrap_or_else(|_| compiled.to_owned())
}
