//! Judges a run more strictly than its verdict does.

use distsys::scenarios::{Outcome, Outcomes, Report, Run, Scenario};
use distsys::search::shrink;

/// Judgements that excuse no guarantee.
pub trait Strict {
    /// Returns the report on the run as it was planned, without waiting for slow timers.
    fn strict_report(&self, scenario: &Scenario) -> Result<Report, String>;
    /// Returns the names of the guarantees that this report would call broken.
    fn strictly_broken(&self, scenario: &Scenario) -> Result<Vec<&'static str>, String>;
    /// Returns the names of the guarantees that are still broken when the verdict has waited.
    fn permanently_broken(&self, scenario: &Scenario) -> Result<Vec<&'static str>, String>;
}

impl Strict for Run {
    fn strict_report(&self, scenario: &Scenario) -> Result<Report, String> {
        let mut world = scenario.open(self)?;
        let error = self.finish(&mut *world).err();
        let (mut verdicts, mut undecided) = (Vec::new(), Vec::new());
        for (guarantee, outcome) in world.outcomes(error.is_none()) {
            match outcome {
                Outcome::Undecided(details) => undecided.push((guarantee, details)),
                decided => verdicts.push((guarantee, decided.violation())),
            }
        }
        let (healed, bound) = self.end(&*world);
        let (trace, went_on) = (world.trace(), world.now().saturating_sub(healed));
        let promised = self.promised(scenario, trace.nodes);
        Ok(Report { trace, verdicts, undecided, promised, went_on, bound, error })
    }

    fn strictly_broken(&self, scenario: &Scenario) -> Result<Vec<&'static str>, String> {
        let mut world = scenario.open(self)?;
        let is_over = self.finish(&mut *world).is_ok();
        Ok(broken(&world.outcomes(is_over)))
    }

    fn permanently_broken(&self, scenario: &Scenario) -> Result<Vec<&'static str>, String> {
        Ok(broken(&self.verdict(scenario)?.before_excuses()))
    }
}

fn broken(outcomes: &Outcomes) -> Vec<&'static str> {
    outcomes.iter().filter(|(_, it)| it.is_broken()).map(|(guarantee, _)| guarantee.name).collect()
}

/// Shrinks a run that breaks the guarantee with this name, and returns the smallest run found with its strict report.
pub fn smallest(scenario: &Scenario, run: &Run, guarantee: &str) -> Result<(Run, Report), String> {
    let run = shrink(scenario, run, guarantee)?.run;
    let report = run.strict_report(scenario)?;
    Ok((run, report))
}
