//! Harmless changes of Raft, and mistakes that only some runs reveal.

use distsys::scenarios::{Run, search};
use tests::effort;
use tests::strict::Strict;
use zoo::{HARMLESS, Mutant};

/// A test that rejects one of these is too strict. The runs must stay random: see the zoo.
#[test]
fn recorded_harmless_changes_keep_every_guarantee() {
    let seeds = if effort::thorough() { 30 } else { 1 };
    let mutants = HARMLESS.iter().flat_map(|topic| topic.mutants);
    for mutant in mutants.filter(|mutant| mutant.scenario == "raft") {
        let scenario = mutant.scenario().unwrap();
        for hunt in scenario.hunts().iter().filter(|hunt| !hunt.script.calm) {
            let nodes = scenario.parameters(&hunt.parameters).unwrap().nodes();
            for run in (0..seeds).flat_map(|seed| hunt.with_seed(seed).endings(nodes)) {
                let broken = run.strictly_broken(&scenario).unwrap();
                let replay = || serde_json::to_string(&run).unwrap();
                assert!(broken.is_empty(), "{} breaks {broken:?} in {}", mutant.name, replay());
            }
        }
    }
}

/// In some runs, only cut links decide which node can lead. These runs reach the famous situations
/// however a solution sets its timers, and however soon it forwards messages.
#[test]
fn recorded_links_alone_bring_famous_slips_to_light() {
    let names =
        ["raft-commits-old-terms", "raft-compares-lengths-only", "raft-prefix-term-not-checked"];
    for mutant in names.map(|name| Mutant::named(name).unwrap()) {
        let scenario = mutant.scenario().unwrap();
        let only_links = |run: &Run| !run.script.calm && run.script.faults.is_some();
        let finds = |run: &Run| {
            search(&scenario, run, 0..3, |report| report.breaks(mutant.breaks).is_some()).unwrap()
        };
        let mut runs = scenario.hunts().into_iter().filter(only_links);
        assert!(runs.any(|run| finds(&run).is_some()), "{} survives", mutant.name);
    }
}
