//! # Many requests on one connection
//!
//! **Implements** [`RemoteCall`]. **Uses** [`FifoLink`].
//!
//! **Model**: that of the layer below; crash-stop.
//!
//! **Guarantees**: no creation (`rpc::no_creation`), at most once (`rpc::at_most_once`), one
//! answer (`rpc::one_answer`), and an end (`rpc::termination_if_nobody_crashes`) of each call if
//! neither node crashes, which is its result (`rpc::result`).
//!
//! **How it works**: the client sends requests without waiting for responses. There are
//! two ways to match a response with its request. By order: the server responds in the
//! order of the requests, so a slow request delays the responses to all later ones. By
//! number: each request has a number, and the response repeats it, so the server can send
//! each response as soon as it is ready.
//!
//! **Source**: notes, section 1.2, exercise 1. By order: HTTP/1.1 pipelining; by
//! number: HTTP/2.
//!
//! **Departures**: the exercise asks for a description.

/*
ANCHOR: pseudocode
initially
    last_request ← 0
    open ← {}                 -- client: calls that await a response
    jobs ← []                 -- server: this client's unanswered requests

on request to call server with args
    last_request ← last_request + 1
    open[last_request] ← this call
    send Request(last_request, args) to server    -- ByOrder: no number

on receiving Request(number, args) from client
    append (number, args) to jobs, and start executing it

on receiving Response(number, result) from server
    if matching = ByOrder
        number ← the lowest number in open
    deliver result to the call open[number], and remove it from open

on finishing a job
    if matching = ByNumber
        respond(job)
    else
        respond_in_order()

function respond_in_order()
    while the oldest job in jobs has a result
        respond(that job)

function respond(job)
    remove job from jobs
    send Response(job.number, job.result) to client
ANCHOR_END: pseudocode
*/

use crate::layer::*;
use crate::rpc::Procedure;
use crate::rpc::stub::Work;
use crate::service::*;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

// ANCHOR: state
/// How a client matches a response with its request.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum Matching {
    /// Responses arrive in the order of the requests.
    ByOrder,
    /// Each response repeats the number of its request.
    ByNumber,
}

/// A message on the connection.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum Message<C, T> {
    /// The arguments of a call. Messages that are matched by order have no number.
    Request(Option<u64>, C),
    /// The result of a call.
    Response(Option<u64>, T),
}

/// Many requests on one connection.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Connection<P: Procedure> {
    matching: Matching,
    procedure: P,
    /// The requests of the client that have no response yet, the oldest first.
    open: BTreeMap<(NodeId, u64), OpId>,
    last_request: u64,
    /// The jobs of the server that have no response yet, the oldest first.
    jobs: BTreeMap<u64, Job<P>>,
    last_job: u64,
}

/// A call at the server, with its result when the work is done.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct Job<P: Procedure> {
    client: NodeId,
    number: Option<u64>,
    args: P::Args,
    result: Option<P::Result>,
}
// ANCHOR_END: state

impl<P: Procedure> Connection<P> {
    /// For a server with this procedure.
    pub fn new(procedure: P, matching: Matching) -> Self {
        let (open, jobs) = (BTreeMap::new(), BTreeMap::new());
        Connection { matching, procedure, open, last_request: 0, jobs, last_job: 0 }
    }

    // ANCHOR: respond
    // ANCHOR: beside function respond_in_order
    /// Responds to a client's finished jobs, up to its oldest unfinished one.
    fn respond_in_order(&mut self, client: NodeId, ctx: &mut Context<Self>) {
        let mut ready = Vec::new();
        for (&id, job) in self.jobs.iter().filter(|(_, job)| job.client == client) {
            if job.result.is_none() {
                break; // All later responses must wait for this one.
            }
            ready.push(id);
        }
        for id in ready {
            self.respond(id, ctx);
        }
    }

    // ANCHOR: beside function respond(job)
    /// Sends the result of a finished job, and forgets the job.
    fn respond(&mut self, id: u64, ctx: &mut Context<Self>) {
        if let Some(Job { client, number, result: Some(result), .. }) = self.jobs.remove(&id) {
            ctx.send(client, Message::Response(number, result));
        }
    }
    // ANCHOR_END: respond

    // ANCHOR: response
    // ANCHOR: beside on receiving Response
    /// A response arrives at the client.
    fn on_response(
        &mut self,
        from: NodeId,
        number: Option<u64>,
        result: P::Result,
        ctx: &mut Context<Self>,
    ) {
        let mut of_server = self.open.range((from, 0)..=(from, u64::MAX));
        let oldest = of_server.next().map(|(&(_, oldest), _)| oldest);
        if let Some(number) = number.or(oldest)
            && let Some(op) = self.open.remove(&(from, number))
        {
            ctx.indicate(CallEvent::Return { op, result: Ok(result) });
        }
    }
    // ANCHOR_END: response
}

impl<P: Procedure> Layer for Connection<P> {
    type Implements = RemoteCall<P::Args, P::Result>;
    type Uses = FifoLink<Message<P::Args, P::Result>>;
    type Timer = Work;
    type Stable = ();
    const MODEL: Model = Model::any_links(Nodes::CrashStop, Timing::Asynchronous);

    // ANCHOR: handlers
    // ANCHOR: beside on request to call
    /// The application of the client makes a call.
    fn on_request(&mut self, Call { op, to, args }: Call<P::Args>, ctx: &mut Context<Self>) {
        self.last_request += 1;
        self.open.insert((to, self.last_request), op);
        let number = (self.matching == Matching::ByNumber).then_some(self.last_request);
        ctx.send(to, Message::Request(number, args));
    }

    /// A request arrives at the server, which works on all requests at once; or a response
    /// arrives at the client.
    fn on_receive(
        &mut self,
        Deliver { from, msg }: Deliver<Message<P::Args, P::Result>>,
        ctx: &mut Context<Self>,
    ) {
        match msg {
            // ANCHOR: beside on receiving Request
            Message::Request(number, args) => {
                let takes = self.procedure.takes(&args);
                self.last_job += 1;
                self.jobs.insert(self.last_job, Job { client: from, number, args, result: None });
                ctx.set_timer(Work(self.last_job), takes..takes + 1);
            }
            Message::Response(number, result) => self.on_response(from, number, result, ctx),
        }
    }
    // ANCHOR_END: handlers

    // ANCHOR: finish
    // ANCHOR: beside on finishing a job
    /// The server has finished the work for a request.
    fn on_timeout(&mut self, Work(id): Work, ctx: &mut Context<Self>) {
        if let Some(job) = self.jobs.get_mut(&id) {
            let (client, args) = (job.client, job.args.clone());
            let result = self.procedure.execute(&args);
            job.result = Some(result.clone());
            ctx.indicate(CallEvent::Executed { client, args, result });
            match self.matching {
                Matching::ByNumber => self.respond(id, ctx),
                Matching::ByOrder => self.respond_in_order(client, ctx),
            }
        }
    }
    // ANCHOR_END: finish

    /// Crash-stop: a node that comes back is a new one.
    fn on_recovery(fresh: Self, (): (), _: &mut Context<Self>) -> Self {
        fresh
    }
}
