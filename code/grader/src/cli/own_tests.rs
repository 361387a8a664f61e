//! Runs a builder's own tests on the mutants of the zoo, which they should catch, and on correct
//! solutions, which should pass.

use super::own_build::{self, Caller};
use super::stored::{self, FOLDER};
use crate::report::focus::focus;
use crate::report::shown::for_terminal;
use crate::report::text::capitalised;
use crate::solution::guard::{self, ANSWERS, LEADS};
use crate::solution::limits;
use crate::trials::watched::watched;
use distsys::draw::Style;
use distsys::layer::Service;
use distsys::scenarios::{Guarantee, Judge, Run, Scenario};
use distsys::sim::erased::ServiceTerms;
use distsys::sim::trace::Trace;
use distsys::spec::{Kind, Verdict};
use std::collections::BTreeMap;
use std::process::ExitCode;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::sync::{Mutex, PoisonError};
use std::thread;

/// A builder's tests for nodes that implement `S`.
pub struct OwnTests<S: Service> {
    /// The property that must hold in every run.
    pub property: fn(&Trace<ServiceTerms<S>>) -> Verdict,
    /// Makes a run that reveals bugs.
    pub scenario: fn(&Scenario) -> Run,
}

/// Scenarios with their descriptions.
pub type Named = Vec<(&'static str, Scenario)>;

/// The number of seeds for each kind of random run.
const SEEDS: u64 = 4;

/// The maximum number of records in a run. Only runs in which nodes send more and more packets
/// reach it.
const ENDLESS: usize = 50_000;

/// The run that the property rejects, if any, and whether the scenario breaks a guarantee.
type Caught = Result<(Option<Against>, bool), String>;

struct Against {
    run: Run,
    /// The property's explanation.
    says: String,
    /// The run for a terminal; of a long run, only the decisive part.
    events: String,
}

impl Against {
    /// Prints why the property rejects a correct solution, and stores the run for a replay.
    fn tell(&self, name: &str) -> Result<(), String> {
        println!("✗ Your property rejects a correct solution: {name}\n");
        println!("  It says: {}\n", capitalised(&self.says));
        for line in self.events.lines() {
            println!("  {line}");
        }
        let run = serde_json::to_string(&self.run).map_err(|error| error.to_string())?;
        stored::write("own.json", &run)?;
        println!("\n  The run with your nodes   cargo run -- --replay {FOLDER}/own.json\n");
        Ok(())
    }
}

impl<S: Service> OwnTests<S> {
    /// The `main` of these tests: prints which mutants they catch. Fails if a correct solution does
    /// not pass.
    pub fn main(&self, mutants: Named, correct: Named) -> ExitCode {
        if shell::selected_tests(&["own_tests"], std::env::args_os().skip(1)).is_empty() {
            return ExitCode::SUCCESS;
        }
        // The mistake of a mutant may be that it panics.
        guard::keep_panics_quiet();
        let is_own = own_build::ensure(Caller::OwnTests);
        super::ended(is_own.and_then(|()| self.judge(mutants, correct)))
    }

    fn judge(&self, mutants: Named, correct: Named) -> Result<bool, String> {
        let mut passes = true;
        for (name, caught) in self.all(correct) {
            let (against, by_run) = caught?;
            if let Some(against) = against {
                passes = false;
                against.tell(name)?;
            }
            if by_run {
                passes = false;
                println!(
                    "✗ Your scenario asks for more than is guaranteed. This is correct, and fails: {name}"
                );
            }
        }
        let (mut by_property, mut by_scenario) = (0, 0);
        println!("\nproperty  scenario  mutant");
        let all = mutants.len();
        for (name, caught) in self.all(mutants) {
            let (run, by_run) = caught?;
            let mark = |caught| if caught { "✓" } else { "–" };
            println!("{:^8}  {:^8}  {name}", mark(run.is_some()), mark(by_run));
            by_property += usize::from(run.is_some());
            by_scenario += usize::from(by_run);
        }
        println!(
            "\nOf {all} mutants, your property catches {by_property}, and your scenario {by_scenario}."
        );
        Ok(passes)
    }

    /// Runs the tests on each of these scenarios, on all cores. The results are in the order of the
    /// scenarios.
    fn all(&self, scenarios: Named) -> impl Iterator<Item = (&'static str, Caught)> {
        let ready = |(name, scenario)| (name, with_an_end(watched(scenario)));
        let scenarios: Vec<_> = scenarios.into_iter().map(ready).collect();
        let next = AtomicUsize::new(0);
        let caught = Mutex::new(BTreeMap::new());
        let work = || {
            loop {
                let place = next.fetch_add(1, Ordering::SeqCst);
                let Some((name, scenario)) = scenarios.get(place) else { return };
                let found = self.catch(scenario);
                let mut caught = caught.lock().unwrap_or_else(PoisonError::into_inner);
                caught.insert(place, (*name, found));
            }
        };
        thread::scope(|scope| {
            for _ in 0..thread::available_parallelism().map_or(1, usize::from) {
                scope.spawn(work);
            }
        });
        caught.into_inner().unwrap_or_else(PoisonError::into_inner).into_values()
    }

    fn catch(&self, scenario: &Scenario) -> Caught {
        let guarantee = Guarantee { name: "yours", says: "your property", kind: Kind::Liveness };
        let judge = Judge::of_one::<S>(guarantee, self.property);
        let run = (self.scenario)(scenario);
        may_take_long(scenario, &run);
        let verdict = run.verdict(scenario)?;
        // These two guarantees are only for the first steps of a template.
        let by_run = verdict.blame().iter().any(|(it, _)| ![ANSWERS, LEADS].contains(it));
        for seed in 0..SEEDS {
            for run in scenario.hunts() {
                let run = run.with_seed(seed);
                may_take_long(scenario, &run);
                if !run.broken_for(scenario, &judge)?.is_empty() {
                    return Ok((Some(against(scenario, &judge, run)?), by_run));
                }
            }
        }
        Ok((None, by_run))
    }
}

/// Lets this process compute for as long as this run may take, even if its other threads compute
/// meanwhile.
fn may_take_long(scenario: &Scenario, run: &Run) {
    let threads = thread::available_parallelism().map_or(1, usize::from) as u64;
    limits::allow_at_least(threads * limits::seconds_for(scenario, run));
}

/// Repeats a run that the property rejects, and describes it.
fn against(scenario: &Scenario, judge: &Judge, run: Run) -> Result<Against, String> {
    let mut world = scenario.open(&run)?;
    let over = run.finish(&mut *world).is_ok();
    let broken =
        world.judged_by(judge, over).into_iter().find_map(|(_, outcome)| outcome.violation());
    let (says, records) = broken.map_or_else(Default::default, |it| (it.explanation, it.records));
    let records: Vec<usize> = records.into_iter().map(|record| record as usize).collect();
    let (trace, style) = (world.trace(), scenario.style.clone());
    let only = focus(&trace, &style, &records, FEW);
    let events = for_terminal(&trace, false, &Style { only, ..style });
    Ok(Against { run, says, events })
}

/// The number of events to show of a run that a property rejects.
const FEW: usize = 20;

/// Limits the runs of a scenario to `ENDLESS` records. Of a run that reaches the limit, only the
/// beginning is judged.
fn with_an_end(scenario: Scenario) -> Scenario {
    scenario.with_worlds(&[], |open| {
        let mut world = open()?;
        world.limit(ENDLESS);
        Ok(world)
    })
}
