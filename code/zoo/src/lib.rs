//! Broken variants of the algorithms: one realistic bug each, and the property that must reject it.
//!
//! A mutant is a patch ([`Mutant`]): a text that occurs once in an algorithm, and its replacement. The build script
//! generates the patched modules; a patch that does not match exactly once is left out and [reported](Mutant::misfit).
//! With the feature `shared`, the mutants of a module share one copy of it, whose functions check which mutant is
//! [`acting`].

extern crate self as zoo;

mod mutants;

pub use mutants::{HARMLESS, Mutant, NAMED, TOPICS, Topic, UNSEEN};

use distsys::layer::{MILLIS, NodeId};
use distsys::model::Nodes;
use distsys::scenarios::{ActiveMutant, Report, Run, Scenario, search};
use distsys::search::{Systematic, Variation, Variations, shrink};
use distsys::sim::{Fate, FaultMenu, Network, PacketId, Script};
use std::cell::Cell;

thread_local! {
    static ACTING: Cell<u32> = const { Cell::new(0) };
}

/// Returns the number of the mutant whose code runs now in this thread.
#[allow(dead_code, reason = "`--zoo list` compiles no mutant")]
pub(crate) fn acting() -> u32 {
    ACTING.get()
}

/// Returns the handle that activates this mutant in the code that it shares with other mutants.
#[allow(dead_code, reason = "`--zoo list` compiles no mutant")]
pub(crate) fn part(number: u32) -> ActiveMutant {
    ActiveMutant { number, play: |number| ACTING.set(number) }
}

/// The patched modules: one for each [`NAMED`] mutant, under its name, and those that the other mutants share.
#[allow(missing_docs, unused, clippy::all, clippy::pedantic)]
pub mod broken {
    // A mutant may violate the original's assertions, but must keep running so that the properties report the bug.
    macro_rules! debug_assert {
        ($($assertion:tt)*) => {};
    }

    use distsys::link;
    use distsys::scenarios::*;
    include!(concat!(env!("OUT_DIR"), "/zoo.rs"));

    /// Returns the scenario of the named mutant.
    pub(super) fn scenario(name: &'static str) -> Option<distsys::scenarios::Scenario> {
        open(name)
    }

    /// Returns the reason why the named mutant's patch does not apply, if any.
    pub(super) fn why_not(name: &str) -> Option<&'static str> {
        misfit(name)
    }
}

/// A function that builds the named mutant's scenario, if it can. [`broken`] has one for each topic.
pub type Maker = fn(&'static str) -> Option<Scenario>;

/// Returns all mutants.
pub fn mutants() -> impl Iterator<Item = &'static Mutant> {
    TOPICS.iter().flat_map(|topic| topic.mutants)
}

/// Returns a copy of the named topic, so that a program need not contain the texts of all topics.
pub const fn topic(name: &str) -> Topic {
    let mut number = 0;
    while !same(TOPICS[number].name, name) {
        number += 1;
    }
    let Topic { name, mutants } = TOPICS[number];
    Topic { name, mutants }
}

const fn same(a: &str, b: &str) -> bool {
    let (a, b) = (a.as_bytes(), b.as_bytes());
    let mut equal = 0;
    while equal < a.len() && equal < b.len() && a[equal] == b[equal] {
        equal += 1;
    }
    equal == a.len() && equal == b.len()
}

/// The result of a search through systematic changes.
#[derive(Clone, Debug)]
pub struct Hunt {
    /// The first run that breaks the property.
    pub found: Option<Variation>,
    /// The number of runs tried.
    pub tried: usize,
    /// Whether the search left some runs untried.
    pub cut_off: bool,
}

impl Mutant {
    /// Returns the mutant of that name. The error lists the names.
    pub fn named(name: &str) -> Result<&'static Mutant, String> {
        mutants().find(|mutant| mutant.name == name).ok_or_else(|| {
            let names: Vec<_> = mutants().map(|mutant| mutant.name).collect();
            format!("there is no mutant {name:?}; the zoo has {}", names.join(", "))
        })
    }

    /// Returns the scenario with the mutant in place of the original algorithm.
    pub fn scenario(&self) -> Result<Scenario, String> {
        if let Some(why) = self.misfit() {
            return Err(why.to_owned());
        }
        broken::scenario(self.name).ok_or_else(|| format!("the mutant {} was not built", self.name))
    }

    /// Returns the reason why the patch no longer applies, if the algorithm's text has changed.
    pub fn misfit(&self) -> Option<&'static str> {
        broken::why_not(self.name)
    }

    /// Returns the first run, among those of [`Scenario::hunts`] with the first `seeds` seeds each, in which the mutant
    /// breaks the property that it must break.
    pub fn hunt(&self, seeds: u64) -> Result<Option<(Run, Report)>, String> {
        self.hunt_from(0, seeds)
    }

    /// Searches like [`hunt`](Mutant::hunt), with `seeds` seeds starting at `first`.
    pub fn hunt_from(&self, first: u64, seeds: u64) -> Result<Option<(Run, Report)>, String> {
        let scenario = self.scenario()?;
        for seed in first..first + seeds {
            for run in scenario.hunts() {
                let breaks = |report: &Report| report.breaks(self.breaks).is_some();
                if let Some(found) = search(&scenario, &run, [seed], breaks)? {
                    return Ok(Some(found));
                }
            }
        }
        Ok(None)
    }

    /// Returns the smallest run found in which the mutant breaks its property, starting from this one, and from crashes
    /// at every possible point of a short run.
    pub fn smallest(&self, run: &Run) -> Result<Run, String> {
        let scenario = self.scenario()?;
        let length = |run: &Run| run.played_trace(&scenario).map(|trace| trace.records.len());
        let best = shrink(&scenario, run, self.breaks)?.run;
        let Some(run) = self.hunt_by_crashes(&scenario)? else { return Ok(best) };
        let other = shrink(&scenario, &run, self.breaks)?.run;
        Ok(if length(&other)? < length(&best)? { other } else { best })
    }

    /// Returns the first run that breaks the property among the systematic changes of the [scenes](Scenario::scenes) of
    /// the scenario, fewest changes first, at most `most` of each scene.
    pub fn hunt_by_changes(&self, changes: u32, most: usize) -> Result<Hunt, String> {
        let scenario = self.scenario()?;
        let scenes = scenario.scenes();
        let systematic = Systematic::of(&scenario, changes).at_most(most);
        let variations = scenes.iter().map(|run| systematic.of_run(&scenario, run));
        let mut variations: Vec<_> = variations.collect();
        let mut next_ones: Vec<Option<Variation>> = vec![None; scenes.len()];
        let mut tried = 0;
        for level in 0..=changes as usize {
            for (scene, waiting) in variations.iter_mut().zip(&mut next_ones) {
                while let Some(next) = waiting.take().map(Ok).or_else(|| scene.next()) {
                    let next = next?;
                    if next.changes.len() > level {
                        *waiting = Some(next);
                        break;
                    }
                    tried += 1;
                    if next.run.verdict(&scenario)?.violation(self.breaks).is_some() {
                        return Ok(Hunt { found: Some(next), tried, cut_off: false });
                    }
                }
            }
        }
        let cut_off = variations.iter().any(Variations::cut_off);
        Ok(Hunt { found: None, tried, cut_off })
    }

    /// Tries one crash at every point of a short run, and returns the first run that breaks the property. The short
    /// runs have one message, two, or two that are reordered. Returns `None` unless the scenario has crash-recovery
    /// nodes and a `messages` parameter.
    fn hunt_by_crashes(&self, scenario: &Scenario) -> Result<Option<Run>, String> {
        let has_messages = scenario.parameters.iter().any(|it| it.name == "messages");
        if scenario.model.nodes != Nodes::CrashRecovery || !has_messages {
            return Ok(None);
        }
        let known = |name: &&&str| scenario.parameters.iter().any(|it| it.name == **name);
        let Some(how_many) = ["messages", "calls"].iter().find(known) else { return Ok(None) };
        let calm = FaultMenu { until: 0, ..FaultMenu::of_network(Network::calm()) };
        let run = |number| Run::new(scenario, 0).with(how_many, number).with_faults(calm.clone());
        let first = PacketId { from: NodeId(0), to: NodeId(1), ordinal: 1, copy: 0 };
        let late = Script {
            fates: [(first, Fate::After(vec![100 * MILLIS]))].into(),
            ..Script::default()
        };
        for run in [run(1), run(2), run(2).with_script(late)] {
            for next in Systematic::crashes(1, 500 * MILLIS).of_run(scenario, &run) {
                let run = next?.run;
                if run.verdict(scenario)?.violation(self.breaks).is_some() {
                    return Ok(Some(run));
                }
            }
        }
        Ok(None)
    }
}

/// Returns the mutants of a scenario, each with a description of its bug.
pub fn mutants_of(scenario: &str) -> Vec<(&'static str, Scenario)> {
    built(TOPICS, scenario)
}

/// Returns correct solutions: the original and its harmless variants.
pub fn correct(scenario: &str) -> Vec<(&'static str, Scenario)> {
    let original = distsys::scenarios::scenarios().into_iter().find(|it| it.name == scenario);
    let original = original.map(|original| ("the worked solution", original));
    original.into_iter().chain(built(HARMLESS, scenario)).collect()
}

fn built(topics: &'static [Topic], scenario: &str) -> Vec<(&'static str, Scenario)> {
    let mutants =
        topics.iter().flat_map(|topic| topic.mutants).filter(|mutant| mutant.scenario == scenario);
    mutants.filter_map(|mutant| Some((mutant.bug, mutant.scenario().ok()?))).collect()
}
