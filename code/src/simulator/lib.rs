//! The deterministic simulator: the same run produces the same trace on every machine.
//!
//! A FIFO link delivers in order, although the network loses a third of the packets:
//!
//! ```
//! use distsys::link::{Fifo, Retransmit};
//! use distsys::layer::names::{A, B};
//! use distsys::layer::{Layer, SECONDS};
//! use distsys::service::SendTo;
//! use distsys::sim::{Network, Rate, World};
//!
//! let node = Fifo::new(2).over(Retransmit::new(2));
//! let network = Network { loss: Rate::percent(33), ..Network::reliable() };
//! let mut world = World::new(7, vec![node; 2]).with_network(network);
//! for msg in ['x', 'y', 'z'] {
//!     world.request(A, SendTo { to: B, msg });
//! }
//! world.run_until(60 * SECONDS).unwrap();
//! assert_eq!(world.trace().delivered(B), [(A, 'x'), (A, 'y'), (A, 'z')]);
//! ```

#![cfg_attr(no_sources, doc(html_no_source))]

pub mod adversary;
#[doc(hidden)]
pub mod agenda;
mod allowed;
mod ambush;
mod client;
pub mod clock;
mod effects;
pub mod erased;
mod error;
pub mod event;
mod excerpt;
pub mod fault;
pub mod forge;
pub mod hand;
mod host;
pub mod knobs;
pub mod marks;
pub mod menu;
pub mod network;
// `pending` is public for the model checker, which chooses the next event itself.
mod apply_fault;
mod past;
#[doc(hidden)]
pub mod pending;
pub mod printed;
mod record;
pub mod script;
pub mod synchrony;
pub mod trace;
mod trace_text;
pub mod world;
mod world_of;

pub use allowed::Allowed;
pub use client::HistoryError;
pub use contract::{random, step};
pub use error::RunError;
pub use event::{EventId, PacketId};
pub use fault::Fault;
pub use forge::{Forgery, Forging, Mutator};
pub use hand::{Hand, Move, PendingEvent};
pub use menu::{Clocks, FaultMenu, Partitions};
pub use network::{Delay, Network, Rate};
pub use script::{Fate, Script};
pub use synchrony::Synchrony;
pub use trace::{Record, Text, Trace, What};
pub use trace_text::Outline;
pub use world::World;
pub use world_of::{TraceOf, WorldOf};

use contract::layer::{Layer, Value};
use contract::service::FairLossLink;

/// A layer or stack of layers directly on top of the network, which a runtime can run.
pub trait Node: Layer<Uses = FairLossLink<Self::Packet>> {
    /// Type of the messages that it sends over the network.
    type Packet: Value;
}
impl<N, W: Value> Node for N
where
    N: Layer<Uses = FairLossLink<W>>,
{
    type Packet = W;
}
