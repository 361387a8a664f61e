//! A run to which faults are still being added.

use super::Source;
use super::probe::Probe;
use crate::generator::{bound, without_faults};
use crate::rng::Rng;
use contract::layer::{NodeId, Time, Timing};
use contract::random::{Purpose, draws};
use scenarios::{Run, Scenario};
use simulator::pending::Pending;
use simulator::{Allowed, Delay, EventId, Fate, Fault, Network, PacketId, Synchrony};

/// Returns whether packets and nodes may be late by any amount.
pub(super) fn is_unbounded(allowed: Allowed) -> bool {
    allowed.delays && allowed.timing != Timing::Synchronous
}

#[derive(Clone, Copy)]
pub(super) struct Request {
    pub(super) at: Time,
    pub(super) node: NodeId,
    pub(super) ordinal: u32,
}

pub(super) struct Draft<'a> {
    scenario: &'a Scenario,
    pub(super) allowed: Allowed,
    pub(super) rng: Rng,
    pub(super) run: Run,
    pub(super) nodes: Vec<NodeId>,
    /// The requests in the order of their times.
    pub(super) requests: Vec<Request>,
    on_run: &'a mut dyn FnMut(&Run),
}

impl<'a> Draft<'a> {
    /// Begins with the workload and the clocks of `base`. Its network has no faults, because they would spoil the timing.
    pub(super) fn new(
        source: &Source<'a>,
        base: &Run,
        on_run: &'a mut dyn FnMut(&Run),
    ) -> Result<Self, String> {
        let (scenario, allowed) = (source.scenario, (source.allow)(base));
        let rng = Rng(draws(base.seed, Purpose::Swarm, 5, 0));
        let mut run = without_faults(scenario, base, allowed)?;
        let reliable = Network::reliable();
        let delay = if is_unbounded(allowed) { reliable.delay } else { run.faults.network.delay };
        (run.faults.network, run.faults.until) = (Network { delay, ..reliable }, 0);
        on_run(&run);
        let mut world = scenario.open(&run)?;
        let world = world.simulator().ok_or("this scenario hides its simulator from the search")?;
        let requests = world.agenda.iter().filter_map(|(at, pending)| match *pending {
            Pending::Request { node, ordinal, .. } => Some(Request { at, node, ordinal }),
            _ => None,
        });
        let (requests, nodes) = (requests.collect(), world.nodes().collect());
        let mut draft = Draft { scenario, allowed, rng, run, nodes, requests, on_run };
        draft.disturb_until(0);
        Ok(draft)
    }

    /// Lets every packet take exactly this long.
    pub(super) fn fix_delay(&mut self, delay: Time) {
        self.run.faults.network.delay = Delay::Uniform(delay, delay);
    }

    /// Plays the run so far, up to this time.
    pub(super) fn probe(&mut self, until: Time) -> Result<Probe, String> {
        (self.on_run)(&self.run);
        Probe::of(self.scenario, &self.run, until)
    }

    /// Returns the time of the last request or fault.
    pub(super) fn end(&self) -> Time {
        self.requests.last().map_or(0, |last| last.at).max(self.run.faults.until)
    }

    /// Notes that the nodes need not make progress before this time.
    fn disturb_until(&mut self, at: Time) {
        let faults = &mut self.run.faults;
        faults.until = faults.until.max(at);
        let (bound, stable_from) = (bound(faults.synchrony), faults.until);
        faults.synchrony = match self.allowed.timing {
            Timing::Synchronous => Synchrony::Synchronous { bound },
            Timing::PartiallySynchronous => Synchrony::PartiallySynchronous { bound, stable_from },
            Timing::Asynchronous => Synchrony::Asynchronous,
        };
    }

    pub(super) fn fault(&mut self, at: Time, fault: Fault) {
        self.run.script.faults.get_or_insert_default().push((at, fault));
        self.disturb_until(at);
    }

    /// Cuts the links from one group to another for a while.
    pub(super) fn cut(&mut self, from: &[NodeId], to: &[NodeId], (start, end): (Time, Time)) {
        if !from.is_empty() && !to.is_empty() {
            self.fault(start, Fault::Cut(from.to_vec(), to.to_vec()));
            self.fault(end, Fault::Heal(from.to_vec(), to.to_vec()));
        }
    }

    /// Cuts all links of a node for a while.
    pub(super) fn cut_off(&mut self, node: NodeId, span: (Time, Time)) {
        let others = self.others_than(&[node]);
        self.cut(&[node], &others, span);
        self.cut(&others, &[node], span);
    }

    pub(super) fn pause(&mut self, node: NodeId, (start, end): (Time, Time)) {
        self.fault(start, Fault::Pause(node));
        self.fault(end, Fault::Resume(node));
    }

    /// Takes a node down for a while, unless the run may have no further crash or no recovery. Returns whether it does.
    pub(super) fn restart(&mut self, node: NodeId, (start, end): (Time, Time)) -> bool {
        let may = self.allowed.recovery && self.allowed.crashes > 0;
        if may {
            self.allowed.crashes -= 1;
            self.fault(start, Fault::Crash(node));
            self.fault(end, Fault::Recover(node));
        }
        may
    }

    /// Lets a packet that is sent at `sent` arrive at each of these times.
    pub(super) fn deliver(&mut self, id: PacketId, sent: Time, arrivals: &[Time]) {
        let delays = arrivals.iter().map(|arrival| arrival - sent).collect();
        self.run.script.fates.insert(id, Fate::After(delays));
        self.disturb_until(arrivals.iter().copied().max().unwrap_or(0));
    }

    pub(super) fn others_than(&self, these: &[NodeId]) -> Vec<NodeId> {
        self.nodes.iter().copied().filter(|node| !these.contains(node)).collect()
    }

    pub(super) fn any_node(&mut self) -> NodeId {
        self.nodes[self.rng.index(self.nodes.len())]
    }

    /// Returns the indexes of the requests that the workload allows to wait, and last the number of all requests.
    pub(super) fn breaks(&self) -> Vec<usize> {
        let least = self.allowed.widens_gaps_from.unwrap_or(Time::MAX);
        let may_wait = |&index: &usize| self.requests[index].at - self.time_before(index) >= least;
        (1..self.requests.len()).filter(may_wait).chain([self.requests.len()]).collect()
    }

    /// Leaves out the requests from the first break after this many.
    pub(super) fn keep_requests(&mut self, count: usize) {
        let end = self.breaks().into_iter().find(|&index| index >= count);
        let left_out = self.requests.drain(end.unwrap_or(self.requests.len())..);
        self.run.script.without.extend(left_out.map(|request| request.ordinal));
    }

    /// Returns the time of the request before the one with this index.
    pub(super) fn time_before(&self, index: usize) -> Time {
        index.checked_sub(1).map_or(0, |before| self.requests[before].at)
    }

    /// Lets the request with this index come no sooner than `at`. The later ones keep their distances from it.
    pub(super) fn postpone(&mut self, index: usize, at: Time) {
        let shift = self.requests.get(index).map_or(0, |first| at.saturating_sub(first.at));
        for request in self.requests[index..].iter_mut().filter(|_| shift > 0) {
            request.at += shift;
            self.run.script.timers.insert(EventId::Request(request.ordinal), request.at);
        }
    }
}
