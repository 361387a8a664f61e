//! Boards: the state of the algorithm at one moment of a run, as the lessons draw it.

use crate::labs::Chapter;
use crate::play::Played;
use crate::stage::{Scene, scenes};
use crate::state::State;
use distsys::draw::story::Story;
use distsys::draw::{Style, Text};
use distsys::sim::Record;

/// A way to draw the state of an algorithm.
#[derive(Clone, Copy)]
pub struct Board {
    /// Returns SVG elements.
    pub(crate) draw: fn(&Moment) -> Vec<String>,
    /// Whether it reads the packets of the course's own implementation, and so fits no other.
    pub reads_packets: bool,
}

/// A run up to some moment.
pub(crate) struct Moment<'a> {
    pub(crate) records: &'a [Record<Text>],
    /// The state of each node.
    pub(crate) nodes: Vec<&'a Scene>,
    pub(crate) style: &'a Style,
}

impl State {
    /// Draws the board after this many records, if the lab has one.
    pub fn board(&self, records: usize, chapter: &Chapter) -> Result<Vec<String>, String> {
        let Some(board) = chapter.lab(&self.lab)?.board else { return Ok(Vec::new()) };
        let scenario = self.scenario(&self.run.subject, chapter)?;
        let played = self.play_as(&scenario, chapter)?;
        Ok((board.draw)(&played.moment(records, &scenario.style)))
    }
}

impl Played {
    /// Returns the states of the nodes at the start and after each change.
    pub(crate) fn scenes(&self, style: &Style) -> &[Scene] {
        self.scenes.get_or_init(|| scenes(&Story::of(&self.trace), style))
    }

    fn moment<'a>(&'a self, records: usize, style: &'a Style) -> Moment<'a> {
        let (first, changes) = self.scenes(style).split_at(self.trace.nodes as usize);
        let now = |first: &'a Scene| {
            changes.iter().rfind(|it| it.node == first.node && it.record < records).unwrap_or(first)
        };
        let records = &self.trace.records[..records.min(self.trace.records.len())];
        Moment { records, nodes: first.iter().map(now).collect(), style }
    }
}
