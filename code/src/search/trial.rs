//! A short test of an algorithm, for the snippets of the lessons.

use crate::{Find, Search};
use scenarios::{Scenario, scenarios};

/// Runs the scenario of this name with faults, once for each of the `seeds` and each of its
/// [hunts](Scenario::hunts) and once with [drawn faults](crate::drawn_run), and asserts that every run keeps the named `guarantees`.
///
/// # Panics
///
/// If a run breaks one of the guarantees, if a name is unknown, or if there is no seed.
#[track_caller]
pub fn assert_guarantees(name: &str, seeds: impl IntoIterator<Item = u64>, guarantees: &[&str]) {
    let all = scenarios();
    let Some(scenario) = all.iter().find(|scenario| scenario.name == name) else {
        let names: Vec<_> = all.iter().map(|scenario| scenario.name).collect();
        panic!("there is no scenario {name:?}; there are {}", names.join(", "));
    };
    match first_violation(scenario, &Vec::from_iter(seeds), guarantees) {
        Ok(None) => {}
        Ok(Some(message)) | Err(message) => panic!("{message}"),
    }
}

/// Returns a description of the first violation in the runs of [`assert_guarantees`].
///
/// Fails if the scenario lacks one of the guarantees, or if a run cannot be finished.
pub fn first_violation(
    scenario: &Scenario,
    seeds: &[u64],
    guarantees: &[&str],
) -> Result<Option<String>, String> {
    let name = scenario.name;
    let known: Vec<_> = scenario.promises.iter().map(|guarantee| guarantee.name).collect();
    if let Some(unknown) = guarantees.iter().find(|guarantee| !known.contains(guarantee)) {
        return Err(format!("{name} has no guarantee {unknown:?}; it has {}", known.join(", ")));
    }
    if seeds.is_empty() || guarantees.is_empty() {
        return Err(format!("a test of {name} needs at least one seed and one guarantee"));
    }
    let mut search = Search::among(scenario, scenario.hunts())?.only(guarantees.iter().copied());
    let mut found = search.find(|it| it.repeat(seeds.iter().copied()))?;
    if found.is_none() {
        found = search.find(|it| it.draw(seeds.iter().copied()))?;
    }
    let verdict = match (found, search.unfinished) {
        (Some(Find::Judged(verdict)), _) => *verdict,
        // This panics again, so that the test shows the message.
        (Some(Find::Panics(run)), _) => run.verdict(scenario)?,
        (None, Some(run)) => run.verdict(scenario)?,
        (None, None) => return Ok(None),
    };
    let seed = verdict.run.seed;
    let blamed = verdict.blamed().filter(|it| guarantees.contains(&it.name));
    match blamed.and_then(|it| Some((it.name, verdict.violation(it.name)?))) {
        Some((it, why)) => Ok(Some(format!("{name} breaks {it} with seed {seed}: {why}"))),
        None => {
            let error = verdict.error.as_deref().unwrap_or_default();
            Err(format!("{name} cannot finish a run with seed {seed}: {error}"))
        }
    }
}
