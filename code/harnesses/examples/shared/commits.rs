// A situation in the runs of atomic commitment.

use distsys::layer::names::C;
use distsys::sim::{Text, Trace, What};

/// Returns whether a transaction begins while C has voted yes on another, and does not know its outcome.
pub fn begins_while_c_is_ready(trace: &Trace<Text>) -> bool {
    let mut is_ready = false;
    for record in &trace.records {
        match &record.what {
            What::Deliver { indication } if record.node == C => {
                is_ready = indication.starts_with("Ready")
            }
            What::Request { request, .. } if is_ready && request.starts_with("Begin") => {
                return true;
            }
            _ => {}
        }
    }
    false
}
