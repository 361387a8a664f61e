//! Compares what a node recovers with what it had. Raft's proof needs both guarantees of each node, and a violation shows
//! several terms before its harm.

use crate::{Verdict, Violation};
use contract::facts::{Fact, FactValue, LOG, TERM};
use contract::layer::NodeId;
use simulator::trace::{Terms, Trace, What};

/// A node's term and log, and the record that reports them.
#[derive(Clone, Copy)]
struct State<'a> {
    term: u64,
    log: &'a [String],
    record: u64,
}

impl<'a> State<'a> {
    /// Returns nothing for malformed facts, which other guarantees report.
    fn of(facts: &'a [Fact], record: u64) -> Option<Self> {
        let value = |name| facts.iter().find(|it| it.name == name).map(|it| &it.value);
        match (value(TERM)?, value(LOG)?) {
            (&FactValue::Number(term), FactValue::List(log)) => Some(State { term, log, record }),
            _ => None,
        }
    }
}

#[derive(Clone, Default)]
struct Node<'a> {
    log: &'a [String],
    /// The state in which it has last taken entries, and the last such state in or after which it has sent a packet.
    taken: Option<State<'a>>,
    promised: Option<State<'a>>,
    /// The last event in which it has sent a packet to another node.
    sent_in: Option<u64>,
    has_crashed: bool,
}

/// Once a node has acknowledged entries, it follows no earlier leader. It may forget a term in which it has taken no
/// entries, and it may lose entries that were only in its memory, together with their term.
pub fn term_is_kept<V: Terms>(trace: &Trace<V>) -> Verdict {
    let mut nodes = vec![Node::default(); trace.nodes as usize];
    for (index, record) in (0..).zip(&trace.records) {
        let node = &mut nodes[record.node.0 as usize];
        match &record.what {
            What::Send { id, .. } if id.to != id.from => {
                (node.sent_in, node.promised) = (record.cause, node.taken.or(node.promised));
            }
            What::Crash { .. } => (node.has_crashed, node.taken) = (true, None),
            What::Facts { facts } => {
                let Some(now) = State::of(facts, index) else { continue };
                let old_log = std::mem::replace(&mut node.log, now.log);
                if std::mem::take(&mut node.has_crashed) {
                    node.promised = node.promised.filter(|it| now.log.starts_with(it.log));
                    if let Some(then) = node.promised.filter(|it| now.term < it.term) {
                        let explanation = format!(
                            "node {} has stored entries in term {}, but recovers in term {}",
                            record.node, then.term, now.term
                        );
                        return Err(Violation { explanation, records: vec![then.record, index] });
                    }
                } else if !old_log.starts_with(now.log) {
                    node.taken = Some(now);
                    // The facts of an event follow its packets in the trace.
                    if node.sent_in == record.cause {
                        node.promised = node.taken;
                    }
                }
            }
            _ => {}
        }
    }
    Ok(())
}

/// Log matching between a node and its own past. The node may recover a shorter or an older log, but no mixture of two.
pub fn log_is_kept<V: Terms>(trace: &Trace<V>) -> Verdict {
    let mut held = vec![Vec::<State>::new(); trace.nodes as usize];
    for (index, record) in (0..).zip(&trace.records) {
        let What::Facts { facts } = &record.what else { continue };
        let Some(now) = State::of(facts, index) else { continue };
        let held = &mut held[record.node.0 as usize];
        if record.cause.is_some_and(|it| matches!(trace.records[it as usize].what, What::Recover)) {
            held.iter().try_for_each(|then| matches_its_past(record.node, then, &now))?;
        }
        // Of a log that only grows, the longest version says all.
        held.pop_if(|last| now.log.len() > last.log.len() && now.log.starts_with(last.log));
        if held.last().is_none_or(|last| last.log != now.log) {
            held.push(now);
        }
    }
    Ok(())
}

fn matches_its_past(node: NodeId, then: &State, now: &State) -> Verdict {
    let both = now.log.iter().zip(then.log);
    let Some(last) = both.clone().rposition(|(a, b)| a == b) else { return Ok(()) };
    let Some(first) = both.take(last).position(|(a, b)| a != b) else { return Ok(()) };
    let explanation = format!(
        "node {node} recovers a log that it never held: it has {} at index {last} again, but {} in place of {} at index {first}",
        now.log[last], now.log[first], then.log[first]
    );
    Err(Violation { explanation, records: vec![then.record, now.record] })
}
