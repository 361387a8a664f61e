//! Draws the part of a Merkle tree that two replicas compare.

use super::board::canvas::{BAD, Canvas, LINE};
use super::figure::framed;

/// The children of the node into which a comparison descends.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Level {
    /// For each child, whether the replicas' hashes differ. The comparison descends into the first that does.
    pub differs: Vec<bool>,
    /// Description of that child.
    pub says: String,
}

const WIDTH: i32 = 400;
/// Distance between levels.
const FALL: i32 = 84;
/// Height of a node.
const NODE: i32 = 20;

/// Returns the tree as a figure for a page. `root` describes the root, whose hashes differ.
pub fn figure(id: &str, caption: &str, root: &str, levels: &[Level]) -> String {
    let mut canvas = Canvas::default();
    let (mut parent, mut top) = (WIDTH / 2, 26);
    canvas.text((parent, top - 8), "run-fault", root);
    canvas.tinted((parent - 10, top), (20, NODE), BAD);
    let mut texts = Vec::new();
    for Level { differs, says } in levels {
        let apart = (WIDTH - 16) / differs.len().max(1) as i32;
        let middle = |child: usize| 8 + apart * child as i32 + apart / 2;
        let below = top + FALL;
        // The red path is drawn last, on top of the others.
        let mut children: Vec<_> = differs.iter().copied().zip(0..).collect();
        children.sort_unstable();
        for (differs, child) in children {
            let (x, (colour, width)) = (middle(child), if differs { (BAD, 3) } else { (LINE, 1) });
            let (fork, turn) = (top + NODE + 26, below - 8);
            canvas.path(
                &format!("M{parent} {}V{fork}L{x} {turn}V{below}", top + NODE),
                colour,
                width,
            );
            canvas.tinted((x - apart / 2 + 1, below), (apart - 2, NODE), colour);
            canvas.text((x, below + 15), "run-time", &child.to_string());
        }
        (parent, top) = (differs.iter().position(|&it| it).map_or(parent, middle), below);
        let (x, side) =
            if parent > WIDTH / 2 { (parent - 8, "run-end") } else { (parent + 8, "run-start") };
        canvas.text((x, top + NODE + 17), &format!("run-fault {side}"), says);
        texts.push(says.as_str());
    }
    let description = format!("A tree. The hashes differ in {root}; {}.", texts.join("; "));
    framed(id, &canvas.finish((WIDTH, top + NODE + 26), &description), caption)
}
