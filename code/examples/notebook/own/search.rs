//! Searches for a run that breaks a guarantee, and shrinks it.

use super::picture::picture;
use crate::{is_bad, verdicts};
use distsys::scenarios::{Report, Run, Scenario};
use distsys::search::smallest;
use distsys::sim::trace::Terms;
use distsys::sim::{Script, Trace, What};
use std::any::Any;
use std::fmt::Debug;
use std::panic::{AssertUnwindSafe, catch_unwind};

/// The number of seeds that a search tries, unless `--seeds` says otherwise.
pub(super) const SEEDS: u64 = 200;

pub(super) const NO_GUARANTEES: &str = "The algorithm has no guarantees, so nothing was checked. Add them with `.safety` and `.liveness`.";

/// An algorithm with its types erased.
pub(super) struct Subject {
    /// Makes its scenario. With a [`Whole`], it is the scenario in which that run is shrunk.
    pub(super) scenario: Box<dyn Fn(Option<Whole>) -> Scenario + Send + Sync>,
    /// The run that is shown without options.
    pub(super) usual: Run,
}

/// What shrinking must leave in a run. An owner's guarantee may take it for granted that all nodes take part, or that
/// the whole workload is there, and would then fail in a smaller run that shows no bug.
#[derive(Clone, Copy)]
pub(super) struct Whole {
    pub(super) nodes: u32,
    started: usize,
    requests: usize,
}

impl Whole {
    fn of<V: Terms>(trace: &Trace<V>) -> Self {
        let count =
            |is: fn(&What<V>) -> bool| trace.records.iter().filter(|it| is(&it.what)).count();
        let started = count(|what| matches!(what, What::Start));
        let requests = count(|what| matches!(what, What::Request { .. }));
        Whole { nodes: trace.nodes, started, requests }
    }

    pub(super) fn is_in<V: Terms>(self, trace: &Trace<V>) -> bool {
        let there = Whole::of(trace);
        there.started >= self.started && there.requests >= self.requests
    }
}

/// The smallest run found that goes wrong.
pub(super) struct Found {
    pub(super) run: Run,
    pub(super) report: Report,
    /// Its picture and its verdicts, for a terminal.
    pub(super) text: String,
}

impl Subject {
    /// Tries the run with the seeds from 1, until it breaks the guarantee with this name, or else until anything goes
    /// wrong.
    pub(super) fn search(
        &self,
        run: &Run,
        seeds: u64,
        guarantee: Option<&str>,
    ) -> Result<Option<Found>, String> {
        let scenario = (self.scenario)(None);
        for seed in 1..=seeds {
            let run = run.with_seed(seed);
            let report = report(&scenario, &run)?;
            if guarantee.map_or(is_bad(&report), |name| report.breaks(name).is_some()) {
                let heading = format!("The run with --seed {seed} goes wrong.");
                let found = self.shrunk(run, report);
                return Ok(Some(Found { text: format!("{heading} {}", found.text), ..found }));
            }
        }
        Ok(None)
    }

    /// Returns the smallest run found that breaks the same guarantee; the run itself if it cannot be shrunk.
    pub(super) fn shrunk(&self, run: Run, report: Report) -> Found {
        let smaller = || {
            let (guarantee, _) = report.broken()?;
            let whole = self.needed(&run, &report, guarantee.name);
            smallest(&(self.scenario)(Some(whole)), &run, guarantee.name).ok()
        };
        // The owner's code may panic in one of the many runs that shrinking tries.
        let smaller = catch_unwind(AssertUnwindSafe(smaller)).ok().flatten();
        let (run, report) = smaller.unwrap_or((run, report));
        let heading = match report.broken() {
            Some((guarantee, _)) => {
                format!("The smallest run found that breaks {}", guarantee.name)
            }
            None => "It cannot be finished".to_owned(),
        };
        let text = described(&(self.scenario)(None), &run, &report);
        Found { text: format!("{heading}:\n\n{text}"), run, report }
    }

    /// Returns what must stay in the run. The requests must stay if the guarantee does not even hold without any.
    fn needed(&self, run: &Run, whole_run: &Report, guarantee: &str) -> Whole {
        let scenario = (self.scenario)(None);
        let without = (0..scenario.requests_of(run).unwrap_or(0)).collect();
        let idle = run.clone().with_script(Script { without, ..Script::calm() });
        let holds = idle.report(&scenario).is_ok_and(|idle| idle.breaks(guarantee).is_none());
        let whole = Whole::of(&whole_run.trace);
        if holds { Whole { requests: 0, ..whole } } else { whole }
    }
}

/// Returns the picture and the verdicts of a run, and the assumptions of the model that it does not meet.
pub(super) fn described(scenario: &Scenario, run: &Run, report: &Report) -> String {
    let mut text = format!("{}\n{}", picture(report, &scenario.style), verdicts(report));
    let (assumed, met) = (scenario.model, run.model(report.trace.nodes));
    let mut compare = |is_worse: bool, assumed: &dyn Debug, met: &dyn Debug, advice: &str| {
        if is_worse {
            text += &format!("The layers assume {assumed:?}, but this run is {met:?}: {advice}.\n");
        }
    };
    compare(
        met.links > assumed.links,
        &assumed.links,
        &met.links,
        "leave out the faults of the network",
    );
    compare(
        met.nodes > assumed.nodes,
        &assumed.nodes,
        &met.nodes,
        "change MODEL, or leave out `recovery`",
    );
    compare(
        met.timing > assumed.timing,
        &assumed.timing,
        &met.timing,
        "add timing=synchronous:20ms to the faults, and leave out pauses and partitions",
    );
    text
}

/// Executes a run. If the owner's code panics, the error names the seed with which it did.
pub(super) fn report(scenario: &Scenario, run: &Run) -> Result<Report, String> {
    catch_unwind(AssertUnwindSafe(|| run.report(scenario))).unwrap_or_else(|panic| {
        Err(format!("the run with --seed {} panics: {}", run.seed, message(&*panic)))
    })
}

/// Returns the message of a panic.
pub(super) fn message(panic: &(dyn Any + Send)) -> &str {
    let text = panic.downcast_ref::<String>().map(String::as_str);
    text.or_else(|| panic.downcast_ref::<&str>().copied()).unwrap_or("no message")
}
