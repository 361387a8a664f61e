//! How algorithms are written: each is a layer that implements one service and uses another, and acts through a
//! context that the runtime provides.
//!
//! Start at [`layer`].
//!
//! Each layer declares the [model](model::Model) in which it keeps its guarantees:
//!
//! ```
//! use distsys::layer::{Links, Model, Nodes, Timing};
//!
//! let timing = Timing::Asynchronous;
//! let lossy = Model { links: Links::FairLoss, nodes: Nodes::CrashStop, timing };
//! let reliable = Model { links: Links::Reliable, ..lossy };
//! assert!(lossy.covers(reliable) && !reliable.covers(lossy));
//! ```

#![cfg_attr(no_sources, doc(html_no_source))]

pub mod beside;
pub mod choices;
pub mod facts;
pub mod layer;
#[cfg(feature = "lines")]
pub mod lines;
pub mod model;
pub mod node;
pub mod queue;
pub mod random;
pub mod service;
pub mod stable;
pub mod stack;
pub mod step;
