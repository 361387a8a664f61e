//! Quorums: how many replicas have to answer a read and a write.

use super::clocks::nothing;
use super::{Explorer, Scene, Slider};
use distsys::draw::board::{QuorumSet, overlap};
use distsys::node::NodeId;
use distsys::quorum::availability::is_up;

/// Quorums of any size.
pub(crate) const QUORUMS: Explorer = Explorer {
    name: "quorums",
    title: "Quorums of any size",
    sliders: &[
        Slider { name: "replicas", unit: "", least: 1, most: 9, step: 1, start: 5 },
        Slider { name: "a write waits for", unit: "", least: 1, most: 9, step: 1, start: 3 },
        Slider { name: "a read waits for", unit: "", least: 1, most: 9, step: 1, start: 3 },
        Slider {
            name: "a replica is down",
            unit: "% of the time",
            least: 1,
            most: 50,
            step: 1,
            start: 5,
        },
    ],
    show,
};

/// A write that reaches the first replicas, and a read that asks the last ones. Only their overlap matters.
fn show(values: &[i64]) -> Scene {
    let &[n, writes, reads, down] = values else { return nothing() };
    let (writes, reads) = (writes.min(n), reads.min(n));
    let replicas: Vec<_> =
        NodeId::all(n as u32).map(|node| (node.to_string(), String::new())).collect();
    let set = |title: &str, from: i64, to: i64| QuorumSet {
        title: title.to_string(),
        members: (from as usize..to as usize).collect(),
    };
    let svg =
        overlap(&replicas, &set("a write quorum", 0, writes), &set("a read quorum", n - reads, n));
    let shared = writes + reads - n;
    let meet = match shared {
        ..=0 => "A read may miss the last write: the two quorums need not overlap.".to_string(),
        1 => "Every read quorum overlaps every write quorum in at least one replica.".to_string(),
        _ => {
            format!("Every read quorum overlaps every write quorum in at least {shared} replicas.")
        }
    };
    let up = |quorum: i64| {
        let chance = is_up(quorum as u32, n as u32, down as f64 / 100.0);
        format!("{:.3} %", chance * 100.0)
    };
    let (write, read) = (up(writes), up(reads));
    let says = if writes == reads {
        format!(
            "{meet} Reads and writes both need {writes} of {n} replicas, and are available {write} of the time."
        )
    } else {
        format!(
            "{meet} Writes need {writes} of {n} replicas, and are available {write} of the time. Reads need {reads}, and are available {read} of the time."
        )
    };
    Scene { svg, says }
}
