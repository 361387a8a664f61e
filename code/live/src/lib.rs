//! Shows the nodes of a project in the browser: the stage of the live labs, served on 127.0.0.1.
//!
//! The page uses the scripts of the notebook. There they ask a WebAssembly module; here they ask
//! this program (`src/lab/program.js`), with the same questions and answers. The nodes run in a process of
//! their own (`engine.rs`), because unfinished code may loop forever.

mod engine;
mod options;
mod page;
mod project;
mod server;
mod take_over;
mod view;
mod watch;

pub use project::lab_of;
#[doc(hidden)]
pub use take_over::take_over;

use distsys::scenarios::Scenario;
use std::process::ExitCode;

/// Runs the program `live` of a project; for its `main`. `own` creates the scenario with the
/// project's nodes.
pub fn run(own: fn() -> Scenario) -> ExitCode {
    shell::end_when_output_closes();
    let chapter = project::chapter(own);
    if engine::is_wanted() {
        engine::work(&chapter);
        return ExitCode::SUCCESS;
    }
    match options::read().and_then(|options| server::serve(chapter, &options)) {
        Ok(()) => ExitCode::SUCCESS,
        Err(error) => {
            eprintln!("error: {error}");
            ExitCode::from(2)
        }
    }
}
