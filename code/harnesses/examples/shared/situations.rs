// Recognises the situations of Raft's scripted runs by the nodes' facts, whatever their messages are called.

use distsys::facts::{COMMIT_LENGTH, FactValue, LEADER, LOG, ROLE, TERM};
use distsys::layer::NodeId;
use distsys::layer::names::{A, B, C};
use distsys::sim::{Text, Trace, What};

const CANDIDATE: &str = "candidate";

#[derive(Clone, Copy, Default)]
struct Node<'a> {
    role: &'a str,
    term: u64,
    log: &'a [String],
    commit_length: u64,
    has_restarted: bool,
    /// The sender of the first packet that it has received.
    first_heard: Option<NodeId>,
}

/// Returns whether a condition holds for some record and the nodes at that moment.
fn ever(trace: &Trace<Text>, holds: fn(&[Node; 5], &What<Text>) -> bool) -> bool {
    let mut nodes = [Node::default(); 5];
    for record in &trace.records {
        let Some(node) = nodes.get_mut(record.node.0 as usize) else { continue };
        match &record.what {
            What::Recover => node.has_restarted = true,
            What::Receive { id, .. } if node.first_heard.is_none() => {
                node.first_heard = Some(id.from)
            }
            What::Facts { facts } => {
                for fact in facts {
                    match (&*fact.name, &fact.value) {
                        (ROLE, FactValue::Text(role)) => node.role = role,
                        (TERM, FactValue::Number(term)) => node.term = *term,
                        (LOG, FactValue::List(log)) => node.log = log,
                        (COMMIT_LENGTH, FactValue::Number(length)) => node.commit_length = *length,
                        _ => {}
                    }
                }
            }
            _ => {}
        }
        if holds(&nodes, &record.what) {
            return true;
        }
    }
    false
}

fn arrives(what: &What<Text>, from: NodeId, to: NodeId) -> bool {
    matches!(what, What::Receive { id, .. } if id.from == from && id.to == to)
}

/// Returns the length of the common beginning of two logs.
fn shared(one: &Node, other: &Node) -> usize {
    let mut length = 0;
    while length < one.log.len().min(other.log.len()) && one.log[length] == other.log[length] {
        length += 1;
    }
    length
}

pub fn two_candidates(trace: &Trace<Text>) -> bool {
    ever(trace, |[a, _, c, ..], _| a.role == CANDIDATE && c.role == CANDIDATE && a.term == c.term)
}

pub fn late_leader(trace: &Trace<Text>) -> bool {
    ever(trace, |[a, _, c, ..], what| {
        arrives(what, A, C) && a.role == LEADER && c.role == CANDIDATE && a.term == c.term
    })
}

pub fn voter_restarts(trace: &Trace<Text>) -> bool {
    ever(trace, |[_, b, c, ..], what| {
        let asks = arrives(what, C, B) && c.role == CANDIDATE && c.term == 1;
        asks && b.has_restarted && b.first_heard == Some(A)
    })
}

pub fn late_vote(trace: &Trace<Text>) -> bool {
    ever(trace, |[a, b, ..], what| {
        let is_first = matches!(what, What::Receive { id, .. } if id.ordinal == 1);
        let is_vote = arrives(what, B, A) && is_first && b.first_heard == Some(A);
        is_vote && a.role == CANDIDATE && a.term == 2
    })
}

pub fn sender_restarts(trace: &Trace<Text>) -> bool {
    ever(trace, |[_, b, ..], what| b.has_restarted && matches!(what, What::Request { .. }))
}

pub fn isolated_follower(trace: &Trace<Text>) -> bool {
    ever(trace, |[a, _, c, ..], what| {
        let is_back = arrives(what, C, A) || arrives(what, A, C);
        is_back && c.term > a.term && c.log.len() < a.log.len()
    })
}

pub fn unshared_entry(trace: &Trace<Text>) -> bool {
    ever(trace, |[a, b, c, ..], _| {
        b.role == LEADER && b.term > a.term && a.log.len() > shared(a, b).max(shared(a, c))
    })
}

pub fn longer_log(trace: &Trace<Text>) -> bool {
    ever(trace, |[a, b, c, ..], _| {
        a.log.len() > c.log.len() && shared(a, b) < b.commit_length as usize
    })
}

pub fn figure_8(trace: &Trace<Text>) -> bool {
    ever(trace, |[a, b, c, d, e], _| {
        let [entry, ..] = a.log else { return false };
        let is_old = !entry.ends_with(&format!("/{}", a.term));
        let copies = 1 + shared(a, b).min(1) + shared(a, c).min(1) + shared(a, d).min(1);
        let has_rival = !e.log.is_empty() && shared(a, e) == 0;
        a.role == LEADER && is_old && copies >= 3 && has_rival
    })
}

pub fn doubled_refusal(trace: &Trace<Text>) -> bool {
    ever(trace, |[a, _, c, ..], what| {
        let is_copy = matches!(what, What::Receive { id, .. } if id.copy > 0);
        is_copy && a.role == LEADER && shared(a, c) < c.log.len()
    })
}
