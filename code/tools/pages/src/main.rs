//! The preprocessor as a program, which book.toml names. It also answers `cargo book exercise` about an owner's
//! exercises, and `cargo book private`.

use std::process::ExitCode;

use anyhow::Error;
use front::project::Project;
use pages::index::public::moving;
use pages::output::{exercise, exercise_index, preprocess};

fn main() -> ExitCode {
    let arguments: Vec<_> = std::env::args_os().skip(1).collect();
    let project = || Project::find().map_err(Error::msg);
    let result = match arguments.split_first() {
        None => project().and_then(|project| preprocess::run(&project)),
        Some((command, rest)) if command == "exercise" => {
            project().and_then(|project| exercise::run(&project, rest))
        }
        Some((command, rest)) if command == "private" => project().and_then(|project| {
            moving::run(&project, rest)?;
            exercise_index::renew(&project);
            Ok(())
        }),
        Some((command, [])) if command == preprocess::titles::ARGUMENT => {
            project().and_then(|project| preprocess::titles::run(&project))
        }
        // mdBook asks `supports RENDERER` where book.toml lists no renderers.
        Some(_) => Ok(()),
    };
    match result {
        Ok(()) => ExitCode::SUCCESS,
        Err(error) => {
            eprintln!("error: {error:#}");
            ExitCode::FAILURE
        }
    }
}
