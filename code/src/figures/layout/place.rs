//! Places the labels so that none overlap and few cover an arrow.

use super::arrows::arrow;
use super::cuts::separate;
use super::finish::cuts;
use super::measure::{Letters, Point, overhang, text_width};
use super::occupancy::Occupancy;
use super::rows::{Moment, Rows};
use super::shapes::Frame;
use super::spots::{SIDE, along, beside_loop};
use super::texts::{break_text, gaps_of, links, links_text};
use super::{Arrow, Label, Look, Place};
use crate::story::{End, Flight};
use contract::node::NodeId;
use simulator::trace::{Loss, What};
use std::cmp::Reverse;
use std::collections::BTreeMap;

/// Space between the text of a period and those of its ends, so that they do not read as one.
const CLEARANCE: i32 = 8;

/// Places labels one at a time.
pub(super) struct Placer<'a> {
    pub(super) frame: &'a Frame<'a>,
    pub(super) rows: &'a Rows,
    pub(super) occupancy: Occupancy,
    /// Records whose labels did not fit.
    pub(super) homeless: Vec<usize>,
    /// Records whose labels cover an arrow.
    pub(super) crossed: Vec<usize>,
}

impl<'a> Placer<'a> {
    /// Places all labels. Arrows whose labels failed most often in earlier rounds come first.
    pub(super) fn place_all(
        frame: &'a Frame,
        rows: &'a Rows,
        moments: &[Moment],
        failures: &BTreeMap<usize, u32>,
    ) -> Self {
        let mut placer = Placer::new(frame, rows, moments);
        placer.names();
        if !frame.story.annotations.timeless {
            placer.times(moments);
        }
        placer.link_labels(moments);
        placer.fold_labels();
        placer.side_labels(moments);
        placer.period_labels();
        placer.arrow_labels(failures);
        placer
    }

    pub(super) fn new(frame: &'a Frame, rows: &'a Rows, moments: &[Moment]) -> Self {
        let flights = frame.story.flights.iter();
        let mut arrows: Vec<_> = flights.filter_map(|flight| arrow(frame, rows, flight)).collect();
        let blocked = |arrow: &Arrow| {
            matches!(
                frame.story.flight(arrow.index),
                Some(Flight { end: End::Lost(_, Loss::Cut), .. })
            )
        };
        let occupancy = separate(&frame.columns, &mut arrows, cuts(frame, rows, moments), &blocked);
        Placer { frame, rows, occupancy, homeless: Vec::new(), crossed: Vec::new() }
    }

    /// Places the names of the nodes above their lifelines.
    fn names(&mut self) {
        for (node, &x) in NodeId::all(self.frame.nodes()).zip(&self.frame.columns) {
            let text = self.frame.style.name(node);
            let place = Place::level(Point::at(x, 22), self.frame.name_width(node));
            self.occupancy.add(Label { index: None, text, look: Look::Name, place });
        }
    }

    /// Places the times at the left, as far as they fit.
    fn times(&mut self, moments: &[Moment]) {
        let mut gutter = vec![("ms".to_string(), Look::Time, 22)];
        let mut free = 0;
        for (at, y) in self.rows.ticks(moments, self.frame.times) {
            if y >= free {
                gutter.push((self.frame.times.number(at), Look::Time, y));
                free = y + 14;
            }
        }
        let missing = |&(y, span): &(i32, _)| (break_text(self.frame.times, span), Look::Break, y);
        gutter.extend(self.rows.breaks.iter().map(missing));
        for (text, look, y) in gutter {
            let place = Place::beside(Point::at(self.frame.gutter, y), &text, -1);
            if self.occupancy.is_free(&place) {
                self.occupancy.add(Label { index: None, text, look, place });
            }
        }
    }

    /// Places the labels of cuts and healed links.
    fn link_labels(&mut self, moments: &[Moment]) {
        let columns = &self.frame.columns;
        for (moment, &y) in moments.iter().zip(&self.rows.starts).filter(|(m, _)| m.of_links) {
            let links = links(self.frame.story, &moment.records);
            // Without a line, the label stands where the lost packets end.
            let (from, to) = links[0];
            let last = to.0 as usize - usize::from(from < to);
            let gap = gaps_of(&links, columns.len()).first().copied().unwrap_or(last);
            let Some(&[left, right]) = columns.get(gap..gap.saturating_add(2)) else { continue };
            let text = links_text(self.frame.story, self.frame.style, &moment.records);
            let x = i32::midpoint(left, right);
            let place = Place::level(Point::at(x, y), text_width(&text));
            let first = moment.records[0];
            let is_cut = matches!(self.frame.story.trace.records[first].what, What::Cut { .. });
            self.put(first, &text, if is_cut { Look::Fault } else { Look::Note }, [place]);
        }
    }

    /// Places the labels of folded repetitions.
    fn fold_labels(&mut self) {
        for &(y, record) in &self.rows.folds {
            let text = self.frame.story.folds[&record].text();
            let node = self.frame.story.trace.records[record].node.0 as usize;
            let gaps = self.frame.columns.windows(2).skip(node.saturating_sub(1)).take(2).rev();
            let places = gaps.map(|gap| {
                Place::level(Point::at(i32::midpoint(gap[0], gap[1]), y), text_width(&text))
            });
            let places: Vec<Place> = places.collect();
            self.put(record, &text, Look::Break, places);
        }
    }

    /// Places the labels beside lifelines, if possible on the side away from the arrow that led to the event.
    fn side_labels(&mut self, moments: &[Moment]) {
        for moment in moments.iter().filter(|moment| !moment.of_links) {
            let Some(x) = self.frame.column(moment.node) else { continue };
            let from_right = |flight: &Flight| {
                flight.id.from > flight.id.to && flight.began != moment.records[0]
            };
            let usual = match self.frame.story.flight(moment.records[0]) {
                Some(flight) if self.frame.is_inner(moment.node) && from_right(flight) => -1,
                _ => self.frame.side(moment.node),
            };
            let sides =
                if self.frame.is_inner(moment.node) { vec![usual, -usual] } else { vec![usual] };
            for &index in &moment.records {
                let Some((text, look)) = self.frame.side_text(index) else { continue };
                let at = |side: i32| Point::at(x + side * SIDE, self.rows.y[&index]);
                let mut places: Vec<Place> =
                    sides.iter().map(|&side| Place::beside(at(side), text, side)).collect();
                // Another label may cover its own arrow, but the name of an instant would hide it.
                if let Some(own) = self.occupancy.arrows.iter().find(|arrow| arrow.index == index) {
                    places.sort_by_key(|place| (place.centre.x > x) == (own.to.x > x));
                }
                self.put(index, text, *look, places);
                self.crossed.extend(self.occupancy.is_passed(at(0)).then_some(index));
            }
        }
    }

    /// Places the texts of waits and operations beside their bars, as near to the middle as they fit.
    fn period_labels(&mut self) {
        let story = self.frame.story;
        for period in story.annotations.periods.iter().filter(|period| !period.text.is_empty()) {
            let node = story.trace.records[period.from].node;
            let ends = self.rows.y.get(&period.from).zip(self.rows.y.get(&period.to));
            let Some((x, (top, bottom))) = self.frame.column(node).zip(ends) else { continue };
            let usual = self.frame.side(node);
            let sides = if self.frame.is_inner(node) { vec![usual, -usual] } else { vec![usual] };
            let text = &period.text;
            let mut places = Vec::new();
            for percent in [50, 40, 60, 30, 70] {
                let y = top + (bottom - top) * percent / 100 - overhang(text) / 2;
                for &side in &sides {
                    let at = |y: i32| Place::beside(Point::at(x + side * SIDE, y), text, side);
                    let is_clear = [y - CLEARANCE, y + CLEARANCE]
                        .iter()
                        .all(|&y| self.occupancy.is_free(&at(y)));
                    places.extend(is_clear.then(|| at(y)));
                }
            }
            match self.occupancy.best(usize::MAX, places) {
                Some((crossings, place)) => {
                    self.crossed.extend((crossings > 1).then_some(period.to));
                    let (text, look) = (text.clone(), Look::Request);
                    self.occupancy.add(Label { index: None, text, look, place });
                }
                None => self.homeless.push(period.to),
            }
        }
    }

    /// Places the labels of arrows, in descending order of earlier `failures`.
    fn arrow_labels(&mut self, failures: &BTreeMap<usize, u32>) {
        let mut arrows = self.occupancy.arrows.clone();
        arrows.sort_by_key(|arrow| Reverse(failures.get(&arrow.index)));
        for arrow in arrows {
            let Some(text) = self.frame.arrow_text(arrow.index) else { continue };
            let look = if arrow.quiet || arrow.copy { Look::Quiet } else { Look::Packet };
            if arrow.loops == 0 {
                self.put(
                    arrow.index,
                    text,
                    look,
                    along(&self.frame.columns, arrow, text, Letters::USUAL),
                );
            } else {
                self.put(arrow.index, text, look, beside_loop(arrow, text, Letters::USUAL));
            }
        }
    }

    fn put(
        &mut self,
        index: usize,
        text: &str,
        look: Look,
        places: impl IntoIterator<Item = Place>,
    ) {
        match self.occupancy.best(index, places) {
            Some((crossings, place)) => {
                self.crossed.extend((crossings > 1).then_some(index));
                let (index, text) = (Some(index), text.to_string());
                self.occupancy.add(Label { index, text, look, place });
            }
            None => self.homeless.push(index),
        }
    }
}
