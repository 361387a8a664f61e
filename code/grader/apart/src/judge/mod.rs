//! The judge's side. It believes nothing that the guest says, except as the behaviour of a node.

mod handle;
mod link;
mod remote;

pub use handle::Handle;
pub use remote::{Crossing, Remote, Storage};

use crate::protocol::Question;

/// Returns whether the student's layer uses the service with this name, such as `CausalBroadcast`.
pub fn uses(service: &str) -> bool {
    let of_layer: String = link::ask(<Question<Handle>>::Uses).unwrap_or_default();
    of_layer.starts_with(&format!("contract::service::{service}<"))
}
