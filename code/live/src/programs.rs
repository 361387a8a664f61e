//! The `main` of a project's program `live`, and that of a run that a reader takes over under `cargo book serve`.

use crate::take_over::TakenOver;
use crate::{engine, options, project, server};
use distsys::scenarios::Scenario;
use loopback::MARK;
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

/// Answers the questions of a page until standard input ends. The lab opens with `run`, which is JSON, and has the name
/// that `cargo book serve` puts into the environment.
pub fn take_over(own: fn() -> Scenario, run: &str) -> ExitCode {
    grader::limit_this_process();
    let name = std::env::var("NOTEBOOK_LAB").ok();
    let Some(lab) = name.and_then(|name| TakenOver::new(own, name, run).ok()) else {
        eprintln!("error: this program needs a run, and the name of its lab");
        return ExitCode::from(2);
    };
    for question in shell::questions() {
        println!("{MARK}{}", lab.answer(question));
    }
    ExitCode::SUCCESS
}
