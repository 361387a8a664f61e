//! Causal memory.

use super::cycle::{Edges, path};
use super::order::Order;
use super::registers::{Access, Ambiguous, Seen};
use super::{ConsistencyVerdict, Reason, Why};
use crate::basics::Value;
use crate::history::linearizability::Exhausted;

/// Maximum number of accesses, because the causal order takes one bit for each pair.
const MOST: usize = 20_000;

/// Checks for causal memory: each client needs an order of its own accesses and all writes that
/// keeps causal order, and in which each of its reads sees the last write. Causal order means that
/// each client's accesses come in turn, that a write comes before the reads that saw it, and all
/// that follows from these two rules.
///
/// Gives up after `steps` comparisons of a read with a write; a change to an order counts as one
/// comparison for each access.
pub fn causal<K: Value + Ord, V: Value + Ord>(
    accesses: &[Access<K, V>],
    mut steps: u64,
) -> Result<ConsistencyVerdict, Ambiguous<K, V>> {
    let seen = Seen::of(accesses)?;
    if let Some(nowhere) = seen.nowhere {
        return Ok(ConsistencyVerdict::Broken(vec![nowhere]));
    }
    if accesses.len() > MOST {
        return Ok(ConsistencyVerdict::NotDecided(Exhausted::Bytes));
    }
    let mut view =
        View { order: Order::of(accesses.len()), because: Vec::new(), edges: Edges::new() };
    for indices in seen.clients.values() {
        for pair in indices.windows(2) {
            if let Err(steps) = view.add(pair[0], pair[1], pair.to_vec(), Why::InTurn) {
                return Ok(ConsistencyVerdict::Broken(steps));
            }
        }
    }
    for (&read, source) in &seen.source {
        let Some(write) = *source else { continue };
        if let Err(steps) = view.add(write, read, vec![write, read], Why::Read) {
            return Ok(ConsistencyVerdict::Broken(steps));
        }
    }
    // A client without reads sees no contradiction.
    let reads = |index: &usize| seen.source.contains_key(index);
    for indices in seen.clients.values().filter(|indices| indices.iter().any(reads)) {
        match view.clone().see(&seen, indices, &mut steps) {
            ConsistencyVerdict::Kept => {}
            other => return Ok(other),
        }
    }
    Ok(ConsistencyVerdict::Kept)
}

/// Order of the accesses, for all clients or as one of them sees it.
#[derive(Clone)]
struct View {
    order: Order,
    /// Reasons for the edges, by number.
    because: Vec<Reason>,
    edges: Edges,
}

impl View {
    /// Puts `b` after `a`. If `b` must come before `a`, returns the steps that say so, and this
    /// one.
    fn add(
        &mut self,
        a: usize,
        b: usize,
        accesses: Vec<usize>,
        why: Why,
    ) -> Result<(), Vec<Reason>> {
        let because = Reason { accesses, why };
        if self.order.add(a, b) {
            self.edges.entry(a).or_default().push((b, self.because.len()));
            self.because.push(because);
            return Ok(());
        }
        let way = path(&self.edges, b, a).unwrap_or_default();
        let mut steps: Vec<Reason> =
            way.into_iter().map(|number| self.because[number].clone()).collect();
        steps.push(because);
        Err(steps)
    }

    /// Adds the order that follows for the client with these accesses: if a write comes before one
    /// of its reads but is not the write that this read saw, it also comes before the write that
    /// the read saw.
    fn see<K: Value + Ord, V: Value + Ord>(
        mut self,
        seen: &Seen<K, V>,
        indices: &[usize],
        steps: &mut u64,
    ) -> ConsistencyVerdict {
        let mut has_changed = true;
        while has_changed {
            has_changed = false;
            for &read in indices {
                let Some(source) = seen.source.get(&read) else { continue };
                let writes = seen.writes.get(&seen.accesses[read].key);
                // The last write first: often it comes after the others, which then need no change.
                let writes = writes.into_iter().flatten().rev().copied();
                for other in writes.filter(|other| Some(*other) != *source) {
                    let Some(rest) = steps.checked_sub(1) else {
                        return ConsistencyVerdict::NotDecided(Exhausted::Steps);
                    };
                    *steps = rest;
                    if !self.order.has(other, read) {
                        continue;
                    }
                    let Some(source) = *source else {
                        return ConsistencyVerdict::Broken(self.saw_nothing(other, read));
                    };
                    if !self.order.has(other, source) {
                        let accesses = vec![other, source, read];
                        if let Err(why) = self.add(other, source, accesses, Why::Overwritten) {
                            return ConsistencyVerdict::Broken(self.explained(other, read, why));
                        }
                        *steps = steps.saturating_sub(seen.accesses.len() as u64);
                        has_changed = true;
                    }
                }
            }
        }
        ConsistencyVerdict::Kept
    }

    /// Returns the steps that contradict a read of the initial value.
    fn saw_nothing(&self, write: usize, read: usize) -> Vec<Reason> {
        let nothing = Reason { accesses: vec![write, read], why: Why::SawNothing };
        self.explained(write, read, vec![nothing])
    }

    /// Returns these steps, after those that say why the write comes before the read.
    fn explained(&self, write: usize, read: usize, steps: Vec<Reason>) -> Vec<Reason> {
        let way = path(&self.edges, write, read).unwrap_or_default();
        let mut all: Vec<Reason> =
            way.into_iter().map(|number| self.because[number].clone()).collect();
        for step in steps {
            if !all.contains(&step) {
                all.push(step);
            }
        }
        all
    }
}
