//! The places at which a label may stand in a box, the best first.

use super::columns::{EDGE, Plan};
use crate::layout::measure::{Direction, LINE, Letters, Point, Room, overhang};
use crate::layout::spots::{along, beside_loop};
use crate::layout::{Arrow, Place};
use contract::node::NodeId;

/// How far a label may stand above or below its event.
const NUDGE: i32 = 6;
/// How much further from its lifeline it may stand, to let an arrow pass.
const FURTHER: [i32; 4] = [10, 20, 32, 46];

/// A place for a label, with the record that the label then belongs to.
pub(super) type Spot = (usize, Place);

/// An event on a lifeline, whose label begins at this `distance` from it.
pub(super) struct Event {
    pub(super) node: NodeId,
    pub(super) at: Point,
    pub(super) letters: Letters,
    pub(super) distance: i32,
}

impl Event {
    pub(super) fn places(&self, plan: &Plan, text: &str) -> Vec<Place> {
        let (Point { x, y }, usual, more) = (self.at, plan.frame.side(self.node), overhang(text));
        let on_both_sides = |(out, down): (i32, i32)| {
            [usual, -usual].map(|side| {
                self.letters.beside(
                    Point::at(x + side * (self.distance + out), y + down),
                    text,
                    side,
                )
            })
        };
        let near = [0, -more / 2, -more, -more - NUDGE, NUDGE].map(|down| (0, down));
        let further = FURTHER.into_iter().flat_map(|out| [(out, 0), (out, -more)]);
        let is_in_gap = |place: &Place| {
            let (left, right, ..) = place.room.bounds();
            x - left < plan.room(self.node, -1) && right - x < plan.room(self.node, 1)
        };
        // Only a label that begins at its event may reach across the next lifeline, and only if it must.
        let further = further.flat_map(on_both_sides).filter(is_in_gap);
        let mut places: Vec<Place> =
            near.into_iter().flat_map(on_both_sides).chain(further).collect();
        places.sort_by_key(|place| lifelines_under(&plan.frame.columns, place).next().is_some());
        places
    }

    /// Returns whether a label at this place has not had to give way.
    pub(super) fn is_right_at(&self, place: &Place) -> bool {
        let ((left, right, top, bottom), Point { x, y }) = (place.room.bounds(), self.at);
        (top + NUDGE - 1..=bottom - NUDGE + 1).contains(&y)
            && (left - x).max(x - right) <= self.distance + 2
    }
}

/// Returns the nodes whose lifelines run through a label.
pub(super) fn lifelines_under(columns: &[i32], place: &Place) -> impl Iterator<Item = usize> {
    let (left, right, ..) = place.room.bounds();
    (0..columns.len()).filter(move |&node| (left - 2..=right + 2).contains(&columns[node]))
}

/// Returns the spots for a packet's label.
pub(super) fn on_arrow(plan: &Plan, arrow: Arrow, text: &str) -> Vec<Spot> {
    let own = |place| (arrow.index, place);
    if arrow.loops == 0 {
        along(&plan.frame.columns, arrow, text, plan.letters).map(own).collect()
    } else {
        beside_loop(arrow, text, plan.letters).map(own).collect()
    }
}

/// Returns horizontal spots at about the height of a point, in the order of their distance from it.
pub(super) fn level_spots(
    index: usize,
    at: Point,
    text: &str,
    letters: Letters,
    width: i32,
) -> Vec<Spot> {
    let (wide, high) = (letters.width(text) + 2, LINE - 2 + overhang(text));
    let mut xs: Vec<i32> = (wide / 2 + EDGE..width - wide / 2).step_by(12).chain([at.x]).collect();
    xs.sort_by_key(|x| (x - at.x).abs());
    let centres = xs
        .into_iter()
        .flat_map(|x| [0, -NUDGE].map(|up| Point::at(x, at.y + up - overhang(text) / 2)));
    let room = |centre| Room::around(centre, wide, high, Direction::LEVEL);
    centres
        .map(|centre| (index, Place { room: room(centre), ..Place::level(centre, wide) }))
        .collect()
}
