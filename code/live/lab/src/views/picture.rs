//! The space-time diagram of a state. A page asks for it only where it is shown, and says how wide its box is.

use crate::model::chapter::Chapter;
use crate::model::state::State;
use crate::views::view::{Runs, Transcript, drawn, drawn_since};
use distsys::draw::boxed::{self, Space};
use distsys::draw::{Style, Text, Trace, svg};
use distsys::node::Time;
use serde::Serialize;
use std::collections::BTreeSet;

/// The width for each node from which two runs stand side by side.
const SIDE_BY_SIDE: i32 = 130;
/// The number of letters in a label of a picture that is for no particular box.
const LABEL: usize = 24;

/// A run, as a diagram and in words.
#[derive(Clone, Debug, Serialize)]
pub struct Picture {
    /// An SVG element without styles or scripts.
    pub svg: String,
    /// Which time is drawn at which height, from the top.
    pub heights: Vec<(i32, Time)>,
    /// The full text of what is drawn.
    #[serde(flatten)]
    pub transcript: Transcript,
    /// Which of two compared runs it shows, if it has no room for both.
    pub side: Option<usize>,
}

impl Picture {
    /// Draws a trace from the record `first` on, or those records of it that the style has chosen. Ids in the picture begin with `prefix`.
    pub fn since(
        first: usize,
        prefix: &str,
        trace: &Trace<Text>,
        mut style: Style,
        space: Space,
    ) -> Self {
        let is_chosen =
            |it: &usize| *it < first || style.only.is_empty() || style.only.contains(it);
        let only: BTreeSet<usize> = drawn_since(first, trace).filter(is_chosen).collect();
        style.only = if only.len() == trace.records.len() { BTreeSet::new() } else { only };
        Picture::drawn(prefix, trace, &style, Some(space))
    }

    /// Draws a trace for a box, or else as wide as its labels need.
    pub(crate) fn drawn(
        prefix: &str,
        trace: &Trace<Text>,
        style: &Style,
        space: Option<Space>,
    ) -> Self {
        Picture::numbered(prefix, trace, style, space, &|record| record)
    }

    /// `number` returns the number by which the page knows a record.
    fn numbered(
        prefix: &str,
        trace: &Trace<Text>,
        style: &Style,
        space: Option<Space>,
        number: &dyn Fn(usize) -> usize,
    ) -> Self {
        let svg::Live { svg, heights, words } = match space {
            Some(space) => boxed::live(prefix, trace, style, space, number),
            None => svg::live(prefix, trace, style),
        };
        let mut transcript = Transcript::of(words, trace, style);
        transcript.words.iter_mut().for_each(|(record, _)| *record = number(*record));
        Picture { svg, heights, transcript, side: None }
    }
}

impl State {
    /// Draws the run for a box of this width. Of two runs that do not fit side by side, it draws the one on this `side`.
    pub fn picture(
        &self,
        prefix: &str,
        width: Option<i32>,
        side: usize,
        chapter: &Chapter,
    ) -> Result<Picture, String> {
        let runs = Runs::of(self, chapter)?;
        let (trace, mut style, verdicts) = (runs.trace(), runs.style(), runs.verdicts());
        style.marked = verdicts.into_iter().flat_map(|it| it.records).collect();
        let space = self.space(width);
        let is_narrow =
            width.is_some_and(|it| it / trace.nodes.max(1).cast_signed() < SIDE_BY_SIDE);
        let Some(places) = runs.places(side).filter(|_| is_narrow) else {
            style.width = style.width.min(LABEL);
            return Ok(Picture::drawn(prefix, trace, &style, space));
        };
        let (scenario, played) = &runs.sides[side];
        let style = Style {
            only: drawn(runs.lab, played),
            marked: (0..places.len()).filter(|&it| style.marked.contains(&places[it])).collect(),
            goes_on: style.goes_on,
            ..scenario.style.clone()
        };
        let picture = Picture::numbered(prefix, &played.trace, &style, space, &|it| places[it]);
        Ok(Picture { side: Some(side), ..picture })
    }

    /// Returns the box of this width. As on the stage, routine packets have labels only if the reader asks for everything.
    pub(crate) fn space(&self, width: Option<i32>) -> Option<Space> {
        width.map(|width| Space { width, labels_routine: self.everything })
    }
}
