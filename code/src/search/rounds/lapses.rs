//! Compares a node that has recovered or has long been alone with the node that it was, and follows up on a difference.
//!
//! If a node acts on an old packet that it would have refused before, it may have forgotten a promise. The
//! harm shows only if both sides then finish their work: the sender of that packet, and the node that has the promise.

use super::execution::Packet;
use super::promises::Promise;
use super::round::Round;
use contract::layer::{Choices, Effect, Env, NodeId, Time};
use contract::service::Deliver;
use simulator::PacketId;
use simulator::clock::LocalClock;
use simulator::erased::Erased;
use simulator::step::{Event, step};
use std::collections::VecDeque;
use std::panic::{AssertUnwindSafe, catch_unwind};

impl Round<'_> {
    /// Returns the last of these packets that changes its receiver now, but would not have changed it as it was `before`.
    pub(super) fn lapse(&self, before: &Erased, packets: &[usize]) -> Option<usize> {
        let execution = &self.branch.execution;
        let now = execution.world.now();
        packets.iter().copied().rfind(|&index| {
            let packet = &execution.packets[index];
            let recovered = execution.world.node(packet.id.to);
            !changes(before, packet, now) && recovered.is_some_and(|it| changes(it, packet, now))
        })
    }

    /// Leaves the node of a promise alone until its timers make it store something, as a leader does when it steps down.
    /// Follows up if it then accepts a packet that it would have refused.
    pub(super) fn leave_alone(&mut self, Promise { node, sent, .. }: Promise) {
        let world = &self.branch.execution.world;
        let (Some(before), stored) = (world.node(node).cloned(), world.stable(node).clone()) else {
            return;
        };
        let (mut old, now) = (self.old_packets(node, false), world.now());
        old.retain(|&index| !changes(&before, &self.branch.execution.packets[index], now));
        if old.is_empty() {
            return;
        }
        for _ in 0..MOST_TIMEOUTS {
            if *self.branch.execution.world.stable(node) != stored || !self.time_out(node) {
                break;
            }
        }
        let Some(lapse) = self.lapse(&before, &old) else { return };
        let packets = &self.branch.execution.packets;
        let mut told = packets[sent.clone()].iter().map(|packet| packet.id.to);
        if let Some(witness) = told.find(|to| ![node, packets[lapse].id.from].contains(to)) {
            self.follow_up(lapse, witness, sent.start);
        }
    }

    /// Lets the sender of this packet go on, and then the witness. Their groups have only its receiver in common. Each
    /// also gets what it has missed before the packet with the index `end`.
    pub(super) fn follow_up(&mut self, lapse: usize, witness: NodeId, end: usize) {
        let execution = &self.branch.execution;
        let PacketId { from: rival, to: node, .. } = execution.packets[lapse].id;
        let mut others: Vec<_> =
            execution.world.nodes().filter(|it| ![rival, node, witness].contains(it)).collect();
        // Each node takes the side that it has heard more from.
        let heard = |from, to| {
            execution
                .packets
                .iter()
                .filter(|it| (it.id.from, it.id.to) == (from, to) && it.id.copy > 0)
                .count() as i64
        };
        others.sort_by_key(|&it| heard(witness, it) - heard(rival, it));
        let (with_rival, with_witness) = others.split_at(others.len() / 2);
        let mut first = self.sent();
        self.deliver(lapse);
        for group in
            [[&[rival, node], with_rival].concat(), [&[witness, node], with_witness].concat()]
        {
            for index in end.saturating_sub(MOST_MISSED)..end {
                let id = self.branch.execution.packets[index].id;
                if id.copy == 0 && group.contains(&id.from) && group.contains(&id.to) {
                    self.deliver(index);
                }
            }
            self.talk(first, &group, u64::MAX);
            first = self.sent();
        }
    }
}

/// The number of timeouts after which the search stops waiting for a store.
const MOST_TIMEOUTS: usize = 60;

/// The number of recent packets among which each side gets those that it has missed.
const MOST_MISSED: usize = 30;

/// Returns whether a packet would change a node.
fn changes(node: &Erased, packet: &Packet, now: Time) -> bool {
    reaction(node, packet, now).is_some_and(|(after, _)| after != *node)
}

/// Returns the state and the effects that a packet would give a node, unless that would panic.
pub(super) fn reaction(
    node: &Erased,
    Packet { id, content, .. }: &Packet,
    now: Time,
) -> Option<(Erased, VecDeque<Effect<Erased>>)> {
    let event = Event::Receive(Deliver { from: id.from, msg: content.clone() });
    let mut env = Env::new(id.to, LocalClock::default().read(now), Choices::default());
    let (mut copy, mut effects) = (node.clone(), VecDeque::new());
    let result = catch_unwind(AssertUnwindSafe(|| step(&mut copy, event, &mut env, &mut effects)));
    result.is_ok().then_some((copy, effects))
}
