//! The guarantees that transactions end, and that their keys become free.

use crate::Verdict;
use crate::calls::Place;
use crate::commits::{Commits, SETTLING, has_settled, has_settled_among};
use contract::node::names::{A, B};
use contract::service::{CommitEvent, CommitRequest, Outcome};
use simulator::trace::{Terms, Trace, What};
use std::collections::BTreeMap;

/// Commits when free: in a run in which nothing goes wrong (as above), a transaction is not aborted if no other one that
/// writes the same keys was open at that time, and its work had arrived everywhere before its client asked to commit.
/// The same holds in other runs for a transaction that begins five seconds after the last fault.
///
/// Without this, a participant could refuse everything, or keep its locks for ever.
pub fn commits_when_free<V>(trace: &Trace<V>) -> Verdict
where
    V: Terms<Request = CommitRequest, Indication = CommitEvent>,
{
    let commits = Commits::of(trace);
    for (place, tx, _) in commits.outcomes().filter(|it| it.2 == Outcome::Abort) {
        let (Some(began), Some(asked)) = (commits.began.get(&tx), commits.asked.get(&tx)) else {
            continue;
        };
        if (commits.is_calm() || has_settled(trace, began.at, place.record))
            && (began.record..place.record).contains(&asked.record)
            && has_arrived(trace, *began, asked.record)
            && commits.is_alone(tx, place.record)
        {
            let what = format!(
                "aborted {tx:?}, although no fault occurred meanwhile and no other open transaction had its keys"
            );
            return Err(place.violates(&what, &[began.record]));
        }
    }
    Ok(())
}

/// No orphaned locks: a transaction for which a participant has not voted yes within five seconds no longer makes it
/// refuse others. This is [`commits_when_free`] without two of its excuses: such an abandoned transaction, and a
/// crashed node that does not take part, such as its client.
pub fn no_orphaned_locks<V>(trace: &Trace<V>) -> Verdict
where
    V: Terms<Request = CommitRequest, Indication = CommitEvent>,
{
    let commits = Commits::of(trace);
    for (place, tx, _) in commits.outcomes().filter(|it| it.2 == Outcome::Abort) {
        let (Some(began), Some(asked)) = (commits.began.get(&tx), commits.asked.get(&tx)) else {
            continue;
        };
        let is_abandoned = |node, other| {
            commits.began[&other].at + SETTLING <= began.at && commits.ready(node, other).is_none()
        };
        let needed = |node| commits.is_up(node) || commits.participants(tx).any(|it| it == node);
        if commits.participants(tx).any(|node| node == place.node)
            && commits.ready(place.node, tx).is_none()
            && (began.record..place.record).contains(&asked.record)
            && has_settled_among(trace, began.at, place.record, needed)
            && has_arrived(trace, *began, asked.record)
            && commits.is_alone_but_for(tx, place.record, is_abandoned)
        {
            let what = format!(
                "refused {tx:?}, although every other transaction with its keys had ended or was abandoned"
            );
            return Err(place.violates(&what, &[began.record]));
        }
    }
    Ok(())
}

/// Ends when calm: in a run in which nothing goes wrong, every transaction that is to be committed ends at all its
/// participants. So does one that begins five seconds after the last fault, if its keys are free.
///
/// A liveness property. Without it, an algorithm could ignore all transactions but the first.
pub fn ends_when_calm<V>(trace: &Trace<V>) -> Verdict
where
    V: Terms<Request = CommitRequest, Indication = CommitEvent>,
{
    let (commits, end) = (Commits::of(trace), trace.records.len() as u64);
    for (&tx, asked) in &commits.asked {
        let began = commits.began.get(&tx).filter(|began| began.record < asked.record);
        let open = commits.participants(tx).find(|&node| commits.ended(node, tx).is_none());
        let (Some(began), Some(node)) = (began, open) else { continue };
        if commits.is_calm() || has_settled(trace, began.at, end) && commits.is_alone(tx, end) {
            let what = format!("was asked to commit {tx:?}, which never ended at {node}");
            return Err(asked.violates(&what, &[]));
        }
    }
    Ok(())
}

/// Whether all packets that the node sent at that moment had arrived before this record.
fn has_arrived<V: Terms>(trace: &Trace<V>, sent: Place, before: u64) -> bool {
    let mut in_flight = BTreeMap::new();
    for record in &trace.records[..before as usize] {
        match &record.what {
            What::Send { id, .. } if record.node == sent.node && record.at == sent.at => {
                in_flight.insert(*id, record.at);
            }
            What::Receive { id, .. } => _ = in_flight.remove(id),
            _ => {}
        }
    }
    in_flight.is_empty()
}

/// Termination: a participant that is up in the end ends every transaction for which it is ready. In
/// a run without faults, in which it must have learned the outcome, it also ends every
/// transaction that any node has ended.
///
/// It excuses a participant that is down, and after a fault one that has not voted yes, because it
/// may never have heard of the transaction.
///
/// A liveness property: check it only when faults have stopped and the run has ended.
pub fn termination<V>(trace: &Trace<V>) -> Verdict
where
    V: Terms<Request = CommitRequest, Indication = CommitEvent>,
{
    let commits = Commits::of(trace);
    for (place, event) in &commits.told {
        let (CommitEvent::Ready(tx)
        | CommitEvent::Decided(tx, _)
        | CommitEvent::Ended(tx, _)
        | CommitEvent::WasOver(tx, _)) = *event;
        // A coordinator that also takes part may have missed its own work, vote and decision.
        if matches!(event, CommitEvent::Decided(..)) && !commits.is_calm() {
            continue;
        }
        let alone = matches!(event, CommitEvent::Ready(_)) || !commits.is_calm();
        let concerned = commits.nodes().filter(|&node| !alone || node == place.node);
        for node in concerned.filter(|&node| commits.is_up(node)) {
            let takes_part = commits.participants(tx).any(|it| it == node);
            if takes_part && commits.ended(node, tx).is_none() {
                let what = match event {
                    CommitEvent::Ready(_) => {
                        format!("voted yes on {tx:?}, but never learned the outcome")
                    }
                    _ => format!("knew the outcome of {tx:?}, but {node} never learned it"),
                };
                return Err(place.violates(&what, &[]));
            }
        }
    }
    Ok(())
}

/// [Termination](termination), for algorithms that need every node to recover: checked only in runs
/// at whose end all nodes are up.
///
/// A liveness property.
pub fn termination_after_recovery<V>(trace: &Trace<V>) -> Verdict
where
    V: Terms<Request = CommitRequest, Indication = CommitEvent>,
{
    if Commits::of(trace).all_are_up() { termination(trace) } else { Ok(()) }
}

/// [Termination](termination), for algorithms whose coordinator is node B. It also excuses runs at
/// whose end B is down, because participants in doubt must wait for it.
///
/// A liveness property.
pub fn termination_while_coordinated<V>(trace: &Trace<V>) -> Verdict
where
    V: Terms<Request = CommitRequest, Indication = CommitEvent>,
{
    if Commits::of(trace).is_up(B) { termination(trace) } else { Ok(()) }
}

/// [Termination](termination), for algorithms on reliable links and a broadcast that node A orders.
/// A transaction also ends at the participants that have not voted yes, if a correct client has
/// asked to commit it, or if it has ended anywhere.
///
/// It excuses participants that crash, and runs in which A crashes, because the broadcast then stops.
///
/// A liveness property.
pub fn termination_while_ordered<V>(trace: &Trace<V>) -> Verdict
where
    V: Terms<Request = CommitRequest, Indication = CommitEvent>,
{
    let commits = Commits::of(trace);
    if !commits.is_correct(A) {
        return Ok(());
    }
    termination(trace)?;
    for (&tx, asked) in &commits.asked {
        let has_begun = commits.began.get(&tx).is_some_and(|began| began.record < asked.record);
        let is_due = commits.is_correct(asked.node) || commits.outcomes().any(|it| it.1 == tx);
        let waits = |&node: &_| commits.is_correct(node) && commits.ended(node, tx).is_none();
        if has_begun
            && is_due
            && let Some(node) = commits.participants(tx).find(waits)
        {
            let what = format!("was asked to commit {tx:?}, which never ended at {node}");
            return Err(asked.violates(&what, &[]));
        }
    }
    Ok(())
}
