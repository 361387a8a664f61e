//! # Registers with timestamps
//!
//! **Implements** [`Register`]: what is stored under a key, with a rule for concurrent
//! writes. **Uses** nothing: [`AntiEntropy`](crate::replication::AntiEntropy) stores such
//! registers.
//!
//! **Model**: any; a register is a value.
//!
//! **Guarantees**: merging is idempotent, commutative and associative, so that replicas converge
//! (`shared_map::convergence`); and with [`MultiValue`], all concurrent values are kept
//! (`shared_map::all_kept`).
//!
//! **How it works**: last writer wins: timestamps are totally ordered, and the greatest
//! survives. Multi-value: they are partially ordered, and what no other one is greater
//! than survives. By the time of day: to show what comes of that (exercise 17).
//!
//! **Source**: notes, section 5.1 (A18).
//!
//! **Departures**: the notes have this in words only.

/*
ANCHOR: pseudocode
initially                        -- the empty record
    stamp ← (0, any node)
    value ← none

function write(record, value)
    number ← the number in record.stamp
    return a record with stamp (number + 1, me) and this value

function merge(own, other)
    if other.stamp > own.stamp   -- by number, then by node
        return other
    else
        return own
ANCHOR_END: pseudocode

ANCHOR: pseudocode_multi_value
initially                        -- the empty record
    siblings ← {}                -- a set of (vector, value) pairs

function write(siblings, value)
    vector ← the entrywise maximum of the vectors in siblings
    vector[me] ← vector[me] + 1  -- a missing entry counts as 0
    return {(vector, value)}

function merge(own, other)
    all ← own ∪ other
    return the pairs in all whose vector is not less than another's
ANCHOR_END: pseudocode_multi_value
*/

use crate::layer::{NodeId, Time, Value};
use crate::replication::register::Register;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

// ANCHOR: last_writer_wins
/// Last writer wins: of two records, the one with the greater timestamp survives.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct LastWriterWins<V> {
    /// A Lamport timestamp: a number, and the name of the writer to break ties.
    stamp: (u64, NodeId),
    value: Option<V>,
}

impl<V: Value + Ord> Register for LastWriterWins<V> {
    type Written = V;
    // ANCHOR: beside function write
    fn write(&self, me: NodeId, _: Time, value: Option<V>) -> Self {
        LastWriterWins { stamp: (self.stamp.0 + 1, me), value }
    }

    // ANCHOR: beside function merge
    fn merge(&self, other: &Self) -> Self {
        if other.stamp > self.stamp { other.clone() } else { self.clone() }
    }

    fn values(&self) -> Vec<Option<V>> {
        if self.stamp.0 == 0 { vec![] } else { vec![self.value.clone()] }
    }
}
// ANCHOR_END: last_writer_wins

impl<V> Default for LastWriterWins<V> {
    fn default() -> Self {
        LastWriterWins { stamp: (0, NodeId(0)), value: None }
    }
}

// ANCHOR: multi_value
/// A vector timestamp: for each node, how many of its writes are known, this one included.
type Vector = BTreeMap<NodeId, u64>;

/// Multi-value register: a write replaces the values that it has seen. Concurrent values stay side
/// by side.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct MultiValue<V> {
    /// The concurrent values, each under the timestamp of its write.
    siblings: BTreeMap<Vector, Option<V>>,
}

impl<V: Value + Ord> Register for MultiValue<V> {
    type Written = V;
    // ANCHOR: beside function write
    fn write(&self, me: NodeId, _: Time, value: Option<V>) -> Self {
        let mut vector = Vector::new();
        for seen in self.siblings.keys() {
            for (&node, &count) in seen {
                vector.insert(node, count.max(entry(&vector, node)));
            }
        }
        vector.insert(me, entry(&vector, me) + 1);
        MultiValue { siblings: [(vector, value)].into() }
    }

    // ANCHOR: beside function merge
    fn merge(&self, other: &Self) -> Self {
        let mut siblings = self.siblings.clone();
        siblings.extend(other.siblings.clone());
        let all: Vec<_> = siblings.keys().cloned().collect();
        siblings.retain(|one, _| !all.iter().any(|other| is_less(one, other)));
        MultiValue { siblings }
    }

    fn values(&self) -> Vec<Option<V>> {
        self.siblings.values().cloned().collect()
    }
}

/// Whether the write with the first timestamp happened before the one with the second.
fn is_less(one: &Vector, other: &Vector) -> bool {
    one != other && one.iter().all(|(&node, &count)| count <= entry(other, node))
}

/// Returns a node's entry in a vector, in which a missing entry counts as 0.
fn entry(vector: &Vector, node: NodeId) -> u64 {
    vector.get(&node).copied().unwrap_or(0)
}
// ANCHOR_END: multi_value

/// Writes the siblings as a list of pairs, because a key in JSON cannot be a vector.
impl<V: Serialize> Serialize for MultiValue<V> {
    fn serialize<S: serde::Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_seq(&self.siblings)
    }
}

impl<'de, V: Deserialize<'de>> Deserialize<'de> for MultiValue<V> {
    fn deserialize<D: serde::Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        let pairs = Vec::<(Vector, Option<V>)>::deserialize(deserializer)?;
        Ok(MultiValue { siblings: pairs.into_iter().collect() })
    }
}

impl<V> Default for MultiValue<V> {
    fn default() -> Self {
        MultiValue { siblings: BTreeMap::new() }
    }
}

/// Last writer wins by the time of day, which may be wrong: the greatest clock reading survives.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct ByTimeOfDay<V> {
    stamp: (Time, NodeId),
    value: Option<V>,
}

impl<V: Value + Ord> Register for ByTimeOfDay<V> {
    type Written = V;
    fn write(&self, me: NodeId, now: Time, value: Option<V>) -> Self {
        ByTimeOfDay { stamp: (now, me), value }
    }
    fn merge(&self, other: &Self) -> Self {
        // A node may read the same time twice, so the values break ties.
        self.max(other).clone()
    }
    fn values(&self) -> Vec<Option<V>> {
        if self.stamp.0 == 0 { vec![] } else { vec![self.value.clone()] }
    }
}

impl<V> Default for ByTimeOfDay<V> {
    fn default() -> Self {
        ByTimeOfDay { stamp: (0, NodeId(0)), value: None }
    }
}
