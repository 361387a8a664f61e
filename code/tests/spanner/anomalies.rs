//! Anomalies of weaker designs, as named by the checker, which uses no timestamps.

use distsys::layer::SECONDS;
use distsys::scenarios::{Run, spanner};
use distsys::sim::{EventId, Script};
use tests::mutants;
use tests::strict::Strict;
use tests::{effort, golden};

const PROMISE: &str = "transactions::strictly_serializable";

#[test]
fn recorded_the_checker_names_what_weaker_designs_allow() {
    let (mut table, mut runs) = (String::new(), 0);
    let mut names = std::collections::BTreeSet::new();
    let mutants = mutants::topic("transactions").mutants.iter();
    for mutant in mutants.filter(|mutant| mutant.scenario == "small-spanner") {
        let scenario = mutant.scenario().unwrap();
        let mut found = std::collections::BTreeMap::<String, u32>::new();
        runs = 0;
        for run in scenario.hunts() {
            for seed in 0..if effort::thorough() { 12 } else { 4 } {
                let report = run.with_seed(seed).strict_report(&scenario).unwrap();
                runs += 1;
                if let Some(violation) = report.breaks(PROMISE) {
                    let all = violation.explanation.split(':').next().unwrap_or_default();
                    for name in all.split(" and ") {
                        *found.entry(name.to_string()).or_default() += 1;
                    }
                }
            }
        }
        names.extend(found.keys().cloned());
        let found: Vec<_> = found.iter().map(|(name, runs)| format!("{name} × {runs}")).collect();
        // Some mutants fail in other ways.
        if !found.is_empty() {
            table += &format!("| {} | {} |\n", mutant.bug, found.join(", "));
        }
    }
    for name in ["lost update (G-single)", "write skew (G2-item)", "read skew (G-single)"] {
        assert!(names.contains(name), "{name} is not among {names:?}\n{table}");
    }
    if !effort::thorough() {
        golden::check("spanner-anomalies.md", table.trim_end());
        golden::check("spanner-anomalies-runs.txt", &runs.to_string());
    }
}

/// The snapshot names a time just before an update's timestamp, and is requested long after that update has ended.
#[test]
fn a_snapshot_of_the_past_is_no_stale_read() {
    let scenario = spanner::scenarios().remove(0);
    let timers = [(EventId::Request(3), 2 * SECONDS)].into();
    let script = Script { without: [1, 2].into(), timers, ..Script::calm() };
    let run = Run::new(&scenario, 0).with("nodes", 2).with("operations", 2).with_script(script);
    let report =
        run.with("ahead", 1).with("apart", 0).with("gap", 0).strict_report(&scenario).unwrap();
    assert!(format!("{:?}", report.trace.records).contains("'x': None, 'y': None, 'z': None"));
    assert_eq!(report.breaks(PROMISE), None);
}
