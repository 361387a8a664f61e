//! A node that ignores higher terms can block elections, but only while the timeouts are unlucky.
//! Unlucky timeouts can also block correct nodes, so this check looks for the cause instead.

use crate::{Verdict, Violation};
use contract::facts::Fact;
use contract::node::{PerNode, Time};
use simulator::trace::{Terms, Trace, What};

/// A correct node may ignore a candidate now and then, for example while it trusts a leader.
const MOST_IN_A_ROW: u32 = 4;

#[derive(Clone, Copy, Default)]
struct Node {
    term: u64,
    /// When it entered that term.
    since: Time,
    /// The highest term of a node from which it has received a packet, and the record of the receipt.
    heard: (u64, u64),
    /// The number of its latest elections whose terms it had already heard of.
    outdated: u32,
}

/// Checks that a node does not keep standing for election in terms that it has already heard of.
pub fn no_outdated_elections<V: Terms>(trace: &Trace<V>) -> Verdict {
    let mut nodes = PerNode::new(trace.nodes, Node::default());
    for (index, record) in (0..).zip(&trace.records) {
        let Some(cause) = record.cause else { continue };
        let (cause, mut node) = (&trace.records[cause as usize], nodes[record.node]);
        match &record.what {
            What::Receive { id, .. } => {
                let sender = nodes[id.from];
                if sender.since <= cause.at && sender.term > node.heard.0 {
                    node.heard = (sender.term, index);
                }
            }
            What::Facts { facts } => {
                let term = facts.iter().find_map(Fact::term).unwrap_or(node.term);
                match cause.what {
                    What::Recover => node = Node::default(),
                    _ if term == node.term => continue,
                    What::Timeout { .. } if term <= node.heard.0 => node.outdated += 1,
                    What::Timeout { .. } => node.outdated = 0,
                    _ => {}
                }
                (node.term, node.since) = (term, record.at);
            }
            _ => {}
        }
        if node.outdated > MOST_IN_A_ROW {
            let explanation = format!(
                "node {} stands for election in term {}, although it has heard from a node in term {}, and its last {MOST_IN_A_ROW} elections were outdated too",
                record.node, node.term, node.heard.0
            );
            return Err(Violation { explanation, records: vec![node.heard.1, index] });
        }
        nodes[record.node] = node;
    }
    Ok(())
}
