//! Guarantees of Raft (Ongaro and Ousterhout 2014, figure 3; notes, section 6.2). They are checked
//! on the observable facts of the nodes: role, term, log and commit length.

use crate::logs::{Moment, State, at_every_change, listed, message_of, spelled, term_of};
use crate::{Verdict, Violation, ms};
use contract::layer::Value;
use contract::node::{NodeId, PerNode};
use contract::service::{Broadcast, Deliver};
use simulator::trace::{Terms, Trace, What};
use std::collections::BTreeMap;

pub use crate::raft_progress::{no_needless_election, progress};

// ANCHOR: election_safety
/// Election safety: no two nodes ever lead in the same term.
pub fn election_safety<V: Terms>(trace: &Trace<V>) -> Verdict {
    let mut leaders: BTreeMap<u64, (NodeId, u64)> = BTreeMap::new();
    at_every_change(trace, |moment| {
        let State { leads, term, record, .. } = moment.now();
        if !leads {
            return Ok(());
        }
        let &mut (leader, first) = leaders.entry(term).or_insert((moment.node, record));
        if leader == moment.node {
            return Ok(());
        }
        Err(Violation {
            explanation: format!("nodes {leader} and {} both lead in term {term}", moment.node),
            records: vec![first, record],
        })
    })
}
// ANCHOR_END: election_safety

/// Log matching: if two logs have entries with the same term at the same index, the logs are
/// identical up to that index.
pub fn log_matching<V: Terms>(trace: &Trace<V>) -> Verdict {
    at_every_change(trace, |moment| {
        let now = moment.now();
        if now.log == moment.before.log {
            return Ok(());
        }
        for (other, state) in moment.states.iter().filter(|(other, _)| *other != moment.node) {
            let both = now.log.iter().zip(state.log);
            let Some(last) = both.clone().rposition(|(a, b)| term_of(a) == term_of(b)) else {
                continue;
            };
            if let Some(index) = both.take(last + 1).position(|(a, b)| a != b) {
                return Err(Violation {
                    explanation: format!(
                        "the logs of {} and {other} both have term {} at index {last}, and yet differ at index {index}: \
                         {} and {}",
                        moment.node,
                        term_of(&now.log[last]),
                        now.log[index],
                        state.log[index]
                    ),
                    records: vec![state.record, now.record],
                });
            }
        }
        Ok(())
    })
}

/// Leader completeness: an entry that is committed in one term is in the log of the leader of every
/// later term.
pub fn leader_completeness<V: Terms>(trace: &Trace<V>) -> Verdict {
    at_every_change(trace, |moment| {
        for (node, state) in moment.states.iter().filter(|(_, state)| state.leads) {
            for (index, it) in (0..).zip(&moment.committed) {
                if state.term > it.term && state.log.get(index).is_none_or(|own| own != it.entry) {
                    return Err(Violation {
                        explanation: format!(
                            "{} was committed in term {} at index {index}, but node {node}, the leader of term {}, has {} \
                             there",
                            spelled(it.entry),
                            it.term,
                            state.term,
                            state.log.get(index).map_or("nothing".to_string(), |it| spelled(it))
                        ),
                        records: vec![it.record, state.record],
                    });
                }
            }
        }
        Ok(())
    })
}

/// State machine safety: no two nodes ever consider different entries committed at the same index.
pub fn state_machine_safety<V: Terms>(trace: &Trace<V>) -> Verdict {
    at_every_change(trace, |moment| {
        let now = moment.now();
        for (index, (own, it)) in (0..).zip(now.committed().iter().zip(&moment.committed)) {
            if own != it.entry {
                return Err(Violation {
                    explanation: format!(
                        "at index {index}, node {} has committed {}, and node {} has committed {}",
                        it.by,
                        spelled(it.entry),
                        moment.node,
                        spelled(own)
                    ),
                    records: vec![it.record, now.record],
                });
            }
        }
        Ok(())
    })
}

/// Committed entries never change: an entry that a node considers committed stays in its
/// log, and stays committed.
pub fn committed_stays<V: Terms>(trace: &Trace<V>) -> Verdict {
    at_every_change(trace, |moment| {
        let (before, now) = (moment.before, moment.now());
        if now.committed().starts_with(before.committed()) {
            return Ok(());
        }
        Err(Violation {
            explanation: format!(
                "at {} node {} had committed {}, and then {}",
                ms(now.at),
                moment.node,
                listed(before.committed()),
                listed(now.committed())
            ),
            records: vec![before.record, now.record],
        })
    })
}

/// Nothing acknowledged is lost: once an entry is committed, it stays in the logs of a majority,
/// where the disks of nodes that are down count, too.
pub fn committed_is_kept<V: Terms>(trace: &Trace<V>) -> Verdict {
    at_every_change(trace, |moment| {
        for (index, it) in (0..).zip(&moment.committed) {
            let has = |state: &State| {
                state.may_have_more || state.log.get(index).is_some_and(|own| own == it.entry)
            };
            let copies = moment.states.0.iter().filter(|state| has(state)).count();
            if copies * 2 <= trace.nodes as usize {
                return Err(Violation {
                    explanation: format!(
                        "node {} has committed {} at index {index}, but at {} it is on only {copies} of {} nodes",
                        it.by,
                        spelled(it.entry),
                        ms(moment.now().at),
                        trace.nodes
                    ),
                    records: vec![it.record, moment.now().record],
                });
            }
        }
        Ok(())
    })
}

/// Deliveries: each node delivers every committed entry once, in the order of the log. After a
/// crash, a node may skip entries that its disk records as delivered.
pub fn deliveries<V, M: Value>(trace: &Trace<V>) -> Verdict
where
    V: Terms<Request = Broadcast<M>, Indication = Deliver<M>>,
{
    let committed = committed(trace);
    // Number of entries that each node has delivered or skipped.
    let mut done = PerNode::new(trace.nodes, 0);
    let mut returned = PerNode::new(trace.nodes, false);
    for (index, record) in (0..).zip(&trace.records) {
        let (node, done) = (record.node, &mut done[record.node]);
        let explanation = match &record.what {
            What::Deliver { indication } => {
                let (place, msg) = (*done, format!("{:?}", indication.msg));
                *done += 1;
                let entry = committed.get(place).map(|entry| message_of(entry));
                let Some(entry) = entry.filter(|entry| *entry != msg) else { continue };
                format!("node {node} delivered {msg} where the log has {entry}")
            }
            What::Recover => {
                returned[node] = true;
                continue;
            }
            What::Request { .. } | What::Receive { .. } | What::Timeout { .. } => {
                returned[node] = false;
                continue;
            }
            What::Facts { facts } => {
                let length = State::of(index, record.at, facts).commit_length;
                if std::mem::take(&mut returned[node]) {
                    *done = length.max(*done);
                }
                if *done == length {
                    continue;
                }
                format!("node {node} has {length} entries committed, and has delivered {done}")
            }
            _ => continue,
        };
        return Err(Violation { explanation, records: vec![index] });
    }
    Ok(())
}

/// FIFO order: the messages of a node are committed in the order in which it broadcast them.
/// None is left out, unless the node crashed within the request to broadcast it.
pub fn fifo<V, M: Value>(trace: &Trace<V>) -> Verdict
where
    V: Terms<Request = Broadcast<M>, Indication = Deliver<M>>,
{
    let mut broadcast: BTreeMap<NodeId, Vec<(u64, String)>> = BTreeMap::new();
    let mut asked = BTreeMap::new();
    for (index, record) in (0..).zip(&trace.records) {
        match &record.what {
            What::Request { request: Broadcast { msg }, .. } => {
                asked.insert(record.node, (index, format!("{msg:?}")));
            }
            What::Store { .. } => {
                let stored = asked.remove(&record.node);
                broadcast.entry(record.node).or_default().extend(stored);
            }
            // The request never reached the disk.
            What::Crash { .. } => {
                asked.remove(&record.node);
            }
            _ => {}
        }
    }
    let committed = committed(trace);
    let place = |msg: &str| committed.iter().position(|entry| message_of(entry) == msg);
    for (node, messages) in broadcast {
        let mut before: Option<(u64, &String)> = None;
        let mut last = None;
        for (record, msg) in &messages {
            let now = place(msg);
            if let Some((earlier, missing)) = before
                && now.is_some()
                && (last.is_none() || now < last)
            {
                let explanation = format!(
                    "node {node} broadcast {missing} before {msg}, and {msg} is committed first"
                );
                return Err(Violation { explanation, records: vec![earlier, *record] });
            }
            (before, last) = (Some((*record, msg)), now);
        }
    }
    Ok(())
}

/// Returns all entries that are ever committed, in order.
fn committed<V: Terms>(trace: &Trace<V>) -> Vec<String> {
    let mut all = Vec::new();
    // The closure never fails.
    let _ = at_every_change(trace, |moment: &Moment| {
        all.extend(moment.committed.iter().skip(all.len()).map(|it| it.entry.to_string()));
        Ok(())
    });
    all
}
