//! Runs the same nodes under the model checker Stateright, which explores all runs of a small system instead of some.
//!
//! The simulator executes one event after another as time passes. The checker has no time: everything that may happen
//! next does, in one branch or another. [`Explored`] describes the system, a [`GlobalState`] is a point that a run can
//! reach, and an [`Action`] leads from one state to the next. Two runs that reach the same state have the same
//! futures, so they continue as one. This keeps the number of states finite, except for nodes that count for ever.
//!
//! - A request may be made at any time; the requests of each node keep their order.
//! - A packet that was sent may be received at any time: see [`Packets`].
//! - A timer that is set may expire at any time, so wrong guesses about time are among the branches.
//! - A free choice is made in every way, by running the handler again with other answers.
//! - A node may crash between events and before any effect, at most [`Explored::crashes`] times.
//!
//! If there are too many states, [`Bounds`] cut the search off, [`Explored::reach`] starts it from an interesting
//! state, and [`Explored::alike`] merges states that differ only in the names of nodes. The [`Report`] of a
//! search lists these limits.
//!
//! Time stands still, unless [`Explored::ticking`] lets it pass for nodes that measure it. Properties are those of
//! [`spec`](properties): each state contains the trace of the events that the applications saw. A guarantee that
//! something happens eventually is checked at the end of a run without further faults: see [`Explored::finish`].
//!
//! A check that passes proves little by itself, because it may never have met the case that matters. Trust it only
//! together with a mutant that it rejects.
//!
//! A FIFO link keeps the order of two messages in every run. To try it, turn on the feature `check` of `distsys`:
//!
//! ```
//! use distsys::link::{Fifo, Retransmit};
//! use distsys::layer::Layer;
//! use distsys::layer::names::{A, B};
//! use distsys::service::SendTo;
//! use distsys::check::Explored;
//! use distsys::spec::fifo_link;
//!
//! let report = Explored::new(vec![Fifo::new(2).over(Retransmit::new(2)); 2])
//!     .asking(A, SendTo { to: B, msg: 'x' })
//!     .asking(A, SendTo { to: B, msg: 'y' })
//!     .always("order", |_, now| fifo_link::order(&now.seen).is_ok())
//!     .sometimes("both arrive", |_, now| now.seen.delivered(B).len() == 2)
//!     .search();
//! assert!(report.is_exhaustive() && report.holds(), "{report}");
//! ```

#![cfg_attr(no_sources, doc(html_no_source))]

mod bounds;
mod erased;
mod finish;
mod happen;
mod ignored;
mod model;
mod rename;
mod replay;
mod search;
mod shared;
mod stage;
pub mod symmetry;
mod time;

pub use bounds::{Bound, Bounds};
pub use finish::Unsettled;
pub use rename::{Rename, Renaming};
pub use replay::Replay;
pub use search::{Order, Report};
pub use shared::{Bag, Shared};
pub use stage::{Goals, Start, Unreached};
pub use symmetry::ACT_ALIKE;
pub use time::Ticks;

use crate::bounds::Cut;
use crate::ignored::Ignored;
use crate::symmetry::Symmetry;
use contract::layer::*;
use simulator::Node;
use simulator::clock::LocalClock;
use simulator::trace::Trace;
use stateright::Property;
use std::collections::BTreeMap;
use std::hash::{Hash, Hasher};
use std::sync::Arc;

/// Node that can be explored. Its packets and timers need an order, because they are stored in order.
pub trait Explorable: Node<Packet: Ord> + Layer<Timer: Ord> {}
impl<N: Node<Packet: Ord> + Layer<Timer: Ord>> Explorable for N {}

/// Condition that holds in a state or not.
pub(crate) type Condition<N> = fn(&Explored<N>, &GlobalState<N>) -> bool;

/// Function from a packet to the packets that an adversary makes of it.
pub type Forge<N> = fn(&Envelope<<N as Node>::Packet>) -> Vec<Envelope<<N as Node>::Packet>>;

/// Behaviour of the network.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Packets {
    /// A packet that was sent may be received at any later time, any number of times, or never. This allows unlimited
    /// loss, duplication and reordering with few states, because the network is just the set of all packets sent.
    FairLoss,
    /// Each packet is received once, in any order, unless its destination is down when it arrives.
    Reliable,
}

/// A small system, and the events that may happen to it.
pub struct Explored<N: Explorable> {
    /// The nodes in their initial state.
    pub nodes: Vec<N>,
    /// Requests of the applications; those of each node are made in this order.
    pub requests: Vec<(NodeId, RequestOf<N>)>,
    /// Behaviour of the network.
    pub packets: Packets,
    /// Whether a node may receive a packet that it ignores, because it neither changes the node nor has an effect.
    ///
    /// If not, such a packet stays in flight. Properties that always hold lose nothing by this, because the packet may
    /// still be received later. But then no packet is ever lost by coming too early.
    pub ignoring: bool,
    /// Maximum number of crashes of each node.
    pub crashes: PerNode<u32>,
    /// Maximum number of crashes of all nodes together; `None` if only `crashes` counts.
    pub crashes_in_all: Option<u32>,
    /// Whether a node that crashed may recover.
    pub recovery: bool,
    /// Number of timers that may expire; `None` for any number.
    pub timeouts: Option<u32>,
    /// For arbitrary links: the packets that an adversary makes of a packet that is sent. All of them may be received,
    /// too. The simulator cannot [replay](Explored::replay) such runs.
    pub forging: Option<Forge<N>>,
    /// The clocks of the nodes.
    pub clocks: PerNode<LocalClock>,
    /// Limit of time.
    pub ticks: Ticks,
    /// Bounds of the search.
    pub bounds: Bounds<N>,
    /// Properties to check, at most 64.
    pub properties: Vec<Property<Explored<N>>>,
    stages: Vec<&'static str>,
    reached: Vec<Start<N>>,
    symmetry: Option<Symmetry<N>>,
    cut: Cut,
    /// Results of `finish`. Empty outside a search, because the system can still change then.
    ends: Vec<finish::KnownEnd<N>>,
    /// Empty outside a search, for the same reason.
    ignored: Ignored,
}

/// A point that a run can reach, with everything that matters for its future and for the properties.
///
/// States share the parts that have not changed since the previous one.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct GlobalState<N: Explorable> {
    /// The nodes.
    pub hosts: PerNode<Shared<Host<N>>>,
    /// The packets that may still be received, with the number of copies of each.
    pub packets: Arc<Bag<Envelope<N::Packet>>>,
    /// Number of packets sent; `None` if it is not bounded.
    pub sent: Option<u32>,
    /// Number of timers that may still expire; `None` for any number.
    pub timeouts: Option<u32>,
    /// Events that the applications saw: requests, deliveries, crashes and recoveries.
    pub seen: Shared<Trace<N>>,
    /// The node whose layers kept each other busy without end, if there is one.
    pub endless: Option<NodeId>,
    /// True time; 0 if time stands still.
    pub at: Time,
    /// Number of steps that led here.
    pub steps: Steps,
    /// If nodes are alike, the hash of the representative of this state. A search treats states with the same
    /// hash as one.
    class: Option<u64>,
}
impl<N: Explorable> Hash for GlobalState<N> {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        match self.class {
            Some(class) => hasher.write_u64(class),
            None => {
                let GlobalState { hosts, packets, sent, timeouts, seen, endless, at, .. } = self;
                (hosts, packets, sent, timeouts, seen, endless, at).hash(hasher);
            }
        }
    }
}

/// A node as the checker stores it.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Host<N: Explorable> {
    /// State of the node; `None` while it is down.
    pub state: Option<N>,
    /// Content of its stable storage.
    pub stable: N::Stable,
    /// The timers that are set, and the time from which each may expire.
    pub timers: BTreeMap<N::Timer, Time>,
    /// Number of its requests that were made.
    pub requests: u32,
    /// Number of its crashes.
    pub crashes: u32,
}

/// Number of steps that led to a state. It does not distinguish states, so all values are equal.
#[derive(Clone, Copy, Debug, Default)]
pub struct Steps(pub u32);
impl PartialEq for Steps {
    fn eq(&self, _: &Self) -> bool {
        true
    }
}
impl Eq for Steps {}

/// Packet with its addresses.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Envelope<P> {
    /// The sender.
    pub from: NodeId,
    /// The destination.
    pub to: NodeId,
    /// The packet.
    pub packet: P,
}

/// Step of a run.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Action<N: Explorable> {
    /// A node handles an input.
    Event {
        /// The node.
        node: NodeId,
        /// The input.
        input: Input<N>,
        /// Answers to the free choices of the node.
        answers: Vec<Choice>,
        /// The node crashes after this number of effects, where stores that are written at once count as one.
        crash: Option<u32>,
    },
    /// A node crashes between two events.
    Crash(NodeId),
    /// A packet arrives at a node that is down.
    Lose(Envelope<N::Packet>),
    /// Time advances by one tick.
    Tick,
}

/// Input to a node.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Input<N: Explorable> {
    /// The node starts.
    Start,
    /// The request with this index in [`Explored::requests`].
    Request(u32),
    /// A packet arrives.
    Receive(Envelope<N::Packet>),
    /// A timer expires.
    Timeout(N::Timer),
    /// The node recovers.
    Recover,
}

impl<N: Explorable> Action<N> {
    /// Returns whether a node starts without a free choice.
    fn is_plain_start(&self) -> bool {
        matches!(self, Action::Event { input: Input::Start, answers, .. } if answers.is_empty())
    }
}

/// Name of the property that no layers of a node keep each other busy without end.
pub const SETTLES: &str = "settles";

impl<N: Explorable> Explored<N> {
    /// Creates a system of these nodes over fair-loss links, without requests and crashes. It has the property
    /// [`SETTLES`].
    pub fn new(nodes: Vec<N>) -> Self {
        Explored {
            crashes: PerNode::new(nodes.len() as u32, 0),
            clocks: PerNode::new(nodes.len() as u32, LocalClock::default()),
            nodes,
            requests: Vec::new(),
            packets: Packets::FairLoss,
            ignoring: true,
            crashes_in_all: None,
            recovery: true,
            timeouts: None,
            forging: None,
            ticks: Ticks::default(),
            bounds: Bounds::default(),
            properties: vec![Property::always(SETTLES, |_, now: &GlobalState<N>| {
                now.endless.is_none()
            })],
            stages: Vec::new(),
            reached: Vec::new(),
            symmetry: None,
            cut: Cut::default(),
            ends: Vec::new(),
            ignored: Ignored::default(),
        }
    }
    /// Adds a request of the application at `node`, after all its previous requests.
    pub fn asking(mut self, node: NodeId, request: impl Into<RequestOf<N>>) -> Self {
        self.requests.push((node, request.into()));
        self
    }
    /// Allows this node to crash at most `times` times.
    pub fn crashing(mut self, node: NodeId, times: u32) -> Self {
        self.crashes[node] = times;
        self
    }
    /// Sets the bounds of the search.
    pub fn bounded(mut self, bounds: Bounds<N>) -> Self {
        self.bounds = bounds;
        self
    }
    /// Adds the property that this condition holds in every state.
    pub fn always(mut self, name: &'static str, holds: Condition<N>) -> Self {
        self.properties.push(Property::always(name, holds));
        self
    }
    /// Adds the property that this condition holds in some state. It shows that the other properties are not
    /// vacuous.
    pub fn sometimes(mut self, name: &'static str, holds: Condition<N>) -> Self {
        self.properties.push(Property::sometimes(name, holds));
        self
    }

    /// Returns whether the nodes guarantee anything under the explored conditions.
    pub fn is_promised(&self) -> bool {
        let links = match self.packets {
            _ if self.forging.is_some() => Links::Arbitrary,
            Packets::FairLoss => Links::FairLoss,
            Packets::Reliable => Links::Reliable,
        };
        let comes_back = self.recovery && self.crashes.0.iter().any(|&times| times > 0);
        let nodes = if comes_back { Nodes::CrashRecovery } else { Nodes::CrashStop };
        let timing = Timing::Asynchronous;
        N::MODEL.covers(contract::model::Model { links, nodes, timing })
    }
}
