//! The mdBook preprocessor as a program of its own (package `pages`), which book.toml names.
//!
//! A reader of `mdbook serve` waits until it is compiled, so it has none of the tool's other modules and needs
//! neither a web server nor derived serialisation. `cargo book serve` uses the tool itself as the preprocessor.

#![allow(dead_code, unused_imports, reason = "the tool uses more of the modules that both share")]

mod bundle;
mod cards;
mod contents;
mod dedent;
mod diagrams;
mod edited_labs;
mod externs;
#[cfg(test)]
mod fixture;
mod generated;
mod glossary;
mod html;
mod include;
mod outline;
mod page;
mod preprocess;
mod problem;
mod recorded;
mod run_buttons;
mod runs;
mod settings;
mod snippets;
mod solutions;
#[cfg(test)]
mod stock;
mod zoo;

use front::{course, project};
use std::process::ExitCode;

fn main() -> ExitCode {
    // mdBook asks `supports RENDERER` where book.toml lists no renderers.
    if std::env::args().len() > 1 {
        return ExitCode::SUCCESS;
    }
    match project::Project::find().and_then(|project| preprocess::run(&project)) {
        Ok(()) => ExitCode::SUCCESS,
        Err(what) => {
            eprintln!("error: {what}");
            ExitCode::FAILURE
        }
    }
}
