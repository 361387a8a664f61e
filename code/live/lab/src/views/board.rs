//! Draws the board of a lab.

use crate::model::board::{Board, InReport, Moment};
use crate::model::chapter::Chapter;
use crate::model::played::Played;
use crate::model::state::State;
use crate::views::stage::{NodeState, node_states};
use distsys::draw::story::Story;
use distsys::draw::{Style, Text, Trace};

impl State {
    /// Draws the board after this many records, if the lab has one.
    pub fn board(&self, records: usize, chapter: &Chapter) -> Result<Vec<String>, String> {
        let Some(board) = chapter.lab(&self.lab)?.board else { return Ok(Vec::new()) };
        let scenario = self.scenario(&self.run.subject, chapter)?;
        let played = self.play_as(&scenario, chapter)?;
        let style = &scenario.style;
        Ok(board.after(records, &played.trace, played.node_states(style), style, None))
    }
}

impl Played {
    /// Returns the states of the nodes at the start and after each change.
    pub(crate) fn node_states(&self, style: &Style) -> &[NodeState] {
        self.node_states.get_or_init(|| node_states(&Story::of(&self.trace), style))
    }
}

impl Board {
    /// Draws the board after this many records. `scenes` are those of the run's [`Stage`](crate::stage::Stage).
    pub fn after<'a>(
        &self,
        records: usize,
        trace: &Trace<Text>,
        scenes: &'a [NodeState],
        style: &Style,
        report: Option<&InReport>,
    ) -> Vec<String> {
        let (first, changes) = scenes.split_at(trace.nodes as usize);
        let now = |first: &'a NodeState| {
            changes.iter().rfind(|it| it.node == first.node && it.record < records).unwrap_or(first)
        };
        let records = &trace.records[..records.min(trace.records.len())];
        (self.draw)(&Moment { records, nodes: first.iter().map(now).collect(), style, report })
    }
}
