// The tests that come with a new project, as builders get them.
include!("../../../grader/templates/frame/own.rs");

use tests::strict::Strict;

/// Raft needs randomness to elect a leader, so runs that are fair to the other algorithms may not
/// be fair to Raft.
#[test]
fn the_scenario_of_a_new_project_accepts_correct_solutions_and_catches_a_mutant() {
    for name in ["fifo-link", "causal-broadcast", "raft"] {
        let broken =
            |given: &Scenario| scenario(given).permanently_broken(given).expect("it can be run");
        for (says, scenario) in zoo::correct(name) {
            assert_eq!(broken(&scenario), [""; 0], "{name}: {says}");
        }
        // Mutants that panic or never stop are left to the grader, which has limits.
        let mut mutants = zoo::mutants_of(name)
            .into_iter()
            .filter(|(_, mutant)| mutant.name != super::mutants::ENDLESS);
        assert!(mutants.any(|(_, mutant)| !broken(&mutant).is_empty()), "{name}");
    }
}
