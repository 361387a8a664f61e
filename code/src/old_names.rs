//! Names of earlier releases, which go on working.
//!
//! Each module here has the path of a module of the library, and takes its place in `lib.rs`: it
//! re-exports everything, and adds the old names. So neither the sources that students read nor
//! the documentation mention them. An enum is re-exported rather than given a deprecated type
//! alias, because variants cannot be imported through an alias.

#![allow(missing_docs, reason = "this module is left out of the documentation")]

/// Now `scenarios` and `search`.
pub mod subject {
    pub use scenarios::*;
    pub use search::*;
}

/// Now `lectures`. Its runs of Raft have nodes of `raft::Raft`.
#[cfg(feature = "lectures")]
pub mod runs {
    #[cfg(feature = "with_options")]
    pub use lectures::with_options::raft;
    pub use lectures::*;
}

pub mod service {
    pub use contract::service::MemberChange as Change;
    pub use contract::service::*;

    pub mod log {
        pub use contract::service::log::MemberChange as Change;
        pub use contract::service::log::*;
    }
}

#[cfg(feature = "clock")]
pub(crate) mod clock {
    pub use algorithms::clock::ClockReport as Told;

    pub mod logical {
        pub use algorithms::clock::logical::ClockRequest as Step;
        pub use algorithms::clock::logical::*;
    }

    pub mod sync {
        pub use algorithms::clock::sync::ClockReport as Told;
        pub use algorithms::clock::sync::*;
    }
}

#[cfg(feature = "commit")]
pub mod commit {
    pub use algorithms::commit::*;

    pub mod two_phase {
        pub use algorithms::commit::two_phase::*;
        #[deprecated(note = "renamed to `CommitState`")]
        pub type Kept = algorithms::commit::two_phase::CommitState;
        pub use algorithms::commit::two_phase::CommitWrite as Step;
    }
}

#[cfg(feature = "crdt")]
pub mod crdt {
    pub use algorithms::crdt::*;

    pub mod fugue {
        pub use algorithms::crdt::fugue::TreeChange as Change;
        pub use algorithms::crdt::fugue::*;
    }

    pub mod text {
        pub use algorithms::crdt::text::TextChange as Change;
        pub use algorithms::crdt::text::*;
    }
}

#[cfg(feature = "generals")]
pub mod generals {
    pub use algorithms::generals::*;

    pub mod rules {
        pub use algorithms::generals::rules::*;
        #[deprecated(note = "renamed to `Orders`")]
        pub type Told = algorithms::generals::rules::Orders;
    }
}

#[cfg(feature = "link")]
pub mod link {
    pub use algorithms::link::*;

    pub mod durable {
        pub use algorithms::link::durable::*;
        #[deprecated(note = "renamed to `DurableFifoState`")]
        pub type Kept<M> = algorithms::link::durable::DurableFifoState<M>;
        pub use algorithms::link::durable::DurableFifoWrite as Step;
    }
}

#[cfg(feature = "quorum")]
pub mod quorum {
    pub use algorithms::quorum::*;

    pub mod abd {
        pub use algorithms::quorum::abd::*;
        #[deprecated(note = "renamed to `RegisterState`")]
        pub type Kept<V> = algorithms::quorum::abd::RegisterState<V>;
        pub use algorithms::quorum::abd::RegisterWrite as Step;
    }

    pub mod abd_multi_writer {
        pub use algorithms::quorum::abd_multi_writer::*;
        #[deprecated(note = "renamed to `RegisterState`")]
        pub type Kept<V> = algorithms::quorum::abd_multi_writer::RegisterState<V>;
        pub use algorithms::quorum::abd_multi_writer::RegisterWrite as Step;
    }

    pub mod read_write {
        pub use algorithms::quorum::read_write::*;
        #[deprecated(note = "renamed to `RegisterState`")]
        pub type Kept<V> = algorithms::quorum::read_write::RegisterState<V>;
        pub use algorithms::quorum::read_write::RegisterWrite as Step;
    }
}

#[cfg(feature = "raft_alone")]
pub mod raft {
    pub use algorithms::raft::*;

    #[allow(deprecated, reason = "it is an old name")]
    pub use course::{Kept, Step};

    pub mod course {
        pub use algorithms::raft::course::*;
        #[deprecated(note = "renamed to `RaftState`")]
        pub type Kept<M> = algorithms::raft::course::RaftState<M>;
        pub use algorithms::raft::course::RaftWrite as Step;
    }
}

#[cfg(feature = "replication")]
pub mod replication {
    pub use algorithms::replication::*;

    pub mod retry {
        pub use algorithms::replication::retry::*;
        #[deprecated(note = "renamed to `RetryState`")]
        pub type Kept = algorithms::replication::retry::RetryState;
        pub use algorithms::replication::retry::RetryWrite as Step;
    }
}

#[cfg(feature = "rpc")]
pub mod rpc {
    pub use algorithms::rpc::*;

    pub mod dedup {
        pub use algorithms::rpc::dedup::DedupWrite as Step;
        pub use algorithms::rpc::dedup::*;
    }
}

#[cfg(feature = "histories")]
pub mod consistency {
    pub use histories::consistency::ConsistencyVerdict as Verdict;
    pub use histories::consistency::Reason as Because;
    pub use histories::consistency::*;
}

#[cfg(feature = "histories")]
pub mod history {
    pub use histories::history::*;

    pub mod linearizability {
        pub use histories::history::linearizability::Exhausted as Lack;
        pub use histories::history::linearizability::Linearizability as Verdict;
        pub use histories::history::linearizability::*;
    }
}

#[cfg(feature = "txn")]
pub mod txn {
    pub use histories::txn::Serializability as Verdict;
    pub use histories::txn::*;
}
