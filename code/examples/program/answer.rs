//! Runs the `main.rs` of an exercise's folder, or its `tests.rs`.
//!
//! Each folder's Cargo.toml names this file, so that the listing on the page need not check its
//! arguments.

use std::process::ExitCode;

mod answer {
    include!(concat!(env!("CARGO_MANIFEST_DIR"), "/main.rs"));

    /// The answer's `main` is private to this module.
    pub(crate) const MAIN: fn() = main;

    #[cfg(test)]
    mod tests {
        include!(concat!(env!("CARGO_MANIFEST_DIR"), "/tests.rs"));
    }
}

fn main() -> ExitCode {
    if let Some(argument) = std::env::args_os().nth(1) {
        // The package of exercise 4 is called `ex04-fifo-link`.
        let number = env!("CARGO_PKG_NAME")[2..4].trim_start_matches('0');
        eprintln!(
            "error: this program takes no arguments, but got {argument:?}. Change its constants in \
             main.rs, or see `cargo book exercise {number} --help` for a version with options."
        );
        return ExitCode::from(2);
    }
    answer::MAIN();
    ExitCode::SUCCESS
}
