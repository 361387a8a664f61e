//! One round: a node acts, and then talks with a bare majority. All other packets wait.

use super::Allowed;
use super::corpus::{Branch, Corpus, SHALLOW};
use super::execution::{Due, Execution, Outcome};
use super::gaps::{self, Gap};
use super::promises::Promise;
use crate::fingerprint::mix;
use crate::rng::Rng;
use contract::node::NodeId;
use simulator::Fault;

/// The greatest number of timeouts for which a node waits. A node that counts ticks needs many.
const MOST_TICKS: usize = 200;
/// The greatest numbers of new and of old packets that arrive in a row.
const MOST_PACKETS: usize = 30;
const MOST_OLD_PACKETS: usize = 6;

/// The odds within a few rounds. As in swarm testing, some of them are 0, so that the others coincide more often.
pub(super) struct Odds {
    /// The weights of the three ways to begin a round.
    timeout: u64,
    request: u64,
    old_packet: u64,
    /// In how many of ten rounds the node first restarts, and in how many the round is cut short.
    restart: u64,
    cut: u64,
    crashes_within_events: bool,
    duplicates: bool,
}

impl Odds {
    pub(super) fn draw(rng: &mut Rng) -> Odds {
        // At least one of the first two is positive.
        let both = 1 + rng.below(15);
        Odds {
            timeout: 3 * (both / 4),
            request: 3 * (both % 4),
            old_packet: rng.below(4),
            restart: 3 * rng.below(4),
            cut: rng.below(4),
            crashes_within_events: rng.one_in(5),
            duplicates: rng.one_in(6),
        }
    }
}

pub(super) struct Round<'a> {
    pub(super) branch: &'a mut Branch,
    pub(super) corpus: Option<&'a mut Corpus>,
    pub(super) rng: &'a mut Rng,
    pub(super) odds: &'a Odds,
    pub(super) allowed: Allowed,
    pub(super) before_event: &'a mut dyn FnMut(&Execution),
    /// The gaps of its events so far.
    pub(super) gaps: Vec<Gap>,
    /// The gap in which its node is to crash. Up to there, the round repeats an earlier one, and offers no state.
    pub(super) crash: Option<Gap>,
}

impl Round<'_> {
    pub(super) fn play(&mut self) {
        let (odds, recent) = (self.odds, std::mem::take(&mut self.branch.changed));
        let nodes: Vec<NodeId> = self.branch.execution.world.nodes().collect();
        // The nodes of the last round may forget it, and the others have not heard of it.
        let unaware: Vec<NodeId> =
            nodes.iter().copied().filter(|it| !recent.contains(it)).collect();
        let is_recent = unaware.is_empty() || !recent.is_empty() && self.rng.below(10) < 4;
        let Some(node) = self.rng.pick(if is_recent { &recent } else { &unaware }) else { return };
        self.branch.actor = node;
        if (is_recent || self.is_deep() && self.rng.one_in(3)) && self.rng.below(10) < odds.restart
        {
            self.restart(node);
        }

        let group = self.group(node, &nodes, &unaware);
        let stores = if self.rng.below(10) < odds.cut { self.rng.below(3) } else { u64::MAX };
        let draw = self.rng.below(odds.old_packet + odds.request + odds.timeout);
        if draw < odds.old_packet {
            let are_copies = self.allowed.duplicates && self.rng.one_in(3);
            let old = self.old_packets(node, are_copies);
            self.release(old, &group, stores);
        } else if draw < odds.old_packet + odds.request
            && let Some(request) = self.branch.execution.request(node)
        {
            let first = self.sent();
            let outcome = self.happen(node, request);
            // A request may only prepare the next one.
            if !outcome.is_visible && !self.finish_deferred(node, outcome) {
                while let Some(next) = self.branch.execution.request(node)
                    && !self.happen(node, next).is_visible
                {}
            }
            self.talk(first, &group, stores);
        } else {
            // A first attempt may only teach the node that it is out of date.
            let retries = if self.is_deep() { self.rng.below(3) } else { 0 };
            for _ in 0..=retries {
                let first = self.wait(node);
                self.talk(first, &group, stores);
            }
        }
    }

    /// Tests the memory of a node that has just answered: it restarts or times out, and then gets the packets that it has
    /// missed. Does nothing unless it has missed one of a third node.
    pub(super) fn probe(&mut self) {
        let Branch { execution, changed, actor, .. } = &*self.branch;
        let missed = execution.packets.iter().filter(|it| it.id.copy == 0 && it.id.from != *actor);
        let mut nodes: Vec<NodeId> =
            missed.map(|it| it.id.to).filter(|it| changed.contains(it)).collect();
        if nodes.iter().any(|it| it != actor) && !self.rng.one_in(5) {
            nodes.retain(|it| it != actor);
        }
        let Some(node) = self.rng.pick(&nodes) else { return };
        let mut old = self.old_packets(node, false);
        if !self.rng.one_in(4) {
            // The rest of the last round would only bring the node up to date.
            old.retain(|&it| self.branch.execution.packets[it].id.from != self.branch.actor);
        }
        match self.rng.below(6) {
            0..2 => self.restart(node),
            2..5 => _ = self.wait(node),
            _ => {}
        }
        self.release(old, &[node], 2);
    }

    /// Returns the nodes that hear each other in this round: nearly always a bare majority.
    fn group(&mut self, node: NodeId, nodes: &[NodeId], unaware: &[NodeId]) -> Vec<NodeId> {
        let size =
            1 + if self.rng.one_in(8) { self.rng.index(nodes.len()) } else { nodes.len() / 2 };
        let mut group = vec![node];
        let mut candidates = if self.rng.one_in(2) { unaware } else { nodes };
        while group.len() < size {
            group.extend(self.rng.pick(candidates).filter(|it| !group.contains(it)));
            candidates = nodes;
        }
        group
    }

    fn is_deep(&self) -> bool {
        self.branch.depth > SHALLOW
    }

    /// Returns the number of packets so far, which is the index of the next one.
    pub(super) fn sent(&self) -> usize {
        self.branch.execution.packets.len()
    }

    pub(super) fn happen(&mut self, node: NodeId, event: Due) -> Outcome {
        let index = self.branch.execution.log.len();
        let Some(gap) = self.crash.take_if(|gap| gap.event == index) else {
            return self.play_event(node, event);
        };
        let first = self.sent();
        self.branch.restarts += 1;
        self.fault(node, Fault::CrashWithin(node, gap.effects));
        let outcome = self.play_event(node, event);
        let sent = first..self.sent();
        self.fault(node, Fault::Recover(node));
        // The node's storage does not show that it has spoken, but the search must tell this state from the others.
        let kind = mix(gap.kind, gap.effects.into());
        self.branch.summaries[node.0 as usize].add(kind, self.branch.depth);
        if let Some(corpus) = self.corpus.as_mut().filter(|_| !sent.is_empty()) {
            corpus.promises.offer(Promise { kind, node, sent }, self.branch);
        }
        outcome
    }

    fn play_event(&mut self, node: NodeId, event: Due) -> Outcome {
        let (first, branch) = (self.sent(), &mut *self.branch);
        let (index, records) = (branch.execution.log.len(), branch.execution.records().len());
        let may_crash = branch.restarts < self.allowed.restarts && event.1.node().is_some();
        let outcome = branch.execution.play(event, self.before_event);
        if may_crash && outcome.has_stored {
            let places = gaps::places(&branch.execution.records()[records..]).into_iter();
            self.gaps.extend(places.map(|effects| Gap {
                event: index,
                effects,
                kind: outcome.kind,
            }));
        }
        let is_change = outcome.is_change && outcome.is_visible;
        if is_change && !branch.changed.contains(&node) {
            branch.changed.push(node);
        }
        // Nodes that never recover have no reason to store anything.
        if outcome.has_stored || outcome.is_recovery || is_change && self.allowed.restarts == 0 {
            branch.summaries[node.0 as usize].add(outcome.kind, branch.depth);
        }
        // After a truncation, the disk may still have what the memory has dropped. Such a promise gets tests of its own.
        let summary = &mut branch.summaries[node.0 as usize];
        let is_truncation = outcome.log_length.is_some_and(|it| summary.is_truncated_to(it));
        let kind = outcome.kind ^ u64::from(is_truncation);
        let sent = first..branch.execution.packets.len();
        let is_new = self.crash.is_none() && !sent.is_empty();
        if let Some(corpus) = self.corpus.as_mut().filter(|_| is_new) {
            corpus.promises.offer(Promise { kind, node, sent }, branch);
        }
        outcome
    }

    fn fault(&mut self, node: NodeId, fault: Fault) {
        let event = self.branch.execution.fault(fault);
        self.happen(node, event);
    }

    pub(super) fn restart(&mut self, node: NodeId) {
        if self.branch.restarts < self.allowed.restarts {
            self.branch.restarts += 1;
            self.fault(node, Fault::Crash(node));
            self.fault(node, Fault::Recover(node));
        }
    }

    /// Lets only this node's timers expire, until it does something. Returns the index of the first packet of that event.
    pub(super) fn wait(&mut self, node: NodeId) -> usize {
        let mut first = self.sent();
        // Half of the time, the node waits beyond some heartbeats or retransmissions.
        let mut repetitions = self.rng.pick(&[0, 0, 0, 2, 2, 12]).unwrap_or(0);
        for _ in 0..MOST_TICKS {
            let Some(timeout) = self.branch.execution.timeout(node) else { break };
            first = self.sent();
            let outcome = self.happen(node, timeout);
            if outcome.is_visible {
                if repetitions == 0
                    || outcome.has_stored
                    || !self.branch.execution.are_repetitions(first)
                {
                    break;
                }
                repetitions -= 1;
            }
        }
        first
    }

    /// Lets the next timer of a node expire. Returns false if it has none.
    pub(super) fn time_out(&mut self, node: NodeId) -> bool {
        let timeout = self.branch.execution.timeout(node);
        timeout.map(|timeout| self.happen(node, timeout)).is_some()
    }

    /// A node that only sets a timer has put its work off, as for a batch. Mostly waits for it, and returns whether it did.
    fn finish_deferred(&mut self, node: NodeId, outcome: Outcome) -> bool {
        let is_deferred = outcome.is_change && outcome.has_timer && !outcome.is_visible;
        let waits = is_deferred && !self.rng.one_in(3);
        if waits {
            self.wait(node);
        }
        waits
    }

    /// Returns the indexes of the packets for a node that have never arrived, or of those that have.
    pub(super) fn old_packets(&self, node: NodeId, have_arrived: bool) -> Vec<usize> {
        let packets = self.branch.execution.packets.iter().enumerate();
        packets
            .filter(|(_, it)| it.id.to == node && (it.id.copy > 0) == have_arrived)
            .map(|it| it.0)
            .collect()
    }

    /// Delivers some of these packets. After each one that has an effect, the group talks with its sender.
    fn release(&mut self, mut old: Vec<usize>, group: &[NodeId], stores: u64) {
        for _ in 0..old.len().min(MOST_OLD_PACKETS) {
            let (index, first) = (old.swap_remove(self.rng.index(old.len())), self.sent());
            let sender = self.branch.execution.packets[index].id.from;
            if self.deliver(index).is_change {
                self.talk(first, &[group, &[sender]].concat(), stores);
            }
        }
    }

    /// Delivers the packets from index `first` on within a group, then the replies to these, and so on, until this many
    /// events have stored something.
    pub(super) fn talk(&mut self, mut first: usize, group: &[NodeId], mut stores: u64) {
        let mut hop = Vec::new();
        for _ in 0..MOST_PACKETS {
            // A later visit to this state is the same as a round that is cut short here.
            if let (Some(corpus), None) = (&mut self.corpus, self.crash) {
                corpus.offer(self.branch);
            }
            if hop.is_empty() {
                let packets = &self.branch.execution.packets;
                hop.extend((first..packets.len()).filter(|&it| group.contains(&packets[it].id.to)));
                first = packets.len();
            }
            if hop.is_empty() || stores == 0 {
                return;
            }
            let index = hop.swap_remove(self.rng.index(hop.len()));
            if self.odds.duplicates && self.allowed.duplicates && self.rng.one_in(3) {
                hop.push(index);
            }
            stores -= u64::from(self.deliver(index).has_stored);
        }
    }

    pub(super) fn deliver(&mut self, index: usize) -> Outcome {
        let node = self.branch.execution.packets[index].id.to;
        let may_crash =
            self.odds.crashes_within_events && self.branch.restarts < self.allowed.restarts;
        let crashes = may_crash && self.is_deep() && self.rng.one_in(12);
        if crashes {
            self.branch.restarts += 1;
            let effects = 1 + self.rng.below(3) as u32;
            self.fault(node, Fault::CrashWithin(node, effects));
        }
        let arrival = self.branch.execution.arrival(index);
        let outcome = self.happen(node, arrival);
        if crashes {
            self.fault(node, Fault::Recover(node));
        } else {
            self.finish_deferred(node, outcome);
        }
        outcome
    }
}
