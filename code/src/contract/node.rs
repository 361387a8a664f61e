//! Names of nodes, units of time, and clock readings.

use serde::{Deserialize, Serialize};
use std::fmt;
use std::ops::{Index, IndexMut};

/// Name of a node: its index in `0..n`. Printed as a letter, `A` for node 0.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct NodeId(pub u32);

impl NodeId {
    /// Returns the names of `n` nodes, in order.
    pub fn all(n: u32) -> impl DoubleEndedIterator<Item = NodeId> + Clone {
        (0..n).map(NodeId)
    }
}

impl fmt::Display for NodeId {
    /// Prints `A` to `Z`, then `N26`, `N27` and so on.
    fn fmt(&self, f: &mut fmt::Formatter) -> fmt::Result {
        match u8::try_from(self.0) {
            Ok(i @ 0..26) => f.pad((b'A' + i).escape_ascii().to_string().as_str()),
            _ => f.pad(&format!("N{}", self.0)),
        }
    }
}

impl fmt::Debug for NodeId {
    fn fmt(&self, f: &mut fmt::Formatter) -> fmt::Result {
        fmt::Display::fmt(self, f)
    }
}

impl std::str::FromStr for NodeId {
    type Err = String;
    /// Reads the format of `Display`.
    fn from_str(name: &str) -> Result<Self, String> {
        let node = match name.as_bytes() {
            [letter @ b'A'..=b'Z'] => Some(NodeId(u32::from(letter - b'A'))),
            [b'N', ..] => {
                name[1..].parse().ok().map(NodeId).filter(|node| node.to_string() == name)
            }
            _ => None,
        };
        node.ok_or_else(|| format!("no node is named {name:?}: names are A to Z, then N26, N27, …"))
    }
}

/// Names of the first six nodes, as in the lectures.
pub mod names {
    use super::NodeId;
    /// Node 0.
    pub const A: NodeId = NodeId(0);
    /// Node 1.
    pub const B: NodeId = NodeId(1);
    /// Node 2.
    pub const C: NodeId = NodeId(2);
    /// Node 3.
    pub const D: NodeId = NodeId(3);
    /// Node 4.
    pub const E: NodeId = NodeId(4);
    /// Node 5.
    pub const F: NodeId = NodeId(5);
}

/// A point in time or a duration, in nanoseconds.
pub type Time = u64;
/// One microsecond.
pub const MICROS: Time = 1_000;
/// One millisecond.
pub const MILLIS: Time = 1_000_000;
/// One second.
pub const SECONDS: Time = 1_000_000_000;

/// Reading of a node's own clocks. It does not contain the true time.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Reading {
    /// The monotonic clock. Only differences between readings of the same node have a meaning.
    pub monotonic: Time,
    /// Lower bound of the time of day.
    pub earliest: Time,
    /// Upper bound of the time of day.
    pub latest: Time,
}

/// One entry for each node.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct PerNode<T>(pub Vec<T>);

impl<T: Clone> PerNode<T> {
    /// Creates an entry with `value` for each of `n` nodes.
    pub fn new(n: u32, value: T) -> Self {
        PerNode(vec![value; n as usize])
    }
}

impl<T> PerNode<T> {
    /// Iterates over the nodes and their entries.
    pub fn iter(&self) -> impl Iterator<Item = (NodeId, &T)> {
        (0..).map(NodeId).zip(&self.0)
    }
    /// Returns the names of the nodes.
    pub fn nodes(&self) -> impl DoubleEndedIterator<Item = NodeId> + Clone + use<T> {
        NodeId::all(self.0.len() as u32)
    }
}

impl<T> Index<NodeId> for PerNode<T> {
    type Output = T;
    #[track_caller]
    fn index(&self, node: NodeId) -> &T {
        let Some(entry) = self.0.get(node.0 as usize) else { no_entry(node, self.0.len()) };
        entry
    }
}

impl<T> IndexMut<NodeId> for PerNode<T> {
    #[track_caller]
    fn index_mut(&mut self, node: NodeId) -> &mut T {
        let n = self.0.len();
        let Some(entry) = self.0.get_mut(node.0 as usize) else { no_entry(node, n) };
        entry
    }
}

#[cold]
#[track_caller]
fn no_entry(node: NodeId, n: usize) -> ! {
    panic!("there is no entry for node {node}, because this layer was built for n = {n} nodes")
}

/// Formats a time in milliseconds, for explanations.
pub fn ms(time: Time) -> String {
    let micros = time / 1_000;
    match micros % 1_000 {
        0 => format!("{} ms", micros / 1_000),
        rest => {
            let fraction = format!("{rest:03}");
            format!("{}.{} ms", micros / 1_000, fraction.trim_end_matches('0'))
        }
    }
}
