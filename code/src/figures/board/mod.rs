//! Pictures of the nodes' states at one moment, each in the terms of one algorithm.
//!
//! Lessons and labs use the same functions. Each returns an SVG element that is narrow enough for a phone. The logs of
//! Raft are drawn by [`logs`](crate::logs).

mod buffers;
pub(crate) mod canvas;
mod links;
mod overlap;
mod positions;
mod roles;
mod votes;

pub use buffers::{Buffer, buffers};
#[doc(hidden)]
pub use buffers::{WrongMessage, buffers_within};
pub use links::links;
pub use overlap::{QuorumSet, overlap};
pub use positions::{Position, positions};
pub use roles::roles;
pub use votes::{Participant, Phase, votes};
