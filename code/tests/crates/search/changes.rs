//! Every small change of a run.

use contract::layer::MILLIS;
use contract::layer::names::{A, B};
use scenarios::{Parameter, Parameters, Run, Scenario, Workload, links};
use search::{Systematic, Variation, crash_points};
use simulator::{EventId, Fault, Script, What};
use std::collections::BTreeSet;
use toys::puppet::{Do, Puppet};

const NODES: &[Parameter] =
    &[Parameter { name: "nodes", about: "how many nodes", default: 2, least: 2, most: 2 }];

/// Returns a scenario in which A sends B a packet at 1 ms and another at 3 ms, and B says which of
/// them it received.
fn two_packets() -> Scenario {
    fn workload(_: &Parameters) -> Result<Workload<Puppet>, String> {
        let send = |number| vec![Do::Send(B, vec![Do::Say(number)])];
        Ok(vec![(MILLIS, A, send(1)), (3 * MILLIS, A, send(2))])
    }
    let build = |parameters: &Parameters| Puppet::troupe(parameters.nodes());
    Scenario::new("two-packets", "Two packets", NODES, Vec::new, build, workload)
}

fn calm(scenario: &Scenario) -> Run {
    Run::new(scenario, 0).with_script(Script::calm())
}

fn all(systematic: &Systematic, scenario: &Scenario) -> Vec<Variation> {
    let variations = systematic.of_run(scenario, &calm(scenario));
    variations.map(Result::unwrap).collect()
}

/// Returns the numbers that B says in a run: 1 or 2 for each packet that arrives.
fn said(scenario: &Scenario, run: &Run) -> String {
    let trace = run.played_trace(scenario).unwrap();
    let told = trace.records.iter().filter_map(|record| match &record.what {
        What::Deliver { indication } => {
            Some(indication.replace(['S', 'a', 'i', 'd', '(', ')'], ""))
        }
        _ => None,
    });
    told.collect()
}

#[test]
fn each_change_of_two_packets_is_made_exactly_once() {
    let scenario = two_packets();
    let packets = Systematic { crashes: Vec::new(), ..Systematic::of(&scenario, 2) };
    let variations = all(&packets, &scenario);
    let words = |changes: usize| {
        let wanted = variations.iter().filter(|next| next.changes.len() == changes);
        let mut words: Vec<_> = wanted.map(|next| said(&scenario, &next.run)).collect();
        words.sort();
        words
    };
    assert_eq!(words(0), ["12"]);
    // 1 is lost, late, or duplicated before or after 2; 2 is lost or duplicated.
    assert_eq!(words(1), ["1", "112", "121", "122", "2", "21"]);
    // If 1 is lost, 2 is lost or duplicated. If 1 is late, 2 is lost, still later, or duplicated
    // before or after 1. If 1 is duplicated before 2, 2 is lost or duplicated. If 1 is duplicated
    // after 2, 2 is lost, later, or duplicated before or after the second 1.
    let pairs = ["", "22", "1", "12", "212", "221", "11", "1122", "11", "112", "1212", "1221"];
    let mut expected = pairs.map(str::to_string);
    expected.sort();
    assert_eq!(words(2), expected);
    let runs: Vec<_> =
        variations.iter().map(|next| serde_json::to_string(&next.run).unwrap()).collect();
    assert_eq!(runs.iter().collect::<BTreeSet<_>>().len(), runs.len(), "some run comes twice");
    let one = Systematic { changes: 1, ..packets };
    assert_eq!(one.of_run(&scenario, &calm(&scenario)).with_one_change(), Ok(7));
}

#[test]
fn a_node_crashes_at_each_of_its_points_exactly_once() {
    let scenario = two_packets();
    let crashes = Systematic::crashes(1, 500 * MILLIS);
    let points: Vec<_> = all(&crashes, &scenario)
        .into_iter()
        .skip(1)
        .flat_map(|next| next.run.script.crashes)
        .map(|(event, done)| format!("{event} {done}"))
        .collect();
    let expected = [
        "A! 0", "B! 0", "?0 0", "?0 1", "?1 0", "?1 1", "A>B#1 0", "A>B#1 1", "A>B#2 0", "A>B#2 1",
    ];
    assert_eq!(points, expected);
    // The second crash can be at any point after the first, including the recovery.
    let twice = all(&Systematic { changes: 2, ..crashes }, &scenario);
    let within = |next: &&Variation| next.run.script.crashes.contains_key(&EventId::Fault(0));
    assert_eq!(twice.iter().filter(within).count(), expected.len());
}

#[test]
fn a_node_crashes_also_in_a_recovery_that_was_aimed_at_the_leader() {
    fn workload(_: &Parameters) -> Result<Workload<Puppet>, String> {
        let answer = vec![Do::Say(1), Do::Send(A, vec![Do::Say(2)])];
        Ok(vec![(MILLIS, B, vec![Do::Lead(Some(1))]), (50 * MILLIS, A, vec![Do::Send(B, answer)])])
    }
    let build = |parameters: &Parameters| Puppet::troupe(parameters.nodes());
    let scenario = Scenario::new("led", "A leader", NODES, Vec::new, build, workload);
    let variations = |faults: Vec<_>| {
        let script = Script { faults: Some(faults), ..Script::default() };
        let run = calm(&scenario).with_script(Script { calm: true, ..script });
        let all = Systematic::of(&scenario, 2).of_run(&scenario, &run).map(Result::unwrap).skip(1);
        all.map(|next| (next.changes, next.run)).collect::<Vec<_>>()
    };
    let spell = |node| vec![(0, Fault::Crash(node)), (10 * MILLIS, Fault::Recover(node))];
    let aimed = variations(vec![(20 * MILLIS, Fault::AtLeader(A, spell(A)))]);
    let plain = spell(B).into_iter().map(|(after, fault)| (20 * MILLIS + after, fault));
    assert!(aimed == variations(plain.collect()), "it is as if they had not been aimed");
    let within = |run: &&(_, Run)| run.1.script.crashes.contains_key(&EventId::Fault(1));
    assert!(aimed.iter().filter(within).count() > 10);
}

#[test]
fn whoever_stops_early_says_so() {
    let scenario = two_packets();
    let systematic = Systematic::of(&scenario, 2);
    let run = calm(&scenario);
    let mut cut = systematic.clone().at_most(5).of_run(&scenario, &run);
    assert_eq!(cut.by_ref().count(), 5);
    assert!(cut.cut_off());
    let mut whole = systematic.of_run(&scenario, &run);
    assert!(whole.by_ref().count() > 5);
    assert!(!whole.cut_off());
}

#[test]
fn a_crash_can_come_within_a_recovery() {
    let scenarios = links::scenarios();
    let faults = |faults| Script { faults: Some(faults), ..Script::default() };
    let durable = scenarios.iter().find(|s| s.name == "fifo-link-at-least-once").unwrap();
    let plan = vec![(20 * MILLIS, Fault::Crash(B)), (40 * MILLIS, Fault::Recover(B))];
    let run = Run::new(durable, 0).with("messages", 1).with_script(faults(plan.clone()));
    let points = crash_points(&run.played_trace(durable).unwrap(), &plan);
    let within = points.iter().filter(|(_, event, ..)| *event == EventId::Fault(1)).count();
    assert!(within >= 3, "a recovery stores, sets a timer and sends: {within}");
    let crashes = [(EventId::Fault(1), 1)].into();
    let run = run.with_script(Script { crashes, ..faults(plan) });
    let trace = run.played_trace(durable).unwrap().to_string();
    assert!(trace.contains("B crash after 1 effects"), "{trace}");
}
