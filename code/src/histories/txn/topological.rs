//! Graph without cycles that keeps its nodes in topological order while arcs come and go.
//!
//! A new arc that points backwards moves the nodes that it reaches behind its source (Marchetti-Spaccamela, Nanni and
//! Rohnert 1996). This takes time only for the nodes between its ends. Removing an arc never spoils the order.

use std::cmp::Reverse;
use std::collections::BinaryHeap;

/// Marks the end of a list of arcs.
const NONE: u32 = u32::MAX;

/// Origin of an arc.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Label {
    /// The link with this number in the graph of the transactions.
    Link(u32),
    /// The choice with this number.
    Choice(u32),
    /// An arc from a start to its commit, or from a reader to the end of a version.
    Inner,
}

#[derive(Clone, Copy)]
pub(super) struct Arc {
    pub(super) from: u32,
    pub(super) to: u32,
    pub(super) label: Label,
    /// The next arc from the same node.
    next: u32,
}

pub(super) struct Topological {
    /// The first arc from each node.
    first: Vec<u32>,
    arcs: Vec<Arc>,
    /// The nodes in order, and the place of each node.
    pub(super) line: Vec<u32>,
    places: Vec<u32>,
    /// For each node, the arc over which the current search reached it.
    reached: Vec<u32>,
    /// Number of arcs and nodes that insertions have looked at.
    pub(super) steps: u64,
}

impl Topological {
    /// Creates a graph without arcs.
    pub(super) fn of(nodes: usize) -> Self {
        let (arcs, line, places, reached) = Default::default();
        Topological { first: vec![NONE; nodes], arcs, line, places, reached, steps: 0 }
    }

    /// Adds a node. Must be called before [`Topological::sort`].
    pub(super) fn node(&mut self) -> u32 {
        self.first.push(NONE);
        self.first.len() as u32 - 1
    }

    /// Adds an arc without regard to the order.
    pub(super) fn push(&mut self, from: u32, to: u32, label: Label) {
        let next = std::mem::replace(&mut self.first[from as usize], self.arcs.len() as u32);
        self.arcs.push(Arc { from, to, label, next });
    }

    /// Orders the nodes along the arcs, and otherwise by `time`. Returns `false` if there is a cycle.
    pub(super) fn sort(&mut self, time: impl Fn(u32) -> u64) -> bool {
        let all = self.first.len();
        let mut waits = vec![0u32; all];
        self.arcs.iter().for_each(|arc| waits[arc.to as usize] += 1);
        let free = (0..all as u32).filter(|node| waits[*node as usize] == 0);
        let mut free: BinaryHeap<_> = free.map(|node| Reverse((time(node), node))).collect();
        (self.places, self.reached) = (vec![0; all], vec![NONE; all]);
        while let Some(Reverse((_, node))) = free.pop() {
            self.places[node as usize] = self.line.len() as u32;
            self.line.push(node);
            let mut next = self.first[node as usize];
            while let Some(arc) = self.arcs.get(next as usize) {
                waits[arc.to as usize] -= 1;
                if waits[arc.to as usize] == 0 {
                    free.push(Reverse((time(arc.to), arc.to)));
                }
                next = arc.next;
            }
        }
        self.line.len() == all
    }

    /// Returns a cycle, after [`Topological::sort`] has failed.
    pub(super) fn unsorted_cycle(&self) -> Vec<Arc> {
        let mut is_sorted = vec![false; self.first.len()];
        self.line.iter().for_each(|node| is_sorted[*node as usize] = true);
        // Each node that is left waits for another such node, so a walk against the arcs ends in a cycle.
        let mut into = vec![None; self.first.len()];
        for arc in self.arcs.iter().filter(|arc| !is_sorted[arc.from as usize]) {
            into[arc.to as usize].get_or_insert(*arc);
        }
        let mut node = is_sorted.iter().position(|it| !it).unwrap_or_default();
        let mut walk = Vec::new();
        while let Some(arc) = into[node].take() {
            walk.push(arc);
            node = arc.from as usize;
        }
        let start = walk.iter().position(|arc| arc.to as usize == node).unwrap_or_default();
        walk.drain(start..).rev().collect()
    }

    pub(super) fn place(&self, node: u32) -> u32 {
        self.places[node as usize]
    }

    /// Adds an arc and repairs the order. If the arc closes a cycle, returns the cycle, which begins with this arc;
    /// the caller must then remove the arc.
    pub(super) fn insert(&mut self, from: u32, to: u32, label: Label) -> Result<(), Vec<Arc>> {
        self.push(from, to, label);
        let (low, high) = (self.place(to), self.place(from));
        if high < low {
            return Ok(());
        }
        let found = self.reach(to, from);
        let cycle = (self.reached[from as usize] != NONE).then(|| self.cycle(from));
        if cycle.is_none() {
            let between = &mut self.line[low as usize..=high as usize];
            between.sort_by_key(|node| self.reached[*node as usize] != NONE);
            (low..).zip(&*between).for_each(|(place, node)| self.places[*node as usize] = place);
            self.steps += u64::from(high - low);
        }
        found.into_iter().for_each(|node| self.reached[node as usize] = NONE);
        cycle.map_or(Ok(()), Err)
    }

    /// Marks and returns the nodes that the newest arc reaches from `start`, up to the place of `goal`.
    fn reach(&mut self, start: u32, goal: u32) -> Vec<u32> {
        self.reached[start as usize] = self.arcs.len() as u32 - 1;
        let (mut found, mut done) = (vec![start], 0);
        while done < found.len() && self.reached[goal as usize] == NONE {
            let mut next = self.first[found[done] as usize];
            while let Some(arc) = self.arcs.get(next as usize) {
                self.steps += 1;
                if self.place(arc.to) <= self.place(goal) && self.reached[arc.to as usize] == NONE {
                    self.reached[arc.to as usize] = next;
                    found.push(arc.to);
                }
                next = arc.next;
            }
            done += 1;
        }
        found
    }

    /// Returns the arcs over which the search came from this node back to it.
    fn cycle(&self, node: u32) -> Vec<Arc> {
        let into = |node: u32| self.arcs[self.reached[node as usize] as usize];
        let before = |arc: &Arc| (arc.from != node).then(|| into(arc.from));
        let mut arcs: Vec<Arc> = std::iter::successors(Some(into(node)), before).collect();
        arcs.reverse();
        arcs
    }

    /// Removes the arc from this node that has this label, if there is one.
    pub(super) fn remove(&mut self, from: u32, label: Label) {
        let (mut before, mut next) = (NONE, self.first[from as usize]);
        while let Some(&arc) = self.arcs.get(next as usize) {
            if arc.label == label {
                match self.arcs.get_mut(before as usize) {
                    Some(before) => before.next = arc.next,
                    None => self.first[from as usize] = arc.next,
                }
                return;
            }
            (before, next) = (next, arc.next);
        }
    }
}
