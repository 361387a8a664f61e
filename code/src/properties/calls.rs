//! Remote calls, their executions and their results, extracted from a trace.

use crate::outages::Outages;
use crate::{Violation, ms};
use contract::layer::Value;
use contract::node::{NodeId, Time};
use contract::service::{Call, CallEvent, Failure, OpId};
use simulator::trace::{Terms, Trace, What};

/// Place and time of a record.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Place {
    pub(crate) record: u64,
    pub(crate) at: Time,
    pub(crate) node: NodeId,
}

/// Call of a client.
#[derive(Debug)]
pub(crate) struct Asked<'a, C> {
    pub(crate) place: Place,
    pub(crate) op: OpId,
    pub(crate) to: NodeId,
    pub(crate) args: &'a C,
}

/// Execution of a call by a server.
#[derive(Debug)]
pub(crate) struct Execution<'a, C, T> {
    pub(crate) place: Place,
    pub(crate) client: NodeId,
    pub(crate) args: &'a C,
    pub(crate) result: &'a T,
}

/// End of a call.
#[derive(Debug)]
pub(crate) struct Ended<'a, T> {
    pub(crate) place: Place,
    pub(crate) op: OpId,
    pub(crate) result: &'a Result<T, Failure>,
}

/// Facts about a run that the properties of calls need.
#[derive(Debug)]
pub(crate) struct Calls<'a, C, T> {
    pub(crate) asked: Vec<Asked<'a, C>>,
    pub(crate) executions: Vec<Execution<'a, C, T>>,
    pub(crate) ended: Vec<Ended<'a, T>>,
    outages: Outages,
}

impl<'a, C: Value, T: Value> Calls<'a, C, T> {
    pub(crate) fn of<V>(trace: &'a Trace<V>) -> Self
    where
        V: Terms<Request = Call<C>, Indication = CallEvent<C, T>>,
    {
        let (asked, executions, ended) = (Vec::new(), Vec::new(), Vec::new());
        let mut calls = Calls { asked, executions, ended, outages: Outages::default() };
        for (record, it) in (0..).zip(&trace.records) {
            let place = Place { record, at: it.at, node: it.node };
            calls.outages.read(record, it);
            match &it.what {
                What::Request { request: Call { op, to, args }, .. } => {
                    calls.asked.push(Asked { place, op: *op, to: *to, args });
                }
                What::Deliver { indication: CallEvent::Executed { client, args, result } } => {
                    calls.executions.push(Execution { place, client: *client, args, result });
                }
                What::Deliver { indication: CallEvent::Return { op, result } } => {
                    calls.ended.push(Ended { place, op: *op, result });
                }
                _ => {}
            }
        }
        calls
    }

    /// Returns the call with this name.
    pub(crate) fn call(&self, op: OpId) -> Option<&Asked<'a, C>> {
        self.asked.iter().find(|call| call.op == op)
    }
    /// Returns how often the client had made this call before the given record.
    pub(crate) fn times_called(&self, client: NodeId, args: &C, before: u64) -> usize {
        let alike = |call: &&Asked<C>| {
            call.place.node == client && call.args == args && call.place.record < before
        };
        self.asked.iter().filter(alike).count()
    }
    /// Returns the executions of this call of the client before the given record.
    pub(crate) fn executed(
        &self,
        client: NodeId,
        args: &C,
        before: u64,
    ) -> impl Iterator<Item = &Execution<'a, C, T>> {
        self.executions.iter().filter(move |run| {
            run.client == client && run.args == args && run.place.record < before
        })
    }
    /// Returns how many calls of the client with these arguments had ended with a result before the
    /// given record.
    pub(crate) fn times_answered(&self, client: NodeId, args: &C, before: u64) -> usize {
        let alike = |end: &&Ended<T>| {
            end.result.is_ok()
                && end.place.record < before
                && self
                    .call(end.op)
                    .is_some_and(|call| call.place.node == client && call.args == args)
        };
        self.ended.iter().filter(alike).count()
    }

    /// Returns whether the node crashes after this record.
    pub(crate) fn crashes_after(&self, node: NodeId, record: u64) -> bool {
        self.outages.crashes(node).last().is_some_and(|&crash| crash > record)
    }
    /// Returns whether the node is up and not paused at the end of the trace.
    pub(crate) fn is_up(&self, node: NodeId) -> bool {
        self.outages.is_up(node)
    }
    /// Returns whether the node is up from this record to the end of the trace.
    pub(crate) fn stays_up(&self, node: NodeId, record: u64) -> bool {
        self.is_up(node) && !self.crashes_after(node, record)
    }
}

impl Place {
    /// Describes a violation at this place; `others` are further records that show it.
    pub(crate) fn violates(&self, what: &str, others: &[u64]) -> Violation {
        let mut records: Vec<_> = others.iter().copied().chain([self.record]).collect();
        records.sort_unstable();
        records.dedup();
        Violation { explanation: format!("at {} node {} {what}", ms(self.at), self.node), records }
    }
}
