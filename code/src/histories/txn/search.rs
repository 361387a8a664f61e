//! Search for an order of the transactions that proves a guarantee.
//!
//! The transactions are first sorted along the known edges, and otherwise by the time of their end, which is nearly
//! right for real databases. Under snapshot isolation, each transaction is two nodes: its start and its commit.
//!
//! The reads leave the order of some writes open (`chains.rs`). Wherever two chains of one key overlap, the search puts
//! one before the other, in the way that moves least. If both ways close a cycle, it reverses the latest decision that
//! these cycles depend on, and keeps all unrelated decisions (Ginsberg, "Dynamic backtracking", 1993). The search is
//! complete, but the problem is NP-complete, so it has a budget.

use super::chains::{self, Chain};
use super::edge::{Edge, Kind};
use super::graph::Graph;
use super::observed::Observed;
use super::topological::{Arc, Label, Topological};
use super::{Guarantee, Proof, Store};
use crate::basics::Value;

/// Result of a search.
#[derive(Clone)]
pub(super) enum Found<K, V> {
    /// An order, which has not been replayed yet.
    Order(Proof),
    /// The known edges have a forbidden cycle.
    Cycle,
    /// Every order of the writes leads to a cycle. These are the cycles of the last two orders that were tried.
    Nothing([Vec<Edge<K, V>>; 2]),
    /// The search needs more steps; a step examines one edge or transaction.
    OutOfSteps,
}

/// Order of two chains.
struct Choice {
    pair: [usize; 2],
    /// The decisions that force this order, sorted; `None` if the choice is a decision itself.
    reasons: Option<Vec<u32>>,
}

/// Cycle, and the decisions on which it depends, sorted.
struct Conflict {
    cycle: Vec<Arc>,
    decisions: Vec<u32>,
}

struct Search<'g, 'a, K, V> {
    graph: &'g Graph<'a, K, V>,
    /// Number of nodes for each transaction.
    width: u32,
    order: Topological,
    chains: Vec<Chain<'a, K, V>>,
    /// For each chain with readers, a node that comes after all of them.
    ends: Vec<Option<u32>>,
    /// All choices that were ever made, and the numbers of those in force.
    choices: Vec<Choice>,
    in_force: Vec<u32>,
}

/// Searches for an order that proves the guarantee. If `is_timed`, the order also follows the real-time edges.
pub(super) fn search<'a, K: Value + Ord, V: Value + Ord>(
    store: Store,
    graph: &Graph<'a, K, V>,
    seen: &Observed<'a, K, V>,
    (guarantee, is_timed): (Guarantee, bool),
    steps: u64,
) -> Found<K, V> {
    let (mut search, is_sorted) = begin(store, graph, seen, (guarantee, is_timed));
    if !is_sorted {
        return Found::Cycle;
    }
    search.separate_all(steps).unwrap_or_else(|| Found::Order(search.proof(guarantee, seen)))
}

/// Returns the edges of one or two cycles, if no order along the real-time edges proves the guarantee. Returns `None` if
/// there is such an order, or if the steps do not suffice.
pub(super) fn refutation<'a, K: Value + Ord, V: Value + Ord>(
    store: Store,
    graph: &Graph<'a, K, V>,
    seen: &Observed<'a, K, V>,
    guarantee: Guarantee,
    steps: u64,
) -> Option<Vec<Edge<K, V>>> {
    let (mut search, is_sorted) = begin(store, graph, seen, (guarantee, true));
    if !is_sorted {
        return Some(search.edges(&search.order.unsorted_cycle()));
    }
    match search.separate_all(steps)? {
        Found::Nothing(cycles) => Some(cycles.concat()),
        _ => None,
    }
}

/// Sorts the transactions along the known edges. Also returns whether that has succeeded.
fn begin<'g, 'a, K: Value + Ord, V: Value + Ord>(
    store: Store,
    graph: &'g Graph<'a, K, V>,
    seen: &Observed<'a, K, V>,
    (guarantee, is_timed): (Guarantee, bool),
) -> (Search<'g, 'a, K, V>, bool) {
    let width = if guarantee == Guarantee::SnapshotIsolation { 2 } else { 1 };
    // In a serial order, appends that no read saw cannot overlap.
    let has_choices = guarantee >= Guarantee::SnapshotIsolation
        && (store == Store::Registers || guarantee == Guarantee::SnapshotIsolation);
    let chains = if has_choices { chains::of(store, seen) } else { Vec::new() };
    let order = Topological::of(graph.len() * width as usize);
    let (ends, choices, in_force) = Default::default();
    let mut search = Search { graph, width, order, chains, ends, choices, in_force };
    search.add_known(guarantee, is_timed);
    let time = |node: u32| match graph.transactions.get((node / width) as usize) {
        Some(transaction) => transaction.returned.unwrap_or(transaction.invoked),
        None => 0,
    };
    let is_sorted = search.order.sort(time);
    (search, is_sorted)
}

impl<K: Value + Ord, V: Value + Ord> Search<'_, '_, K, V> {
    fn start(&self, transaction: usize) -> u32 {
        transaction as u32 * self.width
    }

    fn commit(&self, transaction: usize) -> u32 {
        self.start(transaction) + self.width - 1
    }

    /// Adds the arcs that hold in every order of the writes.
    fn add_known(&mut self, guarantee: Guarantee, is_timed: bool) {
        for number in self.graph.numbers() {
            let link = self.graph.link(number);
            let is_wanted = match link.kind {
                Kind::WriteWrite(..) => true,
                Kind::WriteRead(..) => guarantee >= Guarantee::ReadCommitted,
                Kind::ReadWrite(..) => guarantee >= Guarantee::SnapshotIsolation,
                Kind::RealTime => is_timed,
            };
            let (from, to) = (link.from as usize, link.to as usize);
            let (from, to) = if link.is_anti() {
                (self.start(from), self.commit(to))
            } else {
                (self.commit(from), self.start(to))
            };
            if is_wanted {
                self.order.push(from, to, Label::Link(number));
            }
        }
        if self.width == 2 {
            for index in 0..self.graph.len() {
                self.order.push(self.start(index), self.commit(index), Label::Inner);
            }
        }
        for chain in &self.chains {
            let end = (!chain.readers.is_empty()).then(|| self.order.node());
            for (reader, end) in chain.readers.iter().filter_map(|it| Some((*it, end?))) {
                self.order.push(self.start(reader), end, Label::Inner);
            }
            self.ends.push(end);
        }
    }

    /// Returns the arcs that put the first chain before the second.
    fn arcs(&self, [first, second]: [usize; 2]) -> impl Iterator<Item = (u32, u32)> + use<K, V> {
        let (tail, head) = (self.chains[first].tail.0, self.chains[second].head.0);
        let readers = self.ends[first].map(|end| (end, self.commit(head)));
        [(self.commit(tail), self.start(head))].into_iter().chain(readers)
    }

    /// Returns how far nodes must move to put the first chain before the second; 0 if it is there already.
    fn distance(&self, pair: [usize; 2]) -> u32 {
        let back = |(from, to)| (self.order.place(from) + 1).saturating_sub(self.order.place(to));
        self.arcs(pair).map(back).max().unwrap_or_default()
    }

    /// Separates chains until none overlap. Returns the result if that fails.
    fn separate_all(&mut self, steps: u64) -> Option<Found<K, V>> {
        let numbers: Vec<usize> = (0..self.chains.len()).collect();
        let keys = numbers.chunk_by(|a, b| self.chains[*a].key == self.chains[*b].key);
        let mut keys: Vec<Vec<usize>> = keys.map(<[usize]>::to_vec).collect();
        loop {
            let choices = self.choices.len();
            for chains in &mut keys {
                chains.sort_by_key(|it| self.order.place(self.commit(self.chains[*it].head.0)));
                for pair in chains.windows(2) {
                    let ways = [[pair[0], pair[1]], [pair[1], pair[0]]];
                    let [forth, back] = ways.map(|way| self.distance(way));
                    if forth == 0 || back == 0 {
                        continue;
                    }
                    if self.order.steps >= steps {
                        return Some(Found::OutOfSteps);
                    }
                    if let Err(cycles) = self.separate(ways[usize::from(back < forth)]) {
                        return Some(Found::Nothing(cycles.map(|cycle| self.edges(&cycle))));
                    }
                }
            }
            if self.choices.len() == choices {
                return None;
            }
            self.order.steps += self.chains.len() as u64;
        }
    }

    /// Puts the chains in this order or the other, or else reverses an earlier decision. Returns two cycles if there is
    /// no decision left to reverse.
    fn separate(&mut self, mut pair: [usize; 2]) -> Result<(), [Vec<Arc>; 2]> {
        let Err(mut conflict) = self.choose(pair, None) else { return Ok(()) };
        loop {
            let Conflict { cycle, decisions } = conflict;
            let Err(next) = self.choose([pair[1], pair[0]], Some(decisions)) else { return Ok(()) };
            conflict = next;
            let Some(latest) = conflict.decisions.pop() else {
                return Err([cycle, conflict.cycle]);
            };
            pair = self.choices[latest as usize].pair;
            self.retract(latest);
        }
    }

    /// Puts the first chain before the second, unless this closes a cycle.
    fn choose(&mut self, pair: [usize; 2], reasons: Option<Vec<u32>>) -> Result<(), Conflict> {
        let number = self.choices.len() as u32;
        self.choices.push(Choice { pair, reasons });
        self.in_force.push(number);
        // The memory of a choice counts as steps, so that the budget limits it, too.
        self.order.steps += 16;
        let mut arcs = self.arcs(pair);
        let inserted = arcs.try_for_each(|it| self.order.insert(it.0, it.1, Label::Choice(number)));
        let Err(cycle) = inserted else { return Ok(()) };
        let mut decisions = Vec::new();
        for arc in &cycle {
            let Label::Choice(choice) = arc.label else { continue };
            match &self.choices[choice as usize].reasons {
                Some(reasons) => decisions.extend(reasons),
                None if choice != number => decisions.push(choice),
                None => {}
            }
        }
        self.order.steps += decisions.len() as u64;
        decisions.sort_unstable();
        decisions.dedup();
        self.retract(number);
        Err(Conflict { cycle, decisions })
    }

    /// Undoes a choice, and all choices that it forced.
    fn retract(&mut self, choice: u32) {
        let later = self.in_force.split_off(self.in_force.partition_point(|it| *it < choice));
        self.order.steps += later.len() as u64 / 4;
        for number in later {
            let Choice { pair, reasons } = &mut self.choices[number as usize];
            if number != choice && !reasons.as_ref().is_some_and(|it| it.contains(&choice)) {
                self.in_force.push(number);
                continue;
            }
            *reasons = None;
            let pair = *pair;
            self.arcs(pair).for_each(|(from, _)| self.order.remove(from, Label::Choice(number)));
        }
    }

    /// Returns a cycle of arcs as a cycle of transactions.
    fn edges(&self, cycle: &[Arc]) -> Vec<Edge<K, V>> {
        let before = cycle.iter().cycle().skip(cycle.len() - 1);
        let edge = |(arc, before): (&Arc, &Arc)| match arc.label {
            Label::Inner => None,
            Label::Link(number) => Some(self.graph.edge(number)),
            Label::Choice(number) => {
                let [first, second] = self.choices[number as usize].pair;
                let Chain { key, tail, .. } = self.chains[first];
                let (to, value) = self.chains[second].head;
                let (key, value) = (key.clone(), value.clone());
                let (from, kind) = if self.ends[first] == Some(arc.from) {
                    ((before.from / self.width) as usize, Kind::ReadWrite(key, value))
                } else {
                    (tail.0, Kind::WriteWrite(key, tail.1.clone(), value))
                };
                Some(Edge { from, to, kind })
            }
        };
        super::edge::joined(cycle.iter().zip(before).filter_map(edge).collect())
    }

    /// Returns the current order of the transactions that happened.
    fn proof(&self, guarantee: Guarantee, seen: &Observed<K, V>) -> Proof {
        // For each transaction that happened, the number of commits before its start.
        let mut started = vec![None; self.graph.len()];
        seen.happened.iter().for_each(|index| started[*index] = Some(0));
        let mut proof = Proof { guarantee, commits: Vec::new(), snapshots: Vec::new() };
        for &node in &self.order.line {
            let index = (node / self.width) as usize;
            let Some(Some(snapshot)) = started.get_mut(index) else { continue };
            if node == self.start(index) {
                *snapshot = proof.commits.len();
            }
            if node == self.commit(index) {
                proof.commits.push(index);
                proof.snapshots.extend((self.width == 2).then_some(*snapshot));
            }
        }
        proof
    }
}
