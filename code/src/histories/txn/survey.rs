//! Search for cycles of every kind.
//!
//! Each pass takes the edges of one sort that lie on a cycle, and searches for the shortest way back from each. The
//! work is limited, so the counts are lower bounds; but if a level forbids any cycle of the graph, one such is found.
//!
//! A read-write edge whose reader also writes to the key does not count as an anti-dependency. If the reader's write
//! came first, a write-write edge runs beside it. Otherwise the reader has lost an update, which is G-single, too.

use super::Anomaly;
use super::cycles::{NONE, View, Ways};
use super::edge::{Edge, Kind, joined};
use super::finding::{Finding, Findings, Phenomenon};
use super::graph::{Graph, Link};
use crate::basics::Value;
use std::collections::{BTreeMap, BTreeSet};

// Sorts of edges, as bits.
const WRITE: u8 = 1;
const READ: u8 = 2;
const REWRITTEN: u8 = 4;
const ANTI: u8 = 8;
const TIME: u8 = 16;
/// All sorts that snapshot isolation treats as "commits before the other starts".
const FLOW: u8 = WRITE | READ | REWRITTEN;

/// Number of edges that the first search from an edge may look at. Most cycles are short.
const NEAR: u64 = 2_000;
/// Number of edges that all searches of a round may look at, in addition to two for each edge of the graph.
const WORK: u64 = 1 << 22;

/// Sorts of the first edge and of the others, and whether anti-dependencies must not follow each other.
const PASSES: [(u8, u8, bool); 11] = [
    (WRITE, WRITE, false),
    (READ, WRITE | READ, false),
    (REWRITTEN, WRITE | REWRITTEN, false),
    (REWRITTEN, FLOW, false),
    (ANTI, FLOW, true),
    (ANTI, FLOW | ANTI, true),
    (ANTI, FLOW | ANTI, false),
    (WRITE, WRITE | TIME, false),
    (READ, WRITE | READ | TIME, false),
    (ANTI | REWRITTEN, FLOW | TIME, false),
    (ANTI, FLOW | ANTI | TIME, false),
];

fn sort<K, V>(link: &Link<K, V>) -> u8 {
    match link.kind {
        Kind::WriteWrite(..) => WRITE,
        Kind::WriteRead(..) => READ,
        Kind::ReadWrite(..) if link.is_rewritten => REWRITTEN,
        Kind::ReadWrite(..) => ANTI,
        Kind::RealTime => TIME,
    }
}

struct Survey<'g, 'a, K, V> {
    graph: &'g Graph<'a, K, V>,
    findings: Findings<K, V>,
    /// The kind and the transactions of each cycle that was counted.
    counted: BTreeSet<(Phenomenon, Vec<usize>)>,
}

/// Returns the cycles of the graph by kind: all kinds, or only G0.
pub(super) fn cycles<K: Value + Ord, V: Value + Ord>(
    graph: &Graph<K, V>,
    only_writes: bool,
) -> Findings<K, V> {
    let mut survey = Survey { graph, findings: Findings::default(), counted: BTreeSet::new() };
    // Every cycle lies in a strongly connected component of the whole graph.
    let knots = View { graph, is_wanted: &|_| true, is_apart: false }.knot_of();
    let knot = |node: u32| knots[node as usize];
    let is_inside = |link: &Link<K, V>| knot(link.from) != NONE && knot(link.from) == knot(link.to);
    let inside: Vec<u32> = graph.numbers().filter(|it| is_inside(graph.link(*it))).collect();
    for pass in &PASSES[..if only_writes { 1 } else { PASSES.len() }] {
        survey.pass(&inside, *pass);
    }
    survey.findings
}

impl<K: Value + Ord, V: Value + Ord> Survey<'_, '_, K, V> {
    fn pass(&mut self, links: &[u32], (first, others, is_apart): (u8, u8, bool)) {
        let graph = self.graph;
        let mut firsts = links.to_vec();
        firsts.retain(|link| sort(graph.link(*link)) & first != 0);
        if firsts.is_empty() {
            return;
        }
        let is_wanted = |link: &Link<K, V>| sort(link) & (first | others) != 0;
        let knots = View { graph, is_wanted: &is_wanted, is_apart }.knot_of();
        let view = View { graph, is_wanted: &|link| sort(link) & others != 0, is_apart };
        let mut ways = Ways::through(&view);
        for limit in [NEAR, u64::MAX] {
            let end = ways.looked + WORK + 2 * graph.numbers().len() as u64;
            firsts.retain(|&number| {
                let link = graph.link(number);
                let shift = u32::from(is_apart);
                let (from, to) = (link.from << shift, (link.to << shift) | shift);
                let knot = knots[from as usize];
                if knot == NONE || knots[to as usize] != knot {
                    return false;
                }
                let before = ways.looked;
                if before > end {
                    return true;
                }
                let way = ways.shortest(to, from, &|place| knots[place as usize] == knot, limit);
                let is_cut = way.is_none() && ways.looked - before >= limit;
                way.into_iter().for_each(|way| self.count([vec![number], way].concat()));
                is_cut
            });
        }
    }

    /// Counts a closed walk of links as a cycle of its kind, unless the same transactions were counted before.
    fn count(&mut self, walk: Vec<u32>) {
        let graph = self.graph;
        let links = super::cycles::of_one_key(graph, simple(graph, walk));
        let sorts: Vec<u8> = links.iter().map(|link| sort(graph.link(*link))).collect();
        let edges = shortened(graph, links.iter().map(|link| graph.edge(*link)).collect());
        let mut sorts = sorts;
        sorts.dedup_by(|next, sort| *next == TIME && *sort == TIME);
        if let [_, Edge { kind: Kind::RealTime, .. }] = edges.as_slice() {
            sorts = vec![sorts[0], TIME];
        }
        let kind = kind(&sorts, &edges);
        let mut transactions: Vec<usize> = edges.iter().map(|edge| edge.from).collect();
        transactions.sort_unstable();
        if self.counted.insert((kind, transactions)) {
            let rewritten = (0..sorts.len()).filter(|at| sorts[*at] == REWRITTEN).collect();
            self.findings.merge(Finding { rewritten, ..Finding::of(kind, Anomaly::Cycle(edges)) });
        }
    }
}

/// Returns a cycle within the closed walk that visits no transaction twice. If no anti-dependency follows another in
/// the walk, the same is true of the cycle.
fn simple<K: Value + Ord, V: Value + Ord>(graph: &Graph<K, V>, mut walk: Vec<u32>) -> Vec<u32> {
    loop {
        let mut visited = BTreeMap::new();
        let mut nodes = walk.iter().map(|link| graph.link(*link).from).enumerate();
        let Some((begin, end)) = nodes.find_map(|(at, it)| Some((visited.insert(it, at)?, at)))
        else {
            return walk;
        };
        let inner: Vec<u32> = walk.drain(begin..end).collect();
        if ![inner[0], inner[inner.len() - 1]].iter().all(|link| graph.link(*link).is_anti()) {
            return inner;
        }
    }
}

/// Returns a cycle that has real-time edges with as few of them as are needed.
fn shortened<K: Value + Ord, V: Value + Ord>(
    graph: &Graph<K, V>,
    mut cycle: Vec<Edge<K, V>>,
) -> Vec<Edge<K, V>> {
    let (from, to) = (cycle[0].to, cycle[0].from);
    let (first, second) = (&graph.transactions[from], &graph.transactions[to]);
    let is_timed = cycle.iter().any(|edge| edge.kind == Kind::RealTime);
    if is_timed && first.returned.is_some_and(|end| end < second.invoked) {
        cycle.truncate(1);
        cycle.push(Edge { from, to, kind: Kind::RealTime });
    }
    joined(cycle)
}

/// Returns the kind of a cycle whose edges have these sorts.
fn kind<K: Value, V: Value>(sorts: &[u8], edges: &[Edge<K, V>]) -> Phenomenon {
    use Phenomenon::*;
    let has = |sort: u8| sorts.contains(&sort);
    let next = sorts.iter().cycle().skip(1);
    let are_adjacent = sorts.iter().zip(next).any(|pair| pair == (&ANTI, &ANTI));
    let key = |edge: &Edge<K, V>| match &edge.kind {
        Kind::WriteWrite(key, ..) | Kind::ReadWrite(key, _) => Some(key.clone()),
        Kind::WriteRead(..) | Kind::RealTime => None,
    };
    let has_one_key = edges.iter().all(|edge| key(edge).is_some() && key(edge) == key(&edges[0]));
    let (untimed, timed) = match sorts.iter().filter(|sort| **sort == ANTI).count() {
        0 if has(REWRITTEN) && has_one_key => (LostUpdate, GSingleRealtime),
        0 if has(REWRITTEN) => (GSingle, GSingleRealtime),
        0 if has(READ) => (G1c, G1cRealtime),
        0 => (G0, G0Realtime),
        1 => (GSingle, GSingleRealtime),
        _ if are_adjacent => (G2Item, G2ItemRealtime),
        _ => (GNonadjacent, GNonadjacentRealtime),
    };
    if has(TIME) { timed } else { untimed }
}
