//! What a seed decides before its run begins: the network, and which faults come how often.
//!
//! Each run has only some kinds of faults, because one that is always there hides mistakes that show only without it
//! (Groce, Zhang, Eide, Chen and Regehr, "Swarm testing", 2012).

use super::HOUR;
use super::strikes::Strike;
use crate::rng::Rng;
use contract::layer::{MILLIS, SECONDS, Time, Timing};
use simulator::{Allowed, Delay, Network, Rate, Synchrony};

/// The number of records after which the faults of a run end, apart from a share for each request.
const USUAL_RECORDS: usize = 1_500;
/// That number in a long run. It pays for a minute or two of retransmissions.
const MOST_RECORDS: usize = 12_000;

/// The bound on delays if the model has one and the run names none.
const BOUND: Time = 30 * MILLIS;

pub(super) struct Temper {
    pub(super) network: Network,
    timing: Timing,
    bound: Time,
    /// The least delay of each link.
    pub(super) link_delays: Vec<Time>,
    /// Of ten packets, this many are late or lost while the faults last.
    pub(super) storm: u64,
    /// Of three such packets, this many are lost.
    pub(super) storm_losses: u64,
    /// Of four requests, this many come just after a restart.
    pub(super) restarts: u64,
    /// Whether old packets arrive again after requests.
    pub(super) has_echoes: bool,
    /// Whether each request reaches only some nodes.
    pub(super) limits_reach: bool,
    /// The number of crashes between two effects that may still happen.
    pub(super) ambushes: u64,
    /// Such a crash hits one in this many events that have several effects.
    pub(super) ambush_rarity: u64,
    /// It also hits one in this many events that store after they have sent or indicated.
    pub(super) store_rarity: u64,
    /// The kinds of faults, the worst one first. Frequent ones are listed several times.
    pub(super) kinds: Vec<Strike>,
    /// The number of faults that may still begin.
    pub(super) strikes: u64,
    /// One in this many events is followed by a fault while the nodes are at work.
    pub(super) rarity: u64,
    /// The faults begin when this many requests are left.
    pub(super) first_strike: u64,
    /// The number of requests that wait until the faults are over.
    pub(super) last_requests: u64,
    /// Of six gaps between requests, this many are widened.
    pub(super) sloth: u64,
    /// Of eight durations, this many are between seconds and an hour.
    pub(super) long_spans: u64,
    /// Most other durations are below two to the power of this, in milliseconds.
    pub(super) largest_scale: u64,
    pub(super) longest_span: Time,
    /// The number of nodes that may be lost for good.
    pub(super) losses: usize,
    pub(super) records: usize,
}

enum Weather {
    Fair,
    SlowLinks,
    Storm,
    LimitedReach,
}

impl Temper {
    pub(super) fn draw(
        allowed: &Allowed,
        rng: &mut Rng,
        nodes: u32,
        requests: u64,
        (given, synchrony): (Network, Synchrony),
    ) -> Self {
        let is_synchronous = matches!(allowed.timing, Timing::Synchronous);
        let has_outages = !is_synchronous && (allowed.cuts || allowed.pauses);
        // Where no node can be lost, a long outage is the worst that can happen.
        let may_lose = allowed.crashes > 0 || allowed.lasting_cuts;
        let is_long = has_outages && rng.one_in(if may_lose { 20 } else { 6 });
        let network = network(allowed, rng, given, is_long);
        // A node that has backed off for minutes would need minutes more for each packet that is lost afterwards.
        let may_last = has_outages && network.loss.0 == 0;
        let weather = weather(allowed, rng);
        // Nodes that never recover have few crashes to spend, so some runs spend them all within events.
        let has_few_crashes = allowed.crashes > 0 && !allowed.recovery;
        let is_chain = has_few_crashes && allowed.crashes_within_events && rng.one_in(2);
        // An adversary needs room for its outages, and lets more requests meet a restart or old packets.
        let eagerness = 1 + u64::from(allowed.is_adversarial);
        Temper {
            network,
            timing: allowed.timing,
            bound: bound(synchrony),
            link_delays: link_delays(rng, nodes, matches!(weather, Weather::SlowLinks)),
            storm: if matches!(weather, Weather::Storm) { 2 + rng.below(3) } else { 0 },
            limits_reach: matches!(weather, Weather::LimitedReach),
            ambushes: if is_chain { 8 } else { ambushes(allowed, rng) },
            ambush_rarity: if is_chain { 1 } else { 2 << rng.below(5) },
            restarts: if allowed.recovery && !is_long { restarts(eagerness, rng) } else { 0 },
            has_echoes: allowed.duplicates && !is_synchronous && rng.one_in(4 / eagerness),
            store_rarity: 1 + rng.below(3),
            storm_losses: rng.below(4),
            largest_scale: 5 + rng.below(7),
            kinds: kinds(allowed, rng),
            strikes: if is_chain { 0 } else { strikes(rng, is_long) },
            rarity: 4 << rng.below(4),
            first_strike: requests - rng.below(2) * rng.below(requests),
            last_requests: rng.below(6).min(requests / 2),
            sloth: rng.below(4),
            long_spans: if is_long { 7 } else { u64::from(may_last && rng.one_in(3)) },
            longest_span: if may_last { HOUR } else { 3 * SECONDS },
            losses: losses(allowed, rng, nodes as usize),
            records: if is_long {
                MOST_RECORDS
            } else {
                USUAL_RECORDS * eagerness as usize + 20 * requests as usize
            },
        }
    }

    /// Takes away the faults that come at random times.
    pub(super) fn calm_down(&mut self) {
        self.network = Network { delay: self.network.delay, ..Network::reliable() };
        self.link_delays.fill(0);
        (self.storm, self.strikes, self.ambushes, self.restarts) = (0, 0, 0, 0);
        (self.has_echoes, self.limits_reach) = (false, false);
        (self.losses, self.long_spans, self.last_requests) = (0, 0, 0);
    }

    /// Returns the timing of the run, if its faults end at this time.
    pub(super) fn synchrony(&self, stable_from: Time) -> Synchrony {
        match self.timing {
            Timing::Synchronous => Synchrony::Synchronous { bound: self.bound },
            Timing::PartiallySynchronous => {
                Synchrony::PartiallySynchronous { bound: self.bound, stable_from }
            }
            Timing::Asynchronous => Synchrony::Asynchronous,
        }
    }
}

/// Draws the one kind of trouble that the packets have all along, if any. With too much trouble at once, the nodes would
/// finish nothing that they could get wrong.
fn weather(allowed: &Allowed, rng: &mut Rng) -> Weather {
    if !allowed.delays || matches!(allowed.timing, Timing::Synchronous) {
        return Weather::Fair;
    }
    match rng.below(if allowed.crashes > 0 { 10 } else { 7 }) {
        0 => Weather::SlowLinks,
        1 | 2 => Weather::Storm,
        3..=5 => Weather::LimitedReach,
        _ => Weather::Fair,
    }
}

fn ambushes(allowed: &Allowed, rng: &mut Rng) -> u64 {
    u64::from(allowed.crashes_within_events) * ((1 << rng.below(6)) - 1)
}

fn restarts(eagerness: u64, rng: &mut Rng) -> u64 {
    rng.below(6).saturating_sub(4 - eagerness)
}

fn strikes(rng: &mut Rng, is_long: bool) -> u64 {
    if is_long { 1 + rng.below(3) } else { (1 << rng.below(6)) - 1 }
}

pub(crate) fn bound(synchrony: Synchrony) -> Time {
    match synchrony {
        Synchrony::Synchronous { bound } | Synchrony::PartiallySynchronous { bound, .. } => bound,
        Synchrony::Asynchronous => BOUND,
    }
}

fn link_delays(rng: &mut Rng, nodes: u32, has_slow_links: bool) -> Vec<Time> {
    let mut delays = Vec::new();
    for _ in 0..nodes * nodes {
        let scale = if has_slow_links && rng.one_in(2) { MILLIS << (4 + rng.below(5)) } else { 0 };
        delays.push(rng.below(scale));
    }
    delays
}

/// Draws the network. It outlasts the other faults, so it must leave the nodes a fair chance.
fn network(allowed: &Allowed, rng: &mut Rng, given: Network, is_long: bool) -> Network {
    let delay = match rng.below(8) {
        _ if !allowed.delays || matches!(allowed.timing, Timing::Synchronous) => given.delay,
        0 | 1 => given.delay,
        2..=4 => Delay::Uniform(MILLIS, 4 * MILLIS),
        5 if rng.one_in(2) => Delay::Uniform(MILLIS, 150 * MILLIS),
        _ => Delay::Uniform(MILLIS, 20 * MILLIS),
    };
    // Where progress relies on timeouts, a few lost packets in a row undo it.
    let loss = if matches!(allowed.timing, Timing::Asynchronous) { 20 } else { 10 };
    let mut rate = |is_allowed: bool, one_in, percent| {
        Rate::percent(if is_allowed && !is_long && rng.one_in(one_in) { percent } else { 0 })
    };
    Network {
        delay,
        loss: rate(allowed.loss, if allowed.cuts { 4 } else { 2 }, loss),
        duplication: rate(allowed.duplicates, 3, 50),
        late_duplication: rate(allowed.duplicates, 4, 50),
        reordering: rate(allowed.delays, 3, 15),
        ..Network::reliable()
    }
}

/// Draws the kinds of faults. The worst one that is allowed is always among them.
fn kinds(allowed: &Allowed, rng: &mut Rng) -> Vec<Strike> {
    let is_unbounded = !matches!(allowed.timing, Timing::Synchronous);
    let mut kinds = Vec::new();
    for &(kind, is_allowed, weight) in &[
        (Strike::Crash, allowed.crashes > 0, 3),
        (Strike::Cut, allowed.cuts, 3),
        (Strike::Stall, allowed.delays && is_unbounded, 2),
        (Strike::Pause, allowed.pauses, 1),
        (Strike::LateTimer, allowed.pauses && is_unbounded, 1),
        (Strike::LatePacket, allowed.delays && is_unbounded, 2),
        (Strike::OldPackets, allowed.duplicates && is_unbounded, 2),
        (Strike::ClockStep, allowed.clock_steps, 1),
    ] {
        if is_allowed && (kinds.is_empty() || rng.one_in(3)) {
            for _ in 0..weight {
                kinds.push(kind);
            }
        }
    }
    kinds
}

/// Draws the number of nodes that may be lost for good. Without a majority, most guarantees of progress oblige no node.
fn losses(allowed: &Allowed, rng: &mut Rng, nodes: usize) -> usize {
    let minority = nodes.saturating_sub(1) / 2;
    match rng.below(8) {
        _ if allowed.crashes == 0 && !allowed.lasting_cuts => 0,
        _ if allowed.crashes > 0 && !allowed.recovery => {
            if rng.one_in(2) {
                nodes.saturating_sub(2).max(1)
            } else {
                1 + rng.index(nodes.saturating_sub(1))
            }
        }
        0 => nodes.saturating_sub(1),
        1 | 2 => minority,
        _ => 0,
    }
}
