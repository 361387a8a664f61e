//! Events, causes and timestamps, extracted from a trace.

use crate::Violation;
use crate::causality::Event;
use algorithms::clock::logical::{ClockRequest, Happened, Stamped};
use contract::layer::Value;
use contract::node::NodeId;
use simulator::event::PacketId;
use simulator::trace::{Record, Terms, Trace, What};
use std::cmp::Ordering;
use std::collections::{BTreeMap, BTreeSet};

/// Events of a run whose nodes have logical clocks.
#[derive(Clone, Debug)]
pub struct Stamps<T> {
    /// Events of the execution.
    pub events: Vec<Event>,
    /// Timestamp of each event, or `None` if a crash prevented the node from reporting it.
    pub times: Vec<Option<T>>,
    /// Record of each event in the trace.
    pub records: Vec<u64>,
    cut_short: BTreeSet<usize>,
}

impl<T: Value> Stamps<T> {
    /// Reads a trace, in which each request and each receipt is an event.
    ///
    /// A trace without packets, such as the model checker's, shows a receipt only through the
    /// node's report. All messages must then differ.
    pub fn of<V, M: Value>(trace: &Trace<V>) -> Self
    where
        V: Terms<Request = ClockRequest<M>, Indication = Stamped<T, M>>,
    {
        let (events, times, records) = (vec![], vec![], vec![]);
        let stamps = Stamps { events, times, records, cut_short: BTreeSet::new() };
        let (sent, said) = (BTreeMap::new(), Vec::new());
        let mut reader =
            Reader { stamps, of_record: BTreeMap::new(), sent, said, stored: BTreeSet::new() };
        for (index, record) in (0..).zip(&trace.records) {
            reader.read(index, record);
        }
        reader.stamps
    }

    /// Returns the events with a timestamp.
    pub fn stamped(&self) -> impl Iterator<Item = (usize, &T)> + Clone {
        self.times.iter().enumerate().filter_map(|(event, time)| Some((event, time.as_ref()?)))
    }

    /// Returns whether the node crashed within the event.
    pub fn is_cut_short(&self, event: usize) -> bool {
        self.cut_short.contains(&event)
    }

    /// Returns all pairs of different events with timestamps.
    pub(super) fn pairs(&self) -> impl Iterator<Item = ((usize, &T), (usize, &T))> {
        let others = move |a: (usize, _)| self.stamped().filter(move |b| a.0 != b.0);
        self.stamped().flat_map(move |a| others((a.0, ())).map(move |b| (a, b)))
    }

    pub(super) fn violation(&self, a: (usize, &T), b: (usize, &T), relation: &str) -> Violation {
        let of = |(event, time): (usize, &T)| {
            let node = self.events[event].node;
            let number = self.events[..=event].iter().filter(|other| other.node == node).count();
            format!("{node}'s event {number} has timestamp {time:?}")
        };
        let explanation = format!("{} and {}, {relation}", of(a), of(b));
        Violation { explanation, records: vec![self.records[a.0], self.records[b.0]] }
    }

    /// Also says how the timestamps compare, because they may be right and their order wrong. Numbers speak for themselves.
    pub(super) fn misordered(&self, a: (usize, &T), b: (usize, &T), relation: &str) -> Violation
    where
        T: PartialOrd,
    {
        if format!("{:?}", a.1).parse::<u64>().is_ok() {
            return self.violation(a, b, relation);
        }
        let order = match a.1.partial_cmp(b.1) {
            Some(Ordering::Less) => "the first compares as less",
            Some(Ordering::Equal) => "they compare as equal",
            Some(Ordering::Greater) => "the first compares as greater",
            None => "they are incomparable",
        };
        self.violation(a, b, &format!("and {order}, {relation}"))
    }
}

/// State while a trace is read.
struct Reader<'a, T, M> {
    stamps: Stamps<T>,
    /// Event that begins at each record.
    of_record: BTreeMap<u64, usize>,
    /// Event in which each packet was sent.
    sent: BTreeMap<PacketId, usize>,
    /// Requests to send: the sender, the receiver, the message, and the event.
    said: Vec<(NodeId, NodeId, &'a M, usize)>,
    /// Events that wrote to stable storage.
    stored: BTreeSet<usize>,
}

impl<'a, T: Value, M: Value> Reader<'a, T, M> {
    fn read<V>(&mut self, index: u64, record: &'a Record<V>)
    where
        V: Terms<Request = ClockRequest<M>, Indication = Stamped<T, M>>,
    {
        let node = record.node;
        let event = record.cause.and_then(|cause| self.of_record.get(&cause)).copied();
        match (&record.what, event) {
            (What::Request { request, .. }, _) => {
                let event = self.add(index, Event { node, received: None });
                if let ClockRequest::Send { to, msg } = request {
                    self.said.push((node, *to, msg, event));
                }
            }
            (What::Receive { id, .. }, _) => {
                let received = self.sent.get(&PacketId { copy: 0, ..*id }).copied();
                self.add(index, Event { node, received });
            }
            (What::Send { id, .. }, Some(event)) => {
                self.sent.insert(*id, event);
            }
            (What::Deliver { indication }, event) => {
                let event = event.unwrap_or_else(|| self.uncaused(index, node, &indication.event));
                self.stamps.times[event] = Some(indication.time.clone());
            }
            (What::Store { .. }, Some(event)) => {
                self.stored.insert(event);
            }
            (What::Crash { .. }, Some(event)) => self.cut_short(event),
            _ => {}
        }
    }

    /// Adds an event, and returns its index.
    fn add(&mut self, record: u64, event: Event) -> usize {
        self.stamps.events.push(event);
        self.stamps.times.push(None);
        self.stamps.records.push(record);
        let place = self.stamps.events.len() - 1;
        self.of_record.insert(record, place);
        place
    }

    /// Returns the event that a node reports if the trace does not name its cause: the node's last
    /// event, or a receipt that is not in the trace.
    fn uncaused(&mut self, index: u64, node: NodeId, event: &Happened<M>) -> usize {
        let Happened::Received { from, msg } = event else {
            let last = self.stamps.events.iter().rposition(|event| event.node == node);
            return last.unwrap_or_else(|| self.add(index, Event { node, received: None }));
        };
        let same =
            |said: &&(NodeId, NodeId, &M, usize)| (said.0, said.1, said.2) == (*from, node, msg);
        let received = self.said.iter().find(same).map(|&(.., event)| event);
        self.add(index, Event { node, received })
    }

    /// Marks an event in which the node crashed. If the event left nothing on disk, the received
    /// packet counts as lost.
    fn cut_short(&mut self, event: usize) {
        self.stamps.cut_short.insert(event);
        if self.stamps.times[event].is_none() && !self.stored.contains(&event) {
            self.stamps.events[event].received = None;
        }
    }
}
