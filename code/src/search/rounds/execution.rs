//! An execution in which nothing happens by itself: packets, timers and requests wait until the search picks them.

use crate::fingerprint::{content, mix, shape};
use contract::facts::{Fact, FactValue, LOG};
use contract::node::{MILLIS, NodeId, Time};
use simulator::erased::{AnyValue, Erased};
use simulator::pending::Pending;
use simulator::{Fault, PacketId, Record, What, World};
use std::collections::VecDeque;
use std::panic::{AssertUnwindSafe, catch_unwind};

/// The time between two events, and the lag that marks a node as slow.
pub(super) const STEP: Time = MILLIS;

/// An event, with the earliest time at which it may happen.
pub(super) type Due = (Time, Pending<Erased>);

/// A packet that was sent. The `copy` of its name counts its arrivals.
#[derive(Clone)]
pub(super) struct Packet {
    pub(super) id: PacketId,
    pub(super) content: AnyValue,
    cause: Option<u64>,
}

/// What a node is waiting for.
#[derive(Clone, Default)]
pub(super) struct Inbox {
    timers: Vec<Due>,
    /// The rest of its workload, in order.
    pub(super) requests: VecDeque<Due>,
}

/// What an event has done at its node.
#[derive(Clone, Copy, Default)]
pub(super) struct Outcome {
    /// Whether the node's state has changed.
    pub(super) is_change: bool,
    /// Whether it has sent, stored or indicated something.
    pub(super) is_visible: bool,
    pub(super) has_stored: bool,
    /// Whether it has set a timer.
    pub(super) has_timer: bool,
    pub(super) is_recovery: bool,
    /// A fingerprint of the shapes of the event and of these effects.
    pub(super) kind: u64,
    /// The length of the log in its facts, if it has reported one.
    pub(super) log_length: Option<usize>,
}

#[derive(Clone)]
pub(super) struct Execution {
    pub(super) world: World<Erased>,
    pub(super) packets: Vec<Packet>,
    pub(super) inboxes: Vec<Inbox>,
    /// The events so far, with their times.
    pub(super) log: Vec<Due>,
    /// A fingerprint of the requests, indications, facts and crashes so far, without their times.
    pub(super) behaviour: u64,
    /// The fingerprint of each node's state, if it is known.
    states: Vec<Option<u64>>,
    faults: u32,
    /// Whether a node has panicked, or its layers loop. No event happens after that.
    pub(super) has_failed: bool,
}

impl Execution {
    /// Takes over a world whose nodes have just started, and in which no fault is planned.
    pub(super) fn new(world: World<Erased>) -> Self {
        let inboxes = vec![Inbox::default(); world.nodes().count()];
        let mut execution = Execution {
            world,
            packets: Vec::new(),
            log: Vec::new(),
            behaviour: 0,
            states: vec![None; inboxes.len()],
            inboxes,
            faults: 0,
            has_failed: false,
        };
        execution.hold_agenda();
        execution
    }

    pub(super) fn records(&self) -> &[Record<Erased>] {
        self.world.trace.as_ref().map_or(&[], |trace| &trace.records)
    }

    /// Returns whether each packet from this index on has been sent on its link before.
    pub(super) fn are_repetitions(&self, first: usize) -> bool {
        let (old, new) = self.packets.split_at(first);
        let is_same = |a: &Packet, b: &Packet| {
            (a.id.from, a.id.to, &a.content) == (b.id.from, b.id.to, &b.content)
        };
        new.iter().all(|new| old.iter().rev().any(|old| is_same(old, new)))
    }

    /// Takes the next request of a node.
    pub(super) fn request(&mut self, node: NodeId) -> Option<Due> {
        self.inboxes[node.0 as usize].requests.pop_front()
    }

    /// Takes the timer of a node that is due first. Timers may be late, but never early, and never overtake each other.
    pub(super) fn timeout(&mut self, node: NodeId) -> Option<Due> {
        let timers = &mut self.inboxes[node.0 as usize].timers;
        timers.retain(|(_, timer)| self.world.is_alive(timer));
        let first = (0..timers.len()).min_by_key(|&index| timers[index].0)?;
        Some(timers.remove(first))
    }

    /// Takes the next copy of a packet.
    pub(super) fn arrival(&mut self, index: usize) -> Due {
        let Packet { id, content, cause } = self.packets[index].clone();
        self.packets[index].id.copy += 1;
        (0, Pending::Packet { id, from: id.from, packet: content, cause })
    }

    pub(super) fn fault(&mut self, fault: Fault) -> Due {
        self.faults += 1;
        (0, Pending::Fault { ordinal: self.faults - 1, fault: Box::new(fault) })
    }

    /// Lets an event happen at a time of its own, so that a replay has the same order. `before` sees it in the log first.
    pub(super) fn play(
        &mut self,
        (earliest, event): Due,
        before: &mut dyn FnMut(&Self),
    ) -> Outcome {
        if self.has_failed {
            return Outcome::default();
        }
        let at = earliest.max(self.world.now() + STEP);
        self.log.push((at, event.clone()));
        before(self);
        let node = event.node();
        let (old, first) = (node.map(|node| self.state_of(node)), self.records().len());
        let played = catch_unwind(AssertUnwindSafe(|| self.world.happen(at, event)));
        if !matches!(played, Ok(Ok(()))) {
            self.has_failed = true;
            return Outcome::default();
        }
        self.hold_agenda();
        self.behaviour = self.records()[first..].iter().fold(self.behaviour, with_behaviour);
        match node {
            Some(node) => self.states[node.0 as usize] = None,
            None => self.states.fill(None),
        }
        let is_change = node.map(|node| self.state_of(node)) != old;
        Outcome { is_change, ..outcome(&self.records()[first..]) }
    }

    /// Returns the fingerprint of a node's state.
    fn state_of(&mut self, node: NodeId) -> u64 {
        *self.states[node.0 as usize].get_or_insert_with(|| content(&self.world.node(node)))
    }

    /// Takes all that the simulator has scheduled out of its hands.
    fn hold_agenda(&mut self) {
        while let Some((due, event)) = self.world.agenda.next() {
            match event {
                Pending::Packet { id, packet, cause, .. } => {
                    self.packets.push(Packet { id, content: packet, cause });
                }
                Pending::Timer { node, .. } => {
                    self.inboxes[node.0 as usize].timers.push((due, event));
                }
                Pending::Request { node, .. } => {
                    self.inboxes[node.0 as usize].requests.push_back((due, event));
                }
                Pending::Start(_) | Pending::Fault { .. } => {}
            }
        }
    }
}

fn with_behaviour(earlier: u64, record: &Record<Erased>) -> u64 {
    let what = match &record.what {
        What::Request { request: value, .. } | What::Deliver { indication: value } => {
            content(value)
        }
        What::Facts { facts } => content(facts),
        What::Crash { .. } => 0,
        _ => return earlier,
    };
    mix(mix(earlier, record.node.0.into()), what)
}

fn outcome(records: &[Record<Erased>]) -> Outcome {
    let (mut outcome, mut last) = (Outcome::default(), 0);
    for Record { what, .. } in records {
        outcome.has_timer |= matches!(what, What::SetTimer { .. });
        if let What::Facts { facts } = what
            && let Some(Fact { value: FactValue::List(log), .. }) =
                facts.iter().find(|it| it.name == LOG)
        {
            outcome.log_length = Some(log.len());
        }
        let kind = match what {
            What::Request { request: value, .. }
            | What::Receive { packet: value, .. }
            | What::Timeout { timer: value, .. } => mix(1, shape(value)),
            What::Send { packet, .. } => mix(2, shape(packet)),
            What::Deliver { indication } => mix(3, shape(indication)),
            What::Store { .. } => 4,
            What::Recover => 5,
            _ => continue,
        };
        outcome.is_visible |=
            matches!(what, What::Send { .. } | What::Deliver { .. } | What::Store { .. });
        outcome.has_stored |= matches!(what, What::Store { .. });
        outcome.is_recovery |= matches!(what, What::Recover);
        // A packet for several nodes counts once.
        if std::mem::replace(&mut last, kind) != kind {
            outcome.kind = mix(outcome.kind, kind);
        }
    }
    outcome
}
