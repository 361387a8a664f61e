//! The further runs that a scenario gets once its code has been edited.

use distsys::search::{Budget, Search};
use rayon::prelude::*;
use tests::swarm::{Swarm, from_one_node};
use tests::{effort, hunts, mutants};

/// The number of records that the swarms of all edited scenarios share, and the limits of each one's share.
const RECORDS: usize = 8_000_000;
const LEAST: usize = 300_000;
const MOST: usize = 2_000_000;

/// Without an edit it tries one scenario briefly, so that the test itself stays in working order.
#[test]
fn scenarios_keep_their_guarantees_in_hunts_swarm_and_searches() {
    let (names, records) = match effort::edited_scenarios() {
        none if none.is_empty() => (vec!["fifo-link".to_owned()], 0),
        names => (names, RECORDS),
    };
    names.par_iter().with_max_len(1).for_each(|name| {
        let scenario = [from_one_node(mutants::scenario(name))];
        zoo::TOPICS.iter().for_each(|topic| mutants::these_survive(&scenario, topic));
        hunts::assert_hunts_kept(&scenario[0]);
        let share = (records / names.len()).clamp(LEAST, MOST);
        Swarm::of(&scenario[0]).assert_kept_for(share);
        let (scenario, budget) = (mutants::scenario(name), budget(name, names.len()));
        let found = Search::new(&scenario).and_then(|mut search| search.run(budget));
        hunts::assert_found_nothing(&scenario, found);
    });
}

/// Returns the whole budget for a scenario whose own algorithm is edited. Those that only build on it share one.
fn budget(scenario: &str, scenarios: usize) -> Budget {
    let is_its_own = zoo::mutants().any(|it| it.scenario == scenario && it.misfit().is_some());
    let parts = if is_its_own { 1 } else { (scenarios as u64).clamp(4, 20) };
    let mut budget = Budget::USUAL.with_events(Budget::USUAL.events / parts);
    budget.seeds /= parts;
    budget
}
