//! Finds the messages that were buffered: received at one time and delivered later.
//!
//! A trace does not record this directly. If a packet leads to the delivery of a message that is not in it, the message
//! must have been buffered. It came in an earlier packet of which nothing had been delivered.

use super::label::{contains, message, sender};
use contract::node::NodeId;
use simulator::trace::{Text, Trace, What};
use std::collections::{BTreeMap, BTreeSet, VecDeque};

/// Greatest number of received packets considered for each node, to keep the search linear for long runs.
const HOLDS: usize = 256;

/// A message that was delivered later than it was received.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Held {
    /// Record of its receipt.
    pub received: usize,
    /// The delivery for which it had to wait, if that is known.
    pub awaited: Option<usize>,
}

/// Returns the buffered messages by the records of their deliveries.
pub(super) fn find(trace: &Trace<Text>) -> BTreeMap<usize, Held> {
    let mut finder = Finder { trace, waiting: BTreeMap::new(), stored: BTreeSet::new() };
    let mut held = BTreeMap::new();
    // Deliveries of messages that came in the packet that led to the delivery.
    let mut direct: BTreeMap<usize, usize> = BTreeMap::new();
    for index in 0..trace.records.len() {
        let Some(received) = finder.step(index) else { continue };
        let event = finder.event_behind(index);
        if Some(received) == event {
            direct.insert(received, index);
        } else if !event.is_some_and(|event| matches!(trace.records[event].what, What::Recover)) {
            let awaited = event.and_then(|event| direct.get(&event).copied());
            held.insert(index, Held { received, awaited });
        }
    }
    held
}

struct Finder<'a> {
    trace: &'a Trace<Text>,
    /// Receipts of packets of which nothing has been delivered yet, by node.
    waiting: BTreeMap<NodeId, VecDeque<usize>>,
    /// Receipts that led to a store, and so survive a crash.
    stored: BTreeSet<usize>,
}

impl Finder<'_> {
    /// Processes one record. For a delivery, returns the receipt of the message.
    fn step(&mut self, index: usize) -> Option<usize> {
        let record = &self.trace.records[index];
        let event = self.event_behind(index);
        let found = match &record.what {
            What::Deliver { indication } => {
                Some(self.receipt_of(record.node, indication, event)?)
            }
            _ => None,
        };
        let waiting = self.waiting.entry(record.node).or_default();
        match &record.what {
            What::Receive { .. } => {
                waiting.push_back(index);
                if waiting.len() > HOLDS {
                    waiting.pop_front();
                }
            }
            // A Raft node keeps nothing of a request that it rejects.
            What::Send { packet, .. } if packet.contains("success: false") => {
                waiting.retain(|&receipt| Some(receipt) != event);
            }
            What::Store { .. } => self.stored.extend(event),
            What::Crash { .. } => waiting.retain(|receipt| self.stored.contains(receipt)),
            _ => waiting.retain(|&receipt| Some(receipt) != found),
        }
        found
    }

    /// Returns the receipt that brought a message: the one that led to the delivery if it contains the message, else
    /// the earliest one from the sender of the message, else the earliest one from any node.
    fn receipt_of(&self, node: NodeId, indication: &str, event: Option<usize>) -> Option<usize> {
        let message = message(indication);
        // Returns the sender of a received packet that contains the message.
        let source = |receipt: &usize| match &self.trace.records[*receipt].what {
            What::Receive { id, packet } if contains(packet, message) => Some(id.from.to_string()),
            _ => None,
        };
        let waiting = self.waiting.get(&node)?;
        let brought = waiting.iter().copied().filter(|it| source(it).is_some());
        event
            .filter(|event| waiting.contains(event) && source(event).is_some())
            .or_else(|| brought.min_by_key(|it| source(it).as_deref() != sender(indication)))
    }

    /// Returns the event that led to this record, such as a receipt, a timeout or a recovery.
    fn event_behind(&self, index: usize) -> Option<usize> {
        let mut index = index;
        loop {
            // Causes come before their effects. This check ends the loop even for invalid files.
            let cause = usize::try_from(self.trace.records[index].cause?).ok()?;
            if cause >= index {
                return None;
            }
            index = cause;
            match self.trace.records[index].what {
                What::Receive { .. }
                | What::Timeout { .. }
                | What::Request { .. }
                | What::Recover
                | What::Start => return Some(index),
                _ => {}
            }
        }
    }
}
