//! Linearizability of a register without a search.
//!
//! If no value is written twice, a write and its reads form a *cluster* that no other operation can
//! interrupt, so only the clusters need an order (Gibbons and Korach, "Testing shared memories",
//! 1997). With repeated values or `cas`, the simplest anomalies can still be found directly.

use super::anomalies::{Anomalies, Kind};
use super::history::{Call, Group, NEVER, Op, Placed};
use super::tape::Id;
use histories::numbers::Numbered;

/// Returns an order of the operations, if one is found. Otherwise adds the anomalies that are found,
/// if any.
pub(super) fn decide(group: &Group, initial: Id, found: &mut Anomalies) -> Option<Vec<Placed>> {
    let conflict = match Clusters::of(&group.ops, initial).map(Clusters::order) {
        Some(Ok(order)) => return Some(order),
        Some(Err(conflict)) => Some(conflict),
        None => None,
    };
    let before = found.total();
    wrong_reads(group, initial, found);
    if let Some(mut ops) = conflict.filter(|_| found.total() == before) {
        ops.sort_by_key(|op| op.returned);
        ops.dedup();
        let culprit = ops.iter().rev().find(|op| op.call == Call::Read).or(ops.last())?;
        found.add(Kind::ConflictingReads, &ops.iter().map(Some).collect::<Vec<_>>(), culprit);
    }
    None
}

/// A write and the reads of its value. The initial value has no write, and times before all events.
struct Cluster {
    /// Position of the write's call.
    written: i64,
    first_return: i64,
    last_call: i64,
}

struct Clusters<'a> {
    ops: &'a [Op],
    clusters: Vec<Cluster>,
    /// The cluster of each operation, with the operation's index; writes come before their reads.
    members: Vec<(u32, u32)>,
}

impl<'a> Clusters<'a> {
    /// Returns `None` unless every read has exactly one write that began before the read returned.
    fn of(ops: &'a [Op], initial: Id) -> Option<Self> {
        let mut values = Numbered::with_room_for(0);
        values.number(initial);
        let mut clusters = vec![Cluster { written: -1, first_return: -1, last_call: -1 }];
        let mut members = Vec::new();
        for (index, op) in (0..).zip(ops).filter(|(_, op)| op.call != Call::Read) {
            let (number, is_new) = values.number(op.written()?);
            if !is_new || matches!(op.call, Call::Cas(..)) {
                return None;
            }
            let (written, first_return) = (op.invoked.into(), op.returned.into());
            clusters.push(Cluster { written, first_return, last_call: written });
            members.push((number, index));
        }
        for (index, op) in (0..).zip(ops).filter(|(_, op)| op.call == Call::Read && op.is_ok()) {
            let number = values.number(op.result).0;
            let cluster = clusters.get_mut(number as usize)?;
            if i64::from(op.returned) < cluster.written {
                return None;
            }
            cluster.first_return = cluster.first_return.min(op.returned.into());
            cluster.last_call = cluster.last_call.max(op.invoked.into());
            members.push((number, index));
        }
        // A write with an unknown outcome that no read saw need not have taken effect.
        members.retain(|(number, _)| clusters[*number as usize].first_return != i64::from(NEVER));
        Some(Clusters { ops, clusters, members })
    }

    /// Returns an order, or the operations by which each of two clusters must precede the other.
    fn order(mut self) -> Result<Vec<Placed>, Vec<Op>> {
        self.members.sort_by_key(|(number, _)| {
            let cluster = &self.clusters[*number as usize];
            cluster.first_return.min(cluster.last_call)
        });
        let mut order = Vec::with_capacity(self.members.len());
        // The latest call so far, and its cluster.
        let mut latest = (0, 0);
        for &(number, index) in &self.members {
            let op = &self.ops[index as usize];
            if op.returned < latest.0 {
                return Err([latest.1, number].iter().flat_map(|it| self.bounds(*it)).collect());
            }
            latest = latest.max((op.invoked, number));
            order.push(Placed { at: latest.0, invoked: op.invoked });
        }
        Ok(order)
    }

    /// Returns the operations of a cluster that return first and begin last.
    fn bounds(&self, number: u32) -> impl Iterator<Item = Op> {
        let members = self.members.iter().filter(move |member| member.0 == number);
        let ops = members.map(|member| self.ops[member.1 as usize]);
        ops.clone().min_by_key(|op| op.returned).into_iter().chain(ops.max_by_key(|op| op.invoked))
    }
}

/// Writes sorted by value and call. Each has the write that returns last among those of its value
/// that began no later.
struct Writes<'a>(Vec<(Id, &'a Op, &'a Op)>);

impl<'a> Writes<'a> {
    fn of(ops: &'a [Op]) -> Self {
        let mut writes: Vec<_> =
            ops.iter().filter_map(|op| Some((op.written()?, op, op))).collect();
        writes.sort_by_key(|write| write.0);
        for at in 1..writes.len() {
            let (value, _, last) = writes[at - 1];
            if value == writes[at].0 && last.returned > writes[at].2.returned {
                writes[at].2 = last;
            }
        }
        Writes(writes)
    }

    /// Returns two writes of the value: of those that began before this position, the one that
    /// returns last, and the first of the others.
    fn around(&self, value: Id, position: u32) -> (Option<&'a Op>, Option<&'a Op>) {
        let at = self.0.partition_point(|write| (write.0, write.1.invoked) < (value, position));
        let [before, after] = [self.0[..at].last(), self.0.get(at)]
            .map(|write| write.filter(|write| write.0 == value));
        (before.map(|write| write.2), after.map(|write| write.1))
    }
}

/// Adds the reads and the `cas` operations that found a value which no write explains.
fn wrong_reads(group: &Group, initial: Id, found: &mut Anomalies) {
    let (writes, failed) = (Writes::of(&group.ops), Writes::of(&group.failed));
    let held = |op: &Op| op.written().unwrap_or(op.result);
    let mut returns: Vec<&Op> = group.ops.iter().filter(|op| op.is_ok()).collect();
    returns.sort_unstable_by_key(|op| op.returned);
    let mut returns = returns.into_iter().peekable();
    // Of the operations that have returned, the one that began last, and the one that began last
    // among those that left another value.
    let mut latest: [Option<&Op>; 2] = [None; 2];
    for read in &group.ops {
        let Some(value) = read.found() else { continue };
        while let Some(op) = returns.next_if(|op| op.returned < read.invoked) {
            let is_later = |other: Option<&Op>| other.is_none_or(|it| it.invoked < op.invoked);
            match (latest[0].map(held) == Some(held(op)), latest.map(is_later)) {
                (true, [true, _]) => latest[0] = Some(op),
                (false, [true, _]) => latest = [Some(op), latest[0]],
                (false, [false, true]) => latest[1] = Some(op),
                _ => {}
            }
        }
        let (write, later) = writes.around(value, read.returned);
        if write.is_none() && value != initial {
            let (earlier, other) = failed.around(value, read.returned);
            match (later, earlier.or(other)) {
                (Some(_), _) => found.add(Kind::FutureRead, &[later], read),
                (None, None) => found.add(Kind::NeverWritten, &[], read),
                (None, failed) => found.add(Kind::FailedWrite, &[failed], read),
            }
        } else if let Some(newer) = latest.into_iter().flatten().find(|op| held(op) != value)
            && write.is_none_or(|write| write.returned < newer.invoked)
        {
            found.add(Kind::StaleRead, &[write, Some(newer)], read);
        }
    }
}
