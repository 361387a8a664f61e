//! The run for the stage: nodes in a circle, the packets between them, and the state of each node over time.

mod node_states;
mod timers;
mod waiting;

use crate::model::packets::{carried, messages};
use distsys::draw::label::cut;
use distsys::draw::story::{End, Story};
use distsys::draw::{Layers, Style, Text, Trace};
use distsys::node::Time;
use distsys::sim::printed::Printed;
use distsys::sim::{EventId, What};
use serde::Serialize;

pub use crate::model::played::NodeState;
pub(crate) use node_states::node_states;
pub use timers::Timer;
pub(crate) use timers::timer_name;

/// A run on the stage.
#[derive(Clone, Debug, Serialize)]
pub struct Stage {
    /// The packets, in order of sending.
    pub trips: Vec<Trip>,
    /// The states of the nodes, with one entry for each change.
    pub scenes: Vec<NodeState>,
    /// The settings of timers.
    pub timers: Vec<Timer>,
    /// The cuts and heals of links.
    pub cuts: Vec<Cut>,
}

/// A link is cut or healed, one way.
#[derive(Clone, Debug, Serialize)]
pub struct Cut {
    /// The record.
    pub record: usize,
    /// Its time.
    pub at: Time,
    /// From which node …
    pub from: u32,
    /// … to which.
    pub to: u32,
    /// Whether it is cut.
    pub cut: bool,
}

/// The way of a packet.
#[derive(Clone, Debug, Serialize)]
pub struct Trip {
    /// Its name, for moves.
    pub id: String,
    /// The record that began it.
    pub record: usize,
    /// From which node …
    pub from: u32,
    /// … to which.
    pub to: u32,
    /// When it was sent.
    pub leaves: Time,
    /// When it arrived or got lost, if it did.
    pub ends: Option<Time>,
    /// Whether it got lost.
    pub lost: bool,
    /// The messages in the packet, or else its kind.
    pub says: String,
    /// Whether it only serves others: an acknowledgement, say.
    pub quiet: bool,
}

/// Number of letters for which a packet has room.
const ROOM: usize = 18;

impl Stage {
    /// Puts a run on the stage.
    pub fn of(trace: &Trace<Text>, style: &Style) -> Self {
        let story = Story::unfolded(trace, style);
        let messages = messages(trace);
        let trips = story.flights.iter().map(|flight| {
            let (end, lost) = match flight.end {
                End::Received(end) => (Some(end), false),
                End::Lost(end, _) => (Some(end), true),
                End::Open => (None, false),
            };
            Trip {
                id: EventId::Packet(flight.id).to_string(),
                record: flight.began,
                from: flight.id.from.0,
                to: flight.id.to.0,
                leaves: trace.records[flight.began].at,
                ends: end.map(|end| trace.records[end].at),
                lost,
                says: tag(flight.packet, &messages, style),
                quiet: (style.quiet)(flight.packet),
            }
        });
        let cuts = trace.records.iter().enumerate().filter_map(|(record, it)| {
            let (What::Cut { to } | What::Heal { to }) = it.what else { return None };
            let cut = matches!(it.what, What::Cut { .. });
            Some(Cut { record, at: it.at, from: it.node.0, to: to.0, cut })
        });
        let (node_states, timers) = (node_states(&story, style), timers::timers(trace, style));
        Stage { trips: trips.collect(), scenes: node_states, timers, cuts: cuts.collect() }
    }
}

/// Returns the text beside a packet on the stage. A label that is too long loses its last parts.
fn tag(packet: &str, messages: &[Printed], style: &Style) -> String {
    let is_whole = style.layers == Layers::Packets;
    let mut says = if is_whole { (style.label)(packet) } else { carried(packet, messages, style) };
    while says.chars().count() > ROOM
        && !says.contains('(')
        && let Some(end) = says.rfind(", ").or(says.rfind(" after ")).or(says.rfind(" log "))
    {
        says.truncate(end);
    }
    cut(&says, ROOM)
}
