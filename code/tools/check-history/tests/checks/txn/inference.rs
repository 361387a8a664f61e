//! Orders that can be inferred, and orders that cannot.

use crate::txn::{at_once, in_turn};
use histories::history::linearizability::Exhausted;
use histories::txn::{
    Ambiguous, Anomaly, Level, Phenomenon, STEPS, Serializability, Store, Transaction, check,
    explain, involved,
};

#[test]
fn two_writes_of_one_value_are_refused() {
    let transactions = at_once(&["w x 1", "w y 1", "w x 1"]);
    let error = check(Store::Lists, Level::Serializable, &transactions, STEPS).unwrap_err();
    assert_eq!(error, Ambiguous { key: "x".to_string(), value: 1, writers: [0, 2] });
    let transactions = at_once(&["w x 1, w x 1"]);
    let error = check(Store::Registers, Level::Serializable, &transactions, STEPS).unwrap_err();
    assert_eq!(error.writers, [0, 0]);
}

#[test]
fn what_is_open_counts_if_somebody_saw_it() {
    for (texts, order) in [
        (&["open: w x 1", "r x"][..], vec![1]),
        (&["open: w x 1", "r x 1"], vec![0, 1]),
        (&["failed: w x 1", "r x"], vec![1]),
    ] {
        for store in [Store::Lists, Store::Registers] {
            let verdict = check(store, Level::StrictSerializable, &in_turn(texts), STEPS).unwrap();
            assert_eq!(verdict, Serializability::Serializable(order.clone()), "{texts:?}");
        }
    }
}

/// Returns pairs of a read and the write that it saw, with more writes to the same key. The reads
/// come first in the file, so the order of the file is wrong.
fn reads_before_writes(number: u32) -> Vec<Transaction<String, u32>> {
    let mut texts = Vec::new();
    for i in 1..=number {
        texts.push(format!("r x {i}, w z{i} 1"));
        texts.push(format!("w x {i}, w y {i}"));
    }
    all_at_once(texts)
}

fn all_at_once(texts: Vec<String>) -> Vec<Transaction<String, u32>> {
    let leaked: Vec<&'static str> = texts.into_iter().map(|text| &*text.leak()).collect();
    at_once(&leaked)
}

#[test]
fn hard_histories_of_registers_end_with_the_budget() {
    // Each read must move between two writes.
    let writes = (0..60).map(|i| format!("w x {i}"));
    let transactions = all_at_once(writes.chain((0..60).map(|i| format!("r x {i}"))).collect());
    let verdict = check(Store::Registers, Level::Serializable, &transactions, 100).unwrap();
    assert_eq!(verdict, Serializability::NotDecided(Exhausted::Steps));
    let verdict = check(Store::Registers, Level::Serializable, &transactions, STEPS).unwrap();
    assert!(matches!(verdict, Serializability::Serializable(order) if order.len() == 120));
}

/// Many writes with an unknown order are no problem if the order of the file, or a similar one, is
/// right.
#[test]
fn many_writes_in_unknown_order_are_no_trouble() {
    let in_file: Vec<String> =
        (1..=400).flat_map(|i| [format!("w x {i}"), format!("r x {i}")]).collect();
    for transactions in [all_at_once(in_file), reads_before_writes(400)] {
        let verdict = check(Store::Registers, Level::Serializable, &transactions, STEPS).unwrap();
        assert!(matches!(verdict, Serializability::Serializable(order) if order.len() == 800));
    }
}

/// Memory has a limit of its own.
#[test]
#[ignore = "slow"]
fn too_many_edges_are_not_decided() {
    // Every write overwrote the initial content, which every read saw.
    let all = 2_100;
    let writes = (0..all).map(|i| format!("w x {i}"));
    let edges = all_at_once(writes.chain((0..all).map(|_| "r x".to_string())).collect());
    for store in [Store::Lists, Store::Registers] {
        let verdict = check(store, Level::Serializable, &edges, STEPS).unwrap();
        assert_eq!(verdict, Serializability::NotDecided(Exhausted::Bytes));
        let said = explain(store, "serializable", &verdict, |index| index.to_string());
        assert!(!said.contains("larger budget"), "{said}");
    }
}

#[test]
fn of_many_registers_an_order_is_found_without_all_pairs() {
    // Each read comes before its write in the file.
    let pairs = (0..3_000).flat_map(|i| [format!("r x{i} 1"), format!("w x{i} 1")]);
    let long = all_at_once(pairs.collect());
    let verdict = check(Store::Registers, Level::Serializable, &long, STEPS).unwrap();
    assert!(matches!(verdict, Serializability::Serializable(order) if order.len() == 6_000));
}

#[test]
fn a_contradiction_has_a_cycle_for_both_orders_of_the_writes() {
    let transactions = at_once(&["w x 1, w y 1", "w x 2, w y 2", "r x 1, r y 2", "r x 2, r y 1"]);
    let verdict = check(Store::Registers, Level::Serializable, &transactions, STEPS).unwrap();
    let Serializability::NotSerializable(finding) = verdict else { panic!("{verdict:?}") };
    assert_eq!(finding.kind, Phenomenon::NoOrder);
    let cycles = [finding.example, Anomaly::Cycle(finding.alternative)];
    assert_ne!(cycles[0], cycles[1]);
    assert!(cycles.iter().all(|cycle| involved(cycle).len() >= 2), "{cycles:?}");
}

/// Whichever order of two writes is tried first, the other is tried, too, and no trace of the first
/// remains, wherever the transactions stand in the file.
#[test]
fn both_orders_of_two_writes_are_tried() {
    let mut texts = [
        "w x 1, w x 2",
        "r x 2",
        "w z 5, r y",
        "r z 4, r x 2",
        "r z 5, r x 2",
        "w z 3, r y, w z 4",
        "w x 6, w x 7, w y 8",
    ];
    every_order(&mut texts, 0, &mut |texts| {
        let transactions = at_once(texts);
        let verdict = check(Store::Registers, Level::Serializable, &transactions, STEPS).unwrap();
        assert!(
            matches!(&verdict, Serializability::Serializable(order) if order.len() == 7),
            "{texts:?}: {verdict:?}"
        );
    });
}

/// Calls `then` with every order of the items from index `from` on.
fn every_order<T>(all: &mut [T], from: usize, then: &mut dyn FnMut(&[T])) {
    if from == all.len() {
        return then(all);
    }
    for next in from..all.len() {
        all.swap(from, next);
        every_order(all, from + 1, then);
        all.swap(from, next);
    }
}

/// Long histories, such as those from a test of a real database.
#[test]
fn thousands_of_transactions_are_no_trouble() {
    let mut lists: Vec<Vec<u32>> = vec![Vec::new(); 20];
    let mut transactions = Vec::new();
    for i in 0..5_000_u32 {
        let (key, other) = (i as usize * 7 % 20, i as usize * 3 % 20);
        // Lists without a limit would make the test slow, but not the check harder.
        let key_name = format!("{key}-{}", lists[key].len() / 50);
        let start = lists[key].len() / 50 * 50;
        let content: String = lists[key][start..].iter().map(|value| format!(" {value}")).collect();
        let mut text = format!("r {key_name}{content}, w {key_name} {i}");
        if key != other {
            text += &format!(", r {other}-{} ", lists[other].len() / 50);
            let start = lists[other].len() / 50 * 50;
            text += &lists[other][start..].iter().map(u32::to_string).collect::<Vec<_>>().join(" ");
        }
        lists[key].push(i);
        transactions.push(text.trim_end().to_string());
    }
    let leaked: Vec<&'static str> = transactions.into_iter().map(|text| &*text.leak()).collect();
    for history in [at_once(&leaked), in_turn(&leaked)] {
        let verdict = check(Store::Lists, Level::StrictSerializable, &history, STEPS).unwrap();
        assert!(matches!(verdict, Serializability::Serializable(order) if order.len() == 5_000));
    }
}
