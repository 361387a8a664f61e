//! Draws the bars, boxes and lines of annotations, once the events have their places.

use super::Period;
use crate::board::canvas::{Canvas, INK, LINE, WAIT};
use crate::layout::clocks::interpolated;
use crate::layout::measure::{Point, text_width};
use crate::layout::{Label, Layout, Look, Place};
use crate::story::Story;
use contract::node::{NodeId, Time};
use std::ops::RangeInclusive;

/// Half the width of a period's bar.
const BAR: i32 = 5;
/// Space between a stored record and its box.
const PADDING: i32 = 4;
/// Height of the strip with the names of groups, above those of their parts.
const HEADING: i32 = 26;
/// Distance from the outermost part of a group to its box, if its labels need no more.
const AROUND: i32 = 16;

/// Adds the names of groups and lines to the layout, and returns the shapes that lie behind its arrows and labels.
pub(crate) fn annotate(layout: &mut Layout, story: &Story) -> String {
    let annotations = &story.annotations;
    let mut canvas = Canvas::default();
    if !annotations.groups.is_empty() {
        move_down(layout, HEADING);
    }
    for (parts, name) in &annotations.groups {
        group(&mut canvas, layout, story, parts, name);
    }
    for (at, text) in &annotations.lines {
        line(&mut canvas, layout, story, *at, text);
    }
    for period in &annotations.periods {
        bar(&mut canvas, layout, period);
    }
    for label in layout.labels.iter().filter(|label| label.look == Look::Request) {
        if label.index.is_some_and(|index| annotations.boxed.contains(&index)) {
            record(&mut canvas, label);
        }
    }
    canvas.content()
}

fn bar(canvas: &mut Canvas, layout: &Layout, period: &Period) {
    if let Some((top, bottom)) = layout.point_of(period.from).zip(layout.point_of(period.to)) {
        let colour = if period.is_wait { WAIT } else { INK };
        canvas.tinted((top.x - BAR, top.y), (2 * BAR, bottom.y - top.y), colour);
    }
}

fn record(canvas: &mut Canvas, label: &Label) {
    let (left, right, top, bottom) = label.place.room.bounds();
    let (x, y) = (left - PADDING, top - PADDING);
    let (width, height) = (right + PADDING - x, bottom + PADDING - y);
    canvas.raw(&format!(
        r#"<rect class="run-store" x="{x}" y="{y}" width="{width}" height="{height}" rx="3"/>"#
    ));
}

/// Draws a line across the picture, with its text at the first place where that covers nothing.
fn line(canvas: &mut Canvas, layout: &mut Layout, story: &Story, at: Time, text: &str) {
    let (Some(&first), Some(&last)) = (layout.columns.first(), layout.columns.last()) else {
        return;
    };
    let heights = layout.heights(story.trace).into_iter();
    let y = interpolated(heights.map(|(y, time)| (time, y)).collect(), at);
    let (left, right) = (first - AROUND, last + AROUND);
    canvas.raw(&format!(
        r#"<path d="M{left} {y}H{right}" style="stroke:{INK};stroke-dasharray:5 4"/>"#
    ));
    let middles = layout.columns.windows(2).map(|gap| i32::midpoint(gap[0], gap[1]));
    let centres = middles.flat_map(|x| [Point::at(x, y - 10), Point::at(x, y + 11)]);
    let mut places = centres.map(|centre| Place::level(centre, text_width(text)));
    let is_free = |place: &Place| {
        let on_label = layout.labels.iter().any(|label| label.place.room.overlaps(&place.room));
        !on_label && !layout.arrows.iter().any(|arrow| place.room.crossed_by(arrow.from, arrow.to))
    };
    let in_margin = Place::beside(Point::at(right + PADDING, y), text, 1);
    let place = places.find(is_free).unwrap_or(in_margin);
    layout.width = layout.width.max(place.room.bounds().1 + PADDING);
    layout.labels.push(Label { index: None, text: text.into(), look: Look::Request, place });
}

/// Draws the box of a group. It reaches the edge of the picture if no other node is on that side.
fn group(
    canvas: &mut Canvas,
    layout: &mut Layout,
    story: &Story,
    parts: &RangeInclusive<NodeId>,
    name: &str,
) {
    let (first, last) = (parts.start().0 as usize, parts.end().0 as usize);
    let Some((from, to)) = layout.columns.get(first).zip(layout.columns.get(last)) else { return };
    let mut left = if first == 0 { 1 } else { from - AROUND };
    let mut right =
        if last + 1 == story.trace.nodes as usize { layout.width - 1 } else { to + AROUND };
    let names = layout.labels.iter().filter(|label| label.look == Look::Name);
    for label in names.filter(|label| (*from..=*to).contains(&label.place.centre.x)) {
        let (start, end, ..) = label.place.room.bounds();
        left = left.min(start - PADDING).max(1);
        right = right.max(end + PADDING).min(layout.width - 1);
    }
    let (width, height) = (right - left, layout.height - 2);
    canvas.raw(&format!(
        r#"<rect x="{left}" y="1" width="{width}" height="{height}" rx="8" style="fill:none;stroke:{LINE}"/>"#
    ));
    let centre = Point::at(i32::midpoint(left, right), HEADING * 2 / 3);
    let place = Place::level(centre, text_width(name));
    layout.labels.push(Label { index: None, text: name.into(), look: Look::Note, place });
}

fn move_down(layout: &mut Layout, by: i32) {
    layout.height += by;
    for span in &mut layout.spans {
        span.top += by;
        span.bottom += by;
    }
    for arrow in &mut layout.arrows {
        arrow.from.y += by;
        arrow.to.y += by;
    }
    for label in &mut layout.labels {
        label.place.centre.y += by;
        label.place.room = label.place.room.lowered(by);
    }
    layout.marks.iter_mut().for_each(|mark| mark.at.y += by);
    layout.breaks.iter_mut().for_each(|y| *y += by);
}
