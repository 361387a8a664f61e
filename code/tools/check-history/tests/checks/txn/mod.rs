//! Transactions: anomalies, each with a similar correct history, and agreement with brute force.

mod agreement;
mod anomalies;
mod brute;
mod damage;
mod damaged;
mod files;
mod inference;
mod isolation;
mod names;
mod proofs;
mod sessions;

use histories::txn::{Action, Level, Outcome, STEPS, Store, Transaction, check, explain};

type Keys = &'static str;

/// Parses a transaction: `r x 1 2` reads and `w x 1` writes. `failed: ` or `open: ` before it gives
/// its outcome.
fn transaction(text: &str, place: u64) -> Transaction<String, u32> {
    let (outcome, actions) = match text.split_once(": ") {
        Some(("failed", actions)) => (Outcome::Aborted, actions),
        Some(("open", actions)) => (Outcome::Unknown, actions),
        _ => (Outcome::Committed, text),
    };
    let actions = actions.split(", ").map(|action| {
        let mut words = action.split(' ');
        let (f, key) = (words.next().unwrap(), words.next().unwrap().to_string());
        let values: Vec<u32> = words.map(|word| word.parse().unwrap()).collect();
        if f == "r" { Action::Read(key, values) } else { Action::Write(key, values[0]) }
    });
    Transaction { actions: actions.collect(), outcome, invoked: 2 * place, returned: None }
}

/// Returns transactions that all overlap.
fn at_once(texts: &[Keys]) -> Vec<Transaction<String, u32>> {
    let all = texts.len() as u64;
    let mut transactions: Vec<_> = texts.iter().map(|text| transaction(text, 0)).collect();
    for (place, transaction) in (0..).zip(&mut transactions) {
        transaction.invoked = place;
        transaction.returned = (transaction.outcome != Outcome::Unknown).then_some(all + place);
    }
    transactions
}

/// Returns transactions that run one after the other.
fn in_turn(texts: &[Keys]) -> Vec<Transaction<String, u32>> {
    let mut transactions = at_once(texts);
    for (place, transaction) in (0..).zip(&mut transactions) {
        transaction.invoked = 2 * place;
        transaction.returned = transaction.returned.map(|_| 2 * place + 1);
    }
    transactions
}

/// Returns the verdict as text.
fn judged(store: Store, level: Level, transactions: &[Transaction<String, u32>]) -> String {
    let verdict = check(store, level, transactions, STEPS).unwrap();
    let guarantee = match level {
        Level::Serializable => "serializable",
        Level::StrictSerializable => "strictly serializable",
    };
    explain(store, guarantee, &verdict, |index| format!("T{}", index + 1))
}
