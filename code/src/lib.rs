//! The algorithms of *Distributed Systems, runnable*, with the tools that run and check them.
//!
//! Each part of the code is a package, and this crate combines them under one name. `ARCHITECTURE.md` gives an
//! overview.

#![forbid(unsafe_code)]
#![warn(missing_docs)]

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

#[cfg(feature = "lectures")]
pub use lectures;
#[cfg(feature = "check")]
pub use model_checker as check;
pub use {
    figures as draw, properties as spec, properties, scenarios, search, simulator as sim, simulator,
};

/// Old name of [`lectures`]. Its runs of Raft have nodes of [`crate::raft::Raft`].
#[cfg(feature = "lectures")]
pub mod runs {
    #[cfg(feature = "with_options")]
    pub use lectures::with_options::raft;
    pub use lectures::*;
}

/// Old name of [`scenarios`] and [`search`] together.
pub mod subject {
    pub use scenarios::*;
    pub use search::*;
}

/// Histories in the formats of other tools, and recordings of people editing a text.
#[cfg(feature = "formats")]
pub mod formats {
    pub use algorithms::crdt::recording as editing;
    pub use histories::formats::*;
}

/// Physical and logical clocks.
#[cfg(feature = "lectures")]
pub mod clock {
    pub use algorithms::clock::*;

    /// Arrow labels for readings of clocks and replies of time servers.
    pub mod label {
        pub use figures::clock_label;
    }

    /// The error of a clock over simulated days, with and without NTP.
    pub mod days {
        pub use algorithms::clock::days::*;
        pub use lectures::days::{corrections, week};
    }
}
