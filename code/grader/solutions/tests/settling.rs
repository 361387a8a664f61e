//! A run that ends once its nodes have settled has far fewer events if they count ticks, and the same results.

use distsys::scenarios::{Run, Scenario};
use distsys::search::{Rule, drawn_run};
use solutions::SOLUTIONS;

fn named(name: &str) -> Scenario {
    grader::watched((SOLUTIONS.iter().find(|it| it.name == name).expect("it is listed").scenario)())
}

/// Returns the numbers of records and of deliveries of the whole run, and of the run until it has settled.
fn counts(scenario: &Scenario, run: &Run) -> [(usize, u64); 2] {
    [run.verdict(scenario), run.verdict_once_settled(scenario)].map(|verdict| {
        let world = verdict.expect("it can be run").world;
        (world.records(), world.delivered())
    })
}

#[test]
fn a_raft_with_a_short_tick_has_less_than_half_of_its_events() {
    let (scenario, mut records) = (named("raft/ticks/short-tick"), [0, 0]);
    for seed in 0..20 {
        let [whole, settled] = counts(&scenario, &drawn_run(&scenario, seed).unwrap());
        assert_eq!(settled.1, whole.1, "seed {seed}");
        records = [records[0] + whole.0, records[1] + settled.0];
    }
    assert!(2 * records[1] < records[0], "{records:?}");
}

/// A follower that has missed many entries catches up slowly, and delivers nothing meanwhile.
#[test]
fn a_node_that_catches_up_without_any_news_is_waited_for() {
    let scenario = named("raft/paper/shortest-timeouts");
    let (hunts, allow) = (scenario.hunts(), |run: &Run| scenario.allowed_in(run).without_crashes());
    for (missed, seed) in [75, 300].into_iter().flat_map(|it| (0..5).map(move |seed| (it, seed))) {
        let run = Rule::Backlog(missed).run((&scenario, &hunts), seed, &allow, &mut |_| {});
        let [whole, settled] = counts(&scenario, &run.unwrap());
        assert_eq!(settled.1, whole.1, "{missed} requests, seed {seed}");
        assert!(whole.1 >= missed, "only {} deliveries with seed {seed}", whole.1);
        assert!(missed == 300 || settled.0 < whole.0, "the run with seed {seed} ends early");
    }
}
