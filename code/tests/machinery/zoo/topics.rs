//! Checks for the mutants of every topic.

use distsys::scenarios::scenarios;
use distsys::search::Search;
use rayon::prelude::*;
use std::collections::BTreeSet;
use tests::mutants;
use zoo::{Mutant, TOPICS, mutants};

/// Properties that are tested in other ways than by a mutant in its recorded run. The tests of
/// links use a message that was never sent, those of transactions the anomalies of the small
/// Spanner, and those of the grader a text from which two nodes delete too much.
const ELSEWHERE: [&str; 3] = [
    "reliable_link::no_creation",
    "transactions::strictly_serializable",
    "shared_text::nothing_lost_without_crash",
];

/// Each has a stored run that rejects it. The harmless and the unseen mutants only test the grader, and have none.
#[test]
fn every_mutant_breaks_its_property() {
    TOPICS.par_iter().for_each(|topic| drop(mutants::each_breaks_its_property(topic)));
}

/// So a plain `cargo book test` fails for every mutant that is put into the code, whether or not a lesson shows it.
#[test]
fn no_mutant_passes_for_its_original() {
    TOPICS.par_iter().for_each(|topic| {
        for (mutant, small) in topic.mutants.iter().zip(mutants::smallest_runs(topic)) {
            let mut in_the_code = mutant.scenario().unwrap();
            in_the_code.name = mutant.scenario;
            assert!(!mutants::survives(&in_the_code, mutant, small), "{}", mutant.name);
        }
    });
}

#[test]
fn every_property_of_every_scenario_rejects_some_mutant() {
    let broken: BTreeSet<_> = mutants().map(|mutant| mutant.breaks).collect();
    // A test of the graders checks that the mistake in each of these rows breaks its guarantee.
    let required = include_str!("../../../grader/solutions/requirements.txt");
    for scenario in scenarios() {
        for name in scenario.promises.iter().map(|it| it.name) {
            let is_known = broken.contains(name)
                || ELSEWHERE.contains(&name)
                || required.contains(&format!("| {name} |"));
            assert!(is_known || is_also_broken(scenario.name, name), "no mutant breaks {name}");
        }
    }
}

/// Returns whether a mutant of the scenario breaks this guarantee besides its own.
fn is_also_broken(scenario: &str, guarantee: &str) -> bool {
    zoo::mutants_of(scenario).iter().any(|(_, mutant)| {
        let mut search = Search::new(mutant).unwrap().only([guarantee]);
        search.repeat(0..10).unwrap().is_some()
    })
}

/// A reader may change an algorithm so that a mutant no longer fits it. Permanent changes of an
/// algorithm must include its mutants.
#[test]
fn every_mutant_fits_its_algorithm() {
    assert_eq!(mutants().filter_map(Mutant::misfit).collect::<Vec<_>>(), Vec::<&str>::new());
}
