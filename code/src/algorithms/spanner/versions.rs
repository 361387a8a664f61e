//! A store that keeps old versions (notes, section 8.2; A36), so that a reader can have all keys as
//! they were at one time while others go on writing.

/*
ANCHOR: pseudocode
initially
    versions[key] ← {} for every key      -- pairs (timestamp, value)

function write(at, writes)
    for each (key, value) in writes
        add (at, value) to versions[key]

function read(at, keys)
    return value_at(at, key) for each key in keys

function value_at(at, key)
    visible ← the pairs in versions[key] with a timestamp ≤ at
    return the value of the newest pair in visible, or none
ANCHOR_END: pseudocode
*/

use crate::node::Time;
use crate::service::Key;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

// ANCHOR: versions
/// All committed versions of each key, each with the timestamp of its transaction.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct Versions(BTreeMap<Key, BTreeMap<Time, u64>>);

impl Versions {
    // ANCHOR: beside function write
    /// Adds the writes of a transaction as new versions. The old versions stay.
    pub fn write(&mut self, at: Time, writes: &BTreeMap<Key, u64>) {
        for (&key, &value) in writes {
            self.0.entry(key).or_default().insert(at, value);
        }
    }

    // ANCHOR: beside function read
    /// Reads these keys in the snapshot with the timestamp `at`.
    pub fn read(
        &self,
        at: Time,
        keys: impl IntoIterator<Item = Key>,
    ) -> BTreeMap<Key, Option<u64>> {
        keys.into_iter().map(|key| (key, self.value_at(at, key))).collect()
    }

    // ANCHOR: beside function value_at
    /// Returns the newest version of a key that is no later than `at`.
    fn value_at(&self, at: Time, key: Key) -> Option<u64> {
        let versions = self.0.get(&key)?;
        let mut visible = versions.range(..=at);
        let (_timestamp, value) = visible.next_back()?;
        Some(*value)
    }
}
// ANCHOR_END: versions
