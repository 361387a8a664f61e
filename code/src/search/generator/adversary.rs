//! What adversarial runs add: requests that meet a timer or an outage, replies that outlast a retry, and clocks that stand
//! far apart. Other runs draw nothing here, so their seeds keep their meaning.

use super::strikes::{Target, Wanted};
use super::temper::Temper;
use super::{Generator, HOUR, Phase, records};
use crate::rng::Rng;
use contract::layer::{MILLIS, NodeId, SECONDS, Time, Timing};
use contract::random::{Purpose, draws};
use simulator::pending::Pending;
use simulator::{Allowed, Delay, Fault, Node, Record, What, World};

/// The longest time for which a request waits for a timer, and the time for which buried news is on its way.
const LONGEST_WAIT: Time = 10 * SECONDS;

/// The one thing that most adversaries try.
#[derive(Clone, Copy)]
enum Trick {
    LateReplies,
    Restarts,
    Isolation,
    Detours,
    BuriedNews,
}

/// How often each thing happens in one run, out of four times.
#[derive(Default)]
pub(super) struct Adversary {
    /// A request waits until a timer is due.
    waits: u64,
    /// A request finds its node cut off.
    isolates: u64,
    /// A reply is held up.
    holds_replies: u64,
    /// An indication is followed at once by a packet that was held up.
    ambushes: u64,
    /// The seed that decides whom each broadcast misses at first, if broadcasts miss some nodes.
    detours: Option<u64>,
    /// The number of requests that follow the one whose news arrives last of all.
    buries: Option<u64>,
    /// The node and the time of that request, until the next one is made.
    buried: Option<(NodeId, Time)>,
    /// Whether the workload lets the next request wait, and that has not been decided yet.
    pub(super) may_wait: bool,
}

impl Adversary {
    /// Most adversaries try one trick often, and calm the `temper`, because other faults would spoil its timing.
    pub(super) fn draw(
        allowed: &Allowed,
        requests: u64,
        temper: &mut Temper,
        rng: &mut Rng,
    ) -> Self {
        if !allowed.is_adversarial {
            return Adversary::default();
        }
        let may_delay = allowed.delays && !matches!(allowed.timing, Timing::Synchronous);
        let may_isolate = allowed.cuts || may_delay && allowed.pauses;
        let trick = match rng.below(11) {
            0 if may_delay => Some(Trick::LateReplies),
            1 | 2 if allowed.recovery => Some(Trick::Restarts),
            3 if may_isolate => Some(Trick::Isolation),
            4..=6 if may_delay => Some(Trick::Detours),
            7 | 8 if may_delay && requests >= 3 => Some(Trick::BuriedNews),
            _ => None,
        };
        if let Some(trick) = trick {
            temper.calm_down();
            temper.has_echoes = matches!(trick, Trick::Restarts) && allowed.duplicates && may_delay;
            return Adversary::playing(trick, requests, temper, rng);
        }
        // Each is off in half of the runs, because together they would let the nodes finish nothing.
        let mut often =
            |is_allowed: bool, most| u64::from(is_allowed) * rng.below(2) * (1 + rng.below(most));
        Adversary {
            waits: often(true, 4),
            isolates: often(may_isolate, 1),
            holds_replies: often(may_delay, 2),
            ambushes: often(may_delay, 4),
            ..Adversary::default()
        }
    }

    fn playing(trick: Trick, requests: u64, temper: &mut Temper, rng: &mut Rng) -> Self {
        let mut it = Adversary::default();
        let quick = Delay::Uniform(MILLIS, 3 * MILLIS);
        match trick {
            Trick::LateReplies => {
                (temper.sloth, temper.network.delay) = (0, quick);
                (it.waits, it.holds_replies, it.ambushes) = (rng.below(2), 2 + rng.below(2), 4);
            }
            Trick::Restarts => temper.restarts = 3,
            Trick::Isolation => it.isolates = 2,
            Trick::Detours => {
                (temper.sloth, temper.network.delay) = (0, quick);
                (it.detours, it.ambushes) = (Some(rng.seed()), 4 * rng.below(2));
            }
            Trick::BuriedNews => (temper.sloth, it.buries) = (0, Some(1 + rng.below(requests - 2))),
        }
        it
    }
}

impl<N: Node> Generator<N> {
    fn in_four(&mut self, times: u64) -> bool {
        times > 0 && self.rng.below(4) < times
    }

    /// Sets some times of day wrong from the start, by anything from milliseconds to an hour.
    pub(super) fn set_clocks_apart(&mut self, world: &mut World<N>) {
        // Buried news would not be outdated if it came from a clock that is far ahead.
        if self.allowed.is_adversarial
            && self.allowed.clock_steps
            && self.adversary.buries.is_none()
        {
            for node in NodeId::all(self.nodes) {
                if self.rng.one_in(2) {
                    let jump = (HOUR >> self.rng.below(16)) as i64;
                    self.inject(1, Fault::Step(node, jump), world);
                }
            }
        }
    }

    /// Perhaps lets the request that is due at this time wait for a timer. Returns whether it does.
    pub(super) fn lets_request_wait(&mut self, at: Time, world: &World<N>) -> bool {
        // Those of the last requests that wait at all wait for the end of the faults.
        let may_wait = std::mem::take(&mut self.adversary.may_wait)
            && self.requests_left > self.temper.last_requests
            && matches!(self.phase, Phase::Striking);
        if !may_wait || !self.in_four(self.adversary.waits) {
            return false;
        }
        let own =
            self.requests.peek().and_then(|(_, it)| it.node()).filter(|_| !self.rng.one_in(3));
        let mut timer = None;
        for record in records(world) {
            if let What::SetTimer { due, .. } = record.what
                && due > at + 1
                && due < at + LONGEST_WAIT
                && own.is_none_or(|node| node == record.node)
            {
                timer = Some(due);
            }
        }
        let Some(due) = timer else { return false };
        // It comes just before the timer, just after it, or while the packets that the timer causes are on their way.
        let later = [due - 1, due + 1, due + self.rng.below(30 * MILLIS)][self.rng.index(3)];
        self.widening += later - at;
        true
    }

    /// Perhaps cuts off the node of a request, for longer than any of its timeouts.
    pub(super) fn isolate_request(&mut self, node: NodeId, at: Time, world: &mut World<N>) {
        if at <= world.now + 3 || !self.in_four(self.adversary.isolates) {
            return;
        }
        let mut longest = 100 * MILLIS;
        for &timeout in &self.seen.timeouts {
            longest = longest.max(timeout);
        }
        let end = at + (longest << self.rng.below(5)).min(self.temper.longest_span);
        let target = Target { node, start: at - 1, end };
        if self.allowed.cuts { self.cut(target, world) } else { self.stall(target) }
    }

    /// Notes whether all that this request's node sends until the next request is to arrive when it is long outdated.
    pub(super) fn bury_request(&mut self, node: NodeId, at: Time) {
        self.adversary.buried =
            (self.adversary.buries == Some(self.requests_left)).then_some((node, at));
    }

    /// Returns the time before which the packet that this record sends does not arrive, if the adversary holds it up.
    pub(super) fn end_of_hold(&mut self, sent: usize, world: &World<N>) -> Time {
        let Record { at, node, .. } = records(world)[sent];
        match self.adversary.buried {
            Some((buried, since)) if node == buried && at >= since => at + LONGEST_WAIT,
            _ => self.end_of_slow_reply(sent, world).max(self.end_of_detour(sent, world)),
        }
    }

    /// Returns the time before which the packet that this record sends does not arrive, if it is a reply that is held up.
    fn end_of_slow_reply(&mut self, sent: usize, world: &World<N>) -> Time {
        let records = records(world);
        let is_reply = matches!(records[sent].cause, Some(cause) if matches!(records[cause as usize].what, What::Receive { .. }));
        if !is_reply || !self.in_four(self.adversary.holds_replies) {
            return 0;
        }
        // The shortest timeout is most likely that of a retry. Each is known only as the next power of two.
        let mut shortest = SECONDS;
        for &timeout in &self.seen.timeouts {
            shortest = shortest.min(timeout);
        }
        records[sent].at + shortest / 2 + self.rng.below(2 * shortest)
    }

    /// Returns the time before which the packet that this record sends does not arrive, if its broadcast misses it. A
    /// broadcast mostly misses a minority of its receivers, so that each step of a protocol has another quorum.
    fn end_of_detour(&mut self, sent: usize, world: &World<N>) -> Time {
        let records = records(world);
        let (Some(seed), Some(event)) = (self.adversary.detours, records[sent].cause) else {
            return 0;
        };
        let (mut place, mut sends) = (0, 0);
        for index in event as usize + 1..records.len() {
            if records[index].at > records[sent].at {
                break;
            }
            if records[index].cause == Some(event)
                && matches!(records[index].what, What::Send { .. })
            {
                (place, sends) = (place + u64::from(index < sent), sends + 1);
            }
        }
        // All packets of one broadcast make the same draws.
        let mut rng = Rng(draws(seed, Purpose::Swarm, 4, event));
        let (first, missed) = (rng.below(sends), if rng.one_in(4) { sends } else { sends / 2 });
        if sends < 2 || (place + sends - first) % sends >= missed {
            return 0;
        }
        // The packets of a stalled broadcast trickle in among the next steps. Most others come too late to matter.
        let is_late = missed < sends && !self.rng.one_in(4);
        records[sent].at + self.rng.below(200 * MILLIS) + u64::from(is_late) * SECONDS
    }

    /// Perhaps lets a held packet arrive right after an indication, when the news in it has just become outdated.
    pub(super) fn ambush_indication(&mut self, since: usize, world: &mut World<N>) {
        let indicates =
            records(world)[since..].iter().any(|it| matches!(it.what, What::Deliver { .. }));
        let is_packet: Wanted<N> = &|it| matches!(it, Pending::Packet { .. });
        if indicates
            && self.in_four(self.adversary.ambushes)
            && let Some((_, packet)) = self.held.take(is_packet)
        {
            self.release(0, packet, world);
        }
    }
}
