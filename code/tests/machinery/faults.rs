//! Every fault of the menu against every algorithm: how often the fault occurred, and whether the
//! guarantees held. The page about faults shows the resulting table.

use distsys::layer::{MILLIS, SECONDS};
use distsys::scenarios::links::scenarios;
use distsys::scenarios::{Heal, Run, Scenario};
use distsys::search::Tally;
use distsys::sim::marks::*;
use distsys::sim::{Fault, FaultMenu, Partitions, Rate, Record, Text, What};
use std::fmt::Write;
use tests::strict::Strict;
use tests::{effort, golden};

/// Fault menus, each with the situation that it must cause, if any.
const ROWS: &[(&str, Option<&str>)] = &[
    ("none", None),
    ("loss=20%", Some(LOST)),
    ("duplicate=20%", Some(DUPLICATE_AFTER_DELIVERY)),
    ("late-duplicate=20%", Some(LATE_DUPLICATE)),
    ("stale-duplicate=20%", Some(STALE_DUPLICATE)),
    ("reorder=20%", Some(OVERTAKEN)),
    ("spikes=10%", Some(HELD_UP)),
    ("delay=heavy:10ms", Some(HELD_UP)),
    ("partitions=2", Some(BOTH_WAYS)),
    ("one-way=2", Some(ONE_WAY)),
    ("cannot-send=2", Some(UNHEARD)),
    ("cannot-receive=2", Some(DEAF)),
    ("flapping=1", Some(FLAPPING)),
    ("crashes=2", Some(CRASH_WITHIN)),
    ("crashes=6 recovery", Some(RECOVERY)),
    ("crashes=6 recovery delay=heavy:40ms until=300ms", Some(FORMER_LIFE)),
    ("pauses=3", Some(ZOMBIE)),
    ("slow=3", Some(SLOW)),
    ("clock-offset=1s clock-drift=1000ppm", Some(CLOCK)),
    ("clock-steps=3 clock-step=1s", Some(CLOCK_STEP)),
    ("spikes=10% timing=synchronous:15ms", Some(OVERTAKEN)),
    ("spikes=10% timing=partial:15ms@300ms", Some(HELD_UP)),
    ("tamper=10%", Some(TAMPERED)),
    ("spoof=10%", Some(SPOOFED)),
    ("replay=10%", Some(STALE_DUPLICATE)),
    ("byzantine=1", Some(TRAITOR)),
    (
        "loss=30% duplicate=20% stale-duplicate=10% reorder=30% spikes=5% partitions=2 flapping=1 crashes=6 recovery pauses=3 slow=2 swarm",
        Some(STORED_NOT_SENT),
    ),
];

/// Number of seeds for each menu in the table, each with both endings.
const SEEDS: u64 = 15;
/// Number of seeds in an ordinary test, which only looks for broken guarantees.
const FEW: u64 = 4;

/// Returns a run in which three nodes all send to all, in three rounds: one during the faults, one
/// as they end, and one afterwards, so that the surviving nodes have work to do.
fn run(scenario: &Scenario, menu: &str) -> Run {
    let mut faults: FaultMenu = menu.parse().unwrap();
    faults.until = faults.until.min(500 * MILLIS);
    let run = Run::new(scenario, 0).with_faults(faults);
    run.with("nodes", 3).with("everyone", 1).with("messages", 2).with("rounds", 3)
}

#[test]
fn the_bare_majority_that_is_left_has_work_to_do() {
    for scenario in scenarios() {
        for menu in ["none", "loss=20%", "crashes=6", "partitions=2 pauses=2"] {
            for seed in 0..effort::seeds(FEW, SEEDS) {
                let run = run(&scenario, menu).with_seed(seed).with_heal(Heal::Majority);
                let report = run.strict_report(&scenario).unwrap();
                let after = |record: &&Record<Text>| record.at > run.faults.until;
                let late = report.trace.records.iter().filter(after);
                let delivered = late.filter(|record| matches!(record.what, What::Deliver { .. }));
                assert!(delivered.count() >= 2, "{} under {menu}, seed {seed}", scenario.name);
            }
        }
    }
}

#[test]
fn crashes_for_good_leave_a_majority_whatever_the_end() {
    let scenario = scenario("fifo-link");
    for (seed, heal) in (0..60).flat_map(|seed| Heal::BOTH.map(|heal| (seed, heal))) {
        for (nodes, dead) in [(3, 1), (5, 2)] {
            let menu = "crashes=9 aimed=50%".parse().unwrap();
            let run = Run::new(&scenario, seed).with("nodes", nodes).with_faults(menu);
            let trace = run.with_heal(heal).played_trace(&scenario).unwrap();
            let crashed = |record: &&Record<Text>| matches!(record.what, What::Crash { .. });
            assert_eq!(trace.records.iter().filter(crashed).count(), dead, "seed {seed}");
        }
    }
}

#[test]
fn slow_networks_are_given_the_time_they_need() {
    let scenario = scenario("reliable-link");
    for menu in ["delay=20s", "delay=heavy:1s", "loss=90%"] {
        for seed in 0..10 {
            let run = Run::new(&scenario, seed).with_faults(menu.parse().unwrap());
            let report = run.strict_report(&scenario).unwrap();
            assert!(report.promised);
            assert_eq!(report.broken(), None, "{menu}, seed {seed}");
        }
    }
}

fn scenario(name: &str) -> Scenario {
    scenarios().into_iter().find(|scenario| scenario.name == name).unwrap()
}

/// Returns the text of a cell of the table.
fn cell(tally: &Tally, mark: Option<&str>) -> String {
    let times = mark.map(|mark| tally.marks.get(mark).map_or(0, |(_, times)| *times));
    let seen = times.map_or(String::new(), |times| format!("{times} ×, "));
    let beyond = tally.runs - tally.promised;
    let (_, worst) = tally.broken_runs;
    match (beyond, worst) {
        (0, _) => format!("{seen}hold"),
        (_, 0) => format!("{seen}(hold)"),
        (_, worst) => format!("{seen}*broken in {worst}*"),
    }
}

#[test]
fn every_fault_comes_about_and_no_guarantee_is_broken_within_the_model() {
    let scenarios = scenarios();
    // The whole table is computed once a week, and by `cargo book bless`.
    let is_whole = effort::thorough() || std::env::var_os("BLESS").is_some();
    let seeds = if is_whole { SEEDS } else { effort::seeds(FEW, SEEDS) };
    let mut table = String::from("| menu | what it is for |");
    scenarios.iter().for_each(|scenario| write!(table, " {} |", scenario.title).unwrap());
    table += &format!("\n| --- | --- |{}\n", " --- |".repeat(scenarios.len()));
    for (menu, mark) in ROWS {
        write!(table, "| `{menu}` | {} |", mark.unwrap_or("nothing")).unwrap();
        for scenario in &scenarios {
            let tally = Tally::of(scenario, &run(scenario, menu), 0..seeds).unwrap();
            assert_eq!(tally.runs, 2 * seeds);
            assert_eq!(tally.errors, 0, "{} under {menu}", scenario.name);
            let broken = tally.broken.iter().find(|(_, (within, _))| *within > 0);
            assert_eq!(broken, None, "{} under {menu}", scenario.name);
            if !is_whole {
                continue;
            }
            // Only algorithms with stable storage can store before they send; every algorithm can
            // show the other situations.
            let owed: Vec<_> =
                mark.iter().copied().filter(|mark| *mark != STORED_NOT_SENT).collect();
            tally.require(&owed).unwrap_or_else(|e| panic!("{} under {menu}: {e}", scenario.name));
            write!(table, " {} |", cell(&tally, *mark)).unwrap();
        }
        table += "\n";
    }
    if !is_whole {
        return;
    }
    golden::check("faults.md", &table);
    golden::check("faults-runs.txt", &(2 * SEEDS).to_string());
}

#[test]
fn the_table_of_knobs_is_that_of_the_menu() {
    let mut table = String::from("| word | what it says |\n| --- | --- |\n");
    for (name, about) in FaultMenu::knobs() {
        writeln!(table, "| `{name}` | {about} |").unwrap();
    }
    golden::check("knobs.md", &table);
    let mut table = String::from("| mark | what happened |\n| --- | --- |\n");
    for (name, about) in SITUATIONS {
        writeln!(table, "| {name} | {about} |").unwrap();
    }
    golden::check("marks.md", &table);
}

#[test]
fn a_mark_that_is_required_and_never_seen_is_an_error_that_names_it() {
    let fifo = scenario("fifo-link");
    let tally = Tally::of(&fifo, &run(&fifo, "loss=20%"), 0..3).unwrap();
    assert_eq!(tally.require(&[LOST]), Ok(()));
    assert_eq!(
        tally.require(&[LOST, TORN_WRITE, PAUSE]),
        Err("none of the 6 runs had: torn write, pause".to_string())
    );
    assert!(tally.require(&["unicorn"]).unwrap_err().contains("no mark \"unicorn\""));
    let told = tally.to_string();
    assert!(told.contains("6 runs, 6 within the model") && told.contains("packet lost"), "{told}");
}

#[test]
fn a_run_of_three_nodes_has_two_ends_and_in_one_of_them_a_bare_majority_is_left() {
    let fifo = scenario("fifo-link");
    for seed in 0..30 {
        let ends = run(&fifo, "loss=20%").with_seed(seed).endings(3);
        assert_eq!(ends.iter().map(|run| run.heal).collect::<Vec<_>>(), Heal::BOTH);
        let crashes = ends.map_crashes(&fifo);
        assert_eq!(crashes, [0, 1], "seed {seed}");
    }
    assert_eq!(run(&fifo, "none").with("nodes", 2).endings(2).len(), 1, "two of two are all");
    let dead: std::collections::BTreeSet<_> = (0..30)
        .filter_map(|seed| {
            let run = run(&fifo, "none").with_seed(seed).with_heal(Heal::Majority);
            let (_, fault) = run.plan(3).pop().unwrap();
            assert!(matches!(fault, Fault::LeaveMajority(_)), "{fault:?}");
            fault.nodes().pop()
        })
        .collect();
    assert_eq!(dead.len(), 3, "not always the same one dies");
}

/// Counts the nodes that crash in each run.
trait Crashes {
    fn map_crashes(&self, scenario: &Scenario) -> Vec<u64>;
}
impl Crashes for Vec<Run> {
    fn map_crashes(&self, scenario: &Scenario) -> Vec<u64> {
        let crashes = |run: &Run| run.strict_report(scenario).unwrap().marks().get(CRASH).copied();
        self.iter().map(|run| crashes(run).unwrap_or(0)).collect()
    }
}

#[test]
fn liveness_is_judged_within_a_bound_after_the_last_fault() {
    let fifo = scenario("fifo-link");
    let menu = FaultMenu { partitions: Partitions::symmetric(1), ..FaultMenu::default() };
    let report = run(&fifo, "none").with_faults(menu).strict_report(&fifo).unwrap();
    let requests = 3 * 2 * 2 * 3;
    let patience = 10 * SECONDS + 2 * 20 * MILLIS;
    assert_eq!(report.bound, patience * (1 + requests));
    assert!(report.broken().is_none() && report.went_on <= report.bound);
    // The run does not wait as long as the bound allows for messages that are never delivered.
    let cut = Fault::Cut(vec![distsys::layer::NodeId(0)], vec![distsys::layer::NodeId(1)]);
    let script = distsys::sim::Script { faults: Some(vec![(0, cut)]), ..Default::default() };
    let stuck = |until| {
        let menu = FaultMenu { until, ..FaultMenu::default() };
        let run = run(&fifo, "none").with_faults(menu).with_script(script.clone());
        run.strict_report(&fifo).unwrap()
    };
    let soon = stuck(0);
    assert!(soon.breaks("reliable_link::delivery").is_some() && !soon.promised);
    assert!(soon.went_on < 30 * SECONDS, "{}", soon.went_on);
    // The wait begins when the faults of the menu end.
    let late = stuck(60 * SECONDS);
    assert!(late.went_on > 9 * SECONDS && late.went_on < 30 * SECONDS, "{}", late.went_on);
    assert!(late.trace.records.last().unwrap().at > 69 * SECONDS);
}

#[test]
fn hostile_messages_make_no_algorithm_panic() {
    for scenario in scenarios() {
        for seed in 0..effort::share_of(150) {
            let mut menu: FaultMenu =
                "tamper=40% spoof=30% replay=20% byzantine=1".parse().unwrap();
            menu.network.loss = Rate::percent(10);
            let run = run(&scenario, "none").with_faults(menu).with_seed(seed);
            assert_eq!(
                run.strict_report(&scenario).unwrap().error,
                None,
                "{} {seed}",
                scenario.name
            );
        }
    }
}
