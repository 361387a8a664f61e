//! The judge behind *Edit and run* under `cargo book serve`. It prints its progress and its verdict as JSON.
//!
//! The server appends a `main` that calls [`judge`] to the reader's code. That process runs no handler itself. It
//! starts the same program again: as workers that grade, and as a witness that plays the run to be shown.

mod accident;
mod grading;
mod names;
mod output;
mod printing;
mod recording;
mod searching;
mod shown;
mod witness;

pub use printing::print;

use crate::solution::watchdog;
use crate::trials::watched::watched;
use crate::workers::pool;
use distsys::scenarios::Scenario;
use output::{Outcome, Verdict};
use std::process::ExitCode;
use templates::Template;

/// Judges the reader's code in each scenario whose name is `chosen`, up to the first in which it fails.
pub fn judge(scenarios: &[fn() -> Scenario], chosen: &[&str]) -> ExitCode {
    // A worker and a witness get the index of their scenario after the argument that names their role.
    let index = std::env::args().nth(2).and_then(|index| index.parse::<usize>().ok());
    if let Some(make) = index.and_then(|index| scenarios.get(index)) {
        let scenario = watched(make());
        if pool::is_worker() {
            watchdog::start(None);
            return pool::work(&scenario);
        }
        return witness::work(&scenario);
    }
    let verdict = verdict_in_all(scenarios, chosen)
        .unwrap_or_else(|reason| Verdict::new(Outcome::Unjudged, &reason));
    output::say("verdict", &verdict);
    if verdict.outcome == Outcome::Holds { ExitCode::SUCCESS } else { ExitCode::FAILURE }
}

fn verdict_in_all(scenarios: &[fn() -> Scenario], chosen: &[&str]) -> Result<Verdict, String> {
    let mut passes = Vec::new();
    for (index, make) in scenarios.iter().enumerate() {
        let scenario = make();
        if !chosen.contains(&scenario.name) {
            continue;
        }
        let scenario = watched(scenario);
        let verdict = match Template::of_scenario(scenario.name) {
            Ok(template) => grading::verdict(index, &scenario, template)?,
            Err(_) => searching::verdict(index, &scenario)?,
        };
        if verdict.outcome != Outcome::Holds {
            return Ok(verdict);
        }
        passes.push(verdict);
    }
    let mut verdict =
        passes.into_iter().reduce(Verdict::and).ok_or("there is no scenario to judge")?;
    let runs: usize = verdict.tried.iter().map(|it| it.count).sum();
    verdict.headline = format!("Every guarantee holds in {runs} runs.");
    verdict
        .remarks
        .insert(0, "That is no proof, because some mistakes show only in rare runs.".into());
    Ok(verdict)
}
