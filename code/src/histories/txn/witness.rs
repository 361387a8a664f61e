//! Serial execution of transactions.

use super::{Action, Outcome, Store, Transaction};
use crate::basics::Value;
use std::collections::BTreeMap;

/// Returns the transactions in the order in which they began, if a serial execution in this order
/// gives their results. Many histories pass this test and need no search. The order respects real
/// time.
pub(super) fn in_turn<K: Value + Ord, V: Value + Ord>(
    store: Store,
    transactions: &[Transaction<K, V>],
    happened: &[usize],
) -> Option<Vec<usize>> {
    let mut in_turn = happened.to_vec();
    in_turn.sort_by_key(|&index| transactions[index].invoked);
    explains_results(store, transactions, &in_turn).then_some(in_turn)
}

/// Returns whether a serial execution in this order gives the results of the transactions.
pub(super) fn explains_results<K: Value + Ord, V: Value + Ord>(
    store: Store,
    transactions: &[Transaction<K, V>],
    order: &[usize],
) -> bool {
    let mut state: BTreeMap<&K, Vec<&V>> = BTreeMap::new();
    order.iter().map(|&index| &transactions[index]).all(|transaction| {
        transaction.actions.iter().all(|action| match action {
            Action::Write(key, value) => {
                let content = state.entry(key).or_default();
                if store == Store::Registers {
                    content.clear();
                }
                content.push(value);
                true
            }
            // The reads of a transaction that did not commit are unknown.
            Action::Read(..) if transaction.outcome != Outcome::Committed => true,
            Action::Read(key, content) => {
                state.get(key).map(Vec::as_slice).unwrap_or_default().iter().copied().eq(content)
            }
        })
    })
}
