//! # Request and response, with timeouts and retries
//!
//! **Implements** [`RequestResponse`]. **Uses** [`FairLossLink`].
//!
//! **Model**: fair-loss links, asynchronous, crash-recovery. A crash of the client
//! ends its calls without a result.
//!
//! **Guarantees**, with the [stubs](crate::rpc::Stub) on top: no creation (`rpc::no_creation`),
//! one answer (`rpc::one_answer`), termination (`rpc::termination`) with a result or a timeout.
//! A retry can make the server do the work twice; [`Dedup`](crate::rpc::Dedup) prevents that.
//!
//! **How it works**: the client numbers its requests. It makes one call at a time, and the
//! next call waits until that one has ended. If no response arrives in time, the client
//! sends the request again with the same number, until it has used up its attempts. A
//! response carries the number of its request. The client ignores a response with any
//! other number, because it belongs to an earlier call. A client that recovers from a
//! crash begins a new incarnation, so that its numbers are new as well.
//!
//! Without a [limit on the attempts](Rpc::with_tries), a call to a server that stays down also
//! blocks all later calls to other servers.
//!
//! **Source**: notes, section 1.3 (A01).
//!
//! **Departures**: the notes describe calls in prose. Numbers, incarnations, the
//! queue and the number of attempts are ours. There the caller waits; here this layer
//! tells it when the call has ended.

/*
ANCHOR: pseudocode
initially
    number ← 0                    -- identifies the latest call
    pending ← none                -- the call in progress

on request to call server with args, once pending = none
    number ← number + 1
    pending ← (server, args, tried: 0)
    try_once()

on receiving Request(k, args) from client         -- at the server
    result ← the server stub's reply to args
    send Response(k, result) to client

on receiving Response(k, result)
    if pending ≠ none and k = number              -- ignore stale ones
        finish(result)

on timeout of Retry
    if pending.tried = tries      -- the limit on attempts, if any
        finish(TimedOut)
    else
        try_once()

function try_once()
    pending.tried ← pending.tried + 1
    send Request(number, pending.args) to pending.server
    start timer Retry

function finish(result)
    pending ← none
    cancel timer Retry
    deliver result
ANCHOR_END: pseudocode

ANCHOR: pseudocode_recovery
initially, on stable storage
    incarnation ← 0

on recovery
    store incarnation ← incarnation + 1
    number ← 0
    pending ← none

-- Requests and responses now carry the pair (incarnation, number),
-- and the client accepts a response only if both parts match.
ANCHOR_END: pseudocode_recovery
*/

use crate::layer::*;
use crate::link::retransmit::{Restarted, Restarts};
use crate::service::*;
use serde::{Deserialize, Serialize};
use std::collections::VecDeque;
use std::marker::PhantomData;

// ANCHOR: packet
/// A packet on the network.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum Packet<C, T> {
    /// From the client: execute this call.
    Request {
        /// How often the client has restarted.
        incarnation: u64,
        /// The number of the request.
        number: u64,
        /// The arguments of the call.
        args: C,
    },
    /// From the server: the result of the request with that number.
    Response {
        /// The incarnation of the request.
        incarnation: u64,
        /// The number of the request.
        number: u64,
        /// The result of the call.
        result: Result<T, Failure>,
    },
}
// ANCHOR_END: packet

/// The timer of a call: it is time to try again, or to give up.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct Retry;

// ANCHOR: state
/// Request and response: numbers the requests, repeats them, and gives up in the end.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Rpc<C, T> {
    /// The time between two attempts.
    retry_after: Time,
    /// The number of attempts before the client gives up, if there is a limit.
    tries: Option<u32>,
    /// How often this node has restarted.
    incarnation: u64,
    /// The number of the last call.
    number: u64,
    /// The current call, and how often its request was sent.
    pending: Option<(Call<C>, u32)>,
    /// The calls that have not begun yet.
    waiting: VecDeque<Call<C>>,
    results: PhantomData<T>,
}
// ANCHOR_END: state

impl<C: Value, T: Value> Rpc<C, T> {
    /// Sends a request every 50 ms until a response arrives.
    #[expect(clippy::new_without_default, reason = "layers are built with `new`")]
    pub const fn new() -> Self {
        Rpc {
            retry_after: 50 * MILLIS,
            tries: None,
            incarnation: 0,
            number: 0,
            pending: None,
            waiting: VecDeque::new(),
            results: PhantomData,
        }
    }
    /// Gives up after this many attempts, at least one; never, if `tries` is `None`.
    pub fn with_tries(self, tries: impl Into<Option<u32>>) -> Self {
        Rpc { tries: tries.into().map(|tries| tries.max(1)), ..self }
    }
    /// Sets the time between two attempts.
    pub const fn with_retry_after(mut self, retry_after: Time) -> Self {
        self.retry_after = retry_after;
        self
    }

    // ANCHOR: client
    /// Begins the next call, unless there is a current one.
    fn next_call(&mut self, ctx: &mut Context<Self>) {
        if self.pending.is_none()
            && let Some(call) = self.waiting.pop_front()
        {
            self.number += 1;
            self.pending = Some((call, 0));
            self.try_once(ctx);
        }
    }

    // ANCHOR: beside function try_once
    /// Sends the request of the current call.
    fn try_once(&mut self, ctx: &mut Context<Self>) {
        if let Some((Call { to, args, .. }, tried)) = &mut self.pending {
            if self.tries.is_some() {
                *tried += 1;
            }
            let (incarnation, number, args) = (self.incarnation, self.number, args.clone());
            ctx.send(*to, Packet::Request { incarnation, number, args });
            ctx.set_timer(Retry, self.retry_after..self.retry_after + 1);
        }
    }

    // ANCHOR: beside function finish
    /// Ends the current call with this result, and begins the next one.
    fn finish(&mut self, result: Result<T, Failure>, ctx: &mut Context<Self>) {
        if let Some((Call { op, .. }, _)) = self.pending.take() {
            ctx.cancel_timer(Retry);
            ctx.indicate(Exchanged::Return(Return { op, result }));
            self.next_call(ctx);
        }
    }
    // ANCHOR_END: client
}

impl<C: Value, T: Value> Layer for Rpc<C, T> {
    type Implements = RequestResponse<C, T>;
    type Uses = FairLossLink<Packet<C, T>>;
    type Timer = Retry;
    type Stable = Restarts;
    const MODEL: Model =
        Model { links: Links::FairLoss, nodes: Nodes::CrashRecovery, timing: Timing::Asynchronous };

    // ANCHOR: handlers
    // ANCHOR: beside on request to call
    /// The layer above makes a call (at the client), or has a result (at the server).
    fn on_request(&mut self, request: Exchange<C, T>, ctx: &mut Context<Self>) {
        match request {
            Exchange::Call(call) => {
                self.waiting.push_back(call);
                self.next_call(ctx);
            }
            Exchange::Reply { caller: Caller { client, incarnation, number }, result } => {
                ctx.send(client, Packet::Response { incarnation, number, result });
            }
        }
    }

    /// A request arrives at the server, or a response at the client.
    fn on_receive(
        &mut self,
        Deliver { from, msg: packet }: Deliver<Packet<C, T>>,
        ctx: &mut Context<Self>,
    ) {
        match packet {
            // ANCHOR: beside on receiving Request
            Packet::Request { incarnation, number, args } => {
                let caller = Caller { client: from, incarnation, number };
                ctx.indicate(Exchanged::Called { caller, args });
            }
            // ANCHOR: beside on receiving Response
            Packet::Response { incarnation, number, result } => {
                // Any other response is late, because its call has already ended.
                if (incarnation, number) == (self.incarnation, self.number) {
                    self.finish(result, ctx);
                }
            }
        }
    }

    // ANCHOR: beside on timeout of Retry
    /// No response has arrived in time: the client gives up, or tries again.
    fn on_timeout(&mut self, Retry: Retry, ctx: &mut Context<Self>) {
        match self.pending {
            Some((_, tried)) if self.tries == Some(tried) => {
                self.finish(Err(Failure::TimedOut), ctx);
            }
            _ => self.try_once(ctx),
        }
    }
    // ANCHOR_END: handlers

    // ANCHOR: recovery
    // ANCHOR: beside on recovery
    /// The client recovers: it begins a new incarnation, and stores that before it sends anything.
    fn on_recovery(fresh: Self, restarts: Restarts, ctx: &mut Context<Self>) -> Self {
        ctx.store(Restarted);
        Rpc { incarnation: restarts.0 + 1, ..fresh }
    }
    // ANCHOR_END: recovery
}
