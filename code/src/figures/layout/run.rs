//! Layout of a recorded run.

use super::Layout;
use super::place::Placer;
use super::rows::{self, Moment};
use super::settle::{Attempt, Draft, settle};
use super::shapes::Frame;
use crate::story::Story;
use crate::{Style, Text, Trace};
use contract::node::Time;
use std::collections::BTreeMap;

impl Layout {
    /// Computes the layout of a run.
    pub fn of(trace: &Trace<Text>, style: &Style) -> Self {
        Self::of_story(&Story::drawn(trace, style), style)
    }

    pub(crate) fn of_story(story: &Story, style: &Style) -> Self {
        let moments = rows::moments(story, style);
        Self::within(Frame::of(story, style, &moments), &moments, i32::MAX)
    }

    /// Places the labels in a frame, which may grow to the width `widest`.
    pub(super) fn within(frame: Frame, moments: &[Moment], widest: i32) -> Self {
        settle(&mut RunDraft { frame, moments, extra: vec![0; moments.len()], widest })
    }

    /// Returns the place of an event, if it has a mark or is an end of an arrow.
    #[cfg(feature = "pages")]
    pub(crate) fn point_of(&self, index: usize) -> Option<super::Point> {
        let marks = self.marks.iter().map(|mark| (Some(mark.index), mark.at));
        let starts = self.arrows.iter().map(|arrow| (Some(arrow.index), arrow.from));
        let ends = self.arrows.iter().map(|arrow| (arrow.end, arrow.to));
        let mut events = marks.chain(starts).chain(ends);
        events.find(|(event, _)| *event == Some(index)).map(|(_, point)| point)
    }

    /// Returns the heights of all events with their times, from top to bottom.
    pub fn heights(&self, trace: &Trace<Text>) -> Vec<(i32, Time)> {
        let ends = self.arrows.iter().filter_map(|arrow| Some((arrow.end?, arrow.to.y)));
        let begins = self.arrows.iter().map(|arrow| (arrow.index, arrow.from.y));
        let marks = self.marks.iter().map(|mark| (mark.index, mark.at.y));
        let points = ends.chain(begins).chain(marks);
        let times = points.map(|(index, y)| (y, trace.records[index].at));
        times.collect::<BTreeMap<_, _>>().into_iter().collect()
    }
}

struct RunDraft<'a> {
    frame: Frame<'a>,
    moments: &'a [Moment],
    /// Additional space above each moment.
    extra: Vec<i32>,
    widest: i32,
}

impl Draft for RunDraft<'_> {
    fn attempt(&self, failures: &BTreeMap<usize, u32>) -> Attempt {
        let rows = self.frame.rows(self.moments, &self.extra);
        let placer = Placer::place_all(&self.frame, &rows, self.moments, failures);
        let (homeless, crossed) = (placer.homeless.clone(), placer.crossed.clone());
        Attempt { layout: placer.finish(self.moments), homeless, crossed }
    }

    fn lower(&mut self, indexes: &[usize], round: usize) {
        self.frame.lower(&mut self.extra, indexes, round);
    }

    fn widen(&mut self, more: i32, most: i32) {
        self.frame.widen(more, most.min(self.widest));
    }
}
