//! Pending events of a run, and decisions about them.

use crate::Node;
pub use crate::ambush::Ambush;
use crate::event::{EventId, PacketId};
use crate::fault::Fault;
use crate::random::{link, number_of};
use crate::trace::Undone;
use contract::layer::{Change, Choices, Effect, NodeId, RequestOf, Stable};

/// A pending event. `cause` is the index of the trace record that led to it.
#[derive(Clone, Debug)]
pub enum Pending<N: Node> {
    Start(NodeId),
    Request {
        node: NodeId,
        ordinal: u32,
        request: RequestOf<N>,
    },
    /// `from` is the sender that the packet names.
    Packet {
        id: PacketId,
        from: NodeId,
        packet: N::Packet,
        cause: Option<u64>,
    },
    Timer {
        node: NodeId,
        timer: N::Timer,
        ordinal: u64,
        cause: Option<u64>,
    },
    /// Boxed, because faults are large and rare, and pending events are moved often.
    Fault {
        ordinal: u32,
        fault: Box<Fault>,
    },
}

impl<N: Node> Pending<N> {
    pub fn id(&self) -> EventId {
        match self {
            Pending::Start(node) => EventId::Start(*node),
            Pending::Request { ordinal, .. } => EventId::Request(*ordinal),
            Pending::Packet { id, .. } => EventId::Packet(*id),
            Pending::Timer { node, timer, ordinal, .. } => {
                EventId::Timer { node: *node, timer: format!("{timer:?}"), ordinal: *ordinal }
            }
            Pending::Fault { ordinal, .. } => EventId::Fault(*ordinal),
        }
    }
    /// Returns the link, node or timer to which the event belongs, and its ordinal there. Together they
    /// are unique in a run and serve as the key for random draws.
    pub fn place(&self) -> (u64, u64) {
        match self {
            Pending::Start(node) => (u64::MAX, u64::from(node.0)),
            Pending::Request { ordinal, .. } => (u64::MAX - 1, u64::from(*ordinal)),
            Pending::Fault { ordinal, .. } => (u64::MAX - 2, u64::from(*ordinal)),
            Pending::Packet { id, .. } => {
                (link(id.from, id.to), id.ordinal << 8 | u64::from(id.copy))
            }
            Pending::Timer { node, timer, ordinal, .. } => {
                (u64::from(node.0) << 32 | u64::from(number_of(timer)), *ordinal)
            }
        }
    }
    /// Returns the node at which the event will happen.
    pub fn node(&self) -> Option<NodeId> {
        match self {
            Pending::Start(node) | Pending::Request { node, .. } | Pending::Timer { node, .. } => {
                Some(*node)
            }
            Pending::Packet { id, .. } => Some(id.to),
            Pending::Fault { .. } => None,
        }
    }
}

/// Point within an event at which a node crashes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CrashPoint {
    /// After this number of effects.
    After(u32),
    /// During a write to stable storage. The number selects one of the positions at which the write
    /// can be torn.
    Tearing(u32),
    /// Wherever the effects of the event make a crash worth trying, if anywhere.
    Ambush(Ambush),
}

impl CrashPoint {
    /// Returns the position, if the crash tears a write.
    pub(crate) fn tearing(self) -> Option<u32> {
        match self {
            CrashPoint::After(_) | CrashPoint::Ambush(_) => None,
            CrashPoint::Tearing(place) => Some(place),
        }
    }
}

/// Decisions about an event, made before it happens.
#[derive(Debug, Default)]
pub struct Decided {
    /// Point at which the node crashes.
    pub crash: Option<CrashPoint>,
    /// The node's free choices.
    pub choices: Choices,
}

impl<N: Node> Pending<N> {
    /// Returns the content of the event as text.
    pub fn text(&self) -> String {
        match self {
            Pending::Start(_) => "start".to_string(),
            Pending::Request { request, .. } => format!("{request:?}"),
            Pending::Packet { packet, .. } => format!("{packet:?}"),
            Pending::Timer { timer, .. } => format!("{timer:?}"),
            Pending::Fault { fault, .. } => format!("{fault:?}"),
        }
    }
}

impl Undone {
    /// Classifies an effect that was prevented by a crash.
    pub(crate) fn of<N: Node>(effect: &Effect<N>) -> Undone {
        match effect {
            Effect::Request(_) => Undone::Send,
            Effect::Indicate(_) => Undone::Deliver,
            Effect::Store(_) => Undone::Store,
            Effect::SetTimer(..) => Undone::SetTimer,
            Effect::CancelTimer(_) => Undone::CancelTimer,
        }
    }
}

/// Returns the number of changes that are written before the tear, or `None` if the write cannot be
/// torn.
pub(crate) fn torn_after<N: Node>(changes: &[Change<N>], place: u32) -> Option<usize> {
    let tears = N::Stable::tears(&changes.iter().collect::<Vec<_>>());
    let place = place as usize % tears.len().max(1);
    tears.get(place).map(|&written| written as usize)
}
