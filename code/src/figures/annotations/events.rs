//! Selects the events of a run that an annotation is about.

use contract::node::{MILLIS, NodeId, Time};
use simulator::trace::{Record, Text, Trace, What};
use std::ops::RangeBounds;

/// Some of the records of a run, in order. Each method narrows the selection.
#[derive(Clone, Debug)]
pub struct Events<'a> {
    trace: &'a Trace<Text>,
    indexes: Vec<usize>,
}

impl<'a> Events<'a> {
    /// Selects all records.
    pub fn of(trace: &'a Trace<Text>) -> Self {
        Events { trace, indexes: (0..trace.records.len()).collect() }
    }

    /// Keeps the records that satisfy a condition.
    pub fn matching(&self, condition: impl Fn(&Record<Text>) -> bool) -> Self {
        self.keeping(|index| condition(&self.trace.records[index]))
    }

    /// Keeps the events at this node.
    pub fn at(&self, node: NodeId) -> Self {
        self.matching(|record| record.node == node)
    }

    /// Keeps the requests of applications.
    pub fn requests(&self) -> Self {
        self.matching(|record| matches!(record.what, What::Request { .. }))
    }

    /// Keeps the events that send a packet.
    pub fn sends(&self) -> Self {
        self.matching(|record| matches!(record.what, What::Send { .. }))
    }

    /// Keeps the events that receive a packet.
    pub fn receipts(&self) -> Self {
        self.matching(|record| matches!(record.what, What::Receive { .. }))
    }

    /// Keeps the indications to applications.
    pub fn deliveries(&self) -> Self {
        self.matching(|record| matches!(record.what, What::Deliver { .. }))
    }

    /// Keeps the timers that expire.
    pub fn timeouts(&self) -> Self {
        self.matching(|record| matches!(record.what, What::Timeout { .. }))
    }

    /// Keeps the writes to stable storage.
    pub fn stores(&self) -> Self {
        self.matching(|record| matches!(record.what, What::Store { .. }))
    }

    /// Keeps the sends and receipts of the packets on one link.
    pub fn on_link(&self, from: NodeId, to: NodeId) -> Self {
        self.matching(|record| match &record.what {
            What::Send { id, .. } | What::Receive { id, .. } => id.from == from && id.to == to,
            _ => false,
        })
    }

    /// Keeps the events whose packet, request, indication, timer or stored change has this text.
    pub fn containing(&self, text: &str) -> Self {
        self.matching(|record| values(record).iter().any(|value| value.contains(text)))
    }

    /// Keeps the events of a period, in whole milliseconds.
    pub fn during(&self, millis: impl RangeBounds<u64>) -> Self {
        self.matching(|record| millis.contains(&(record.at / MILLIS)))
    }

    /// Keeps the event with this position in the selection, from 0.
    pub fn nth(&self, position: usize) -> Self {
        self.keeping(|index| self.indexes.get(position) == Some(&index))
    }

    /// Keeps the last event.
    pub fn last(&self) -> Self {
        self.keeping(|index| self.indexes.last() == Some(&index))
    }

    /// Leaves out the events of another selection.
    pub fn without(&self, other: &Events) -> Self {
        self.keeping(|index| !other.indexes.contains(&index))
    }

    /// Returns a selection for each event.
    pub fn each(&self) -> impl Iterator<Item = Self> {
        self.indexes.iter().map(|&index| Events { trace: self.trace, indexes: vec![index] })
    }

    /// Returns the first record.
    pub fn record(&self) -> Option<&'a Record<Text>> {
        self.indexes.first().map(|&index| &self.trace.records[index])
    }

    /// Returns the time of the first event.
    pub fn time(&self) -> Option<Time> {
        self.record().map(|record| record.at)
    }

    /// Returns the first event's value as the trace prints it, for `sim::printed` to parse.
    pub fn value(&self) -> Option<&'a str> {
        values(self.record()?).first().copied()
    }

    /// Returns the indexes of the records in the trace.
    pub fn indexes(&self) -> &[usize] {
        &self.indexes
    }

    fn keeping(&self, is_kept: impl Fn(usize) -> bool) -> Self {
        let indexes = self.indexes.iter().copied().filter(|&index| is_kept(index)).collect();
        Events { trace: self.trace, indexes }
    }
}

/// Returns the printed values in a record.
fn values(record: &Record<Text>) -> Vec<&str> {
    match &record.what {
        What::Request { request: value, .. }
        | What::Send { packet: value, .. }
        | What::Receive { packet: value, .. }
        | What::Deliver { indication: value }
        | What::Timeout { timer: value, .. } => vec![value],
        What::Store { changes } => changes.iter().map(String::as_str).collect(),
        _ => Vec::new(),
    }
}
