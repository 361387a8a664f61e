//! # Deduplication of calls
//!
//! **Implements** [`AtMostOnce`]. **Uses** [`RequestResponse`].
//!
//! **Model**: that of the layer below, with nodes that crash and recover, and any timing.
//!
//! **Guarantees**, with the [stubs](crate::rpc::Stub) on top: at most once
//! (`rpc::at_most_once`), even if nodes crash; no creation (`rpc::no_creation`); one answer
//! (`rpc::one_answer`). If the client never gives up, each call ends
//! (`rpc::termination_if_server_up`) with its result (`rpc::result`), unless the server crashed
//! or the table was too small.
//!
//! **How it works**: the server stores the number of each client's last call, and its
//! result. A higher number belongs to a new call, and the server stores it *before* the work
//! begins. The same number belongs to a repeated request. The server then repeats the stored
//! result. If the work is still going on, it does not answer yet. If a crash has interrupted
//! the work, it answers that the result is unknown. A lower number belongs to an old call. No
//! client waits for its result, because a client makes one call at a time. The table has room
//! for the results of some clients, and the server deletes the oldest result when it is full.
//! It never deletes a number.
//!
//! **Source**: notes, section 2.3, exercise 3; Birrell and Nelson 1984.
//!
//! **Departures**: the exercise asks for a description.

/*
ANCHOR: pseudocode
initially, on stable storage
    last ← {}                 -- the id of each client's latest call
    results ← {}              -- the result of that call, if known

initially
    running ← {}              -- calls in progress; lost in a crash

on receiving Request(id, args) from client
    if client is not in last, or id > last[client]        -- a new call
        store last[client] ← id, and delete results[client]
        add (client, id) to running
        start executing the call with args
    else if id = last[client] and (client, id) is not in running
        result ← results[client], or Unknown if there is none
        send Response(id, result) to client

on finishing the call (client, id) with result
    remove (client, id) from running
    if id = last[client]
        store results[client] ← result
    if results has more than room entries
        delete the oldest                 -- but never an entry of last
    send Response(id, result) to client
ANCHOR_END: pseudocode
*/

use crate::layer::*;
use crate::service::*;
use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, BTreeSet, VecDeque};
use std::marker::PhantomData;

// ANCHOR: state
/// Deduplication: remembers the last call of each client.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Dedup<C, T> {
    /// For how many clients there is room for a result.
    room: usize,
    /// A copy of the stable storage.
    table: Table<T>,
    /// The calls on which the server is working. A crash ends them.
    running: BTreeSet<Caller>,
    calls: PhantomData<C>,
}

/// The state on stable storage.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Table<T> {
    /// The last call of each client.
    last: BTreeMap<NodeId, Caller>,
    /// The results of these calls, the oldest first, as far as there is room.
    results: VecDeque<(NodeId, Result<T, Failure>)>,
}

/// A change of the state on stable storage.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum DedupWrite<T> {
    /// The work for this call begins.
    Started(Caller),
    /// The work for this call is done, with this result.
    Done(Caller, Result<T, Failure>),
    /// The result of this client's last call is deleted to make room.
    Forgotten(NodeId),
}
// ANCHOR_END: state

impl<C: Value, T: Value> Dedup<C, T> {
    /// A table with room for the results of `room` clients, at least one.
    pub fn new(room: u32) -> Self {
        let room = room.max(1) as usize;
        Dedup { room, table: Table::default(), running: BTreeSet::new(), calls: PhantomData }
    }
    /// How many results are stored.
    pub fn results(&self) -> usize {
        self.table.results.len()
    }

    /// Makes the same change in memory and on stable storage.
    fn store(&mut self, step: DedupWrite<T>, ctx: &mut Context<Self>) {
        self.table.apply(step.clone());
        ctx.store(step);
    }

    // ANCHOR: called
    // ANCHOR: beside on receiving Request
    /// A request arrives, perhaps not for the first time.
    fn on_called(&mut self, caller: Caller, args: C, ctx: &mut Context<Self>) {
        let last = self.table.last.get(&caller.client).copied();
        if last.is_none_or(|last| caller > last) {
            self.store(DedupWrite::Started(caller), ctx);
            self.running.insert(caller);
            ctx.indicate(Exchanged::Called { caller, args });
        } else if last == Some(caller) && !self.running.contains(&caller) {
            let result = self.table.result(caller).unwrap_or(Err(Failure::Unknown));
            ctx.request(Exchange::Reply { caller, result });
        }
    }
    // ANCHOR_END: called

    // ANCHOR: done
    // ANCHOR: beside on finishing the call
    /// The work is done: the server stores the result, and then answers.
    fn on_done(&mut self, caller: Caller, result: Result<T, Failure>, ctx: &mut Context<Self>) {
        self.running.remove(&caller);
        self.store(DedupWrite::Done(caller, result.clone()), ctx);
        if self.table.results.len() > self.room
            && let Some(&(oldest, _)) = self.table.results.front()
        {
            self.store(DedupWrite::Forgotten(oldest), ctx);
        }
        ctx.request(Exchange::Reply { caller, result });
    }
    // ANCHOR_END: done
}

impl<C: Value, T: Value> Layer for Dedup<C, T> {
    type Implements = AtMostOnce<C, T>;
    type Uses = RequestResponse<C, T>;
    type Timer = NoTimer;
    type Stable = Table<T>;
    const MODEL: Model = Model::any_links(Nodes::CrashRecovery, Timing::Asynchronous);

    /// The client makes a call, or the server has finished one.
    fn on_request(&mut self, request: Exchange<C, T>, ctx: &mut Context<Self>) {
        match request {
            Exchange::Call(call) => ctx.request(Exchange::Call(call)),
            Exchange::Reply { caller, result } => self.on_done(caller, result, ctx),
        }
    }

    /// A call reaches the server, or a call of the client has ended.
    fn on_receive(&mut self, event: Exchanged<C, T>, ctx: &mut Context<Self>) {
        match event {
            Exchanged::Called { caller, args } => self.on_called(caller, args, ctx),
            Exchanged::Return(over) => ctx.indicate(Exchanged::Return(over)),
        }
    }

    /// The node recovers with its table. Its unfinished work is lost.
    fn on_recovery(fresh: Self, table: Table<T>, _: &mut Context<Self>) -> Self {
        Dedup { table, ..fresh }
    }
}

impl<T: Value> Table<T> {
    /// The result of this call, if it is still stored.
    fn result(&self, caller: Caller) -> Option<Result<T, Failure>> {
        let of_client = |(client, _): &&(NodeId, _)| *client == caller.client;
        self.results.iter().find(of_client).map(|(_, result)| result.clone())
    }
}

impl<T> Default for Table<T> {
    fn default() -> Self {
        Table { last: BTreeMap::new(), results: VecDeque::new() }
    }
}

impl<T: Value> Stable for Table<T> {
    type Change = DedupWrite<T>;
    fn apply(&mut self, step: DedupWrite<T>) {
        match step {
            DedupWrite::Started(caller) => {
                self.last.insert(caller.client, caller);
                self.results.retain(|(client, _)| *client != caller.client);
            }
            // If the client has begun another call, it does not need this result any more.
            DedupWrite::Done(caller, result) if self.last.get(&caller.client) == Some(&caller) => {
                self.results.push_back((caller.client, result));
            }
            DedupWrite::Done(..) => {}
            DedupWrite::Forgotten(client) => self.results.retain(|(other, _)| *other != client),
        }
    }
}
