//! The course's scenarios, shown like an algorithm of one's own.

use super::command;
use super::search::Subject;
use distsys::scenarios::{Run, Scenario, VERSION, scenarios};
use std::process::ExitCode;

/// Runs the program of the scenario that the first argument names.
pub fn show_scenario() -> ExitCode {
    let name = crate::selection();
    let all = scenarios();
    let Some(place) = all.iter().position(|scenario| scenario.name == name) else {
        let names: Vec<_> = all.iter().map(|scenario| scenario.name).collect();
        let names = names.join(", ");
        return crate::end(Err(format!(
            "there is no code/examples/{name}.rs, and no scenario of this name; the scenarios are {names}"
        )));
    };
    let scenario = Box::new(move || scenarios().swap_remove(place));
    crate::end(command::run(Subject { scenario, usual: usual(&all[place]), has_deadline: false }))
}

/// Returns the run with which the scenario's lab opens; without a lab, a short run with the scenario's usual faults.
fn usual(scenario: &Scenario) -> Run {
    let mut labs = lab::CHAPTERS.iter().flat_map(|chapter| chapter.labs);
    if let Some(lab) = labs.find(|lab| lab.scenario == scenario.name && !lab.typed) {
        return Run { version: VERSION, ..lab.run() };
    }
    let mut run = Run::new(scenario, 1);
    if let Some(short) = scenario.scenes().into_iter().next() {
        run.parameters = short.parameters;
    }
    if let Some(hunt) = scenario.hunts().into_iter().next() {
        run.faults = hunt.faults;
    }
    run
}
