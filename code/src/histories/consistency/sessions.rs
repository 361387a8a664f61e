//! Session guarantees for one client: read your writes and monotonic reads.

use super::cycle::{Edges, cycle};
use super::registers::{Access, Ambiguous, Seen};
use super::{ConsistencyVerdict, Reason, Why};
use crate::basics::Value;
use std::collections::{BTreeMap, BTreeSet};

/// Checks that no client reads a value older than one that it wrote before.
pub fn read_your_writes<K: Value + Ord, V: Value + Ord>(
    accesses: &[Access<K, V>],
) -> Result<ConsistencyVerdict, Ambiguous<K, V>> {
    judge(accesses, |own, source, read| {
        let write = own.wrote?;
        Some((write, source, Reason { accesses: vec![write, read], why: Why::WroteBefore }))
    })
}

/// Checks that no client reads a value older than one that it read before.
pub fn monotonic_reads<K: Value + Ord, V: Value + Ord>(
    accesses: &[Access<K, V>],
) -> Result<ConsistencyVerdict, Ambiguous<K, V>> {
    judge(accesses, |own, source, read| {
        let (write, before) = own.read?;
        Some((write, source, Reason { accesses: vec![before, read], why: Why::ReadBefore }))
    })
}

/// A client's last accesses to a register.
#[derive(Default)]
struct Own {
    /// The last write.
    wrote: Option<usize>,
    /// The write that the last read saw, and that read.
    read: Option<(usize, usize)>,
}

/// Two writes, the older one first, and the reason.
type Older = (usize, usize, Reason);

/// Checks whether the writes can be ordered for each client. For each of its reads, `tell` gets the
/// client's previous accesses to the register, the write that the read saw, and the read itself; it
/// returns two writes of which the first is older.
fn judge<K: Value + Ord, V: Value + Ord>(
    accesses: &[Access<K, V>],
    tell: impl Fn(&Own, usize, usize) -> Option<Older>,
) -> Result<ConsistencyVerdict, Ambiguous<K, V>> {
    let seen = Seen::of(accesses)?;
    if let Some(nowhere) = seen.nowhere {
        return Ok(ConsistencyVerdict::Broken(vec![nowhere]));
    }
    // The initial value of a register counts as a write before all others.
    let keys: BTreeSet<&K> = accesses.iter().map(|access| &access.key).collect();
    let firsts: BTreeMap<&K, usize> = keys.into_iter().zip(accesses.len()..).collect();
    for indices in seen.clients.values() {
        let mut older = write_order(&seen, &firsts, indices, &tell);
        older.extend(in_turn(&seen, &firsts, &older));
        let mut edges = Edges::new();
        for (number, (older, newer, _)) in older.iter().enumerate() {
            edges.entry(*older).or_default().push((*newer, number));
        }
        if let Some(cycle) = cycle(&edges) {
            let steps = cycle.into_iter().map(|number| older[number].2.clone());
            let steps = steps.filter(|step| !step.accesses.is_empty());
            return Ok(ConsistencyVerdict::Broken(steps.collect()));
        }
    }
    Ok(ConsistencyVerdict::Kept)
}

/// Returns the order between writes that follows from one client's accesses.
fn write_order<K: Value + Ord, V: Value + Ord>(
    seen: &Seen<K, V>,
    firsts: &BTreeMap<&K, usize>,
    indices: &[usize],
    tell: &impl Fn(&Own, usize, usize) -> Option<Older>,
) -> Vec<Older> {
    let mut older: Vec<Older> = Vec::new();
    let mut did: BTreeMap<&K, Own> = BTreeMap::new();
    for &index in indices {
        let key = &seen.accesses[index].key;
        let own = did.entry(key).or_default();
        match seen.source.get(&index) {
            Some(source) => {
                let source = source.unwrap_or(firsts[key]);
                older.extend(tell(own, source, index));
                own.read = Some((source, index));
            }
            None => own.wrote = Some(index),
        }
    }
    older.retain(|(older, newer, _)| older != newer);
    older
}

/// Returns the rest of the order between the writes in `older`: each client's writes come in turn,
/// after the initial value. No other write can be on a cycle.
fn in_turn<K: Value + Ord, V: Value + Ord>(
    seen: &Seen<K, V>,
    firsts: &BTreeMap<&K, usize>,
    older: &[Older],
) -> Vec<Older> {
    let writes: BTreeSet<usize> = older.iter().flat_map(|older| [older.0, older.1]).collect();
    let mut last: BTreeMap<(&K, u32), usize> = BTreeMap::new();
    let mut turns = Vec::new();
    for write in writes {
        let Some(Access { client, key, .. }) = seen.accesses.get(write) else { continue };
        let because = |accesses| Reason { accesses, why: Why::InTurn };
        turns.push((firsts[key], write, because(Vec::new())));
        if let Some(before) = last.insert((key, *client), write) {
            turns.push((before, write, because(vec![before, write])));
        }
    }
    turns
}
