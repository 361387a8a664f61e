//! A run as text. It is written while the run is played, so that it can be reported even if an event never ends.

use contract::layer::NodeId;
use simulator::{Record, Text, Trace, What};

/// The number of bytes that are kept of what one event prints.
const MOST_PRINTED_IN_EVENT: usize = 2_000;

/// A text about an event, which is named by the index of its first record.
pub(crate) struct Note {
    pub(crate) event: usize,
    pub(crate) node: NodeId,
    pub(crate) text: String,
}

/// A run so far.
pub(crate) struct Journal {
    pub(crate) seed: u64,
    /// The index of its kind among the kinds of runs.
    pub(crate) kind: usize,
    /// The description of that kind.
    pub(crate) about: &'static str,
    pub(crate) trace: Trace<Text>,
    /// The event that is being handled. It is not yet in the trace.
    pub(crate) handling: Option<Record<Text>>,
    /// The state of a node after each event that changed it.
    pub(crate) states: Vec<Note>,
    /// The total length of those states.
    pub(crate) state_bytes: usize,
    /// The first event after which the state was not noted, because there were too many.
    pub(crate) states_end: Option<usize>,
    pub(crate) printed: Vec<Note>,
    /// The records that show what went wrong.
    pub(crate) marked: Vec<u64>,
}

impl Journal {
    pub(crate) const EMPTY: Journal = Journal {
        seed: 0,
        kind: 0,
        about: "",
        trace: Trace { version: simulator::trace::VERSION, nodes: 0, records: Vec::new() },
        handling: None,
        states: Vec::new(),
        state_bytes: 0,
        states_end: None,
        printed: Vec::new(),
        marked: Vec::new(),
    };

    /// Adds to the output of the event that `node` is handling.
    pub(crate) fn print(&mut self, node: NodeId, text: &str) {
        let event = self.trace.records.len();
        if !matches!(&*self.printed, [.., last] if last.event == event) {
            self.printed.push(Note { event, node, text: String::new() });
        }
        if let [.., note] = &mut *self.printed
            && note.text.len() <= MOST_PRINTED_IN_EVENT
        {
            note.text += &crate::words::shortened(text, MOST_PRINTED_IN_EVENT - note.text.len());
        }
    }

    /// Ends the trace with the event that is being handled, and marks it. Returns its index.
    pub(crate) fn break_off(&mut self) -> Option<usize> {
        let event = self.trace.records.len();
        self.trace.records.push(self.handling.take()?);
        self.marked.push(event as u64);
        Some(event)
    }

    /// Returns whether a node's handler is called at this record.
    pub(crate) fn is_handled(&self, index: usize) -> bool {
        matches!(
            self.trace.records[index].what,
            What::Start
                | What::Request { .. }
                | What::Receive { .. }
                | What::Timeout { .. }
                | What::Recover
        )
    }

    /// Returns the greatest number of records, up to `most`, that ends between two events.
    pub(crate) fn whole_events(&self, mut most: usize) -> usize {
        if most >= self.trace.records.len() {
            return self.trace.records.len();
        }
        while most > 0 && !self.is_handled(most) {
            most -= 1;
        }
        most
    }
}
