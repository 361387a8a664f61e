//! The algorithms of *Distributed Systems, runnable*, with the tools that run and check them.
//!
//! An algorithm is a [`Layer`](layer::Layer), which implements one [`service`] and uses another. The lowest layer of a
//! stack uses the network. The module of each topic begins with an example.
//!
//! # An algorithm of your own
//!
//! Describe it once, as an [`Algorithm`]: its nodes, a workload and its guarantees. The faults follow from its `MODEL`.
//! Here, node A holds a register for all nodes. If these answer gets themselves, it is no longer linearizable.
//!
//! ```
//! use distsys::prelude::*;
//! use distsys::service::{Invoke, OpId, RegisterOp, RegisterResult, Registers, Return};
//! use distsys::spec::{Kind, registers};
//!
//! #[derive(Clone, Debug, PartialEq, Eq, Hash)]
//! enum Message {
//!     Ask(OpId, RegisterOp<u64>),
//!     Answer(OpId, RegisterResult<u64>),
//! }
//!
//! #[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
//! struct Central {
//!     values: BTreeMap<char, u64>,
//!     reads_locally: bool,
//! }
//!
//! impl Layer for Central {
//!     type Implements = Registers<u64>;
//!     type Uses = ReliableLink<Message>;
//!     type Timer = NoTimer;
//!     type Stable = ();
//!     const MODEL: Model = Model::any_links(Nodes::CrashStop, Timing::Asynchronous);
//!
//!     fn on_request(&mut self, Invoke { op, call }: Invoke<RegisterOp<u64>>, ctx: &mut Context<Self>) {
//!         let is_local = self.reads_locally && matches!(call, RegisterOp::Get(_));
//!         ctx.send(if is_local { ctx.me } else { NodeId(0) }, Message::Ask(op, call));
//!     }
//!
//!     fn on_receive(&mut self, Deliver { from, msg }: Deliver<Message>, ctx: &mut Context<Self>) {
//!         match msg {
//!             Message::Ask(op, RegisterOp::Get(key)) => {
//!                 ctx.send(from, Message::Answer(op, RegisterResult::Got(self.values.get(&key).copied())));
//!             }
//!             Message::Ask(op, RegisterOp::Set(key, value)) => {
//!                 self.values.insert(key, value);
//!                 ctx.send(from, Message::Answer(op, RegisterResult::Done));
//!             }
//!             Message::Answer(op, result) => ctx.indicate(Return { op, result }),
//!         }
//!     }
//!
//!     fn on_recovery(fresh: Self, _: (), _: &mut Context<Self>) -> Self {
//!         fresh
//!     }
//! }
//!
//! /// Every 50 ms, the next node sets or gets x. Each operation has a client of its own.
//! fn workload(nodes: u32) -> Workload<Invoke<RegisterOp<u64>>> {
//!     let request = |client: u32| {
//!         let call = if client % 4 == 0 { RegisterOp::Set('x', client.into()) } else { RegisterOp::Get('x') };
//!         let op = OpId { client, number: 0 };
//!         (u64::from(client) * 50 * MILLIS, NodeId(client % nodes), Invoke { op, call })
//!     };
//!     (0..8).map(request).collect()
//! }
//!
//! let central = |reads_locally| {
//!     let node = move |n| Central { reads_locally, ..Central::default() }.over(reliable_links(n));
//!     Algorithm::new("A central register", node, workload)
//!         .guarantee(Kind::Safety, "the register is linearizable", registers::linearizable)
//!         .guarantee(Kind::Liveness, "without a crash, operations end", registers::termination_without_crash)
//! };
//! central(false).assert_correct();
//! central(true).assert_breaks("linearizable");
//! ```
//!
//! To replicate a state machine of your own, implement [`Object`](service::Object) for it, and put
//! `replication::ExactlyOnce` over `raft_broadcast`. Then `.linearizable::<YourObject>()` is its guarantee. The prelude has all of these.
//!
//! | to get | call |
//! | --- | --- |
//! | a test, which searches for a run that breaks a guarantee and shows the smallest | [`assert_correct`](Algorithm::assert_correct) |
//! | a picture of that run | [`svg`](Algorithm::svg) |
//! | a program with a quick verdict | [`main`](Algorithm::main) |
//! | a guarantee of your own | [`safety`](Algorithm::safety), [`liveness`](Algorithm::liveness) |
//! | another service below your layer | `fifo_links`, `causal_broadcast` and the others of the [`prelude`] |
//!
//! # One run by hand
//!
//! A [`World`](sim::World) runs a stack at each node, from a seed and with the faults that you choose.
//! This layer counts the guests who have accepted an invitation, on top of a map CRDT. Its own service is an `Interface`
//! with its request and indication types.
//!
//! ```
//! use distsys::broadcast::Eager;
//! use distsys::crdt::OperationMap;
//! use distsys::harness::Interface;
//! use distsys::layer::{names::{A, B}, *};
//! use distsys::link::Retransmit;
//! use distsys::service::{Holds, MapRequest, SharedMap};
//! use distsys::sim::{Network, World};
//! use std::collections::BTreeSet;
//!
//! #[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
//! struct Guests(BTreeSet<NodeId>);
//!
//! impl Layer for Guests {
//!     type Implements = Interface<bool, usize>;
//!     type Uses = SharedMap<NodeId, bool>;
//!     type Timer = NoTimer;
//!     type Stable = ();
//!     const MODEL: Model = Model::any_links(Nodes::CrashStop, Timing::Asynchronous);
//!
//!     fn on_request(&mut self, accepts: bool, ctx: &mut Context<Self>) {
//!         ctx.request(MapRequest::Set { key: ctx.me, value: accepts });
//!     }
//!
//!     fn on_receive(&mut self, Holds { key, values }: Holds<NodeId, bool>, ctx: &mut Context<Self>) {
//!         if values == [true] { self.0.insert(key) } else { self.0.remove(&key) };
//!         ctx.indicate(self.0.len());
//!     }
//!
//!     fn on_recovery(fresh: Self, _: (), _: &mut Context<Self>) -> Self {
//!         fresh
//!     }
//! }
//!
//! let map = OperationMap::new().over(Eager::new(2).over(Retransmit::new(2)));
//! let node = Guests::default().over(map);
//! let mut world = World::new(1, vec![node; 2]).with_network(Network::fair_loss());
//! world.request(A, true);
//! world.request(B, true);
//! world.run().unwrap();
//! assert_eq!(world.trace().indications(A), [1, 2]);
//! ```
//!
//! Each part of the library is a package, and this crate combines them under one name: `simulator::World` is
//! `distsys::sim::World`, for example. The re-exports below give the other names.

#![cfg_attr(no_sources, doc(html_no_source))]
#![forbid(unsafe_code)]

#[doc(inline)]
#[allow(unused_imports, reason = "without any topic, there is no algorithm")]
pub use algorithms::*;
#[doc(inline)]
pub use contract::*;
#[cfg(feature = "histories")]
#[doc(inline)]
pub use histories::{consistency, history};

#[cfg(feature = "txn")]
#[doc(inline)]
pub use histories::txn;

#[cfg(feature = "description")]
#[doc(inline)]
pub use description::{Algorithm, prelude};
#[cfg(feature = "harness")]
pub use harness;
#[cfg(feature = "lectures")]
pub use lectures;
#[cfg(feature = "check")]
pub use model_checker as check;
pub use {figures as draw, properties as spec, scenarios, search, simulator as sim};

/// Histories in the formats of other tools, and recordings of people editing a text.
#[cfg(feature = "formats")]
pub mod formats {
    pub use algorithms::crdt::recording as editing;
    pub use histories::formats::*;
}

/// Physical and logical clocks.
///
/// Vector timestamps show that two events are concurrent, and that a third comes after both:
///
/// ```
/// use distsys::clock::VectorTime;
/// use distsys::layer::PerNode;
///
/// let (a, b) = (VectorTime(PerNode(vec![1, 0])), VectorTime(PerNode(vec![0, 1])));
/// assert_eq!(a.partial_cmp(&b), None);
/// let mut both = a.clone();
/// both.merge(&b);
/// assert!(a < both && b < both);
/// ```
#[cfg(feature = "clock")]
pub mod clock {
    pub use algorithms::clock::*;

    /// Arrow labels for readings of clocks and replies of time servers.
    #[cfg(feature = "lectures")]
    pub mod label {
        pub use figures::clock_label;
    }

    /// The error of a clock over simulated days, with and without NTP.
    #[cfg(feature = "lectures")]
    pub mod days {
        pub use algorithms::clock::days::*;
        pub use lectures::days::{corrections, week};
    }
}
