//! A promise that Raft's proof needs of each node: once it has acknowledged entries, it follows no earlier leader.
//!
//! Its harm takes five nodes and three terms to show. A node may forget a term in which it has taken no entries, and it may
//! lose entries that were only in its memory, together with their term.

use crate::trials::world::World;
use distsys::facts::{Fact, FactValue, LOG, TERM};
use distsys::scenarios::{Guarantee, Judge, Scenario};
use distsys::sim::trace::{Terms, Trace, What};
use distsys::spec::{Kind, Verdict, Violation};

const TERM_IS_KEPT: Guarantee = Guarantee {
    name: "raft::term_is_kept",
    says: "a node that has stored entries in a term, and has sent a packet since, never recovers with a lower term",
    kind: Kind::Safety,
};

pub(super) fn with_guarantee(scenario: Scenario) -> Scenario {
    scenario.with_worlds(&[TERM_IS_KEPT], |open| {
        let added = Judge::of_any_service(TERM_IS_KEPT, term_is_kept);
        Ok(Box::new(World {
            world: open()?,
            added,
            names: vec![TERM_IS_KEPT.name],
            doubtful: None,
        }))
    })
}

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

fn term_is_kept<V: Terms>(trace: &Trace<V>) -> Verdict {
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
