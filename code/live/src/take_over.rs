//! The lab in which a reader takes over a run of an algorithm that they have edited in a page.

use crate::project;
use distsys::scenarios::{Run, Scenario};
use lab::{Chapter, Lab, State};
use loopback::MARK;
use serde_json::{Value, json};
use std::process::ExitCode;

/// Answers the questions of a page until standard input ends. The lab opens with `run`, which is JSON, and has the name
/// that `cargo book serve` puts into the environment.
pub fn take_over(own: fn() -> Scenario, run: &str) -> ExitCode {
    let (Ok(run), Ok(name)) = (serde_json::from_str::<Run>(run), std::env::var("NOTEBOOK_LAB"))
    else {
        eprintln!("error: this program needs a run, and the name of its lab");
        return ExitCode::from(2);
    };
    grader::limit_this_process();
    let chapter = project::chapter(own);
    let lab = Lab { name: name.leak(), ..chapter.labs[0] };
    let chapter = Chapter { labs: vec![lab].leak(), ..chapter };
    let address = State { run, typed: None, ..State::of(&lab) }.address();
    for question in shell::questions() {
        let mut opening: Value = serde_json::from_str(&question).unwrap_or_default();
        let question = match opening.pointer_mut("/Open/address") {
            Some(asked) => {
                *asked = json!(address);
                opening.to_string()
            }
            None => question,
        };
        println!("{MARK}{}", crate::view::adapted(lab::answer(&chapter, &question)));
    }
    ExitCode::SUCCESS
}
