//! Happens-before, by brute force (notes, section 3.3).

use crate::node::NodeId;

// ANCHOR: event
/// A step at one node. An execution is a list of events, in which the events of each
/// node are in the order in which they happened.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Event {
    /// The node at which the event happened.
    pub node: NodeId,
    /// If a message was received: the index of the event in which it was sent.
    pub received: Option<usize>,
}
// ANCHOR_END: event

/// A relation between the events of an execution: for each two of them, whether it holds.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Relation(Vec<Vec<bool>>);

impl Relation {
    /// The relation that holds where `holds` says so, between `n` events.
    pub fn new(n: usize, holds: impl Fn(usize, usize) -> bool) -> Self {
        Relation((0..n).map(|a| (0..n).map(|b| holds(a, b)).collect()).collect())
    }
    /// Whether it holds from `a` to `b`.
    pub fn holds(&self, a: usize, b: usize) -> bool {
        self.0[a][b]
    }
    /// Between how many events it is.
    pub fn size(&self) -> usize {
        self.0.len()
    }
    /// All pairs between which it holds.
    pub fn pairs(&self) -> Vec<(usize, usize)> {
        let all = (0..self.size()).flat_map(|a| (0..self.size()).map(move |b| (a, b)));
        all.filter(|&(a, b)| self.holds(a, b)).collect()
    }

    /// Whether it never holds from an event to itself.
    pub fn is_irreflexive(&self) -> bool {
        (0..self.size()).all(|a| !self.holds(a, a))
    }
    /// Whether it never holds both ways.
    pub fn is_asymmetric(&self) -> bool {
        self.pairs().into_iter().all(|(a, b)| !self.holds(b, a))
    }
    /// Whether it holds from `a` to `c` wherever it holds from `a` to `b` and from `b` to `c`.
    pub fn is_transitive(&self) -> bool {
        self.missing_step().is_none()
    }
    /// Whether it holds one way or the other between any two different events.
    pub fn is_total(&self) -> bool {
        let n = self.size();
        (0..n).all(|a| (0..a).all(|b| self.holds(a, b) || self.holds(b, a)))
    }
    /// Whether it holds wherever `other` does.
    pub fn contains(&self, other: &Relation) -> bool {
        other.pairs().into_iter().all(|(a, b)| self.holds(a, b))
    }

    /// The first `a`, `b`, `c` such that it holds from `a` to `b` and from `b` to `c`, but not
    /// from `a` to `c`.
    pub fn missing_step(&self) -> Option<(usize, usize, usize)> {
        let steps = self.pairs().into_iter();
        let mut chains = steps.flat_map(|(a, b)| (0..self.size()).map(move |c| (a, b, c)));
        chains.find(|&(a, b, c)| self.holds(b, c) && !self.holds(a, c))
    }

    // ANCHOR: concurrent
    /// The pairs of different events between which the relation holds in neither direction.
    pub fn concurrent(&self) -> Relation {
        Relation::new(self.size(), |a, b| a != b && !self.holds(a, b) && !self.holds(b, a))
    }
    // ANCHOR_END: concurrent
}

// ANCHOR: happens_before
/// Computes the happens-before relation of these events.
pub fn happens_before(events: &[Event]) -> Relation {
    let mut before = directly_before(events);
    // Rule 3: if a -> c and c -> b, then a -> b.
    // It is enough to try each c once, in any order (Warshall).
    for c in 0..events.len() {
        for a in 0..events.len() {
            if before.holds(a, c) {
                for b in 0..events.len() {
                    before.0[a][b] |= before.holds(c, b);
                }
            }
        }
    }
    before
}

/// Rules 1 and 2 only.
pub fn directly_before(events: &[Event]) -> Relation {
    Relation::new(events.len(), |a, b| {
        // Rule 1: a is earlier at the same node.
        let earlier = events[a].node == events[b].node && a < b;
        // Rule 2: b receives the message that a sends.
        let message = events[b].received == Some(a);
        earlier || message
    })
}
// ANCHOR_END: happens_before

/// Returns an order in which the events can happen one after another; `None` if there is none,
/// because a message would have to arrive before it is sent.
///
/// In each step, it takes an event that is possible: the next event of a node, unless that receives
/// a message that has not been sent yet.
pub fn in_time(events: &[Event]) -> Option<Vec<usize>> {
    let mut order = Vec::new();
    while order.len() < events.len() {
        let can_happen = |&next: &usize| {
            let Event { node, received } = events[next];
            let earlier = (0..next).all(|e| events[e].node != node || order.contains(&e));
            !order.contains(&next) && earlier && received.is_none_or(|send| order.contains(&send))
        };
        let next = (0..events.len()).find(can_happen)?;
        order.push(next);
    }
    Some(order)
}
