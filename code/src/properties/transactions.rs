//! Guarantees of transactions with timestamps (notes, section 8.2).

mod progress;

pub use progress::*;

use crate::{Verdict, Violation, ms};
use contract::node::{Reading, Time};
use contract::service::{Invoke, Key, Return, Tx, TxResult};
use histories::history::{History, Operation};
use simulator::clock::EPOCH;
use simulator::trace::{Terms, Trace, What};
use std::collections::{BTreeMap, BTreeSet};

type Op = Operation<Tx, TxResult>;

// ANCHOR: external_consistency
/// External consistency: if one transaction ends before another begins, it has the smaller
/// timestamp, whichever nodes they run on.
///
/// A snapshot may also have the same timestamp as an update that ended before it. Two snapshots may
/// be in any order, and a snapshot of a given time may have any timestamp.
pub fn external_consistency<V>(trace: &Trace<V>) -> Verdict
where
    V: Terms<Request = Invoke<Tx>, Indication = Return<TxResult>>,
{
    let operations = operations(trace)?;
    for first in &operations {
        let (Some(t1), Some(end), Tx::Update { .. }) = (stamp(first), first.returned, &first.call)
        else {
            continue;
        };
        for second in operations.iter().filter(|it| it.invoked.position > end.position) {
            let Some(t2) = stamp(second).filter(|_| !is_of_another_time(second)) else { continue };
            let is_later = match second.call {
                Tx::Update { .. } => t1 < t2,
                Tx::Snapshot { .. } => t1 <= t2,
            };
            if !is_later {
                let explanation = format!(
                    "a transaction ends at {} with timestamp {}, but another that begins at {} gets timestamp {}",
                    ms(end.at),
                    of_day(t1),
                    ms(second.invoked.at),
                    of_day(t2)
                );
                return Err(Violation { explanation, records: positions(&[first, second]) });
            }
        }
    }
    Ok(())
}
// ANCHOR_END: external_consistency

/// The timestamp of an update is a moment of true time between its request and its result.
pub fn stamped_while_open<V>(trace: &Trace<V>) -> Verdict
where
    V: Terms<Request = Invoke<Tx>, Indication = Return<TxResult>>,
{
    for it in &operations(trace)? {
        let (Some(at), Some(end), Tx::Update { .. }) = (stamp(it), it.returned, &it.call) else {
            continue;
        };
        if at < EPOCH + it.invoked.at || at >= EPOCH + end.at {
            let explanation = format!(
                "a transaction from {} to {} gets the timestamp {}",
                ms(it.invoked.at),
                ms(end.at),
                of_day(at)
            );
            return Err(Violation { explanation, records: positions(&[it]) });
        }
    }
    Ok(())
}

/// A transaction does what it was asked for: it aborts only if another one that uses one of its keys was open at the
/// same time, and a snapshot of a given time has this timestamp.
///
/// Without this property, an algorithm could abort every transaction.
pub fn as_requested<V>(trace: &Trace<V>) -> Verdict
where
    V: Terms<Request = Invoke<Tx>, Indication = Return<TxResult>>,
{
    let operations = operations(trace)?;
    let keys = |it: &Op| -> BTreeSet<Key> {
        match &it.call {
            Tx::Update { reads, writes } => reads.iter().chain(writes.keys()).copied().collect(),
            Tx::Snapshot { keys, .. } => keys.clone(),
        }
    };
    let precedes = |first: &Op, second: &Op| {
        first.returned.is_some_and(|end| end.position < second.invoked.position)
    };
    for it in &operations {
        let meets = |other: &Op| {
            let overlaps = !precedes(it, other) && !precedes(other, it);
            overlaps && !std::ptr::eq(it, other) && !keys(it).is_disjoint(&keys(other))
        };
        let what = match (&it.call, &it.result) {
            (_, Some(TxResult::Aborted)) if !operations.iter().any(meets) => {
                "aborts, although no other transaction uses its keys".to_string()
            }
            (Tx::Snapshot { at: Some(asked), .. }, Some(TxResult::Committed { at, .. }))
                if at != asked =>
            {
                format!(
                    "asks for a snapshot at {}, but gets timestamp {}",
                    of_day(*asked),
                    of_day(*at)
                )
            }
            _ => continue,
        };
        let explanation = format!("a transaction that begins at {} {what}", ms(it.invoked.at));
        return Err(Violation { explanation, records: positions(&[it]) });
    }
    Ok(())
}

/// Timestamps explain all reads: if the transactions had run one after the other in the order of
/// their timestamps, each would have read the same values. A snapshot therefore shows all updates
/// up to its timestamp, and none after it. A transaction reads exactly the keys that it asked for.
/// Two updates that write the same key have different timestamps, because they need an order.
///
/// The timestamp of a transaction that has not ended is unknown, so its writes may be read at any
/// time. All writes of a run must have different values.
pub fn in_timestamp_order<V>(trace: &Trace<V>) -> Verdict
where
    V: Terms<Request = Invoke<Tx>, Indication = Return<TxResult>>,
{
    let operations = operations(trace)?;
    let mut in_order: Vec<(Time, bool, &Op)> = Vec::new();
    for it in &operations {
        // An update comes before snapshots with the same timestamp.
        let is_snapshot = matches!(it.call, Tx::Snapshot { .. });
        in_order.extend(stamp(it).map(|at| (at, is_snapshot, it)));
    }
    in_order.sort_unstable_by_key(|(at, is_snapshot, it)| (*at, *is_snapshot, it.invoked.position));
    let mut versions: BTreeMap<Key, Vec<(u64, &Op)>> = BTreeMap::new();
    for (at, is_snapshot, it) in in_order {
        let Some(TxResult::Committed { read, .. }) = &it.result else { continue };
        reads_what_it_asked_for(it, read)?;
        add_versions(&mut versions, it, at)?;
        for (key, got) in read {
            let is_visible = |(_, writer): &&(u64, &Op)| is_snapshot || stamp(writer) < Some(at);
            let there = versions.get(key).and_then(|all| all.iter().rfind(is_visible));
            if *got == there.map(|(value, _)| *value) || is_of_open(&operations, *key, *got) {
                continue;
            }
            let of = |value: Option<u64>| value.map_or("nothing".to_string(), |v| v.to_string());
            let explanation = format!(
                "the transaction with timestamp {} reads {} from {key}, but the value at that time was {}",
                of_day(at),
                of(*got),
                of(there.map(|(value, _)| *value))
            );
            let both: Vec<_> = there.map(|(_, writer)| *writer).into_iter().chain([it]).collect();
            return Err(Violation { explanation, records: positions(&both) });
        }
    }
    Ok(())
}

/// Appends the writes of a transaction. Fails if a key already has a version with this timestamp.
fn add_versions<'a>(
    versions: &mut BTreeMap<Key, Vec<(u64, &'a Op)>>,
    it: &'a Op,
    at: Time,
) -> Verdict {
    let Tx::Update { writes, .. } = &it.call else { return Ok(()) };
    for (key, value) in writes {
        let earlier = versions.entry(*key).or_default();
        if let Some((_, other)) = earlier.last().filter(|(_, other)| stamp(other) == Some(at)) {
            let explanation =
                format!("two updates of {key} get the same timestamp, {}", of_day(at));
            return Err(Violation { explanation, records: positions(&[other, it]) });
        }
        earlier.push((*value, it));
    }
    Ok(())
}

fn reads_what_it_asked_for(it: &Op, read: &BTreeMap<Key, Option<u64>>) -> Verdict {
    let (Tx::Update { reads: asked, .. } | Tx::Snapshot { keys: asked, .. }) = &it.call;
    if read.keys().eq(asked) {
        return Ok(());
    }
    let names = |keys: Vec<&Key>| match keys.as_slice() {
        [] => "no key".to_string(),
        keys => keys.iter().map(ToString::to_string).collect::<Vec<_>>().join(", "),
    };
    let (asked, got) = (names(asked.iter().collect()), names(read.keys().collect()));
    let explanation = format!("a transaction asks for {asked}, but gets the values of {got}");
    Err(Violation { explanation, records: positions(&[it]) })
}

/// Returns whether a transaction that has not ended writes this value.
fn is_of_open(operations: &[Op], key: Key, got: Option<u64>) -> bool {
    let mut open = operations.iter().filter(|it| it.returned.is_none());
    let writes = |it: &Op| match &it.call {
        Tx::Update { writes, .. } => writes.get(&key).copied(),
        Tx::Snapshot { .. } => None,
    };
    got.is_some() && open.any(|it| writes(it) == got)
}

/// Strict serializability: there is an order of all transactions that explains their reads, and in
/// which a transaction that ended before another began comes first. Timestamps do not matter. The
/// violation names the anomaly.
///
/// A snapshot of a given time may leave out updates that ended before it began, which is its purpose.
#[cfg(feature = "txn")]
pub fn strictly_serializable<V>(trace: &Trace<V>) -> Verdict
where
    V: Terms<Request = Invoke<Tx>, Indication = Return<TxResult>>,
{
    let mut operations = operations(trace)?;
    for it in operations.iter_mut().filter(|it| is_of_another_time(it)) {
        it.invoked.position = 0;
    }
    match histories::txn::anomaly(&operations, histories::txn::STEPS) {
        None => Ok(()),
        Some((name, why)) => {
            let why: Vec<_> = why.iter().map(|line| line.trim().trim_end_matches('.')).collect();
            let explanation = format!("{name}: {}", why.join(". "));
            Err(Violation { explanation, records: Vec::new() })
        }
    }
}

/// The interval that a clock reports contains the true time.
pub fn interval_holds_true_time<V: Terms<Indication = Reading>>(trace: &Trace<V>) -> Verdict {
    for (index, record) in (0..).zip(&trace.records) {
        let What::Deliver { indication: Reading { earliest, latest, .. } } = record.what else {
            continue;
        };
        let right = EPOCH + record.at;
        if right < earliest || right > latest {
            let explanation = format!(
                "at {} the clock of {} reports that the time is between {} and {}",
                ms(record.at),
                record.node,
                of_day(earliest),
                of_day(latest)
            );
            return Err(Violation { explanation, records: vec![index] });
        }
    }
    Ok(())
}

/// A clock that is read at all reports an interval of less than a second in the end, unless a packet is lost or late, or a
/// node fails.
///
/// A liveness property.
pub fn interval_becomes_narrow<V: Terms<Indication = Reading>>(trace: &Trace<V>) -> Verdict {
    let mut last_wide = None;
    for (index, record) in (0..).zip(&trace.records) {
        if let What::Deliver { indication: Reading { earliest, latest, .. } } = record.what {
            if latest.abs_diff(earliest) < contract::node::SECONDS {
                return Ok(());
            }
            last_wide = Some((record.node, index));
        }
    }
    let is_read = trace.records.iter().any(|it| matches!(it.what, What::Request { .. }));
    match last_wide {
        _ if !is_read || is_disturbed(trace) => Ok(()),
        None => Err(Violation {
            explanation: "the clock reports no interval".into(),
            records: Vec::new(),
        }),
        Some((node, index)) => {
            let explanation =
                format!("the clock of {node} never reports an interval of less than a second");
            Err(Violation { explanation, records: vec![index] })
        }
    }
}

fn is_disturbed<V: Terms>(trace: &Trace<V>) -> bool {
    trace.records.iter().any(|record| match (&record.what, record.cause) {
        (What::Receive { .. }, Some(sent)) => {
            record.at - trace.records[sent as usize].at > contract::node::SECONDS / 4
        }
        (what, _) => matches!(
            what,
            What::Lose { .. }
                | What::Crash { .. }
                | What::Pause
                | What::Cut { .. }
                | What::Slow { .. }
        ),
    })
}

/// Returns the timestamp of a committed transaction.
fn stamp(operation: &Op) -> Option<Time> {
    match operation.result {
        Some(TxResult::Committed { at, .. }) => Some(at),
        _ => None,
    }
}

fn is_of_another_time(operation: &Op) -> bool {
    matches!(operation.call, Tx::Snapshot { at: Some(_), .. })
}

fn operations<V>(trace: &Trace<V>) -> Result<Vec<Op>, Violation>
where
    V: Terms<Request = Invoke<Tx>, Indication = Return<TxResult>>,
{
    let broken = |error: histories::history::HistoryError| Violation {
        explanation: error.to_string(),
        records: Vec::new(),
    };
    Ok(History::of(trace).map_err(broken)?.operations)
}

/// Returns the positions at which the operations ended.
fn positions(operations: &[&Op]) -> Vec<u64> {
    operations.iter().filter_map(|it| Some(it.returned?.position)).collect()
}

/// Formats a timestamp as a time since the beginning of the run.
fn of_day(at: Time) -> String {
    if at < EPOCH { format!("−{}", ms(EPOCH - at)) } else { ms(at - EPOCH) }
}
