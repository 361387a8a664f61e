//! The commands of a project in Rust: `cargo test` and `cargo run`.

mod failed;
pub(crate) mod grade;
mod hints;
pub(crate) mod live;
mod marks;
pub(crate) mod own_build;
pub(crate) mod own_tests;
pub(crate) mod program;
mod stale;
mod stored;

use std::process::ExitCode;

/// 0 if all is well, 1 if a guarantee was broken, 2 if the options are wrong.
pub(crate) fn ended(all_is_well: Result<bool, String>) -> ExitCode {
    match all_is_well {
        Ok(true) => ExitCode::SUCCESS,
        Ok(false) => ExitCode::FAILURE,
        Err(error) => {
            eprintln!("error: {error}");
            ExitCode::from(2)
        }
    }
}
