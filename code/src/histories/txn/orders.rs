//! Search for the order of writes to registers that draws all consequences of each choice. It needs quadratic memory,
//! so it runs only if `search.rs` finds no order, to name the write that does not fit.

use super::graph::Graph;
use super::observed::Observed;
use super::{Anomaly, Clash, Serializability};
use crate::basics::Value;
use crate::consistency::order::Order;
use crate::history::linearizability::Exhausted;
use std::collections::{BTreeMap, BTreeSet};

/// Maximum size in bytes of the order under construction, including the recorded changes.
const BYTES: usize = 512 << 20;

/// Searches for an order in which every read sees the last write before it. Tries the order of the
/// file first.
pub(super) fn search<K: Value + Ord, V: Value + Ord>(
    graph: &Graph<K, V>,
    seen: &Observed<K, V>,
    mut steps: u64,
    fits: impl Fn(&[usize]) -> bool,
) -> Serializability<K, V> {
    let problem = Problem::of(seen);
    if Order::bytes(problem.transactions.len()) > BYTES {
        return Serializability::NotDecided(Exhausted::Bytes);
    }
    let mut order = problem.start(graph);
    // For each choice, the mark of the state before it, and the alternative.
    let mut choices = Vec::new();
    let (mut tried, mut first_clash) = (0, None);
    loop {
        match problem.settle(&mut order, &mut steps) {
            Settled::OutOfSteps => return Serializability::NotDecided(Exhausted::Steps),
            Settled::Clash(clash) => {
                tried += 1;
                let clash = first_clash.get_or_insert(clash);
                let Some((mark, first, second)) = choices.pop() else {
                    let clash = clash.clone();
                    return Serializability::NotSerializable(Anomaly::NoOrder { tried, clash });
                };
                order.undo(mark);
                order.add(first, second);
            }
            Settled::Open(a, b) => {
                let guess = problem.line_up(&order);
                if fits(&guess) {
                    return Serializability::Serializable(guess);
                }
                let (first, second) = (a.min(b), a.max(b));
                choices.push((order.mark(), second, first));
                order.add(first, second);
            }
            Settled::Order => return Serializability::Serializable(problem.line_up(&order)),
        }
        if order.size() > BYTES {
            return Serializability::NotDecided(Exhausted::Bytes);
        }
    }
}

/// Constraints on the order of the transactions, which have small numbers here.
struct Problem<'a, K> {
    /// The transactions, in the order of the file.
    transactions: &'a [usize],
    /// Number of each transaction.
    numbers: BTreeMap<usize, usize>,
    /// Each key with its writers.
    keys: Vec<(&'a K, Vec<usize>)>,
    /// Reads of a written value: writer, reader, and number of the key.
    reads: Vec<(usize, usize, usize)>,
}

/// Result of adding all consequences to an order.
enum Settled<K> {
    /// The order is impossible.
    Clash(Clash<K>),
    /// Every way to complete the order will do.
    Order,
    /// The order of these two writers is open.
    Open(usize, usize),
    /// Undecided, because the steps ran out.
    OutOfSteps,
}

impl<'a, K: Value + Ord> Problem<'a, K> {
    fn of<V: Value + Ord>(seen: &'a Observed<K, V>) -> Self {
        let transactions = seen.happened.as_slice();
        let numbers: BTreeMap<usize, usize> = transactions.iter().copied().zip(0..).collect();
        let writers = |written: &[(usize, &V)]| written.iter().map(|it| numbers[&it.0]).collect();
        let keys: Vec<(&K, Vec<usize>)> =
            seen.written.iter().map(|(key, written)| (*key, writers(written))).collect();
        let places: BTreeMap<&K, usize> = keys.iter().map(|(key, _)| *key).zip(0..).collect();
        let reads = seen.reads.iter().filter_map(|read| {
            Some((numbers[&read.writer?], numbers[&read.reader], *places.get(read.key)?))
        });
        let reads = reads.collect();
        Problem { transactions, numbers, keys, reads }
    }

    /// Returns the known part of the order. The graph must have no cycle.
    fn start<V: Value + Ord>(&self, graph: &Graph<K, V>) -> Order {
        let mut order = Order::of(self.transactions.len());
        for from in graph.order().into_iter().rev() {
            for &link in graph.from(from as u32) {
                let to = graph.link(link).to as usize;
                order.follow(self.numbers[&from], self.numbers[&to]);
            }
        }
        order
    }

    /// Adds the consequences of the reads: every other write to the key comes before the write that
    /// a read saw, or after that read.
    fn settle(&self, order: &mut Order, left: &mut u64) -> Settled<K> {
        loop {
            let mut open = None;
            let mut has_changed = false;
            for &(writer, reader, key) in &self.reads {
                let others = self.keys[key].1.iter().copied();
                for other in others.filter(|&other| other != writer && other != reader) {
                    let Some(rest) = left.checked_sub(1) else { return Settled::OutOfSteps };
                    *left = rest;
                    match (order.has(writer, other), order.has(other, reader)) {
                        (true, true) => {
                            return Settled::Clash(self.clash(writer, reader, other, key));
                        }
                        (true, false) if !order.has(reader, other) => order.add(reader, other),
                        (false, true) if !order.has(other, writer) => order.add(other, writer),
                        (false, false) => {
                            open = open.or(Some((other, writer)));
                            continue;
                        }
                        _ => continue,
                    };
                    // A change costs as much as this number of comparisons.
                    *left = left.saturating_sub(self.transactions.len() as u64 / 16);
                    has_changed = true;
                }
            }
            match open {
                _ if has_changed => {}
                Some((a, b)) => return Settled::Open(a, b),
                None => return Settled::Order,
            }
        }
    }

    fn clash(&self, writer: usize, reader: usize, other: usize, key: usize) -> Clash<K> {
        let [writer, reader, other] = [writer, reader, other].map(|it| self.transactions[it]);
        Clash { key: self.keys[key].0.clone(), writer, reader, other }
    }

    /// Returns all transactions in an order that satisfies the constraints, and otherwise as in the
    /// file.
    fn line_up(&self, order: &Order) -> Vec<usize> {
        let all = self.transactions.len();
        let mut waits: Vec<usize> = vec![0; all];
        for after in (0..all).flat_map(|number| order.after(number)) {
            waits[after] += 1;
        }
        let mut free: BTreeSet<usize> = (0..all).filter(|&number| waits[number] == 0).collect();
        let mut line = Vec::new();
        while let Some(number) = free.pop_first() {
            line.push(self.transactions[number]);
            for after in order.after(number) {
                waits[after] -= 1;
                if waits[after] == 0 {
                    free.insert(after);
                }
            }
        }
        line
    }
}
