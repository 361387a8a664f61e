//! Runs of writes to one key that no other write may interrupt.

use super::Store;
use super::observed::Observed;
use crate::basics::Value;
use std::collections::{BTreeMap, BTreeSet};

/// Writes to one key, each by a transaction that read the one before it. The order of two chains is not known.
pub(super) struct Chain<'a, K, V> {
    pub(super) key: &'a K,
    /// The first writer and its value.
    pub(super) head: (usize, &'a V),
    /// The last writer and its value.
    pub(super) tail: (usize, &'a V),
    /// The transactions that read the last value.
    pub(super) readers: Vec<usize>,
}

/// Returns the chains of all keys that have several; those of one key are next to each other.
pub(super) fn of<'a, K: Value + Ord, V: Value + Ord>(
    store: Store,
    seen: &Observed<'a, K, V>,
) -> Vec<Chain<'a, K, V>> {
    let by_key = match store {
        Store::Lists => of_lists(seen),
        Store::Registers => of_registers(seen),
    };
    by_key.into_iter().filter(|chains| chains.len() > 1).flatten().collect()
}

/// Returns a chain for each append that no read saw. The order of all other appends is known.
fn of_lists<'a, K: Value + Ord, V: Value + Ord>(
    seen: &Observed<'a, K, V>,
) -> Vec<Vec<Chain<'a, K, V>>> {
    let of_key = |&key: &&'a K| {
        let chain = |write| Chain { key, head: write, tail: write, readers: Vec::new() };
        seen.unseen(key).into_iter().map(chain).collect()
    };
    seen.written.keys().map(of_key).collect()
}

fn of_registers<'a, K: Value + Ord, V: Value + Ord>(
    seen: &Observed<'a, K, V>,
) -> Vec<Vec<Chain<'a, K, V>>> {
    let (mut next, mut followers) = (BTreeMap::new(), BTreeSet::new());
    let mut readers: BTreeMap<(&K, usize), Vec<usize>> = BTreeMap::new();
    for read in &seen.reads {
        match (read.writer, read.own) {
            (None, _) => {}
            (Some(writer), None) => {
                readers.entry((read.key, writer)).or_default().push(read.reader);
            }
            (Some(writer), Some(value)) => {
                next.insert((read.key, writer), (read.reader, value));
                followers.insert((read.key, read.reader));
            }
        }
    }
    let mut chain = |key: &'a K, head: (usize, &'a V)| {
        let mut tail = head;
        while let Some(follower) = next.remove(&(key, tail.0)) {
            tail = follower;
        }
        Chain { key, head, tail, readers: readers.remove(&(key, tail.0)).unwrap_or_default() }
    };
    let of_key = |(&key, written): (&&'a K, &Vec<(usize, &'a V)>)| {
        let heads = written.iter().filter(|(writer, _)| !followers.contains(&(key, *writer)));
        heads.map(|head| chain(key, *head)).collect()
    };
    seen.written.iter().map(of_key).collect()
}
