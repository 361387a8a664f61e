//! Liveness of a replicated log whose members change.

use crate::log_members::{Replica, majority, walk};
use crate::{Verdict, Violation, ms};
use contract::layer::Value;
use contract::node::{NodeId, PerNode, SECONDS, Time};
use contract::service::{LogCall, LogEvent, MemberChange};
use simulator::trace::{Loss, Terms, Trace, What};
use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;

/// Termination: the appends, reads and changes of every member are carried out, and every member
/// commits the whole log and indicates who the members are. The members are those in the most
/// up-to-date log of a node that is up at the end.
///
/// It excuses a run that ends without a majority of these members up, a node that is down or no
/// member at the end, and a request whose node has crashed since.
///
/// If the nodes do not report the fact [`MEMBERS`](contract::facts::MEMBERS), their quorums are
/// unknown. Then all nodes must be up, and it checks the appends, reads and removals of the nodes
/// that were never seen outside the members.
///
/// A liveness property: check it only when faults have stopped and the run has ended.
pub fn termination<V, M: Value, S: Value>(trace: &Trace<V>) -> Verdict
where
    V: Terms<Request = LogCall<M, S>, Indication = LogEvent<M, S>>,
{
    let mut open: Vec<(u64, NodeId, &LogCall<M, S>)> = Vec::new();
    let all = walk(trace, |index, record, all, _| {
        let replica = &all[record.node];
        match &record.what {
            What::Crash { .. } => open.retain(|(_, node, _)| *node != record.node),
            What::Request { request, .. } => open.push((index, record.node, request)),
            What::Deliver { indication } => open.retain(|(.., call)| !is_done(call, indication)),
            // A change that is not needed gives no indication.
            What::Facts { .. } | What::Store { .. } if replica.state.leads => {
                open.retain(|(.., call)| !is_made(call, &replica.announced));
            }
            _ => {}
        }
        None
    })?;
    let newest = newest(&all);
    let members = newest.map_or_else(|| permanent_members(trace, &all), |it| it.members.clone());
    for (index, node, call) in open {
        if all[node].is_down || !members.contains(&node) || is_made(call, &members) {
            continue;
        }
        let asked = match call {
            LogCall::Append(msg) => format!("to append {msg:?}"),
            LogCall::Read(_) => "for its newest state".to_string(),
            // Without the initial members, it is unknown whether the node was added only later.
            LogCall::Change(MemberChange::Remove(old))
                if newest.is_some() || !is_added(trace, *old) =>
            {
                format!("to remove {old}")
            }
            LogCall::Change(MemberChange::Add(new)) if newest.is_some() && new.0 < trace.nodes => {
                format!("to add {new}")
            }
            _ => continue,
        };
        let explanation = format!("node {node} was asked {asked}, but the request never completes");
        return Err(Violation { explanation, records: vec![index] });
    }
    newest.map_or(Ok(()), |newest| caught_up(&all, newest))
}

fn is_added<V: Terms<Request = LogCall<M, S>>, M: Value, S: Value>(
    trace: &Trace<V>,
    node: NodeId,
) -> bool {
    let add = LogCall::Change(MemberChange::Add(node));
    trace
        .records
        .iter()
        .any(|it| matches!(&it.what, What::Request { request, .. } if *request == add))
}

/// Returns the running node with the most up-to-date log, if a majority of its members is up.
fn newest<'a>(all: &'a PerNode<Replica<'a>>) -> Option<&'a Replica<'a>> {
    let up = all.0.iter().filter(|it| !it.is_down);
    let newest = up.max_by_key(|it| (it.state.log.last().map(|it| it.term), it.state.log.len()));
    newest.filter(|newest| majority(&newest.members, |node| !all[node].is_down))
}

/// If all nodes are up, returns those that are in every indicated set of members. Without such a
/// set, it leaves out the nodes that no leader has given an entry.
fn permanent_members<V, M: Value, S: Value>(
    trace: &Trace<V>,
    all: &PerNode<Replica>,
) -> BTreeSet<NodeId>
where
    V: Terms<Indication = LogEvent<M, S>>,
{
    if all.0.iter().any(|it| it.is_down) {
        return BTreeSet::new();
    }
    let indicated = trace.records.iter().filter_map(|record| match &record.what {
        What::Deliver { indication: LogEvent::Members(members) } => Some(members.clone()),
        _ => None,
    });
    let has_log = |node: NodeId| !all[node].state.log.is_empty();
    let served = all.nodes().filter(|node| has_log(*node) || !all.nodes().any(has_log));
    indicated.reduce(|always, members| &always & &members).unwrap_or(served.collect())
}

/// Checks that every running member has committed the newest log, and has indicated its members.
fn caught_up(all: &PerNode<Replica>, Replica { state, members, .. }: &Replica) -> Verdict {
    // An election can add a no-op at any time, even just before the run ends.
    let length = state.log.iter().rposition(|entry| !entry.is_no_op()).map_or(0, |last| last + 1);
    for (node, it) in all.iter().filter(|(node, it)| members.contains(node) && !it.is_down) {
        let explanation = if it.state.commit_length < length {
            format!("a majority of {members:?} is up, but node {node} never commits entry {length}")
        } else if it.announced != *members {
            format!("node {node} never indicates that the members are {members:?}")
        } else {
            continue;
        };
        return Err(Violation { explanation, records: vec![it.state.record] });
    }
    Ok(())
}

/// Whether this indication says that the request has been carried out.
fn is_done<M: Value, S: Value>(call: &LogCall<M, S>, indication: &LogEvent<M, S>) -> bool {
    match (call, indication) {
        (LogCall::Append(asked), LogEvent::Deliver { msg, .. }) => asked == msg,
        (LogCall::Read(asked), LogEvent::Ready(op)) => asked == op,
        (_, LogEvent::Members(members)) => is_made(call, members),
        _ => false,
    }
}

/// Whether the request is a change that leaves these members as they are. The last member stays.
fn is_made<M, S>(call: &LogCall<M, S>, members: &BTreeSet<NodeId>) -> bool {
    match call {
        LogCall::Change(MemberChange::Add(node)) => members.contains(node),
        LogCall::Change(MemberChange::Remove(node)) if !members.is_empty() => {
            !members.contains(node) || members.len() == 1
        }
        _ => false,
    }
}

/// The time within which a backlog must reach the leader's log: some fifteen retransmissions.
const PROMPTLY: Time = 3 * SECONDS;

/// No backlog: however many messages wait at a member, they are in a log three seconds after the
/// last fault, election or change of the members, and are delivered in the end. A link that has lost
/// every packet for a second counts as a fault. So does a packet, or a slow node's timer, that took longer than that.
///
/// It excuses the same as [`termination`], and messages that their node appended after it had
/// requested a change, because they wait for that change.
///
/// A liveness property: check it only when faults have stopped and the run has ended.
pub fn no_backlog<V, M: Value, S: Value>(trace: &Trace<V>) -> Verdict
where
    V: Terms<Request = LogCall<M, S>, Indication = LogEvent<M, S>>,
{
    let (mut appends, mut changing) = (Vec::new(), BTreeSet::new());
    let (mut logged, mut delivered, mut calm_since) = (BTreeMap::new(), BTreeSet::new(), 0);
    let all = walk(trace, |index, record, all, before| {
        let (node, Replica { state, .. }) = (record.node, &all[record.node]);
        match &record.what {
            What::Request { request: LogCall::Change(_), .. } => _ = changing.insert(node),
            What::Request { request: LogCall::Append(msg), .. } if !changing.contains(&node) => {
                appends.push((index, node, record.at, format!("{msg:?}")));
            }
            What::Crash { .. } => appends.retain(|(_, by, ..)| *by != node),
            What::Recover | What::Resume | What::Heal { .. } | What::Slow { .. } => {
                calm_since = record.at;
            }
            What::Deliver { indication: LogEvent::Members(_) } => calm_since = record.at,
            What::Deliver { indication: LogEvent::Deliver { msg, .. } } => {
                delivered.insert(format!("{msg:?}"));
            }
            _ => {}
        }
        let before = before?;
        if state.leads != before.leads {
            calm_since = record.at;
        }
        for entry in state.log.iter().skip(before.commit_length) {
            logged.entry(entry.message).or_insert(record.at);
        }
        None
    })?;
    let Some(Replica { members, .. }) = newest(&all) else { return Ok(()) };
    let calm_since = calm_since.max(last_outage(trace, &all)).max(last_latecomer(trace));
    for (index, node, at, msg) in appends {
        let due = at.max(calm_since) + PROMPTLY;
        let is_late = logged.get(&*msg).is_none_or(|at| *at > due) || !delivered.contains(&msg);
        if is_late && members.contains(&node) && !all[node].is_down {
            let explanation = still_waiting(&msg, node, at..due);
            return Err(Violation { explanation, records: vec![index] });
        }
    }
    Ok(())
}

fn still_waiting(msg: &str, node: NodeId, wait: Range<Time>) -> String {
    let (appended, waited) = (ms(wait.start), ms(wait.end - wait.start));
    format!("{msg}, which node {node} appends at {appended}, is still waiting {waited} later")
}

/// Returns the last time at which a link to a node that is up in the end had lost every packet for a second.
fn last_outage<V: Terms>(trace: &Trace<V>, all: &PerNode<Replica>) -> Time {
    let (mut losing_since, mut last) = (BTreeMap::new(), 0);
    for record in &trace.records {
        match &record.what {
            What::Receive { id, .. } => _ = losing_since.remove(&(id.from, id.to)),
            What::Lose { id, why: Loss::Network } if !all[id.to].is_down => {
                let since = *losing_since.entry((id.from, id.to)).or_insert(record.at);
                last = if record.at >= since + SECONDS { record.at } else { last };
            }
            _ => {}
        }
    }
    last
}

/// Returns the last time at which a packet, or a timer of a node that has been slow, came after more than a second.
fn last_latecomer<V: Terms>(trace: &Trace<V>) -> Time {
    let (mut slow, mut last) = (BTreeSet::new(), 0);
    for record in &trace.records {
        let may_be_late = match record.what {
            What::Slow { .. } => {
                slow.insert(record.node);
                false
            }
            // No node waits for a duplicate.
            What::Receive { id, .. } => id.copy == 0,
            What::Timeout { .. } => slow.contains(&record.node),
            _ => false,
        };
        let cause = record.cause.and_then(|cause| trace.records.get(cause as usize));
        if may_be_late && cause.is_some_and(|it| it.at + SECONDS < record.at) {
            last = record.at;
        }
    }
    last
}
