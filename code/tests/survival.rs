//! Every algorithm keeps its guarantees, in random runs with faults and in small changes of calm runs.

use distsys::scenarios::{self, Scenario};
use distsys::sim::marks;
use tests::hunts::Trial;
use tests::mutants::{these_survive, topic};
use tests::{effort, golden};

/// Defines the three tests of each topic.
macro_rules! trials {
    ($($topic:ident: $trial:expr;)*) => {
        $(mod $topic {
            use super::*;

            #[test]
            fn keeps_its_guarantees_in_random_runs_with_faults() {
                let rows = $trial.with_faults();
                if effort::usual() {
                    golden::check(concat!("faced-", stringify!($topic), ".md"), &rows);
                }
            }

            #[test]
            fn keeps_its_guarantees_in_small_changes_of_calm_runs() {
                $trial.with_small_changes();
            }

            #[test]
            fn keeps_its_guarantees_in_the_runs_that_reject_its_mutants() {
                let scenarios = ($trial.scenarios)();
                zoo::TOPICS.iter().for_each(|topic| these_survive(&scenarios, topic));
            }
        })*
    };
}

trials! {
    links: Trial { scenarios: scenarios::links::scenarios, seeds: (60, 300), ..ALL };
    authenticated: Trial { scenarios: scenarios::authenticated::scenarios, seeds: (50, 150), ..ALL };
    generals: Trial { scenarios: scenarios::generals::scenarios, seeds: (50, 150), ..ALL };
    rpc: Trial { scenarios: scenarios::rpc::scenarios, seeds: (50, 150), ..ALL };
    detectors: Trial { scenarios: scenarios::detectors::scenarios, seeds: (30, 100), ..ALL };
    clocks: Trial { scenarios: scenarios::clocks::scenarios, seeds: (25, 100), ..ALL };
    logical: Trial { scenarios: scenarios::logical::scenarios, seeds: (50, 200), ..ALL };
    broadcasts: Trial { scenarios: scenarios::broadcasts::scenarios, seeds: (8, 60), ..ALL };
    consensus: Trial { scenarios: scenarios::consensus::scenarios, seeds: (10, 200), ..ALL };
    commit: Trial {
        scenarios: scenarios::commit::scenarios,
        seeds: (20, 100),
        marks: &[marks::OVERTAKEN, marks::CRASH, marks::PAUSE],
        told: &[", Commit)", ", Abort)"],
        ..ALL
    };
    quorums: Trial {
        scenarios: scenarios::quorums::scenarios,
        seeds: (10, 250),
        marks: &[marks::LOST, marks::DUPLICATE, marks::OVERTAKEN, marks::CUT, marks::CRASH, marks::CRASH_WITHIN, marks::RECOVERY, marks::LOST_AT_DEAD, marks::PAUSE],
        ..ALL
    };
    registers: Trial {
        scenarios: scenarios::registers::scenarios,
        seeds: (15, 500),
        marks: &[marks::OVERTAKEN, marks::PAUSE],
        ..ALL
    };
    retries: Trial {
        scenarios: || stores(true),
        seeds: (20, 100),
        marks: &[marks::LOST, marks::DUPLICATE, marks::OVERTAKEN, marks::CRASH, marks::RECOVERY],
        ..ALL
    };
    stores: Trial { scenarios: || stores(false), marks: &[marks::LOST, marks::DUPLICATE, marks::OVERTAKEN, marks::CUT, marks::CRASH, marks::RECOVERY, marks::PAUSE], ..ALL };
    replicated: Trial {
        scenarios: scenarios::replicated::scenarios,
        marks: &[marks::OVERTAKEN, marks::CRASH, marks::PAUSE],
        ..ALL
    };
    shared_data: Trial {
        scenarios: scenarios::shared_data::scenarios,
        seeds: (2, 10),
        marks: &[marks::LOST, marks::DUPLICATE, marks::OVERTAKEN, marks::CUT, marks::CRASH, marks::CRASH_WITHIN, marks::PAUSE],
        ..ALL
    };
    transactions: Trial {
        scenarios: || databases(false),
        seeds: (10, 45),
        marks: &[marks::OVERTAKEN, marks::CLOCK, marks::CRASH, marks::PAUSE],
        ..ALL
    };
    raft: Trial { scenarios: || scenarios::raft::scenarios().into_iter().take(1).collect(), seeds: (8, 360), marks: RAFT, ..ALL };
}

// Their runs are long. Small changes to calm runs prove nothing: with equal timers, elections may never end.
#[test]
fn transactions_on_raft_keep_their_guarantees_in_random_runs_with_faults() {
    let rows = Trial { scenarios: || databases(true), seeds: (1, 6), ..ALL }.with_faults();
    if effort::usual() {
        golden::check("faced-transactions_on_raft.md", &rows);
    }
}

/// The settings of most topics.
const ALL: Trial =
    Trial { scenarios: Vec::new, seeds: (5, 30), changes: (50, 1_000), marks: &[], told: &[""] };

/// Runs of Raft must contain all that has ever revealed a mistake in it.
const RAFT: &[&str] = &[
    marks::LOST,
    marks::DUPLICATE,
    marks::DUPLICATE_AFTER_DELIVERY,
    marks::LATE_DUPLICATE,
    marks::STALE_DUPLICATE,
    marks::OVERTAKEN,
    marks::CUT,
    marks::ONE_WAY,
    marks::BOTH_WAYS,
    marks::UNHEARD,
    marks::DEAF,
    marks::FLAPPING,
    marks::CRASH,
    marks::CRASH_WITHIN,
    marks::STORE_LOST,
    marks::STORED_NOT_SENT,
    marks::TORN_WRITE,
    marks::RECOVERY,
    marks::FORMER_LIFE,
    marks::LAST_WORDS,
    marks::LOST_AT_DEAD,
    marks::PAUSE,
    marks::ZOMBIE,
    marks::SLOW,
    marks::AIMED,
    marks::LEADER_CRASHED,
    marks::TWO_LEADERS,
    marks::STALE_REPLY,
];

/// The scenarios of section 5.1: repeated requests, or replicas that reconcile their data.
fn stores(with_retries: bool) -> Vec<Scenario> {
    let all = scenarios::stores::scenarios().into_iter();
    all.filter(|scenario| (scenario.name == "retry") == with_retries).collect()
}

/// The databases with transactions: those that keep their data with Raft, or all others.
fn databases(on_raft: bool) -> Vec<Scenario> {
    let all =
        scenarios::transactions::scenarios().into_iter().chain(scenarios::spanner::scenarios());
    all.filter(|scenario| scenario.name.ends_with("raft") == on_raft).collect()
}

/// Returns a FIFO link that delivers in the order of arrival.
fn broken() -> Vec<Scenario> {
    let all = topic("links").mutants.iter();
    let on_arrival = all.filter(|mutant| mutant.name == "fifo-on-arrival");
    on_arrival.map(|mutant| mutant.scenario().expect("it is built")).collect()
}

#[test]
#[should_panic(expected = "breaks")]
fn a_broken_variant_does_not_survive_random_runs() {
    Trial { scenarios: broken, ..ALL }.with_faults();
}

#[test]
#[should_panic(expected = "breaks")]
fn a_broken_variant_does_not_survive_small_changes() {
    Trial { scenarios: broken, ..ALL }.with_small_changes();
}
