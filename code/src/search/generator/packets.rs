//! Packets that are late, or that arrive again.

use super::strikes::{Target, Wanted};
use super::{AT_WORK, Generator, Phase, records};
use contract::layer::{MILLIS, NodeId};
use simulator::pending::Pending;
use simulator::trace::Loss;
use simulator::{Node, PacketId, Record, What, World};

/// The number of packets that slow links and the storm hit in one run. Each of them is a decision in its script.
const MOST_HELD: usize = 200;

/// The number of the first copy that the generator makes. The network's own copies have lower ones.
const FIRST_COPY: u32 = 4;

impl<N: Node> Generator<N> {
    fn link(&self, from: NodeId, to: NodeId) -> usize {
        (from.0 * self.nodes + to.0) as usize
    }

    /// Draws the nodes that a request at this node does not reach. It reaches a bare majority, or just too few.
    fn draw_unreached(&mut self, node: NodeId) -> u64 {
        let (mut unreached, count) = (0_u64, (self.nodes - 1) / 2 + u32::from(self.rng.one_in(3)));
        for _ in 0..4 * self.nodes {
            let other = self.any_node();
            if other != node && unreached.count_ones() < count {
                unreached |= 1_u64.rotate_left(other.0);
            }
        }
        unreached
    }

    /// Returns whether the packet that this record sends is hit by the storm, or leaves the reach of the request from which
    /// it stems. Requests with different reaches meet different quorums, however often their packets are sent again.
    fn is_hit(&mut self, id: PacketId, sent: usize, records: &[Record<N>]) -> bool {
        while self.temper.limits_reach && self.unreached.len() <= sent {
            let unreached = match records[self.unreached.len()] {
                Record { what: What::Request { .. }, node, .. } => self.draw_unreached(node),
                Record { cause: Some(cause), .. } => self.unreached[cause as usize],
                _ => 0,
            };
            self.unreached.push(unreached);
        }
        let leaves =
            self.temper.limits_reach && self.unreached[sent].rotate_right(id.to.0) & 1 == 1;
        self.seen.idle_records() < 3 * AT_WORK && (leaves || self.rng.below(10) < self.temper.storm)
    }

    /// Stalls some of the links from a node, or to it.
    pub(super) fn stall(&mut self, Target { node, end, .. }: Target) {
        let is_outgoing = !self.rng.one_in(3);
        for other in NodeId::all(self.nodes) {
            if self.rng.below(4) < if other == node { 1 } else { 3 } {
                let link =
                    if is_outgoing { self.link(node, other) } else { self.link(other, node) };
                self.stalls[link] = end;
            }
        }
    }

    /// Holds up one packet that is on its way from or to a node.
    pub(super) fn delay_packet(&mut self, Target { node, end, .. }: Target, world: &mut World<N>) {
        let is_it: Wanted<N> =
            &|it| matches!(it, Pending::Packet { id, .. } if id.from == node || id.to == node);
        if let Some((due, packet @ Pending::Packet { id, .. })) = world.agenda.take(is_it) {
            self.decide_about(id);
            self.held.enter(end.max(due), packet);
        }
    }

    /// Lets some packets arrive again that a node has received, at once or at the end of the fault.
    pub(super) fn repeat_packets(
        &mut self,
        Target { node, start, end }: Target,
        world: &mut World<N>,
    ) {
        let (at, mut left) = (if self.rng.one_in(2) { start } else { end }, 1 << self.rng.below(4));
        let first = self.rng.index(self.seen.records) >> self.rng.below(3);
        for index in first..self.seen.records {
            if let Record { what: What::Receive { id, ref packet }, cause, .. } =
                records(world)[index]
                && (id.to, id.copy) == (node, 0)
                && left > 0
            {
                let copy = PacketId { copy: FIRST_COPY + self.decided.packets.len() as u32, ..id };
                let packet =
                    Pending::Packet { id: copy, from: id.from, packet: packet.clone(), cause };
                world.record(id.from, cause, || What::Duplicate { id: copy });
                self.held.enter(at, packet);
                self.decide_about(id);
                left -= 1;
            }
        }
    }

    /// Takes the next event away if it is a packet that a slow link or the storm hits, and otherwise notes its arrival.
    pub(super) fn holds_up_next_packet(&mut self, world: &mut World<N>) -> bool {
        let Some((due, &Pending::Packet { id, cause: cause @ Some(sent), .. })) =
            world.agenda.peek()
        else {
            return false;
        };
        // A packet that is overdue has arrived before, while its node was paused.
        if due < world.now {
            return false;
        }
        let is_hit = self.is_hit(id, sent as usize, records(world));
        let of_adversary = self.end_of_hold(sent as usize, world);
        let (sent, link) = (records(world)[sent as usize].at, self.link(id.from, id.to));
        let earliest =
            self.stalls[link].max(sent + self.temper.link_delays[link]).max(of_adversary);
        let original = PacketId { copy: 0, ..id };
        let is_decided = self.decided.packets.contains(&original);
        let may_hold =
            matches!(self.phase, Phase::Striking) && self.decided.packets.len() < MOST_HELD;
        if (due < earliest || is_hit)
            && may_hold
            && !is_decided
            && let Some((_, packet)) = world.agenda.next()
        {
            self.decide_about(id);
            if due < earliest {
                self.held.enter(earliest + self.rng.below(4 * MILLIS), packet);
            } else if self.allowed.loss
                && id.copy == 0
                && self.rng.below(3) < self.temper.storm_losses
            {
                world.record(id.from, cause, || What::Lose { id, why: Loss::Network });
                self.decided.lost.push(id);
            } else {
                let delay = (50 * MILLIS) << self.rng.below(4);
                self.held.enter(due + delay + self.rng.below(delay), packet);
            }
            return true;
        }
        self.decided.arrivals.push((id, due - sent));
        self.decided.has_news |= is_decided;
        false
    }

    fn decide_about(&mut self, id: PacketId) {
        self.decided.packets.push(PacketId { copy: 0, ..id });
        self.decided.has_news = true;
    }
}
