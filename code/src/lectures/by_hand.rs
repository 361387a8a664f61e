//! Runs that are controlled step by step: the caller chooses which timer runs out next, which
//! packet arrives next, and which packets are lost.

use contract::facts::Fact;
use contract::node::NodeId;
use simulator::{EventId, Fault, Hand, Move, Node, PacketId, PendingEvent, Trace, World};

/// A run that is controlled step by step.
#[derive(Clone, Debug)]
pub struct ByHand<N: Node>(Hand<N>);

impl<N: Node> ByHand<N> {
    /// Starts the nodes. The requests in `world` are sent when [`ask`](ByHand::ask) is called.
    pub fn new(world: World<N>) -> Self {
        ByHand(Hand::new(world))
    }
    /// Returns the current state of the world.
    pub fn world(&self) -> &World<N> {
        self.0.world()
    }
    /// Returns the trace so far.
    pub fn trace(&self) -> Trace<N> {
        self.0.world().trace()
    }
    /// Returns the observable facts about a node.
    pub fn facts(&self, node: NodeId) -> Vec<Fact> {
        self.0.facts(node)
    }
    /// Sends the request with this number.
    pub fn ask(&mut self, ordinal: u32) -> Result<(), String> {
        self.0.play(Move::Take(EventId::Request(ordinal)))
    }
    /// Lets the timer run out whose name contains `name`.
    pub fn time_out(&mut self, at: NodeId, name: &str) -> Result<(), String> {
        let is_meant = |id: &EventId| match id {
            EventId::Timer { node, timer, .. } => *node == at && timer.contains(name),
            _ => false,
        };
        let pending = self.0.pending().into_iter().find(|event| is_meant(&event.id));
        let event = pending.ok_or_else(|| format!("{at} has set no timer {name}"))?;
        self.0.play(Move::Take(event.id))
    }
    /// Delivers the first packet on this link. Returns false if none is in flight.
    pub fn pass(&mut self, from: NodeId, to: NodeId) -> Result<bool, String> {
        let Some(&id) = self.in_flight(from, to).first() else { return Ok(false) };
        self.receive(id).map(|()| true)
    }
    /// Delivers a packet from `from` to `to`, and then the reply.
    pub fn exchange(&mut self, from: NodeId, to: NodeId) -> Result<(), String> {
        for (from, to) in [(from, to), (to, from)] {
            if !self.pass(from, to)? {
                return Err(format!("nothing is in flight from {from} to {to}"));
            }
        }
        Ok(())
    }
    /// Loses all packets on this link.
    pub fn lose(&mut self, from: NodeId, to: NodeId) -> Result<(), String> {
        let lost = self.in_flight(from, to);
        lost.into_iter().try_for_each(|id| self.drop(id))
    }
    /// Loses all packets in flight.
    pub fn lose_all(&mut self) -> Result<(), String> {
        self.packets().into_iter().try_for_each(|id| self.drop(id))
    }
    fn drop(&mut self, id: PacketId) -> Result<(), String> {
        self.0.play(Move::Drop(EventId::Packet(id)))
    }
    /// Returns all packets in flight.
    pub fn packets(&self) -> Vec<PacketId> {
        let packet = |event: PendingEvent| match event.id {
            EventId::Packet(id) => Some(id),
            _ => None,
        };
        self.0.pending().into_iter().filter_map(packet).collect()
    }
    /// Delivers this packet.
    pub fn receive(&mut self, id: PacketId) -> Result<(), String> {
        self.0.play(Move::Take(EventId::Packet(id)))
    }
    /// Returns the run after the delivery of this packet, or `None` if it changes no node and leads
    /// to no new packet.
    pub fn changed_by(&self, id: PacketId) -> Result<Option<Self>, String> {
        let mut after = self.clone();
        after.receive(id)?;
        let is_changed = self.world().node(id.to) != after.world().node(id.to)
            || after.packets().len() >= self.packets().len();
        Ok(is_changed.then_some(after))
    }
    /// Returns the first packet on this link whose text contains `what`.
    pub fn find(&self, from: NodeId, to: NodeId, what: &str) -> Option<PacketId> {
        let is_meant = |event: PendingEvent| match event.id {
            EventId::Packet(id) if event.what.contains(what) => Some(id),
            _ => None,
        };
        let found = self.0.pending().into_iter().filter_map(is_meant);
        found.filter(|id| (id.from, id.to) == (from, to)).min()
    }
    /// Returns a text that contains everything that affects the rest of the run: the states of the
    /// nodes and the packets in flight.
    pub fn situation(&self) -> String {
        let nodes: Vec<_> = self.world().nodes().map(|node| self.world().node(node)).collect();
        let in_flight = |event: PendingEvent| match event.id {
            EventId::Packet(id) => Some((id.from, id.to, event.what)),
            _ => None,
        };
        let mut packets: Vec<_> = self.0.pending().into_iter().filter_map(in_flight).collect();
        packets.sort_by_key(|packet| (packet.0, packet.1));
        format!("{nodes:?} {packets:?}")
    }
    /// Applies a fault now.
    pub fn apply_fault(&mut self, fault: Fault) -> Result<(), String> {
        self.0.play(Move::Fault(fault))
    }
    /// Returns the packets in flight on this link, in the order in which they were sent.
    pub fn in_flight(&self, from: NodeId, to: NodeId) -> Vec<PacketId> {
        let mut packets = self.packets();
        packets.retain(|id| (id.from, id.to) == (from, to));
        packets.sort_unstable();
        packets
    }
}
