// Faults for nodes that recover.

use distsys::layer::{MILLIS, NodeId, Time};
use distsys::sim::Fault;

/// Crashes a node once or twice, in the middle of an event if it has one, and lets it recover.
pub fn restarts(node: NodeId, seed: u64) -> Vec<(Time, Fault)> {
    let mut faults = Vec::new();
    let times = [(2 + seed) * MILLIS, (70 + 2 * seed) * MILLIS];
    for &at in if seed % 3 == 2 { &times[..1] } else { &times } {
        faults.push((at, Fault::CrashWithin(node, seed as u32 % 4)));
        faults.push((at + 20 * MILLIS, Fault::Crash(node)));
        faults.push((at + 25 * MILLIS, Fault::Recover(node)));
    }
    faults
}
