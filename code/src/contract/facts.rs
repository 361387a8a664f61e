//! Facts: the part of a node's state that properties and pictures can read.

use crate::node::NodeId;
use serde::{Deserialize, Serialize};
use std::borrow::Cow;
use std::collections::BTreeSet;

/// One observable fact about a node, such as its role or its term.
///
/// Algorithms report facts for properties and pictures. Layers do not read them.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Fact {
    /// Name of the fact: one of the constants below, or a name specific to the algorithm.
    pub name: Cow<'static, str>,
    /// Value of the fact.
    pub value: FactValue,
}

/// Value of a fact.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum FactValue {
    /// A count, a term or a length.
    Number(u64),
    /// A name, such as a role.
    Text(String),
    /// A list, such as the entries of a log.
    List(Vec<String>),
}

/// The role that a node plays, e.g. `leader`.
pub const ROLE: &str = "role";
/// Value of [`ROLE`] for a leader.
pub const LEADER: &str = "leader";
/// The term that a node believes to be current.
pub const TERM: &str = "term";
/// The entries of a node's log, as a [`FactValue::List`]. Each reads `MESSAGE/TERM`, with the message
/// as `{:?}` prints it: `"a1"/2`. A blank entry has any other text there, as in `blank/2`.
pub const LOG: &str = "log";
/// Number of log entries that a node knows to be committed.
pub const COMMIT_LENGTH: &str = "commit length";
/// The names of the nodes among which a node counts its quorums, as a [`FactValue::List`].
pub const MEMBERS: &str = "members";

impl Fact {
    /// Creates a fact whose value is a number.
    pub fn number(name: &'static str, value: u64) -> Self {
        Fact { name: name.into(), value: FactValue::Number(value) }
    }
    /// Creates a fact whose value is a text.
    pub fn text(name: &'static str, value: impl Into<String>) -> Self {
        Fact { name: name.into(), value: FactValue::Text(value.into()) }
    }
    /// Returns whether this fact says that the node is a leader.
    pub fn is_leader(&self) -> bool {
        self.name == ROLE && matches!(&self.value, FactValue::Text(role) if role == LEADER)
    }
    /// Returns the members among `n` nodes, if this fact lists them.
    pub fn members(&self, n: u32) -> Option<BTreeSet<NodeId>> {
        let names = self.member_names()?;
        Some(NodeId::all(n).filter(|node| names.contains(&node.to_string())).collect())
    }
    /// Returns the names of the members, if this fact lists them.
    pub fn member_names(&self) -> Option<&[String]> {
        match &self.value {
            FactValue::List(names) if self.name == MEMBERS => Some(names),
            _ => None,
        }
    }
    /// Returns the term, if this fact is about the term.
    pub fn term(&self) -> Option<u64> {
        match self.value {
            FactValue::Number(term) if self.name == TERM => Some(term),
            _ => None,
        }
    }
}
