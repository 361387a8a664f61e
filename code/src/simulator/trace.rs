//! The trace of a run: all that happened, with causes.

use crate::Node;
use crate::clock::LocalClock;
use crate::event::{EventId, PacketId};
use crate::forge::Forgery;
use contract::facts::Fact;
use contract::layer::{Change, Choice, Indication, Request, Value};
use contract::node::{NodeId, Time};
use contract::service::Deliver;
use serde::{Deserialize, Deserializer, Serialize};

/// Version of the trace format. Readers refuse all others.
pub const VERSION: u32 = 1;

/// Types of the requests, packets and other values in a trace.
///
/// Each node type has its own terms. [`Text`] is the type-erased form, in which every value is its
/// `{:?}` output.
pub trait Terms {
    /// Requests to a node.
    type Request: Value;
    /// Indications of a node.
    type Indication: Value;
    /// Messages on the network.
    type Packet: Value;
    /// Names of timers.
    type Timer: Value;
    /// Changes of stable storage.
    type Change: Value;
}

impl<N: Node> Terms for N {
    type Request = Request<N::Implements>;
    type Indication = Indication<N::Implements>;
    type Packet = N::Packet;
    type Timer = N::Timer;
    type Change = Change<N>;
}

/// Terms in which every value is text.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Text;
impl Terms for Text {
    type Request = String;
    type Indication = String;
    type Packet = String;
    type Timer = String;
    type Change = String;
}

/// The record of a run.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(bound(serialize = "What<V>: Serialize", deserialize = "What<V>: Deserialize<'de>"))]
pub struct Trace<V: Terms> {
    /// Version of the format: [`VERSION`].
    #[serde(deserialize_with = "this_version")]
    pub version: u32,
    /// Number of nodes.
    pub nodes: u32,
    /// All records, in order of time.
    pub records: Vec<Record<V>>,
}

/// One entry of a trace.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(bound(serialize = "What<V>: Serialize", deserialize = "What<V>: Deserialize<'de>"))]
pub struct Record<V: Terms> {
    /// The true time.
    pub at: Time,
    /// The node.
    pub node: NodeId,
    /// Index of the record that caused this one.
    pub cause: Option<u64>,
    /// The event, effect or change.
    pub what: What<V>,
}

/// Content of a record.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(bound(
    serialize = "V::Request: Serialize, V::Indication: Serialize, V::Packet: Serialize, V::Timer: Serialize, V::Change: Serialize",
    deserialize = "V::Request: Deserialize<'de>, V::Indication: Deserialize<'de>, V::Packet: Deserialize<'de>, V::Timer: Deserialize<'de>, V::Change: Deserialize<'de>"
))]
pub enum What<V: Terms> {
    /// The node started.
    Start,
    /// The node received a request from the layer above.
    Request {
        /// Number of the request in this run, from 0.
        ordinal: u32,
        /// The request.
        request: V::Request,
    },
    /// The node sent a packet.
    Send {
        /// Name of the packet.
        id: PacketId,
        /// Content of the packet.
        packet: V::Packet,
    },
    /// The network duplicated a packet.
    Duplicate {
        /// Name of the copy.
        id: PacketId,
    },
    /// A packet was lost, either by the network or at its destination, because the node was down.
    Lose {
        /// Name of the packet.
        id: PacketId,
        /// The reason.
        why: Loss,
    },
    /// A packet arrived.
    Receive {
        /// Name of the packet.
        id: PacketId,
        /// Content of the packet.
        packet: V::Packet,
    },
    /// The node sent an indication to the layer above.
    Deliver {
        /// The indication.
        indication: V::Indication,
    },
    /// The node wrote to stable storage in one atomic step.
    Store {
        /// Changes of all layers of the node.
        changes: Vec<V::Change>,
    },
    /// The node set a timer.
    SetTimer {
        /// Name of the timer.
        timer: V::Timer,
        /// Number of times that the node has set it, including this time.
        ordinal: u64,
        /// True time at which it will run out.
        due: Time,
    },
    /// The node cancelled a timer, which need not have been set.
    CancelTimer {
        /// Name of the timer.
        timer: V::Timer,
    },
    /// A timer ran out.
    Timeout {
        /// Name of the timer.
        timer: V::Timer,
        /// Number of the setting, from 1.
        ordinal: u64,
    },
    /// The node made a free choice.
    Choose {
        /// The answer and the number of possible answers.
        choice: Choice,
    },
    /// The observable facts about the node changed.
    Facts {
        /// All current facts.
        facts: Vec<Fact>,
    },
    /// The node crashed.
    Crash {
        /// Number of effects carried out before the crash, if it happened within a handler.
        after_effects: Option<u32>,
        /// The effects that the crash prevented, in order.
        #[serde(default, skip_serializing_if = "Vec::is_empty")]
        undone: Vec<Undone>,
    },
    /// The node recovered, with the content of its stable storage.
    Recover,
    /// The node paused without noticing.
    Pause,
    /// The node resumed.
    Resume,
    /// Packets from this node to `to` are lost from now on.
    Cut {
        /// Other end of the link.
        to: NodeId,
    },
    /// Packets from this node to `to` are no longer lost.
    Heal {
        /// Other end of the link.
        to: NodeId,
    },
    /// An adversary changed a packet that the node sent.
    Forge {
        /// Name of the packet.
        id: PacketId,
        /// The change.
        forgery: Forgery,
        /// New content of the packet.
        packet: V::Packet,
    },
    /// Packets and timers of this node take longer from now on, or as long as usual again.
    Slow {
        /// Additional delay; 0 for none.
        lag: Time,
    },
    /// The node's clocks changed.
    Clock {
        /// New difference from true time.
        clock: LocalClock,
    },
    /// The node is Byzantine from now on.
    Betray,
    /// A fault was aimed at this node because it was the leader.
    Aim,
    /// Two layers of this node exchange effects without end. The run ends here with an error.
    Endless,
}

/// Reason why a packet did not arrive.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum Loss {
    /// The network lost the packet.
    Network,
    /// The link was cut.
    Cut,
    /// The destination was down when the packet arrived.
    Down,
    /// The user dropped the packet.
    Dropped,
    /// The adversary did not release the packet.
    Adversary,
}

/// An effect that a crash prevented.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum Undone {
    /// A packet was not sent.
    Send,
    /// An indication was not sent.
    Deliver,
    /// A change was not written to stable storage.
    Store,
    /// Only the beginning of a write reached stable storage.
    TornStore,
    /// A timer was not set.
    SetTimer,
    /// A timer was not cancelled.
    CancelTimer,
}

impl<V: Terms> Trace<V> {
    /// Creates an empty trace of a run with `nodes` nodes.
    pub fn new(nodes: u32) -> Self {
        Trace { version: VERSION, nodes, records: Vec::new() }
    }
    /// Returns the indications that `node` gave to its application, in order.
    pub fn indications(&self, node: NodeId) -> Vec<V::Indication> {
        let of_node = self.records.iter().filter(|record| record.node == node);
        of_node
            .filter_map(|record| match &record.what {
                What::Deliver { indication } => Some(indication.clone()),
                _ => None,
            })
            .collect()
    }
    /// Returns the messages delivered at `node` with their senders, in order.
    pub fn delivered<M: Value>(&self, node: NodeId) -> Vec<(NodeId, M)>
    where
        V: Terms<Indication = Deliver<M>>,
    {
        let of_node = self.records.iter().filter(|record| record.node == node);
        of_node
            .filter_map(|record| match &record.what {
                What::Deliver { indication } => Some((indication.from, indication.msg.clone())),
                _ => None,
            })
            .collect()
    }
}

impl<V: Terms> Record<V> {
    /// Returns whether the node notices the event.
    pub(crate) fn is_noticed(&self) -> bool {
        !matches!(
            self.what,
            What::Duplicate { .. }
                | What::Lose { .. }
                | What::Forge { .. }
                | What::Cut { .. }
                | What::Heal { .. }
                | What::Slow { .. }
                | What::Clock { .. }
                | What::Aim
        )
    }
    /// Returns whether this records an effect that a handler asked for.
    pub fn is_effect(&self) -> bool {
        matches!(
            self.what,
            What::Send { .. }
                | What::Deliver { .. }
                | What::Store { .. }
                | What::SetTimer { .. }
                | What::CancelTimer { .. }
        )
    }
}

impl Record<Text> {
    /// Returns the name of the event that this record begins, if it begins one.
    pub fn event(&self) -> Option<EventId> {
        match &self.what {
            What::Start => Some(EventId::Start(self.node)),
            What::Request { ordinal, .. } => Some(EventId::Request(*ordinal)),
            What::Receive { id, .. } => Some(EventId::Packet(*id)),
            What::Timeout { timer, ordinal } => {
                Some(EventId::Timer { node: self.node, timer: timer.clone(), ordinal: *ordinal })
            }
            _ => None,
        }
    }
}

impl<V: Terms> What<V> {
    /// A crash between events.
    pub const CRASH: What<V> = What::Crash { after_effects: None, undone: Vec::new() };
}

fn this_version<'de, D: Deserializer<'de>>(reader: D) -> Result<u32, D::Error> {
    match u32::deserialize(reader)? {
        VERSION => Ok(VERSION),
        other => Err(serde::de::Error::custom(format!(
            "this trace has format version {other}, and only version {VERSION} can be read here"
        ))),
    }
}
