//! Conversion of transactions with timestamps for the checker, which ignores the timestamps.

use super::{Action, Finding, Guarantee, Outcome, Report, Store, Transaction, judge};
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

/// Checks a history of transactions for strict serializability. Returns the names of its anomalies, and the reasons for
/// the worst; `None` if the history is strictly serializable. A history that is ambiguous or not decided counts as an
/// anomaly.
pub fn anomaly(
    operations: &[Operation<Tx, TxResult>],
    steps: u64,
) -> Option<(String, Vec<String>)> {
    let transactions = of_operations(operations);
    let (name, reason) =
        match judge(Store::Registers, Guarantee::StrictSerializable, &transactions, steps) {
            Ok(Report::Holds(_)) => return None,
            Ok(Report::Broken { findings, .. }) => {
                let names: Vec<_> = findings.iter().map(Finding::title).collect();
                let reasons =
                    findings[0].sentences(Store::Registers, |index| format!("T{}", index + 1));
                return Some((names.join(" and "), reasons));
            }
            Ok(Report::NotDecided(lack)) => ("not decided", lack.explain("")),
            Ok(Report::InternalError(reason)) => panic!("internal error of the checker: {reason}"),
            Err(ambiguous) => ("ambiguous", format!("{ambiguous:?}")),
        };
    Some((name.to_owned(), vec![reason]))
}
