//! Runs of earlier versions are played by the rules of their version.

use crate::determinism::hash;
use distsys::scenarios::{Run, VERSION};
use tests::mutants;
use tests::strict::Strict;

/// Returns runs of version 1, each with the hash of its trace in an earlier release.
fn runs_of_version_1() -> impl Iterator<Item = (&'static str, Run)> {
    let lines = include_str!("version-1.txt").lines();
    lines.map(|line| {
        let (hash, run) = line.split_once(' ').unwrap();
        (hash, serde_json::from_str(run).unwrap())
    })
}

#[test]
fn runs_of_version_1_give_the_traces_that_they_gave_then() {
    for (expected, run) in runs_of_version_1() {
        let scenario = mutants::scenario(&run.subject);
        assert_eq!(run.version, 1);
        assert_eq!(hash(&scenario, &run), expected, "{}", run.subject);
        // A run proves something only if today's rules lead to another trace.
        let today = Run { version: VERSION, ..run };
        assert_ne!(hash(&scenario, &today), expected, "{}", today.subject);
    }
}

/// The algorithms of these runs have been corrected since, so their traces differ from those of the first release.
#[test]
fn runs_of_corrected_algorithms_still_play_and_keep_every_guarantee() {
    for line in include_str!("version-1-corrected.txt").lines() {
        let run: Run = serde_json::from_str(line).unwrap();
        let scenario = mutants::scenario(&run.subject);
        tests::hunts::assert_kept(&scenario, &run, &run.strict_report(&scenario).unwrap());
    }
}

#[test]
fn runs_are_made_with_the_newest_version_and_later_ones_are_refused() {
    let scenario = mutants::scenario("raft");
    let run = Run::new(&scenario, 0);
    assert_eq!(run.version, 2);
    let error = Run { version: 5, ..run }.strict_report(&scenario).unwrap_err();
    assert_eq!(error, "this run has version 5, and only versions 1 to 4 can be played here");
}

/// Version 1 hid the mistake of these mutants, which answer before they store.
#[test]
fn mutants_that_answer_before_they_store_pass_in_version_1() {
    for (topic, name) in
        [("commit", "two-phase-votes-before-it-writes"), ("raft", "raft-vote-after-the-answer")]
    {
        let topic = mutants::topic(topic);
        let runs = topic.mutants.iter().zip(mutants::smallest_runs(topic));
        let (mutant, run) = runs.into_iter().find(|(mutant, _)| mutant.name == name).unwrap();
        let scenario = mutant.scenario().unwrap();
        assert!(run.strictly_broken(&scenario).unwrap().contains(&mutant.breaks), "{name}");
        assert!(Run { version: 1, ..run }.strictly_broken(&scenario).unwrap().is_empty(), "{name}");
    }
}
