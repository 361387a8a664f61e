//! Divides the width of a box among the nodes, and breaks the labels into lines that fit there.

use super::{Space, times, wordings};
use crate::label::{cut, message, sender};
use crate::layout::Look;
use crate::layout::fit::wrapped;
use crate::layout::measure::{Letters, text_width};
use crate::layout::rows::Moment;
use crate::layout::shapes::Frame;
use crate::layout::spots::{ARROW, SIDE};
use crate::story::{End, Flight, Story};
use crate::{Style, Text};
use contract::node::NodeId;
use simulator::trace::What;
use std::collections::BTreeMap;

/// The width for each node below which a picture has no times at its left edge, unless a text names one.
const WITH_TIMES: i32 = 88;
/// The least and the greatest distance between two lifelines in a box with room to spare.
const GAP: (i32, i32) = (170, 280);
/// The least margin, which has room for a mark's short arrow, and that for a packet that loops back.
const MARGIN: (i32, i32) = (22, 34);
/// The free space between a label and the next lifeline, or the edge.
pub(super) const EDGE: i32 = 4;
/// Distance from a lifeline to a note in small letters. A note has no short arrow, and so can stand nearer,
/// unless it has a ring.
const NEAR: (i32, i32) = (12, 16);
/// The greatest numbers of lines on an arrow, beside a lifeline, and at a marked event.
const LINES: (usize, usize, usize) = (2, 3, 7);

/// Whether the first and the last node have their labels in the margins, or between the lifelines like the others.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Margins {
    WithLabels,
    Bare,
}

/// One way to word a label, in lines that fit its room.
pub(super) struct Wording {
    pub(super) text: String,
    /// Whether it has less than the full text.
    pub(super) is_shortened: bool,
}

/// All that stays the same while events are moved apart.
pub(super) struct Plan<'a> {
    pub(super) frame: Frame<'a>,
    pub(super) space: Space,
    pub(super) letters: Letters,
    pub(super) names: Vec<String>,
    /// The wordings beside a lifeline and on an arrow, by record and with the longest first.
    pub(super) beside: BTreeMap<usize, Vec<Wording>>,
    pub(super) on_arrow: BTreeMap<usize, Vec<Wording>>,
}

impl<'a> Plan<'a> {
    pub(super) fn of(
        story: &'a Story<'a>,
        style: &'a Style,
        moments: &[Moment],
        space: Space,
        letters: Letters,
        margins: Margins,
    ) -> Self {
        let mut frame = Frame::of(story, style, moments);
        frame.sends_below_labels = true;
        let nodes = frame.nodes().max(1).cast_signed();
        let gutter = times::width(&frame, moments);
        let has_room = (space.width - gutter) / nodes >= WITH_TIMES;
        frame.gutter = if has_room || !story.named_times.is_empty() { gutter } else { 0 };
        let names = names(&frame, (space.width - frame.gutter) / nodes);
        let (beside, on_arrow) = (BTreeMap::new(), BTreeMap::new());
        let mut plan = Plan { frame, space, letters, names, beside, on_arrow };
        plan.divide(margins);
        plan.word_events(margins);
        plan.word_packets();
        plan
    }

    /// Returns the letters of a label beside a lifeline, and its distance from there.
    pub(super) fn setting(&self, index: usize, look: Look) -> (Letters, i32) {
        match look {
            Look::Deliver => (self.letters.bold(), SIDE),
            Look::Request => (self.letters, SIDE),
            _ if self.letters == Letters::USUAL => (self.letters, SIDE),
            _ => (
                self.letters,
                if self.frame.style.marked.contains(&index) { NEAR.1 } else { NEAR.0 },
            ),
        }
    }

    /// Returns whether the sending or the arrival of a packet is marked.
    pub(super) fn is_marked(&self, flight: &Flight) -> bool {
        let marked = &self.frame.style.marked;
        marked.contains(&flight.began)
            || matches!(flight.end, End::Received(end) if marked.contains(&end))
    }

    /// Returns the distance from a lifeline to the next one on this side, or to the edge.
    pub(super) fn room(&self, node: NodeId, side: i32) -> i32 {
        let Frame { columns, gutter, width, .. } = &self.frame;
        let (at, x) = (node.0 as usize, columns[node.0 as usize]);
        match side {
            ..0 => x - at.checked_sub(1).map_or(*gutter, |left| columns[left]),
            _ => columns.get(at + 1).unwrap_or(width) - x,
        }
    }

    /// Sets the margins and the equal gaps between the lifelines.
    fn divide(&mut self, margins: Margins) {
        let nodes = self.frame.nodes().max(1).cast_signed();
        let usable = self.space.width - self.frame.gutter;
        let longest = self
            .frame
            .arrow_texts
            .values()
            .map(|it| self.letters.width(&wordings::of_packet(it)[0]));
        let ample = (longest.max().unwrap_or(0) + ARROW).clamp(GAP.0, GAP.1);
        let most = match (margins, nodes) {
            (Margins::Bare, 2..) => 0,
            (_, 1) => usable - MARGIN.0,
            _ => (usable / (nodes + 1)).max((usable - ample * (nodes - 1)) / 2),
        };
        let last = NodeId(nodes.cast_unsigned() - 1);
        let (left, right) = (self.margin(NodeId(0), -1, most), self.margin(last, 1, most));
        let right = right.min(usable - left);
        let gap = ((usable - left - right) / (nodes - 1).max(1)).clamp(MARGIN.0, ample);
        let inner = std::iter::repeat_n(gap, last.0 as usize);
        self.frame.set_gaps([left].into_iter().chain(inner).chain([right]).collect());
    }

    /// Returns the margin beside an outer node: the room that its labels need, up to `most`.
    fn margin(&self, node: NodeId, side: i32, most: i32) -> i32 {
        let Frame { story, side_texts, .. } = &self.frame;
        let is_its_side = self.frame.side(node) == side;
        let own =
            side_texts.iter().filter(|it| is_its_side && story.trace.records[*it.0].node == node);
        let needs = own.clone().map(|(&index, (text, look))| {
            self.room_for(index, *look, &wordings::of_event(text)[0])
        });
        let loops =
            story.flights.iter().filter(|it| is_its_side && it.id.from == node && it.id.to == node);
        let loop_labels = loops.map(|it| {
            let text = self.frame.arrow_text(it.began).map(|it| wordings::of_packet(it).remove(0));
            self.letters.width(&text.unwrap_or_default()) + MARGIN.1 + EDGE
        });
        let loop_label = loop_labels.max();
        let half_name = self.names.get(node.0 as usize).map_or(0, |it| name_width(it) / 2 + EDGE);
        let least = half_name.max(if loop_label.is_some() { MARGIN.1 } else { MARGIN.0 });
        // The margin grows by up to a half for the longest word of a marked label, which must not be left out.
        let marked = own.filter(|(index, _)| self.frame.style.marked.contains(index));
        let words = marked.flat_map(|(&index, (text, look))| {
            text.split_whitespace().map(move |word| self.room_for(index, *look, word))
        });
        let most = words.fold(most, i32::max).min(most * 3 / 2);
        needs.chain(loop_label).max().unwrap_or(0).min(most).max(least)
    }

    /// Returns the width that a text takes beside the lifeline of this record.
    fn room_for(&self, index: usize, look: Look, text: &str) -> i32 {
        let (letters, distance) = self.setting(index, look);
        letters.width(text) + distance + 2 * EDGE
    }

    fn word_events(&mut self, margins: Margins) {
        for (index, (text, look)) in std::mem::take(&mut self.frame.side_texts) {
            let node = self.frame.story.trace.records[index].node;
            let text = match unclear_sender(self.frame.story, index) {
                Some(sender) => format!("{text} from {}", self.frame.style.name(sender)),
                None => text,
            };
            let is_inside = margins == Margins::Bare && self.frame.nodes() > 1;
            let usual = self.frame.side(node);
            let side = if is_inside && !self.frame.is_inner(node) { -usual } else { usual };
            let (letters, distance) = self.setting(index, look);
            let lines = if self.frame.style.marked.contains(&index) { LINES.2 } else { LINES.1 };
            let room = self.room(node, side) - distance - 2 * EDGE;
            // A narrow block of the same words may still fit between arrows, and a wide one across the next lifeline.
            let rooms = [room, room / 2, room.max(self.frame.width / 2)];
            let fitting = fitting(&wordings::of_event(&text), letters, &rooms, lines);
            // The rows leave room for the longest wording.
            let longest = fitting.first().map_or_default(|it| it.text.clone());
            self.frame.side_texts.insert(index, (longest, look));
            self.beside.insert(index, fitting);
        }
    }

    fn word_packets(&mut self) {
        for flight in &self.frame.story.flights {
            let (from, to) = (flight.id.from, flight.id.to);
            let Some(text) = self.frame.arrow_text(flight.began) else { continue };
            if self.frame.column(from).and(self.frame.column(to)).is_none() {
                continue;
            }
            let room = match to.cmp(&from) as i32 {
                0 => self.room(from, self.frame.side(from)) - MARGIN.1,
                side => self.room(from, side) - 6 * EDGE,
            };
            let lines = LINES.0 + usize::from(self.is_marked(flight));
            let fitting = fitting(&wordings::of_packet(text), self.letters, &[room], lines);
            self.on_arrow.insert(flight.began, fitting);
        }
    }
}

/// Breaks each wording into lines of each of these widths, and returns the results that need no more than `lines`.
fn fitting(wordings: &[String], letters: Letters, widths: &[i32], lines: usize) -> Vec<Wording> {
    let ways = wordings
        .iter()
        .enumerate()
        .flat_map(|(rank, text)| widths.iter().map(move |width| (rank, text, width)));
    let broken = ways.map(|(rank, text, &width)| Wording {
        text: wrapped(text, letters.as_usual(width.max(1))),
        is_shortened: rank > 0,
    });
    let mut fitting: Vec<_> =
        broken.filter(|it| !it.text.is_empty() && it.text.lines().count() <= lines).collect();
    fitting.dedup_by(|one, other| one.text == other.text);
    fitting
}

/// Returns the width of a node's name, which is bold and larger than other text.
pub(super) fn name_width(name: &str) -> i32 {
    text_width(name) * 5 / 4
}

/// Returns the names of the nodes, each of which has `room`. If they need more, they lose their roles in brackets.
/// Names that are still too wide stand at two heights, where each has the room of two.
fn names(frame: &Frame, room: i32) -> Vec<String> {
    let whole: Vec<String> = NodeId::all(frame.nodes()).map(|it| frame.style.name(it)).collect();
    if whole.iter().all(|name| name_width(name) <= room) {
        return whole;
    }
    let short = |name: &String| {
        let name = name.split(" (").next().unwrap_or(name);
        let mut ways = (1..=name.chars().count()).rev().map(|letters| cut(name, letters));
        ways.find(|it| name_width(it) <= room * 8 / 5)
            .unwrap_or_else(|| name.chars().take(1).collect())
    };
    whole.iter().map(short).collect()
}

/// Returns the sender of the message that this record delivers, if another node was asked to send the same message.
fn unclear_sender(story: &Story, index: usize) -> Option<NodeId> {
    let records = &story.trace.records;
    let What::Deliver { indication } = &records[index].what else { return None };
    let (from, delivered) = (sender(indication)?, message(indication));
    let from = NodeId::all(story.trace.nodes).find(|it| it.to_string() == from)?;
    let asks_for_it = |what: &What<Text>| matches!(what, What::Request { request, .. } if request.contains(delivered) && message(request) == delivered);
    records.iter().any(|it| it.node != from && asks_for_it(&it.what)).then_some(from)
}
