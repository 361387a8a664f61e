//! Annotations, which turn the picture of a run into a figure that makes one point.
//!
//! They change only the drawing. Take the numbers in their texts from the run, so that the two cannot disagree.
//!
//! ```
//! use distsys::draw::annotations::{Annotations, Events};
//! use distsys::layer::names::A;
//! use distsys::lectures::CourseRun;
//!
//! let played = (CourseRun::named("R3.1").unwrap().play)();
//! let run = Events::of(&played.trace);
//! let (asks, hears) = (run.at(A).sends(), run.at(A).receipts());
//! let annotations = Annotations::new().instant(&asks, "t1").wait(&asks, &hears, "waits");
//! let html = annotations.figure("ntp", "The client waits.", &played.trace, &played.style);
//! assert!(html.contains("t1</text>"));
//! assert!(annotations.missing(&played.trace, &played.style).is_empty());
//! ```

mod events;
#[cfg(feature = "pages")]
pub(crate) mod shapes;

pub use events::Events;

use contract::node::{NodeId, Time};
use simulator::event::PacketId;
use std::collections::{BTreeMap, BTreeSet};
use std::ops::RangeInclusive;

/// The annotations of one figure. Records are referred to by their indexes in the trace.
#[derive(Clone, Debug, Default)]
pub struct Annotations {
    /// Whether the axis of milliseconds is left out.
    pub(crate) timeless: bool,
    /// Texts in the place of the usual labels.
    pub(crate) labels: BTreeMap<usize, String>,
    /// Texts beside the lifelines, for named instants and stored records.
    pub(crate) asides: BTreeMap<usize, String>,
    /// The asides that are stored records.
    pub(crate) boxed: BTreeSet<usize>,
    pub(crate) periods: Vec<Period>,
    pub(crate) lines: Vec<(Time, String)>,
    pub(crate) groups: Vec<(RangeInclusive<NodeId>, String)>,
    pub(crate) faded: BTreeSet<usize>,
    pub(crate) omitted: BTreeSet<usize>,
    pub(crate) wrong: BTreeSet<usize>,
    /// Descriptions of the annotations that did not find their events.
    pub(crate) misplaced: Vec<String>,
}

/// The time between two events of one node.
#[derive(Clone, Debug)]
pub(crate) struct Period {
    pub(crate) from: usize,
    pub(crate) to: usize,
    pub(crate) text: String,
    /// Whether the node waits. Otherwise it carries out an operation.
    #[cfg_attr(not(feature = "pages"), expect(dead_code, reason = "only figures draw the bar"))]
    pub(crate) is_wait: bool,
}

impl Annotations {
    /// Starts a figure without the axis of milliseconds, since most points depend only on the order of events.
    pub fn new() -> Self {
        Annotations { timeless: true, ..Annotations::default() }
    }

    /// Draws the axis of milliseconds.
    pub fn with_axis(self) -> Self {
        Annotations { timeless: false, ..self }
    }

    /// Replaces the labels of these events, or of the packets that they send. An empty text removes them.
    pub fn label(mut self, events: &Events, text: &str) -> Self {
        let texts = self.some(events, text).into_iter().map(|index| (index, text.to_string()));
        self.labels.extend(texts);
        self
    }

    /// Names an instant, beside the lifeline. The text replaces any other that the event has there.
    pub fn instant(mut self, event: &Events, text: &str) -> Self {
        if let Some(index) = self.one(event, text) {
            self.asides.insert(index, text.to_string());
        }
        self
    }

    /// Shows in a box what a node stores after this event. The style need not show the event.
    pub fn record(mut self, event: &Events, text: &str) -> Self {
        self.boxed.extend(event.indexes().first());
        self.instant(event, text)
    }

    /// Draws an operation as a bar on the lifeline, between two events of one node. The text may be empty.
    pub fn operation(self, from: &Events, to: &Events, text: &str) -> Self {
        self.period(from, to, text, false)
    }

    /// Draws a wait as an amber bar, like an [`operation`](Self::operation).
    pub fn wait(self, from: &Events, to: &Events, text: &str) -> Self {
        self.period(from, to, text, true)
    }

    /// Draws a line across all nodes, at this time of the run.
    pub fn line(mut self, at: Time, text: &str) -> Self {
        self.lines.push((at, text.to_string()));
        self
    }

    /// Draws a box around the lifelines that are parts of one node. Their packets to each other are local calls, which
    /// take no time and are therefore horizontal.
    pub fn group(mut self, parts: RangeInclusive<NodeId>, name: &str) -> Self {
        self.groups.push((parts, name.to_string()));
        self
    }

    /// Draws these events faintly. The packets that they send also lose their labels, unless these are replaced.
    pub fn fade(mut self, events: &Events) -> Self {
        let indexes = self.some(events, "faded");
        self.faded.extend(indexes);
        self
    }

    /// Leaves out these events and the packets that they send. The transcript still has them.
    pub fn omit(mut self, events: &Events) -> Self {
        let indexes = self.some(events, "omitted");
        self.omitted.extend(indexes);
        self
    }

    /// Circles these events in red, because they violate a guarantee.
    pub fn wrong(mut self, events: &Events) -> Self {
        let indexes = self.some(events, "wrong");
        self.wrong.extend(indexes);
        self
    }

    /// Returns whether a packet stays within one node.
    pub(crate) fn is_local(&self, id: PacketId) -> bool {
        let has_both =
            |parts: &RangeInclusive<_>| parts.contains(&id.from) && parts.contains(&id.to);
        id.from != id.to && self.groups.iter().any(|(parts, _)| has_both(parts))
    }

    /// Returns whether an annotation needs this record, so that it is drawn whatever the style says.
    pub(crate) fn needs(&self, index: usize) -> bool {
        let is_an_end = |period: &Period| period.from == index || period.to == index;
        self.asides.contains_key(&index) || self.periods.iter().any(is_an_end)
    }

    fn period(mut self, from: &Events, to: &Events, text: &str, is_wait: bool) -> Self {
        let node = |event: &Events| event.record().map(|record| record.node);
        match self.one(from, text).zip(self.one(to, text)) {
            Some((start, end)) if start < end && node(from) == node(to) => {
                self.periods.push(Period { from: start, to: end, text: text.to_string(), is_wait });
            }
            Some(_) => {
                self.misplaced.push(format!("{text:?} needs two events of one node, in order"));
            }
            None => {}
        }
        self
    }

    fn some(&mut self, events: &Events, text: &str) -> Vec<usize> {
        if events.indexes().is_empty() {
            self.misplaced.push(format!("{text:?} selects no event"));
        }
        events.indexes().to_vec()
    }

    fn one(&mut self, event: &Events, text: &str) -> Option<usize> {
        if let &[index] = event.indexes() {
            return Some(index);
        }
        self.misplaced.push(format!("{text:?} selects {} events, not one", event.indexes().len()));
        None
    }
}
