//! The algorithms of *Distributed Systems, runnable*, with the tools that run and check them.
//!
//! Each part of the code is a package, and this crate combines them under one name. `ARCHITECTURE.md` gives an
//! overview.

#![forbid(unsafe_code)]

#[doc(inline)]
#[allow(unused_imports, reason = "without any topic, there is no algorithm")]
pub use algorithms::*;
#[doc(inline)]
pub use contract::*;
#[cfg(all(doc, feature = "histories"))]
#[doc(inline)]
pub use histories::{consistency, history};

#[cfg(all(doc, feature = "txn"))]
#[doc(inline)]
pub use histories::txn;

#[cfg(feature = "harness")]
pub use harness;
#[cfg(feature = "lectures")]
pub use lectures;
#[cfg(feature = "check")]
pub use model_checker as check;
pub use {figures as draw, properties as spec, scenarios, search, simulator as sim};

// These take the place of the modules above, to add the names of earlier releases.
#[cfg(not(doc))]
mod old_names;
#[cfg(all(not(doc), feature = "commit"))]
pub use old_names::commit;
#[cfg(all(not(doc), feature = "crdt"))]
pub use old_names::crdt;
#[cfg(all(not(doc), feature = "generals"))]
pub use old_names::generals;
#[cfg(all(not(doc), feature = "link"))]
pub use old_names::link;
#[cfg(all(not(doc), feature = "quorum"))]
pub use old_names::quorum;
#[cfg(all(not(doc), feature = "raft_alone"))]
pub use old_names::raft;
#[cfg(all(not(doc), feature = "replication"))]
pub use old_names::replication;
#[cfg(all(not(doc), feature = "rpc"))]
pub use old_names::rpc;
#[cfg(all(not(doc), feature = "lectures"))]
pub use old_names::runs;
#[cfg(feature = "txn")]
#[cfg(not(doc))]
pub use old_names::txn;
#[cfg(all(not(doc), feature = "histories"))]
pub use old_names::{consistency, history};
#[cfg(not(doc))]
pub use {
    old_names::{service, subject},
    properties, simulator,
};

/// Histories in the formats of other tools, and recordings of people editing a text.
#[cfg(feature = "formats")]
pub mod formats {
    pub use algorithms::crdt::recording as editing;
    pub use histories::formats::*;
}

/// Physical and logical clocks.
#[cfg(feature = "clock")]
pub mod clock {
    #[cfg(not(doc))]
    pub use crate::old_names::clock::{Told, logical, sync};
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
