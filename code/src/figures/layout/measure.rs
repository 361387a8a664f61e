//! Measures the space of texts and detects overlaps, with integers only.

/// Height of a line of text, in pixels.
pub const LINE: i32 = 16;

pub use crate::drawing::text_width;

/// The size of a picture's letters, in pixels.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Letters(pub(crate) i32);

impl Letters {
    /// The size for which [`text_width`] measures.
    pub(crate) const USUAL: Letters = Letters(13);
    /// The size in a narrow box.
    #[cfg(feature = "pages")]
    pub(crate) const SMALL: Letters = Letters(11);

    pub(crate) fn width(self, text: &str) -> i32 {
        (text_width(text) * self.0 + Self::USUAL.0 - 1) / Self::USUAL.0
    }

    /// Returns the width in the usual letters of a text that has this width in these.
    #[cfg(feature = "pages")]
    pub(crate) fn as_usual(self, width: i32) -> i32 {
        width * Self::USUAL.0 / self.0
    }

    /// Returns the size of plain letters that are as wide as bold ones of this size.
    #[cfg(feature = "pages")]
    pub(crate) fn bold(self) -> Letters {
        Letters(self.0 + 1)
    }
}

/// Returns the height of the lines of a text below its first.
pub(crate) fn overhang(text: &str) -> i32 {
    LINE * text.matches('\n').count() as i32
}

/// Returns the square root, rounded down.
pub(crate) fn root(square: i64) -> i64 {
    square.max(0).unsigned_abs().isqrt().cast_signed()
}

/// A point in the picture, in pixels.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Point {
    /// Distance from the left.
    pub x: i32,
    /// Distance from the top.
    pub y: i32,
}

impl Point {
    /// Creates the point at `x`, `y`.
    pub fn at(x: i32, y: i32) -> Self {
        Point { x, y }
    }
}

/// A direction: a vector of length 1000.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Direction {
    /// Component to the right.
    pub x: i32,
    /// Component downwards.
    pub y: i32,
}

impl Direction {
    /// Horizontal, to the right.
    pub const LEVEL: Direction = Direction { x: 1000, y: 0 };

    /// Returns the direction from one point to another, or [`LEVEL`](Self::LEVEL) if they are equal.
    pub fn between(from: Point, to: Point) -> Self {
        let (x, y) = (i64::from(to.x - from.x), i64::from(to.y - from.y));
        match root((x * x + y * y) * 1_000_000) {
            0 => Direction::LEVEL,
            length => {
                let part = |d: i64| (d * 1_000_000 / length) as i32;
                Direction { x: part(x), y: part(y) }
            }
        }
    }

    /// Returns the direction of a text along this line, which never points to the left.
    pub fn reading(self) -> Self {
        if self.x < 0 { Direction { x: -self.x, y: -self.y } } else { self }
    }
}

/// The space of a text: a rectangle, which can be rotated.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Room {
    /// Corners, in order around the rectangle.
    pub corners: [Point; 4],
    bounds: Bounds,
}

/// Smallest and greatest `x`, then smallest and greatest `y`.
type Bounds = (i32, i32, i32, i32);

fn bounds(points: &[Point]) -> Bounds {
    let (mut left, mut right, mut top, mut bottom) = (i32::MAX, i32::MIN, i32::MAX, i32::MIN);
    for point in points {
        (left, right) = (left.min(point.x), right.max(point.x));
        (top, bottom) = (top.min(point.y), bottom.max(point.y));
    }
    (left, right, top, bottom)
}

/// Returns whether two bounding boxes have at most edges in common. This decides most cases.
fn far_apart(a: Bounds, b: Bounds) -> bool {
    a.1 <= b.0 || b.1 <= a.0 || a.3 <= b.2 || b.3 <= a.2
}

impl Room {
    /// Creates a rectangle of this size around `centre`, with its width in the direction `along`.
    pub fn around(centre: Point, width: i32, height: i32, along: Direction) -> Self {
        let corner = |w: i32, h: i32| {
            Point::at(
                centre.x + (w * along.x - h * along.y) / 2000,
                centre.y + (w * along.y + h * along.x) / 2000,
            )
        };
        let (w, h) = (width, height);
        let corners = [corner(-w, -h), corner(w, -h), corner(w, h), corner(-w, h)];
        Room { corners, bounds: bounds(&corners) }
    }

    /// Returns the smallest and greatest `x`, then the smallest and greatest `y`.
    pub fn bounds(&self) -> (i32, i32, i32, i32) {
        self.bounds
    }

    /// Returns the rectangle moved down.
    #[cfg(feature = "pages")]
    pub(crate) fn lowered(&self, by: i32) -> Self {
        let corners = self.corners.map(|corner| Point::at(corner.x, corner.y + by));
        Room { corners, bounds: bounds(&corners) }
    }

    /// Returns whether the interiors of two rectangles overlap.
    pub fn overlaps(&self, other: &Room) -> bool {
        !far_apart(self.bounds, other.bounds) && convex_overlap(&self.corners, &other.corners)
    }

    /// Returns whether a straight line passes through the rectangle.
    pub(crate) fn crossed_by(&self, from: Point, to: Point) -> bool {
        let line = [from, to];
        !far_apart(self.bounds, bounds(&line)) && convex_overlap(&line, &self.corners)
    }
}

/// Returns whether two convex shapes with overlapping bounding boxes overlap, by the separating axis theorem: they are
/// apart if and only if the normal of some edge separates them. A line should come first, because it decides most
/// cases.
fn convex_overlap(a: &[Point], b: &[Point]) -> bool {
    let span = |shape: &[Point], (x, y): (i64, i64)| {
        let (mut low, mut high) = (i64::MAX, i64::MIN);
        for point in shape {
            let at = i64::from(point.x) * x + i64::from(point.y) * y;
            (low, high) = (low.min(at), high.max(at));
        }
        (low, high)
    };
    let apart = |axis| {
        let ((a_low, a_high), (b_low, b_high)) = (span(a, axis), span(b, axis));
        a_high <= b_low || b_high <= a_low
    };
    // Tests the normals of all edges of a shape.
    let apart_by = |shape: &[Point]| {
        let edge = |i: usize| (shape[i], shape[(i + 1) % shape.len()]);
        let normal = |(p, q): (Point, Point)| (i64::from(q.y - p.y), i64::from(p.x - q.x));
        (0..shape.len()).map(edge).map(normal).any(|axis| axis != (0, 0) && apart(axis))
    };
    !apart_by(a) && !apart_by(b)
}
