//! The fault generator draws every kind of fault that a model allows, and no other.

use distsys::layer::{MILLIS, SECONDS};
use distsys::scenarios::{Run, Scenario, drawn, scenarios};
use distsys::search::{drawn_run, first_violation};
use distsys::service::RegisterOp;
use distsys::sim::{EventId, Fate, Fault, Text, Trace, What, World};
use std::collections::BTreeSet;

fn named(name: &str) -> Scenario {
    scenarios().into_iter().find(|it| it.name == name).unwrap()
}

/// Returns the faults that really happen when the run is replayed.
fn faults_in(run: &Run, trace: &Trace<Text>) -> BTreeSet<&'static str> {
    let (mut seen, mut down, mut cuts) = (BTreeSet::new(), BTreeSet::new(), Vec::new());
    for record in &trace.records {
        let age = record.at - record.cause.map_or(record.at, |it| trace.records[it as usize].at);
        let mut note = |has_happened: bool, name| seen.extend(has_happened.then_some(name));
        match &record.what {
            What::Crash { undone, after_effects } => {
                down.insert(record.node);
                note(down.len() == 3 && trace.nodes == 3, "all nodes are down");
                note(!undone.is_empty() && *after_effects > Some(0), "a crash between two effects");
            }
            What::Recover => _ = down.remove(&record.node),
            What::Cut { to } => cuts.push((record.node, *to, record.at)),
            What::Heal { to } => {
                let (.., since) =
                    *cuts.iter().rfind(|it| (it.0, it.1) == (record.node, *to)).unwrap();
                note(record.at - since < 2 * MILLIS, "a cut of a millisecond");
                note(record.at - since > 1_800 * SECONDS, "a cut of half an hour");
                note(
                    !cuts.iter().any(|it| (it.0, it.1) == (*to, record.node)),
                    "a cut in one direction",
                );
                let stops = (record.at, Fault::Crash(record.node));
                note(
                    run.script.faults.iter().flatten().any(|it| *it == stops),
                    "a cut that lasts as long as its node",
                );
            }
            What::Receive { id, .. } => note(id.copy > 0 && age > 60 * SECONDS, "an old packet"),
            What::Timeout { .. } => note(
                age > 200 * MILLIS
                    && run.script.timers.keys().any(|it| matches!(it, EventId::Timer { .. })),
                "a late timer",
            ),
            _ => {}
        }
    }
    seen
}

#[test]
fn every_kind_of_fault_happens() {
    let (abd, mut seen) = (named("abd"), BTreeSet::new());
    let has_all = (0..1_000).any(|seed| {
        let run = drawn_run(&abd, seed).unwrap();
        seen.extend(faults_in(&run, &run.played_trace(&abd).unwrap()));
        seen.len() == 8
    });
    assert!(has_all, "{seen:?}");
}

#[test]
fn runs_stay_within_their_model_and_depend_only_on_the_seed() {
    for scenario in
        ["compare-and-swap", "failure-detector-perfect", "failure-detector", "gossip"].map(named)
    {
        for seed in 0..60 {
            let run = drawn_run(&scenario, seed).unwrap();
            assert_eq!(run.stays_within(&scenario), Ok(true), "{}, {seed}", scenario.name);
            assert_eq!(drawn_run(&scenario, seed), Ok(run));
        }
    }
}

#[test]
fn a_generated_run_waits_for_a_late_packet_and_no_longer() {
    let detector = named("failure-detector");
    let mut run = Run { version: distsys::scenarios::GENERATED, ..Run::new(&detector, 0) };
    let first = run.played_trace(&detector).unwrap().records.iter().find_map(|it| match it.what {
        What::Send { id, .. } => Some(id),
        _ => None,
    });
    run.script.fates.insert(first.unwrap(), Fate::After(vec![100 * SECONDS]));
    let end = run.played_trace(&detector).unwrap().records.last().unwrap().at;
    assert!((105 * SECONDS..125 * SECONDS).contains(&end), "{end}");
}

#[test]
fn workloads_repeat_values_and_instants_and_have_extremes() {
    let all: Vec<_> = (0..60).map(|seed| drawn::gets_and_sets(3, seed)).collect();
    let values =
        |requests: &drawn::Requests<distsys::service::Invoke<RegisterOp<u64>>>| {
            requests
                .iter()
                .filter_map(|it| {
                    if let RegisterOp::Set(_, value) = it.2.call { Some(value) } else { None }
                })
                .collect::<Vec<_>>()
        };
    assert!(all.iter().any(|it| values(it).windows(3).any(|it| it[0] == it[2] && it[0] != it[1])));
    assert!([0, u64::MAX].iter().all(|value| all.iter().any(|it| values(it).contains(value))));
    assert!(all.iter().any(|it| it.windows(2).any(|it| it[0].0 == it[1].0)));
    assert!(all.iter().any(|it| it.len() < 10) && all.iter().any(|it| it.len() > 25));
}

#[test]
fn a_scenario_that_names_no_faults_gets_those_of_its_model() {
    use distsys::layer::NodeId;
    use distsys::quorum::Quorum;
    use distsys::scenarios::{Parameters, quorums};
    let scenario = |parameters| {
        // It waits for all replicas, so only a fault can stop it.
        let nodes =
            |_: &Parameters| vec![Quorum::new(NodeId::all(3), 100 * MILLIS).with_quorums(3, 3); 3];
        Scenario::new("mine", "", parameters, quorums::guarantees, nodes, |_| {
            Ok(drawn::gets_and_sets(3, 0))
        })
    };
    let verdict = |parameters| {
        first_violation(
            &scenario(parameters),
            &(0..200).collect::<Vec<_>>(),
            &["registers::termination"],
        )
    };
    assert!(verdict(quorums::PARAMETERS).unwrap().is_some());
    assert!(verdict(&[]).unwrap_err().contains("needs a parameter called \"nodes\""));
}

#[test]
fn a_world_plays_the_faults_of_its_menu_once() {
    let menu: distsys::sim::FaultMenu =
        "crashes=3 recovery clock-steps=2 clock-step=1s until=3s".parse().unwrap();
    let world = || World::new(1, vec![distsys::raft::Raft::<u8>::new(3); 3]);
    let planned = |mut world: World<_>| {
        menu.plan(1, 3).into_iter().for_each(|(at, fault)| world.fault_at(at, fault));
        world
    };
    let played = |mut world: World<_>| {
        world.run_until(4 * SECONDS).unwrap();
        world.trace().text()
    };
    let by_hand = played(planned(world().with_network_of(&menu)));
    assert!(by_hand.records.iter().any(|it| matches!(it.what, What::Crash { .. })));
    assert_eq!(played(world().with_menu(&menu)), by_hand);
    let calm = distsys::sim::Script::calm;
    assert_eq!(
        played(world().with_menu(&menu).with_script(calm())),
        played(world().with_script(calm()))
    );
}

/// The state of a node names its layers. A layer whose heading promises nothing has nothing to be tested for.
#[test]
fn every_layer_with_a_guarantee_is_in_a_scenario() {
    let state = |it: Scenario| it.open(&Run::new(&it, 0)).unwrap().state(distsys::layer::NodeId(0));
    let states: String = scenarios().into_iter().filter_map(state).collect();
    let words: BTreeSet<_> = states.split(|c: char| !c.is_alphanumeric()).collect();
    let (mut paths, mut layers) =
        (vec![std::path::PathBuf::from("../../src/algorithms")], Vec::new());
    while let Some(path) = paths.pop() {
        paths.extend(path.read_dir().into_iter().flatten().map(|it| it.unwrap().path()));
        let text = std::fs::read_to_string(path).unwrap_or_default();
        for rest in
            text.split(" Layer for ").skip(1).filter(|_| !text.contains("**Guarantees**: none"))
        {
            let name = rest.split(['<', ' ']).next().unwrap();
            // An enum is printed with the name of its variant.
            let variants = text.split_once(&format!("enum {name} {{\n")).map(|it| it.1);
            let first = variants.and_then(|it| it.lines().find(|line| !line.contains("///")));
            layers.push(first.unwrap_or(name).trim().split('(').next().unwrap().to_owned());
        }
    }
    assert!(layers.len() > 50);
    layers.retain(|it| !words.contains(&**it));
    assert_eq!(layers, [""; 0]);
}
