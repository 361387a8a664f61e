//! What the guarantees of an algorithm read: the requests, indications and crashes of a run, as typed values.

use contract::layer::{NodeId, Service, Time, Value};
use contract::service::AtLeast;
use properties::{Kind, Verdict, Violation};
use simulator::erased::ServiceTerms;
use simulator::{Trace, What};
use std::marker::PhantomData;

/// A service that is given by the types of its requests and of its indications.
#[derive(Clone, Copy, Debug)]
pub struct Interface<R, I>(PhantomData<(R, I)>);

impl<R: Value, I: Value> Service for Interface<R, I> {
    type Request = R;
    type Indication = I;
}
impl<R: Value, I: Value> AtLeast<Interface<R, I>> for Interface<R, I> {
    fn request(request: Self::Request) -> Self::Request {
        request
    }
    fn indication(indication: Self::Indication) -> Self::Indication {
        indication
    }
}

/// An event at a node, as the application sees it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Event<R, I> {
    /// The node got a request of the workload.
    Request(R),
    /// The node called `ctx.indicate` or `ctx.deliver`.
    Indication(I),
    /// The node crashed.
    Crash,
    /// The node recovered.
    Recovery,
}

/// An event with its place in the run.
#[derive(Debug)]
struct Entry<R, I> {
    at: Time,
    node: NodeId,
    event: Event<R, I>,
    /// The index of its record in the trace.
    record: u64,
}

/// The events of a run, in the order in which they happened.
#[derive(Debug)]
pub struct Events<R, I> {
    nodes: u32,
    entries: Vec<Entry<R, I>>,
    /// The number of entries that have happened so far.
    length: usize,
}

impl<R: Value, I: Value> Events<R, I> {
    /// Collects the events of a trace.
    pub fn of<S: Service<Request = R, Indication = I>>(trace: &Trace<ServiceTerms<S>>) -> Self {
        let entries = (0..).zip(&trace.records).filter_map(|(index, record)| {
            let event = match &record.what {
                What::Request { request, .. } => Event::Request(request.clone()),
                What::Deliver { indication } => Event::Indication(indication.clone()),
                What::Crash { .. } => Event::Crash,
                What::Recover => Event::Recovery,
                _ => return None,
            };
            Some(Entry { at: record.at, node: record.node, event, record: index })
        });
        let entries: Vec<_> = entries.collect();
        Events { nodes: trace.nodes, length: entries.len(), entries }
    }

    /// Begins a list of events that have no trace, because they come from another program.
    #[doc(hidden)]
    pub fn none(nodes: u32) -> Self {
        Events { nodes, entries: Vec::new(), length: 0 }
    }

    /// Adds an event to such a list.
    #[doc(hidden)]
    pub fn push(&mut self, at: Time, node: NodeId, event: Event<R, I>) {
        self.entries.push(Entry { at, node, event, record: 0 });
        self.length += 1;
    }

    /// Returns every event with its time and its node.
    pub fn all(&self) -> impl Iterator<Item = (Time, NodeId, &Event<R, I>)> + Clone {
        self.entries[..self.length].iter().map(|entry| (entry.at, entry.node, &entry.event))
    }

    /// Returns the requests, each with the node that got it.
    pub fn requests(&self) -> impl Iterator<Item = (NodeId, &R)> + Clone {
        self.all().filter_map(|(_, node, event)| match event {
            Event::Request(request) => Some((node, request)),
            _ => None,
        })
    }

    /// Returns the indications, each with the node that gave it.
    pub fn indications(&self) -> impl Iterator<Item = (NodeId, &I)> + Clone {
        self.all().filter_map(|(_, node, event)| match event {
            Event::Indication(indication) => Some((node, indication)),
            _ => None,
        })
    }

    /// Returns the indications of one node.
    pub fn indications_at(&self, node: NodeId) -> Vec<I> {
        self.indications().filter(|(at, _)| *at == node).map(|(_, it)| it.clone()).collect()
    }

    /// Returns all nodes.
    pub fn nodes(&self) -> Vec<NodeId> {
        NodeId::all(self.nodes).collect()
    }

    /// Returns the nodes that never crashed.
    pub fn correct_nodes(&self) -> Vec<NodeId> {
        let crashed = |node| self.all().any(|(_, at, event)| at == node && *event == Event::Crash);
        NodeId::all(self.nodes).filter(|&node| !crashed(node)).collect()
    }

    /// Checks a guarantee. A violation of safety names the event that completes it, which a binary search finds.
    pub fn verdict(mut self, kind: Kind, holds: &dyn Fn(&Self) -> Result<(), String>) -> Verdict {
        self.cut_at_violation(kind, holds)
    }

    /// Checks a safety guarantee. A violation also names the earlier indications without which it would be none.
    #[doc(hidden)]
    pub fn verdict_with_evidence(mut self, holds: &dyn Fn(&Self) -> Result<(), String>) -> Verdict {
        let Err(mut violation) = self.cut_at_violation(Kind::Safety, holds) else { return Ok(()) };
        self.entries.truncate(self.length);
        self.length = self.length.saturating_sub(1);
        for place in (0..self.length).rev() {
            let entry = self.entries.remove(place);
            if matches!(entry.event, Event::Indication(_)) && holds(&self).is_ok() {
                violation.records.insert(0, entry.record);
            }
            self.entries.insert(place, entry);
        }
        Err(violation)
    }

    /// Checks a guarantee, and leaves out the events after a violation of safety.
    fn cut_at_violation(
        &mut self,
        kind: Kind,
        holds: &dyn Fn(&Self) -> Result<(), String>,
    ) -> Verdict {
        let Err(mut explanation) = holds(self) else { return Ok(()) };
        if kind == Kind::Liveness || self.length == 0 {
            return Err(Violation { explanation, records: Vec::new() });
        }
        let (mut kept, mut broken) = (0, self.length);
        while kept + 1 < broken {
            self.length = kept.midpoint(broken);
            match holds(self) {
                Ok(()) => kept = self.length,
                Err(why) => (broken, explanation) = (self.length, why),
            }
        }
        self.length = broken;
        Err(Violation { explanation, records: vec![self.entries[broken - 1].record] })
    }
}
