//! Check of whether a guarantee holds only in orders that reverse the transactions of one client.
//!
//! The search is repeated with an edge to each transaction from the last one that its client had committed. A transaction
//! whose outcome is unknown may take effect at any later time, so no such edge begins there.

use super::graph::Graph;
use super::observed::Observed;
use super::search::refutation;
use super::writes::Writes;
use super::{Guarantee, Kind, Outcome, Proof, Store, Transaction};
use crate::basics::Value;
use std::collections::BTreeMap;

/// Steps for a search in any history …
const STEPS: u64 = 1_000_000;
/// … and additional steps for each transaction, which take about as long as reading it from a file.
const EACH: u64 = 500;

/// Returns two transactions of one client, the earlier first, of which the later does not follow the earlier in the proof.
/// Returns them only if no order satisfies the guarantee and keeps the order of every client, and if at most about `steps`
/// steps suffice to show that. Read uncommitted is not examined.
///
/// `clients` has the client of each transaction, and each client's transactions are in the order in which it ran them.
pub fn reversal<K: Value + Ord, V: Value + Ord>(
    store: Store,
    guarantee: Guarantee,
    transactions: &[Transaction<K, V>],
    clients: &[u32],
    proof: &Proof,
    steps: u64,
) -> Option<[usize; 2]> {
    if matches!(guarantee, Guarantee::ReadUncommitted | Guarantee::StrictSerializable) {
        return None;
    }
    let mut places = vec![None; transactions.len()];
    for (place, &index) in proof.commits.iter().enumerate() {
        places[index] = Some(place);
    }
    let is_reversed = |&[first, second]: &[usize; 2]| {
        let start = places[second].map(|it| proof.snapshots.get(it).copied().unwrap_or(it));
        places[first].zip(start).is_some_and(|(commit, start)| commit >= start)
    };
    let mut pairs = successions(transactions, clients);
    pairs.retain(|[_, second]| places[*second].is_some());
    let any_reversed = pairs.iter().copied().find(is_reversed)?;

    let writes = Writes::of(transactions).ok()?;
    let seen = Observed::of(store, transactions, &writes, false);
    let mut graph = Graph::of(store, transactions, &seen, &writes);
    for &[first, second] in &pairs {
        graph.add(first, second, Kind::RealTime, false);
    }
    graph.sort();
    let steps = steps.min(STEPS + EACH * transactions.len() as u64);
    let edges = refutation(store, &graph, &seen, guarantee, steps)?;
    // The proof may also reverse pairs without need, so one from the refutation is a better example.
    let of_clients = edges.iter().filter(|edge| matches!(edge.kind, Kind::RealTime));
    Some(of_clients.map(|edge| [edge.from, edge.to]).find(is_reversed).unwrap_or(any_reversed))
}

/// Returns each transaction after the last one that its client had committed.
fn successions<K, V>(transactions: &[Transaction<K, V>], clients: &[u32]) -> Vec<[usize; 2]> {
    let (mut pairs, mut last) = (Vec::new(), BTreeMap::new());
    for (index, (transaction, client)) in transactions.iter().zip(clients).enumerate() {
        pairs.extend(last.get(client).map(|before| [*before, index]));
        if transaction.outcome == Outcome::Committed {
            last.insert(client, index);
        }
    }
    pairs
}
