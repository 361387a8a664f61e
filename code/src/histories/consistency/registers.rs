//! Histories of registers, with the write that each read saw.

use super::{Reason, Why};
use crate::basics::Value;
use std::collections::{BTreeMap, BTreeSet};

/// A read or write of a client. Each client's accesses are listed in the order in which it made
/// them.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Access<K, V> {
    /// The client.
    pub client: u32,
    /// The register.
    pub key: K,
    /// The read or write.
    pub what: What<V>,
}

/// Kind of access, with its value.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum What<V> {
    /// Read of this value, or of the initial value if `None`.
    Read(Option<V>),
    /// Write of this value.
    Write(V),
    /// Write of this value that may not have taken effect. It counts only if the value was read.
    MaybeWrite(V),
}

/// Error: two accesses wrote the same value to the same register, so that reads do not identify the
/// write that they saw.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Ambiguous<K, V> {
    /// The register.
    pub key: K,
    /// The value.
    pub value: V,
    /// Indices of the two accesses.
    pub writes: [usize; 2],
}

/// Accesses with the write that each read saw.
pub(super) struct Seen<'a, K, V> {
    pub(super) accesses: &'a [Access<K, V>],
    /// For each read, the write that it saw; `None` for the initial value.
    pub(super) source: BTreeMap<usize, Option<usize>>,
    /// Writes that took effect, by register.
    pub(super) writes: BTreeMap<&'a K, Vec<usize>>,
    /// Accesses of each client, without writes that did not take effect.
    pub(super) clients: BTreeMap<u32, Vec<usize>>,
    /// A read of a value that was never written.
    pub(super) nowhere: Option<Reason>,
}

impl<'a, K: Value + Ord, V: Value + Ord> Seen<'a, K, V> {
    pub(super) fn of(accesses: &'a [Access<K, V>]) -> Result<Self, Ambiguous<K, V>> {
        let writers = writers(accesses)?;
        let mut seen = Seen {
            accesses,
            source: BTreeMap::new(),
            writes: BTreeMap::new(),
            clients: BTreeMap::new(),
            nowhere: None,
        };
        for (index, access) in accesses.iter().enumerate() {
            let What::Read(value) = &access.what else { continue };
            let source = value.as_ref().map(|value| writers.get(&(&access.key, value)).copied());
            if source == Some(None) {
                seen.nowhere = Some(Reason { accesses: vec![index], why: Why::FromNowhere });
            }
            seen.source.insert(index, source.flatten());
        }
        let was_read: BTreeSet<usize> = seen.source.values().flatten().copied().collect();
        for (index, access) in accesses.iter().enumerate() {
            match access.what {
                What::MaybeWrite(_) if !was_read.contains(&index) => continue,
                What::Write(_) | What::MaybeWrite(_) => {
                    seen.writes.entry(&access.key).or_default().push(index);
                }
                What::Read(_) => {}
            }
            seen.clients.entry(access.client).or_default().push(index);
        }
        Ok(seen)
    }
}

/// The access that wrote each value.
type Writers<'a, K, V> = BTreeMap<(&'a K, &'a V), usize>;

fn writers<K: Value + Ord, V: Value + Ord>(
    accesses: &[Access<K, V>],
) -> Result<Writers<'_, K, V>, Ambiguous<K, V>> {
    let mut writers = BTreeMap::new();
    for (index, access) in accesses.iter().enumerate() {
        let (What::Write(value) | What::MaybeWrite(value)) = &access.what else { continue };
        if let Some(before) = writers.insert((&access.key, value), index) {
            let (key, value) = (access.key.clone(), value.clone());
            return Err(Ambiguous { key, value, writes: [before, index] });
        }
    }
    Ok(writers)
}
