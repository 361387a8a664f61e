//! The swarm test of all scenarios, and the mistakes that it must notice.

use distsys::node::{NodeId, names::A};
use distsys::quorum::Quorum;
use distsys::scenarios::{
    Guarantee, Heal, Judge, Parameters, Property, Scenario, quorums, scenarios,
};
use distsys::service::{FifoTotalOrderBroadcast, Invoke, OpId, RegisterOp};
use distsys::sim::What;
use distsys::spec::{Kind, registers, reliable_broadcast};
use rayon::prelude::*;
use std::env::var_os;
use std::ops::Range;
use tests::strict::Strict;
use tests::swarm::{Counts, PANIC, Swarm, from_one_node};

/// Returns the seeds in `DISTSYS_SEEDS`, or a few that the tests of the topics do not usually play.
fn seeds() -> Range<u64> {
    let Some(text) = var_os("DISTSYS_SEEDS") else { return 100..104 };
    let ends = text.to_str().and_then(|text| text.split_once(".."));
    let seeds = ends.and_then(|(first, end)| Some(first.parse().ok()?..end.parse().ok()?));
    seeds.filter(|it| !it.is_empty()).expect("DISTSYS_SEEDS must be a range such as 0..300")
}

/// The parameters are drawn, and only the nodes that the model needs stay up. No liveness property may excuse most runs.
#[test]
fn every_scenario_keeps_its_guarantees_and_is_rarely_excused() {
    let (mut all, seeds) = (scenarios(), seeds());
    all.push(distsys::scenarios::raft::replicated(
        tests::swarm::RAFT_FOR_A_SERVICE,
        distsys::raft::Raft::new,
    ));
    all.retain(|it| var_os("DISTSYS_SCENARIO").is_none_or(|name| name == it.name));
    assert!(!all.is_empty(), "DISTSYS_SCENARIO must be the name of a scenario");
    all.into_par_iter().with_max_len(1).map(from_one_node).for_each(|scenario| {
        let swarm = Swarm::of(&scenario);
        let mut counts = swarm.count(seeds.clone());
        // Among a few runs, most may be excused by chance.
        while counts.is_mostly_excused() && counts.runs < 100 {
            counts = swarm.count((seeds.start..).take(2 * counts.runs as usize));
        }
        println!("{}: {counts}", scenario.name);
        swarm.assert_kept(&counts);
    });
}

/// Its scenario shares the guarantees of the broadcasts that tolerate no crash at all.
#[test]
fn total_order_by_a_leader_needs_only_the_leader() {
    let scenario = scenarios().into_iter().find(|it| it.name == "leader-total-order").unwrap();
    let judge = Judge::of(vec![Property::<FifoTotalOrderBroadcast<String>> {
        promise: Guarantee { name: "delivery", says: "", kind: Kind::Liveness },
        check: |trace| {
            let is_led = !trace
                .records
                .iter()
                .any(|it| it.node == A && matches!(it.what, What::Crash { .. }));
            if is_led {
                reliable_broadcast::delivery(trace).into()
            } else {
                distsys::scenarios::Outcome::Holds
            }
        },
    }]);
    for seed in 0..30 {
        let run = Swarm::of(&scenario).run(seed);
        assert_eq!(run.broken_for(&scenario, &judge), Ok(Vec::new()), "seed {seed}");
    }
}

fn test(scenario: &Scenario) {
    let swarm = Swarm::of(scenario);
    swarm.assert_kept(&swarm.count(0..40));
}

#[test]
#[should_panic(expected = "BROKEN registers::termination")]
fn an_algorithm_that_waits_for_all_nodes_fails() {
    test(&quorums::overlapping("quorum", |all, patience| {
        Quorum::new(all.clone(), patience).with_quorums(all.len(), 1)
    }));
}

#[test]
#[should_panic(expected = "is excused in most runs")]
fn a_property_that_excuses_a_crashed_minority_fails() {
    let lenient = || {
        let promise = Guarantee { name: "termination", says: "", kind: Kind::Liveness };
        vec![Property {
            promise,
            check: |trace| registers::termination_without_crash(trace).into(),
        }]
    };
    let nodes = |p: &Parameters| {
        vec![Quorum::<u64>::new(NodeId::all(p.nodes()), quorums::PATIENCE); p.nodes() as usize]
    };
    test(&Scenario::new("quorum", "", quorums::PARAMETERS, lenient, nodes, |_| {
        let op = OpId { client: 0, number: 0 };
        Ok(vec![(1, A, Invoke { op, call: RegisterOp::Get('x') })])
    }));
}

#[test]
#[should_panic(expected = "is undecided in most runs: 2 runs, and 3 undecided")]
fn undecided_runs_do_not_count_as_passes() {
    let counts = Counts { runs: 5, undecided: 3, ..Counts::default() };
    Swarm::of(&scenarios()[0]).assert_kept(&counts);
}

#[test]
fn a_panic_is_counted_with_its_seed() {
    let scenario = quorums::overlapping("quorum", |_, _| -> Quorum<u64> { panic!("on purpose") });
    assert_eq!(Swarm::of(&scenario).count(3..5).broken[PANIC], (2, 3));
}

#[test]
fn a_crashed_minority_does_not_excuse_a_mutant() {
    for name in ["retry-never", "repair-none", "backup-forgets-to-answer"] {
        let mut mutants = zoo::TOPICS.iter().flat_map(|topic| topic.mutants);
        let scenario = mutants.find(|it| it.name == name).unwrap().scenario().unwrap();
        let swarm = Swarm::of(&scenario);
        let mut runs =
            (0..500).map(|seed| swarm.workload(seed).0.with("nodes", 5).with_heal(Heal::Majority));
        assert!(runs.any(|run| !run.strictly_broken(&scenario).unwrap().is_empty()), "{name}");
    }
}
