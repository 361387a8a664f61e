//! Messages sent and delivered on each link, extracted from a trace.

use crate::outages::Outages;
use contract::layer::Value;
use contract::node::{NodeId, Time};
use contract::service::{Deliver, SendTo};
use simulator::trace::{Record, Terms, Trace, What};
use std::collections::BTreeMap;

/// Messages from one node to another.
#[derive(Debug)]
pub(crate) struct Link<M> {
    pub(crate) sent: Vec<Sent<M>>,
    pub(crate) delivered: Vec<Delivered<M>>,
}

/// Request of an application to send a message.
#[derive(Debug)]
pub(crate) struct Sent<M> {
    pub(crate) record: u64,
    pub(crate) msg: M,
    /// Whether the sender crashed within this request, with nothing of it on its disk.
    pub(crate) interrupted: bool,
}

/// Delivery of a message to the application.
#[derive(Debug)]
pub(crate) struct Delivered<M> {
    pub(crate) record: u64,
    pub(crate) at: Time,
    pub(crate) msg: M,
    /// Number of earlier crashes of the receiver.
    pub(crate) life: usize,
}

/// Facts about a run that the properties of links need.
#[derive(Debug)]
pub(crate) struct Links<M> {
    pub(crate) links: BTreeMap<(NodeId, NodeId), Link<M>>,
    outages: Outages,
}

/// Returns whether one of the records is a store of this event.
fn has_stored<V: Terms>(records: &[Record<V>], event: Option<u64>) -> bool {
    event.is_some()
        && records.iter().any(|it| it.cause == event && matches!(it.what, What::Store { .. }))
}

impl<M: Value> Links<M> {
    pub(crate) fn of<V>(trace: &Trace<V>) -> Self
    where
        V: Terms<Request = SendTo<M>, Indication = Deliver<M>>,
    {
        let mut view = Links { links: BTreeMap::new(), outages: Outages::default() };
        for (index, record) in (0..).zip(&trace.records) {
            let node = record.node;
            view.outages.read(index, record);
            match &record.what {
                What::Request { request: SendTo { to, msg }, .. } => {
                    let sent = Sent { record: index, msg: msg.clone(), interrupted: false };
                    view.link(node, *to).sent.push(sent);
                }
                What::Deliver { indication: Deliver { from, msg } } => {
                    let (life, msg) = (view.outages.crashes(node).len(), msg.clone());
                    let delivered = Delivered { record: index, at: record.at, msg, life };
                    view.link(*from, node).delivered.push(delivered);
                }
                What::Crash { .. }
                    if !has_stored(&trace.records[..index as usize], record.cause) =>
                {
                    view.interrupt(node, record.cause);
                }
                _ => {}
            }
        }
        view.forget_interrupted();
        view
    }

    /// Removes interrupted messages that were not delivered. Both outcomes are allowed for a
    /// message whose sender crashed within the request.
    fn forget_interrupted(&mut self) {
        for link in self.links.values_mut() {
            let Link { sent, delivered } = link;
            sent.retain(|sent| !sent.interrupted || delivered.iter().any(|d| d.msg == sent.msg));
        }
    }

    fn link(&mut self, from: NodeId, to: NodeId) -> &mut Link<M> {
        let empty = || Link { sent: Vec::new(), delivered: Vec::new() };
        self.links.entry((from, to)).or_insert_with(empty)
    }

    /// Marks the message that the node was sending when it crashed within the event of this record.
    fn interrupt(&mut self, node: NodeId, record: Option<u64>) {
        for ((from, _), link) in &mut self.links {
            if *from == node
                && let Some(sent) = link.sent.last_mut()
                && Some(sent.record) == record
            {
                sent.interrupted = true;
            }
        }
    }

    /// Returns whether the node is up from this record to the end of the trace.
    pub(crate) fn stays_up(&self, node: NodeId, record: u64) -> bool {
        self.is_up(node) && !self.crashed_after(node, record)
    }

    fn crashed_after(&self, node: NodeId, record: u64) -> bool {
        self.outages.crashes(node).last().is_some_and(|&crash| crash > record)
    }

    /// Returns the last crash of the node before this record.
    pub(crate) fn last_crash(&self, node: NodeId, record: u64) -> Option<u64> {
        self.outages.crashes(node).iter().copied().rfind(|&crash| crash < record)
    }

    /// Returns whether the node is up and not paused at the end of the trace.
    pub(crate) fn is_up(&self, node: NodeId) -> bool {
        self.outages.is_up(node)
    }
}
