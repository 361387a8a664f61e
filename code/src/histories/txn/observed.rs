//! Reads of transactions, matched with the writes that they saw, and the anomalies that show without a cycle.

use super::finding::{Findings, Phenomenon};
use super::writes::{Write, Writes};
use super::{Action, Anomaly, Outcome, Seen, Store, Transaction};
use crate::basics::Value;
use std::collections::{BTreeMap, BTreeSet};

/// Facts that the order of the transactions must explain: which of them happened, and what they read from others.
pub(super) struct Observed<'a, K, V> {
    /// Indices in the history of the transactions that happened.
    pub(super) happened: Vec<usize>,
    /// Their reads, without the values that the reader itself had written before. Reads that no order can explain are
    /// left out, so that the others can still reveal cycles.
    pub(super) reads: Vec<Read<'a, K, V>>,
    /// The last value that each transaction wrote to each key.
    pub(super) written: BTreeMap<&'a K, Vec<(usize, &'a V)>>,
    /// The longest list that was read under each key. All others in `reads` are prefixes of it.
    pub(super) longest: BTreeMap<&'a K, &'a [V]>,
    /// The anomalies of single reads, and of pairs of reads.
    pub(super) findings: Findings<K, V>,
}

/// Read of values that other transactions wrote.
pub(super) struct Read<'a, K, V> {
    pub(super) reader: usize,
    pub(super) key: &'a K,
    pub(super) content: &'a [V],
    /// The content together with the reader's own values.
    pub(super) whole: &'a [V],
    /// The transaction that wrote the last value.
    pub(super) writer: Option<usize>,
    /// Whether the reader had written to the key before and does not see it, which only weak isolation allows.
    pub(super) is_late: bool,
    /// The last value that the reader writes to the key, before or after the read.
    pub(super) own: Option<&'a V>,
    /// Whether the reader writes to the key after the read.
    pub(super) writes_later: bool,
}

/// Value in a read.
struct Element<'a, V> {
    value: &'a V,
    /// Index among all writes and description of its write.
    write: Option<(usize, Write)>,
    /// The anomaly of every read that has the same values up to this one.
    flaw: Option<Phenomenon>,
}

/// A transaction's use of one key, up to some action.
struct Own<'a, V> {
    /// Number of writes so far.
    written: usize,
    /// Index among the actions and value of the last write of the whole transaction.
    last: Option<(usize, &'a V)>,
    /// The previous read, without and with the transaction's own values.
    read: Option<(&'a [V], &'a [V])>,
}

/// State of the examination of all reads.
struct Examiner<'w, 'a, K, V> {
    store: Store,
    transactions: &'a [Transaction<K, V>],
    writes: &'w Writes<'a, K, V>,
    /// Whether intermediate reads are allowed.
    is_dirty: bool,
    happened: Vec<bool>,
    /// The elements of a recent read of each key, because the next read mostly repeats them.
    recent: BTreeMap<&'a K, Vec<Element<'a, V>>>,
    /// For each write, whether `recent` contains it.
    is_recent: Vec<bool>,
    reads: Vec<Read<'a, K, V>>,
    findings: Findings<K, V>,
}

impl<'a, K: Value + Ord, V: Value + Ord> Observed<'a, K, V> {
    /// Examines all reads of committed transactions. If `is_dirty`, they may see intermediate values.
    pub(super) fn of(
        store: Store,
        transactions: &'a [Transaction<K, V>],
        writes: &Writes<'a, K, V>,
        is_dirty: bool,
    ) -> Self {
        let is_committed = |it: &Transaction<K, V>| it.outcome == Outcome::Committed;
        let mut examiner = Examiner {
            store,
            transactions,
            writes,
            is_dirty,
            happened: transactions.iter().map(is_committed).collect(),
            recent: BTreeMap::new(),
            is_recent: vec![false; writes.all.len()],
            reads: Vec::new(),
            findings: Findings::default(),
        };
        for reader in (0..transactions.len()).filter(|it| is_committed(&transactions[*it])) {
            examiner.transaction(reader);
        }
        let Examiner { happened, mut reads, mut findings, .. } = examiner;
        let longest = match store {
            Store::Lists => longest(&mut reads, &mut findings),
            Store::Registers => BTreeMap::new(),
        };
        let written = writes.versions(&happened);
        let happened = (0..transactions.len()).filter(|index| happened[*index]).collect();
        Observed { happened, reads, written, longest, findings }
    }

    /// Returns the writers of a list whose last values no read saw, with these values. They came after all others.
    pub(super) fn unseen(&self, key: &K) -> Vec<(usize, &'a V)> {
        let shown: BTreeSet<&V> = self.longest.get(key).into_iter().copied().flatten().collect();
        self.written[key].iter().filter(|(_, value)| !shown.contains(value)).copied().collect()
    }
}

impl<'a, K: Value + Ord, V: Value + Ord> Examiner<'_, 'a, K, V> {
    fn transaction(&mut self, reader: usize) {
        let actions = &self.transactions[reader].actions;
        let mut keys: BTreeMap<&K, Own<V>> = BTreeMap::new();
        let unused = || Own { written: 0, last: None, read: None };
        for (at, action) in actions.iter().enumerate() {
            if let Action::Write(key, value) = action {
                keys.entry(key).or_insert_with(unused).last = Some((at, value));
            }
        }
        let mut latest = BTreeMap::new();
        for (at, action) in actions.iter().enumerate() {
            match action {
                Action::Write(key, value) => {
                    keys.entry(key).or_insert_with(unused).written += 1;
                    if self.store == Store::Registers {
                        latest.insert(key, value);
                    }
                }
                Action::Read(key, whole) => {
                    let own = keys.entry(key).or_insert_with(unused);
                    let is_late = latest.get(key).is_some_and(|it| whole.last() != Some(it));
                    let read = Read {
                        reader,
                        key,
                        content: whole,
                        whole,
                        writer: None,
                        is_late,
                        own: own.last.map(|(_, value)| value),
                        writes_later: own.last.is_some_and(|(last, _)| last > at),
                    };
                    self.read(read, at, own);
                }
            }
        }
    }

    /// Records the anomalies of the read at this index among the actions, and keeps it if an order can explain it.
    fn read(&mut self, mut read: Read<'a, K, V>, at: usize, own: &mut Own<'a, V>) {
        self.look_up(read.key, read.whole);
        let elements = &self.recent[read.key][..read.whole.len()];
        let mut flaws = flaws(elements, read.reader, at);
        let is_own = |it: &&Element<V>| it.write.is_some_and(|it| it.1.writer == read.reader);
        let all = elements.iter().filter(is_own).count();
        let at_end = elements.iter().rev().take_while(is_own).count();
        let others = if all == at_end { &elements[..elements.len() - all] } else { elements };
        read.is_late |= self.store == Store::Lists && (all != at_end || all != own.written);
        read.content = &read.whole[..others.len()];
        if let Some(last @ Element { write: Some((_, write)), flaw: None, .. }) = others.last() {
            read.writer = Some(write.writer);
            if !write.is_last && write.writer != read.reader && !self.is_dirty {
                flaws.push((Phenomenon::G1b, last));
            }
        }
        if read.is_late && flaws.iter().all(|(kind, _)| *kind != Phenomenon::FutureRead) {
            self.findings.add(Phenomenon::Internal, Anomaly::Internal(read.seen(None)));
        }
        for (kind, element) in &flaws {
            self.findings.add(*kind, read.anomaly(*kind, element, self.transactions));
        }
        if !flaws.is_empty() || (self.store == Store::Registers && all > 0) {
            return;
        }
        for (_, write) in others.iter().filter_map(|element| element.write) {
            self.happened[write.writer] = true;
        }
        if !read.is_late {
            let before = own.read.replace((read.content, read.whole));
            if let Some((_, whole)) = before.filter(|(content, _)| *content != read.content) {
                let first = Read { whole, ..read }.seen(None);
                let anomaly = Anomaly::Incompatible(first, read.seen(None));
                self.findings.add(Phenomenon::Internal, anomaly);
            }
        }
        self.reads.push(read);
    }

    /// Makes the recent elements of the key begin with this content.
    fn look_up(&mut self, key: &'a K, content: &'a [V]) {
        let recent = self.recent.entry(key).or_default();
        let shared = recent.iter().zip(content).take_while(|(it, new)| it.value == *new).count();
        if shared == content.len() {
            return;
        }
        for element in recent.drain(shared..).filter(|it| it.flaw != Some(Phenomenon::Duplicate)) {
            element.write.into_iter().for_each(|(index, _)| self.is_recent[index] = false);
        }
        let is_list = self.store == Store::Lists;
        for value in &content[shared..] {
            let write = self.writes.find(key, value).filter(|_| is_list || recent.is_empty());
            let write = write.map(|index| (index, self.writes.all[index]));
            let flaw = match write {
                None => Some(Phenomenon::GarbageRead),
                Some((index, _)) if self.is_recent[index] => Some(Phenomenon::Duplicate),
                Some((_, it)) if self.transactions[it.writer].outcome == Outcome::Aborted => {
                    Some(Phenomenon::G1a)
                }
                Some((_, it)) if is_list && it.previous.is_some_and(|it| !self.is_recent[it]) => {
                    Some(Phenomenon::IncompatibleOrder)
                }
                Some(_) => None,
            };
            write.into_iter().for_each(|(index, _)| self.is_recent[index] = true);
            recent.push(Element { value, write, flaw });
        }
    }
}

/// Returns each kind of anomaly among the elements that a transaction read at this action, with the first element.
fn flaws<'e, 'a, V>(
    elements: &'e [Element<'a, V>],
    reader: usize,
    at: usize,
) -> Vec<(Phenomenon, &'e Element<'a, V>)> {
    let mut flaws: Vec<(Phenomenon, &Element<V>)> = Vec::new();
    for element in elements {
        let is_future = element.write.is_some_and(|(_, it)| it.writer == reader && it.at > at);
        let flaw = if is_future { Some(Phenomenon::FutureRead) } else { element.flaw };
        if let Some(flaw) = flaw.filter(|flaw| flaws.iter().all(|(other, _)| other != flaw)) {
            flaws.push((flaw, element));
        }
    }
    flaws
}

impl<K: Value, V: Value> Read<'_, K, V> {
    fn seen(&self, of: Option<(V, usize)>) -> Seen<K, V> {
        Seen { reader: self.reader, key: self.key.clone(), content: self.whole.to_vec(), of }
    }

    /// Returns the anomaly of this kind that an element of the read shows.
    fn anomaly(
        &self,
        kind: Phenomenon,
        element: &Element<V>,
        transactions: &[Transaction<K, V>],
    ) -> Anomaly<K, V> {
        let writer = element.write.map_or(self.reader, |(_, write)| write.writer);
        let seen = self.seen(Some((element.value.clone(), writer)));
        match (kind, element.write) {
            (Phenomenon::G1a, _) => Anomaly::AbortedRead(seen),
            (Phenomenon::G1b, _) => Anomaly::IntermediateRead(seen),
            (Phenomenon::Duplicate, _) => Anomaly::Duplicate(seen),
            (Phenomenon::FutureRead, _) => Anomaly::Internal(seen),
            (Phenomenon::IncompatibleOrder, Some((_, write))) => {
                let actions = transactions[writer].actions[..=write.at].iter();
                let appended = actions.filter_map(|action| match action {
                    Action::Write(key, value) if key == self.key => Some(value.clone()),
                    _ => None,
                });
                let appends = Seen { reader: writer, content: appended.collect(), ..seen.clone() };
                Anomaly::Incompatible(seen, appends)
            }
            _ => Anomaly::Unwritten(seen),
        }
    }
}

/// Returns the longest list that was read under each key. Reports and removes the reads that are no prefix of it.
fn longest<'a, K: Value + Ord, V: Value>(
    reads: &mut Vec<Read<'a, K, V>>,
    findings: &mut Findings<K, V>,
) -> BTreeMap<&'a K, &'a [V]> {
    let mut by_key: BTreeMap<&K, Vec<&Read<K, V>>> = BTreeMap::new();
    reads.iter().for_each(|read| by_key.entry(read.key).or_default().push(read));
    let (mut longest, mut are_compatible) = (BTreeMap::new(), true);
    for (key, mut reads) in by_key {
        reads.sort_by_key(|read| read.content.len());
        let list = reads.last().map_or_default(|read| read.content);
        longest.insert(key, list);
        let Some(odd) = reads.iter().find(|it| !list.starts_with(it.content)) else { continue };
        are_compatible = false;
        let mut usual = reads.iter().filter(|read| list.starts_with(read.content));
        if let Some(other) = usual.find(|read| !odd.content.starts_with(read.content)) {
            let example = Anomaly::Incompatible(odd.seen(None), other.seen(None));
            findings.add(Phenomenon::IncompatibleOrder, example);
        }
    }
    if !are_compatible {
        reads.retain(|read| longest[read.key].starts_with(read.content));
    }
    longest
}
