//! Options for drawing a run.

use crate::standing::Doubt;
use crate::story::Flight;
use crate::{Layers, label};
use contract::node::NodeId;
use simulator::clock::LocalClock;
use std::collections::BTreeSet;

/// Options for drawing and describing a run.
#[derive(Clone, Debug)]
pub struct Style {
    /// Title of the picture, for screen readers. If it is empty, one is generated.
    pub title: String,
    /// Names of the nodes, if they are not letters.
    pub names: Vec<String>,
    /// Returns the label of a request, packet, indication, timer or stored change.
    pub label: fn(&str) -> String,
    /// Returns whether a packet is drawn faintly.
    pub quiet: fn(&str) -> bool,
    /// Visible layers of a stack.
    pub layers: Layers,
    /// Returns whether a packet is left out. Ignored if all layers are drawn.
    pub omit: fn(&Flight) -> bool,
    /// Returns whether a stored change begins or ends a node's doubt.
    pub doubt: fn(&str) -> Option<Doubt>,
    /// Clocks of the nodes, if the trace does not contain them. For a clock that knows its uncertainty, the interval
    /// that contains the time is drawn.
    pub clocks: Vec<LocalClock>,
    /// Greatest number of characters in a label. Transcript and tooltips have the full text.
    pub width: usize,
    /// Visible details.
    pub show: Show,
    /// Records to show, together with their packets; all if it is empty.
    pub only: BTreeSet<usize>,
    /// Records that show a violation. Figures for pages circle them in red.
    pub marked: BTreeSet<usize>,
    /// Whether the run can continue, so that messages without a delivery may still be delivered.
    pub goes_on: bool,
}

/// Details of a run that can be hidden.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Show {
    /// Timeouts.
    pub timers: bool,
    /// Writes to stable storage.
    pub stores: bool,
    /// Free choices.
    pub choices: bool,
    /// Observable facts about the nodes.
    pub facts: bool,
}

impl Default for Style {
    fn default() -> Self {
        Style {
            title: String::new(),
            names: Vec::new(),
            label,
            quiet: |packet| label(packet).starts_with("Ack"),
            layers: Layers::default(),
            omit: |_| false,
            doubt: |_| None,
            clocks: Vec::new(),
            width: 28,
            show: Show { timers: true, stores: true, choices: true, facts: false },
            only: BTreeSet::new(),
            marked: BTreeSet::new(),
            goes_on: false,
        }
    }
}

impl Style {
    /// Returns the displayed name of a node.
    pub fn name(&self, node: NodeId) -> String {
        self.names.get(node.0 as usize).cloned().unwrap_or_else(|| node.to_string())
    }

    /// Replaces the names of nodes in an explanation by those in the picture.
    pub fn as_drawn(&self, explanation: &str) -> String {
        let names = (0..).zip(&self.names);
        names.fold(explanation.to_string(), |text, (number, name)| {
            text.replace(&format!("node {}", NodeId(number)), &format!("the {name}"))
        })
    }
}
