//! Guarantees of the services. Each property is a pure function over a trace.
//!
//! A link that sends each packet only once does not deliver over a network that loses everything:
//!
//! ```
//! use distsys::link::Direct;
//! use distsys::layer::names::{A, B};
//! use distsys::service::SendTo;
//! use distsys::spec::reliable_link;
//! use distsys::sim::{Network, Rate, World};
//!
//! let network = Network { loss: Rate::percent(100), ..Network::reliable() };
//! let mut world = World::new(0, vec![Direct::new(); 2]).with_network(network);
//! world.request(A, SendTo { to: B, msg: 'x' });
//! world.run().unwrap();
//! assert!(reliable_link::no_creation(&world.trace()).is_ok());
//! assert!(reliable_link::delivery(&world.trace()).is_err());
//! ```

#![cfg_attr(no_sources, doc(html_no_source))]

pub mod atomic_commit;
pub mod broadcast_executions;
pub mod broadcast_services;
pub(crate) mod broadcasts;
pub(crate) mod calls;
pub mod causal_broadcast;
#[cfg(feature = "clock")]
pub mod causality;
#[cfg(feature = "clock")]
pub mod clock_sync;
pub(crate) mod commits;
pub mod committed_data;
pub mod consensus;
#[cfg(feature = "clock")]
pub mod executions;
pub mod failure_detector;
pub mod fair_loss_link;
pub mod fifo_broadcast;
pub mod fifo_link;
#[cfg(feature = "generals")]
pub mod generals;
pub mod gossip;
pub mod likes;
pub(crate) mod links;
mod log_members;
mod log_progress;
pub(crate) mod logs;
#[cfg(feature = "histories")]
pub mod objects;
mod outages;
pub mod outcome;
#[cfg(feature = "histories")]
pub mod quorums;
pub mod raft;
mod raft_deliveries;
#[doc(hidden)]
pub mod raft_elections;
mod raft_progress;
pub mod raft_recovery;
#[doc(hidden)]
pub mod raft_resignation;
#[cfg(feature = "histories")]
pub mod registers;
pub mod reliable_broadcast;
pub mod reliable_link;
pub mod replicated_database;
pub mod replicated_log;
pub mod replicated_state;
#[cfg(feature = "histories")]
mod requests;
pub mod rpc;
#[cfg(feature = "generals")]
pub mod sale;
pub(crate) mod shared_data;
pub mod shared_indications;
pub mod shared_map;
pub mod shared_outcomes;
pub mod shared_text;
#[cfg(feature = "histories")]
pub mod short_histories;
#[cfg(feature = "clock")]
mod stamps;
pub mod total_order;
#[cfg(feature = "histories")]
pub mod transactions;
pub mod view;

pub use contract::node::ms;
use serde::{Deserialize, Serialize};
use std::fmt;

/// Result of checking a property: it holds, or it is violated here.
pub type Verdict = Result<(), Violation>;

/// Violation of a property in a run.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Violation {
    /// Explanation in a sentence.
    pub explanation: String,
    /// Indices of the records of the trace that show the violation.
    pub records: Vec<u64>,
}

impl fmt::Display for Violation {
    fn fmt(&self, f: &mut fmt::Formatter) -> fmt::Result {
        f.write_str(&self.explanation)
    }
}

impl std::error::Error for Violation {}

/// Kind of a property, which decides when it can be checked.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum Kind {
    /// Nothing bad happens. Can be checked at any moment of a run.
    Safety,
    /// Something good eventually happens. Can be checked only when faults have stopped and the run
    /// has ended.
    Liveness,
}

/// Writes how often something happened: `once`, `twice` or `3 times`.
#[allow(dead_code, reason = "not every topic counts")]
fn times(count: usize) -> String {
    match count {
        1 => "once".to_string(),
        2 => "twice".to_string(),
        _ => format!("{count} times"),
    }
}
