//! The crashes and pauses of the nodes in a trace.

use contract::node::NodeId;
use simulator::trace::{Record, Terms, What};

/// The crashes and pauses in the records that have been read so far, by the numbers of their nodes.
#[derive(Debug, Default)]
pub(crate) struct Outages(Vec<OfNode>);

#[derive(Debug, Default)]
struct OfNode {
    crashes: Vec<u64>,
    is_down: bool,
}

impl Outages {
    /// Reads the next record, which has this index.
    pub(crate) fn read<V: Terms>(&mut self, index: u64, record: &Record<V>) {
        let is_down = match record.what {
            What::Crash { .. } | What::Pause => true,
            What::Recover | What::Resume => false,
            _ => return,
        };
        while self.0.len() <= record.node.0 as usize {
            self.0.push(OfNode::default());
        }
        let node = &mut self.0[record.node.0 as usize];
        node.is_down = is_down;
        if let What::Crash { .. } = record.what {
            node.crashes.push(index);
        }
    }

    /// Returns the indices of the node's crashes, in order.
    pub(crate) fn crashes(&self, node: NodeId) -> &[u64] {
        self.0.get(node.0 as usize).map_or(&[], |node| &node.crashes)
    }

    /// Returns whether the node is neither crashed nor paused.
    pub(crate) fn is_up(&self, node: NodeId) -> bool {
        self.0.get(node.0 as usize).is_none_or(|node| !node.is_down)
    }
}
