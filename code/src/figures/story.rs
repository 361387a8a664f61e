//! Information derived from a trace: where each packet arrived, and which messages were buffered.

use super::annotations::Annotations;
use super::held::{self, Held};
use super::layers::{self, Nested};
use super::repeats::{self, Fold};
use super::standing::{self, Turn};
use super::{Layers, Style, never};
use contract::node::{MILLIS, Time};
use simulator::event::PacketId;
use simulator::trace::{Loss, Text, Trace, What};
use std::collections::{BTreeMap, BTreeSet};

/// A trace with the information derived from it. Records are referred to by their indexes in the trace.
#[derive(Clone, Debug)]
pub struct Story<'a> {
    /// The run.
    pub trace: &'a Trace<Text>,
    /// All packets in the order in which they were sent. Duplicates are listed where they were made.
    pub flights: Vec<Flight<'a>>,
    /// Buffered messages, by the records of their deliveries.
    pub held: BTreeMap<usize, Held>,
    /// Receipts of messages that are never delivered at that node.
    pub never: BTreeSet<usize>,
    /// Records that are not drawn.
    pub hidden: BTreeSet<usize>,
    /// Folded repetitions, by the record that follows them.
    pub folds: BTreeMap<usize, Fold>,
    /// Changes of the nodes' standing, by record.
    pub turns: BTreeMap<usize, Turn>,
    /// What a figure adds to the picture.
    pub(crate) annotations: Annotations,
    /// The times that a text names, and that the axis must therefore show.
    pub(crate) named_times: BTreeSet<Time>,
    /// Finds the visible part of packets, if lower layers are hidden.
    nested: Option<Nested<'a>>,
    /// Deliveries of buffered messages, by the records of their receipts.
    until: BTreeMap<usize, usize>,
    /// Number of the packet to which a record belongs, by record.
    of_record: BTreeMap<usize, usize>,
}

/// A packet in flight.
#[derive(Clone, Copy, Debug)]
pub struct Flight<'a> {
    /// Name of the packet.
    pub id: PacketId,
    /// Record of the `Send`.
    pub sent: usize,
    /// Record of the `Send`, or of the `Duplicate` for a copy.
    pub began: usize,
    /// Content of the packet, or the part of it that belongs to the visible layer.
    pub packet: &'a str,
    /// End of the flight.
    pub end: End,
}

/// End of a packet's flight.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum End {
    /// The packet was received, in this record.
    Received(usize),
    /// The packet was lost, in this record and for this reason.
    Lost(usize, Loss),
    /// The packet was still in flight at the end of the run.
    Open,
}

impl<'a> Story<'a> {
    /// Reads a trace and removes everything that the style does not show.
    pub fn drawn(trace: &'a Trace<Text>, style: &Style) -> Self {
        let mut story = Story::unfolded(trace, style);
        if style.layers != Layers::All {
            repeats::fold(&mut story, style);
        }
        if !style.only.is_empty() {
            story.keep(&style.only);
        }
        story
    }

    /// Returns the story as a figure with these annotations tells it.
    #[cfg(feature = "pages")]
    pub(crate) fn annotated(mut self, annotations: &Annotations) -> Self {
        self.hidden.retain(|&index| !annotations.needs(index));
        self.hide(&annotations.omitted.iter().copied().collect::<Vec<_>>());
        self.folds.retain(|index, _| !annotations.omitted.contains(index));
        Story { annotations: annotations.clone(), ..self }
    }

    /// Reads a trace and removes the layers that the style does not show, but keeps repeated packets.
    pub fn unfolded(trace: &'a Trace<Text>, style: &Style) -> Self {
        let mut story = Story::of(trace);
        story.turns = standing::turns(trace, style);
        if style.layers != Layers::All {
            story.nested = Some(layers::focus(&mut story, style));
        }
        story
    }

    /// Hides all records except the chosen ones and the beginnings and ends of their packets.
    fn keep(&mut self, chosen: &BTreeSet<usize>) {
        let mut shown = chosen.clone();
        for flight in &self.flights {
            let end = match flight.end {
                End::Received(end) | End::Lost(end, _) => end,
                End::Open => flight.began,
            };
            let ends = [flight.sent, flight.began, end];
            if chosen.contains(&flight.began) || chosen.contains(&end) {
                shown.extend(ends);
            }
        }
        let rest = (0..self.trace.records.len()).filter(|index| !shown.contains(index));
        self.hide(&rest.collect::<Vec<_>>());
    }

    /// Reads a trace without hiding anything.
    pub fn of(trace: &'a Trace<Text>) -> Self {
        let held = held::find(trace);
        let until = held.iter().map(|(&delivery, held)| (held.received, delivery)).collect();
        let never = never::find(trace);
        let (flights, of_record) = (Vec::new(), BTreeMap::new());
        let (hidden, folds, turns) = (BTreeSet::new(), BTreeMap::new(), BTreeMap::new());
        let mut story = Story {
            trace,
            flights,
            held,
            never,
            hidden,
            folds,
            turns,
            annotations: Annotations::default(),
            named_times: BTreeSet::new(),
            nested: None,
            until,
            of_record,
        };
        story.follow_packets();
        story
    }

    /// Keeps the packets for which `shown` returns a content, and hides all others.
    pub(super) fn keep_flights(&mut self, shown: impl Fn(usize) -> Option<&'a str>) {
        let flights = std::mem::take(&mut self.flights);
        let mut numbers = Vec::new();
        for (number, flight) in flights.into_iter().enumerate() {
            let packet = shown(number);
            numbers.push(packet.map(|_| self.flights.len()));
            self.flights.extend(packet.map(|packet| Flight { packet, ..flight }));
        }
        for (record, number) in std::mem::take(&mut self.of_record) {
            match numbers[number] {
                Some(number) => _ = self.of_record.insert(record, number),
                None => _ = self.hidden.insert(record),
            }
        }
    }

    /// Returns the visible part of a packet.
    pub fn shown<'b>(&self, packet: &'b str) -> &'b str {
        match &self.nested {
            Some(nested) => nested.shown(packet),
            None => packet,
        }
    }

    /// Hides these records and the packets that begin with them.
    pub(super) fn hide(&mut self, records: &[usize]) {
        self.hidden.extend(records);
        let hidden = &self.hidden;
        let flights: Vec<Option<&str>> = self
            .flights
            .iter()
            .map(|flight| (!hidden.contains(&flight.began)).then_some(flight.packet))
            .collect();
        self.keep_flights(|flight| flights[flight]);
    }

    /// Returns the number of the packet to which this record belongs.
    pub(super) fn flight_number(&self, record: usize) -> Option<usize> {
        self.of_record.get(&record).copied()
    }

    /// Returns the packet to which this record belongs.
    pub fn flight(&self, record: usize) -> Option<&Flight<'a>> {
        self.of_record.get(&record).map(|&flight| &self.flights[flight])
    }

    /// Returns the delivery of the message that this receipt brought, if the message was buffered.
    pub fn held_until(&self, receipt: usize) -> Option<usize> {
        self.until.get(&receipt).copied()
    }

    /// Returns whether a message that waits is in a buffer. At nodes with roles, as in Raft, it is in the log instead.
    pub(super) fn has_buffers(&self) -> bool {
        self.turns.is_empty()
    }

    /// Returns the first crash of the same node after this record.
    pub fn crash_after(&self, record: usize) -> Option<usize> {
        let node = self.trace.records[record].node;
        let later = self.trace.records.iter().enumerate().skip(record + 1);
        let mut crashes =
            later.filter(|(_, r)| r.node == node && matches!(r.what, What::Crash { .. }));
        crashes.next().map(|(index, _)| index)
    }

    fn follow_packets(&mut self) {
        let mut open: BTreeMap<PacketId, usize> = BTreeMap::new();
        for (index, record) in self.trace.records.iter().enumerate() {
            let flight = match &record.what {
                What::Send { id, packet } => {
                    let (sent, began, end) = (index, index, End::Open);
                    self.flights.push(Flight { id: *id, sent, began, packet, end });
                    self.flights.len() - 1
                }
                // From here on, show the packet as the adversary changed it.
                What::Forge { id, packet, .. } => {
                    if let Some(&flight) = open.get(id) {
                        self.flights[flight].packet = packet;
                    }
                    continue;
                }
                What::Duplicate { id } => {
                    let Some(&first) = open.get(&PacketId { copy: 0, ..*id }) else { continue };
                    let first = self.flights[first];
                    self.flights.push(Flight { id: *id, began: index, end: End::Open, ..first });
                    self.flights.len() - 1
                }
                What::Receive { id, .. } | What::Lose { id, .. } => {
                    let Some(&flight) = open.get(id) else { continue };
                    self.flights[flight].end = match record.what {
                        What::Lose { why, .. } => End::Lost(index, why),
                        _ => End::Received(index),
                    };
                    flight
                }
                _ => continue,
            };
            open.insert(self.flights[flight].id, flight);
            self.of_record.insert(index, flight);
        }
    }
}

/// Formats points in time in milliseconds: exactly if that takes few digits, else with as many digits as it takes to
/// distinguish most times of the run.
#[derive(Clone, Copy, Debug)]
pub struct Times {
    digits: u32,
}

impl Times {
    /// Chooses the number of digits for the times of this run: at most two, and one from 100 ms on. Times that are less
    /// than a microsecond apart count as equal.
    pub fn of(trace: &Trace<Text>) -> Self {
        let shown = trace.records.iter().filter(|r| !matches!(r.what, What::SetTimer { .. }));
        let mut times: Vec<Time> =
            shown.map(|record| round(record.at, 3).saturating_mul(1_000)).collect();
        times.dedup();
        let most = if times.last() < Some(&(100 * MILLIS)) { 2 } else { 1 };
        let exact = |digits| times.iter().all(|at| at % (MILLIS / 10_u64.pow(digits)) == 0);
        let apart = |digits| {
            let equal = times.windows(2).filter(|it| round(it[0], digits) == round(it[1], digits));
            4 * equal.count() < times.len()
        };
        let digits = (0..=most).find(|&d| exact(d)).or_else(|| (0..most).find(|&d| apart(d)));
        Times { digits: digits.unwrap_or(most) }
    }

    /// Formats `at` in milliseconds, without the unit.
    pub fn number(self, at: Time) -> String {
        let unit = 10_u64.pow(self.digits);
        let rounded = round(at, self.digits);
        let (whole, part) = (rounded / unit, rounded % unit);
        if part == 0 {
            return whole.to_string();
        }
        let text = format!("{whole}.{part:0width$}", width = self.digits as usize);
        text.trim_end_matches('0').to_string()
    }

    /// Formats a duration without the unit, in whole milliseconds from 10 ms on, and like [`number`](Self::number)
    /// below that.
    pub fn rough(self, span: Time) -> String {
        if span < 10 * MILLIS { self.number(span) } else { round(span, 0).to_string() }
    }

    /// Formats `at` in milliseconds, with the unit.
    pub fn ms(self, at: Time) -> String {
        format!("{} ms", self.number(at))
    }
}

/// Converts nanoseconds to milliseconds with this number of decimal digits, as an integer without the decimal point.
fn round(at: Time, digits: u32) -> u64 {
    let unit = 10_u64.pow(6 - digits.min(6));
    at.saturating_add(unit / 2) / unit
}
