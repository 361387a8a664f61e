//! Keeps track of the occupied parts of a picture.

use super::measure::{Direction, LINE, Letters, Point, Room, overhang};
use super::{Anchor, Arrow, Label, Place, Span, Tip};

/// Height of the strips by which labels and arrows are looked up.
const STRIP: i32 = 64;
/// Greatest number of arrows that are checked in a strip. With more arrows, the picture is unreadable anyway.
const LOOKED_AT: usize = 60;

/// Labels, arrows and bars, indexed by height.
pub(crate) struct Occupancy {
    pub(crate) labels: Vec<Label>,
    pub(crate) arrows: Vec<Arrow>,
    /// The ways that packets would have taken without a cut. Labels may cover them.
    pub(crate) aims: Vec<Arrow>,
    /// Cuts of links.
    pub(crate) bars: Vec<Span>,
    label_strips: Strips,
    arrow_strips: Strips,
}

impl Occupancy {
    /// Creates an index of these arrows and bars, without labels.
    pub(crate) fn new(arrows: Vec<Arrow>, aims: Vec<Arrow>, bars: Vec<Span>) -> Self {
        let (labels, label_strips, mut arrow_strips) =
            (Vec::new(), Strips::default(), Strips::default());
        for (i, arrow) in arrows.iter().enumerate() {
            arrow_strips.add(arrow.from.y, arrow.to.y, i);
        }
        Occupancy { labels, arrows, aims, bars, label_strips, arrow_strips }
    }

    /// Returns the best free place for the label of this record, with its [`crossings`](Self::crossings): the place
    /// with the fewest crossings, and among those the first.
    pub(crate) fn best(
        &self,
        index: usize,
        places: impl IntoIterator<Item = Place>,
    ) -> Option<(usize, Place)> {
        let mut best: Option<(usize, Place)> = None;
        for place in places.into_iter().filter(|place| self.is_free(place)) {
            let crossings = self.crossings(&place.room, index);
            if best.is_none_or(|(least, _)| crossings < least) {
                best = Some((crossings, place));
            }
            if crossings == 0 {
                break;
            }
        }
        best
    }

    /// Returns twice the number of lines and crosses that a label at this place would cover. The label's own line does
    /// not count, and its cross counts once, because covering it hides little and short lines leave no choice.
    fn crossings(&self, room: &Room, index: usize) -> usize {
        let (_, _, top, bottom) = room.bounds();
        let near = self.arrow_strips.near(top, bottom).take(LOOKED_AT).map(|i| &self.arrows[i]);
        let crossed = |arrow: &Arrow| {
            let other = arrow.index != index;
            let line = other && arrow.loops == 0;
            let cross = || room.overlaps(&Room::around(arrow.to, 16, 16, Direction::LEVEL));
            2 * usize::from(line && room.crossed_by(arrow.from, arrow.to))
                + (1 + usize::from(other)) * usize::from(arrow.tip == Tip::Cross && cross())
        };
        let bars = self
            .bars
            .iter()
            .filter(|bar| room.crossed_by(Point::at(bar.x, bar.top), Point::at(bar.x, bar.bottom)));
        near.map(crossed).sum::<usize>() + 2 * bars.count()
    }

    /// Returns whether the label of this record would cover the arrow, the cross or the cut of another.
    #[cfg(feature = "pages")]
    pub(crate) fn covers_a_line(&self, room: &Room, index: usize) -> bool {
        let (_, _, top, bottom) = room.bounds();
        let near = self.arrow_strips.near(top - LINE, bottom + LINE).map(|i| &self.arrows[i]);
        let is_covered = |&Arrow { from, to, tip, loops, .. }: &Arrow| {
            let is_on_line = if loops == 0 {
                room.crossed_by(from, to)
            } else {
                let centre = Point::at(from.x + loops * 12, i32::midpoint(from.y, to.y));
                room.overlaps(&Room::around(centre, 24, to.y - from.y + 2, Direction::LEVEL))
            };
            let along = Direction::between(from, to);
            let cross = Point::at(to.x - along.x / 100, to.y - along.y / 100);
            is_on_line
                || tip == Tip::Cross
                    && room.overlaps(&Room::around(cross, 10, 10, Direction::LEVEL))
        };
        let mut cuts = self.bars.iter().filter(|bar| bar.index != Some(index));
        near.filter(|arrow| arrow.index != index).any(is_covered)
            || cuts
                .any(|bar| room.crossed_by(Point::at(bar.x, bar.top), Point::at(bar.x, bar.bottom)))
    }

    /// Returns whether an arrow passes through the mark at this point, so that it would seem to begin or end there.
    pub(crate) fn is_passed(&self, at: Point) -> bool {
        let around = Room::around(at, 12, 16, Direction::LEVEL);
        let near = self.arrow_strips.near(at.y - 8, at.y + 8).take(LOOKED_AT);
        near.map(|i| self.arrows[i]).any(|Arrow { from, to, .. }| {
            from.x != at.x && to.x != at.x && around.crossed_by(from, to)
        })
    }

    pub(crate) fn is_free(&self, place: &Place) -> bool {
        let (_, _, top, bottom) = place.room.bounds();
        let mut near = self.label_strips.near(top, bottom);
        !near.any(|i| self.labels[i].place.room.overlaps(&place.room))
    }

    pub(crate) fn add(&mut self, label: Label) {
        let (_, _, top, bottom) = label.place.room.bounds();
        self.label_strips.add(top, bottom, self.labels.len());
        self.labels.push(label);
    }
}

impl Place {
    /// Returns a horizontal place for a text of this width around `centre`.
    pub(crate) fn level(centre: Point, width: i32) -> Self {
        let room = Room::around(centre, width + 2, LINE - 2, Direction::LEVEL);
        Place { centre, anchor: Anchor::Middle, along: Direction::LEVEL, room }
    }

    /// Returns a horizontal place whose first line begins at `at`, or ends there if `side` is -1.
    pub(crate) fn beside(at: Point, text: &str, side: i32) -> Self {
        Letters::USUAL.beside(at, text, side)
    }
}

impl Letters {
    /// Returns the place of [`Place::beside`] for a text in these letters.
    pub(crate) fn beside(self, at: Point, text: &str, side: i32) -> Place {
        let (width, more) = (self.width(text), overhang(text));
        let centre = Point::at(at.x + side * (width / 2 + 1), at.y + more / 2);
        let anchor = if side < 0 { Anchor::End } else { Anchor::Start };
        let room = Room::around(centre, width + 2, LINE - 2 + more, Direction::LEVEL);
        Place { centre, anchor, along: Direction::LEVEL, room }
    }
}

/// Indexes of elements, by the horizontal strips that they touch.
#[derive(Default)]
struct Strips(Vec<Vec<usize>>);

impl Strips {
    fn add(&mut self, top: i32, bottom: i32, thing: usize) {
        let strips = strip(top)..=strip(bottom.max(top));
        self.0.resize_with(self.0.len().max(strips.end() + 1), Vec::new);
        for things in &mut self.0[strips] {
            things.push(thing);
        }
    }

    fn near(&self, top: i32, bottom: i32) -> impl Iterator<Item = usize> {
        let strips = strip(top)..=strip(bottom);
        let count = strips.end() + 1 - strips.start();
        self.0.iter().skip(*strips.start()).take(count).flatten().copied()
    }
}

fn strip(y: i32) -> usize {
    usize::try_from(y / STRIP).unwrap_or(0)
}
