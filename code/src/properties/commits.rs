//! Requests, votes and outcomes of atomic commitment, extracted from a trace.

use crate::calls::Place;
use contract::node::{MILLIS, NodeId, PerNode, SECONDS, Time};
use contract::service::{CommitEvent, CommitRequest, Outcome, Transaction, Write};
use simulator::event::PacketId;
use simulator::trace::{Terms, Trace, What};
use std::collections::BTreeMap;

/// Facts about a run that the properties of atomic commitment need.
pub(crate) struct Commits<'a> {
    /// Writes of each transaction at each participant.
    pub(crate) begun: BTreeMap<Transaction, &'a BTreeMap<NodeId, Vec<Write>>>,
    /// First request to begin each transaction.
    pub(crate) began: BTreeMap<Transaction, Place>,
    /// First request to commit each transaction.
    pub(crate) asked: BTreeMap<Transaction, Place>,
    /// Indications, in order.
    pub(crate) told: Vec<(Place, CommitEvent)>,
    /// The same, sorted by transaction, because each recovery in a long run repeats hundreds of outcomes.
    by_transaction: Vec<(Place, CommitEvent)>,
    nodes: u32,
    crashes: PerNode<Vec<u64>>,
    down: PerNode<bool>,
    calm: bool,
}

fn transaction(event: CommitEvent) -> Transaction {
    let (CommitEvent::Ready(tx)
    | CommitEvent::Decided(tx, _)
    | CommitEvent::Ended(tx, _)
    | CommitEvent::WasOver(tx, _)) = event;
    tx
}

fn outcome((place, event): &(Place, CommitEvent)) -> Option<(Place, Transaction, Outcome)> {
    match *event {
        CommitEvent::Decided(tx, outcome)
        | CommitEvent::Ended(tx, outcome)
        | CommitEvent::WasOver(tx, outcome) => Some((*place, tx, outcome)),
        CommitEvent::Ready(_) => None,
    }
}

/// Maximum time in flight of a prompt packet.
pub(crate) const PROMPT: Time = 50 * MILLIS;

impl<'a> Commits<'a> {
    pub(crate) fn of<V>(trace: &'a Trace<V>) -> Self
    where
        V: Terms<Request = CommitRequest, Indication = CommitEvent>,
    {
        let mut commits = Commits {
            begun: BTreeMap::new(),
            began: BTreeMap::new(),
            asked: BTreeMap::new(),
            told: Vec::new(),
            by_transaction: Vec::new(),
            nodes: trace.nodes,
            crashes: PerNode::new(trace.nodes, Vec::new()),
            down: PerNode::new(trace.nodes, false),
            calm: is_calm(trace),
        };
        for (record, it) in (0..).zip(&trace.records) {
            let place = Place { record, at: it.at, node: it.node };
            match &it.what {
                What::Request { request: CommitRequest::Begin(tx, work), .. } => {
                    commits.begun.insert(*tx, work);
                    commits.began.entry(*tx).or_insert(place);
                }
                What::Request { request: CommitRequest::Commit(tx), .. } => {
                    commits.asked.entry(*tx).or_insert(place);
                }
                What::Deliver { indication } => commits.told.push((place, *indication)),
                What::Crash { .. } => {
                    commits.crashes[it.node].push(record);
                    commits.down[it.node] = true;
                }
                What::Pause => commits.down[it.node] = true,
                What::Resume | What::Recover => commits.down[it.node] = false,
                _ => {}
            }
        }
        commits.by_transaction.clone_from(&commits.told);
        commits.by_transaction.sort_by_key(|(_, event)| transaction(*event));
        commits
    }

    /// Returns the indications about one transaction, in order.
    fn told_about(&self, tx: Transaction) -> &[(Place, CommitEvent)] {
        let start = self.by_transaction.partition_point(|(_, event)| transaction(*event) < tx);
        let end = self.by_transaction.partition_point(|(_, event)| transaction(*event) <= tx);
        &self.by_transaction[start..end]
    }

    /// Returns every indication that the node was ready to commit the transaction.
    pub(crate) fn readies(&self, node: NodeId, tx: Transaction) -> impl Iterator<Item = Place> {
        let it = move |(place, event): &&(Place, CommitEvent)| {
            place.node == node && *event == CommitEvent::Ready(tx)
        };
        self.told_about(tx).iter().filter(it).map(|(place, _)| *place)
    }
    /// Returns the first indication that the node was ready to commit the transaction.
    pub(crate) fn ready(&self, node: NodeId, tx: Transaction) -> Option<Place> {
        self.readies(node, tx).next()
    }
    /// Returns every indication of an outcome, with its transaction.
    pub(crate) fn outcomes(&self) -> impl Iterator<Item = (Place, Transaction, Outcome)> {
        self.told.iter().filter_map(outcome)
    }
    /// Returns every indication of an outcome of this transaction.
    pub(crate) fn outcomes_of(
        &self,
        tx: Transaction,
    ) -> impl Iterator<Item = (Place, Transaction, Outcome)> {
        self.told_about(tx).iter().filter_map(outcome)
    }
    /// Returns the first indication that the transaction had ended at the node.
    pub(crate) fn ended(&self, node: NodeId, tx: Transaction) -> Option<Place> {
        let it = move |(place, event): &&(Place, CommitEvent)| match event {
            CommitEvent::Ended(it, _) | CommitEvent::WasOver(it, _) => {
                place.node == node && *it == tx
            }
            _ => false,
        };
        self.told_about(tx).iter().find(it).map(|(place, _)| *place)
    }
    /// The participants of a transaction.
    pub(crate) fn participants(&self, tx: Transaction) -> impl Iterator<Item = NodeId> {
        self.begun.get(&tx).into_iter().flat_map(|work| work.keys().copied())
    }
    /// The writes of the transaction at that node.
    pub(crate) fn writes(&self, node: NodeId, tx: Transaction) -> &[Write] {
        self.begun.get(&tx).and_then(|work| work.get(&node)).map_or(&[], Vec::as_slice)
    }
    /// Returns the least key that both transactions write at that node.
    pub(crate) fn common_key(
        &self,
        node: NodeId,
        tx: Transaction,
        other: Transaction,
    ) -> Option<char> {
        let theirs = self.writes(node, other);
        let keys = self.writes(node, tx).iter().map(|write| write.key);
        keys.filter(|&key| theirs.iter().any(|write| write.key == key)).min()
    }
    /// Whether the keys of the transaction were free from its beginning until that record: every other transaction that
    /// writes one of them was over there before, or began later.
    pub(crate) fn is_alone(&self, tx: Transaction, until: u64) -> bool {
        self.is_alone_but_for(tx, until, |_, _| false)
    }
    /// Like [`is_alone`](Self::is_alone), but without the transactions that are `ignored` at a node.
    pub(crate) fn is_alone_but_for(
        &self,
        tx: Transaction,
        until: u64,
        ignored: impl Fn(NodeId, Transaction) -> bool,
    ) -> bool {
        let Some(began) = self.began.get(&tx) else { return false };
        let is_apart = |node: NodeId, other: Transaction| {
            let over = self.ended(node, other).is_some_and(|over| over.record < began.record);
            over || self.began.get(&other).is_none_or(|began| began.record > until)
        };
        let others = || self.begun.keys().copied().filter(|other| *other != tx);
        self.participants(tx).all(|node| {
            let meets = |other: &Transaction| self.common_key(node, tx, *other).is_some();
            others().filter(meets).all(|other| is_apart(node, other) || ignored(node, other))
        })
    }
    /// Whether the node has crashed between these two records.
    pub(crate) fn crashes_between(&self, node: NodeId, first: u64, second: u64) -> bool {
        let crashes = self.crashes.0.get(node.0 as usize);
        crashes.is_some_and(|all| all.iter().any(|crash| (first..second).contains(crash)))
    }
    /// Whether the node never crashes, and is not paused at the end.
    pub(crate) fn is_correct(&self, node: NodeId) -> bool {
        self.is_up(node) && !self.crashes_between(node, 0, u64::MAX)
    }
    /// Whether the node is up when the trace ends.
    pub(crate) fn is_up(&self, node: NodeId) -> bool {
        self.down.0.get(node.0 as usize) != Some(&true)
    }
    /// Whether all nodes are up when the trace ends.
    pub(crate) fn all_are_up(&self) -> bool {
        !self.down.0.contains(&true)
    }
    /// Returns whether the run had no faults: no packet was lost or slow, and no node crashed.
    pub(crate) fn is_calm(&self) -> bool {
        self.calm
    }
    /// All nodes.
    pub(crate) fn nodes(&self) -> impl Iterator<Item = NodeId> + use<> {
        NodeId::all(self.nodes)
    }
}

/// Returns whether a run had no faults.
fn is_calm<V: Terms>(trace: &Trace<V>) -> bool {
    let mut in_flight: BTreeMap<PacketId, Time> = BTreeMap::new();
    let end = trace.records.last().map_or(0, |record| record.at);
    for record in &trace.records {
        match &record.what {
            // A copy is no fault, because correct nodes ignore it.
            What::Send { id, .. } | What::Duplicate { id } => {
                in_flight.insert(*id, record.at);
            }
            What::Receive { id, .. } => match in_flight.remove(id) {
                Some(sent) if record.at - sent <= PROMPT => {}
                _ => return false,
            },
            What::Crash { .. } | What::Pause | What::Slow { .. } | What::Clock { .. } => {
                return false;
            }
            What::Lose { .. } | What::Cut { .. } => return false,
            _ => {}
        }
    }
    in_flight.values().all(|sent| end - sent <= PROMPT)
}

/// Time that nodes get to recover from the last fault.
pub(crate) const SETTLING: Time = 5 * SECONDS;

/// Returns whether all faults were over [`SETTLING`] before this time, and none followed before this record.
pub(crate) fn has_settled<V: Terms>(trace: &Trace<V>, at: Time, before: u64) -> bool {
    has_settled_among(trace, at, before, |_| true)
}

/// Like [`has_settled`], but nodes that are not `needed` may stay down, and miss their packets.
pub(crate) fn has_settled_among<V: Terms>(
    trace: &Trace<V>,
    at: Time,
    before: u64,
    needed: impl Fn(NodeId) -> bool,
) -> bool {
    let Some(since) = at.checked_sub(SETTLING) else { return false };
    let records = &trace.records[..before as usize];
    let (mut in_flight, mut lasting) = (BTreeMap::new(), Vec::new());
    for record in records {
        let mut lasts = |fault, is_on| {
            let fault = (record.node, fault);
            lasting.retain(|other| *other != fault);
            if is_on {
                lasting.push(fault);
            }
            true
        };
        let is_fault = match record.what {
            What::Send { id, .. } | What::Duplicate { id } => {
                in_flight.insert(id, record.at);
                false
            }
            What::Receive { id, .. } => {
                in_flight.remove(&id).is_none_or(|sent| record.at - sent > PROMPT)
            }
            What::Lose { id, .. } => {
                in_flight.remove(&id);
                needed(id.to)
            }
            What::Crash { .. } | What::Pause => lasts(Lasting::Down, needed(record.node)),
            What::Recover | What::Resume => lasts(Lasting::Down, false),
            What::Cut { to } => lasts(Lasting::Cut(to), true),
            What::Heal { to } => lasts(Lasting::Cut(to), false),
            What::Slow { lag } => lasts(Lasting::Slow, lag > 0),
            What::Clock { .. } => lasts(Lasting::Clock, true),
            _ => false,
        };
        if is_fault && record.at >= since {
            return false;
        }
    }
    let end = trace.records.get(before as usize).or(records.last()).map_or(0, |it| it.at);
    lasting.is_empty() && in_flight.values().all(|sent| end - sent <= PROMPT)
}

/// A fault of a node that lasts until it is ended.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
enum Lasting {
    Down,
    Cut(NodeId),
    Slow,
    Clock,
}
