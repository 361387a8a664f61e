//! Boards: the state of the algorithm at one moment of a run, as the lessons draw it.

use super::played::NodeState;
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
    pub(crate) nodes: Vec<&'a NodeState>,
    pub(crate) style: &'a Style,
    /// What the board of a report knows besides.
    pub(crate) report: Option<&'a InReport>,
}

/// The room of a board in a report, and the violation that it marks.
#[derive(Clone, Debug, Default)]
pub struct InReport {
    /// The width of its box, in pixels.
    pub width: i32,
    /// The records that the verdict cites.
    pub marked: Vec<usize>,
    /// The messages that stay in a buffer for ever, each with its node.
    pub stuck: Vec<(u32, String)>,
}

impl Moment<'_> {
    /// Returns whether all records that a report's verdict cites have happened.
    pub(crate) fn is_violated(&self) -> bool {
        let last = self.report.and_then(|report| report.marked.iter().max());
        last.is_some_and(|&last| last < self.records.len())
    }
}
