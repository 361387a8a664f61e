//! A pass says so if it needs an order that reverses the transactions of one client.

use crate::effort;
use crate::txn::agreement::sample;
use crate::txn::brute::holds_for_clients;
use crate::txn::files::said;
use benches::database::Draws;
use histories::txn::{Guarantee, Outcome, Report, STEPS, Store, judge, reversal};

const NOTE: &str = "No such order keeps each client's own transactions in sequence";

/// Returns a file with only the ends of these transactions, each with its process.
fn file(transactions: &[(&str, &str)]) -> String {
    let line = |(process, value): &(&str, &str)| {
        format!("{{:process {process} :type :ok :f :txn :value [{value}]}}\n")
    };
    transactions.iter().map(line).collect()
}

fn agrees(store: Store, guarantee: Guarantee) {
    let (mut draws, mut passes, mut notes) = (Draws(1), 0, 0);
    for _ in 0..effort::seeds(3_000, 300_000) {
        let history = sample(store, &mut draws);
        let clients: Vec<u32> = history.iter().map(|_| draws.below(3) as u32).collect();
        let Report::Holds(proof) = judge(store, guarantee, &history, STEPS).unwrap() else {
            continue;
        };
        let pair = reversal(store, guarantee, &history, &clients, &proof, STEPS);
        let holds = holds_for_clients(store, guarantee, &history, &clients);
        assert_eq!(pair.is_none(), holds, "{store:?} {guarantee:?} {clients:?} {history:#?}");
        passes += 1;
        let Some([first, second]) = pair else { continue };
        assert!(first < second && clients[first] == clients[second]);
        assert_eq!(history[first].outcome, Outcome::Committed);
        let place = |index| proof.commits.iter().position(|it| *it == index).unwrap();
        let start = proof.snapshots.get(place(second)).copied().unwrap_or(place(second));
        assert!(start <= place(first), "{proof:?} keeps {pair:?} in order");
        notes += 1;
    }
    // Neither answer is rare.
    assert!((passes / 20..passes * 19 / 20).contains(&notes), "{notes} of {passes} have a note");
}

#[test]
fn a_reversal_is_reported_exactly_if_brute_force_finds_no_order_without_one() {
    for store in [Store::Lists, Store::Registers] {
        agrees(store, Guarantee::Serializable);
        agrees(store, Guarantee::SnapshotIsolation);
        agrees(store, Guarantee::ReadCommitted);
    }
}

#[test]
fn a_pass_names_the_client_that_misses_its_own_write() {
    let text = file(&[(":ann", "[:w :k 7]"), (":bob", "[:r :k 7]"), (":ann", "[:r :k nil]")]);
    for (level, example) in [
        ("serializable", "T3 (line 3) comes before T1 (line 1)"),
        ("snapshot-isolation", "T3 (line 3) starts before T1 (line 1) commits"),
    ] {
        let (words, status) = said(&format!("rw-register --consistency {level}"), &text);
        let example = format!("{example}, although process ann ran T1 first.\n");
        assert!(status == 0 && words.contains(NOTE) && words.ends_with(&example), "{words}");
    }
    // This level allows stale reads in any order.
    let (words, status) = said("rw-register --consistency read-committed", &text);
    assert!(status == 0 && !words.contains(NOTE), "{words}");
}

#[test]
fn a_pass_does_not_name_a_client_that_another_order_would_satisfy() {
    let (waits, writes) = ("[:r :b 1]", "[:w :b 1]");
    let harmless = [("0", waits), ("0", "[:w :c 1]"), ("1", writes)];
    let (words, status) = said("rw-register", &file(&harmless));
    assert!(status == 0 && words.contains("T2, T3, T1") && !words.contains(NOTE), "{words}");
    let stale = [("2", "[:w :k 7]"), ("2", "[:r :k nil]")];
    let (words, _) = said("rw-register", &file(&[&harmless[..], &stale].concat()));
    assert!(words.contains("although process 2 ran T4 first"), "{words}");
}

#[test]
fn nothing_is_claimed_if_the_steps_do_not_suffice() {
    // Only a search of the orders of the two writes shows that T3 cannot come last.
    let history = super::in_turn(&["w x 1", "w x 2", "r x 1"]);
    let (store, guarantee) = (Store::Registers, Guarantee::Serializable);
    let Ok(Report::Holds(proof)) = judge(store, guarantee, &history, STEPS) else { panic!() };
    let within = |steps| reversal(store, guarantee, &history, &[0; 3], &proof, steps);
    assert!(within(STEPS).is_some());
    assert_eq!(within(0), None);
}
