//! Gossip among many nodes, round by round.

use super::clocks::nothing;
use super::{Explorer, Scene, Slider, opening};
use distsys::lectures::broadcasts::{Heard, spread};
use distsys::sim::Rate;
use std::fmt::Write as _;

/// The nodes that have the news after a number of rounds.
pub(crate) const GOSSIP: Explorer = Explorer {
    name: "gossip",
    title: "Gossip: who has heard the news?",
    sliders: &[
        Slider { name: "round", unit: "", least: 0, most: 15, step: 1, start: 3 },
        Slider { name: "nodes", unit: "", least: 10, most: 100, step: 10, start: 100 },
        Slider { name: "fan-out", unit: "", least: 1, most: 6, step: 1, start: 2 },
        Slider { name: "lost", unit: "%", least: 0, most: 90, step: 10, start: 0 },
        Slider { name: "seed", unit: "", least: 1, most: 50, step: 1, start: 1 },
    ],
    show,
};

/// How many nodes stand in a row, and how far apart.
const ROW: i64 = 10;
const APART: i64 = 40;

fn show(values: &[i64]) -> Scene {
    let &[round, nodes, tells, lost, seed] = values else { return nothing() };
    let lost = Rate::percent(lost as u32);
    let heard = spread(nodes as u32, tells as u32, lost, seed as u64);
    let place = |node: u32| {
        let (row, column) = (i64::from(node) / ROW, i64::from(node) % ROW);
        // Every other row is moved a little, so that lines can be told apart.
        (25 + column * APART + (row % 2) * APART / 3, 25 + row * APART)
    };
    let rows = (nodes + ROW - 1) / ROW;
    let mut svg = opening(ROW * APART + 25, rows * APART + 10, "Nodes that have heard the news");
    for Heard { node, by, round: when } in &heard {
        let Some(by) = by.filter(|_| *when <= round as u64) else { continue };
        let class = if *when == round as u64 { "run-arrow" } else { "run-arrow run-quiet" };
        let ((x1, y1), (x2, y2)) = (place(by.0), place(node.0));
        let _ = writeln!(
            svg,
            "<g class=\"{class}\"><path class=\"run-way\" d=\"M{x1} {y1}L{x2} {y2}\"/></g>"
        );
    }
    for node in 0..nodes as u32 {
        let (x, y) = place(node);
        let when = heard.iter().find(|heard| heard.node.0 == node).map(|heard| heard.round as i64);
        let class = match when {
            Some(when) if when < round => "run-deliver-dot",
            Some(when) if when == round => "hist-point",
            _ => "run-back",
        };
        let _ = writeln!(svg, "<circle class=\"{class}\" cx=\"{x}\" cy=\"{y}\" r=\"8\"/>");
    }
    let know = heard.iter().filter(|heard| heard.round as i64 <= round).count();
    let new = heard.iter().filter(|heard| heard.round as i64 == round && round > 0).count();
    let rings = if new > 0 {
        format!(", {new} of them in the latest round (green rings)")
    } else {
        String::new()
    };
    let rounds = if round == 1 { "round" } else { "rounds" };
    let have = if know == 1 { "has" } else { "have" };
    let all = heard.len();
    let last = heard.iter().map(|heard| heard.round).max().unwrap_or(0);
    let never = if all < nodes as usize {
        format!(", and never reaches {} of the nodes", nodes as usize - all)
    } else {
        String::new()
    };
    let end = match last {
        0 => "The message is lost on every link from the first node".to_string(),
        last if last as i64 > round => format!("It keeps spreading until round {last}"),
        last => format!("It stops spreading in round {last}"),
    };
    Scene {
        svg: svg + "</svg>",
        says: format!(
            "After {round} {rounds}, {know} of {nodes} nodes {have} received the message{rings}. {end}{never}."
        ),
    }
}
