//! The names and counts of findings, compared with their definitions.
//!
//! Adya's graph needs an order of the writes to each key. A name is right if every order that fits the reads gives a
//! cycle of that kind, or of a more serious one.

use crate::txn::brute::{reads, selections, values};
use benches::database::History;
use histories::txn::{Anomaly, Finding, Outcome, Phenomenon, Store};

/// Kinds of cycles, the most serious first.
const CYCLES: [&str; 5] = ["G0", "G1c", "G-single", "G-nonadjacent", "G2-item"];

/// Edge between two transactions: `w` for write-write, `r` for write-read, `a` for read-write, `t` for real time.
type Edge = (usize, usize, char);

/// Panics unless the findings have the names and counts that the definitions give.
pub(crate) fn verify(store: Store, history: &History, findings: &[Finding<u32, u32>]) {
    let count = |kind| findings.iter().find(|it| it.kind == kind).map_or(0, |it| it.count as usize);
    let kinds = [Phenomenon::GarbageRead, Phenomenon::G1a, Phenomenon::FutureRead];
    assert_eq!(kinds.map(count), bad_reads(history), "{findings:?} of {history:?}");
    if !findings.iter().all(|it| matches!(it.example, Anomaly::Cycle(_))) {
        return;
    }
    let rank = |finding: &Finding<u32, u32>| {
        let name = finding.kind.name().replace("lost-update", "G-single");
        let rank = CYCLES.iter().position(|it| *it == name.trim_end_matches("-realtime"))?;
        Some((name.ends_with("-realtime"), rank))
    };
    let Some((is_timed, named)) = findings.iter().filter_map(rank).min() else { return };
    let orders =
        selections(history).into_iter().flat_map(|it| graphs(store, history, &it, is_timed));
    let ranks: Vec<usize> = orders.map(|edges| worst(&edges, history.len())).collect();
    // If no order fits the reads, the writes themselves form a cycle.
    let mildest = ranks.iter().copied().max().unwrap_or(0);
    // Where writes have no known order, different cycles may be to blame in different orders.
    let is_open = ranks.len() > 1 && (is_timed || named > 2 || count(Phenomenon::NoOrder) > 0);
    let is_right = mildest == named || (mildest < named && is_open);
    assert!(is_right, "{:?}, but {findings:?} of {history:?}", CYCLES.get(mildest));
}

/// Returns the numbers of reads that have a value of no transaction, of a failed one, and of the reader's future.
fn bad_reads(history: &History) -> [usize; 3] {
    let mut counts = [0; 3];
    for reader in history {
        for (at, key, content) in reads(reader) {
            let outcome = |value| Some(history[writer(history, key, value)?].outcome);
            let later = values(&reader.actions[at..], key);
            counts[0] += usize::from(content.iter().any(|it| outcome(*it).is_none()));
            counts[1] +=
                usize::from(content.iter().any(|it| outcome(*it) == Some(Outcome::Aborted)));
            counts[2] += usize::from(content.iter().any(|it| later.contains(it)));
        }
    }
    counts
}

fn writer(history: &History, key: u32, value: u32) -> Option<usize> {
    history.iter().position(|it| values(&it.actions, key).contains(&value))
}

/// Returns the edges between these transactions for each order of the writes that fits the reads.
fn graphs(store: Store, history: &History, chosen: &[usize], is_timed: bool) -> Vec<Vec<Edge>> {
    let pairs = chosen.iter().flat_map(|a| chosen.iter().map(|b| (*a, *b, 't')));
    let is_before =
        |&(a, b, _): &Edge| history[a].returned.is_some_and(|end| end < history[b].invoked);
    let mut graphs = vec![pairs.filter(|pair| is_timed && is_before(pair)).collect::<Vec<_>>()];
    for key in 0..32 {
        let mut writers = chosen.to_vec();
        writers.retain(|it| !values(&history[*it].actions, key).is_empty());
        let orders = permutations(&writers);
        let ways: Vec<_> = orders.iter().filter_map(|it| edges(store, history, key, it)).collect();
        let longer = |graph: &Vec<Edge>| {
            ways.iter().map(|way| [&graph[..], way].concat()).collect::<Vec<_>>()
        };
        graphs = graphs.iter().flat_map(longer).collect();
    }
    graphs
}

fn permutations(items: &[usize]) -> Vec<Vec<usize>> {
    let Some((last, rest)) = items.split_last() else { return vec![Vec::new()] };
    let with = |order: Vec<usize>| {
        (0..=order.len()).map(move |at| [&order[..at], &[*last], &order[at..]].concat())
    };
    permutations(rest).into_iter().flat_map(with).collect()
}

/// Returns the edges of one key if its writers have this order, or `None` if a read contradicts the order.
fn edges(store: Store, history: &History, key: u32, order: &[usize]) -> Option<Vec<Edge>> {
    let mut edges: Vec<Edge> = order.windows(2).map(|pair| (pair[0], pair[1], 'w')).collect();
    let log: Vec<u32> = order.iter().flat_map(|it| values(&history[*it].actions, key)).collect();
    for (reader, transaction) in history.iter().enumerate() {
        for (at, _, content) in reads(transaction).filter(|read| read.1 == key) {
            let own = values(&transaction.actions[..at], key);
            if store == Store::Registers && !own.is_empty() {
                continue;
            }
            let content = content.strip_suffix(own.as_slice()).unwrap();
            let place = |index| order.iter().position(|it| *it == index);
            let version = match content.last() {
                Some(value) => 1 + place(writer(history, key, *value)?)?,
                None => 0,
            };
            let writes_earlier = place(reader).is_some_and(|own| own < version);
            if writes_earlier || (store == Store::Lists && !log.starts_with(content)) {
                return None;
            }
            edges.extend(order[..version].last().map(|writer| (*writer, reader, 'r')));
            edges.extend(order.get(version).map(|next| (reader, *next, 'a')));
        }
    }
    edges.retain(|(from, to, _)| from != to);
    Some(edges)
}

/// Returns the index in [`CYCLES`] of the most serious cycle, or the length if there is none.
fn worst(edges: &[Edge], nodes: usize) -> usize {
    (0..nodes).map(|start| worst_from(edges, &[start], "")).min().unwrap()
}

/// Tries every way to close a path whose edges have these sorts.
fn worst_from(edges: &[Edge], path: &[usize], sorts: &str) -> usize {
    let onward = edges.iter().filter(|(from, to, _)| Some(from) == path.last() && *to >= path[0]);
    let ranks = onward.map(|&(_, to, sort)| {
        let sorts = format!("{sorts}{sort}");
        match sorts.matches('a').count() {
            _ if path[1..].contains(&to) => CYCLES.len(),
            _ if to != path[0] => worst_from(edges, &[path, &[to]].concat(), &sorts),
            0 => usize::from(sorts.contains('r')),
            1 => 2,
            _ => 3 + usize::from(sorts.repeat(2).contains("aa")),
        }
    });
    ranks.min().unwrap_or(CYCLES.len())
}
