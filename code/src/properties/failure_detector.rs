//! Guarantees of a failure detector (notes, section 2.4), for crash-stop nodes.
//!
//! Source of the terms: Chandra and Toueg, "Unreliable failure detectors for reliable distributed
//! systems" (1996).

use crate::{Verdict, Violation, ms};
use contract::node::{NodeId, SECONDS, Time};
use contract::service::Suspicion;
use simulator::trace::{Terms, Trace, What};
use std::collections::{BTreeMap, BTreeSet};

// ANCHOR: strong_accuracy
/// Strong accuracy: no node is suspected before it has crashed.
pub fn strong_accuracy<V: Terms<Indication = Suspicion>>(trace: &Trace<V>) -> Verdict {
    match false_suspicions(trace).first() {
        Some(&(record, node)) => Err(suspected(trace, record, node)),
        None => Ok(()),
    }
}
// ANCHOR_END: strong_accuracy

/// Eventual strong accuracy: after some moment, no node is suspected before it crashes, and earlier
/// false suspicions have been withdrawn.
///
/// A liveness property: check it only when the system has been synchronous for a while. "After some
/// moment" means here that every false suspicion from before the last [`CALM`] of the run is withdrawn, and
/// that none begins later. A timeout that is slightly too short can go unnoticed for any length of time, so a later
/// mistake is excused if the detector is still learning: if it has made fewer than two mistakes about that node, or has
/// now waited longer than before one of the last two.
pub fn eventual_strong_accuracy<V: Terms<Indication = Suspicion>>(trace: &Trace<V>) -> Verdict {
    let end = trace.records.last().map_or(0, |record| record.at);
    let mut silences = BTreeMap::new();
    for (record, node) in false_suspicions(trace) {
        let by = &trace.records[record as usize];
        let silence = silence_before(trace, record, node);
        let earlier = silences.entry((by.node, node)).or_insert([None; 2]);
        // A late timer makes one wait seem longer than it was meant to be, so a single comparison would not do.
        let is_learning = earlier.iter().any(|earlier| *earlier < Some(silence));
        *earlier = [earlier[1], Some(silence)];
        let is_wrong =
            if by.at + CALM > end { !is_learning } else { is_lasting(trace, record, node) };
        if is_wrong {
            return Err(suspected(trace, record, node));
        }
    }
    Ok(())
}

/// Returns for how long a detector had received nothing from a node when it suspected that node.
fn silence_before<V: Terms>(trace: &Trace<V>, suspicion: u64, node: NodeId) -> Time {
    let by = &trace.records[suspicion as usize];
    let last_heard = trace.records[..suspicion as usize].iter().rfind(|record| {
        record.node == by.node && matches!(record.what, What::Receive { id, .. } if id.from == node)
    });
    by.at - last_heard.map_or(0, |record| record.at)
}

/// Time without a new false suspicion after which the detector counts as accurate.
pub const CALM: Time = 3 * SECONDS;

/// Strong completeness: eventually, every node that has crashed is suspected by every node that has
/// not.
///
/// A liveness property: check it only when the run has ended.
pub fn strong_completeness<V: Terms<Indication = Suspicion>>(trace: &Trace<V>) -> Verdict {
    let crashed = crashes(trace);
    let labels = labels(trace);
    for (&node, &crash) in &crashed {
        for other in NodeId::all(trace.nodes).filter(|other| !crashed.contains_key(other)) {
            let label = labels.get(&(other, node));
            if !matches!(label, Some((_, Suspicion::Suspect(_)))) {
                let at = ms(trace.records[crash as usize].at);
                return Err(Violation {
                    explanation: format!(
                        "node {node} crashed at {at}, but {other} still does not suspect it at the end of the run"
                    ),
                    records: [Some(crash), label.map(|(record, _)| *record)]
                        .into_iter()
                        .flatten()
                        .collect(),
                });
            }
        }
    }
    Ok(())
}

/// Suspicions and restorations of a node alternate, beginning with a suspicion.
pub fn turns<V: Terms<Indication = Suspicion>>(trace: &Trace<V>) -> Verdict {
    let mut suspected = BTreeSet::new();
    for (index, record) in (0..).zip(&trace.records) {
        let What::Deliver { indication } = &record.what else { continue };
        let in_turn = match indication {
            Suspicion::Suspect(node) => suspected.insert((record.node, *node)),
            Suspicion::Restore(node) => suspected.remove(&(record.node, *node)),
        };
        if !in_turn {
            let (at, node) = (ms(record.at), record.node);
            return Err(Violation {
                explanation: format!("at {at} node {node} reports {indication:?} twice in a row"),
                records: vec![index],
            });
        }
    }
    Ok(())
}

/// Returns each suspicion of a node that had not crashed: the record and the suspected node.
fn false_suspicions<V: Terms<Indication = Suspicion>>(trace: &Trace<V>) -> Vec<(u64, NodeId)> {
    let mut crashed = BTreeSet::new();
    let mut found = Vec::new();
    for (index, record) in (0..).zip(&trace.records) {
        match &record.what {
            What::Crash { .. } => {
                crashed.insert(record.node);
            }
            What::Deliver { indication: Suspicion::Suspect(node) } if !crashed.contains(node) => {
                found.push((index, *node));
            }
            _ => {}
        }
    }
    found
}

/// Returns whether a false suspicion is left at the end: it was not withdrawn, and neither of the
/// two nodes crashed.
fn is_lasting<V: Terms<Indication = Suspicion>>(
    trace: &Trace<V>,
    suspicion: u64,
    node: NodeId,
) -> bool {
    let by = trace.records[suspicion as usize].node;
    let crashed = crashes(trace);
    let is_last = labels(trace).get(&(by, node)).is_some_and(|(record, _)| *record == suspicion);
    is_last && !crashed.contains_key(&by) && !crashed.contains_key(&node)
}

/// Returns the nodes that crashed, each with the record of its first crash.
fn crashes<V: Terms>(trace: &Trace<V>) -> BTreeMap<NodeId, u64> {
    let mut crashes = BTreeMap::new();
    for (index, record) in (0..).zip(&trace.records) {
        if let What::Crash { .. } = record.what {
            crashes.entry(record.node).or_insert(index);
        }
    }
    crashes
}

/// Returns the last indication of each node about each other node, with its record.
fn labels<V: Terms<Indication = Suspicion>>(
    trace: &Trace<V>,
) -> BTreeMap<(NodeId, NodeId), (u64, Suspicion)> {
    let mut labels = BTreeMap::new();
    for (index, record) in (0..).zip(&trace.records) {
        if let What::Deliver { indication } = record.what {
            let (Suspicion::Suspect(node) | Suspicion::Restore(node)) = indication;
            labels.insert((record.node, node), (index, indication));
        }
    }
    labels
}

fn suspected<V: Terms>(trace: &Trace<V>, record: u64, node: NodeId) -> Violation {
    let by = &trace.records[record as usize];
    Violation {
        explanation: format!(
            "at {} node {} suspects {node}, which has not crashed",
            ms(by.at),
            by.node
        ),
        records: vec![record],
    }
}
