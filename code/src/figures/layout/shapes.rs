//! The frame of a picture: the columns, the texts and their widths.

use super::super::Style;
use super::super::story::{End, Flight, Story, Times};
use super::measure::{LINE, overhang, text_width};
use super::rows::{Moment, Rows, left_out, rows};
use super::spots::{ARROW, SIDE};
use super::texts::{abridged, break_text, side_text};
use super::{COLUMNS, Look};
use contract::node::NodeId;
use simulator::trace::Loss;
use std::collections::{BTreeMap, BTreeSet};

/// Parts of the layout that stay the same or only get wider while labels are placed.
pub(super) struct Frame<'a> {
    pub(super) story: &'a Story<'a>,
    pub(super) style: &'a Style,
    /// Positions of the lifelines.
    pub(super) columns: Vec<i32>,
    pub(super) width: i32,
    /// Right edge of the times.
    pub(super) gutter: i32,
    pub(super) times: Times,
    /// Space to the left of each lifeline, and to the right of the last one.
    gaps: Vec<i32>,
    pub(super) side_texts: BTreeMap<usize, (String, Look)>,
    pub(super) arrow_texts: BTreeMap<usize, String>,
    /// Packets that are drawn faintly, by the record that began them.
    quiet: BTreeSet<usize>,
    moment_of: BTreeMap<usize, usize>,
    /// Whether a packet leaves below the last line of the label before it, and not beside its first.
    pub(super) sends_below_labels: bool,
}

/// Returns the space that the times at the left edge need.
fn axis_width(story: &Story<'_>, moments: &[Moment], times: Times) -> i32 {
    let numbers = moments.iter().map(|moment| times.number(moment.at));
    let breaks = left_out(story, moments).into_iter().map(|span| break_text(times, span));
    numbers.chain(breaks).map(|text| text_width(&text)).fold(text_width("ms"), i32::max) + 6
}

impl<'a> Frame<'a> {
    pub(super) fn of(story: &'a Story<'a>, style: &'a Style, moments: &[Moment]) -> Self {
        let numbered = moments.iter().enumerate();
        let moment_of: BTreeMap<usize, usize> =
            numbered.flat_map(|(i, moment)| moment.records.iter().map(move |&r| (r, i))).collect();
        let text = |&index: &usize| Some((index, side_text(story, style, index)?));
        let side_texts = moment_of.keys().filter_map(text).collect();
        let times = Times::of(story.trace);
        let annotations = &story.annotations;
        let gutter = if annotations.timeless { 0 } else { axis_width(story, moments, times) };
        let is_faded = |flight: &Flight| annotations.faded.contains(&flight.sent);
        let arrow_text = |flight: &Flight| {
            if let Some(text) = annotations.labels.get(&flight.began) {
                return (!text.is_empty()).then(|| (flight.began, text.clone()));
            }
            // A duplicate starts at the same point as the original packet, so `copy` is enough.
            let label = || abridged(&(style.label)(flight.packet), style.width);
            let text = if flight.id.copy > 0 { "copy".into() } else { label() };
            (!is_faded(flight)).then_some((flight.began, text))
        };
        let arrow_texts = story.flights.iter().filter_map(arrow_text).collect();
        let quiet =
            story.flights.iter().filter(|flight| is_faded(flight) || (style.quiet)(flight.packet));
        let quiet = quiet.map(|flight| flight.began).collect();
        let (columns, gaps, width) = (Vec::new(), Vec::new(), 0);
        let mut frame = Frame {
            story,
            style,
            columns,
            width,
            gutter,
            times,
            gaps,
            side_texts,
            arrow_texts,
            quiet,
            moment_of,
            sends_below_labels: false,
        };
        frame.space([148, 148, 150, 140][frame.nodes().saturating_sub(1).min(3) as usize], ARROW);
        frame
    }

    /// Returns the heights of all records, with space for their labels.
    pub(super) fn rows(&self, moments: &[Moment], extra: &[i32]) -> Rows {
        let overhang = |index| Some(overhang(&self.side_text(index)?.0));
        rows(self.story, moments, extra, &overhang, self.sends_below_labels)
    }

    /// Returns the text beside the lifeline for a record.
    pub(super) fn side_text(&self, index: usize) -> Option<&(String, Look)> {
        self.side_texts.get(&index)
    }

    /// Returns the text on the arrow that begins with this record.
    pub(super) fn arrow_text(&self, index: usize) -> Option<&String> {
        self.arrow_texts.get(&index)
    }

    /// Returns whether the packet that begins with this record is drawn faintly.
    pub(super) fn is_quiet(&self, index: usize) -> bool {
        self.quiet.contains(&index)
    }

    /// Returns the width of a node's name, which is larger than other text.
    pub(super) fn name_width(&self, node: NodeId) -> i32 {
        text_width(&self.style.name(node)) * 5 / 4
    }

    /// Returns the position of a node's lifeline, if it is drawn.
    pub(super) fn column(&self, node: NodeId) -> Option<i32> {
        self.columns.get(node.0 as usize).copied()
    }

    /// Returns the side of a node's labels: the left margin for the first of several nodes, and the right side for all
    /// others.
    pub(super) fn side(&self, node: NodeId) -> i32 {
        if node.0 == 0 && self.nodes() > 1 { -1 } else { 1 }
    }

    /// Returns whether a node's labels can be on both sides of its lifeline.
    pub(super) fn is_inner(&self, node: NodeId) -> bool {
        node.0 > 0 && node.0 + 1 < self.nodes()
    }

    pub(super) fn nodes(&self) -> u32 {
        self.story.trace.nodes.min(COLUMNS)
    }

    /// Moves the columns as close together as their texts allow, but at least `least` apart. `bare` is the length of an
    /// arrow beside its label.
    pub(super) fn space(&mut self, least: i32, bare: i32) {
        let last = self.nodes().saturating_sub(1) as usize;
        // The first and the last gap are the margins.
        let mut gaps = vec![least; last + 2];
        (gaps[0], gaps[last + 1]) = (30, 30);
        for node in NodeId::all(self.nodes()) {
            let half = self.name_width(node) / 2 + 16;
            for gap in &mut gaps[node.0 as usize..node.0 as usize + 2] {
                *gap = half.max(*gap);
            }
        }
        for (right, gap) in (1..).zip(&mut gaps[1..=last]) {
            let names = self.name_width(NodeId(right - 1)) + self.name_width(NodeId(right));
            *gap = (names / 2 + 4).max(*gap);
        }
        let events = self.side_texts.iter().map(|(&index, (text, _))| (index, text));
        let periods = self.story.annotations.periods.iter();
        for (index, text) in events.chain(periods.map(|period| (period.from, &period.text))) {
            let node = self.story.trace.records[index].node;
            let gap = node.0 as usize + usize::from(self.side(node) > 0);
            let is_margin = gap == 0 || gap > last;
            let room = text_width(text) + SIDE + if is_margin { 8 } else { bare * 2 / 5 };
            gaps[gap] = room.max(gaps[gap]);
        }
        for flight in &self.story.flights {
            let (from, to) = (flight.id.from.0 as usize, flight.id.to.0 as usize);
            let to_right = to > from || (to == from && self.side(flight.id.from) > 0);
            let gap = from + usize::from(to_right);
            let Some(gap) = gaps.get_mut(gap) else { continue };
            let more = if from == to { SIDE + 36 } else { bare };
            *gap = (self.arrow_text(flight.began).map_or(0, |it| text_width(it)) + more).max(*gap);
        }
        self.set_gaps(gaps);
    }

    /// Sets the space to the left of each lifeline, and to the right of the last one.
    pub(super) fn set_gaps(&mut self, gaps: Vec<i32>) {
        self.gaps = gaps;
        self.set_columns();
    }

    fn set_columns(&mut self) {
        self.columns.clear();
        self.width = self.gutter;
        for gap in &self.gaps {
            self.width += gap;
            self.columns.push(self.width);
        }
        // The last position is the right edge.
        self.columns.truncate(self.nodes() as usize);
    }

    /// Adds space between all columns, unless that makes the picture wider than `most`.
    pub(super) fn widen(&mut self, more: i32, most: i32) {
        if self.width + more * self.nodes().saturating_sub(1) as i32 <= most {
            let last = self.gaps.len() - 1;
            self.gaps[1..last].iter_mut().for_each(|gap| *gap += more);
            self.set_columns();
        }
    }

    /// Adds space for the labels of these records. For packets, it is added above the sending in even rounds, and above
    /// the end in odd rounds.
    pub(super) fn lower(&self, extra: &mut [i32], records: &[usize], round: usize) {
        let moment = |record: usize| self.moment_of.get(&record).copied();
        let lower = records.iter().filter_map(|&index| {
            let Some(flight) = self.story.flight(index) else { return moment(index) };
            let own = moment(flight.sent)?;
            let end = match flight.end {
                End::Received(end) | End::Lost(end, Loss::Down) => moment(end)?,
                _ => own + 1,
            };
            let is_level = self.story.annotations.is_local(flight.id);
            Some(if round.is_multiple_of(2) || end == extra.len() || is_level { own } else { end })
        });
        for moment in lower.collect::<BTreeSet<_>>() {
            extra[moment] += LINE * 3 / 4;
        }
    }
}
