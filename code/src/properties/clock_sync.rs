//! Guarantees of clock synchronisation (notes, section 3.2). They compare the reports of the nodes
//! with their physical clocks, which only the trace shows.

use crate::shared_data::up_in_the_end;
use crate::{Verdict, Violation, ms};
use algorithms::clock::{ClockReport, Correction, Estimate, difference};
use contract::node::{MILLIS, NodeId, SECONDS, Time};
use simulator::clock::{EPOCH, LocalClock};
use simulator::event::PacketId;
use simulator::trace::{Record, Terms, Trace, What};
use std::collections::{BTreeMap, BTreeSet};

/// Maximum drift of a clock in the model, in parts per million.
const MOST_DRIFT: u32 = 50;

/// Half the delay: a client's estimates of the server's clock and of its own skew are wrong by at
/// most half of the time for which request and response were in flight, plus the drift of the
/// clocks in that time.
///
/// Only for clocks that are not set during the run.
pub fn half_the_delay<V>(trace: &Trace<V>) -> Verdict
where
    V: Terms<Indication = ClockReport>,
{
    let clocks = Clocks::of(trace);
    for (index, record) in numbered(trace) {
        let What::Deliver {
            indication: ClockReport::Estimate(Estimate { server, time, skew, .. }),
        } = record.what
        else {
            continue;
        };
        let [own, served] = [record.node, server].map(|node| clocks.steady(node, index));
        let (Some(own), Some(served)) = (own, served) else { continue };
        let [own, served] = [own, served].map(|clock| clock.read(record.at).earliest);
        let off = served.abs_diff(time).max(difference(served, own).abs_diff(skew));
        let (in_flight, since) = exchange(trace, index);
        let allowed = in_flight / 2 + drift(2 * u64::from(MOST_DRIFT), record.at - since) + 2;
        if off > allowed {
            return Err(Violation {
                explanation: format!(
                    "at {} node {} misjudged {server}'s clock by {}, although the round-trip delay was only {}",
                    ms(record.at),
                    record.node,
                    ms(off),
                    ms(in_flight)
                ),
                records: vec![index],
            });
        }
    }
    Ok(())
}

/// The error is bounded: the time of day is wrong by at most the error that the node reports, if a
/// majority of the other nodes has right clocks.
pub fn error_is_bounded<V>(trace: &Trace<V>) -> Verdict
where
    V: Terms<Indication = ClockReport>,
{
    let clocks = Clocks::of(trace);
    for (index, record) in numbered(trace) {
        let What::Deliver {
            indication: ClockReport::Clocks { time_of_day, error: Some(error), .. },
        } = record.what
        else {
            continue;
        };
        let right = EPOCH + record.at;
        if clocks.steady(record.node, index).is_some()
            && clocks.majority_is_right(record.node, index)
            && right.abs_diff(time_of_day) > error
        {
            return Err(Violation {
                explanation: format!(
                    "at {} the clock at {} was off by {}, although its error should have been at most {}",
                    ms(record.at),
                    record.node,
                    ms(right.abs_diff(time_of_day)),
                    ms(error)
                ),
                records: vec![index],
            });
        }
    }
    Ok(())
}

/// The correction follows the rule: a skew below 125 ms is slewed, a skew from 1,000 s on is not
/// corrected, and any other is stepped. The time of day jumps only in a step, and by exactly the
/// skew.
pub fn correction_by_the_rule<V>(trace: &Trace<V>) -> Verdict
where
    V: Terms<Indication = ClockReport>,
{
    // Difference between the time of day and the monotonic clock, as last reported, plus later
    // steps.
    let mut ahead: BTreeMap<NodeId, i64> = BTreeMap::new();
    for (index, record) in numbered(trace) {
        let wrong = |what: String| {
            let explanation = format!("at {} node {} {what}", ms(record.at), record.node);
            Err(Violation { explanation, records: vec![index] })
        };
        match record.what {
            What::Crash { .. } => {
                ahead.remove(&record.node);
            }
            What::Deliver { indication: ClockReport::Corrected { skew, correction } } => {
                if correction != by_the_rule(skew) {
                    return wrong(format!("found itself {} off: {correction:?}", signed(skew)));
                }
                if let Some(ahead) = ahead.get_mut(&record.node)
                    && correction == Correction::Step
                {
                    *ahead += skew;
                }
            }
            What::Deliver { indication: ClockReport::Clocks { time_of_day, monotonic, .. } } => {
                let now = difference(time_of_day, monotonic);
                let before = *ahead.entry(record.node).or_insert(now);
                if before != now {
                    return wrong(format!(
                        "saw its time-of-day clock jump by {}",
                        signed(now - before)
                    ));
                }
            }
            _ => {}
        }
    }
    Ok(())
}

fn by_the_rule(skew: i64) -> Correction {
    match skew.unsigned_abs() {
        small if small < 125 * MILLIS => Correction::Slew,
        large if large >= 1_000 * SECONDS => Correction::Panic,
        _ => Correction::Step,
    }
}

/// The monotonic clock keeps its rate: it never goes backwards, and between two readings it
/// advances by the elapsed time, up to drift and slewing.
pub fn monotonic_keeps_its_rate<V>(trace: &Trace<V>) -> Verdict
where
    V: Terms<Indication = ClockReport>,
{
    let clocks = Clocks::of(trace);
    let mut last: BTreeMap<NodeId, (Time, Time, u64)> = BTreeMap::new();
    for (index, record) in numbered(trace) {
        match record.what {
            What::Crash { .. } => {
                last.remove(&record.node);
            }
            What::Deliver { indication: ClockReport::Clocks { monotonic, .. } } => {
                let new = (record.at, monotonic, index);
                let Some((at, before, earlier)) = last.insert(record.node, new) else { continue };
                let (passed, ran) = (record.at - at, difference(monotonic, before));
                let off = difference(passed, 0).abs_diff(ran);
                if clocks.steady(record.node, index).is_some()
                    && (ran < 0 || off > drift(SLEWED, passed) + 2)
                {
                    return Err(Violation {
                        explanation: format!(
                            "between {} and {}, the monotonic clock at {} went {} by {}",
                            ms(at),
                            ms(record.at),
                            record.node,
                            if ran < 0 { "back" } else { "forward" },
                            ms(ran.unsigned_abs())
                        ),
                        records: vec![earlier, index],
                    });
                }
            }
            _ => {}
        }
    }
    Ok(())
}

/// Returns whether faults lasted for 30 s or more, after which a client may ask only every 64 s, and the run ended
/// before it had to.
fn is_poll_pending<V: Terms>(trace: &Trace<V>) -> bool {
    let is_repair = |record: &&Record<V>| {
        matches!(record.what, What::Heal { .. } | What::Recover | What::Resume | What::Clock { .. })
    };
    let repaired = trace.records.iter().rfind(is_repair).map_or(0, |record| record.at);
    let end = trace.records.last().map_or(0, |record| record.at);
    repaired >= 30 * SECONDS && end < repaired + 64 * SECONDS
}

/// Corrected in the end: a node that was asked for the time corrects its clock before the run
/// ends, if it is up then, and a majority of the other nodes is up and has right clocks. After a long
/// outage it may wait for its next poll.
///
/// A liveness property: check it only when faults have stopped and the run has ended.
pub fn corrected_in_the_end<V>(trace: &Trace<V>) -> Verdict
where
    V: Terms<Indication = ClockReport>,
{
    let (clocks, last) = (Clocks::of(trace), trace.records.len() as u64);
    // Nodes that were asked for the time, and nodes that corrected their clocks, since their last start.
    let mut waiting: BTreeMap<NodeId, u64> = BTreeMap::new();
    let (mut corrected, up) = (BTreeSet::new(), up_in_the_end(trace));
    for (index, record) in numbered(trace) {
        let node = record.node;
        match record.what {
            What::Start | What::Recover => {
                waiting.remove(&node);
                corrected.remove(&node);
            }
            What::Deliver { indication: ClockReport::Corrected { .. } } => {
                corrected.insert(node);
            }
            What::Request { .. } | What::Deliver { indication: ClockReport::Clocks { .. } } => {
                waiting.insert(node, index);
            }
            _ => {}
        }
    }
    let promised = |node: NodeId| {
        let servers = clocks.right(node, last).filter(|server| up.contains(server)).count();
        let has_majority = 2 * servers >= trace.nodes as usize;
        up.contains(&node) && !corrected.contains(&node) && has_majority && !is_poll_pending(trace)
    };
    match waiting.into_iter().find(|&(node, _)| promised(node)) {
        None => Ok(()),
        Some((node, index)) => Err(Violation {
            explanation: format!("the clock of {node} was not corrected before the run ended"),
            records: vec![index],
        }),
    }
}

/// Returns the records with their indices.
fn numbered<V: Terms>(trace: &Trace<V>) -> impl Iterator<Item = (u64, &Record<V>)> {
    (0..).zip(&trace.records)
}

/// Returns the total time for which the request and the response that led to this record were in
/// flight, and when the request was sent.
fn exchange<V: Terms>(trace: &Trace<V>, index: u64) -> (Time, Time) {
    let record = |index: u64| trace.records.get(index as usize);
    let Some(told) = record(index) else { return (0, 0) };
    let (mut in_flight, mut at) = (0, told.cause);
    while let Some((index, record)) = at.zip(at.and_then(record)) {
        if let What::Receive { id, .. } = &record.what {
            let sent = sending(&trace.records[..index as usize], *id).unwrap_or(record.at);
            in_flight += record.at - sent;
            if record.node != told.node {
                return (in_flight, sent);
            }
        }
        at = record.cause;
    }
    (in_flight, told.at)
}

/// Returns when a packet was sent. `earlier` are the records before its arrival.
fn sending<V: Terms>(earlier: &[Record<V>], packet: PacketId) -> Option<Time> {
    let original = PacketId { copy: 0, ..packet };
    let is_it = |it: &&Record<V>| matches!(&it.what, What::Send { id, .. } if *id == original);
    earlier.iter().rfind(is_it).map(|record| record.at)
}

/// Physical clocks of the nodes. For each node: the records that set its clock.
struct Clocks {
    set: BTreeMap<NodeId, Vec<(u64, LocalClock)>>,
    nodes: u32,
}

impl Clocks {
    fn of<V: Terms>(trace: &Trace<V>) -> Self {
        let mut set = BTreeMap::<_, Vec<_>>::new();
        for (index, record) in numbered(trace) {
            if let What::Clock { clock } = record.what {
                set.entry(record.node).or_default().push((index, clock));
            }
        }
        Clocks { set, nodes: trace.nodes }
    }
    /// Returns the clock of this node at the given record, if the clock was set at most once and
    /// its drift is within the model.
    fn steady(&self, node: NodeId, index: u64) -> Option<LocalClock> {
        let set = self.set.get(&node).map_or(&[][..], Vec::as_slice);
        let mut set = set.iter().take_while(|(from, _)| *from <= index);
        let clock = set.next().map_or(LocalClock::default(), |it| it.1);
        let fits = clock.drift_ppm.unsigned_abs() <= MOST_DRIFT;
        (set.next().is_none() && fits).then_some(clock)
    }
    /// Returns whether the clocks of more than half of the other nodes are right.
    fn majority_is_right(&self, node: NodeId, index: u64) -> bool {
        self.right(node, index).count() > (self.nodes as usize - 1) / 2
    }
    /// Returns the other nodes whose clocks are right.
    fn right(&self, node: NodeId, index: u64) -> impl Iterator<Item = NodeId> {
        let others = NodeId::all(self.nodes).filter(move |&other| other != node);
        others.filter(move |&it| self.steady(it, index) == Some(LocalClock::default()))
    }
}

/// Maximum drift of a slewed clock, in parts per million, with a margin for rounding.
const SLEWED: u64 = MOST_DRIFT as u64 + 500 + 2;

fn drift(ppm: u64, span: Time) -> Time {
    (u128::from(span) * u128::from(ppm) / 1_000_000) as Time
}

/// Formats a time span that may be negative.
fn signed(span: i64) -> String {
    format!("{}{}", if span < 0 { "-" } else { "" }, ms(span.unsigned_abs()))
}
