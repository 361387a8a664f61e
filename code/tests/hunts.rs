//! Checks for every algorithm: random runs with faults and small changes of calm runs keep its guarantees, and the
//! faults that it must survive do occur.

use crate::effort;
use crate::failure::{explained, is_only_slow};
use crate::golden;
use crate::strict::Strict;
use crate::swarm::{Swarm, from_one_node};
use distsys::scenarios::{Report, Run, Scenario};
use distsys::search::Search;
use distsys::sim::trace::Loss;
use distsys::sim::{Script, Text, What};
use std::collections::BTreeMap;

/// No more runs than this are drawn in search of marks and indications.
const MOST_RUNS: u64 = 600;

/// How the scenarios of one topic are tried. Of two numbers, the second one is for the weekly test.
pub struct Trial {
    /// The scenarios.
    pub scenarios: fn() -> Vec<Scenario>,
    /// Number of seeds for each hunt that has a menu of faults. Unlike the generator, a menu can aim at the leader.
    pub menus: (u64, u64),
    /// Least number of runs from the [swarm](Swarm) of each scenario. More are played while marks or indications lack.
    pub swarm: (u64, u64),
    /// Greatest number of small changes to each calm run.
    pub changes: (usize, usize),
    /// The [marks](distsys::sim::marks) that must be seen in the runs of each scenario, because the runs prove too
    /// little without them.
    pub marks: &'static [&'static str],
    /// Texts that the indications of the nodes must often contain: an algorithm that never answers breaks no safety guarantee.
    pub indications: &'static [&'static str],
}

/// Defines four tests for each named [`Trial`]. The name is also that of its golden file, `faced-NAME.md`.
#[macro_export]
macro_rules! trials {
    ($($name:ident: $trial:expr;)*) => {
        $(mod $name {
            use super::*;

            #[test]
            fn keeps_its_guarantees_in_random_runs_with_faults() {
                let rows = $trial.with_faults();
                if $crate::effort::usual() {
                    $crate::golden::check(concat!("faced-", stringify!($name), ".md"), &rows);
                }
            }

            #[test]
            fn keeps_its_guarantees_in_small_changes_of_calm_runs() {
                $trial.with_small_changes();
            }

            #[test]
            fn keeps_its_guarantees_with_adversarial_requests() {
                $trial.with_adversarial_requests();
            }

            #[test]
            fn keeps_its_guarantees_in_the_runs_that_reject_its_mutants() {
                let scenarios = ($trial.scenarios)();
                zoo::TOPICS.iter().for_each(|topic| $crate::mutants::these_survive(&scenarios, topic));
            }
        })*
    };
}

impl Trial {
    /// The settings of most topics.
    pub const USUAL: Trial = Trial {
        scenarios: Vec::new,
        menus: (0, 0),
        swarm: (40, 500),
        changes: (50, 1_000),
        marks: &[],
        indications: &[""],
    };

    /// Runs the scripted hunts and the swarm of every scenario, and panics if a run breaks a guarantee. Returns a row of a table for each
    /// scenario: its title, and the numbers of runs, faults and different marks.
    pub fn with_faults(&self) -> String {
        let rows = (self.scenarios)().into_iter().map(from_one_node).map(|scenario| {
            let seen = self.play(&scenario);
            let missing = |mark: &&&str| !seen.marks.contains_key(**mark);
            let missing: Vec<_> = self.marks.iter().filter(missing).collect();
            // An edit may keep a situation from arising in these seeds.
            assert!(
                missing.is_empty() || effort::edited(),
                "{}: there was never {missing:?}",
                scenario.name
            );
            assert!(seen.has_enough_indications(), "{}: {:?}", scenario.name, seen.indications);
            let [runs, faults] = [seen.runs, seen.faults].map(golden::thousands);
            format!("| {} | {runs} | {faults} | {} |", scenario.title, seen.marks.len())
        });
        rows.collect::<Vec<_>>().join("\n")
    }

    fn play(&self, scenario: &Scenario) -> Seen {
        let [menus, least] =
            [self.menus, self.swarm].map(|(usual, most)| effort::seeds(usual, most));
        let (swarm, mut seen) = (Swarm::of(scenario), Seen::default());
        let play = |run: Run, seen: &mut Seen| {
            let report = run.strict_report(scenario).expect("it can be run");
            assert!(report.promised, "{} is asked for more than it guarantees", scenario.name);
            assert_kept(scenario, &run, &report);
            seen.add(&report, self.indications);
        };
        for hunt in scenario.hunts() {
            let nodes = scenario.parameters(&hunt.parameters).expect("they fit").nodes();
            for seed in 0..menus.max(u64::from(hunt.script != Script::default())) {
                for run in hunt.with_seed(seed).endings(nodes) {
                    play(run, &mut seen);
                }
            }
        }
        for seed in 0..least.max(MOST_RUNS) {
            let has_marks = self.marks.iter().all(|mark| seen.marks.contains_key(mark));
            if seed >= least && has_marks && seen.has_enough_indications() {
                break;
            }
            play(swarm.run(seed), &mut seen);
        }
        seen
    }

    /// Plays adversarial runs of every scenario, and panics if one of them breaks a guarantee.
    pub fn with_adversarial_requests(&self) {
        for scenario in (self.scenarios)() {
            let mut search = Search::new(&scenario).expect("the hunts fit");
            assert_found_nothing(
                &scenario,
                search.draw_adversarial(0..effort::seeds(self.swarm.0, self.swarm.1)),
            );
        }
    }

    /// Makes small changes to every calm run of every scenario, and panics if one of them breaks a guarantee.
    pub fn with_small_changes(&self) {
        let most = if effort::thorough() { self.changes.1 } else { self.changes.0 };
        let mut tried = 0;
        for scenario in (self.scenarios)() {
            let mut search = Search::among(&scenario, scenario.scenes()).expect("the scenes fit");
            assert_found_nothing(&scenario, search.vary(most));
            tried += search.runs();
        }
        assert!(tried > 0, "there was no run to change");
    }
}

/// Counts of the events in the runs of a scenario.
#[derive(Default)]
struct Seen {
    runs: u64,
    faults: u64,
    marks: BTreeMap<&'static str, u64>,
    indications: Vec<usize>,
}

impl Seen {
    fn has_enough_indications(&self) -> bool {
        self.indications.iter().all(|times| *times as u64 > effort::share_of(100))
    }

    fn add(&mut self, report: &Report, told: &[&str]) {
        let records = || report.trace.records.iter().map(|record| &record.what);
        self.runs += 1;
        self.faults += records().filter(|what| is_fault(what)).count() as u64;
        self.marks.extend(report.marks());
        self.indications.resize(told.len(), 0);
        for (times, text) in self.indications.iter_mut().zip(told) {
            let tells = |what: &&What<Text>| matches!(what, What::Deliver { indication } if indication.contains(text));
            *times += records().filter(tells).count();
        }
    }
}

/// Returns whether the record is a fault that the simulator caused.
fn is_fault(what: &What<Text>) -> bool {
    match what {
        What::Lose { why, .. } => *why == Loss::Network,
        What::Duplicate { .. }
        | What::Crash { .. }
        | What::Pause
        | What::Slow { .. }
        | What::Clock { .. }
        | What::Cut { .. } => true,
        _ => false,
    }
}

/// Panics if a search has found a run that goes wrong.
pub fn assert_found_nothing(scenario: &Scenario, found: Result<Option<Run>, String>) {
    if let Some(run) = found.expect("its runs fit") {
        assert_kept(scenario, &run, &run.strict_report(scenario).expect("it can be run"));
    }
}

/// Plays each scripted hunt of the scenario, and panics if one breaks a guarantee.
pub fn assert_hunts_kept(scenario: &Scenario) {
    for run in scenario.hunts().into_iter().filter(|hunt| hunt.script != Script::default()) {
        if !run.strictly_broken(scenario).expect("it can be run").is_empty() {
            assert_kept(scenario, &run, &run.strict_report(scenario).expect("it can be run"));
        }
    }
}

/// Panics if the run breaks a guarantee, with the guarantee, the smallest run that breaks it, and
/// the run itself for a replay.
pub fn assert_kept(scenario: &Scenario, run: &Run, report: &Report) {
    let replay = serde_json::to_string(run).expect("a run is plain data");
    assert_eq!(report.error, None, "{} in the run {replay}", scenario.name);
    let circumstances = run.circumstances(scenario).expect("the run fits");
    let applies = |guarantee| scenario.excuse(guarantee, circumstances).is_none();
    if let Some((guarantee, violation)) = report.violations().find(|(it, _)| applies(it))
        && !(effort::edited() && is_only_slow(scenario, run))
    {
        panic!(
            "{} breaks {}: {}\n\n{}\nThe run: {replay}",
            scenario.name,
            guarantee.name,
            violation.explanation,
            explained(scenario, run, guarantee.name),
        );
    }
}
