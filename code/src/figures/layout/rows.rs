//! Heights of the records in a picture.
//!
//! Time flows down, but not to scale. Events are as far apart as their labels need, and long idle periods are
//! shortened.

use super::super::Style;
use super::super::story::{End, Story, Times};
use super::COLUMNS;
use super::measure::LINE;
use contract::node::{MILLIS, NodeId, Time};
use simulator::trace::{Loss, What};
use std::collections::BTreeMap;

/// Height of the first event.
pub(super) const TOP: i32 = 64;
/// Distance between events at different times.
const STEP: i32 = 15;
/// Distance from the end of an event to the next event of the same node.
const APART: i32 = 20;
/// Distance from an event to its first effect.
const EFFECT: i32 = 8;
/// Smallest distance from a record to a later time on the axis.
const CLEAR: i32 = 5;
/// Smallest vertical distance between sending and receiving a packet.
const FALL: i32 = 26;
/// Vertical distance for a packet with the median delay.
const USUAL_FALL: i32 = 50;
/// Greatest height of an idle period. Longer periods are shortened to `IDLE_CUT`.
const IDLE: i32 = 110;
const IDLE_CUT: i32 = 56;

/// Additional space above and below the box of a stored record.
const BOX: i32 = 7;

/// An event at a node with its effects at the same time.
#[derive(Clone, Debug)]
pub(super) struct Moment {
    pub(super) node: NodeId,
    pub(super) at: Time,
    /// The records to draw, in order.
    pub(super) records: Vec<usize>,
    /// Whether the event is about links and not about the node.
    pub(super) of_links: bool,
}

/// Heights of all visible records.
pub(super) struct Rows {
    pub(super) y: BTreeMap<usize, i32>,
    /// Heights at which time is shortened, with the duration that is left out.
    pub(super) breaks: Vec<(i32, Time)>,
    /// Heights at which repetitions are left out, with the record that follows them.
    pub(super) folds: Vec<(i32, usize)>,
    /// Height of the beginning of each moment.
    pub(super) starts: Vec<i32>,
    pub(super) bottom: i32,
}

/// Groups the visible records into moments.
pub(super) fn moments(story: &Story, style: &Style) -> Vec<Moment> {
    let mut moments: Vec<Moment> = Vec::new();
    let columns = story.trace.nodes.min(COLUMNS);
    for (index, record) in story.trace.records.iter().enumerate() {
        let of_links = matches!(record.what, What::Cut { .. } | What::Heal { .. });
        if record.node.0 >= columns || !is_drawn(story, style, index) {
            continue;
        }
        let joins = |moment: &Moment| {
            let same_kind = |other: &What<_>| {
                std::mem::discriminant(other) == std::mem::discriminant(&record.what)
            };
            let first = &story.trace.records[moment.records[0]].what;
            if of_links {
                moment.of_links && moment.at == record.at && same_kind(first)
            } else {
                let same = moment.node == record.node && moment.at == record.at;
                same && !moment.of_links && !begins(&record.what)
            }
        };
        match moments.last_mut().filter(|moment| joins(moment)) {
            Some(moment) => moment.records.push(index),
            None => {
                let (node, at, records) = (record.node, record.at, vec![index]);
                moments.push(Moment { node, at, records, of_links });
            }
        }
    }
    moments
}

/// Returns whether this record has a height of its own.
pub(crate) fn is_drawn(story: &Story, style: &Style, index: usize) -> bool {
    if story.hidden.contains(&index) {
        return false;
    }
    if story.annotations.needs(index) {
        return true;
    }
    match &story.trace.records[index].what {
        What::Start
        | What::SetTimer { .. }
        | What::CancelTimer { .. }
        | What::Duplicate { .. }
        | What::Aim => false,
        // The end of a long run may begin after the packet was sent.
        What::Receive { .. } => story.flight(index).is_some(),
        What::Lose { why, .. } => *why == Loss::Down,
        What::Timeout { .. } => style.show.timers,
        What::Store { .. } => style.show.stores,
        What::Choose { .. } => style.show.choices,
        What::Facts { .. } => {
            style.show.facts || story.turns.get(&index).is_some_and(|turn| turn.says.is_some())
        }
        _ => true,
    }
}

/// Returns whether this is an event and not an effect of one.
fn begins(what: &What<crate::Text>) -> bool {
    !matches!(
        what,
        What::Send { .. }
            | What::Deliver { .. }
            | What::Store { .. }
            | What::Choose { .. }
            | What::Facts { .. }
    )
}

/// Assigns a height to every record. `extra` is the additional space above each moment. For a record with a
/// label, `overhang` returns the height of its further lines.
pub(super) fn rows(
    story: &Story,
    moments: &[Moment],
    extra: &[i32],
    overhang: &dyn Fn(usize) -> Option<i32>,
    sends_below_labels: bool,
) -> Rows {
    let (scale, effect) = (Scale::of(story, moments), distance_of_labels(story));
    let (y, breaks, folds, starts) = (BTreeMap::new(), Vec::new(), Vec::new(), Vec::new());
    let mut rows = Rows { y, breaks, folds, starts, bottom: TOP };
    let mut free: BTreeMap<NodeId, i32> = BTreeMap::new();
    let (mut base, mut lowest, mut last) = (TOP, TOP, None);
    for (moment, extra) in moments.iter().zip(extra) {
        let called_at = local_call(story, &rows, moment.records[0]);
        if let Some(last) = last.filter(|&last| last < moment.at && called_at.is_none()) {
            let fold = moment.records.iter().find(|record| story.folds.contains_key(record));
            let (step, cut) = scale.step_over(moment.at - last, fold.is_some());
            if cut && (fold.is_some() || !story.annotations.timeless) {
                rows.breaks.push((lowest + step / 2, moment.at - last));
            }
            rows.folds.extend(fold.map(|&record| (lowest + step / 2, record)));
            base = lowest + step;
            // The axis has room for a time only below all earlier records.
            let shortly = moment.at..=moment.at.saturating_add(MILLIS / 1000);
            if story.named_times.range(shortly).next().is_some() {
                base = base.max(rows.bottom + LINE);
            }
        }
        last = Some(moment.at);
        let mut y = base.max(free.get(&moment.node).copied().unwrap_or(TOP));
        if moment.of_links {
            y = y.max(lowest + LINE);
        }
        if let Some(sent) = sender_height(story, &rows, moment.records[0]) {
            y = y.max(sent);
        }
        y = called_at.unwrap_or(y + extra);
        if moment.of_links {
            base = y + EFFECT;
        }
        rows.starts.push(y);
        let end =
            place_records(story, moment, (y, effect), &mut rows.y, overhang, sends_below_labels);
        free.insert(moment.node, end + APART);
        lowest = lowest.max(y);
        rows.bottom = rows.bottom.max(end);
    }
    rows.raised()
}

/// Returns the distance from an event to the first label that it causes. In a trace without requests and timeouts,
/// the labels name the events themselves, so their dots lie on the ends of the arrows.
fn distance_of_labels(story: &Story) -> i32 {
    let is_cause = |what: &What<_>| matches!(what, What::Request { .. } | What::Timeout { .. });
    if story.trace.records.iter().any(|record| is_cause(&record.what)) { EFFECT } else { 0 }
}

impl Rows {
    /// Returns the times for the axis, with their heights. A time is left out if labels have pushed an earlier record
    /// down to its height, because that record would seem to happen later than it did.
    pub(super) fn ticks(&self, moments: &[Moment], times: Times) -> Vec<(Time, i32)> {
        let (mut starts, mut lowest, mut ticks) = (self.starts.iter().copied(), 0, Vec::new());
        for equal in moments.chunk_by(|a, b| times.number(a.at) == times.number(b.at)) {
            let y = starts.by_ref().take(equal.len()).min().unwrap_or(0);
            if y >= lowest + CLEAR {
                ticks.push((equal[0].at, y));
            }
            let records = equal.iter().flat_map(|moment| &moment.records);
            lowest = records.map(|record| self.y[record]).fold(lowest, i32::max);
        }
        ticks
    }

    /// Moves everything up so that there is no unused space above the first moment.
    fn raised(mut self) -> Self {
        let by = self.starts.iter().min().map_or(0, |highest| highest - TOP);
        let heights = self.y.values_mut().chain(&mut self.starts);
        let breaks = self.breaks.iter_mut().map(|(y, _)| y);
        let folds = self.folds.iter_mut().map(|(y, _)| y);
        heights.chain(breaks).chain(folds).for_each(|y| *y -= by);
        self.bottom -= by;
        self
    }
}

/// Returns the durations of the periods that are shortened.
pub(super) fn left_out(story: &Story, moments: &[Moment]) -> Vec<Time> {
    let scale = Scale::of(story, moments);
    let cut = |pair: &[Moment]| {
        let span = pair[1].at.saturating_sub(pair[0].at);
        let fold = pair[1].records.iter().any(|record| story.folds.contains_key(record));
        scale.step_over(span, fold).1.then_some(span)
    };
    moments.windows(2).filter_map(cut).collect()
}

/// Returns the height of the call that this record receives, if it comes from another part of the same node.
fn local_call(story: &Story, rows: &Rows, record: usize) -> Option<i32> {
    let flight = story.flight(record).filter(|flight| flight.end == End::Received(record))?;
    rows.y.get(&flight.sent).copied().filter(|_| story.annotations.is_local(flight.id))
}

/// Returns the smallest `y` at which a receipt may be drawn, given the height at which its packet was sent.
fn sender_height(story: &Story, rows: &Rows, record: usize) -> Option<i32> {
    let flight = story.flight(record).filter(|flight| flight.end != End::Open)?;
    let sent = rows.y.get(&flight.sent).filter(|_| flight.sent != record)?;
    let columns = flight.id.from.0.abs_diff(flight.id.to.0).clamp(1, 3) as i32;
    Some(sent + FALL + (columns - 1) * FALL / 2)
}

/// Assigns heights within a moment. Effects are slightly below their cause, labels do not overlap, and packets to the
/// same node start at different points.
fn place_records(
    story: &Story,
    moment: &Moment,
    (start, effect): (i32, i32),
    heights: &mut BTreeMap<usize, i32>,
    overhang: &dyn Fn(usize) -> Option<i32>,
    sends_below_labels: bool,
) -> i32 {
    let (mut y, mut free) = (start, start);
    let mut sends: BTreeMap<NodeId, i32> = BTreeMap::new();
    for (i, &index) in moment.records.iter().enumerate() {
        if let What::Send { id, .. } = &story.trace.records[index].what {
            if i > 0 && sends.is_empty() {
                y += EFFECT;
            }
            if sends_below_labels {
                y = y.max(free - EFFECT);
            }
            y = y.max(sends.get(&id.to).map_or(y, |last| last + LINE));
            // A send has a label beside the lifeline only if it is a named instant.
            if let Some(more) = overhang(index) {
                y = y.max(free);
                free = y + LINE + more;
            }
            sends.insert(id.to, y);
        } else if let Some(more) = overhang(index) {
            let around = if story.annotations.boxed.contains(&index) { BOX } else { 0 };
            y = free.max(if i == 1 { y + effect } else { y }) + if i > 0 { around } else { 0 };
            free = y + LINE + more + around;
        }
        heights.insert(index, y);
    }
    y.max(free - LINE)
}

/// Scale of the time axis: `pixels` for each `span`.
struct Scale {
    span: u128,
    pixels: u128,
}

impl Scale {
    /// Chooses the scale so that a packet with the median delay has the usual slope.
    fn of(story: &Story, moments: &[Moment]) -> Self {
        let records = &story.trace.records;
        let delay = |end| match end {
            End::Received(at) => Some(at),
            _ => None,
        };
        let delays = story.flights.iter().filter_map(|flight| {
            delay(flight.end).map(|end| records[end].at.saturating_sub(records[flight.sent].at))
        });
        let mut spans: Vec<Time> = delays.filter(|&delay| delay > 0).collect();
        let mut pixels = USUAL_FALL;
        if spans.is_empty() {
            let gaps = moments.windows(2).map(|pair| pair[1].at.saturating_sub(pair[0].at));
            spans = gaps.filter(|&gap| gap > 0).collect();
            pixels = 30;
        }
        spans.sort_unstable();
        let span = spans.get(spans.len() / 2).copied().unwrap_or(1);
        Scale { span: u128::from(span), pixels: pixels as u128 }
    }

    /// Like [`step`](Self::step), for periods that may contain folded repetitions.
    fn step_over(&self, span: Time, fold: bool) -> (i32, bool) {
        if fold { (IDLE_CUT, true) } else { self.step(span) }
    }

    /// Returns the number of pixels for a time span, and whether the span is shortened.
    fn step(&self, span: Time) -> (i32, bool) {
        let pixels = u128::from(span) * self.pixels / self.span;
        match i32::try_from(pixels) {
            Ok(pixels) if pixels <= IDLE => (pixels.max(STEP), false),
            _ => (IDLE_CUT, true),
        }
    }
}
