//! The guided search: the faults that it brings about, and those that it must not.
//!
//! It stays within its menu, and reports a violation only after the run has been replayed from its script.

use contract::layer::names::{A, B, C};
use contract::layer::{MILLIS, SECONDS, Time};
use properties::{Kind, Violation};
use scenarios::{Check, Guarantee, Parameter, Parameters, Run, Scenario};
use search::Guided;
use simulator::erased::ServiceTerms;
use simulator::trace::Undone;
use simulator::{Record, What};
use std::sync::Arc;
use support::sample;
use tests::strict::smallest;
use toys::puppet::Strings;
use toys::{Do, Puppet};

type Records = [Record<ServiceTerms<Strings>>];
type Is = fn(&What<ServiceTerms<Strings>>) -> bool;

const NODES: &[Parameter] =
    &[Parameter { name: "nodes", about: "", default: 3, least: 3, most: 3 }];
const LONG: Time = 600 * SECONDS;

/// A asks B and C, which answer and only then store. The only guarantee is that the trace never `is_bad`.
fn scenario(is_bad: fn(&Records) -> bool) -> Scenario {
    let check: Check<Strings> = Arc::new(move |trace| {
        if is_bad(&trace.records) {
            scenarios::Outcome::Broken(Violation {
                explanation: String::new(),
                records: Vec::new(),
            })
        } else {
            scenarios::Outcome::Holds
        }
    });
    let workload = |_: &Parameters| {
        let ask = |to| Do::Send(to, vec![Do::Send(A, vec![Do::Say(1)]), Do::Store(1)]);
        let timers = [Do::Set("long", LONG, LONG + 1), Do::Set("any", MILLIS, 100 * SECONDS)];
        Ok(vec![(MILLIS, A, [timers, [ask(B), ask(C)]].concat())])
    };
    let guarantee = Guarantee { name: "good", says: "", kind: Kind::Safety };
    Scenario::from_closures(
        "ask",
        "",
        NODES,
        vec![(guarantee, check)],
        |_: &Parameters| Puppet::troupe(3),
        workload,
    )
}

fn guided<'a>(scenario: &'a Scenario, menu: &str, seed: u64) -> Guided<'a> {
    Guided::new(scenario, [Run::new(scenario, 0).with_faults(menu.parse().unwrap())], seed)
}

fn finds(menu: &str, is_bad: fn(&Records) -> bool) -> bool {
    guided(&scenario(is_bad), menu, 1).search(20_000).unwrap().is_some()
}

fn count(records: &Records, is: Is) -> usize {
    records.iter().filter(|it| is(&it.what)).count()
}

fn first(records: &Records, is: Is) -> Option<Time> {
    records.iter().find(|it| is(&it.what)).map(|it| it.at)
}

/// Both answer, lose their stores, and are back before A has an answer.
fn both_forget(records: &Records) -> bool {
    let answer =
        records.iter().position(|it| it.node == A && matches!(it.what, What::Receive { .. }));
    let before = &records[..answer.unwrap_or(0)];
    count(before, |it| matches!(it, What::Crash { undone, .. } if *undone == [Undone::Store])) == 2
        && count(before, |it| matches!(it, What::Recover)) == 2
}

#[test]
fn sampled_finds_of_two_exact_crashes_are_ordinary_runs_that_depend_only_on_the_seed() {
    let scenario = scenario(both_forget);
    let find =
        |seed| guided(&scenario, "crashes=2 recovery", seed).search(50_000).unwrap().unwrap();
    assert_eq!(find(1), find(1));
    assert_ne!(find(1), find(2));
    for seed in sample::of(1..=10) {
        let run: Run = serde_json::from_str(&serde_json::to_string(&find(seed)).unwrap()).unwrap();
        let (small, report) = smallest(&scenario, &run, "good").unwrap();
        assert!(small.script.calm && report.promised && report.broken().is_some());
    }
}

fn outlasts_the_timer(records: &Records) -> bool {
    let cut = first(records, |it| matches!(it, What::Cut { .. }));
    cut < Some(SECONDS)
        && first(records, |it| matches!(it, What::Heal { .. })) > Some(LONG + SECONDS)
}

#[test]
fn a_cut_outlasts_the_longest_timer_unless_there_is_a_deadline() {
    assert!(finds("partitions=1", outlasts_the_timer));
    let scenario = scenario(outlasts_the_timer);
    assert_eq!(guided(&scenario, "partitions=1", 1).until(LONG).search(20_000), Ok(None));
}

#[test]
fn a_timer_expires_as_early_as_its_range_allows() {
    assert!(
        finds("none", |it| first(it, |it| matches!(it, What::Timeout { .. })) == Some(2 * MILLIS))
    );
}

#[test]
fn a_fault_happens_only_if_the_menu_allows_it() {
    let only_with = |with, without, is_bad| {
        assert_eq!([finds(with, is_bad), finds(without, is_bad)], [true, false], "{with}");
    };
    only_with("crashes=2 recovery", "crashes=1 recovery", |it| {
        count(it, |it| matches!(it, What::Crash { .. })) > 1
    });
    only_with("crashes=3 recovery", "crashes=3", |it| {
        count(it, |it| matches!(it, What::Crash { .. } | What::Recover)) > 1
    });
    only_with("loss=0.01%", "duplicate=9%", |it| {
        count(it, |it| matches!(it, What::Lose { .. })) > 0
    });
    only_with("duplicate=0.01%", "loss=9%", |it| {
        count(it, |it| matches!(it, What::Store { .. })) > 2
    });
    only_with("pauses=1", "loss=9%", |it| {
        count(it, |it| matches!(it, What::Pause | What::Cut { .. })) > 0
    });
    only_with("none", "timing=synchronous:20ms", |it| {
        first(it, |it| matches!(it, What::Store { .. })) > Some(21 * MILLIS)
    });
}

#[test]
fn a_search_in_vain_says_what_never_happened() {
    let scenario = scenario(|_| false);
    let tried = |menu| {
        let mut search = guided(&scenario, menu, 1);
        assert_eq!(search.search(2_000), Ok(None));
        search.tried
    };
    let (calm, rough) = (tried("none"), tried("loss=1% crashes=1 recovery"));
    assert_eq!((calm.crashes, calm.losses), (0, 0));
    assert!([rough.crashes, rough.losses].iter().all(|it| (1..rough.runs).contains(it)));
    assert!(calm.to_string().contains("`on_recovery` never ran"), "{calm}");
    assert!(!calm.merge(rough).to_string().contains("never"));
    let mut search = guided(&scenario, "crashes=1 until=0s", 1).until(0);
    assert_eq!(search.search(100), Ok(None));
    assert!(search.tried.to_string().contains("The declared crashes never struck"));
}
