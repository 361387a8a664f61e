//! Manual control of a run: the user chooses pending events one at a time, in any order, and can
//! undo them.

use crate::Node;
use crate::error::RunError;
use crate::event::{EventId, PacketId};
use crate::fault::Fault;
use crate::pending::{Decided, Pending};
use crate::trace::{Loss, What};
use crate::world::World;
use contract::facts::Fact;
use contract::layer::Layer;
use contract::node::{NodeId, Time};
use serde::{Deserialize, Serialize};

/// A move of the user.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum Move {
    /// Process the event that is due next.
    Next,
    /// Process this pending event now.
    Take(EventId),
    /// Lose this packet.
    Drop(EventId),
    /// Duplicate this packet. The copy arrives right after it.
    Duplicate(EventId),
    /// Deliver this packet, or let this timer expire, at the given time instead.
    Delay(EventId, Time),
    /// Apply a fault now.
    Fault(Fault),
}

/// Description of a pending event for the user.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct PendingEvent {
    /// Name of the event.
    pub id: EventId,
    /// Time at which it is due.
    pub due: Time,
    /// The node at which it happens; `None` for a fault.
    pub node: Option<NodeId>,
    /// Content of the event, as text.
    pub what: String,
}

/// A world that the user controls.
///
/// It stores all moves. To undo the last one, it repeats the others from the beginning.
#[derive(Clone, Debug)]
pub struct Hand<N: Node> {
    start: World<N>,
    world: World<N>,
    moves: Vec<Move>,
    most_records: usize,
}

impl<N: Node> Hand<N> {
    /// Takes control of this world. Pending starts of nodes are processed at once, because they
    /// leave no choice.
    pub fn new(mut world: World<N>) -> Self {
        for node in world.nodes() {
            if let Some((due, start)) = world.agenda.take(|item| item.id() == EventId::Start(node))
            {
                // Ignore an endless start here. The first move finds and reports it.
                let _ = world.happen(due, start);
            }
        }
        Hand { start: world.clone(), world, moves: Vec::new(), most_records: usize::MAX }
    }
    /// Limits the number of records in the trace. [`finish`](Hand::finish) fails when the limit is
    /// exceeded.
    pub fn limit(&mut self, records: usize) {
        self.most_records = records;
    }
    /// Returns the current state of the world.
    pub fn world(&self) -> &World<N> {
        &self.world
    }
    /// Returns the world for changes that are no moves, and that [`step_back`](Hand::step_back) forgets.
    pub fn world_mut(&mut self) -> &mut World<N> {
        &mut self.world
    }
    /// Returns all moves so far.
    pub fn moves(&self) -> &[Move] {
        &self.moves
    }
    /// Returns the pending events, in the order in which they are due, without cancelled timers.
    pub fn pending(&self) -> Vec<PendingEvent> {
        let pending = self.world.agenda.iter().filter(|(_, item)| self.world.is_alive(item));
        pending
            .map(|(due, item)| PendingEvent {
                id: item.id(),
                due: due.max(self.world.now()),
                node: item.node(),
                what: item.text(),
            })
            .collect()
    }
    /// Makes a move. If the move is impossible, returns the reason and changes nothing.
    pub fn play(&mut self, action: Move) -> Result<(), String> {
        self.world.play(&action)?;
        self.moves.push(action);
        Ok(())
    }
    /// Plans further requests or faults. They are no moves, and [`step_back`](Hand::step_back) keeps them.
    pub fn plan_further(&mut self, plan: impl Fn(&mut World<N>)) {
        plan(&mut self.start);
        plan(&mut self.world);
    }
    /// Returns a copy that begins here, and whose trace lacks the packets, timers and choices so far.
    pub fn abridged(&self) -> Self {
        let mut world = self.world.clone();
        world.abridge();
        Hand { start: world.clone(), world, moves: Vec::new(), most_records: self.most_records }
    }
    /// Undoes the last move. Returns false if there is none.
    pub fn step_back(&mut self) -> bool {
        if self.moves.pop().is_none() {
            return false;
        }
        self.world = self.start.clone();
        for action in &self.moves {
            // Cannot fail, because the same move succeeded before in the same state.
            let _ = self.world.play(action);
        }
        true
    }
    /// Returns the observable facts about a node.
    pub fn facts(&self, node: NodeId) -> Vec<Fact> {
        self.world.node(node).map_or_default(Layer::facts)
    }
    /// Processes all pending events in order of time, up to the time `until`.
    ///
    /// Fails if that takes more than a million events, or more records than the
    /// [`limit`](Hand::limit).
    pub fn finish(&mut self, until: Time) -> Result<(), String> {
        let before = self.moves.len();
        while self.world.next_alive().is_some_and(|due| due <= until) {
            self.play(Move::Next)?;
            if self.world.trace.as_ref().is_some_and(|t| t.records.len() > self.most_records) {
                return Err(format!("the run has more than {} records", self.most_records));
            }
            if self.moves.len() - before == MOST_MOVES {
                return Err(RunError::TooManyEvents(MOST_MOVES as u64).to_string());
            }
        }
        Ok(())
    }
}

/// Greatest number of events that `finish` processes, because each one is stored as a move.
const MOST_MOVES: usize = 1_000_000;

/// Number of the first manual copy of a packet.
const FIRST_BY_HAND: u32 = 100;

/// A packet in flight that was removed from the agenda.
#[derive(Clone)]
struct InFlight<P> {
    id: PacketId,
    from: NodeId,
    packet: P,
    cause: Option<u64>,
}

impl<P> InFlight<P> {
    fn pending<N: Node<Packet = P>>(self) -> Pending<N> {
        let InFlight { id, from, packet, cause } = self;
        Pending::Packet { id, from, packet, cause }
    }
}

impl<N: Node> World<N> {
    /// Returns whether a pending event still has an effect. Cancelled timers have none.
    #[doc(hidden)]
    pub fn is_alive(&self, pending: &Pending<N>) -> bool {
        match pending {
            Pending::Timer { node, timer, ordinal, .. } => {
                self.hosts[node.0 as usize].is_running(timer, *ordinal)
            }
            _ => true,
        }
    }

    /// Returns the time of the next event that still has an effect.
    #[doc(hidden)]
    pub fn next_alive(&mut self) -> Option<Time> {
        loop {
            let (due, item) = self.agenda.peek()?;
            if self.is_alive(item) {
                return Some(due);
            }
            self.agenda.next();
        }
    }

    fn play(&mut self, action: &Move) -> Result<(), String> {
        let message = |error: RunError| error.to_string();
        match action {
            Move::Next => self.step().map_err(message).and_then(|happened| {
                if happened { Ok(()) } else { Err("nothing is pending".to_string()) }
            }),
            Move::Take(id) => {
                let (due, pending) = self.pick(id)?;
                self.happen(due, pending).map_err(message)
            }
            Move::Drop(id) => {
                let (_, InFlight { id, cause, .. }) = self.pick_packet(id)?;
                self.add_record(id.from, cause, What::Lose { id, why: Loss::Dropped });
                Ok(())
            }
            Move::Duplicate(id) => self.duplicate(id),
            Move::Delay(id @ EventId::Timer { .. }, until) => {
                let (_, timer) = self.pick(id)?;
                self.agenda.enter((*until).max(self.now()), timer);
                Ok(())
            }
            Move::Delay(id, until) => {
                let (_, packet) = self.pick_packet(id)?;
                self.agenda.enter((*until).max(self.now()), packet.pending());
                Ok(())
            }
            Move::Fault(fault) => {
                self.check(fault)?;
                self.apply_fault(fault.clone(), Decided::default());
                Ok(())
            }
        }
    }

    fn duplicate(&mut self, id: &EventId) -> Result<(), String> {
        let (due, original) = self.pick_packet(id)?;
        let InFlight { id, cause, .. } = original;
        // Manual copies get higher numbers than the copies that the network made.
        let copies = self.copies.entry(PacketId { copy: 0, ..id }).or_insert(FIRST_BY_HAND);
        let copy = PacketId { copy: *copies, ..id };
        *copies += 1;
        self.agenda.enter(due, original.clone().pending());
        let cause = self.add_record(id.from, cause, What::Duplicate { id: copy }).or(cause);
        self.agenda.enter(due, InFlight { id: copy, cause, ..original }.pending());
        Ok(())
    }

    /// Removes a pending event from the agenda.
    fn pick(&mut self, id: &EventId) -> Result<(Time, Pending<N>), String> {
        let is_there = self.agenda.iter().any(|(_, item)| item.id() == *id && self.is_alive(item));
        let found = if is_there { self.agenda.take(|item| item.id() == *id) } else { None };
        found.ok_or_else(|| format!("{id} is not pending: it has happened already, or never will"))
    }

    fn pick_packet(&mut self, id: &EventId) -> Result<(Time, InFlight<N::Packet>), String> {
        if !matches!(id, EventId::Packet(_)) {
            return Err(format!(
                "{id} is not a packet: only packets can be lost or doubled, and only packets and timers delayed"
            ));
        }
        match self.pick(id)? {
            (due, Pending::Packet { id, from, packet, cause }) => {
                Ok((due, InFlight { id, from, packet, cause }))
            }
            _ => Err(format!("{id} is not a packet")),
        }
    }

    /// Returns an error if the fault names a node that does not exist.
    pub(crate) fn check(&self, fault: &Fault) -> Result<(), String> {
        let n = self.hosts.len();
        match fault.nodes().into_iter().find(|&node| !self.has(node)) {
            Some(node) => Err(format!("there is no node {node}: this run has {n} nodes")),
            None => Ok(()),
        }
    }
}
