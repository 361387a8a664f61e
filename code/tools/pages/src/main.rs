//! The preprocessor as a program, which book.toml names.

use std::process::ExitCode;

use front::project::Project;
use pages::preprocess;

fn main() -> ExitCode {
    // mdBook asks `supports RENDERER` where book.toml lists no renderers.
    if std::env::args().len() > 1 {
        return ExitCode::SUCCESS;
    }
    match Project::find().and_then(|project| preprocess::run(&project)) {
        Ok(()) => ExitCode::SUCCESS,
        Err(what) => {
            eprintln!("error: {what}");
            ExitCode::FAILURE
        }
    }
}
