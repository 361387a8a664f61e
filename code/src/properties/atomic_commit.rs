//! Guarantees of atomic commitment (notes, section 7.1).

mod progress;

pub use progress::*;

use crate::Verdict;
use crate::commits::{Commits, PROMPT};
use contract::service::{CommitEvent, CommitRequest, Outcome};
use simulator::trace::{Terms, Trace};
use std::collections::{BTreeMap, BTreeSet};

/// Agreement: a transaction has one outcome. No node commits a transaction that another node
/// aborts, not even a node that crashes later.
pub fn agreement<V>(trace: &Trace<V>) -> Verdict
where
    V: Terms<Request = CommitRequest, Indication = CommitEvent>,
{
    numbers_differ(trace)?;
    let commits = Commits::of(trace);
    for (place, tx, outcome) in commits.outcomes() {
        let other = commits.outcomes_of(tx).find(|it| it.2 != outcome);
        if let Some((first, _, otherwise)) = other.filter(|it| it.0.record < place.record) {
            let [this, that] = [outcome, otherwise].map(|it| format!("{it:?}").to_lowercase());
            let what = format!(
                "decides to {this} {tx:?}, but node {} has already decided to {that} it",
                first.node
            );
            return Err(place.violates(&what, &[first.record]));
        }
    }
    Ok(())
}

/// Validity: a transaction commits only if its client has asked for it and all its participants
/// have voted yes.
pub fn validity<V>(trace: &Trace<V>) -> Verdict
where
    V: Terms<Request = CommitRequest, Indication = CommitEvent>,
{
    let commits = Commits::of(trace);
    for (place, tx, outcome) in commits.outcomes() {
        if outcome == Outcome::Abort {
            continue;
        }
        if commits.asked.get(&tx).is_none_or(|asked| asked.record > place.record) {
            return Err(place.violates(
                &format!("committed {tx:?}, although no client had asked to commit it"),
                &[],
            ));
        }
        let voted = |node| commits.ready(node, tx).is_some_and(|it| it.record < place.record);
        if let Some(node) = commits.participants(tx).find(|&node| !voted(node)) {
            let what =
                format!("committed {tx:?}, although {node} had not reported that it was ready");
            return Err(place.violates(&what, &[]));
        }
    }
    Ok(())
}

/// Once: a transaction ends at most once at each participant, and no participant votes on it
/// afterwards. (A node that recovers from a crash reports finished transactions again.)
pub fn once<V>(trace: &Trace<V>) -> Verdict
where
    V: Terms<Request = CommitRequest, Indication = CommitEvent>,
{
    let commits = Commits::of(trace);
    for (place, event) in &commits.told {
        let (tx, again) = match *event {
            CommitEvent::Ready(tx) => (tx, "voted on a transaction that had already ended"),
            CommitEvent::Ended(tx, _) => (tx, "ended a transaction twice"),
            CommitEvent::Decided(..) | CommitEvent::WasOver(..) => continue,
        };
        let earlier = commits.ended(place.node, tx).filter(|it| it.record < place.record);
        if let Some(first) = earlier {
            return Err(place.violates(&format!("{again}: {tx:?}"), &[first.record]));
        }
    }
    Ok(())
}

/// Durability: a participant commits only if it has reported since its last crash that it is ready,
/// which shows that its writes were not lost.
pub fn durability<V>(trace: &Trace<V>) -> Verdict
where
    V: Terms<Request = CommitRequest, Indication = CommitEvent>,
{
    let commits = Commits::of(trace);
    for (place, event) in &commits.told {
        let CommitEvent::Ended(tx, Outcome::Commit) = *event else { continue };
        let last = commits.readies(place.node, tx).filter(|it| it.record < place.record).last();
        if let Some(ready) = last
            && commits.crashes_between(place.node, ready.record, place.record)
        {
            let what = format!(
                "committed {tx:?} without having reported since its crash that it was ready"
            );
            return Err(place.violates(&what, &[ready.record]));
        }
    }
    Ok(())
}

/// Outcomes are remembered: after its last recovery, a participant reports each transaction that had
/// ended there. It excuses only participants that are down in the end.
///
/// A liveness property.
pub fn remembered<V>(trace: &Trace<V>) -> Verdict
where
    V: Terms<Request = CommitRequest, Indication = CommitEvent>,
{
    let commits = Commits::of(trace);
    let mut seen = BTreeSet::new();
    for (place, event) in commits.told.iter().rev() {
        let (CommitEvent::Ended(tx, _) | CommitEvent::WasOver(tx, _)) = *event else { continue };
        if seen.insert((place.node, tx))
            && commits.is_up(place.node)
            && commits.participants(tx).any(|node| node == place.node)
            && commits.crashes_between(place.node, place.record, u64::MAX)
        {
            let what = format!(
                "knew the outcome of {tx:?}, but did not report it with `WasOver` after its last crash"
            );
            return Err(place.violates(&what, &[]));
        }
    }
    Ok(())
}

/// Isolation, as far as commitment ensures it: while a node is ready to commit a transaction that
/// has not ended, it is not ready for another one that writes the same key.
pub fn isolation<V>(trace: &Trace<V>) -> Verdict
where
    V: Terms<Request = CommitRequest, Indication = CommitEvent>,
{
    let commits = Commits::of(trace);
    // The first vote on each transaction that has not ended at its node.
    let (mut open, mut ended) = (BTreeMap::new(), BTreeSet::new());
    for (place, event) in &commits.told {
        let tx = match *event {
            CommitEvent::Ready(tx) => tx,
            CommitEvent::Decided(..) => continue,
            CommitEvent::Ended(tx, _) | CommitEvent::WasOver(tx, _) => {
                open.remove(&(place.node, tx));
                ended.insert((place.node, tx));
                continue;
            }
        };
        if !ended.contains(&(place.node, tx)) {
            open.entry((place.node, tx)).or_insert(*place);
        }
        for (&(node, other), held) in &open {
            if node == place.node
                && other != tx
                && let Some(key) = commits.common_key(node, tx, other)
            {
                let what = format!(
                    "voted yes on {tx:?}, although it has not yet learned the outcome of {other:?}, which also writes key {key}"
                );
                return Err(place.violates(&what, &[held.record]));
            }
        }
    }
    Ok(())
}

/// Commits when calm: if no packet is lost or takes more than 50 ms, and no node crashes, a
/// transaction for which all participants are ready is not aborted. A transaction that competes with another one for a
/// key before its votes have arrived is exempt, because a participant that waits for the lock may vote too late.
///
/// Without this property, an algorithm could abort every transaction.
pub fn commits_when_calm<V>(trace: &Trace<V>) -> Verdict
where
    V: Terms<Request = CommitRequest, Indication = CommitEvent>,
{
    let commits = Commits::of(trace);
    if !commits.is_calm() {
        return Ok(());
    }
    for (place, tx, outcome) in commits.outcomes() {
        let ready = |node| commits.ready(node, tx).is_some_and(|it| it.record < place.record);
        let is_needless = outcome == Outcome::Abort && commits.participants(tx).all(ready);
        let votes = commits.participants(tx).filter_map(|node| commits.ready(node, tx));
        let arrived = votes.map(|vote| vote.at + PROMPT).max().unwrap_or(0);
        let counted = trace.records.partition_point(|record| record.at <= arrived) as u64 - 1;
        if is_needless && commits.is_alone(tx, counted.min(place.record)) {
            let what = format!(
                "aborted {tx:?}, although all participants had voted yes and there was no fault"
            );
            return Err(place.violates(&what, &[]));
        }
    }
    Ok(())
}

/// Checks that no two transactions have the same number, which no single node may be able to see. A client
/// may repeat its request.
fn numbers_differ<V: Terms<Request = CommitRequest>>(trace: &Trace<V>) -> Verdict {
    let mut begun = std::collections::BTreeMap::new();
    for (index, record) in (0..).zip(&trace.records) {
        if let simulator::What::Request { request: CommitRequest::Begin(tx, work), .. } =
            &record.what
            && begun
                .insert(*tx, (record.node, work))
                .is_some_and(|first| first != (record.node, work))
        {
            let explanation =
                format!("{tx:?} is the number of two transactions: each needs a number of its own");
            return Err(crate::Violation { explanation, records: vec![index] });
        }
    }
    Ok(())
}
