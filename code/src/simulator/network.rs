//! The network between simulated nodes: delay, loss and duplication of packets on directed links.

use crate::random::{Draws, Purpose, below, draws, link};
use contract::model::Links;
use contract::node::{MILLIS, NodeId, Time};
use serde::{Deserialize, Serialize};

/// A probability, in parts per million.
#[derive(
    Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize,
)]
pub struct Rate(pub u32);

impl Rate {
    /// Never.
    pub const NEVER: Rate = Rate(0);
    /// Returns a probability of `percent` %.
    pub const fn percent(percent: u32) -> Rate {
        Rate(percent * 10_000)
    }
    /// Returns whether the probability is 0.
    pub(crate) fn is_never(&self) -> bool {
        self.0 == 0
    }
    /// Returns whether the event happens this time. Uses exactly one draw, whatever the
    /// probability.
    pub(crate) fn strikes(self, draws: &mut Draws) -> bool {
        if self.is_never() {
            draws.skip();
            return false;
        }
        below(draws, 1_000_000) < u64::from(self.0)
    }
}

/// Distribution of the time that packets are in flight.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum Delay {
    /// A constant delay.
    Fixed(Time),
    /// Uniform between the two delays, including both.
    Uniform(Time, Time),
    /// Usually about this long, sometimes ten times and rarely hundreds of times as long.
    HeavyTailed(Time),
}

/// Behaviour of the network, the same for all links, including that from a node to itself.
/// Partitions are faults and not part of it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Network {
    /// Delay of the packets.
    pub delay: Delay,
    /// Probability that a packet is lost.
    pub loss: Rate,
    /// Probability that a duplicate arrives one delay after the packet.
    pub duplication: Rate,
    /// Probability that a duplicate arrives late, after five to twenty delays.
    #[serde(default, skip_serializing_if = "Rate::is_never")]
    pub late_duplication: Rate,
    /// Probability that a duplicate arrives after a hundred to five hundred delays, when the
    /// exchange to which it belongs is long over.
    #[serde(default, skip_serializing_if = "Rate::is_never")]
    pub stale_duplication: Rate,
    /// Probability that a packet takes one to four delays longer, so that later packets overtake
    /// it.
    pub reordering: Rate,
    /// Probability that a link is congested, drawn anew every 100 ms. Packets sent on it then take
    /// ten to a hundred delays longer.
    #[serde(default, skip_serializing_if = "Rate::is_never")]
    pub spikes: Rate,
}

/// Times at which the copies of a packet arrive, measured from the time it was sent. Empty if the
/// packet is lost.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Arrivals {
    /// The packet itself.
    pub first: Option<Time>,
    /// A duplicate soon after it.
    pub second: Option<Time>,
    /// A late duplicate.
    pub late: Option<Time>,
    /// A stale duplicate.
    pub stale: Option<Time>,
}

impl Arrivals {
    /// Returns the number of duplicates.
    pub fn copies(&self) -> usize {
        [self.second, self.late, self.stale].iter().flatten().count()
    }
    /// Iterates over all times, first that of the packet itself.
    pub fn times(self) -> impl Iterator<Item = Time> {
        [self.first, self.second, self.late, self.stale].into_iter().flatten()
    }
}

impl Network {
    /// Returns reliable links: every packet is received once, and packets may be reordered.
    pub const fn reliable() -> Self {
        Network {
            delay: Delay::Uniform(MILLIS, 20 * MILLIS),
            loss: Rate::NEVER,
            duplication: Rate::NEVER,
            late_duplication: Rate::NEVER,
            stale_duplication: Rate::NEVER,
            reordering: Rate::NEVER,
            spikes: Rate::NEVER,
        }
    }
    /// Returns fair-loss links: packets may be lost, duplicated and reordered, but not for ever.
    pub const fn fair_loss() -> Self {
        Network {
            loss: Rate::percent(20),
            duplication: Rate::percent(10),
            reordering: Rate::percent(10),
            ..Network::reliable()
        }
    }
    /// Returns a network for scripted runs: no packet is lost or duplicated, and each takes 10 ms.
    pub const fn calm() -> Self {
        Network { delay: Delay::Fixed(10 * MILLIS), ..Network::reliable() }
    }
    /// Returns the course's link model that covers this network.
    pub fn model(&self) -> Links {
        let doubled = [self.duplication, self.late_duplication, self.stale_duplication];
        let faultless = self.loss.is_never() && doubled.iter().all(Rate::is_never);
        match self.loss {
            // Not even a message that is resent for ever gets through.
            Rate(1_000_000..) => Links::Arbitrary,
            _ if faultless => Links::Reliable,
            _ => Links::FairLoss,
        }
    }
    /// Returns the times at which the copies of the `ordinal`-th packet from `from` to `to` arrive.
    ///
    /// The draws have a fixed order, so that one rate does not affect the draws for another.
    pub fn arrivals(&self, seed: u64, from: NodeId, to: NodeId, ordinal: u64) -> Arrivals {
        let mut draws = draws(seed, Purpose::Packet, link(from, to), ordinal);
        let lost = self.loss.strikes(&mut draws);
        let doubled = self.duplication.strikes(&mut draws);
        let held_up = self.reordering.strikes(&mut draws);
        let more = 1 + below(&mut draws, 4);
        let first = self.delay.draw(&mut draws);
        if lost {
            return Arrivals::default();
        }
        let first = if held_up { first.saturating_mul(1 + more) } else { first };
        let mut second = || first.saturating_add(self.delay.draw(&mut draws));
        let second = doubled.then(&mut second);
        let mut arrivals = Arrivals { first: Some(first), second, ..Arrivals::default() };
        if !(self.late_duplication.is_never() && self.stale_duplication.is_never()) {
            self.echo(seed, from, to, ordinal, &mut arrivals);
        }
        arrivals
    }
    /// Adds late and stale duplicates.
    fn echo(&self, seed: u64, from: NodeId, to: NodeId, ordinal: u64, arrivals: &mut Arrivals) {
        let mut draws = draws(seed, Purpose::Echo, link(from, to), ordinal);
        let late = self.late_duplication.strikes(&mut draws);
        let stale = self.stale_duplication.strikes(&mut draws);
        let delay = self.delay.draw(&mut draws).max(1);
        let after = |delays| Some(arrivals.first?.saturating_add(delay.saturating_mul(delays)));
        let (late_by, stale_by) = (5 + below(&mut draws, 16), 100 + below(&mut draws, 401));
        let (late, stale) =
            (late.then(|| after(late_by)).flatten(), stale.then(|| after(stale_by)).flatten());
        (arrivals.late, arrivals.stale) = (late, stale);
    }
    /// Returns the additional delay of packets that are sent on this link now, due to congestion.
    pub fn congestion(&self, seed: u64, from: NodeId, to: NodeId, now: Time) -> Time {
        if self.spikes.is_never() {
            return 0;
        }
        let mut draws = draws(seed, Purpose::Congestion, link(from, to), now / PERIOD);
        if !self.spikes.strikes(&mut draws) {
            return 0;
        }
        self.delay.draw(&mut draws).saturating_mul(10 + below(&mut draws, 91))
    }
}

impl Delay {
    /// Returns the longest possible delay.
    pub fn longest(self) -> Time {
        match self {
            Delay::Fixed(time) | Delay::Uniform(_, time) => time,
            Delay::HeavyTailed(time) => time.saturating_mul(TAIL[32] / 100),
        }
    }
    /// Returns a typical delay.
    pub(crate) fn usual(self) -> Time {
        match self {
            Delay::Fixed(time) | Delay::HeavyTailed(time) => time,
            Delay::Uniform(least, most) => least / 2 + most / 2,
        }
    }
    fn draw(self, draws: &mut Draws) -> Time {
        match self {
            Delay::Fixed(delay) => delay,
            Delay::Uniform(least, most) => {
                least + below(draws, most.saturating_sub(least).saturating_add(1))
            }
            Delay::HeavyTailed(typical) => {
                let step = below(draws, 256) as usize;
                let (low, high) = (TAIL[step / 8], TAIL[step / 8 + 1]);
                let within = low + (high - low) * (step as u64 % 8) / 8;
                typical.saturating_mul(within) / 100
            }
        }
    }
}

/// Time for which the congestion of a link does not change.
const PERIOD: Time = 100 * MILLIS;

/// Quantiles 0/32 to 32/32 of a Pareto distribution with shape 1.2, in hundredths of its median,
/// limited to 200 times the median. A table, because `powf` gives different results on different
/// machines.
const TAIL: [u64; 33] = [
    56, 58, 59, 61, 63, 65, 67, 69, 71, 74, 77, 80, 83, 87, 91, 95, 100, 106, 112, 119, 127, 137,
    148, 162, 178, 199, 226, 264, 317, 403, 566, 1008, 20_000,
];
