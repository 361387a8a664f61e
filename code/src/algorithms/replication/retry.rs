//! # Retries, idempotence and deduplication
//!
//! **Implements** [`Likes`]. **Uses** [`FairLossLink`].
//!
//! **Model**: fair-loss links, asynchronous, crash-recovery with stable storage.
//!
//! **Guarantees**, with [deduplication](Semantics::ExactlyOnce): at most once
//! (`likes::at_most_once`): no request has its effect twice; and at least once
//! (`likes::at_least_once`): each has it in the end. Without, one of the two is missing.
//!
//! **How it works**: the client numbers its requests, on disk. It sends a request until it
//! is acknowledged. The server writes down, in one step with the effect, which requests it
//! has seen; one that it has seen is acknowledged and changes nothing.
//!
//! **Source**: notes, section 5.1 (A16).
//!
//! **Departures**: the notes have this in words only. Numbers of requests are never
//! forgotten; [`Dedup`](crate::rpc::Dedup) needs one for each client. A watching client is
//! told of every change, by one packet that may be lost.

/*
ANCHOR: pseudocode
initially, on stable storage
    requests ← 0                 -- client: requests made so far
    open ← {}                    -- client: those not yet acknowledged
    post ← a post with no likes  -- server: the data
    seen ← {}                    -- server: requests already executed

on request to perform act        -- at the client
    number ← requests + 1
    store requests ← number and open[number] ← act
    send Request(number, act) to the server
    start timer for number

on timeout of number, and on recovery for each number in open
    send Request(number, open[number]) to the server
    start timer for number

on receiving Ack(number)
    remove number from open, and cancel its timer

on receiving Request(number, act) from client      -- at the server
    if (client, number) is not in seen
        store, in one atomic step
            apply act to post
            add (client, number) to seen
    send Ack(number) to client   -- even for a duplicate
ANCHOR_END: pseudocode
*/

use crate::layer::*;
use crate::service::likes::{Act, Likes, LikesEvent, Post};
use crate::service::{Deliver, FairLossLink};
use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, BTreeSet};

/// The client's reaction if no acknowledgement arrives.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum Semantics {
    /// It never repeats a request, which may therefore have no effect.
    AtMostOnce,
    /// It repeats the request until it is acknowledged, so it may take effect several times.
    AtLeastOnce,
    /// It does the same, and the server remembers which requests it has carried out.
    ExactlyOnce,
}

/// The messages between clients and server.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum Packet {
    /// The client's request of that number.
    Request(u64, Act),
    /// The server's acknowledgement.
    Ack(u64),
    /// To the observer: the current state of the post.
    Current(Post),
}

/// A client of some servers, or a server.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Retry {
    servers: Vec<NodeId>,
    watchers: Vec<NodeId>,
    semantics: Semantics,
    /// Time until a client sends its request again.
    patience: Time,
    kept: RetryState,
}

/// The state on stable storage.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct RetryState {
    /// As a client: the number of requests so far, and the open ones with their servers.
    requests: u64,
    open: BTreeMap<u64, (Act, BTreeSet<NodeId>)>,
    /// As a server.
    post: Post,
    seen: BTreeSet<(NodeId, u64)>,
}

/// A change of the state on stable storage.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum RetryWrite {
    /// The client has a request for these servers.
    Asked(u64, Act, BTreeSet<NodeId>),
    /// This server has acknowledged the request.
    Acknowledged(u64, NodeId),
    /// The server has carried out the request.
    Did(NodeId, u64, Act),
}

impl Retry {
    /// Makes a client of this server, or of several that are independent.
    pub fn new(
        servers: impl IntoIterator<Item = NodeId>,
        semantics: Semantics,
        patience: Time,
    ) -> Self {
        let servers = servers.into_iter().collect();
        Retry { servers, watchers: Vec::new(), semantics, patience, kept: RetryState::default() }
    }
    /// Adds an observer, which is told of every change.
    pub fn watched_by(mut self, node: NodeId) -> Self {
        self.watchers.push(node);
        self
    }
    /// Sets the number of likes at the start.
    pub const fn liked(mut self, count: u64) -> Self {
        self.kept.post.count = count;
        self
    }

    fn store(&mut self, step: RetryWrite, ctx: &mut Context<Self>) {
        self.kept.apply(step.clone());
        ctx.store(step);
    }

    // ANCHOR: send
    // ANCHOR: beside on timeout of number
    /// Sends a request to all servers that have not acknowledged it.
    fn send(&self, number: u64, ctx: &mut Context<Self>) {
        let Some((act, servers)) = self.kept.open.get(&number) else { return };
        for &server in servers {
            ctx.send(server, Packet::Request(number, *act));
        }
        if self.semantics != Semantics::AtMostOnce {
            ctx.set_timer(number, self.patience..self.patience + 1);
        }
    }
    // ANCHOR_END: send

    // ANCHOR: serve
    // ANCHOR: beside on receiving Request
    /// A server carries out a request unless it has done so before, and acknowledges it.
    fn serve(&mut self, from: NodeId, number: u64, act: Act, ctx: &mut Context<Self>) {
        let seen = self.kept.seen.contains(&(from, number));
        if !(seen && self.semantics == Semantics::ExactlyOnce) {
            self.store(RetryWrite::Did(from, number, act), ctx);
            ctx.indicate(LikesEvent::Did(from, number, self.kept.post.clone()));
        }
        ctx.send(from, Packet::Ack(number));
        for &watcher in &self.watchers {
            ctx.send(watcher, Packet::Current(self.kept.post.clone()));
        }
    }
    // ANCHOR_END: serve
}

impl Layer for Retry {
    type Implements = Likes;
    type Uses = FairLossLink<Packet>;
    type Timer = u64;
    type Stable = RetryState;
    const MODEL: Model =
        Model { links: Links::FairLoss, nodes: Nodes::CrashRecovery, timing: Timing::Asynchronous };

    // ANCHOR: request
    // ANCHOR: beside on request to perform
    /// The application has a request, which gets a number.
    fn on_request(&mut self, act: Act, ctx: &mut Context<Self>) {
        let number = self.kept.requests + 1;
        let servers = self.servers.iter().copied().collect();
        self.store(RetryWrite::Asked(number, act, servers), ctx);
        ctx.indicate(LikesEvent::Asked(number));
        self.send(number, ctx);
    }
    // ANCHOR_END: request

    /// A packet arrives, at a server, at a client or at a watcher.
    fn on_receive(&mut self, Deliver { from, msg }: Deliver<Packet>, ctx: &mut Context<Self>) {
        match msg {
            Packet::Request(number, act) => self.serve(from, number, act, ctx),
            // ANCHOR: on_ack
            // ANCHOR: beside on receiving Ack
            Packet::Ack(number) => {
                self.store(RetryWrite::Acknowledged(number, from), ctx);
                if !self.kept.open.contains_key(&number) {
                    ctx.cancel_timer(number);
                }
            }
            // ANCHOR_END: on_ack
            Packet::Current(post) => ctx.indicate(LikesEvent::Sees(post)),
        }
    }

    /// No acknowledgement has arrived: sends the request again, with the same number.
    fn on_timeout(&mut self, number: u64, ctx: &mut Context<Self>) {
        self.send(number, ctx);
    }

    /// Requests that were open before the crash are still open.
    fn on_recovery(fresh: Self, mut kept: RetryState, ctx: &mut Context<Self>) -> Self {
        // Stable storage has only the likes that were added since the start.
        kept.post.count += fresh.kept.post.count;
        let node = Retry { kept, ..fresh };
        if node.semantics != Semantics::AtMostOnce {
            for &number in node.kept.open.keys() {
                node.send(number, ctx);
            }
        }
        node
    }
}

impl Stable for RetryState {
    type Change = RetryWrite;
    fn apply(&mut self, step: RetryWrite) {
        match step {
            RetryWrite::Asked(number, act, servers) => {
                self.requests = number;
                self.open.insert(number, (act, servers));
            }
            RetryWrite::Acknowledged(number, server) => {
                if let Some((_, servers)) = self.open.get_mut(&number) {
                    servers.remove(&server);
                    if servers.is_empty() {
                        self.open.remove(&number);
                    }
                }
            }
            RetryWrite::Did(client, number, act) => {
                self.post.apply(act);
                self.seen.insert((client, number));
            }
        }
    }
}
