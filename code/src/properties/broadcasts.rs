//! Broadcasts and deliveries of each node, extracted from a trace.

use crate::{Violation, ms};
use contract::layer::Value;
use contract::node::{NodeId, Time};
use contract::service::{Broadcast, Deliver};
use simulator::trace::{Terms, Trace, What};
use std::collections::BTreeMap;
use std::hash::{DefaultHasher, Hash, Hasher};

/// Facts about a run that the properties of broadcasts need.
#[derive(Debug)]
pub(crate) struct Broadcasts<M> {
    /// All broadcasts, in order of time.
    pub(crate) sent: Vec<Sent<M>>,
    /// Steps of each node, in order.
    pub(crate) nodes: BTreeMap<NodeId, Vec<BroadcastEvent<M>>>,
    /// The numbers of the broadcasts by their fingerprints. Without it, a check of a thousand messages would take seconds.
    alike: BTreeMap<u64, Vec<usize>>,
    crashed: Vec<NodeId>,
    paused: Vec<NodeId>,
}

/// Request of an application to broadcast a message.
#[derive(Debug)]
pub(crate) struct Sent<M> {
    pub(crate) record: u64,
    pub(crate) at: Time,
    pub(crate) by: NodeId,
    pub(crate) msg: M,
    /// The nodes that have delivered it, each with the record of that.
    deliveries: Vec<(NodeId, u64)>,
}

/// Request or indication at the application of a node.
#[derive(Debug)]
pub(crate) enum BroadcastEvent<M> {
    /// Broadcast of the message with this index in [`Broadcasts::sent`].
    Broadcast(usize),
    /// Delivery of a message.
    Deliver(Delivered<M>),
}

/// Delivery of a message to the application.
#[derive(Debug)]
pub(crate) struct Delivered<M> {
    pub(crate) record: u64,
    pub(crate) at: Time,
    pub(crate) from: NodeId,
    pub(crate) msg: M,
    /// Index in [`Broadcasts::sent`], or `None` if the message was not broadcast. Equal messages of
    /// a broadcaster are matched in order: the second delivery belongs to the second broadcast.
    pub(crate) sent: Option<usize>,
}

fn fingerprint(msg: &impl Hash) -> u64 {
    let mut hasher = DefaultHasher::new();
    msg.hash(&mut hasher);
    hasher.finish()
}

impl<M: Value> Broadcasts<M> {
    pub(crate) fn of<V>(trace: &Trace<V>) -> Self
    where
        V: Terms<Request = Broadcast<M>, Indication = Deliver<M>>,
    {
        let mut view = Broadcasts {
            sent: Vec::new(),
            nodes: BTreeMap::new(),
            alike: BTreeMap::new(),
            crashed: Vec::new(),
            paused: Vec::new(),
        };
        for node in NodeId::all(trace.nodes) {
            view.nodes.entry(node).or_default();
        }
        for (index, record) in (0..).zip(&trace.records) {
            let (by, at) = (record.node, record.at);
            match &record.what {
                What::Request { request: Broadcast { msg }, .. } => {
                    view.step(by, BroadcastEvent::Broadcast(view.sent.len()));
                    view.alike.entry(fingerprint(msg)).or_default().push(view.sent.len());
                    let (msg, deliveries) = (msg.clone(), Vec::new());
                    view.sent.push(Sent { record: index, at, by, msg, deliveries });
                }
                What::Deliver { indication: Deliver { from, msg } } => {
                    let sent = view.which(by, *from, msg);
                    if let Some(number) = sent {
                        view.sent[number].deliveries.push((by, index));
                    }
                    let (from, msg) = (*from, msg.clone());
                    let delivered = Delivered { record: index, at, from, msg, sent };
                    view.step(by, BroadcastEvent::Deliver(delivered));
                }
                What::Crash { .. } => view.crashed.push(by),
                What::Pause => view.paused.push(by),
                What::Resume => view.paused.retain(|node| *node != by),
                _ => {}
            }
        }
        view
    }

    fn step(&mut self, node: NodeId, step: BroadcastEvent<M>) {
        self.nodes.entry(node).or_default().push(step);
    }

    /// Returns the broadcast to which the next delivery of this message at `node` belongs.
    fn which(&self, node: NodeId, from: NodeId, msg: &M) -> Option<usize> {
        let is_next = |&number: &usize| {
            let sent = &self.sent[number];
            sent.by == from && sent.msg == *msg && !self.has(node, number)
        };
        self.alike.get(&fingerprint(msg))?.iter().copied().find(is_next)
    }

    /// Explains that a node lacks one of several equal messages. "Never" would be false if it has delivered another.
    pub(crate) fn lacks_one_of_several(&self, sent: &Sent<M>, node: NodeId) -> Option<String> {
        let Sent { by, msg, .. } = sent;
        let broadcasts =
            self.sent.iter().filter(|other| (&other.by, &other.msg) == (by, msg)).count();
        let deliveries =
            self.delivered(node).filter(|got| (&got.from, &got.msg) == (by, msg)).count();
        (1..broadcasts).contains(&deliveries).then(|| {
            let (broadcasts, deliveries) = (crate::times(broadcasts), crate::times(deliveries));
            format!("node {by} broadcast {msg:?} {broadcasts}, but node {node} delivered it only {deliveries}")
        })
    }

    /// Returns the text of a message, with its sender if another node has broadcast an equal one.
    pub(crate) fn told_apart(&self, Sent { by, msg, .. }: &Sent<M>) -> String {
        let has_namesake = self.sent.iter().any(|other| other.by != *by && other.msg == *msg);
        if has_namesake { format!("{msg:?} from {by}") } else { format!("{msg:?}") }
    }

    /// Returns the deliveries of the node, in order.
    pub(crate) fn delivered(&self, node: NodeId) -> impl Iterator<Item = &Delivered<M>> {
        self.nodes.get(&node).into_iter().flatten().filter_map(|step| match step {
            BroadcastEvent::Deliver(delivered) => Some(delivered),
            BroadcastEvent::Broadcast(_) => None,
        })
    }
    /// Returns all deliveries at all nodes.
    pub(crate) fn deliveries(&self) -> impl Iterator<Item = (NodeId, &Delivered<M>)> {
        self.nodes.keys().flat_map(|&node| self.delivered(node).map(move |it| (node, it)))
    }
    /// Returns whether the node delivered this broadcast.
    pub(crate) fn has(&self, node: NodeId, sent: usize) -> bool {
        self.delivery(node, sent).is_some()
    }
    /// Returns the record in which the node delivers the broadcast with this number.
    pub(crate) fn delivery(&self, node: NodeId, sent: usize) -> Option<u64> {
        self.sent[sent].deliveries.iter().find(|(at, _)| *at == node).map(|(_, record)| *record)
    }
    /// Returns the nodes that never crash and are not paused at the end.
    pub(crate) fn correct(&self) -> impl Iterator<Item = NodeId> {
        self.nodes.keys().copied().filter(|&node| self.is_correct(node))
    }
    /// Returns whether the node never crashes and is not paused at the end.
    pub(crate) fn is_correct(&self, node: NodeId) -> bool {
        !self.crashed.contains(&node) && !self.paused.contains(&node)
    }
    /// Returns whether any node crashed.
    pub(crate) fn has_crash(&self) -> bool {
        !self.crashed.is_empty()
    }

    /// Describes that the node delivered `got` before `missing`, which had to come first.
    pub(crate) fn skipped(
        &self,
        node: NodeId,
        got: &Delivered<M>,
        missing: usize,
        why: &str,
    ) -> Violation {
        let missing = &self.sent[missing];
        Violation {
            explanation: format!(
                "at {} node {node} delivered {:?} from {} before {:?} from {}, {why}",
                ms(got.at),
                got.msg,
                got.from,
                missing.msg,
                missing.by
            ),
            records: vec![missing.record, got.record],
        }
    }
}
