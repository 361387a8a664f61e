//! The store of a node under Maelstrom, which lasts for one test.

use super::Message;
use crate::clock::Clock;
use crate::disk::DiskOptions;
use crate::identity::Start;
use crate::recovered::Recovered;
use crate::store::{self, Intent, Place};
use crate::wire::Real;
use contract::layer::NodeId;
use std::{env, fs};

/// Opens the store of the node that has got this `init`. A store of an earlier test is deleted.
pub(super) fn open<N: Real>(
    init: &Message,
    me: NodeId,
    nodes: u32,
    clock: Clock,
) -> Result<Option<Recovered<N>>, String> {
    let folder = env::temp_dir().join(format!("distsys-maelstrom-{}-{me}", parent()));
    let cannot = |error| format!("cannot use {}: {error}", folder.display());
    if store::is_in_use(&folder) == Some(true) {
        return Err(format!("another node runs in {}", folder.display()));
    }
    if begins_a_test(init, nodes) && folder.exists() {
        fs::remove_dir_all(&folder).map_err(cannot)?;
    }
    fs::create_dir_all(&folder).map_err(cannot)?;
    let intent = if store::exists(&folder) { Intent::Continue } else { Intent::Create };
    // Maelstrom kills processes, and never the machine.
    let disk = DiskOptions { sync: false, room: None };
    let start = Start::now(me, format!("a workload of {nodes}"), None, clock)?;
    Recovered::open(&Place { folder: &folder, nodes, disk, intent }, start)
}

/// Maelstrom numbers its clients anew in each test, and sends each `init` from a new one. The first
/// clients therefore start the nodes, and any later one restarts a node.
fn begins_a_test(init: &Message, nodes: u32) -> bool {
    let client = init.src.strip_prefix('c').and_then(|number| number.parse::<u32>().ok());
    client.is_none_or(|client| client <= nodes)
}

/// Returns the ID of Maelstrom's process, which keeps simultaneous tests apart. On Windows, only
/// one can run at a time.
fn parent() -> u32 {
    cfg_select! {
        unix => std::os::unix::process::parent_id(),
        _ => 0,
    }
}
