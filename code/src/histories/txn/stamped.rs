//! Conversion of transactions with timestamps for the checker, which ignores the timestamps.

use super::{Action, Level, Outcome, Serializability, Store, Transaction, check};
use crate::history::Operation;
use contract::service::{Key, Tx, TxResult};

/// Returns the transactions of a history.
pub fn of_operations(operations: &[Operation<Tx, TxResult>]) -> Vec<Transaction<Key, u64>> {
    operations.iter().map(of_operation).collect()
}

fn of_operation(it: &Operation<Tx, TxResult>) -> Transaction<Key, u64> {
    let (outcome, read) = match &it.result {
        Some(TxResult::Committed { read, .. }) => (Outcome::Committed, Some(read)),
        Some(TxResult::Aborted) => (Outcome::Aborted, None),
        None => (Outcome::Unknown, None),
    };
    let reads = read.into_iter().flatten();
    let reads = reads.map(|(key, got)| Action::Read(*key, got.iter().copied().collect()));
    let mut actions: Vec<_> = reads.collect();
    if let Tx::Update { writes, .. } = &it.call {
        actions.extend(writes.iter().map(|(key, value)| Action::Write(*key, *value)));
    }
    let returned = it.returned.map(|moment| moment.position);
    Transaction { actions, outcome, invoked: it.invoked.position, returned }
}

/// Checks a history of transactions for strict serializability. Returns the name of the anomaly,
/// and the reasons, one sentence per line; `None` if the history is strictly serializable. A
/// history that is ambiguous or not decided counts as an anomaly.
pub fn anomaly(operations: &[Operation<Tx, TxResult>], steps: u64) -> Option<(String, String)> {
    let transactions = of_operations(operations);
    match check(Store::Registers, Level::StrictSerializable, &transactions, steps) {
        Ok(Serializability::Serializable(_)) => None,
        Ok(verdict) => {
            let what = match &verdict {
                Serializability::NotSerializable(finding) => finding.title(),
                _ => "not decided".to_owned(),
            };
            let call = |index: usize| format!("T{}", index + 1);
            let text = super::explain(Store::Registers, "strictly serializable", &verdict, call);
            Some((what, text))
        }
        Err(ambiguous) => Some(("ambiguous".to_owned(), format!("{ambiguous:?}"))),
    }
}
