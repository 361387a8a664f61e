//! The fault generator, which draws whatever a model allows.
//!
//! It draws while a run is played. So it can strike while the nodes are at work, scale its times to their timers, and let
//! an outage last for an hour if they are quiet enough to afford it. It reads no packet, and knows no algorithm.
//!
//! The Rust Playground compiles it at every Run, so it avoids maps, sorting and chains of iterators.

mod adversary;
mod crashes;
mod ending;
mod packets;
mod runs;
mod strikes;
mod temper;

pub(crate) use runs::without_faults;
pub use runs::{adversarial_workload, drawn_run, drawn_workload, with_drawn_faults};
pub(crate) use temper::bound;

use crate::rng::Rng;
use adversary::Adversary;
use contract::layer::{MILLIS, NodeId, SECONDS, Time};
use contract::random::{Purpose, draws};
use simulator::agenda::Agenda;
use simulator::pending::Pending;
use simulator::{Allowed, EventId, Fault, Node, PacketId, Record, What, World};
use temper::Temper;

const HOUR: Time = 3_600 * SECONDS;

/// A workload has so long a gap only to let the nodes settle.
const SETTLING: Time = 30 * SECONDS;

/// The nodes count as being at work for this many records after a request, a store, an indication or a repair.
const AT_WORK: usize = 40;

/// Adds faults to a run while it is played. [`drawn_run`] does this for a scenario.
pub struct Generator<N: Node> {
    allowed: Allowed,
    temper: Temper,
    adversary: Adversary,
    rng: Rng,
    nodes: u32,
    phase: Phase,
    seen: Seen,
    decided: Decided,
    /// The requests that are still to be made, at the times of their workload.
    requests: Agenda<Pending<N>>,
    requests_left: u64,
    /// How much later than planned the last request was made.
    shift: Time,
    /// How much the gap before the next request is widened.
    widening: Time,
    /// The ends of outages, and the packets and timers that are held up.
    held: Agenda<Pending<N>>,
    /// For each link, the time until which it holds up its packets.
    stalls: Vec<Time>,
    /// For each record, the nodes that its request does not reach, as bits. Empty unless the run limits that.
    unreached: Vec<u64>,
    /// The node that may crash within the next event.
    ambushed: Option<NodeId>,
    /// The nodes that never come back.
    lost: Vec<NodeId>,
    /// The faults that close the run.
    closing: Vec<Fault>,
    /// The time of the last event that the generator has put on the world's agenda.
    planned: Time,
}

#[derive(Clone, Copy)]
enum Phase {
    /// New faults begin.
    Striking,
    /// The outages come to their ends.
    Waning,
    /// The nodes that are lost stop, and all others recover.
    Closing,
}

/// What the generator has read in the trace.
#[derive(Default)]
struct Seen {
    records: usize,
    /// The index and the time of the last record that shows work.
    work: (usize, Time),
    /// The durations of timers, one of each magnitude.
    timeouts: Vec<Time>,
    /// The record in which a timer was last set.
    last_timer: Option<u64>,
    /// The latest time for which a timer was set.
    last_due: Time,
}

/// The decisions so far, from which the run can be replayed.
#[derive(Default)]
struct Decided {
    faults: Vec<(Time, Fault)>,
    /// The times of requests and the durations of late timers. Of two entries for an event, the later one counts.
    times: Vec<(EventId, Time)>,
    /// The packets that were held up, lost or repeated.
    packets: Vec<PacketId>,
    /// Those of them that were lost.
    lost: Vec<PacketId>,
    /// The delay of every copy of a packet that has arrived.
    arrivals: Vec<(PacketId, Time)>,
    /// Whether there are decisions that the caller has not heard of.
    has_news: bool,
}

impl<N: Node> Generator<N> {
    /// Draws the network of a world that has its requests and has not begun, and takes charge of these requests.
    ///
    /// # Panics
    ///
    /// If the world records no trace.
    pub fn new(mut allowed: Allowed, seed: u64, world: &mut World<N>) -> Self {
        let (requests, count) = take_requests(world);
        let nodes = world.trace.as_ref().expect("the generator needs a trace").nodes;
        let mut rng = Rng(draws(seed, Purpose::Swarm, 1, 0));
        // Many guarantees oblige only nodes that never crash, so in some runs one node stops early and no other does.
        let (mut lost, mut held) = (Vec::new(), Agenda::new());
        if allowed.crashes > 0 && nodes > 2 && seed % 7 == 3 {
            allowed.crashes = 0;
            lost.push(NodeId(rng.below(nodes.into()) as u32));
            let fault = Box::new(Fault::Crash(lost[0]));
            held.enter(MILLIS << rng.below(7), Pending::Fault { ordinal: 0, fault });
        }
        let mut temper =
            Temper::draw(&allowed, &mut rng, nodes, count, (world.network, world.synchrony));
        let adversary = Adversary::draw(&allowed, count, &mut temper, &mut rng);
        (world.network, world.synchrony) = (temper.network, temper.synchrony(Time::MAX));
        let mut generator = Generator {
            allowed,
            temper,
            adversary,
            rng,
            nodes,
            phase: Phase::Striking,
            seen: Seen::default(),
            decided: Decided::default(),
            requests,
            requests_left: count,
            shift: 0,
            widening: 0,
            held,
            stalls: vec![0; (nodes * nodes) as usize],
            unreached: Vec::new(),
            ambushed: None,
            lost,
            closing: Vec::new(),
            planned: 0,
        };
        generator.set_clocks_apart(world);
        generator
    }

    /// Draws what happens before the next event, which the caller then plays. Returns false once the faults are over;
    /// the caller then calls [`finish`](Generator::finish).
    pub fn prepare(&mut self, world: &mut World<N>) -> bool {
        self.check_ambush(world);
        let known = self.seen.records;
        let has_acted = self.seen.read(records(world));
        if self.seen.records > self.temper.records || world.now > 2 * HOUR {
            self.cut_short(world);
        }
        if has_acted && matches!(self.phase, Phase::Striking) {
            self.ambush_indication(known, world);
            self.perhaps_strike(world);
        }
        loop {
            self.release_what_is_due(world);
            let Some(is_changed) = self.advance_phase(world) else { return false };
            if !is_changed && !self.holds_up_next_packet(world) {
                self.lay_ambush(world);
                return true;
            }
        }
    }

    /// Hands the world the requests and the held events that come before its own next event.
    fn release_what_is_due(&mut self, world: &mut World<N>) {
        loop {
            let next = world.next_alive().unwrap_or(Time::MAX - 1);
            let request = self.next_request().unwrap_or(Time::MAX);
            if let Some((due, pending)) = self.held.next_by(next.min(request)) {
                self.release(due, pending, world);
            } else if request <= next {
                if !self.lets_request_wait(request, world) {
                    self.make_request(world);
                }
            } else {
                return;
            }
        }
    }

    /// Returns the time of the next request, unless it waits for the end of the faults.
    fn next_request(&self) -> Option<Time> {
        let (planned, _) = self.requests.peek()?;
        let waits = self.requests_left <= self.temper.last_requests && self.widening > 0;
        if waits { None } else { Some(planned + self.shift + self.widening) }
    }

    /// Makes the next request, and draws the gap before the following one.
    fn make_request(&mut self, world: &mut World<N>) {
        let Some((planned, request)) = self.requests.next() else { return };
        self.shift += std::mem::take(&mut self.widening);
        self.requests_left -= 1;
        if self.shift > 0 {
            self.decided.times.push((request.id(), planned + self.shift));
            self.decided.has_news = true;
        }
        let (at, node) = (planned + self.shift, request.node());
        self.enter(at, request, world);
        if let (Some(node), Phase::Striking) = (node, self.phase) {
            self.strike_around_request(node, at, world);
            self.isolate_request(node, at, world);
            self.bury_request(node, at);
        }
        let gap = self.requests.peek().map(|(next, _)| next - planned);
        let may_widen = matches!((gap, self.allowed.widens_gaps_from), (Some(gap), Some(least)) if gap >= least);
        self.adversary.may_wait = may_widen;
        if may_widen
            && (self.requests_left <= self.temper.last_requests
                || self.rng.below(6) < self.temper.sloth)
        {
            self.widening = self.span();
        }
        if may_widen && matches!(gap, Some(SETTLING..)) {
            self.widening = self.widening.max(self.time_for_slow_timers());
        }
    }

    /// Returns the time in which slow timers expire often enough for the nodes to settle. If faster ones would make that
    /// a long run, only some runs get it.
    fn time_for_slow_timers(&mut self) -> Time {
        let (mut shortest, mut longest) = (Time::MAX, 0);
        for &timeout in &self.seen.timeouts {
            (shortest, longest) = (shortest.min(timeout), longest.max(timeout));
        }
        // Each is known only as the next power of two.
        let is_slow = longest > scenarios::SLOW.next_power_of_two();
        if is_slow && self.rng.one_in(1 + longest / shortest / 8) {
            (16 * longest).min(4 * HOUR)
        } else {
            0
        }
    }

    /// Lets a held event happen at this time.
    fn release(&mut self, at: Time, pending: Pending<N>, world: &mut World<N>) {
        let mut at = at.max(world.now + 1);
        match pending {
            Pending::Fault { fault, .. } => return self.inject(at, *fault, world),
            Pending::Timer { cause: Some(set), .. } => {
                let set = &records(world)[set as usize];
                // A timer is never early.
                if let What::SetTimer { due, .. } = set.what {
                    at = at.max(due);
                }
                self.decided.times.push((pending.id(), at - set.at));
                self.decided.has_news = true;
            }
            _ => {}
        }
        self.enter(at, pending, world);
    }

    fn enter(&mut self, at: Time, pending: Pending<N>, world: &mut World<N>) {
        self.planned = self.planned.max(at);
        world.agenda.enter(at, pending);
    }

    fn inject(&mut self, at: Time, fault: Fault, world: &mut World<N>) {
        if matches!(fault, Fault::Recover(node) if self.lost.contains(&node)) {
            return;
        }
        self.planned = self.planned.max(at);
        self.decided.faults.push((at, fault.clone()));
        self.decided.has_news = true;
        world.fault_at(at, fault);
    }

    /// Draws a duration: of any magnitude, or of the size of one of the nodes' timeouts.
    fn span(&mut self) -> Time {
        let scale = match self.rng.below(8) {
            long if long < self.temper.long_spans => HOUR >> self.rng.below(9),
            ..=4 if self.temper.largest_scale > 6 && !self.seen.timeouts.is_empty() => {
                self.seen.timeouts[self.rng.index(self.seen.timeouts.len())] << self.rng.below(3)
            }
            _ => MILLIS << self.rng.below(self.temper.largest_scale),
        };
        let scale = scale.min(self.temper.longest_span);
        scale - self.rng.below(scale / 2)
    }
}

impl Seen {
    /// Reads the new records. Returns whether there are any.
    fn read<N: Node>(&mut self, records: &[Record<N>]) -> bool {
        let has_news = self.records < records.len();
        while let Some(Record { at, what, .. }) = records.get(self.records) {
            match *what {
                What::Request { .. }
                | What::Store { .. }
                | What::Deliver { .. }
                | What::Facts { .. }
                | What::Recover
                | What::Resume
                | What::Heal { .. } => self.work = (self.records, *at),
                What::SetTimer { due, .. } => {
                    (self.last_timer, self.last_due) =
                        (Some(self.records as u64), self.last_due.max(due));
                    let timeout = (due - at).clamp(MILLIS, HOUR).next_power_of_two();
                    if !self.timeouts.contains(&timeout) {
                        self.timeouts.push(timeout);
                    }
                }
                _ => {}
            }
            self.records += 1;
        }
        has_news
    }

    /// Returns the number of records since the last that shows work.
    fn idle_records(&self) -> usize {
        self.records - self.work.0
    }
}

/// Takes the requests off the world's agenda, and counts them.
fn take_requests<N: Node>(world: &mut World<N>) -> (Agenda<Pending<N>>, u64) {
    let (mut requests, mut others, mut count) = (Agenda::new(), Agenda::new(), 0);
    while let Some((due, pending)) = world.agenda.next() {
        let is_request = matches!(pending, Pending::Request { .. });
        count += u64::from(is_request);
        if is_request { &mut requests } else { &mut others }.enter(due, pending);
    }
    world.agenda = others;
    (requests, count)
}

fn records<N: Node>(world: &World<N>) -> &[Record<N>] {
    match &world.trace {
        Some(trace) => &trace.records,
        None => &[],
    }
}
