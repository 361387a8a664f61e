//! Fits a space-time diagram to a page, by breaking its labels into lines and moving its columns together.

use super::Layout;
use super::measure::text_width;
use super::rows::{Moment, moments};
use super::shapes::Frame;
use super::spots::SIDE;
use super::texts::{broken, is_spelled};
use crate::Style;
use crate::story::{End, Flight, Story};
use std::cmp::Reverse;
use std::collections::BTreeSet;

/// Greatest width of a picture whose letters have 10 pixels on a phone, where `runs.css` enlarges them.
pub(crate) const PHONE: i32 = 590;
/// Greatest width of a picture that has its caption beside it on a laptop.
pub(crate) const BESIDE_CAPTION: i32 = 650;
/// Greatest width of a picture that a laptop shows at its full size.
const LAPTOP: i32 = 880;
/// Length of an arrow that remains visible beside its label.
const BARE: i32 = 30;
/// Greatest number of events for which several layouts are tried.
const MOST: usize = 400;
/// Number of distances between the columns that are tried for one width.
const TRIES: usize = 5;
/// Height in pixels that is as bad as one label that covers an arrow.
const CROSSING: i32 = 240;

/// Returns a layout that is narrow enough for a phone, or else for a laptop, or else the usual one.
pub(crate) fn fitted(story: &Story, style: &Style) -> Layout {
    let usual = Layout::of_story(story, style);
    let moments = moments(story, style);
    let limits = [PHONE, BESIDE_CAPTION, LAPTOP].into_iter();
    let mut limits = limits.filter(|&widest| widest < usual.width && moments.len() <= MOST);
    limits.find_map(|widest| within(story, style, &moments, widest)).unwrap_or(usual)
}

/// Returns the best layout of at most this width. Faint arrows lose their labels only if nothing else helps.
fn within(story: &Story, style: &Style, moments: &[Moment], widest: i32) -> Option<Layout> {
    let best = |labels_quiet: bool, sends_below_labels: bool| {
        let mut last = 0;
        let frame = || {
            let mut frame = Frame::of(story, style, moments);
            frame.sends_below_labels = sends_below_labels;
            frame
        };
        let frames = (6..=24).rev().map(|tens| narrowed(frame(), 10 * tens, labels_quiet));
        let frames = frames
            .filter(|it| it.width <= widest && std::mem::replace(&mut last, it.width) != it.width);
        let layouts = frames.take(TRIES).map(|frame| Layout::within(frame, moments, widest));
        let whole = layouts.filter(|layout| layout.left_out == 0 && layout.width <= widest);
        whole.min_by_key(cost)
    };
    [true, false].into_iter().find_map(|labels_quiet| {
        let compact = best(labels_quiet, false)?;
        // A packet that leaves beside a label of several lines may run through the lower ones.
        let apart = (compact.crossed > 0).then(|| best(labels_quiet, true)).flatten();
        [compact].into_iter().chain(apart).min_by_key(cost)
    })
}

fn cost(layout: &Layout) -> i32 {
    layout.height + CROSSING * layout.crossed as i32
}

/// Breaks the labels so that they fit between columns that are `gap` apart.
fn narrowed(mut frame: Frame, gap: i32, labels_quiet: bool) -> Frame {
    let story = frame.story;
    // Of equal packets that leave a node together in one direction, the one that gets farthest has the label.
    let mut flights: Vec<&Flight> = story.flights.iter().collect();
    flights.sort_by_key(|it| {
        Reverse((matches!(it.end, End::Received(_)), it.id.from.0.abs_diff(it.id.to.0)))
    });
    let mut labelled = BTreeSet::new();
    for Flight { id, sent, began, .. } in flights {
        let Some(text) = frame.arrow_texts.remove(began) else { continue };
        let record = &story.trace.records[*sent];
        let fan = (record.at, record.cause, id.from, id.to.cmp(&id.from), text.clone());
        if (labels_quiet || !frame.is_quiet(*began)) && labelled.insert(fan) {
            let room = gap - if id.from == id.to { SIDE + 36 } else { BARE };
            frame.arrow_texts.insert(*began, wrapped(&text, room));
        }
    }
    for (text, _) in frame.side_texts.values_mut() {
        *text = wrapped(text, gap - SIDE - 12);
    }
    frame.space(gap.min(140), BARE);
    frame
}

/// Breaks a text into as few lines of this width as possible: after commas if that is enough, and otherwise so that the
/// lines are about equally long.
pub(crate) fn wrapped(text: &str, width: i32) -> String {
    if is_spelled(text) {
        let mut ways = (13..=28).rev().map(|characters| broken(text, characters));
        return ways.find(|it| text_width(it) <= width).unwrap_or_else(|| broken(text, 12));
    }
    let words: Vec<&str> = text.split_inclusive(' ').collect();
    let fewest = lines(&words, width).len();
    let clauses = text.split_inclusive(", ").flat_map(|it| it.split_inclusive(": "));
    let by_clauses = lines(&clauses.collect::<Vec<_>>(), width);
    let even =
        (text_width(text) / fewest.max(1) as i32..width).step_by(4).map(|it| lines(&words, it));
    let fits = |lines: &Vec<String>| {
        lines.len() == fewest && lines.iter().all(|it| text_width(it) <= width)
    };
    let mut ways = [by_clauses].into_iter().chain(even);
    ways.find(fits).unwrap_or_else(|| lines(&words, width)).join("\n")
}

/// Fills lines of this width with the parts of a text. A longer part has a line of its own.
fn lines(parts: &[&str], width: i32) -> Vec<String> {
    let mut lines: Vec<String> = Vec::new();
    for part in parts.iter().map(|part| part.trim_end()) {
        match lines.last_mut() {
            Some(line) if text_width(&format!("{line} {part}")) <= width => {
                *line += &format!(" {part}");
            }
            _ => lines.push(part.to_string()),
        }
    }
    lines
}
