//! Replays runs of the checker in the simulator, and compares the two after every event.
//!
//! A replay shows a result of the checker as a trace of the simulator. It also ensures that both
//! runtimes carry out the effects of a node in the same way, because otherwise replays fail.

use crate::{Action, Envelope, Explorable, Explored, GlobalState, Input, Packets};
use contract::layer::*;
use simulator::event::{EventId, PacketId};
use simulator::pending::{Decided, Pending};
use simulator::trace::{Record, What};
use simulator::{Fault, Network, World};
use std::collections::{BTreeMap, BTreeSet};

/// A run in the checker and the simulator at once.
pub struct Replay<'a, N: Explorable> {
    explored: &'a Explored<N>,
    now: GlobalState<N>,
    world: World<N>,
}

impl<N: Explorable> Explored<N> {
    /// Replays a run that the checker found, such as a counterexample, in the simulator, and
    /// returns the world at its end.
    ///
    /// Fails if the simulator cannot take the same steps as the checker, or reaches another
    /// state.
    pub fn replay(&self, run: &[Action<N>]) -> Result<World<N>, String> {
        let is_start =
            |action: &&Action<N>| matches!(action, Action::Event { input: Input::Start, .. });
        let starts = run.iter().take_while(is_start).count();
        let mut replay = Replay::choosing(self, 0, &run[..starts])?;
        for action in &run[starts..] {
            if replay.take(action)? != *action {
                return Err(format!("the simulator drew other answers than those of {action:?}"));
            }
        }
        Ok(replay.world)
    }
}

impl<'a, N: Explorable> Replay<'a, N> {
    /// Starts a run in which the simulator draws free choices from `seed`.
    pub fn start(explored: &'a Explored<N>, seed: u64) -> Result<Self, String> {
        Replay::choosing(explored, seed, &[])
    }
    /// Like [`Replay::start`], but the nodes start with the answers of these actions.
    fn choosing(
        explored: &'a Explored<N>,
        seed: u64,
        starts: &[Action<N>],
    ) -> Result<Self, String> {
        let mut world = World::new(seed, explored.nodes.clone()).with_network(Network::calm());
        world.clocks_stand_still = explored.ticks.most == 0;
        for (node, &clock) in explored.clocks.iter() {
            world.set_clock(node, clock);
        }
        for action in starts {
            if let Action::Event { node, answers, .. } = action {
                world.script.choices.insert(EventId::Start(*node), answers.clone());
            }
        }
        for _ in world.nodes() {
            // An error means that layers kept each other busy without end, which is compared below.
            let _ = world.step();
        }
        for (node, request) in &explored.requests {
            world.request_at(0, *node, request.clone());
        }
        let starts = explored.beginnings().into_iter();
        let mut starts =
            starts.map(|start| Replay { explored, now: start.situation, world: world.clone() });
        let agreeing = starts.find(|replay| replay.agree().is_ok());
        agreeing.ok_or_else(|| "checker and simulator start the nodes differently".to_string())
    }
    /// Returns the state in the checker.
    pub fn now(&self) -> &GlobalState<N> {
        &self.now
    }
    /// Returns the world of the simulator.
    pub fn world(&self) -> &World<N> {
        &self.world
    }

    /// Takes a step in both. The simulator draws free choices; the returned action contains its
    /// answers.
    pub fn take(&mut self, action: &Action<N>) -> Result<Action<N>, String> {
        let seen = self.records().len();
        self.in_world(action)?;
        let mut action = action.clone();
        if let Action::Event { answers, .. } = &mut action {
            let drawn = self.records()[seen..].iter().filter_map(|record| match record.what {
                What::Choose { choice } => Some(choice),
                _ => None,
            });
            *answers = drawn.collect();
        }
        let mut known = Vec::new();
        self.explored.possible(&self.now, &mut known);
        if !known.contains(&action) {
            return Err(format!("the simulator did {action:?}, which the checker does not know"));
        }
        self.now = self.explored.after(&self.now, &action);
        self.agree().map_err(|what| format!("after {action:?}, checker and simulator {what}"))?;
        Ok(action)
    }

    /// Takes the step in the simulator: a millisecond after the last one, or when it is due there,
    /// if that is later. If time is explored, takes it at the same time as the checker.
    fn in_world(&mut self, action: &Action<N>) -> Result<(), String> {
        let stands_still = self.explored.ticks.most == 0;
        self.world.now += if stands_still { MILLIS } else { 0 };
        let no_answers = Vec::new();
        let (found, crash, answers) = match action {
            Action::Crash(node) => {
                self.world.apply_fault(Fault::Crash(*node), Decided::default());
                return Ok(());
            }
            Action::Tick => {
                self.world.now += self.explored.ticks.each;
                return Ok(());
            }
            Action::Lose(envelope) => (self.packet(envelope), None, &no_answers),
            Action::Event { node, input, crash, answers } => {
                (self.pick(*node, input), *crash, answers)
            }
        };
        let Some((due, pending)) = found else {
            return Err(format!("nothing of the kind is pending in the simulator: {action:?}"));
        };
        if let Some(effects) = crash {
            self.world.script.crashes.insert(pending.id(), effects);
        }
        if !answers.is_empty() {
            self.world.script.choices.insert(pending.id(), answers.clone());
        }
        // An error means that layers keep each other busy without end, which is compared like
        // everything else.
        let _ = self.world.happen(if stands_still { due } else { 0 }, pending);
        Ok(())
    }

    /// Removes and returns the item for this input from the simulator's agenda.
    fn pick(&mut self, node: NodeId, input: &Input<N>) -> Option<(Time, Pending<N>)> {
        match input {
            Input::Start => None,
            Input::Request(wanted) => self
                .world
                .agenda
                .take(|item| matches!(item, Pending::Request { ordinal, .. } if ordinal == wanted)),
            Input::Receive(envelope) => self.packet(envelope),
            Input::Timeout(wanted) => {
                let world = &self.world;
                let alive = world.agenda.iter().find(|(_, item)| {
                    matches!(item, Pending::Timer { node: at, timer, .. } if *at == node && timer == wanted)
                        && world.is_alive(item)
                });
                let id = alive?.1.id();
                self.world.agenda.take(|item| item.id() == id)
            }
            Input::Recover => {
                self.world.fault_at(self.world.now, Fault::Recover(node));
                let recover = |fault: &Fault| *fault == Fault::Recover(node);
                self.world
                    .agenda
                    .take(|item| matches!(item, Pending::Fault { fault, .. } if recover(fault)))
            }
        }
    }

    /// Removes and returns a copy of the packet that is in flight. If all have arrived, a fair-loss
    /// network makes one more.
    fn packet(&mut self, envelope: &Envelope<N::Packet>) -> Option<(Time, Pending<N>)> {
        let Envelope { from, to, packet } = envelope;
        let in_flight = self.world.agenda.take(|item| {
            matches!(item, Pending::Packet { id, packet: other, .. }
                if (id.from, id.to) == (*from, *to) && other == packet)
        });
        if in_flight.is_some() || self.explored.packets == Packets::Reliable {
            return in_flight;
        }
        let (sent, id) =
            (0..).zip(self.records()).find_map(|(sent, record)| match &record.what {
                What::Send { id, packet: other } if id.from == *from && id.to == *to => {
                    (other == packet).then_some((sent, *id))
                }
                _ => None,
            })?;
        let copies = self.records().iter().filter(|record| {
            matches!(record.what, What::Duplicate { id: copy } if PacketId { copy: 0, ..copy } == id)
        });
        let id = PacketId { copy: copies.count() as u32 + 1, ..id };
        let cause = self.world.record(*from, Some(sent), || What::Duplicate { id });
        Some((self.world.now, Pending::Packet { id, from: *from, packet: packet.clone(), cause }))
    }

    fn records(&self) -> &[Record<N>] {
        self.world.trace.as_ref().map_or(&[], |trace| &trace.records)
    }

    /// Checks that both are in the same state; if not, returns the difference.
    fn agree(&self) -> Result<(), String> {
        for (node, host) in self.now.hosts.iter() {
            let alike = host.state.as_ref() == self.world.node(node)
                && host.stable == *self.world.stable(node)
                && host.timers.keys().eq(&self.timers(node));
            if !alike {
                return Err(format!(
                    "differ about node {node}: the checker has {host:?}, the simulator {:?} with {:?} on stable \
                     storage and the timers {:?}",
                    self.world.node(node),
                    self.world.stable(node),
                    self.timers(node)
                ));
            }
        }
        if !self
            .now
            .packets
            .iter()
            .eq(self.packets().iter().map(|(envelope, count)| (envelope, *count)))
        {
            return Err("differ about what is in flight".to_string());
        }
        let seen = self.now.seen.records.iter().map(|r| (r.node, r.what.clone()));
        if !self.records().iter().filter_map(visible).eq(seen) {
            return Err("differ about what the applications saw".to_string());
        }
        let endless = self.now.endless == self.world.endless;
        endless.then_some(()).ok_or_else(|| "differ about an endless event".to_string())
    }

    /// Returns the timers of the node that are set in the simulator.
    fn timers(&self, node: NodeId) -> BTreeSet<N::Timer> {
        let pending = self.world.agenda.iter().filter(|(_, item)| self.world.is_alive(item));
        let timers = pending.filter_map(|(_, item)| match item {
            Pending::Timer { node: at, timer, .. } if *at == node => Some(timer.clone()),
            _ => None,
        });
        timers.collect()
    }

    /// Returns the packets of the simulator that may still arrive, counted as in the checker.
    fn packets(&self) -> BTreeMap<Envelope<N::Packet>, u32> {
        let mut packets = BTreeMap::new();
        let mut add = |id: &PacketId, packet: &N::Packet, more: u32| {
            let envelope = Envelope { from: id.from, to: id.to, packet: packet.clone() };
            *packets.entry(envelope).or_insert(0) += more;
        };
        match self.explored.packets {
            Packets::FairLoss => self.records().iter().for_each(|record| {
                if let What::Send { id, packet } = &record.what {
                    add(id, packet, 1);
                }
            }),
            Packets::Reliable => self.world.agenda.iter().for_each(|(_, item)| {
                if let Pending::Packet { id, packet, .. } = item {
                    add(id, packet, 1);
                }
            }),
        }
        if self.explored.packets == Packets::FairLoss {
            packets.values_mut().for_each(|count| *count = 1);
        }
        packets
    }
}

/// Returns the record as the checker has it, or `None` if the checker does not record it.
fn visible<N: Explorable>(record: &Record<N>) -> Option<(NodeId, What<N>)> {
    match &record.what {
        What::Crash { .. } => Some((record.node, What::CRASH)),
        What::Request { .. } | What::Deliver { .. } | What::Recover => {
            Some((record.node, record.what.clone()))
        }
        _ => None,
    }
}
