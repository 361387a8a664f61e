//! The judge behind *Edit and run*. It says its progress and its verdict as JSON.
//!
//! The judge runs no handler itself. It has workers that grade, and a witness that plays the run to be shown. Under
//! `cargo book serve` these are processes, and on a published site they are instances of a WebAssembly module.

mod accident;
mod grading;
pub mod instances;
mod original;
mod output;
mod printing;
mod processes;
pub(crate) mod recording;
mod searching;
mod shown;
mod witness;

pub use original::{Original, of_the_course};
pub use printing::print;
pub use processes::{judge, judge_beside};

use crate::verdict::task::Player;
use distsys::scenarios::Scenario;
use output::{Outcome, Verdict};
use templates::Template;
use witness::{Ending, Question};

/// The workers and the witness for one scenario.
trait Runner: Player {
    /// Returns the index of the scenario in the reader's program.
    fn index(&self) -> usize;
    /// Returns whether the witness knows an original to compare the reader's code with.
    fn compares(&self) -> bool;
    /// Has a new witness answer a question.
    fn witness(&mut self, question: &Question) -> Result<Ending, String>;
}

/// Judges the reader's code in one scenario: by the steps of its project, or else by its search.
fn verdict(scenario: &Scenario, runner: &mut dyn Runner) -> Result<Verdict, String> {
    match Template::of_scenario(scenario.name) {
        Ok(template) => grading::verdict(runner, scenario, template),
        Err(_) => searching::verdict(runner, scenario),
    }
}

/// Returns the first of the verdicts that is no pass, or else a pass in all of their scenarios.
fn combined(verdicts: impl Iterator<Item = Result<Verdict, String>>) -> Verdict {
    let mut passes = Vec::new();
    for verdict in verdicts {
        match verdict {
            Ok(verdict) if verdict.outcome == Outcome::Holds => passes.push(verdict),
            Ok(verdict) => return verdict,
            Err(reason) => return Verdict::new(Outcome::Unjudged, &reason),
        }
    }
    let Some(mut verdict) = passes.into_iter().reduce(Verdict::and) else {
        return Verdict::new(Outcome::Unjudged, "there is no scenario to judge");
    };
    let runs: usize = verdict.tried.iter().map(|it| it.count).sum();
    verdict.headline = format!("Every guarantee holds in {runs} runs.");
    let caveat = match verdict.same_runs {
        Some(count) => format!(
            "No run behaved differently from the original, of {count} that were compared. So these runs have not tested your edit: it changes nothing, or only what they never reach."
        ),
        None => "That is no proof, because some mistakes show only in rare runs.".into(),
    };
    verdict.remarks.insert(0, caveat);
    verdict
}
