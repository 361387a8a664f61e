//! Broken variants of the algorithms: one realistic bug each, and the property that must reject it.
//!
//! A mutant is a patch ([`Mutant`]): a text that stands once in an algorithm, and what stands there
//! instead. The build script makes the patched modules; a patch that fits nowhere or twice is left out, and
//! [says so](Mutant::misfit). The mutants of a module share one copy of it, whose functions ask which of them is
//! [`acting`].

extern crate self as zoo;

mod mutants;

pub use mutants::{HARMLESS, Mutant, NAMED, Place, TOPICS, Topic, UNSEEN};

use distsys::layer::{MILLIS, NodeId};
use distsys::model::Nodes;
use distsys::scenarios::{ActiveMutant, Report, Run, Scenario, search};
use distsys::search::{Systematic, Variation, Variations, smallest};
use distsys::sim::{Fate, FaultMenu, Network, PacketId, Script};
use std::cell::Cell;

thread_local! {
    static ACTING: Cell<u32> = const { Cell::new(0) };
}

/// The number of the mutant whose code runs now in this thread.
pub(crate) fn acting() -> u32 {
    ACTING.get()
}

/// The mutant of that number, as a part of the code that it shares with others.
pub(crate) fn part(number: u32) -> ActiveMutant {
    ActiveMutant { number, play: |number| ACTING.set(number) }
}

/// The patched modules: one for each mutant that is [`NAMED`], under its name, and those that others share.
#[allow(missing_docs, unused, clippy::all, clippy::pedantic)]
pub mod broken {
    // A mutant breaks what its original asserts, and must go on: the properties are to say what is wrong.
    macro_rules! debug_assert {
        ($($assertion:tt)*) => {};
    }

    use distsys::link;
    use distsys::scenarios::*;
    include!(concat!(env!("OUT_DIR"), "/zoo.rs"));

    /// The scenario made of the mutant of that name.
    pub(super) fn scenario(name: &'static str) -> Option<distsys::scenarios::Scenario> {
        open(name)
    }

    /// Why the mutant of that name does not fit its algorithm.
    pub(super) fn why_not(name: &str) -> Option<&'static str> {
        misfit(name)
    }
}

/// Makes the scenario of the mutant of that name, if it can: the functions of [`broken`] for each topic.
pub type Maker = fn(&'static str) -> Option<Scenario>;

/// All mutants.
pub fn mutants() -> impl Iterator<Item = &'static Mutant> {
    TOPICS.iter().flat_map(|topic| topic.mutants)
}

/// The topic of that name, by itself: a program that needs one need not hold the texts of all.
pub const fn topic(name: &str) -> Topic {
    let mut number = 0;
    while !same(TOPICS[number].name, name) {
        number += 1;
    }
    let Topic { name, places, mutants } = TOPICS[number];
    Topic { name, places, mutants }
}

const fn same(a: &str, b: &str) -> bool {
    let (a, b) = (a.as_bytes(), b.as_bytes());
    let mut equal = 0;
    while equal < a.len() && equal < b.len() && a[equal] == b[equal] {
        equal += 1;
    }
    equal == a.len() && equal == b.len()
}

/// What came of trying systematic changes.
#[derive(Clone, Debug)]
pub struct Hunt {
    /// The first run that breaks the property.
    pub found: Option<Variation>,
    /// How many runs were tried.
    pub tried: usize,
    /// Whether some were not tried.
    pub cut_off: bool,
}

impl Mutant {
    /// The mutant of that name. The error lists the names.
    pub fn named(name: &str) -> Result<&'static Mutant, String> {
        mutants().find(|mutant| mutant.name == name).ok_or_else(|| {
            let names: Vec<_> = mutants().map(|mutant| mutant.name).collect();
            format!("there is no mutant {name:?}; the zoo has {}", names.join(", "))
        })
    }

    /// The scenario in which the mutant stands in the original's place.
    pub fn scenario(&self) -> Result<Scenario, String> {
        if let Some(why) = self.misfit() {
            return Err(why.to_owned());
        }
        broken::scenario(self.name).ok_or_else(|| format!("the mutant {} was not built", self.name))
    }

    /// Why the mutant does not fit its algorithm, if somebody has changed the text that it changes.
    pub fn misfit(&self) -> Option<&'static str> {
        broken::why_not(self.name)
    }

    /// The first run, among those of [`Scenario::hunts`] with the first `seeds` seeds each, in which the mutant
    /// breaks the property that it must break.
    pub fn hunt(&self, seeds: u64) -> Result<Option<(Run, Report)>, String> {
        self.hunt_from(0, seeds)
    }

    /// As [`hunt`](Mutant::hunt), with so many seeds from this one on.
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

    /// The smallest run found in which the mutant breaks its property, starting from this one, and
    /// from crashes at every possible point of a short run.
    pub fn smallest(&self, run: &Run) -> Result<(Run, Report), String> {
        let scenario = self.scenario()?;
        let mut best = smallest(&scenario, run, self.breaks)?;
        if let Some(run) = self.hunt_by_crashes(&scenario)? {
            let other = smallest(&scenario, &run, self.breaks)?;
            if other.1.trace.records.len() < best.1.trace.records.len() {
                best = other;
            }
        }
        Ok(best)
    }

    /// The first run that breaks the property among the systematic changes of the
    /// [scenes](Scenario::scenes) of the scenario, fewest changes first, at most `most` of each scene.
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
                    if next.run.broken(&scenario)?.contains(&self.breaks) {
                        return Ok(Hunt { found: Some(next), tried, cut_off: false });
                    }
                }
            }
        }
        let cut_off = variations.iter().any(Variations::cut_off);
        Ok(Hunt { found: None, tried, cut_off })
    }

    /// The first run with one crash, at any point of a short run, that breaks the property: of one
    /// message, or of two, or of two of which the second overtakes the first. None where nobody
    /// can say how many messages there are.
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
                if run.broken(scenario)?.contains(&self.breaks) {
                    return Ok(Some(run));
                }
            }
        }
        Ok(None)
    }
}

/// The broken variants of that scenario, each with what is wrong.
pub fn mutants_of(scenario: &str) -> Vec<(&'static str, Scenario)> {
    built(TOPICS, scenario)
}

/// The old name of [`mutants_of`], which projects of their own use.
#[deprecated(note = "renamed to `mutants_of`")]
pub fn twins_of(scenario: &str) -> Vec<(&'static str, Scenario)> {
    mutants_of(scenario)
}

/// Correct solutions: the original, and changes of it that break nothing.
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
