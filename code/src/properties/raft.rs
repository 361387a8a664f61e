//! Guarantees of Raft (Ongaro and Ousterhout 2014, figure 3; notes, section 6.2). They are checked
//! on the observable facts of the nodes: role, term, log and commit length.

use crate::logs::{State, at_every_change, listed, spelled};
use crate::{Verdict, Violation, ms};
use contract::node::{NodeId, PerNode};
use simulator::trace::{Terms, Trace};
use std::collections::BTreeMap;

pub use crate::raft_deliveries::{deliveries, fifo};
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
            explanation: format!(
                "nodes {leader} and {} were both elected in term {term}",
                moment.node
            ),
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
        if moment.keeps_log() {
            return Ok(());
        }
        for (other, state) in moment.states.iter().filter(|(other, _)| *other != moment.node) {
            let both = now.log.iter().zip(state.log.iter());
            let Some(last) = both.clone().rposition(|(a, b)| a.term == b.term) else {
                continue;
            };
            if let Some(index) = both.take(last + 1).position(|(a, b)| a != b) {
                return Err(Violation {
                    explanation: format!(
                        "the logs of {} and {other} both have term {} at index {last}, and yet differ at index {index}: \
                         {} and {}",
                        moment.node, now.log[last].term, now.log[index], state.log[index]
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
                if state.term > it.term && state.log.get(index).is_none_or(|own| *own != it.entry) {
                    return Err(Violation {
                        explanation: format!(
                            "{} was committed in term {} at index {index}, but node {node}, the leader of term {}, has {} \
                             there",
                            spelled(&it.entry),
                            it.term,
                            state.term,
                            state.log.get(index).map_or("nothing".to_string(), spelled)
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
            if *own != it.entry {
                return Err(Violation {
                    explanation: format!(
                        "at index {index}, node {} has committed {}, and node {} has committed {}",
                        it.by,
                        spelled(&it.entry),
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

/// Committed entries never change: an entry that a node has considered committed stays in its log.
/// The node may forget that it is committed, as it does in the paper when it restarts.
pub fn committed_stays<V: Terms>(trace: &Trace<V>) -> Verdict {
    // For each node, the state in which it had committed most.
    let mut most = PerNode::new(trace.nodes, State::default());
    at_every_change(trace, |moment| {
        let (before, now) = (&most[moment.node], moment.now());
        let kept = &now.log[..before.committed().len().min(now.log.len())];
        // Entries that a crash has taken away are a matter for `committed_is_kept`.
        let is_lost = moment.before.role == "down" && before.committed().starts_with(kept);
        if !is_lost && kept != before.committed() {
            return Err(Violation {
                explanation: format!(
                    "node {} had committed {}, but at {} its log has {} instead",
                    moment.node,
                    listed(before.committed()),
                    ms(now.at),
                    listed(kept)
                ),
                records: vec![before.record, now.record],
            });
        }
        if is_lost || now.committed().len() > kept.len() {
            most[moment.node] = now;
        }
        Ok(())
    })
}

/// Nothing acknowledged is lost: once an entry is committed, it stays in the logs of a majority,
/// where the disks of nodes that are down count, too.
pub fn committed_is_kept<V: Terms>(trace: &Trace<V>) -> Verdict {
    at_every_change(trace, |moment| {
        for (index, it) in (0..).zip(&moment.committed) {
            let has = |state: &State| {
                state.may_have_more || state.log.get(index).is_some_and(|own| *own == it.entry)
            };
            let copies = moment.states.0.iter().filter(|state| has(state)).count();
            if copies * 2 <= trace.nodes as usize {
                return Err(Violation {
                    explanation: format!(
                        "node {} has committed {} at index {index}, but at {} it is on only {copies} of {} nodes",
                        it.by,
                        spelled(&it.entry),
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
