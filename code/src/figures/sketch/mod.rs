//! Space-time diagrams that are described by hand. They have the shapes of recorded runs, but no times, and all their
//! texts are drawn as they are.

mod draft;
mod shapes;

use crate::layout::Layout;
use crate::layout::settle::settle;
use crate::pen::{self, Descriptions};

/// A diagram. Nodes and events are referred to by their indexes.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Sketch {
    /// Names of the nodes, from the left.
    pub nodes: Vec<String>,
    /// The events, from the top.
    pub events: Vec<Event>,
    /// The messages, one for each receiver. A second one with the same sending and receiver is a duplicate.
    pub messages: Vec<Message>,
    /// The lines that show partitions.
    pub cuts: Vec<Cut>,
}

/// A dashed line between two neighbouring lifelines.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Cut {
    /// The node to its left.
    pub node: usize,
    /// The event at which it begins.
    pub start: usize,
    /// The event at which it ends; `None` if it lasts to the end.
    pub end: Option<usize>,
}

/// An event on a lifeline, the loss of a message on the way to it, or a change of the network.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Event {
    /// The node.
    pub node: usize,
    /// Kind of event.
    pub kind: Kind,
    /// Timestamp beside the lifeline; may be empty.
    pub stamp: String,
    /// Text after the timestamp; may be empty.
    pub text: String,
    /// The event in words, for its tooltip.
    pub sentence: String,
}

/// Kind of an [`Event`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Kind {
    /// The node sends a message to one node or to several.
    Send,
    /// The node receives a message.
    Receive,
    /// Something happens within the node.
    Local,
    /// The node delivers a message to the application.
    Deliver,
    /// The node crashes.
    Crash,
    /// The node recovers.
    Recover,
    /// The network loses a message to this node.
    Loss,
    /// A message arrives while the node is down.
    Miss,
    /// A message is lost at the [`Cut`] to the right of this node.
    Blocked,
    /// Links are cut or healed. The text stands between this node and the next one.
    Network,
}

/// A message on its way to one node.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Message {
    /// Text on the arrow; may be empty.
    pub label: String,
    /// The event that sends it.
    pub sent: usize,
    /// The node to which it is sent.
    pub to: usize,
    /// The later event in which it is received or lost; `None` if it is still in flight at the end.
    pub end: Option<usize>,
}

impl Sketch {
    /// Computes the layout. In it, the indexes of the messages follow those of the events.
    ///
    /// # Panics
    ///
    /// If an index names no node or event, or a message ends before it is sent.
    pub fn layout(&self) -> Layout {
        settle(&mut draft::SketchDraft::of(self))
    }

    /// Returns the diagram with this layout as an SVG element for a page. Its ids all start with `prefix`.
    pub fn inline(&self, prefix: &str, layout: &Layout, title: &str, description: &str) -> String {
        let tooltip = |index: usize| {
            let event = self.message(index).map_or(index, |message| message.sent);
            Some(self.events[event].sentence.clone())
        };
        pen::draw(
            prefix,
            layout,
            "",
            &Descriptions { title, description, tooltip: &tooltip },
            false,
        )
    }

    /// Returns the message with this index of the layout.
    fn message(&self, index: usize) -> Option<&Message> {
        self.messages.get(index.checked_sub(self.events.len())?)
    }

    /// Returns whether the message with this index is a duplicate of an earlier one.
    pub fn is_copy(&self, index: usize) -> bool {
        let Message { sent, to, .. } = self.messages[index];
        self.messages[..index].iter().any(|other| (other.sent, other.to) == (sent, to))
    }

    fn sender(&self, message: &Message) -> usize {
        self.events[message.sent].node
    }
}
