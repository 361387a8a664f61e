//! The times at the left edge, which stay short in a run that lasts for hours.

use crate::layout::measure::{LINE, Point, overhang, text_width};
use crate::layout::place::Placer;
use crate::layout::rows::{Moment, left_out};
use crate::layout::shapes::Frame;
use crate::layout::texts::break_text;
use crate::layout::{Label, Look, Place};
use contract::node::{MILLIS, Time};

const SECOND: Time = 1000 * MILLIS;
const MINUTE: Time = 60 * SECOND;
const HOUR: Time = 60 * MINUTE;
/// The time from which milliseconds have too many digits. `labReadableTimes` in `dom.js` does the same for sentences.
const LONG: Time = 100 * SECOND;
/// The greatest distance in pixels from a time down to a marked event that happens then.
const NEAR: i32 = 4 * LINE;

/// Returns the space that the times need.
pub(super) fn width(frame: &Frame, moments: &[Moment]) -> i32 {
    let numbers = moments.iter().map(|moment| instant(frame, moment.at, None));
    let breaks = left_out(frame.story, moments).into_iter().map(|span| duration(frame, span));
    numbers.chain(breaks).map(|text| text_width(&text)).fold(text_width("ms"), i32::max) + 6
}

/// Places the times, as far as they fit.
pub(super) fn place(placer: &mut Placer, moments: &[Moment]) {
    let (frame, rows) = (placer.frame, placer.rows);
    let mut put = |text: String, look, y| {
        let place = Place::beside(Point::at(frame.gutter, y), &text, -1);
        let is_free = placer.occupancy.is_free(&place);
        if is_free {
            placer.occupancy.add(Label { index: None, text, look, place });
        }
        is_free
    };
    if moments.first().is_some_and(|first| first.at < LONG) {
        put("ms".to_string(), Look::Time, 22);
    }
    let (mut last, mut free) = (None, 0);
    let mut ticks = rows.ticks(moments, frame.times);
    for &(at, y) in &ticks {
        let text = instant(frame, at, last);
        let below = y + overhang(&text) + LINE - 2;
        if y >= free && put(text, Look::Time, y) {
            (last, free) = (Some(at), below);
        }
    }
    // Many events can happen at one time, so a marked one repeats its time if that stands far above it.
    for (index, &y) in rows.y.iter().filter(|(index, _)| frame.style.marked.contains(index)) {
        let at = frame.story.trace.records[*index].at;
        let is_near = |&(time, tick): &(Time, i32)| time == at && y - tick <= NEAR;
        if frame.story.named_times.contains(&at) && !ticks.iter().any(is_near) {
            put(instant(frame, at, None), Look::Time, y);
            ticks.push((at, y));
        }
    }
    for &(y, span) in &rows.breaks {
        put(duration(frame, span), Look::Break, y);
    }
}

/// Writes a point in time. A late one has its seconds, and above them its hours and minutes unless `last` has the same.
fn instant(frame: &Frame, at: Time, last: Option<Time>) -> String {
    if at < LONG {
        return frame.times.number(at);
    }
    let rounded = |at: Time| at.saturating_add(MILLIS / 2);
    let at = rounded(at);
    let seconds = format!("{}.{:03} s", at % MINUTE / SECOND, at % SECOND / MILLIS);
    if last.is_some_and(|last| last >= LONG && rounded(last) / MINUTE == at / MINUTE) {
        return seconds;
    }
    format!("{}\n{seconds}", minutes(at))
}

fn duration(frame: &Frame, span: Time) -> String {
    match span {
        ..LONG => break_text(frame.times, span),
        LONG..HOUR => format!("+{} min", span.saturating_add(MINUTE / 2) / MINUTE),
        _ => format!("+{} h", span.saturating_add(HOUR / 2) / HOUR),
    }
}

fn minutes(time: Time) -> String {
    match (time / HOUR, time % HOUR / MINUTE) {
        (0, minutes) => format!("{minutes} min"),
        (hours, minutes) => format!("{hours} h {minutes} min"),
    }
}
