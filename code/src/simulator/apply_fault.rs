//! Applies faults to a simulated world.

use crate::Node;
use crate::clock::LocalClock;
use crate::fault::Fault;
use crate::pending::{CrashPoint, Decided};
use crate::step::Event;
use crate::trace::What;
use crate::world::{Link, World};
use contract::facts::Fact;
use contract::node::{NodeId, Time};

impl<N: Node> World<N> {
    /// Applies a fault now. `decided` is for the recovery of a node, which is also an event.
    #[doc(hidden)]
    pub fn apply_fault(&mut self, fault: Fault, decided: Decided) {
        match fault {
            Fault::Crash(node) => self.crash(node, What::CRASH, None),
            Fault::CrashWithin(node, effects) => {
                self.hosts[node.0 as usize].crash_within = Some(CrashPoint::After(effects));
            }
            Fault::CrashTearing(node, place) => {
                self.hosts[node.0 as usize].crash_within = Some(CrashPoint::Tearing(place));
            }
            Fault::Recover(node) => self.recover(node, decided),
            Fault::Pause(node) => {
                let host = &mut self.hosts[node.0 as usize];
                if host.state.is_some() && host.missed.is_none() {
                    host.missed = Some(Vec::new());
                    self.add_record(node, None, What::Pause);
                }
            }
            Fault::Resume(node) => {
                if self.hosts[node.0 as usize].resume(&mut self.agenda) {
                    self.add_record(node, None, What::Resume);
                }
            }
            Fault::Cut(from, to) => self.for_links(&from, &to, |world, from, to| {
                world.link(from, to).cuts += 1;
                if world.link(from, to).cuts == 1 {
                    world.record(from, None, || What::Cut { to });
                }
            }),
            Fault::Heal(from, to) => self.for_links(&from, &to, |world, from, to| {
                let link = world.link(from, to);
                let was_cut = link.cuts > 0;
                link.cuts = link.cuts.saturating_sub(1);
                if was_cut && link.cuts == 0 {
                    world.record(from, None, || What::Heal { to });
                }
            }),
            Fault::AtLeader(node, faults) => self.aim(node, faults),
            Fault::LeaveMajority(order) => self.leave_majority(&order),
            other => self.change(&other),
        }
    }

    /// Changes the speed, the clocks or the honesty of a node from now on.
    fn change(&mut self, fault: &Fault) {
        match *fault {
            Fault::Slow(node, lag) => {
                self.hosts[node.0 as usize].lag = lag;
                self.add_record(node, None, What::Slow { lag });
            }
            Fault::Clock(node, clock) => self.change_clock(node, clock),
            Fault::Step(node, ahead) => {
                let clock = self.hosts[node.0 as usize].clock;
                let offset = clock.offset.saturating_add(ahead);
                self.change_clock(node, LocalClock { offset, ..clock });
            }
            Fault::Betray(node) => {
                self.hosts[node.0 as usize].traitor = true;
                self.add_record(node, None, What::Betray);
            }
            _ => {}
        }
    }

    fn for_links(
        &mut self,
        from: &[NodeId],
        to: &[NodeId],
        mut act: impl FnMut(&mut Self, NodeId, NodeId),
    ) {
        for &from in from {
            for &to in to.iter().filter(|&&to| to != from) {
                act(self, from, to);
            }
        }
    }

    /// Crashes the node, if it is up, and records `how`.
    pub(crate) fn crash(&mut self, node: NodeId, how: What<N>, cause: Option<u64>) {
        let host = &mut self.hosts[node.0 as usize];
        if host.state.is_some() {
            host.crash(&mut self.agenda);
            self.add_record(node, cause, how);
        }
    }

    fn change_clock(&mut self, node: NodeId, clock: LocalClock) {
        self.hosts[node.0 as usize].clock = clock;
        self.add_record(node, None, What::Clock { clock });
    }

    /// Schedules these faults for the current leader instead of `node`.
    fn aim(&mut self, node: NodeId, faults: Vec<(Time, Fault)>) {
        let leader = self.leader();
        if let Some(leader) = leader {
            self.add_record(leader, None, What::Aim);
        }
        let target = leader.unwrap_or(node);
        for (after, fault) in faults {
            self.fault_at(self.now.saturating_add(after), fault.swapped(node, target));
        }
    }

    /// Returns the node that considers itself leader. If there are several, returns the one with
    /// the highest term, and among those the first.
    fn leader(&self) -> Option<NodeId> {
        let (mut leader, mut highest) = (None, None);
        for node in self.nodes() {
            let facts = self.node(node).map_or_default(N::facts);
            let term = facts.iter().find_map(Fact::term);
            if facts.iter().any(Fact::is_leader) && (leader.is_none() || term > highest) {
                (leader, highest) = (Some(node), term);
            }
        }
        leader
    }

    /// Crashes all nodes but a majority. If the leader reports its members, it is a majority of these.
    fn leave_majority(&mut self, order: &[NodeId]) {
        let facts = self.leader().and_then(|leader| self.node(leader)).map(N::facts);
        let names = facts.as_deref().unwrap_or_default().iter().find_map(Fact::member_names);
        let is_member = |node: &NodeId| {
            self.has(*node) && names.is_none_or(|names| names.contains(&node.to_string()))
        };
        let majority = self.nodes().filter(is_member).count() / 2 + 1;
        let mut left = Vec::new();
        for &node in order {
            if left.len() < majority && is_member(&node) && self.node(node).is_some() {
                left.push(node);
            }
        }
        for node in self.nodes().filter(|node| !left.contains(node)) {
            self.crash(node, What::CRASH, None);
            self.hosts[node.0 as usize].absent = true;
        }
    }

    fn recover(&mut self, node: NodeId, decided: Decided) {
        let host = &mut self.hosts[node.0 as usize];
        let armed_while_down = host.state.is_none();
        let within = |armed: &CrashPoint| armed_while_down && armed.tearing().is_none();
        host.crash_within = host.crash_within.filter(within);
        if host.state.is_none() && !host.absent {
            host.state = Some(host.fresh.clone());
            let stable = host.stable.clone();
            let record = self.add_record(node, None, What::Recover);
            self.handle(node, Event::Recover(stable), decided, record);
        }
    }

    pub(crate) fn link(&mut self, from: NodeId, to: NodeId) -> &mut Link {
        let n = self.hosts.len();
        &mut self.links[from.0 as usize * n + to.0 as usize]
    }
}
