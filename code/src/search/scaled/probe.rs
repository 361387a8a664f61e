//! What a draft has shown: the timers that the nodes set, and the packets that they send.

use crate::fingerprint::{content, shape};
use contract::layer::{Fact, NodeId, SECONDS, Time};
use scenarios::{Run, Scenario};
use simulator::erased::Erased;
use simulator::{EventId, PacketId, Record, What};
use std::collections::BTreeMap;

/// A probe ends at this many records. A longer run would only repeat itself.
const MOST_RECORDS: usize = 12_000;
/// The time in which nodes whose timers are short get something done.
pub(super) const MOMENT: Time = 2 * SECONDS;
/// A longer timer is left alone, because a run may last a day at most.
const LONGEST_TIMER: Time = 2 * 3_600 * SECONDS;
/// A run waits for the longest timer only if the shortest expires at most this many times meanwhile.
const MOST_TICKS: u64 = 200;

#[derive(Clone, Copy)]
pub(super) struct Timer {
    pub(super) node: NodeId,
    pub(super) set: Time,
    pub(super) due: Time,
    pub(super) cause: Cause,
}

/// The event in which a timer is set.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Cause {
    /// The start or the recovery of its node, or another timer.
    Own,
    Request,
    Packet(PacketId),
}

impl Timer {
    /// Returns the timer that this record sets, if it sets one for which a run can wait.
    fn set_in(record: &Record<Erased>, all: &[Record<Erased>]) -> Option<Self> {
        let What::SetTimer { due, .. } = record.what else { return None };
        let cause = match record.cause.map(|event| &all[event as usize].what) {
            Some(What::Request { .. }) => Cause::Request,
            Some(&What::Receive { id, .. }) => Cause::Packet(id),
            _ => Cause::Own,
        };
        let timer = Timer { node: record.node, set: record.at, due, cause };
        (1..=LONGEST_TIMER).contains(&timer.length()).then_some(timer)
    }

    /// Returns a number that timers of about the same length share.
    pub(super) fn magnitude(&self) -> u64 {
        self.length().ilog2().into()
    }

    pub(super) fn length(&self) -> Time {
        self.due - self.set
    }
}

#[derive(Clone, Copy)]
pub(super) struct Packet {
    pub(super) id: PacketId,
    pub(super) sent: Time,
    /// The time of its first arrival, if it has arrived.
    pub(super) arrived: Option<Time>,
    pub(super) shape: u64,
    pub(super) content: u64,
}

#[derive(Default)]
pub(super) struct Probe {
    pub(super) timers: Vec<Timer>,
    /// Those of them that have expired, each with its name in a script.
    pub(super) expired: Vec<(Timer, EventId)>,
    /// In the order in which they are sent.
    pub(super) packets: Vec<Packet>,
    /// The packets that make their receivers store something, each with the time of that.
    pub(super) news: Vec<(Time, PacketId)>,
    /// The nodes that report that they lead, each with the time of that report.
    pub(super) leaders: Vec<(Time, NodeId)>,
    /// The time of the last request, store or indication.
    pub(super) last_work: Time,
}

impl Probe {
    pub(super) fn of(scenario: &Scenario, run: &Run, until: Time) -> Result<Self, String> {
        let mut world = scenario.open(run)?;
        world.limit(MOST_RECORDS);
        // If a node fails, the finished run shows that too.
        let _ = world.finish(until);
        let trace = world.simulator().and_then(|it| it.trace.as_ref());
        Ok(Probe::read(trace.map_or(&[][..], |trace| &trace.records)))
    }

    fn read(records: &[Record<Erased>]) -> Self {
        let (mut probe, mut places) = (Probe::default(), BTreeMap::new());
        for record in records {
            let at = record.at;
            match record.what {
                What::SetTimer { .. } => probe.timers.extend(Timer::set_in(record, records)),
                What::Timeout { ref timer, ordinal } => {
                    let set =
                        record.cause.and_then(|it| Timer::set_in(&records[it as usize], records));
                    let name = |node| EventId::Timer { node, timer: format!("{timer:?}"), ordinal };
                    probe.expired.extend(set.map(|it| (it, name(it.node))));
                }
                What::Send { id, ref packet } => {
                    places.insert(id, probe.packets.len());
                    let (shape, content) = (shape(packet), content(packet));
                    probe.packets.push(Packet { id, sent: at, arrived: None, shape, content });
                }
                What::Receive { id, .. } => {
                    if let Some(place) = places.remove(&id) {
                        probe.packets[place].arrived = Some(at);
                    }
                }
                What::Store { .. } => {
                    if let Some(&What::Receive { id, .. }) =
                        record.cause.map(|it| &records[it as usize].what)
                    {
                        probe.news.push((at, id));
                    }
                    probe.last_work = at;
                }
                What::Request { .. } | What::Deliver { .. } => probe.last_work = at,
                What::Facts { ref facts } if facts.iter().any(Fact::is_leader) => {
                    probe.leaders.push((at, record.node));
                }
                _ => {}
            }
        }
        probe
    }

    pub(super) fn longest_timer(&self) -> Time {
        self.timers.iter().map(Timer::length).max().unwrap_or(0)
    }

    /// Returns whether a run can afford to wait this long while the nodes are running.
    pub(super) fn can_wait(&self, span: Time) -> bool {
        let has_expired = |timer: &&Timer| timer.length() < span;
        let shortest = self.timers.iter().filter(has_expired).map(Timer::length).min();
        span <= 2 * MOMENT || shortest.is_none_or(|shortest| span / shortest <= MOST_TICKS)
    }

    /// Returns the time in which the nodes get something done: three of their longest timers that a run can wait for.
    pub(super) fn settling_time(&self) -> Time {
        let mut spans: Vec<_> = self.timers.iter().map(|timer| 3 * timer.length()).collect();
        spans.sort_unstable();
        let affordable = spans.partition_point(|&span| self.can_wait(span));
        spans[..affordable].last().map_or(0, |&span| span).clamp(MOMENT / 2, LONGEST_TIMER / 4)
    }
}

/// Groups items by their kinds, so that a rare kind is drawn as often as a frequent one.
pub(super) fn by_kind<T: Copy>(
    items: impl Iterator<Item = T>,
    kind: impl Fn(&T) -> u64,
) -> Vec<Vec<T>> {
    let mut groups = BTreeMap::<_, Vec<_>>::new();
    for item in items {
        groups.entry(kind(&item)).or_default().push(item);
    }
    groups.into_values().collect()
}
