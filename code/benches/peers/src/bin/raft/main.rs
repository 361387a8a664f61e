//! Raft: entries committed for each second of one core, in memory, without a network and without a
//! disk.

mod ours;
mod raft_rs;
mod simulated;
mod workload;

use benches::{Section, Wanted, by_turns, nanos};
use distsys::raft::Options;
use ours::Ours;
use raft_rs::RaftRs;
use simulated::Simulated;
use workload::{Cluster, Workload};

/// Entries in a measurement.
const ENTRIES: u64 = 1 << 17;

/// Entries a second, in thousands.
fn rate<C: Cluster>(new: impl Fn() -> C + 'static, workload: Workload) -> Box<dyn FnMut() -> f64> {
    Box::new(move || {
        let mut cluster = new();
        let (nanos, ()) = nanos(|| workload.run(&mut cluster, ENTRIES));
        ENTRIES as f64 / nanos * 1e6
    })
}

fn main() -> Result<(), String> {
    let workloads = [
        ("one at a time", Workload::OneAtATime),
        ("64 in flight", Workload::InFlight(64)),
        ("batches of 256", Workload::Batches(256)),
    ];
    let mut contestants = Vec::new();
    for nodes in [3, 5] {
        for (name, workload) in workloads {
            let batch = !matches!(workload, Workload::OneAtATime);
            let theirs = rate(move || RaftRs::new(nodes, batch), workload);
            let ours = rate(move || Ours::new(nodes as u32, Options::all()), workload);
            contestants.push((format!("raft 0.7, {nodes} nodes, {name}"), theirs));
            let simulated = rate(move || Simulated::new(nodes as u32, Options::all()), workload);
            contestants.push((format!("ours, {nodes} nodes, {name}"), ours));
            contestants.push((format!("ours in the simulator, {nodes} nodes, {name}"), simulated));
        }
    }
    let names: Vec<_> = contestants.iter().map(|(name, _)| name.clone()).collect();
    let contestants = contestants.iter_mut().map(|(name, run)| (name.as_str(), Box::new(run) as _));
    let figures = by_turns("thousand entries a second", 5, contestants.collect());
    let mut section = Section::new(
        "The number of entries that are committed in a second of time on one core. Entries have eight bytes. All \
         nodes run in one thread, with a queue of packets between them, and without a network or a disk. Only the \
         rows for the simulator include its network, timers and stable storage.",
        "cd code/benches/peers && cargo run --release --features raft --bin raft -- --record",
        figures,
    );
    for three in names.chunks(3) {
        let [theirs, ours, simulated] = three else { continue };
        let claim = format!("at least twice as many: {}", &ours["ours, ".len()..]);
        section.claim(&claim, ours, theirs, Wanted::AtLeast(2.0));
        let claim = format!("in the simulator at least as many: {}", &ours["ours, ".len()..]);
        section.claim(&claim, simulated, theirs, Wanted::AtLeast(1.0));
    }
    section.finish("raft")
}
