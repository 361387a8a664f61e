//! Sequential consistency of any object.

use crate::history::linearizability::{Budget, Exhausted, OperationOf};
use crate::history::sequential::{Effect, Sequential};
use std::collections::BTreeMap;
#[expect(
    clippy::disallowed_types,
    reason = "only asked whether it has a thing, never gone through"
)]
use std::collections::HashSet;

/// Verdict on whether a history is sequentially consistent.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Sequence {
    /// Sequentially consistent, with the operations in this order, by their indices. Operations
    /// that never returned and need not have taken effect are left out.
    Sequential(Vec<usize>),
    /// Not sequentially consistent.
    NotSequential(Rejection),
    /// Undecided, because the budget ran out.
    NotDecided(Exhausted),
}

/// Reason why a history is not sequentially consistent.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Rejection {
    /// A longest order that explains the first operations of each client.
    pub order: Vec<usize>,
    /// The next operation of each client, none of which can continue the order.
    pub next: Vec<usize>,
}

/// Checks whether all operations have one order that keeps the order of each client's operations
/// and explains every result.
///
/// The operations of each client must be listed in its order; real time does not matter. An order
/// for each key is not enough, so the object is checked as a whole.
pub fn sequential<S: Sequential>(
    object: &S,
    operations: &[OperationOf<S>],
    budget: Budget,
) -> Sequence {
    let mut clients: BTreeMap<u32, Vec<usize>> = BTreeMap::new();
    for (index, operation) in operations.iter().enumerate() {
        clients.entry(operation.op.client).or_default().push(index);
    }
    let clients: Vec<Vec<usize>> = clients.into_values().collect();
    // Number the parts of the object, so that the states that the search stores need no keys.
    let mut numbers: BTreeMap<S::Key, usize> = BTreeMap::new();
    let mut number = |operation: &OperationOf<S>| {
        let next = numbers.len();
        *numbers.entry(object.key(&operation.call)).or_insert(next)
    };
    let parts = operations.iter().map(&mut number).collect();
    Search { object, operations, parts, clients, budget, orders: Vec::new() }.run()
}

struct Search<'a, S: Sequential> {
    object: &'a S,
    operations: &'a [OperationOf<S>],
    /// For each operation, the part of the object that it concerns.
    parts: Vec<usize>,
    /// The operations of each client.
    clients: Vec<Vec<usize>>,
    /// Remaining budget.
    budget: Budget,
    /// All orders tried: the last operation of each, and the order that it continues.
    orders: Vec<(usize, Option<usize>)>,
}

/// Progress and states that an order leads to.
#[derive(Clone, PartialEq, Eq, Hash)]
struct Reached<T> {
    /// Number of operations done by each client.
    done: Vec<usize>,
    /// State of each part that an operation has used.
    states: BTreeMap<usize, T>,
}

/// Result of an order, and the number of that order.
type Open<S> = (Reached<<S as Sequential>::State>, Option<usize>);

impl<S: Sequential> Search<'_, S> {
    fn run(mut self) -> Sequence {
        #[expect(clippy::disallowed_types, reason = "see above")]
        let mut met: HashSet<Reached<S::State>> = HashSet::new();
        let first = Reached { done: vec![0; self.clients.len()], states: BTreeMap::new() };
        let mut open: Vec<Open<S>> = vec![(first, None)];
        let (mut furthest, mut longest) = (0, (vec![0; self.clients.len()], None));
        while let Some((reached, order)) = open.pop() {
            if met.contains(&reached) {
                self.budget.bytes += self.size(&reached);
                continue;
            }
            let behind = reached.done.iter().sum();
            if furthest < behind {
                (furthest, longest) = (behind, (reached.done.clone(), order));
            }
            if self.is_complete(&reached) {
                return Sequence::Sequential(self.order(order));
            }
            if let Err(lack) = self.continue_order(&reached, order, &mut open) {
                return Sequence::NotDecided(lack);
            }
            met.insert(reached);
        }
        let next = (0..)
            .zip(&longest.0)
            .filter_map(|(client, &done): (usize, _)| self.clients[client].get(done).copied());
        let next = next.collect();
        Sequence::NotSequential(Rejection { order: self.order(longest.1), next })
    }

    /// Returns whether all remaining operations never returned.
    fn is_complete(&self, reached: &Reached<S::State>) -> bool {
        let left = self.clients.iter().zip(&reached.done).flat_map(|(all, &done)| &all[done..]);
        left.into_iter().all(|&index| self.operations[index].result.is_none())
    }

    /// Returns the approximate size in bytes, including the overhead of its containers.
    fn size(&self, reached: &Reached<S::State>) -> u64 {
        let states: usize = reached.states.values().map(|state| 32 + self.object.size(state)).sum();
        (states + 8 * reached.done.len() + 200) as u64
    }

    /// Adds the orders that are longer by one operation. An operation that fits and changes nothing
    /// may come at once, and then no other needs to be tried.
    fn continue_order(
        &mut self,
        reached: &Reached<S::State>,
        order: Option<usize>,
        open: &mut Vec<Open<S>>,
    ) -> Result<(), Exhausted> {
        let begin = open.len();
        for client in 0..self.clients.len() {
            let Some(&index) = self.clients[client].get(reached.done[client]) else { continue };
            self.budget.steps = self.budget.steps.checked_sub(1).ok_or(Exhausted::Steps)?;
            let operation = &self.operations[index];
            let (call, result) = (&operation.call, operation.result.as_ref());
            let only_looks = result.is_some() && self.object.effect(call, result) == Effect::None;
            let part = self.parts[index];
            let before: Vec<S::State> = match reached.states.get(&part) {
                Some(state) => vec![state.clone()],
                None => self.object.initial().into_iter().collect(),
            };
            // If the initial state of the part is unknown, a read reveals something about it.
            let is_certain = before.len() == 1;
            let others = open.len();
            for after in before.iter().flat_map(|state| self.object.apply(state, call, result)) {
                let mut next = reached.clone();
                next.done[client] += 1;
                next.states.insert(part, after);
                let bytes = self.size(&next);
                self.budget.bytes = self.budget.bytes.checked_sub(bytes).ok_or(Exhausted::Bytes)?;
                self.orders.push((index, order));
                open.push((next, Some(self.orders.len() - 1)));
            }
            if only_looks && is_certain && open.len() > others {
                for (left_out, _) in open.drain(begin..others) {
                    self.budget.bytes += self.size(&left_out);
                }
                break;
            }
        }
        Ok(())
    }

    /// Returns the operations of an order.
    fn order(&self, mut at: Option<usize>) -> Vec<usize> {
        let mut order = Vec::new();
        while let Some(number) = at {
            let (index, before) = self.orders[number];
            order.push(index);
            at = before;
        }
        order.reverse();
        order
    }
}
