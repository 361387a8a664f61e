//! An adversary that can prevent a successful election for ever (section 6.1).
//!
//! It does nothing that an asynchronous system rules out: it loses no packets and crashes no nodes.
//! It only chooses the order of events. Every packet is received, and every timer runs out, in the
//! round in which it was sent or set.

use contract::facts::Fact;
use contract::node::NodeId;
use simulator::printed::mentions;
use simulator::{EventId, Hand, Move, Node, Trace, What, World};
use std::collections::BTreeSet;

/// The state at the end of a round.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Round {
    /// The term of each node.
    pub terms: Vec<u64>,
    /// Number of packets received in the round.
    pub received: usize,
    /// Whether there is a leader.
    pub has_leader: bool,
    /// Whether packets are still in flight.
    pub under_way: bool,
}

impl Round {
    /// Returns whether the round ended like the one before: there is no leader, no packet is in
    /// flight, and all nodes are in the same term. The next round can then proceed in the same way.
    pub fn is_as_before(&self) -> bool {
        let one_term = self.terms.windows(2).all(|pair| pair[0] == pair[1]);
        one_term && !self.has_leader && !self.under_way
    }
}

// ANCHOR: adversary
/// Makes this number of consecutive elections fail.
pub fn keep_electing<N: Node>(
    world: World<N>,
    rounds: u32,
) -> Result<(Trace<N>, Vec<Round>), String> {
    let (mut hand, mut all) = (Hand::new(world), Vec::new());
    for _ in 0..rounds {
        // All nodes become candidates before any request for votes arrives.
        for node in hand.world().nodes() {
            take(&mut hand, |id| is_timer(id, node, true))?;
        }
        // Then all other timers run out, and all packets are received, including the responses.
        for node in hand.world().nodes() {
            take(&mut hand, |id| is_timer(id, node, false))?;
        }
        let mut received = 0;
        while take(&mut hand, |id| matches!(id, EventId::Packet(_)))? {
            received += 1;
        }
        all.push(ended(&hand, received));
    }
    Ok((hand.world().trace(), all))
}
// ANCHOR_END: adversary

fn is_timer(id: &EventId, node: NodeId, of_elections: bool) -> bool {
    let EventId::Timer { node: of, timer, .. } = id else { return false };
    *of == node && mentions(timer, "Election") == of_elections
}

/// Processes the first pending event of this kind. Returns false if there is none.
fn take<N: Node>(hand: &mut Hand<N>, is_meant: impl Fn(&EventId) -> bool) -> Result<bool, String> {
    match hand.pending().into_iter().find(|event| is_meant(&event.id)) {
        Some(event) => hand.play(Move::Take(event.id)).map(|()| true),
        None => Ok(false),
    }
}

fn ended<N: Node>(hand: &Hand<N>, received: usize) -> Round {
    let term = |node| hand.facts(node).iter().find_map(Fact::term).unwrap_or(0);
    let leads = |node| hand.facts(node).iter().any(Fact::is_leader);
    let mut nodes = hand.world().nodes();
    Round {
        terms: nodes.clone().map(term).collect(),
        received,
        has_leader: nodes.any(leads),
        under_way: hand.pending().iter().any(|event| matches!(event.id, EventId::Packet(_))),
    }
}

/// Returns whether this run is possible in an asynchronous system without faults, and has been fair
/// so far: each packet was received exactly once, no node crashed or paused, and no packet was
/// lost, forged or duplicated.
pub fn is_fair<N: Node>(trace: &Trace<N>) -> bool {
    let mut under_way = BTreeSet::new();
    let no_fault = trace.records.iter().all(|record| match record.what {
        What::Send { id, .. } => under_way.insert(id),
        What::Receive { id, .. } => under_way.remove(&id),
        What::Start
        | What::Request { .. }
        | What::Timeout { .. }
        | What::Choose { .. }
        | What::Facts { .. } => true,
        _ => record.is_effect(),
    });
    no_fault && under_way.is_empty()
}
