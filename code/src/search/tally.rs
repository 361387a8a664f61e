//! Counts over many runs: situations that occurred, and guarantees that were broken.

use scenarios::{Run, Scenario};
use simulator::marks::SITUATIONS;
use std::collections::BTreeMap;
use std::fmt;

/// Counts over many runs.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Tally {
    /// Number of runs.
    pub runs: u64,
    /// Number of runs within the model of the algorithm.
    pub promised: u64,
    /// For each situation that occurred, the number of runs in which it did, and how often it did
    /// in all.
    pub marks: BTreeMap<&'static str, (u64, u64)>,
    /// For each broken guarantee, the number of runs that broke it within the model, and beyond it,
    /// where nothing is guaranteed.
    pub broken: BTreeMap<&'static str, (u64, u64)>,
    /// Number of runs that broke any guarantee, within the model and beyond it.
    pub broken_runs: (u64, u64),
    /// Number of runs that could not be finished.
    pub errors: u64,
}

impl Tally {
    /// Counts the runs like this one with each of these seeds, and with each possible ending.
    ///
    /// Fails if a run does not fit the scenario.
    pub fn of(
        scenario: &Scenario,
        run: &Run,
        seeds: impl IntoIterator<Item = u64>,
    ) -> Result<Tally, String> {
        let nodes = scenario.parameters(&run.parameters)?.nodes();
        let mut tally = Tally::default();
        for run in seeds.into_iter().flat_map(|seed| run.with_seed(seed).endings(nodes)) {
            tally.add(scenario, &run)?;
        }
        Ok(tally)
    }

    fn add(&mut self, scenario: &Scenario, run: &Run) -> Result<(), String> {
        let report = run.verdict(scenario)?.report_as_planned(scenario);
        self.runs += 1;
        self.promised += u64::from(report.promised);
        self.errors += u64::from(report.error.is_some());
        for (mark, times) in report.marks() {
            let (runs, all) = self.marks.entry(mark).or_default();
            (*runs, *all) = (*runs + 1, *all + times);
        }
        let (within, beyond) = &mut self.broken_runs;
        let broken = u64::from(report.broken().is_some());
        *(if report.promised { within } else { beyond }) += broken;
        for (guarantee, _) in report.violations() {
            let (within, beyond) = self.broken.entry(guarantee.name).or_default();
            *(if report.promised { within } else { beyond }) += 1;
        }
        Ok(())
    }

    /// Fails with the names of those situations that never occurred, because the runs say nothing
    /// about them.
    pub fn require(&self, marks: &[&str]) -> Result<(), String> {
        let unknown = |mark: &&&str| SITUATIONS.iter().all(|(name, _)| *name != **mark);
        if let Some(unknown) = marks.iter().find(unknown) {
            return Err(format!("there is no mark {unknown:?}"));
        }
        let missing: Vec<_> =
            marks.iter().filter(|&&mark| !self.marks.contains_key(mark)).copied().collect();
        if missing.is_empty() {
            return Ok(());
        }
        Err(format!("none of the {} runs had: {}", self.runs, missing.join(", ")))
    }
}

/// Formats one line for each situation and for each broken guarantee.
impl fmt::Display for Tally {
    fn fmt(&self, f: &mut fmt::Formatter) -> fmt::Result {
        writeln!(f, "{} runs, {} within the model", self.runs, self.promised)?;
        for (mark, (runs, times)) in &self.marks {
            writeln!(f, "{mark:<36} {times} times in {runs} runs")?;
        }
        for (guarantee, (within, beyond)) in &self.broken {
            writeln!(f, "BROKEN {guarantee:<29} in {within} runs, in {beyond} beyond the model")?;
        }
        Ok(())
    }
}
