//! Runs the nodes of the notebook as real processes, with sockets and disks.
//!
//! The simulator and this package both use [`simulator::step`], which hands an event to a node and
//! returns the effects that the node asks for. Here a process carries them out:
//!
//! - [`server`] runs a node: receives events, stores changes and sends packets;
//! - [`host`] is the node with its timers, in the simulator's model of time;
//! - [`disk`] is its stable storage; [`peer`], [`listener`] and [`datagrams`] are its links;
//! - `store`, `identity`, `watermark` and `roll_call` make sure that a node runs only on its own, complete store;
//! - [`wire`] defines the encoding of values, and `versions` keeps nodes with different encodings apart;
//! - [`journal`] records the events as a simulator's trace does; [`recorded`] merges the journals
//!   of all nodes into one run, and [`replay`] repeats that run in the simulator.
//!
//! **Threads, not tokio.** A node is one thread that waits for the next event. Each connection has
//! a thread that waits for its socket, and the number of connections is limited. Every file can
//! therefore be read from top to bottom, without `async`. A server for a hundred thousand clients
//! would need `async`.
#![allow(
    clippy::disallowed_methods,
    clippy::disallowed_types,
    reason = "a runtime is what may read clocks, start threads and open sockets"
)]

pub mod clock;
pub mod cluster;
pub mod datagrams;
pub mod disk;
pub mod host;
mod identity;
pub mod journal;
pub mod listener;
pub mod log;
pub mod maelstrom;
#[cfg(test)]
mod packet_tests;
pub mod peer;
pub mod recorded;
mod recovered;
pub mod replay;
mod roll_call;
pub mod server;
mod store;
mod versions;
mod watermark;
pub mod wire;
