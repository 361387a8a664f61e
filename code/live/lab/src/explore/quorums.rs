//! Quorums: how many replicas have to answer a read and a write.

use super::clocks::nothing;
use super::{Explorer, Scene, Slider, opening};
use distsys::quorum::availability::is_up;
use std::fmt::Write as _;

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
    let mut svg =
        opening(n * 62 + 90, 150, "A write and a read that meet in as few replicas as can be");
    for (y, name, from, to) in [(48, "write", 0, writes), (118, "read", n - reads, n)] {
        let class = if name == "write" { "plot-0" } else { "plot-2" };
        let _ = writeln!(
            svg,
            "<text class=\"run-start run-time\" x=\"8\" y=\"{}\">{name}</text>",
            y + 4
        );
        let (left, right) = (78 + from * 62, 78 + to * 62 - 18);
        let _ = writeln!(
            svg,
            "<g class=\"{class}\"><path d=\"M{left} {y}H{right}\" stroke-width=\"5\"/></g>"
        );
    }
    for replica in 0..n {
        let both = replica < writes && replica >= n - reads;
        let class = if both { "run-deliver-dot" } else { "run-back" };
        let _ = writeln!(
            svg,
            "<circle class=\"{class}\" cx=\"{}\" cy=\"83\" r=\"15\"/>",
            100 + replica * 62
        );
    }
    let shared = writes + reads - n;
    let meet = match shared {
        ..=0 => "A read may miss the last write: the two need not meet in any replica.".to_string(),
        1 => "Every read meets every write in at least one replica.".to_string(),
        _ => format!("Every read meets every write in at least {shared} replicas."),
    };
    let up = |quorum: i64| {
        let chance = is_up(quorum as u32, n as u32, down as f64 / 100.0);
        format!("{:.3} %", chance * 100.0)
    };
    let (write, read) = (up(writes), up(reads));
    let says = if writes == reads {
        format!(
            "{meet} Both go on while at least {writes} of {n} replicas are up: {write} of the time."
        )
    } else {
        format!(
            "{meet} Writes go on while at least {writes} of {n} replicas are up ({write} of the time), reads while {reads} are ({read})."
        )
    };
    Scene { svg: svg + "</svg>", says }
}
