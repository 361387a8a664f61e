//! Two nodes compete for a third, whose own timer expires in each phase of its answer.
//!
//! Chance hardly ever gets there, because the rival's request has to stay in flight while everything else happens.

use super::lapses::reaction;
use super::round::Round;
use contract::layer::{Effect, NodeId};

/// The greatest number of packets that a node exchanges with another before it asks for a promise.
const MOST_HOPS: usize = 6;

/// Plays a contest among the three nodes of a round.
pub(super) fn play(round: &mut Round) {
    let mut nodes: Vec<NodeId> = round.branch.execution.world.nodes().collect();
    let roles = [(); 3].map(|()| nodes.swap_remove(round.rng.index(nodes.len())));
    round.contest(roles);
}

impl Round<'_> {
    /// Lets a node promise something to the winner, time out and hear from the winner. Follows up if it then accepts the
    /// rival's request after all.
    fn contest(&mut self, [winner, rival, node]: [NodeId; 3]) {
        if !self.rng.one_in(4) {
            self.leave_behind(node, [winner, rival]);
        }
        let Some(withheld) = self.canvass(rival, node) else { return };
        let Some(request) = self.canvass(winner, node) else { return };
        let first = self.sent();
        self.deliver(request);
        let Some(before) = self.branch.execution.world.node(node).cloned() else { return };
        self.pass(first, node, winner);
        let phase = self.rng.below(3);
        if phase != 0 {
            self.wait(node);
        }
        self.pass(first, winner, node);
        if phase != 1 {
            self.wait(node);
        }
        if let Some(lapse) = self.lapse(&before, &[withheld]) {
            self.follow_up(lapse, winner, first);
        }
    }

    /// Lets the first of two nodes take the lead, and handle a request of which a third does not hear. Then all restart.
    fn leave_behind(&mut self, node: NodeId, [leader, other]: [NodeId; 2]) {
        let first = self.wait(leader);
        self.talk(first, &[leader, other, node], u64::MAX);
        if let Some(request) = self.branch.execution.request(leader) {
            let first = self.sent();
            self.happen(leader, request);
            let heard_by = if self.rng.one_in(2) { other } else { leader };
            self.talk(first, &[leader, heard_by], u64::MAX);
        }
        for node in [leader, node, other] {
            self.restart(node);
        }
    }

    /// Lets a node time out and talk with another, up to the packet that would make that one store something. Returns its
    /// index.
    fn canvass(&mut self, from: NodeId, to: NodeId) -> Option<usize> {
        let first = self.wait(from);
        for _ in 0..MOST_HOPS {
            let index = self.in_flight(first, from, to).next()?;
            let execution = &self.branch.execution;
            let (now, packet) = (execution.world.now(), &execution.packets[index]);
            let (_, effects) = reaction(execution.world.node(to)?, packet, now)?;
            if effects.iter().any(|it| matches!(it, Effect::Store(_))) {
                return Some(index);
            }
            let answers = self.sent();
            self.deliver(index);
            self.pass(answers, to, from);
        }
        None
    }

    /// Delivers what one node has sent to another from the packet with this index on.
    fn pass(&mut self, first: usize, from: NodeId, to: NodeId) {
        for index in self.in_flight(first, from, to).collect::<Vec<_>>() {
            self.deliver(index);
        }
    }

    fn in_flight(&self, first: usize, from: NodeId, to: NodeId) -> impl Iterator<Item = usize> {
        (first..self.sent()).filter(move |&index| {
            let id = self.branch.execution.packets[index].id;
            (id.from, id.to, id.copy) == (from, to, 0)
        })
    }
}
