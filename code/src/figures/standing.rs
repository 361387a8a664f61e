//! Standing of a node, which its lifeline shows: leader, candidate or in doubt.

use super::{Style, Text, Trace};
pub use crate::layout::Standing;
use contract::facts::{Fact, FactValue, ROLE, TERM};
use contract::node::NodeId;
use simulator::trace::What;
use std::collections::{BTreeMap, BTreeSet};

/// A change of a node's standing.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Turn {
    /// The new standing.
    pub now: Standing,
    /// Text to show, if there is one.
    pub says: Option<String>,
}

/// A stored change that begins or ends a node's doubt.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Doubt<'a> {
    /// The node is in doubt about this.
    Begins(&'a str),
    /// The node is no longer in doubt about this.
    Ends(&'a str),
}

/// Returns all changes of standing, by the records that cause them. Leaders and candidates follow from the facts about
/// their nodes, and doubt follows from the style.
pub(super) fn turns(trace: &Trace<Text>, style: &Style) -> BTreeMap<usize, Turn> {
    let mut turns = BTreeMap::new();
    let mut last: BTreeMap<NodeId, (Standing, Option<u64>)> = BTreeMap::new();
    let mut doubts: BTreeSet<(NodeId, &str)> = BTreeSet::new();
    for (index, record) in trace.records.iter().enumerate() {
        match &record.what {
            What::Facts { facts } => {
                let Some((now, term)) = role(facts) else { continue };
                let before = last.insert(record.node, (now, term));
                if before != Some((now, term)) {
                    let says = caption(now, term).filter(|_| !style.show.facts && before.is_some());
                    turns.insert(index, Turn { now, says });
                }
            }
            What::Store { changes } => {
                let mut turned = false;
                for doubt in changes.iter().filter_map(|change| (style.doubt)(change)) {
                    turned |= match doubt {
                        Doubt::Begins(about) => doubts.insert((record.node, about)),
                        Doubt::Ends(about) => doubts.remove(&(record.node, about)),
                    };
                }
                if turned {
                    let is_in_doubt = doubts.iter().any(|(node, _)| *node == record.node);
                    let now = if is_in_doubt { Standing::InDoubt } else { Standing::Plain };
                    turns.insert(index, Turn { now, says: None });
                }
            }
            What::Crash { .. } => {
                if let Some((Standing::Leader | Standing::Candidate, _)) = last.remove(&record.node)
                {
                    turns.insert(index, Turn { now: Standing::Plain, says: None });
                }
            }
            _ => {}
        }
    }
    turns
}

/// Returns the role and the term in these facts.
fn role(facts: &[Fact]) -> Option<(Standing, Option<u64>)> {
    // In a picture of roles alone, role and term are one fact, such as `leader in term` with the value 3.
    let role = facts.iter().find_map(|fact| match &fact.value {
        FactValue::Text(role) if fact.name == ROLE => Some((role.as_str(), None)),
        FactValue::Number(term) => Some((fact.name.strip_suffix(" in term")?, Some(*term))),
        _ => None,
    });
    let (role, in_term) = role?;
    let standing = match role {
        "leader" => Standing::Leader,
        "candidate" => Standing::Candidate,
        _ => Standing::Plain,
    };
    let term = facts.iter().filter(|fact| fact.name == TERM).find_map(Fact::term);
    Some((standing, in_term.or(term)))
}

fn caption(now: Standing, term: Option<u64>) -> Option<String> {
    let term = term?;
    Some(match now {
        Standing::Leader => format!("leader, term {term}"),
        Standing::Candidate => format!("candidate, term {term}"),
        Standing::Plain | Standing::InDoubt => format!("term {term}"),
    })
}
