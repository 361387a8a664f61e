//! The [`Definition`](crate::Definition) of each algorithm of the course. A function has the name of its scenario.

#[cfg(feature = "broadcast")]
mod broadcast;
#[cfg(feature = "clock")]
mod clock;
#[cfg(feature = "commit")]
mod commit;
#[cfg(feature = "consensus")]
mod consensus;
#[cfg(feature = "crdt")]
mod crdt;
#[cfg(feature = "detector")]
mod detector;
#[cfg(feature = "generals")]
mod generals;
#[cfg(feature = "link")]
mod link;
#[cfg(feature = "quorum")]
mod quorum;
#[cfg(feature = "raft_alone")]
mod raft;
#[cfg(feature = "replication")]
mod replication;
#[cfg(feature = "rpc")]
mod rpc;
#[cfg(feature = "spanner")]
mod spanner;

#[cfg(feature = "broadcast")]
pub use broadcast::*;
#[cfg(feature = "clock")]
pub use clock::*;
#[cfg(feature = "commit")]
pub use commit::*;
#[cfg(feature = "consensus")]
pub use consensus::*;
#[cfg(feature = "crdt")]
pub use crdt::*;
#[cfg(feature = "detector")]
pub use detector::*;
#[cfg(feature = "generals")]
pub use generals::*;
#[cfg(feature = "link")]
pub use link::*;
#[cfg(feature = "quorum")]
pub use quorum::*;
#[cfg(feature = "raft_alone")]
pub use raft::*;
#[cfg(feature = "replication")]
pub use replication::*;
#[cfg(feature = "rpc")]
pub use rpc::*;
#[cfg(feature = "spanner")]
pub use spanner::*;
