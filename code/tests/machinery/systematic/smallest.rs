//! Reduction of a long run that breaks a guarantee to a small one.

use distsys::draw::figure;
use distsys::layer::names::{A, B};
use distsys::layer::{Layer, MILLIS, NodeId};
use distsys::scenarios::{
    Guarantee, Parameter, Parameters, Property, Report, Run, Scenario, Workload, search,
};
use distsys::search::{Smallest, shrink};
use distsys::sim::trace::Terms;
use distsys::sim::{EventId, Fate, Fault, FaultMenu, Network, PacketId, Rate, Script};
use distsys::sim::{Trace, What};
use distsys::spec::{Kind, Verdict, Violation};
use tests::strict::{Strict, smallest};
use tests::{effort, golden, mutants};
use toys::puppet::{Do, Puppet};
use zoo::Mutant;

fn scenario(mutant: &str) -> (Scenario, &'static str) {
    let mutant = Mutant::named(mutant).unwrap();
    (mutant.scenario().unwrap(), mutant.breaks)
}

fn calm() -> Script {
    Script::calm()
}

fn lossy(percent: u32) -> FaultMenu {
    FaultMenu::of_network(Network { loss: Rate::percent(percent), ..Network::fair_loss() })
}

/// Returns long runs of at least 10,000 records, each with a description and the mutant that fails
/// in it.
fn long_runs() -> Vec<(&'static str, &'static str, Run)> {
    let run = |mutant: &'static str| Run::new(&scenario(mutant).0, 0);
    let packet = |ordinal| PacketId { from: A, to: B, ordinal, copy: 0 };
    let late = (1895..1905).map(|ordinal| (packet(ordinal), Fate::After(vec![200 * MILLIS])));
    let late = Script { fates: late.collect(), ..calm() };
    let crash =
        vec![(90_000 * MILLIS, Fault::CrashWithin(B, 1)), (90_100 * MILLIS, Fault::Recover(B))];
    let crash = Script { faults: Some(crash), ..calm() };
    let many = |mutant, messages| run(mutant).with("messages", messages);
    let everyone = many("fifo-on-arrival", 100).with("nodes", 5).with("everyone", 1);
    let rounds = many("durable-deliver-then-store", 2).with("rounds", 400);
    let acks = run("retransmit-ack-once").with("rounds", 200);
    let lost = many("retransmit-no-dedup", 1_500).with_faults(lossy(20));
    let mut runs = vec![
        (LATE, "fifo-if-for-while", many("fifo-if-for-while", 2_000).with_script(late.clone())),
        (LATE, "fifo-on-arrival", many("fifo-on-arrival", 2_000).with_script(late)),
        ("800 messages; a crash at 90 s", "durable-deliver-then-store", rounds.with_script(crash)),
    ];
    let drawn = [
        ("1,500 messages, 20 % lost", "retransmit-no-dedup", lost),
        ("five nodes, 20 % lost", "fifo-on-arrival", everyone.with_faults(lossy(20))),
        ("200 rounds, 20 % lost", "retransmit-ack-once", acks.with_faults(lossy(20))),
        ("1,000 messages, 60 % lost", "fifo-higher-number", {
            many("fifo-higher-number", 1_000).with_faults(lossy(60))
        }),
    ];
    // If all random draws are recorded, another seed cannot help to make the runs smaller.
    runs.extend(
        drawn.map(|(what, mutant, run)| (what, mutant, written_down(&scenario(mutant).0, &run))),
    );
    runs
}

const LATE: &str = "2,000 messages; ten late packets near the end";

/// Returns the same run with all its random draws recorded.
fn written_down(scenario: &Scenario, run: &Run) -> Run {
    let trace = run.played_trace(scenario).unwrap();
    let script = run.script.recorded(&trace, run.plan(trace.nodes));
    Run { script, faults: FaultMenu::default(), ..run.clone() }
}

fn requests(scenario: &Scenario, run: &Run) -> usize {
    scenario.open(run).unwrap().requests() as usize - run.script.without.len()
}

fn number_of_decisions(script: &Script) -> usize {
    let Script { faults, fates, crashes, choices, timers, .. } = script;
    let faults = faults.iter().flatten().count();
    faults + fates.len() + crashes.len() + choices.len() + timers.len()
}

#[test]
fn a_run_of_ten_thousand_records_gets_small_for_the_price_of_some_sixty_such_runs() {
    let header = "| A run | of the mutant | Records | Requests | Decisions | Runs tried | Records in all | \
                  Records left | Requests | Decisions |";
    let mut table = format!("{header}\n|---|---{}\n", "|---:".repeat(8) + "|");
    for (what, mutant, run) in long_runs() {
        let (scenario, guarantee) = scenario(mutant);
        let long = run.strict_report(&scenario).unwrap();
        let records = long.trace.records.len();
        assert!(records >= 10_000, "{mutant}: {records}");
        let smallest = shrink(&scenario, &run, guarantee).unwrap();
        let Smallest { run: small, tried, simulated, cut_off } = smallest;
        assert!(!cut_off && simulated < 60 * records as u64, "{mutant}: {simulated} records");
        let report = small.strict_report(&scenario).unwrap();
        assert!(report.breaks(guarantee).is_some() && report.promised == long.promised);
        let size = |run: &Run| {
            format!("{} | {}", requests(&scenario, run), number_of_decisions(&run.script))
        };
        assert!(requests(&scenario, &small) + number_of_decisions(&small.script) <= 8, "{small:?}");
        let left = report.trace.records.len();
        table += &format!(
            "| {what} | {mutant} | {records} | {} | {tried} | {simulated} | {left} | {} |\n",
            size(&run),
            size(&small)
        );
        if mutant == "fifo-if-for-while" {
            golden::check("smallest.json", &(serde_json::to_string_pretty(&small).unwrap() + "\n"));
            let caption = "Shrinking leaves two of the 2,000 messages and one of the ten delays: alfa arrives late, and B never delivers bravo.";
            let figure = figure("smallest", caption, &report.trace, &scenario.style);
            golden::check("smallest.html", &figure);
        }
    }
    golden::check("smallest.txt", &table);
}

#[test]
fn a_run_that_was_drawn_gets_small_with_the_help_of_other_seeds() {
    let (scenario, guarantee) = scenario("fifo-on-arrival");
    let run = Run::new(&scenario, 0).with("messages", 100).with("nodes", 5).with("everyone", 1);
    let smallest = shrink(&scenario, &run.with_faults(lossy(20)), guarantee).unwrap();
    assert!(smallest.simulated < 20_000 && requests(&scenario, &smallest.run) == 2);
}

#[test]
fn the_smallest_run_depends_on_no_seed_and_is_found_again() {
    for mutant in mutants::topic("links").mutants {
        let scenario = mutant.scenario().unwrap();
        let (run, _) = mutant.hunt(100).unwrap().unwrap();
        let small = shrink(&scenario, &run, mutant.breaks).unwrap();
        assert_eq!(small.run, shrink(&scenario, &run, mutant.breaks).unwrap().run);
        let trace = small.run.played_trace(&scenario).unwrap();
        for seed in 1..5 {
            let other = small.run.with_seed(seed).played_trace(&scenario).unwrap();
            assert_eq!(trace, other, "{}: seed {seed} changes the run", mutant.name);
        }
        let again: Run = serde_json::from_str(&serde_json::to_string(&small.run).unwrap()).unwrap();
        assert_eq!(again.played_trace(&scenario).unwrap(), trace);
    }
}

/// Returns every run that lacks one element of this run, with the name of that element.
fn with_one_thing_less(scenario: &Scenario, run: &Run) -> Vec<(String, Run)> {
    let nodes = scenario.parameters(&run.parameters).unwrap().nodes();
    let requests = scenario.open(run).unwrap().requests();
    let mut all: Vec<(String, Script)> = Vec::new();
    for request in (0..requests).filter(|request| !run.script.without.contains(request)) {
        let mut less = run.script.clone();
        less.without.insert(request);
        all.push((format!("request {request}"), less));
    }
    for node in NodeId::all(nodes).filter(|node| !run.script.absent.contains(node)) {
        let mut less = run.script.clone();
        less.absent.insert(node);
        all.push((format!("node {node}"), less));
    }
    all.extend(decisions(&run.script));
    all.into_iter().map(|(name, script)| (name, Run { script, ..run.clone() })).collect()
}

/// Returns the script without each of its decisions in turn, with the name of that decision.
fn decisions(script: &Script) -> Vec<(String, Script)> {
    let mut all = Vec::new();
    for fault in 0..script.faults.iter().flatten().count() {
        let mut less = script.clone();
        less.faults.as_mut().unwrap().remove(fault);
        // Later faults get smaller numbers, so the crashes that refer to them change too.
        let crashes = std::mem::take(&mut less.crashes).into_iter();
        less.crashes = crashes
            .filter_map(|(event, done)| match event {
                EventId::Fault(other) if other as usize == fault => None,
                EventId::Fault(other) if other as usize > fault => {
                    Some((EventId::Fault(other - 1), done))
                }
                other => Some((other, done)),
            })
            .collect();
        all.push((format!("fault {fault}"), less));
    }
    for packet in script.fates.keys() {
        let mut less = script.clone();
        less.fates.remove(packet);
        all.push((format!("fate of {packet}"), less));
    }
    for event in script.crashes.keys() {
        let mut less = script.clone();
        less.crashes.remove(event);
        all.push((format!("crash at {event}"), less));
    }
    for event in script.choices.keys() {
        let mut less = script.clone();
        less.choices.remove(event);
        all.push((format!("choice at {event}"), less));
    }
    for event in script.timers.keys() {
        let mut less = script.clone();
        less.timers.remove(event);
        all.push((format!("timer {event}"), less));
    }
    all
}

#[test]
fn nothing_can_be_left_out_of_the_smallest_run() {
    for mutant in mutants::topic("links").mutants {
        let scenario = mutant.scenario().unwrap();
        for seed in (0..effort::share_of(2)).map(|start| 7 * start) {
            let (run, report) = mutant.hunt_from(seed, 100).unwrap().unwrap();
            let small = shrink(&scenario, &run, mutant.breaks).unwrap();
            assert!(!small.cut_off, "{}", mutant.name);
            for (what, less) in with_one_thing_less(&scenario, &small.run) {
                let less = less.strict_report(&scenario).unwrap();
                let breaks = less.breaks(mutant.breaks).is_some();
                // A smaller script may still break the property if nothing was guaranteed in that
                // run, or if the run is longer than the original one: without its receiver, a
                // message is sent again and again.
                let longer = less.trace.records.len() > report.trace.records.len();
                assert!(
                    !breaks || longer || less.promised != report.promised,
                    "{}: {what} can be left out of {}",
                    mutant.name,
                    serde_json::to_string(&small.run).unwrap()
                );
            }
        }
    }
}

#[test]
fn a_run_that_keeps_its_guarantee_cannot_be_made_smaller() {
    let (scenario, guarantee) = scenario("fifo-on-arrival");
    let kept = shrink(&scenario, &Run::new(&scenario, 0).with("messages", 1), guarantee);
    assert!(kept.unwrap_err().contains("satisfies fifo_link::order"));
}

/// Returns a scenario of three puppets, with B as the leader from 5 ms on, and the guarantee that
/// no node recovers.
fn led() -> Scenario {
    const NODES: &[Parameter] =
        &[Parameter { name: "nodes", about: "how many nodes", default: 3, least: 3, most: 3 }];
    fn never<V: Terms>(trace: &Trace<V>) -> Verdict {
        let is_back = |what: &What<V>| matches!(what, What::Recover);
        let Some(back) = trace.records.iter().position(|record| is_back(&record.what)) else {
            return Ok(());
        };
        Err(Violation { explanation: "one is back".to_string(), records: vec![back as u64] })
    }
    fn guarantees() -> Vec<Property<<Puppet as Layer>::Implements>> {
        let guarantee = Guarantee { name: "never", says: "no node comes back", kind: Kind::Safety };
        vec![Property { promise: guarantee, check: |trace| never(trace).into() }]
    }
    fn workload(_: &Parameters) -> Result<Workload<Puppet>, String> {
        Ok(vec![(5 * MILLIS, B, vec![Do::Lead(Some(1))])])
    }
    let build = |parameters: &Parameters| Puppet::troupe(parameters.nodes());
    Scenario::new("led", "A leader", NODES, guarantees, build, workload)
}

#[test]
fn a_fault_that_was_aimed_at_a_leader_needs_no_leader_in_the_smallest_run() {
    let scenario = led();
    let menu = "crashes=3 recovery aimed=100% until=1s".parse().unwrap();
    let struck = |report: &Report| {
        report.trace.to_string().contains("B aim") && report.breaks("never").is_some()
    };
    let run = Run::new(&scenario, 0).with_faults(menu);
    let (run, _) = search(&scenario, &run, 0..100, struck).unwrap().unwrap();
    let small = shrink(&scenario, &run, "never").unwrap();
    assert_eq!(requests(&scenario, &small.run), 0);
    let faults: Vec<_> = small.run.script.faults.unwrap().into_iter().map(|(_, f)| f).collect();
    assert!(
        matches!(faults[..], [Fault::Crash(_) | Fault::CrashWithin(..), Fault::Recover(_)]),
        "{faults:?}"
    );
}

#[test]
fn the_smallest_run_of_a_promised_one_is_promised() {
    // The mutant sends only twice, and both packets fall into the cut. It would fail as well if the
    // cut never ended, but then nothing would be guaranteed.
    let mutant = Mutant::named("retransmit-once").unwrap();
    let scenario = mutant.scenario().unwrap();
    let cut = Fault::Cut(vec![A], vec![B]);
    let heal = Fault::Heal(vec![A], vec![B]);
    let script =
        Script { faults: Some(vec![(0, cut), (200 * MILLIS, heal.clone())]), ..Script::default() };
    let run = Run::new(&scenario, 0).with("messages", 1).with_script(script);
    let report = run.strict_report(&scenario).unwrap();
    assert!(report.promised && report.breaks(mutant.breaks).is_some());
    let (small, report) = smallest(&scenario, &run, mutant.breaks).unwrap();
    assert!(report.promised && report.breaks(mutant.breaks).is_some());
    assert!(small.script.faults.unwrap().iter().any(|(_, fault)| *fault == heal));
}
