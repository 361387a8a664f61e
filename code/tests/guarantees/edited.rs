//! The further runs that a scenario gets once its code has been edited.

use distsys::scenarios::Scenario;
use distsys::search::{Guided, Rounds};
use distsys::sim::Synchrony;
use distsys::spec::Kind;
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
        assert_safe_under_aimed_faults(&scenario[0], share as u64 / 10);
    });
}

/// Gives both searches this many events to find an order that chance would rarely produce.
fn assert_safe_under_aimed_faults(scenario: &Scenario, events: u64) {
    let safety = scenario.promises.iter().filter(|it| it.kind == Kind::Safety).map(|it| it.name);
    let mut guided = Guided::new(scenario, scenario.hunts(), 0).only(safety.clone());
    let untimed =
        scenario.hunts().into_iter().filter(|it| it.faults.synchrony == Synchrony::Asynchronous);
    let mut rounds = Rounds::new(scenario, untimed, 0).expect("the hunts fit").only(safety);
    for found in [guided.search(events), rounds.search(events)] {
        if let Some(run) = found.expect("the hunts fit") {
            hunts::assert_kept(scenario, &run, &run.report(scenario).expect("it can be run"));
        }
    }
}
