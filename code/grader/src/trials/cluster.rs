//! What scripts for Raft observe of a cluster, and the moves that they share.

use crate::trials::director::{Director, Halt, Steered};
use distsys::facts::{COMMIT_LENGTH, Fact, FactValue, LOG, ROLE};
use distsys::layer::{MILLIS, NodeId, Time};

/// Time for a few round trips.
pub(super) const MOMENT: Time = 60 * MILLIS;

impl Director<'_> {
    fn fact(&self, node: NodeId, name: &str) -> Option<FactValue> {
        self.facts(node).into_iter().find(|fact| fact.name == name).map(|fact| fact.value)
    }

    /// Returns the term of a node; 0 while it is down.
    pub(super) fn term(&self, node: NodeId) -> u64 {
        self.facts(node).iter().find_map(Fact::term).unwrap_or(0)
    }

    /// Whether a node considers itself the leader.
    pub(super) fn leads(&self, node: NodeId) -> bool {
        self.facts(node).iter().any(Fact::is_leader)
    }

    /// Whether a node is a candidate.
    pub(super) fn stands(&self, node: NodeId) -> bool {
        self.facts(node).contains(&Fact::text(ROLE, "candidate"))
    }

    /// Returns the entries of a node's log.
    pub(super) fn log(&self, node: NodeId) -> Vec<String> {
        match self.fact(node, LOG) {
            Some(FactValue::List(log)) => log,
            _ => Vec::new(),
        }
    }

    /// Returns the number of entries that a node considers committed.
    pub(super) fn committed(&self, node: NodeId) -> usize {
        match self.fact(node, COMMIT_LENGTH) {
            Some(FactValue::Number(length)) => length as usize,
            _ => 0,
        }
    }

    /// Returns all nodes except these. There must be `N` of them.
    pub(super) fn others<const N: usize>(&self, these: &[NodeId]) -> Steered<[NodeId; N]> {
        let others: Vec<_> = self.nodes().into_iter().filter(|it| !these.contains(it)).collect();
        others.try_into().map_err(|_| Halt::Unfit("the cluster has another size".to_string()))
    }

    /// Lets the links within each of these groups work, and cuts all others.
    pub(super) fn groups(&mut self, groups: &[&[NodeId]]) {
        self.connect(|from, to| groups.iter().any(|it| it.contains(&from) && it.contains(&to)));
    }

    /// Lets the links between the hub and each of these nodes work, and cuts all others. If a majority is at least three
    /// nodes, only the hub can be elected.
    pub(super) fn hub(&mut self, hub: NodeId, spokes: &[NodeId]) {
        self.connect(|from, to| {
            (from == hub && spokes.contains(&to)) || (to == hub && spokes.contains(&from))
        });
    }

    /// Waits until one of these nodes leads in a term after `term`, and returns it at that moment.
    pub(super) fn elected(&mut self, among: &[NodeId], term: u64) -> Steered<NodeId> {
        self.until_some(|it| {
            among.iter().copied().find(|node| it.leads(*node) && it.term(*node) > term)
        })
    }

    /// Waits until a node leads, and all others have its term and its log. Returns this node.
    pub(super) fn settled(&mut self) -> Steered<NodeId> {
        let all = self.nodes();
        self.settled_among(&all)
    }

    /// Does the same as [`settled`](Self::settled), for some of the nodes.
    pub(super) fn settled_among(&mut self, nodes: &[NodeId]) -> Steered<NodeId> {
        let leader = |it: &Director| {
            let leader = nodes.iter().copied().find(|node| it.leads(*node))?;
            let own = (it.term(leader), it.log(leader));
            nodes.iter().all(|node| (it.term(*node), it.log(*node)) == own).then_some(leader)
        };
        loop {
            self.until_some(leader)?;
            // Lets the acknowledgements arrive, and any request for a vote that is still in flight.
            self.wait(MOMENT)?;
            if let Some(leader) = leader(self) {
                return Ok(leader);
            }
            if self.now() > 1_000 * MOMENT {
                return Err(Halt::Waited);
            }
        }
    }
}
