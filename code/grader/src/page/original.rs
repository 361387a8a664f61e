//! Plays the unedited algorithm in the runs of the edited one. The page compares the two recordings.

use distsys::layer::NodeId;
use distsys::scenarios::{Run, Scenario, scenarios};
use distsys::search::{Budget, Method, Search};
use distsys::sim::hand::PendingEvent;
use distsys::sim::{Move, Text, Trace};
use std::collections::VecDeque;

/// Returns the unedited counterpart of a scenario, if there is one.
pub type Original = fn(&Scenario) -> Option<Scenario>;

/// The number of events of the search whose runs are compared.
const EVENTS: u64 = 20_000;
/// The number of records that are compared for each method of that search, and in one run.
const RECORDS: usize = 40_000;
const RECORDS_OF_A_RUN: usize = 2_000;

/// Returns the course's scenario of the same name.
pub fn of_the_course(edited: &Scenario) -> Option<Scenario> {
    scenarios().into_iter().find(|it| it.name == edited.name)
}

/// Returns the run in which the original gets what the edited scenario gets in `run`, of which this many records are shown.
///
/// A placement may ignore a parameter, as that of Raft with its own options does. Shrinking lowers such a parameter as far
/// as it goes. Only the original would obey it, and the report would blame the difference on the reader's edit.
pub(super) fn without_ignored_parameters(
    edited: &Scenario,
    run: &Run,
    records: usize,
) -> Result<Run, String> {
    let effects = Effects::of(edited, run, records)?;
    let mut run = run.clone();
    for parameter in edited.parameters {
        let mut without = run.clone();
        let was_set = without.parameters.remove(parameter.name).is_some();
        if was_set && Effects::of(edited, &without, records).is_ok_and(|it| it == effects) {
            run = without;
        }
    }
    Ok(run)
}

/// The parts of a run in which its parameters can show.
#[derive(PartialEq)]
struct Effects {
    first_states: Vec<Option<String>>,
    planned: Vec<PendingEvent>,
    trace: Trace<Text>,
}

impl Effects {
    fn of(scenario: &Scenario, run: &Run, records: usize) -> Result<Self, String> {
        let nodes = NodeId::all(scenario.parameters(&run.parameters)?.nodes());
        let mut world = scenario.open(run)?;
        let first_states = nodes.map(|node| world.state(node)).collect();
        let planned = world.pending();
        while world.records() < records && world.play(Move::Next).is_ok() {}
        Ok(Effects { first_states, planned, trace: world.trace() })
    }
}

/// Plays runs of every method in both scenarios. Returns their number if each has the same trace in both.
pub(super) fn same_runs(edited: &Scenario, original: &Scenario) -> Result<Option<usize>, String> {
    let mut count = 0;
    for method in Method::ALL {
        let mut left = RECORDS;
        for run in runs_of(original, method)? {
            let trace = beginning(edited, &run)?;
            if trace != beginning(original, &run)? {
                return Ok(None);
            }
            count += 1;
            left = left.saturating_sub(trace.records.len());
            if left == 0 {
                break;
            }
        }
    }
    Ok(Some(count))
}

/// Returns the runs that a method plays, the last one first: a search reports a run again with each fault that it adds.
///
/// The versions of one long run would take hundreds of megabytes, so it forgets those that the comparison cannot reach.
fn runs_of(scenario: &Scenario, method: Method) -> Result<VecDeque<Run>, String> {
    let (mut runs, mut records) = (VecDeque::new(), 0);
    let mut note = |run: &Run| {
        if runs.front() != Some(run) {
            records += least_records(run);
            runs.push_front(run.clone());
        }
        while let Some(oldest) = runs.pop_back_if(|it| records - least_records(it) >= RECORDS) {
            records -= least_records(&oldest);
        }
    };
    let mut budget = Budget::USUAL.with_events(EVENTS);
    budget.seeds /= 10;
    Search::new(scenario)?.reporting(&mut note).play(method, budget)?;
    Ok(runs)
}

/// Returns a lower bound on the compared records of a run, in which each fault and each packet with a fate has one.
fn least_records(Run { script, .. }: &Run) -> usize {
    (script.fates.len() + script.faults.as_ref().map_or(0, Vec::len)).min(RECORDS_OF_A_RUN)
}

fn beginning(scenario: &Scenario, run: &Run) -> Result<Trace<Text>, String> {
    let mut world = scenario.open(run)?;
    world.limit(RECORDS_OF_A_RUN);
    // A run that reaches the limit is compared up to there.
    let _ = run.finish(&mut *world);
    Ok(world.trace())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_the_last_versions_of_a_long_run_are_kept() {
        let link = scenarios().into_iter().find(|it| it.name == "fifo-link").unwrap();
        let runs = runs_of(&link, Method::Guided).unwrap();
        assert!(runs.iter().any(|run| least_records(run) == RECORDS_OF_A_RUN), "no run is long");
        assert!(runs.len() < 100, "{} runs are kept", runs.len());
        let compared = runs.iter().map(|run| beginning(&link, run).unwrap().records.len());
        assert!(compared.sum::<usize>() >= RECORDS);
    }
}
