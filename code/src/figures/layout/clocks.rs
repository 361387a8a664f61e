//! Draws the intervals of clocks that know their uncertainty, on the time scale of the picture.

use super::place::Placer;
use super::rows::{Moment, TOP};
use super::{Span, SpanKind};
use contract::node::Time;
use simulator::clock::{EPOCH, LocalClock};
use simulator::trace::What;

/// Distance from the lifeline to the first interval, and between intervals.
const ASIDE: i32 = 12;
const APART: i32 = 12;

impl Placer<'_> {
    /// Returns an interval for each request and each indication of a node whose clock has an uncertainty.
    pub(super) fn intervals(&self, moments: &[Moment], bottom: i32) -> Vec<Span> {
        let (story, frame) = (self.frame.story, self.frame);
        let mut clocks = frame.style.clocks.clone();
        clocks.resize(frame.columns.len(), LocalClock::default());
        let mut drawn = vec![0; clocks.len()];
        let mut spans = Vec::new();
        for moment in moments.iter().filter(|moment| !moment.of_links) {
            let node = moment.node.0 as usize;
            for &index in &moment.records {
                let what = &story.trace.records[index].what;
                if let What::Clock { clock } = what {
                    clocks[node] = *clock;
                }
                let is_read = matches!(what, What::Request { .. } | What::Deliver { .. });
                if !is_read || clocks[node].uncertainty == 0 {
                    continue;
                }
                let reading = clocks[node].read(moment.at);
                let height = |time: Time| self.height_of(moments, time.saturating_sub(EPOCH));
                let (top, bottom) = (height(reading.earliest), height(reading.latest).min(bottom));
                if top >= bottom {
                    continue;
                }
                let x =
                    frame.columns[node] - frame.side(moment.node) * (ASIDE + APART * drawn[node]);
                drawn[node] = (drawn[node] + 1) % 2;
                spans.push(Span { index: Some(index), x, top, bottom, kind: SpanKind::Interval });
            }
        }
        spans
    }

    fn height_of(&self, moments: &[Moment], time: Time) -> i32 {
        let times = moments.iter().map(|moment| moment.at);
        interpolated(times.zip(self.rows.starts.iter().copied()).collect(), time)
    }
}

/// Returns the height of a point in time, interpolated between the two nearest of these or extrapolated from them.
pub(crate) fn interpolated(mut points: Vec<(Time, i32)>, time: Time) -> i32 {
    points.dedup_by_key(|(at, _)| *at);
    let after = points.partition_point(|(at, _)| *at <= time).clamp(1, points.len().max(2) - 1);
    let (Some(&(from, top)), Some(&(to, end))) = (points.get(after - 1), points.get(after)) else {
        return points.first().map_or(TOP, |(_, y)| *y);
    };
    let part = (i128::from(time) - i128::from(from)) * i128::from(end - top);
    let y = i128::from(top) + part / i128::from(to - from).max(1);
    y.clamp(i128::from(TOP) / 2, i128::from(i32::MAX)) as i32
}
