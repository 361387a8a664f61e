//! The places at which the label of an arrow can stand.

use super::measure::{Direction, LINE, Letters, Point, Room, overhang};
use super::{Anchor, Arrow, Place};

/// Distance from a lifeline to the text beside it.
pub(crate) const SIDE: i32 = 22;
/// Length of an arrow that remains visible beside its label.
pub(crate) const ARROW: i32 = 52;

/// Positions of a label between two columns, in hundredths from the left, in order of preference.
const PLACES: [i32; 15] = [50, 44, 56, 38, 62, 32, 68, 26, 74, 20, 80, 14, 86, 8, 92];

/// Returns all places along an arrow for a label: between two columns, above or below the line.
pub(crate) fn along(
    columns: &[i32],
    arrow: Arrow,
    text: &str,
    letters: Letters,
) -> impl Iterator<Item = Place> {
    let (width, height) = (letters.width(text), LINE + overhang(text));
    let Arrow { from, to, .. } = arrow;
    let along = Direction::between(from, to).reading();
    let between = gaps(columns, arrow).into_iter().map(|gap| (columns[gap], columns[gap + 1]));
    let spots = between.flat_map(|gap| PLACES.map(|place| (gap, place)));
    let offsets = [-(height / 2 + 2), height / 2 + 3];
    spots.flat_map(move |spot| offsets.map(|offset| (spot, offset))).filter_map(
        move |(((left, right), place), offset)| {
            // Labels of short arrows are centred on the arrow if possible.
            let middle = i32::midpoint(left.max(from.x.min(to.x)), right.min(from.x.max(to.x)));
            let x = middle + (right - left) * (place - 50) / 100;
            let y = from.y + (x - from.x) * (to.y - from.y) / (to.x - from.x);
            let centre = Point::at(x - offset * along.y / 1000, y + offset * along.x / 1000);
            let room = Room::around(centre, width + 4, height - 2, along);
            let (low, high, ..) = room.bounds();
            let fits = low >= left + 6 && high <= right - 6;
            fits.then_some(Place { centre, anchor: Anchor::Middle, along, room })
        },
    )
}

/// Returns all places beside an arrow that loops back to its node.
pub(crate) fn beside_loop(
    arrow: Arrow,
    text: &str,
    letters: Letters,
) -> impl Iterator<Item = Place> {
    PLACES.into_iter().map(move |place| {
        let y = arrow.from.y + (arrow.to.y - arrow.from.y) * place / 100;
        letters.beside(Point::at(arrow.from.x + arrow.loops * (SIDE + 6), y), text, arrow.loops)
    })
}

/// Returns the gaps between columns that an arrow crosses, beginning at the sender. Each gap has the number of the
/// column to its left.
fn gaps(columns: &[i32], arrow: Arrow) -> Vec<usize> {
    let (low, high) = (arrow.from.x.min(arrow.to.x), arrow.from.x.max(arrow.to.x));
    let pairs = columns.windows(2).enumerate();
    let passed = pairs.filter(|(_, pair)| pair[0] < high && low < pair[1]).map(|(gap, _)| gap);
    let mut gaps: Vec<usize> = passed.collect();
    if arrow.to.x < arrow.from.x {
        gaps.reverse();
    }
    gaps
}
