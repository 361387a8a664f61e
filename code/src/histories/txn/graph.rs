//! Graph of the order between transactions.

use super::edge::{Edge, Kind};
use super::observed::{Observed, Read};
use super::writes::Writes;
use super::{Store, Transaction};
use crate::basics::Value;
use std::collections::{BTreeMap, BTreeSet};

/// Edges between the transactions that happened.
pub(super) struct Graph<'a, K, V> {
    pub(super) transactions: &'a [Transaction<K, V>],
    happened: &'a [usize],
    links: Vec<Link<'a, K, V>>,
    /// Numbers of the links, sorted by the transaction where they begin, and the position of each transaction's first
    /// link.
    sorted: Vec<u32>,
    begins: Vec<u32>,
    /// Whether read-write or real-time edges were left out because there were too many.
    pub(super) is_full: bool,
    has_real_time: bool,
    /// Pairs of transactions of which the first ended before the second began, although their positions overlap.
    pub(super) ordered: &'a [[usize; 2]],
}

/// Edge that takes less memory.
pub(super) struct Link<'a, K, V> {
    pub(super) from: u32,
    pub(super) to: u32,
    pub(super) kind: Kind<&'a K, &'a V>,
    /// Whether it is a read-write edge whose reader also writes to the key.
    pub(super) is_rewritten: bool,
}

impl<K, V> Link<'_, K, V> {
    /// Returns whether snapshot isolation lets the two transactions overlap: the first only read the key.
    pub(super) fn is_anti(&self) -> bool {
        matches!(self.kind, Kind::ReadWrite(..)) && !self.is_rewritten
    }
}

/// Maximum number of edges, which take about 200 MiB …
const EDGES: usize = 1 << 22;
/// … and additional edges for each transaction.
const EACH: usize = 16;

impl<'a, K: Value + Ord, V: Value + Ord> Graph<'a, K, V> {
    /// Creates the graph with the edges that follow from the reads.
    pub(super) fn of(
        store: Store,
        transactions: &'a [Transaction<K, V>],
        seen: &'a Observed<'a, K, V>,
        writes: &Writes<'a, K, V>,
    ) -> Self {
        let (links, sorted, begins, is_full, has_real_time) = Default::default();
        let happened = &seen.happened;
        let mut graph = Graph {
            transactions,
            happened,
            links,
            sorted,
            begins,
            is_full,
            has_real_time,
            ordered: &[],
        };
        match store {
            Store::Lists => graph.add_lists(seen, writes),
            Store::Registers => graph.add_registers(seen),
        }
        graph.sort();
        graph
    }

    pub(super) fn add(
        &mut self,
        from: usize,
        to: usize,
        kind: Kind<&'a K, &'a V>,
        is_rewritten: bool,
    ) {
        if from != to {
            self.links.push(Link { from: from as u32, to: to as u32, kind, is_rewritten });
        }
    }

    /// Returns whether there is room for this many edges of a kind whose number can be quadratic.
    pub(super) fn has_room(&mut self, more: usize) -> bool {
        self.is_full |= self.links.len() + more > EDGES + EACH * self.transactions.len();
        !self.is_full
    }

    /// Prepares the graph for queries.
    pub(super) fn sort(&mut self) {
        self.begins = vec![0; self.transactions.len() + 1];
        for link in &self.links {
            self.begins[link.from as usize + 1] += 1;
        }
        for node in 1..self.begins.len() {
            self.begins[node] += self.begins[node - 1];
        }
        let mut next = self.begins.clone();
        self.sorted = vec![0; self.links.len()];
        for (number, link) in (0..).zip(&self.links) {
            let place = &mut next[link.from as usize];
            self.sorted[*place as usize] = number;
            *place += 1;
        }
    }

    /// Returns the number of transactions, including those that did not happen.
    pub(super) fn len(&self) -> usize {
        self.transactions.len()
    }

    pub(super) fn link(&self, number: u32) -> &Link<'a, K, V> {
        &self.links[number as usize]
    }

    /// Returns the numbers of all links.
    pub(super) fn numbers(&self) -> std::ops::Range<u32> {
        0..self.links.len() as u32
    }

    /// Returns the numbers of the links that begin at this transaction.
    pub(super) fn from(&self, node: u32) -> &[u32] {
        let [begin, end] = [node, node + 1].map(|node| self.begins[node as usize] as usize);
        &self.sorted[begin..end]
    }

    /// Returns the edge with this number, with copies of its key and values.
    pub(super) fn edge(&self, number: u32) -> Edge<K, V> {
        let Link { from, to, kind, .. } = self.link(number);
        let kind = match *kind {
            Kind::WriteWrite(key, before, after) => {
                Kind::WriteWrite(key.clone(), before.clone(), after.clone())
            }
            Kind::WriteRead(key, value) => Kind::WriteRead(key.clone(), value.clone()),
            Kind::ReadWrite(key, value) => Kind::ReadWrite(key.clone(), value.clone()),
            Kind::RealTime => Kind::RealTime,
        };
        Edge { from: *from as usize, to: *to as usize, kind }
    }

    /// Adds the edges for lists, whose contents show the order of the writes.
    fn add_lists(&mut self, seen: &Observed<'a, K, V>, writes: &Writes<'a, K, V>) {
        let mut reads: BTreeMap<&K, Vec<&Read<'a, K, V>>> = BTreeMap::new();
        for read in &seen.reads {
            reads.entry(read.key).or_default().push(read);
        }
        for &key in seen.written.keys() {
            let reads = reads.get(key).map_or_default(Vec::as_slice);
            let longest = seen.longest.get(key).copied().unwrap_or_default();
            let writers = longest.iter().filter_map(|value| writes.writer(key, value));
            let known: Vec<(usize, &'a V)> = writers.zip(longest).collect();
            let unseen = seen.unseen(key);
            for pair in known.windows(2) {
                self.add_write_write(key, pair[0], pair[1]);
            }
            for &later in &unseen {
                known.last().into_iter().for_each(|&last| self.add_write_write(key, last, later));
            }
            for read in reads {
                self.add_read(read, known.get(read.content.len()..).unwrap_or_default(), &unseen);
            }
        }
    }

    fn add_write_write(&mut self, key: &'a K, first: (usize, &'a V), second: (usize, &'a V)) {
        self.add(first.0, second.0, Kind::WriteWrite(key, first.1, second.1), false);
    }

    /// Adds the edges of a read: from the transaction that wrote its last value, and to those that wrote next.
    fn add_read(
        &mut self,
        read: &Read<'a, K, V>,
        later: &[(usize, &'a V)],
        unseen: &[(usize, &'a V)],
    ) {
        let Read { reader, key, content, writer, .. } = *read;
        if let (Some(writer), Some(value)) = (writer, content.last()) {
            self.add(writer, reader, Kind::WriteRead(key, value), false);
        }
        let next = if later.is_empty() { unseen } else { &later[..1] };
        if read.is_late || !self.has_room(next.len()) {
            return;
        }
        for &(writer, value) in next {
            self.add(reader, writer, Kind::ReadWrite(key, value), read.own.is_some());
        }
    }

    /// Adds the edges for registers: they are empty at first, and a transaction that read a value and then wrote
    /// another wrote the later one.
    fn add_registers(&mut self, seen: &Observed<'a, K, V>) {
        // For each writer and key, the transactions that overwrote its value; without a writer, those that overwrote
        // the initial content.
        let mut next: BTreeMap<_, Vec<(usize, &'a V)>> = BTreeMap::new();
        for read in seen.reads.iter().filter(|read| read.writes_later) {
            if let Some(value) = read.own {
                next.entry((read.writer, read.key)).or_default().push((read.reader, value));
                if let (Some(writer), Some(before)) = (read.writer, read.content.last()) {
                    self.add_write_write(read.key, (writer, before), (read.reader, value));
                }
            }
        }
        for read in &seen.reads {
            let later = match read.writer {
                None => seen.written.get(read.key),
                Some(_) => next.get(&(read.writer, read.key)),
            };
            self.add_read(read, &[], later.map_or_default(Vec::as_slice));
        }
    }

    /// Adds an edge from each transaction that ended before another began, unless other such edges imply it.
    pub(super) fn add_real_time(&mut self) {
        if std::mem::replace(&mut self.has_real_time, true) {
            return;
        }
        for &[first, second] in self.ordered {
            self.add(first, second, Kind::RealTime, false);
        }
        // At the same position, beginnings come before ends, so that the transactions overlap.
        let mut events: Vec<(u64, bool, usize)> = Vec::new();
        for &index in self.happened {
            let transaction = &self.transactions[index];
            events.push((transaction.invoked, false, index));
            events.extend(transaction.returned.map(|returned| (returned, true, index)));
        }
        events.sort_unstable();
        // Transactions that ended, except those after which another began and ended; and for each open transaction, the
        // contents of this set when it began.
        let mut ended: BTreeSet<usize> = BTreeSet::new();
        let mut found: BTreeMap<usize, BTreeSet<usize>> = BTreeMap::new();
        for (_, ends, index) in events {
            if !self.has_room(ended.len()) {
                break;
            }
            if !ends {
                for &before in &ended {
                    self.add(before, index, Kind::RealTime, false);
                }
                found.insert(index, ended.clone());
            } else {
                let before = found.remove(&index).unwrap_or_default();
                ended.retain(|other| !before.contains(other));
                ended.insert(index);
            }
        }
        self.sort();
    }
}
