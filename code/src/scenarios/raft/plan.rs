//! Scripts for runs of Raft, with times in milliseconds.

use crate::{Run, Scenario};
use contract::layer::{MILLIS, NodeId, Time};
use simulator::{EventId, Fate, Fault, PacketId, Script, Synchrony};
use std::ops::RangeInclusive;

/// Script in milliseconds.
#[derive(Default)]
pub(super) struct Plan {
    pub(super) faults: Vec<(Time, Fault)>,
    pub(super) script: Script,
}

impl Plan {
    /// Keeps the node down between these two times.
    pub(super) fn down(mut self, node: NodeId, from: Time, until: Time) -> Self {
        self.faults.push((from, Fault::Crash(node)));
        self.faults.push((until, Fault::Recover(node)));
        self
    }
    pub(super) fn crash(mut self, node: NodeId, at: Time) -> Self {
        self.faults.push((at, Fault::Crash(node)));
        self
    }
    /// Loses all packets from any of the first nodes to any of the second that are sent in this
    /// time.
    pub(super) fn cut(
        mut self,
        from: &[NodeId],
        to: &[NodeId],
        (start, end): (Time, Time),
    ) -> Self {
        self.faults.push((start, Fault::Cut(from.to_vec(), to.to_vec())));
        self.faults.push((end, Fault::Heal(from.to_vec(), to.to_vec())));
        self
    }
    /// Cuts the links in both directions.
    pub(super) fn apart(self, from: &[NodeId], to: &[NodeId], span: (Time, Time)) -> Self {
        self.cut(from, to, span).cut(to, from, span)
    }
    /// Lets these nodes wait for as long as possible before they stand for election.
    pub(super) fn patient(mut self, nodes: &[NodeId]) -> Self {
        for &node in nodes {
            for ordinal in 1..=12 {
                self.script.timers.insert(election(node, ordinal), 999 * MILLIS);
            }
        }
        self
    }
    /// Sets the duration of the node's election timer when it is set for the `ordinal`-th time.
    pub(super) fn waits(mut self, node: NodeId, ordinal: u64, millis: Time) -> Self {
        self.script.timers.insert(election(node, ordinal), millis * MILLIS);
        self
    }
    pub(super) fn packet(mut self, from: NodeId, to: NodeId, ordinal: u64, fate: Fate) -> Self {
        self.script.fates.insert(PacketId { from, to, ordinal, copy: 0 }, fate);
        self
    }
    pub(super) fn lost(mut self, from: NodeId, to: NodeId, ordinals: RangeInclusive<u64>) -> Self {
        for ordinal in ordinals {
            self = self.packet(from, to, ordinal, Fate::Lost);
        }
        self
    }
    pub(super) fn without(mut self, requests: &[u32]) -> Self {
        self.script.without = requests.iter().copied().collect();
        self
    }
    pub(super) fn run(mut self, scenario: &Scenario, nodes: u64) -> Run {
        self.faults.sort_by_key(|(at, _)| *at);
        let faults = self.faults.into_iter().map(|(at, fault)| (at * MILLIS, fault)).collect();
        let script = Script { calm: true, faults: Some(faults), ..self.script };
        let run = Run::new(scenario, 0).with("nodes", nodes).with("messages", 1);
        let mut run = run.with_script(script);
        run.faults.synchrony =
            Synchrony::PartiallySynchronous { bound: 100 * MILLIS, stable_from: 6_000 * MILLIS };
        run
    }
}

fn election(node: NodeId, ordinal: u64) -> EventId {
    EventId::Timer { node, timer: "Election".to_string(), ordinal }
}
