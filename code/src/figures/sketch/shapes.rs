//! The lifelines, arrows, marks and labels of a sketch.

use super::draft::{BEHIND_LOOP, LOOP, SketchDraft, name_width, narrow, stamp_width, width_beside};
use super::{Cut, Event, Kind, Message};
use crate::layout::cuts::separate;
use crate::layout::measure::{LINE, Letters, Point};
use crate::layout::occupancy::Occupancy;
use crate::layout::settle::Attempt;
use crate::layout::spots::{along, beside_loop};
use crate::layout::{Arrow, Label, Layout, Look, Mark, MarkKind, Place, Span, SpanKind, Tip};
use std::cmp::Reverse;
use std::collections::BTreeMap;
use std::iter::once;

/// Height of the names, and top of the lifelines.
const NAMES: i32 = 22;
const LIFELINE: i32 = 34;
/// Space below the last event.
const AFTER: i32 = 26;

struct Placer<'a> {
    draft: &'a SketchDraft<'a>,
    columns: Vec<i32>,
    rows: Vec<i32>,
    occupancy: Occupancy,
    marks: Vec<Mark>,
    homeless: Vec<usize>,
    crossed: Vec<usize>,
}

/// Places all shapes. Arrows whose labels failed most often in earlier attempts are labelled first.
pub(super) fn place_all(draft: &SketchDraft, failures: &BTreeMap<usize, u32>) -> Attempt {
    let (sketch, columns, rows) = (draft.sketch, draft.columns(), draft.rows());
    let numbered = (sketch.events.len()..).zip(&sketch.messages);
    let arrows = numbered.map(|(index, message)| arrow(draft, &columns, &rows, index, message));
    let mut arrows: Vec<Arrow> = arrows.collect();
    let ends = arrows.iter().map(|arrow| arrow.to.y);
    let bottom = ends.chain(rows.last().copied()).fold(LIFELINE, i32::max) + AFTER;
    let bar = |cut: &Cut| Span {
        index: Some(cut.start),
        x: right_of(&columns, cut.node),
        top: rows[cut.start] + LINE * 2 / 3,
        bottom: cut.end.map_or(bottom, |end| rows[end] - LINE * 2 / 3),
        kind: SpanKind::Cut,
    };
    let blocked = |it: &Arrow| it.end.is_some_and(|end| sketch.events[end].kind == Kind::Blocked);
    let occupancy =
        separate(&columns, &mut arrows, sketch.cuts.iter().map(bar).collect(), &blocked);
    let (marks, homeless, crossed) = (Vec::new(), Vec::new(), Vec::new());
    let mut placer = Placer { draft, columns, rows, occupancy, marks, homeless, crossed };
    for (name, &x) in sketch.nodes.iter().zip(&placer.columns) {
        let place = Place::level(Point::at(x, NAMES), name_width(name));
        placer.occupancy.add(Label { index: None, text: name.clone(), look: Look::Name, place });
    }
    for (index, event) in sketch.events.iter().enumerate() {
        placer.event(index, event);
    }
    arrows.sort_by_key(|arrow| Reverse(failures.get(&arrow.index)));
    for arrow in arrows {
        let label = &sketch.messages[arrow.index - sketch.events.len()].label;
        placer.label_arrow(arrow, if arrow.copy { "copy" } else { label });
    }
    placer.finish(bottom)
}

/// Returns the position halfway between a node's lifeline and the next one.
fn right_of(columns: &[i32], node: usize) -> i32 {
    i32::midpoint(columns[node], columns[node + 1])
}

/// Returns the arrow of a message. If the message does not arrive, the arrow ends near its receiver.
fn arrow(draft: &SketchDraft, columns: &[i32], rows: &[i32], index: usize, of: &Message) -> Arrow {
    let sender = draft.sketch.sender(of);
    let from = Point::at(columns[sender], rows[of.sent]);
    let direction = (columns[of.to] - from.x).signum();
    let (tip, short_by) = match of.end.map(|end| draft.sketch.events[end].kind) {
        Some(Kind::Receive) => (Tip::Head, 0),
        Some(Kind::Miss) => (Tip::Cross, 0),
        Some(_) => (Tip::Cross, 24),
        None => (Tip::Open, 24),
    };
    let y = of.end.map_or(from.y + draft.fall(of), |end| rows[end]);
    let to = Point::at(columns[of.to] - direction * short_by, y);
    let copy = draft.sketch.is_copy(index - draft.sketch.events.len());
    let loops = if direction == 0 { draft.side(sender) } else { 0 };
    Arrow { index, end: of.end, from, to, tip, copy, quiet: false, loops }
}

impl Placer<'_> {
    /// Places the mark of an event and the texts beside it.
    fn event(&mut self, index: usize, event: &Event) {
        let at = Point::at(self.columns[event.node], self.rows[index]);
        let kind = match event.kind {
            Kind::Send | Kind::Receive => MarkKind::Tick,
            Kind::Local => MarkKind::Note,
            Kind::Deliver => MarkKind::Deliver,
            Kind::Crash => MarkKind::Crash,
            Kind::Recover => MarkKind::Back,
            Kind::Loss | Kind::Miss | Kind::Blocked => return,
            Kind::Network => return self.label_network(index, event),
        };
        let side = if width_beside(event) > 0 { self.label_event(index, event, at) } else { 0 };
        self.marks.push(Mark { index, at, side, kind });
        self.crossed.extend(self.occupancy.is_passed(at).then_some(index));
    }

    /// Places an event's timestamp next to the lifeline and its text further out, and returns their side.
    fn label_event(&mut self, index: usize, event: &Event, at: Point) -> i32 {
        let (draft, width) = (self.draft, width_beside(event));
        let usual = draft.side(event.node);
        let start = |side: i32| at.x + side * draft.offset(event, side);
        let fits =
            |&side: &i32| draft.offset(event, side) + width + 8 <= draft.gap(event.node, side);
        let both = |side: i32| Place::level(Point::at(start(side) + side * width / 2, at.y), width);
        let Some(place) = self.best(index, [usual, -usual].into_iter().filter(fits).map(both))
        else {
            return 0;
        };
        let side = (place.centre.x - at.x).signum();
        let look = match event.kind {
            Kind::Crash => Look::Fault,
            Kind::Recover => Look::Note,
            _ => Look::Request,
        };
        let texts = [(&event.stamp, Look::Deliver, 0), (&event.text, look, stamp_width(event))];
        for (text, look, further) in texts.into_iter().filter(|(text, ..)| !text.is_empty()) {
            let begin = Point::at(start(side) + side * further, at.y);
            let place = Place::beside(begin, &narrow(text), side);
            self.occupancy.add(Label { index: Some(index), text: text.clone(), look, place });
        }
        side
    }

    fn label_network(&mut self, index: usize, event: &Event) {
        let centre = Point::at(right_of(&self.columns, event.node), self.rows[index]);
        let is_cut = self.draft.sketch.cuts.iter().any(|cut| cut.start == index);
        let look = if is_cut { Look::Fault } else { Look::Note };
        if let Some(place) = self.best(index, [Place::level(centre, width_beside(event))]) {
            self.occupancy.add(Label { index: Some(index), text: event.text.clone(), look, place });
        }
    }

    fn label_arrow(&mut self, arrow: Arrow, text: &str) {
        let places: Vec<Place> = match arrow.loops {
            _ if text.is_empty() => return,
            0 => along(&self.columns, arrow, text, Letters::USUAL).collect(),
            side => {
                let first = Point::at(arrow.from.x + side * BEHIND_LOOP, arrow.from.y + LOOP / 2);
                once(Place::beside(first, text, side))
                    .chain(beside_loop(arrow, text, Letters::USUAL))
                    .collect()
            }
        };
        if let Some(place) = self.best(arrow.index, places) {
            let (index, text) = (Some(arrow.index), text.to_owned());
            self.occupancy.add(Label { index, text, look: Look::Packet, place });
        }
    }

    /// Returns the best of these places for a label, and notes if the label needs more room.
    fn best(&mut self, index: usize, places: impl IntoIterator<Item = Place>) -> Option<Place> {
        let best = self.occupancy.best(index, places);
        match best {
            None => self.homeless.push(index),
            Some((crossings, _)) => self.crossed.extend((crossings > 1).then_some(index)),
        }
        best.map(|(_, place)| place)
    }

    /// Returns the sections of all lifelines, which end at `bottom`.
    fn lifelines(&self, bottom: i32) -> Vec<Span> {
        let up = |&x: &i32| Span { index: None, x, top: LIFELINE, bottom, kind: SpanKind::Up };
        let mut last: Vec<Span> = self.columns.iter().map(up).collect();
        let mut spans = Vec::new();
        for (event, &y) in self.draft.sketch.events.iter().zip(&self.rows) {
            let kind = match event.kind {
                Kind::Crash => SpanKind::Down,
                Kind::Recover => SpanKind::Up,
                _ => continue,
            };
            spans.push(Span { bottom: y, ..last[event.node] });
            last[event.node] = Span { top: y, kind, ..last[event.node] };
        }
        spans.extend(last);
        spans
    }

    fn finish(self, bottom: i32) -> Attempt {
        let layout = Layout {
            width: self.draft.width(),
            height: bottom + 8,
            spans: [self.lifelines(bottom), self.occupancy.bars].concat(),
            columns: self.columns,
            arrows: [self.occupancy.arrows, self.occupancy.aims].concat(),
            marks: self.marks,
            breaks: Vec::new(),
            labels: self.occupancy.labels,
            left_out: self.homeless.len(),
            crossed: self.crossed.len(),
        };
        Attempt { layout, homeless: self.homeless, crossed: self.crossed }
    }
}
