//! The faults that the generator begins between two events.

use super::{AT_WORK, Generator, HOUR, records};
use contract::layer::{MILLIS, NodeId, SECONDS, Time, Timing};
use simulator::pending::Pending;
use simulator::{Fault, Node, World};

/// A kind of fault.
#[derive(Clone, Copy)]
pub(super) enum Strike {
    /// Some nodes crash between two events, or in a write.
    Crash,
    /// Some links lose all packets.
    Cut,
    /// Some links hold up all packets.
    Stall,
    Pause,
    LateTimer,
    LatePacket,
    /// Packets that have arrived before arrive again.
    OldPackets,
    ClockStep,
}

/// The node and the time of a fault.
#[derive(Clone, Copy)]
pub(super) struct Target {
    pub(super) node: NodeId,
    pub(super) start: Time,
    pub(super) end: Time,
}

impl<N: Node> Generator<N> {
    /// Decides whether faults begin or end after the event that has just happened.
    pub(super) fn perhaps_strike(&mut self, world: &mut World<N>) {
        let is_at_work = self.seen.idle_records() < AT_WORK;
        if is_at_work && self.temper.long_spans == 0 && self.rng.one_in(12) {
            self.release_early(world);
        }
        let mut rarity = self.temper.rarity * if is_at_work { 1 } else { 12 };
        let has_begun = self.requests_left <= self.temper.first_strike;
        while has_begun && self.temper.strikes > 0 && self.rng.one_in(rarity) {
            self.temper.strikes -= 1;
            let kind = self.rng.index(self.temper.kinds.len());
            self.strike(kind, world);
            rarity = 4;
        }
    }

    /// Begins a fault of the run's kind with this index.
    pub(super) fn strike(&mut self, kind: usize, world: &mut World<N>) {
        let Some(&kind) = self.temper.kinds.get(kind) else { return };
        let target = self.target(world);
        // Each further request would add its retransmissions, and so shorten the outage that the run can afford.
        if target.end - target.start > 30 * SECONDS && self.rng.one_in(2) {
            self.temper.last_requests = self.requests_left;
        }
        match kind {
            Strike::Crash => {
                let end = target.start + self.downtime();
                self.crash_until(Target { end, ..target }, world);
            }
            Strike::Cut => self.cut(target, world),
            Strike::Stall => self.stall(target),
            Strike::Pause => self.pause(target, world),
            Strike::LateTimer => self.delay_timer(target, world),
            Strike::LatePacket => self.delay_packet(target, world),
            Strike::OldPackets => self.repeat_packets(target, world),
            Strike::ClockStep => {
                let jump = (HOUR >> self.rng.below(18)) as i64;
                let jump = if self.rng.one_in(2) { jump } else { -jump };
                self.inject(target.start, Fault::Step(target.node, jump), world);
            }
        }
    }

    /// A request shows what a restart has made the nodes forget, and old packets do most harm just after a new request.
    pub(super) fn strike_around_request(&mut self, node: NodeId, at: Time, world: &mut World<N>) {
        if at > world.now + 3 && self.rng.below(4) < self.temper.restarts {
            self.crash_until(Target { node, start: at - 3, end: at - 2 }, world);
        }
        if self.temper.has_echoes && !self.rng.one_in(3) {
            let node = if self.rng.one_in(2) { node } else { self.any_node() };
            let end = at + (MILLIS << self.rng.below(6));
            self.repeat_packets(Target { node, start: at + 1, end }, world);
        }
    }

    /// Chooses the node that has just acted, the one that is about to, or any.
    fn target(&mut self, world: &mut World<N>) -> Target {
        self.release_what_is_due(world);
        let (mut node, mut start) = (self.any_node(), world.now + 1);
        match (self.rng.below(5), records(world).last(), world.agenda.peek()) {
            (0, Some(last), _) => node = last.node,
            (1..=3, _, Some((due, next))) => {
                (node, start) = (
                    next.node().unwrap_or(node),
                    start.max(due.saturating_sub(1).min(start + HOUR)),
                );
            }
            _ => {}
        }
        Target { node, start, end: start + self.span() }
    }

    pub(super) fn any_node(&mut self) -> NodeId {
        NodeId(self.rng.below(self.nodes.into()) as u32)
    }

    /// Splits the nodes into a group and the rest. The group has `node`, and `share` in four of the others.
    pub(super) fn split(&mut self, node: NodeId, share: u64) -> (Vec<NodeId>, Vec<NodeId>) {
        let (mut group, mut rest) = (vec![node], Vec::new());
        for other in NodeId::all(self.nodes) {
            if other != node {
                if self.rng.below(4) < share { &mut group } else { &mut rest }.push(other);
            }
        }
        (group, rest)
    }

    pub(super) fn cut(&mut self, Target { node, start, end }: Target, world: &mut World<N>) {
        let is_lasting = self.allowed.lasting_cuts && self.rng.one_in(2) && self.loses(node);
        let share = if is_lasting { 0 } else { self.rng.below(2) };
        let (group, mut rest) = self.split(node, share);
        if rest.len() > 1 && self.rng.one_in(3) {
            rest.swap_remove(self.rng.index(rest.len()));
        }
        // A node that is cut off for ever is as good as crashed, and no guarantee obliges it. It runs until the faults
        // are over, and is then stopped, so that the properties need no second rule for it.
        if is_lasting {
            self.closing.push(Fault::Crash(node));
        }
        let ways = self.rng.below(4);
        for &(from, to, is_cut) in &[(&group, &rest, ways != 0), (&rest, &group, ways != 1)] {
            if is_cut && !rest.is_empty() {
                self.inject(start, Fault::Cut(from.clone(), to.clone()), world);
                let heal = Fault::Heal(from.clone(), to.clone());
                if is_lasting { self.closing.push(heal) } else { self.hold_fault(end, heal) }
            }
        }
    }

    fn pause(&mut self, Target { node, start, end }: Target, world: &mut World<N>) {
        if self.allowed.pauses {
            // Two pauses in a row would exceed the bound of a synchronous system.
            self.allowed.pauses = !matches!(self.allowed.timing, Timing::Synchronous);
            self.inject(start, Fault::Pause(node), world);
            self.hold_fault(world.synchrony.latest(start, end), Fault::Resume(node));
        }
    }

    /// Makes the timer late that was set last.
    fn delay_timer(&mut self, Target { start, end, .. }: Target, world: &mut World<N>) {
        let last = self.seen.last_timer.take();
        let is_it: Wanted<N> = &|it| matches!(it, Pending::Timer { cause, .. } if *cause == last);
        let Some((due, timer @ Pending::Timer { node, .. })) = world.agenda.take(is_it) else {
            return;
        };
        if due > start + HOUR {
            return world.agenda.enter(due, timer);
        }
        // Only a node that has been slow may have late timers.
        self.inject(start, Fault::Slow(node, 1), world);
        self.inject(start, Fault::Slow(node, 0), world);
        self.decided.times.push((timer.id(), HOUR));
        self.held.enter(due + (end - start), timer);
    }

    /// Hands the node that has just acted a packet or a timer that is held up. A drawn time would rarely meet that moment.
    fn release_early(&mut self, world: &mut World<N>) {
        let Some(last) = records(world).last() else { return };
        let is_it: Wanted<N> = &|it| it.node() == Some(last.node);
        if let Some((_, pending)) = self.held.take(is_it) {
            self.release(0, pending, world);
        }
    }

    pub(super) fn hold_fault(&mut self, at: Time, fault: Fault) {
        self.held.enter(at, Pending::Fault { ordinal: 0, fault: Box::new(fault) });
    }
}

/// A condition on pending events. With one type for all, the agenda's search is compiled once.
pub(super) type Wanted<'a, N> = &'a dyn Fn(&Pending<N>) -> bool;
