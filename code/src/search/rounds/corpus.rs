//! The states from which the search continues: a few for each abstract state that it has seen.

use super::execution::Execution;
use super::promises::Promises;
use crate::fingerprint::mix;
use crate::rng::Rng;
use contract::node::NodeId;
use scenarios::Run;
use std::collections::BTreeMap;
use std::rc::Rc;

/// The greatest number of states that are kept of one size of cluster and one depth.
const MOST_STATES: usize = 400;

/// The depth up to which the states are few enough to find and to probe nearly all, if the rounds are kept simple.
pub(super) const SHALLOW: u64 = 2;

/// An execution, with what the search knows about it.
#[derive(Clone)]
pub(super) struct Branch {
    /// The run whose nodes, workload and seed it has.
    pub(super) base: Rc<Run>,
    pub(super) execution: Execution,
    /// The number of its rounds that have changed something.
    pub(super) depth: u64,
    pub(super) restarts: u32,
    /// The node that began the last round, and all nodes that have visibly changed in it.
    pub(super) actor: NodeId,
    pub(super) changed: Vec<NodeId>,
    pub(super) summaries: Vec<Summary>,
}

/// The stores and recoveries of a node, without their values.
#[derive(Clone, Copy, Default)]
pub(super) struct Summary {
    /// Fingerprints of the kind of the last such event, and of the kinds of all.
    last: u64,
    all: u64,
    /// The depth at which the last one happened.
    depth: u64,
    log_length: usize,
}

impl Summary {
    /// Notes the length of the node's log, and returns whether it has become shorter.
    pub(super) fn is_truncated_to(&mut self, length: usize) -> bool {
        length < std::mem::replace(&mut self.log_length, length)
    }

    pub(super) fn add(&mut self, kind: u64, depth: u64) {
        if kind != self.last {
            (self.last, self.all) = (kind, mix(self.all, kind));
        }
        self.depth = depth;
    }
}

impl Branch {
    /// Returns a fingerprint of what each node has stored last, and of the order in which the nodes did that.
    fn abstract_state(&self) -> u64 {
        let mut state = 0_u64;
        for node in &self.summaries {
            // Shallow states are so few that all of their histories can be told apart.
            let kinds = if self.depth <= SHALLOW { node.all } else { node.last };
            let rank = self.summaries.iter().filter(|other| other.depth < node.depth).count();
            // A log that is two entries ahead of a majority can be replaced by a shorter one.
            let behind =
                self.summaries.iter().filter(|other| other.log_length + 2 <= node.log_length);
            let kinds = kinds ^ u64::from(behind.count() * 2 > self.summaries.len());
            // A sum does not depend on the names of the nodes.
            state = state.wrapping_add(mix(mix(1, kinds), rank as u64));
        }
        state
    }
}

/// Some states, each with the number of times that it was picked.
type Level = Vec<(Rc<Branch>, u64)>;

#[derive(Default)]
pub(super) struct Corpus {
    /// The least depth at which each abstract state was seen, and how often it was offered there.
    seen: BTreeMap<u64, (u64, u64)>,
    /// The states by the size of their cluster and their depth.
    levels: BTreeMap<(u32, u64), Level>,
    /// The greatest depth of a state that is kept.
    pub(super) deepest: u64,
    pub(super) promises: Promises,
}

impl Corpus {
    /// Keeps a copy of the branch if it is a shortest way to its abstract state so far.
    pub(super) fn offer(&mut self, branch: &Branch) {
        if branch.depth > self.deepest || branch.changed.is_empty() {
            return;
        }
        let (least, offers) = self.seen.entry(branch.abstract_state()).or_insert((u64::MAX, 0));
        if branch.depth > *least {
            return;
        }
        (*least, *offers) = (branch.depth, if branch.depth < *least { 1 } else { *offers + 1 });
        // The first example may differ from the others in something that the abstraction hides.
        if [1, 30, 300].contains(offers) {
            let level =
                self.levels.entry((branch.summaries.len() as u32, branch.depth)).or_default();
            // The states that are found first are the simplest, so they stay.
            if level.len() < MOST_STATES {
                level.push((Rc::new(branch.clone()), 0));
            }
        }
    }

    /// Returns a state to continue from, or `None` if a new execution should begin.
    pub(super) fn pick(&mut self, nodes: u32, rng: &mut Rng) -> Option<Rc<Branch>> {
        if rng.one_in(20) {
            return None;
        }
        // The depth is drawn first, because deep states far outnumber the others. The first two depths begin with an
        // extra half of the picks, which shrinks as the search goes deeper.
        let deepest = if rng.one_in(self.deepest - 3) { SHALLOW } else { self.deepest };
        let level = self.levels.get_mut(&(nodes, 1 + rng.below(deepest)))?;
        let least_picked =
            (0..8).map(|_| rng.index(level.len())).min_by_key(|&index| level[index].1)?;
        let (branch, picks) = &mut level[least_picked];
        *picks += 1;
        Some(Rc::clone(branch))
    }
}
