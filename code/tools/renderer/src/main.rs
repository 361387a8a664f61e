//! `mdbook build`, and nothing else of mdBook: `renderer build ROOT --dest-dir FOLDER`.
//!
//! `cargo book` compiles and calls it where no mdBook is on the PATH. Compared with installing mdBook it saves the
//! crates of a web server, a file watcher and a command line, and Cargo.lock pins the rest.

mod log;

use std::env;
use std::ffi::OsString;
use std::path::Path;
use std::process::ExitCode;

use mdbook_driver::MDBook;

fn main() -> ExitCode {
    let arguments: Vec<OsString> = env::args_os().skip(1).collect();
    let [command, root, option, destination] = arguments.as_slice() else { return usage() };
    if command != "build" || option != "--dest-dir" {
        return usage();
    }
    log::to_standard_error();
    match build(Path::new(root), Path::new(destination)) {
        Ok(()) => ExitCode::SUCCESS,
        Err(error) => {
            // With all its causes.
            eprintln!("ERROR {error:#}");
            ExitCode::FAILURE
        }
    }
}

fn build(root: &Path, destination: &Path) -> Result<(), mdbook_driver::errors::Error> {
    let mut book = MDBook::load(root)?;
    book.config.build.build_dir = destination.to_path_buf();
    book.build()
}

fn usage() -> ExitCode {
    eprintln!("usage: renderer build ROOT --dest-dir FOLDER");
    ExitCode::FAILURE
}
