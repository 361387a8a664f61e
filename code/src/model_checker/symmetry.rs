//! Symmetry: states that differ only in the names of alike nodes are represented by one of
//! them.
//!
//! The *representative* of a value is the same for the value and for every value that results from
//! exchanging names of alike nodes, and is itself one of these values. So there are exactly as many
//! representatives as there are classes of values. (Sorting the nodes by some part of their state,
//! as is often done, gives more, because nodes that tie in that part keep their order.)
//!
//! It is found like canonical forms of graphs (McKay, 1981). Nodes are distinguished by the value
//! with one of them marked. If several nodes still look the same, each in turn is taken to be the
//! first of them, unless exchanging it with one tried before changes nothing. Of all the resulting
//! orders, the one with the least value counts.

use crate::rename::{Renamable, Rename, Renaming};
use crate::shared::hash;
use crate::{Explorable, Explored, GlobalState};
use contract::layer::*;
use std::hash::{Hash, Hasher};
use std::sync::Arc;

/// Groups of alike nodes in a system, with the function that exchanges their names.
#[derive(Clone, Debug)]
pub(super) struct Symmetry<N: Explorable> {
    alike: Vec<Vec<NodeId>>,
    /// The requests of each node, in order, by their ordinals.
    requests: Arc<Vec<Vec<u32>>>,
    rename: fn(&GlobalState<N>, &Renaming) -> GlobalState<N>,
}

/// Name of the property that nodes declared to be alike also act alike.
pub const ACT_ALIKE: &str = "alike nodes act alike";

/// Returns the representative of all values that result from `value` by exchanging names within the
/// groups of `alike` nodes. No node may be in two groups.
pub fn representative<T: Rename + Eq + Hash>(value: &T, alike: &[Vec<NodeId>]) -> T {
    least(value, alike, &|value, names| value.rename(&Renaming::new(names)))
}

/// Returns the value with two names exchanged.
pub fn exchange<T: Rename>(value: &T, a: NodeId, b: NodeId) -> T {
    value.rename(&Renaming::new(exchanged(a, b)))
}

impl<N: Renamable> Explored<N> {
    /// Declares these nodes to be alike: states that differ only in their names are explored as
    /// one.
    ///
    /// All properties must treat these nodes in the same way. Fails if they differ in their initial
    /// state, in their requests or in the number of their crashes. The property [`ACT_ALIKE`]
    /// checks that they also act alike, and for example do not compare names.
    ///
    /// Over reliable links, nodes that send to each other in the order of their names and may crash
    /// in between do not act alike.
    pub fn alike(mut self, nodes: &[NodeId]) -> Result<Self, String> {
        let ordinals = |node: NodeId| {
            let requests = (0..).zip(&self.requests).filter(move |(_, (at, _))| *at == node);
            requests.map(|(ordinal, _)| ordinal).collect::<Vec<u32>>()
        };
        let requests: Vec<_> = NodeId::all(self.nodes.len() as u32).map(ordinals).collect();
        for pair in nodes.windows(2) {
            self.built_alike(pair[0], pair[1], &requests)?;
        }
        let is_first = self.symmetry.is_none();
        let mut alike = self.symmetry.map_or_default(|symmetry| symmetry.alike);
        if nodes.iter().any(|node| alike.iter().flatten().any(|other| other == node)) {
            return Err(format!("one of {nodes:?} is already in another group of alike nodes"));
        }
        alike.push(nodes.to_vec());
        let requests = Arc::new(requests);
        self.symmetry = Some(Symmetry { alike, requests, rename: Rename::rename });
        Ok(if is_first { self.always(ACT_ALIKE, Self::act_alike) } else { self })
    }

    fn built_alike(&self, a: NodeId, b: NodeId, requests: &[Vec<u32>]) -> Result<(), String> {
        let swap = Renaming::new(exchanged(a, b));
        let asked = |node: NodeId| {
            let of_node = requests.get(node.0 as usize).into_iter().flatten();
            of_node.map(|&i| self.requests[i as usize].1.clone()).collect::<Vec<_>>()
        };
        let nodes = PerNode(self.nodes.clone());
        let differ = |what| Err(format!("nodes {a} and {b} are not alike: they differ in {what}"));
        let is_node = |node: NodeId| (node.0 as usize) < self.nodes.len();
        if a == b || !is_node(a) || !is_node(b) {
            return Err(format!("{a} and {b} are not two nodes of the system"));
        }
        if nodes.0.iter().any(|node| node.rename(&swap) != *node) || nodes[a] != nodes[b] {
            return differ("how they are built");
        }
        if asked(a).rename(&swap) != asked(b) {
            return differ("what is asked of them");
        }
        if self.crashes[a] != self.crashes[b] {
            return differ("how often they may crash");
        }
        Ok(())
    }
}

impl<N: Explorable> Explored<N> {
    /// Returns the representative of this state, or the state itself if no nodes are alike.
    pub fn representative(&self, now: &GlobalState<N>) -> GlobalState<N> {
        match &self.symmetry {
            None => now.clone(),
            Some(symmetry) => {
                least(now, &symmetry.alike, &|now, names| symmetry.renamed(now, names))
            }
        }
    }

    /// Adds the hash of its representative to the state, if nodes are alike.
    pub(super) fn classed(&self, now: GlobalState<N>) -> GlobalState<N> {
        if self.symmetry.is_none() {
            return now;
        }
        let class = Some(hash(&self.representative(&GlobalState { class: None, ..now.clone() })));
        GlobalState { class, ..now }
    }

    /// Returns whether alike nodes also act alike here: the same can happen next after two of them
    /// exchange their names.
    pub(crate) fn act_alike(&self, now: &GlobalState<N>) -> bool {
        let Some(symmetry) = &self.symmetry else { return true };
        let next = |now: &GlobalState<N>, names: &Vec<NodeId>| {
            let mut next = Vec::new();
            self.each_way(now, &mut |(action, outcome)| {
                let after = self.after_outcome(now, &action, outcome);
                next.push(hash(&symmetry.renamed(&after, names.clone())));
            });
            next.sort_unstable();
            next
        };
        symmetry.alike.iter().flat_map(|group| group.windows(2)).all(|pair| {
            let swap = exchanged(pair[0], pair[1]);
            next(now, &swap) == next(&symmetry.renamed(now, swap), &Vec::new())
        })
    }
}

impl<N: Explorable> Symmetry<N> {
    fn renamed(&self, now: &GlobalState<N>, names: Vec<NodeId>) -> GlobalState<N> {
        (self.rename)(now, &Renaming::new(names).with_requests(&self.requests))
    }
}

/// Returns the names of all nodes up to the greater of the two, with these two exchanged.
fn exchanged(a: NodeId, b: NodeId) -> Vec<NodeId> {
    let mut names: Vec<_> = NodeId::all(a.0.max(b.0) + 1).collect();
    names.swap(a.0 as usize, b.0 as usize);
    names
}

/// Nodes in order; those that are not distinguished yet share a cell. The names to assign are the
/// same nodes, group by group in ascending order, and a cell gets the names at its place.
type Cells = Vec<Vec<NodeId>>;

struct Search<'a, T> {
    value: &'a T,
    /// The names to assign, in the order of the cells.
    names: Vec<NodeId>,
    rename: &'a dyn Fn(&T, Vec<NodeId>) -> T,
    least: Option<(Vec<u8>, T)>,
}

fn least<T: Eq + Hash + Clone>(
    value: &T,
    alike: &[Vec<NodeId>],
    rename: &dyn Fn(&T, Vec<NodeId>) -> T,
) -> T {
    let sorted = |group: &Vec<NodeId>| {
        let mut group = group.clone();
        group.sort_unstable();
        group
    };
    let cells: Cells = alike.iter().map(sorted).collect();
    let names = cells.concat();
    let mut search = Search { value, names, rename, least: None };
    search.order(cells);
    search.least.map_or_else(|| value.clone(), |(_, least)| least)
}

impl<T: Eq + Hash> Search<'_, T> {
    /// Tries all orders that these cells allow.
    fn order(&mut self, cells: Cells) {
        let cells = self.tell_apart(cells);
        let Some(place) = cells.iter().position(|cell| cell.len() > 1) else {
            let renamed = (self.rename)(self.value, self.renaming(&cells, None));
            let bytes = bytes(&renamed);
            if self.least.as_ref().is_none_or(|(least, _)| bytes < *least) {
                self.least = Some((bytes, renamed));
            }
            return;
        };
        let mut tried: Vec<NodeId> = Vec::new();
        for &node in &cells[place] {
            let same =
                |&other: &NodeId| (self.rename)(self.value, exchanged(node, other)) == *self.value;
            if !tried.iter().any(same) {
                tried.push(node);
                let rest = cells[place].iter().copied().filter(|&other| other != node).collect();
                let mut cells = cells.clone();
                cells.splice(place..=place, [vec![node], rest]);
                self.order(cells);
            }
        }
    }

    /// Splits cells by the value with one node of the cell marked, until no more nodes can be
    /// distinguished.
    fn tell_apart(&self, mut cells: Cells) -> Cells {
        loop {
            let split = |cell: &Vec<NodeId>| match cell.as_slice() {
                [_] => vec![cell.clone()],
                nodes => {
                    let look = |&node| (self.look(&cells, node), node);
                    let mut looks: Vec<_> = nodes.iter().map(look).collect();
                    looks.sort_unstable();
                    let same = looks.chunk_by(|(a, _), (b, _)| a == b);
                    same.map(|same| same.iter().map(|(_, node)| *node).collect()).collect()
                }
            };
            let finer: Cells = cells.iter().flat_map(split).collect();
            if finer.len() == cells.len() {
                return cells;
            }
            cells = finer;
        }
    }
    fn look(&self, cells: &Cells, node: NodeId) -> u64 {
        hash(&(self.rename)(self.value, self.renaming(cells, Some(node))))
    }

    /// Returns a renaming in which each node gets the first name of its cell, except for the marked
    /// node.
    fn renaming(&self, cells: &Cells, marked: Option<NodeId>) -> Vec<NodeId> {
        let most = self.names.iter().map(|node| node.0 + 1).max().unwrap_or(0);
        let mut renaming: Vec<_> = NodeId::all(most).collect();
        let mut place = 0;
        for cell in cells {
            cell.iter().for_each(|node| renaming[node.0 as usize] = self.names[place]);
            place += cell.len();
        }
        if let Some(marked) = marked {
            renaming[marked.0 as usize] = NodeId(u32::MAX);
        }
        renaming
    }
}

/// Returns all parts of a value as bytes, which gives an order to values without one.
fn bytes<T: Hash>(value: &T) -> Vec<u8> {
    struct Bytes(Vec<u8>);
    impl Hasher for Bytes {
        fn write(&mut self, bytes: &[u8]) {
            self.0.extend_from_slice(bytes);
        }
        fn finish(&self) -> u64 {
            0
        }
    }
    let mut written = Bytes(Vec::new());
    value.hash(&mut written);
    written.0
}
