//! The trials of `tests/guarantees` reject a broken link.

use distsys::scenarios::Scenario;
use tests::hunts::Trial;
use tests::mutants::topic;

/// Returns a FIFO link that delivers in the order of arrival.
fn broken() -> Vec<Scenario> {
    let all = topic("links").mutants.iter();
    let on_arrival = all.filter(|mutant| mutant.name == "fifo-on-arrival");
    on_arrival.map(|mutant| mutant.scenario().expect("it is built")).collect()
}

#[test]
#[should_panic(expected = "breaks")]
fn recorded_a_broken_variant_does_not_survive_random_runs() {
    Trial { scenarios: broken, ..Trial::USUAL }.with_faults();
}

#[test]
#[should_panic(expected = "breaks")]
fn recorded_a_broken_variant_does_not_survive_small_changes() {
    Trial { scenarios: broken, ..Trial::USUAL }.with_small_changes();
}
