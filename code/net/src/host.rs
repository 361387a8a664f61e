//! One node with its timers, its random choices, and the effects that it asks for.
//!
//! A real node uses the simulator's model of time. Each event happens at one moment, and so do all
//! effects that the node asks for in it, however long they take to carry out. A timer runs out at
//! the moment at which it is due and before any later event, even if the machine was busy. The
//! simulator can therefore repeat a real run exactly.

use crate::journal::Journal;
use crate::wire::Real;
use contract::layer::*;
use contract::service::{Deliver, SendTo};
use simulator::clock::LocalClock;
use simulator::random::{Draws, below};
use simulator::step::{Event, step, store_at_once};
use simulator::{PacketId, What};
use std::collections::VecDeque;
use std::ops::Range;

/// An effect that leaves the node once all earlier changes to stable storage are on disk.
#[derive(Clone, Debug)]
pub enum Out<N: Real> {
    /// A packet to another node, or to the node itself.
    Send(PacketId, N::Packet),
    /// An indication, to the application.
    Tell(Indication<N::Implements>),
}

/// A node that is up.
pub struct Host<N: Real> {
    me: NodeId,
    state: N,
    clock: LocalClock,
    seed: u64,
    draws: Draws,
    timers: Vec<Timer<N::Timer>>,
    /// Moment of the last event.
    last: Time,
    events: u64,
    /// Ordinal of the last packet to each node. Each incarnation starts from a new number, so that
    /// no ordinal is used twice.
    sent: PerNode<u64>,
    effects: VecDeque<Effect<N>>,
    /// Changes to write to stable storage, grouped by the event that asked for them.
    pub stores: Vec<Vec<Change<N>>>,
    /// Effects to carry out after that, in order.
    pub out: VecDeque<Out<N>>,
    journal: Option<Journal<N>>,
}

struct Timer<T> {
    name: T,
    due: Time,
}

/// Error: two layers of a node keep each other busy without end.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Endless;

impl std::fmt::Display for Endless {
    fn fmt(&self, f: &mut std::fmt::Formatter) -> std::fmt::Result {
        f.write_str("two layers of this node keep each other busy without end")
    }
}

/// The settings with which a node starts.
pub struct Start<N> {
    /// Name of the node.
    pub me: NodeId,
    /// Number of nodes.
    pub nodes: u32,
    /// The node in its initial state.
    pub fresh: N,
    /// Its clocks.
    pub clock: LocalClock,
    /// Number of earlier starts.
    pub incarnation: u64,
    /// Seed of all random choices.
    pub seed: u64,
}

impl<N: Real> Host<N> {
    /// Creates a node that has not started. Its first event must be [`Event::Start`] or
    /// [`Event::Recover`].
    pub fn new(start: Start<N>, journal: Option<Journal<N>>) -> Self {
        let Start { me, nodes, fresh, clock, incarnation, seed } = start;
        Host {
            me,
            state: fresh,
            clock,
            seed,
            draws: Draws::new(seed),
            timers: Vec::new(),
            last: 0,
            events: 0,
            sent: PerNode::new(nodes, incarnation << 32),
            effects: VecDeque::new(),
            stores: Vec::new(),
            out: VecDeque::new(),
            journal,
        }
    }

    /// Handles the first event of a process: the start, or after earlier `starts` the recovery.
    pub(crate) fn begin(
        &mut self,
        now: Time,
        starts: u64,
        stable: N::Stable,
    ) -> Result<(), Endless> {
        if starts == 0 { self.start() } else { self.recover(now, stable) }
    }

    /// Returns the state of the node.
    pub fn state(&self) -> &N {
        &self.state
    }

    /// Returns when the next timer runs out.
    pub(crate) fn next_due(&self) -> Option<Time> {
        self.timers.iter().map(|timer| timer.due).min()
    }

    /// Runs all timers that are due by `now`, each at its own moment.
    pub(crate) fn run_timers(&mut self, now: Time) -> Result<(), Endless> {
        while let Some(due) = self.next_due().filter(|due| *due <= now) {
            // Of two timers that are due at the same moment, the one that was set first runs out
            // first.
            let Some(index) = self.timers.iter().position(|timer| timer.due == due) else { break };
            let name = self.timers.remove(index).name;
            self.happen(due, Event::Timeout(name), None)?;
        }
        Ok(())
    }

    /// Handles a request of the application.
    pub fn request(&mut self, now: Time, request: RequestOf<N>) -> Result<(), Endless> {
        self.come(now, Event::Request(request), None)
    }

    /// Handles a packet. Ignores packets to other nodes, and from nodes that do not exist.
    pub fn receive(&mut self, now: Time, id: PacketId, packet: N::Packet) -> Result<(), Endless> {
        if id.to != self.me || id.from.0 as usize >= self.sent.0.len() {
            return Ok(());
        }
        self.come(now, Event::Receive(Deliver { from: id.from, msg: packet }), Some(id))
    }

    /// Starts the node at the beginning of the run.
    pub fn start(&mut self) -> Result<(), Endless> {
        self.happen(0, Event::Start, None)
    }

    /// Starts the node again after a crash.
    pub fn recover(&mut self, now: Time, stable: N::Stable) -> Result<(), Endless> {
        self.come(now, Event::Recover(stable), None)
    }

    /// Handles an event from outside. It gets a moment of its own, after all timers that are due.
    fn come(&mut self, now: Time, event: Event<N>, id: Option<PacketId>) -> Result<(), Endless> {
        let mut at = now.max(self.last + 1);
        while self.next_due().is_some_and(|due| due <= at) {
            self.run_timers(at)?;
            at = at.max(self.last + 1);
        }
        self.happen(at, event, id)
    }

    /// Handles an event. `id` is the name of the packet, if the event is one.
    fn happen(&mut self, at: Time, event: Event<N>, id: Option<PacketId>) -> Result<(), Endless> {
        self.last = at;
        self.events += 1;
        let mut records = self.journal.as_ref().map(|_| vec![record_of(&event, id)]);
        let choices = Choices::drawn(self.seed, 0, self.events);
        let mut env = Env::new(self.me, self.clock.read(at), choices);
        step(&mut self.state, event, &mut env, &mut self.effects);
        store_at_once(&mut env, &mut self.effects);
        if env.endless {
            return Err(Endless);
        }
        if let Some(records) = &mut records {
            records.extend(env.choices.answers().iter().map(|&choice| What::Choose { choice }));
        }
        self.carry_out(at, &mut records);
        if let (Some(journal), Some(records)) = (&mut self.journal, records) {
            journal.note(at, records, &self.state);
        }
        Ok(())
    }

    /// Sets and cancels timers, and collects all other effects in order.
    fn carry_out(&mut self, at: Time, records: &mut Option<Vec<What<N>>>) {
        let mut note = |record: &dyn Fn() -> What<N>| {
            if let Some(records) = records {
                records.push(record());
            }
        };
        while let Some(effect) = self.effects.pop_front() {
            match effect {
                Effect::Store(change) => {
                    let changes = self.changes(change);
                    note(&|| What::Store { changes: changes.clone() });
                    self.stores.push(changes);
                }
                Effect::Request(SendTo { to, msg }) => {
                    self.sent[to] += 1;
                    let id = PacketId { from: self.me, to, ordinal: self.sent[to], copy: 0 };
                    note(&|| What::Send { id, packet: msg.clone() });
                    self.out.push_back(Out::Send(id, msg));
                }
                Effect::Indicate(indication) => {
                    note(&|| What::Deliver { indication: indication.clone() });
                    self.out.push_back(Out::Tell(indication));
                }
                Effect::SetTimer(timer, after) => {
                    let due = at.saturating_add(self.span(after));
                    note(&|| What::SetTimer { timer: timer.clone(), ordinal: 0, due });
                    self.timers.retain(|other| other.name != timer);
                    self.timers.push(Timer { name: timer, due });
                }
                Effect::CancelTimer(timer) => {
                    self.timers.retain(|other| other.name != timer);
                    note(&|| What::CancelTimer { timer: timer.clone() });
                }
            }
        }
    }

    /// Returns this change and those that follow it directly, which are stored together.
    fn changes(&mut self, first: Change<N>) -> Vec<Change<N>> {
        let mut changes = vec![first];
        while matches!(self.effects.front(), Some(Effect::Store(_))) {
            if let Some(Effect::Store(change)) = self.effects.pop_front() {
                changes.push(change);
            }
        }
        changes
    }

    /// Draws the duration of a timer.
    fn span(&mut self, after: Range<Time>) -> Time {
        after.start + below(&mut self.draws, after.end.saturating_sub(after.start))
    }

    /// Writes the recorded events to the journal, if there is one. To be called before anything is
    /// stored.
    pub(crate) fn flush_journal(&mut self) -> std::io::Result<()> {
        self.journal.as_mut().map_or(Ok(()), Journal::flush)
    }
}

/// Returns the trace's record of an event.
fn record_of<N: Real>(event: &Event<N>, id: Option<PacketId>) -> What<N> {
    match (event, id) {
        (Event::Start, _) => What::Start,
        (Event::Request(request), _) => What::Request { ordinal: 0, request: request.clone() },
        (Event::Timeout(timer), _) => What::Timeout { timer: timer.clone(), ordinal: 0 },
        (Event::Receive(Deliver { msg, .. }), Some(id)) => {
            What::Receive { id, packet: msg.clone() }
        }
        (Event::Receive(_) | Event::Recover(_), _) => What::Recover,
    }
}
