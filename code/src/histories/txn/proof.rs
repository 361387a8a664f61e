//! Replay of the order that a search has found. It is written from the definitions of the levels, and uses nothing but
//! the transactions themselves, so that a mistake in the search cannot become a pass.

use super::{Action, Guarantee, Outcome, Store, Transaction};
use std::collections::{BTreeMap, BTreeSet};

/// Order of transactions that shows that a guarantee holds.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Proof {
    /// The guarantee.
    pub guarantee: Guarantee,
    /// Indices in the history of the transactions that happened, in the order in which their writes take effect.
    pub commits: Vec<usize>,
    /// Under snapshot isolation, for each of them, the number of commits before its start. Otherwise empty.
    pub snapshots: Vec<usize>,
}

/// The values written to each key, in order, each with the place of its transaction among the commits.
type Logs<'a, K, V> = BTreeMap<&'a K, Vec<(usize, &'a V)>>;

impl Proof {
    /// Checks that a strict order has the first transaction of each pair before the second, if it has both.
    pub(super) fn follows(&self, pairs: &[[usize; 2]]) -> Result<(), String> {
        if pairs.is_empty() || self.guarantee != Guarantee::StrictSerializable {
            return Ok(());
        }
        let places: BTreeMap<&usize, usize> = self.commits.iter().zip(0..).collect();
        let is_reversed = |[first, second]: &[usize; 2]| {
            places.get(first).zip(places.get(second)).is_some_and(|(first, second)| first > second)
        };
        if pairs.iter().any(is_reversed) {
            Err("the order reverses two transactions of one client".to_string())
        } else {
            Ok(())
        }
    }

    /// Executes the transactions in this order. Fails, with the reason, if a read has another result than in the
    /// history, or if the order breaks another rule of the guarantee.
    pub fn replay<K: Ord, V: Ord>(
        &self,
        store: Store,
        transactions: &[Transaction<K, V>],
    ) -> Result<(), String> {
        let mut times = vec![0; transactions.len()];
        for &index in &self.commits {
            *times.get_mut(index).ok_or("the order has an unknown transaction")? += 1;
        }
        let is_wrong = |index: &usize| match transactions[*index].outcome {
            Outcome::Committed => times[*index] != 1,
            Outcome::Aborted => times[*index] != 0,
            Outcome::Unknown => times[*index] > 1,
        };
        if let Some(index) = (0..transactions.len()).find(is_wrong) {
            return Err(format!("T{} is {} times in the order", index + 1, times[index]));
        }
        let replayed = match self.guarantee {
            Guarantee::ReadUncommitted => self.with_dirty_reads(store, transactions),
            Guarantee::StrictSerializable => self
                .in_real_time(transactions)
                .and_then(|()| self.with_committed_reads(store, transactions)),
            _ => self.with_committed_reads(store, transactions),
        };
        replayed.map_err(|(index, reason)| format!("in the order, T{} {reason}", index + 1))
    }

    /// Checks that no transaction follows one that began after its end.
    fn in_real_time<K, V>(
        &self,
        transactions: &[Transaction<K, V>],
    ) -> Result<(), (usize, &'static str)> {
        let mut last_start = 0;
        for &index in &self.commits {
            if transactions[index].returned.is_some_and(|end| end < last_start) {
                return Err((index, "follows a transaction that began after its end"));
            }
            last_start = last_start.max(transactions[index].invoked);
        }
        Ok(())
    }

    /// Returns how many commits the transaction at this place of the order may see.
    fn snapshot_at(&self, place: usize) -> Option<usize> {
        match self.guarantee {
            Guarantee::SnapshotIsolation => {
                self.snapshots.get(place).copied().filter(|it| *it <= place)
            }
            _ => Some(place),
        }
    }

    /// Checks that each read saw committed writes, and that no two writers of a key overlap.
    fn with_committed_reads<K: Ord, V: Ord>(
        &self,
        store: Store,
        transactions: &[Transaction<K, V>],
    ) -> Result<(), (usize, &'static str)> {
        let (mut logs, mut versions) = (Logs::<K, V>::new(), BTreeSet::new());
        for (place, &index) in self.commits.iter().enumerate() {
            let transaction = &transactions[index];
            let snapshot = self.snapshot_at(place).ok_or((index, "has no start"))?;
            let mut own: BTreeMap<&K, Vec<&V>> = BTreeMap::new();
            for action in &transaction.actions {
                match action {
                    Action::Write(key, value) => own.entry(key).or_default().push(value),
                    Action::Read(..) if transaction.outcome != Outcome::Committed => {}
                    Action::Read(key, read) => {
                        let (log, own) = (under(&logs, key), under(&own, key));
                        let fits = match (self.guarantee, store) {
                            (Guarantee::ReadCommitted, Store::Lists) => was_list(log, own, read),
                            (Guarantee::ReadCommitted, Store::Registers) => {
                                let was = |it| versions.contains(&(key, it)) || own.contains(&it);
                                read.len() <= 1 && read.iter().all(was)
                            }
                            _ => is_snapshot(store, log, snapshot, own, read),
                        };
                        fits.then_some(()).ok_or((index, "reads something else"))?;
                    }
                }
            }
            for (key, values) in own {
                let log = logs.entry(key).or_default();
                if log.last().is_some_and(|(other, _)| *other >= snapshot) {
                    return Err((index, "overlaps another writer of the same key"));
                }
                if (self.guarantee, store) == (Guarantee::ReadCommitted, Store::Registers) {
                    versions.extend(values.last().map(|value| (key, *value)));
                }
                log.extend(values.into_iter().map(|value| (place, value)));
            }
        }
        Ok(())
    }

    /// Checks that each read saw its key at some moment before the reader's next write to it. Values of transactions
    /// that are not in the order may come and go.
    fn with_dirty_reads<K: Ord, V: Ord>(
        &self,
        store: Store,
        transactions: &[Transaction<K, V>],
    ) -> Result<(), (usize, &'static str)> {
        // For each value, its position in the log of its key, if it has one.
        let all = transactions.iter().flat_map(|it| writes(&it.actions));
        let mut positions: BTreeMap<(&K, &V), Option<usize>> = all.map(|it| (it, None)).collect();
        let mut lengths: BTreeMap<&K, usize> = BTreeMap::new();
        for (key, value) in self.commits.iter().flat_map(|it| writes(&transactions[*it].actions)) {
            let length = lengths.entry(key).or_default();
            positions.insert((key, value), Some(*length));
            *length += 1;
        }
        for &index in
            self.commits.iter().filter(|it| transactions[**it].outcome == Outcome::Committed)
        {
            let actions = &transactions[index].actions;
            for (at, action) in actions.iter().enumerate() {
                let Action::Read(key, read) = action else { continue };
                let own =
                    |part| writes(part).filter(|it| it.0 == key).filter_map(|it| positions[&it]);
                let seen: Option<Vec<_>> =
                    read.iter().map(|it| positions.get(&(key, it))).collect();
                let seen = seen.ok_or((index, "reads a value that was never written"))?;
                let seen: Vec<usize> = seen.into_iter().flatten().copied().collect();
                let next = own(&actions[at..]).next().unwrap_or(usize::MAX);
                let prefix = seen.iter().zip(0..).take_while(|(it, place)| *it == place).count();
                let rest = own(&actions[..at]).take(seen.len() - prefix);
                let fits = match store {
                    Store::Registers => read.len() <= 1,
                    Store::Lists => {
                        read.iter().collect::<BTreeSet<_>>().len() == read.len()
                            && rest.eq(seen[prefix..].iter().copied())
                    }
                };
                if !fits || seen.iter().any(|position| *position >= next) {
                    return Err((index, "reads something else"));
                }
            }
        }
        Ok(())
    }
}

fn writes<K, V>(actions: &[Action<K, V>]) -> impl Iterator<Item = (&K, &V)> {
    actions.iter().filter_map(|action| match action {
        Action::Write(key, value) => Some((key, value)),
        Action::Read(..) => None,
    })
}

fn under<'m, K: Ord, T>(map: &'m BTreeMap<&K, Vec<T>>, key: &K) -> &'m [T] {
    map.get(key).map_or_default(Vec::as_slice)
}

/// Returns whether the read shows the first `snapshot` commits, and then the reader's own writes.
fn is_snapshot<V: Eq>(
    store: Store,
    log: &[(usize, &V)],
    snapshot: usize,
    own: &[&V],
    read: &[V],
) -> bool {
    let visible = &log[..log.partition_point(|(place, _)| *place < snapshot)];
    let mut values = visible.iter().map(|(_, value)| *value).chain(own.iter().copied());
    match store {
        Store::Lists => values.eq(read),
        Store::Registers => values.next_back().into_iter().eq(read),
    }
}

/// Returns whether the read shows the list after some commit, and then the first few of the reader's own appends.
fn was_list<V: Eq>(log: &[(usize, &V)], own: &[&V], read: &[V]) -> bool {
    let shared = log.iter().zip(read).take_while(|((_, value), seen)| value == seen).count();
    let is_whole = shared == 0 || log.get(shared).is_none_or(|next| next.0 != log[shared - 1].0);
    is_whole && own.iter().copied().take(read.len() - shared).eq(&read[shared..])
}
