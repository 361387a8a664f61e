//! Protocol for clients of two-phase commit. A transaction writes several keys, each of which
//! belongs to one node.

use super::key_value::{MOST_ASKED, answer, asked, refusal};
use crate::server::ClientProtocol;
use crate::wire::Real;
use contract::layer::*;
use contract::service::{AtomicCommit, CommitEvent, CommitRequest, Outcome, Transaction, Write};
use histories::formats::{Datum, Event, Kind};
use std::collections::{BTreeMap, BTreeSet};

/// Protocol between a node and clients that ask for transactions.
#[derive(Debug)]
pub(crate) struct TransactionProtocol<N> {
    /// Function that returns the value that the node has committed under a key.
    read: fn(&N, char) -> Option<u64>,
    me: NodeId,
    nodes: u32,
    /// Number in the name of the last transaction.
    last: u64,
    /// The transactions that the node has voted on or ended, also before a crash.
    used: BTreeSet<Transaction>,
    asked: BTreeMap<Transaction, (u64, Event)>,
}

impl<N> TransactionProtocol<N> {
    /// Creates the protocol for node `me` of `nodes`. `read` returns the value that the node has
    /// committed under a key.
    pub(crate) fn new(me: NodeId, nodes: u32, read: fn(&N, char) -> Option<u64>) -> Self {
        TransactionProtocol {
            read,
            me,
            nodes,
            last: 0,
            used: BTreeSet::new(),
            asked: BTreeMap::new(),
        }
    }

    /// Returns a name that no other transaction has or had, made from the time of day and the node. The
    /// numbers wrap around after some days, and a clock may be set back, so those that the node knows are skipped.
    fn name(&mut self, time_of_day: u64) -> Transaction {
        self.last = self.last.max(time_of_day / MILLIS);
        loop {
            self.last += 1;
            let own = self.last % u64::from(u32::MAX / self.nodes);
            let tx = Transaction(own as u32 * self.nodes + self.me.0);
            if !self.used.contains(&tx) {
                return tx;
            }
        }
    }

    /// Returns the node to which the key belongs.
    fn home(&self, key: char) -> NodeId {
        NodeId(u32::from(key) % self.nodes)
    }

    /// Returns the writes for each node. The node that the client asked takes part in any case, so
    /// that it learns the outcome.
    fn work(&self, value: &Datum) -> Result<BTreeMap<NodeId, Vec<Write>>, String> {
        let mut work = BTreeMap::from([(self.me, Vec::new())]);
        let writes = value.list().ok_or("a transaction is a list of writes")?;
        for write in writes {
            let Some([Datum::Text(f), Datum::Text(key), Datum::Int(value)]) = write.list() else {
                return Err("a write is [\"w\", key, number]".to_string());
            };
            let mut letters = key.chars();
            let (Some(key), None, "w", Ok(value)) =
                (letters.next(), letters.next(), f.as_str(), u64::try_from(*value))
            else {
                return Err(
                    "a write is [\"w\", key, number], with one letter as the key".to_string()
                );
            };
            work.entry(self.home(key)).or_default().push(Write { key, value });
        }
        Ok(work)
    }

    /// Returns the value that this node has committed under one of its own keys.
    fn read(&self, node: &N, event: &Event) -> Result<Datum, String> {
        let key = event.value.pair().and_then(|(key, _)| key.name()?.chars().next());
        let key = key.ok_or("say which key, as in [\"x\", null]")?;
        match self.home(key) {
            home if home == self.me => {
                let value = (self.read)(node, key);
                Ok(value.map_or(Datum::Nil, |value| Datum::Int(value as i64)))
            }
            home => Err(format!("{key} lives on node {home}: at {home} get {key}")),
        }
    }
}

impl<N: Real<Implements = AtomicCommit>> ClientProtocol<N> for TransactionProtocol<N> {
    fn ask(
        &mut self,
        node: &N,
        number: u64,
        _: Time,
        question: &str,
    ) -> Result<Vec<CommitRequest>, String> {
        let event = asked(question)?;
        match event.f.as_str() {
            "get" | "read" => Err(match self.read(node, &event) {
                Ok(value) => answer(event, Kind::Ok, Some(value)),
                Err(reason) => refusal(&event, &reason),
            }),
            "txn" => {
                let work = self.work(&event.value).map_err(|reason| refusal(&event, &reason))?;
                let tx = self.name(number);
                self.asked.insert(tx, (number, event));
                if self.asked.len() > MOST_ASKED {
                    self.asked.pop_first();
                }
                Ok(vec![CommitRequest::Begin(tx, work), CommitRequest::Commit(tx)])
            }
            f => Err(refusal(&event, &format!("there is no {f:?} here: txn and get are"))),
        }
    }

    fn tell(&mut self, event: CommitEvent) -> Option<(u64, String)> {
        if let CommitEvent::Ready(tx) | CommitEvent::Ended(tx, _) | CommitEvent::WasOver(tx, _) =
            event
        {
            self.used.insert(tx);
        }
        let CommitEvent::Ended(tx, outcome) = event else { return None };
        let (number, event) = self.asked.remove(&tx)?;
        let kind = if outcome == Outcome::Commit { Kind::Ok } else { Kind::Fail };
        Some((number, answer(event, kind, None)))
    }
}
