//! Writes of a history, by key and value.

use super::{Action, Ambiguous, Transaction};
use crate::basics::Value;
use std::collections::BTreeMap;

/// All writes, including those of transactions that did not commit.
pub(super) struct Writes<'a, K, V> {
    /// Index in `all` of the write of each value to each key.
    by_value: BTreeMap<&'a K, BTreeMap<&'a V, usize>>,
    pub(super) all: Vec<Write>,
}

/// Place of a write in its transaction.
#[derive(Clone, Copy)]
pub(super) struct Write {
    /// Index of the transaction in the history.
    pub(super) writer: usize,
    /// Index among the actions of the transaction.
    pub(super) at: usize,
    /// Index among all writes of the transaction's previous write to the same key.
    pub(super) previous: Option<usize>,
    /// Whether it is the transaction's last write to the key.
    pub(super) is_last: bool,
}

impl<'a, K: Value + Ord, V: Value + Ord> Writes<'a, K, V> {
    pub(super) fn of(transactions: &'a [Transaction<K, V>]) -> Result<Self, Ambiguous<K, V>> {
        let mut by_value: BTreeMap<&K, BTreeMap<&V, usize>> = BTreeMap::new();
        let mut all: Vec<Write> = Vec::new();
        for (writer, transaction) in transactions.iter().enumerate() {
            let mut last = BTreeMap::new();
            for (at, action) in transaction.actions.iter().enumerate() {
                let Action::Write(key, value) = action else { continue };
                if let Some(before) = by_value.entry(key).or_default().insert(value, all.len()) {
                    let (key, value) = (key.clone(), value.clone());
                    return Err(Ambiguous { key, value, writers: [all[before].writer, writer] });
                }
                let previous = last.insert(key, all.len());
                if let Some(previous) = previous {
                    all[previous].is_last = false;
                }
                all.push(Write { writer, at, previous, is_last: true });
            }
        }
        Ok(Writes { by_value, all })
    }

    /// Returns the index in `all` of the write of this value.
    pub(super) fn find(&self, key: &K, value: &V) -> Option<usize> {
        self.by_value.get(key)?.get(value).copied()
    }

    /// Returns the transaction that wrote this value.
    pub(super) fn writer(&self, key: &K, value: &V) -> Option<usize> {
        self.find(key, value).map(|index| self.all[index].writer)
    }

    /// Returns, for each key, the transactions that happened and wrote to it, each with its last value.
    pub(super) fn versions(&self, happened: &[bool]) -> BTreeMap<&'a K, Vec<(usize, &'a V)>> {
        let of_key = |values: &BTreeMap<&'a V, usize>| {
            let writes = values.iter().map(|(value, index)| (self.all[*index], *value));
            let last = writes.filter(|(write, _)| write.is_last && happened[write.writer]);
            last.map(|(write, value)| (write.writer, value)).collect()
        };
        self.by_value.iter().map(|(key, values)| (*key, of_key(values))).collect()
    }
}
