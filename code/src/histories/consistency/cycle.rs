//! Paths and cycles in graphs with numbered edges.

use std::collections::{BTreeMap, VecDeque};

/// Edges by the node where they begin: the node where each ends, and its number.
pub(super) type Edges = BTreeMap<usize, Vec<(usize, usize)>>;

/// Returns the numbers of the edges on a shortest path of at least one edge.
pub(super) fn path(edges: &Edges, from: usize, to: usize) -> Option<Vec<usize>> {
    let mut reached: BTreeMap<usize, (usize, usize)> = BTreeMap::new();
    let mut next = VecDeque::from([from]);
    while let Some(node) = next.pop_front() {
        for &(target, edge) in edges.get(&node).map_or_default(Vec::as_slice) {
            if reached.contains_key(&target) {
                continue;
            }
            reached.insert(target, (node, edge));
            if target == to {
                return Some(back(&reached, from, to));
            }
            next.push_back(target);
        }
    }
    None
}

/// Returns the path that led to `to`.
fn back(reached: &BTreeMap<usize, (usize, usize)>, from: usize, to: usize) -> Vec<usize> {
    let mut way = Vec::new();
    let mut node = to;
    while let Some(&(before, edge)) = reached.get(&node) {
        way.push(edge);
        node = before;
        if node == from {
            break;
        }
    }
    way.reverse();
    way
}

/// Returns the numbers of the edges on a cycle, a shortest one through one of its nodes.
pub(super) fn cycle(edges: &Edges) -> Option<Vec<usize>> {
    // Remove nodes without incoming edges, again and again: the remaining nodes are on a cycle or
    // can be reached from one.
    let mut degree: BTreeMap<usize, usize> = edges.keys().map(|&node| (node, 0)).collect();
    for (target, _) in edges.values().flatten() {
        *degree.entry(*target).or_default() += 1;
    }
    let mut free: Vec<usize> =
        degree.iter().filter(|(_, degree)| **degree == 0).map(|(node, _)| *node).collect();
    while let Some(node) = free.pop() {
        degree.remove(&node);
        for (target, _) in edges.get(&node).into_iter().flatten() {
            if let Some(left) = degree.get_mut(target) {
                *left -= 1;
                if *left == 0 {
                    free.push(*target);
                }
            }
        }
    }
    degree.keys().find_map(|&node| path(edges, node, node))
}
