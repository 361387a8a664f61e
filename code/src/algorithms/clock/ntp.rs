//! # NTP: estimating the skew
//!
//! **Implements** [`TimeEstimates`]. **Uses** [`FairLossLink`].
//!
//! **Model**: fair-loss links, asynchronous, crash-recovery. Clocks drift by at most
//! [`DRIFT_PPM`]. A round can succeed only if answers take less than half a minute.
//!
//! **Guarantees**: each estimate is wrong by at most half the delay
//! (`clock_sync::half_the_delay`).
//!
//! **How it works**: the client sends its time t1. The server notes when the request comes, t2, and
//! when the answer leaves, t3. The client notes when the answer comes, t4. The network took
//! (t4 - t1) - (t3 - t2). The client supposes that half of it was the way back.
//!
//! **Source**: notes, section 3.2 (A05); Mills et al., RFC 5905.
//!
//! **Departures**: a layer cannot set the clock of its node, so the skew is always that of the
//! node's own clock; [`Discipline`](crate::clock::Discipline) above keeps a clock that is corrected.
//! The client also says how wrong it may be, which the notes leave to exercise 7.

/*
ANCHOR: pseudocode
initially
    no state                      -- the response echoes t1

periodically, at the client
    t1 ← time_of_day()
    send Request(t1) to server

on receiving Request(t1) from client
    t2 ← time_of_day()
    t3 ← time_of_day()            -- read when the response is ready to go
    send Answer(t1, t2, t3) to client

on receiving Answer(t1, t2, t3) from server
    t4 ← time_of_day()
    delay ← (t4 − t1) − (t3 − t2)
    skew ← t3 + delay / 2 − t4
ANCHOR_END: pseudocode

ANCHOR: pseudocode_rounds
initially
    asked ← {}                    -- requests that await a response
    samples ← {}

on start, on recovery and on timeout of Poll, at a client
    if late answers would have let the last round succeed
        forget the rounds that have failed
    asked ← {}
    begin_round()

function begin_round()
    samples ← {}
    call ask() a fixed number of times, 100 ms apart
    start timer End               -- expires 500 ms after the last call

function ask()
    t1 ← time_of_day()
    for each server in servers
        add (server, t1) to asked
        send Request(t1) to server

on receiving Answer(t1, t2, t3) from server
    if (server, t1) is in asked   -- ignore duplicate and stale responses
        remove it from asked
        compute delay and skew as before
        add (server, skew, delay) to samples

on timeout of End
    keep only each server's sample with the smallest delay
    give each sample the interval skew ± (delay / 2 + a margin for drift)
    agreeing ← the largest set of samples whose intervals share a point
    if agreeing includes more than half of the servers
        report time_of_day() + the average of their skews
        start timer Poll          -- expires after 64 s
    else if fewer than 60 rounds in a row have failed
        begin_round()
    else
        start timer Poll
ANCHOR_END: pseudocode_rounds
*/

use crate::clock::difference;
use crate::clock::filter::{Sample, combine};
use crate::clock::sync::{Estimate, Estimated, TimeEstimates};
use crate::layer::*;
use crate::service::{Deliver, FairLossLink};
use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, BTreeSet};

// ANCHOR: exchange
/// The four timestamps of a request and its answer.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Exchange {
    /// When the client sent the request, by the client's clock.
    pub t1: Time,
    /// When the server received it, by the server's clock.
    pub t2: Time,
    /// When the server sent the answer, by the server's clock.
    pub t3: Time,
    /// When the client received it, by the client's clock.
    pub t4: Time,
}

impl Exchange {
    // ANCHOR: beside on receiving Answer
    /// δ: how long both messages took together.
    pub fn delay(&self) -> i64 {
        difference(self.t4, self.t1) - difference(self.t3, self.t2)
    }
    /// The server's time when the answer arrives, if both messages took equally long.
    pub fn server_time(&self) -> Time {
        self.t3.saturating_add_signed(self.delay() / 2)
    }
    /// θ: how far the client is behind the server.
    pub fn skew(&self) -> i64 {
        difference(self.server_time(), self.t4)
    }
}
// ANCHOR_END: exchange

/// The messages between client and server.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum Packet {
    /// What is the time?
    Request {
        /// When it was sent.
        t1: Time,
    },
    /// This is the time.
    Answer {
        /// When the request was sent, by the client's clock.
        t1: Time,
        /// When it came, by the server's clock.
        t2: Time,
        /// When the answer was sent, by the server's clock.
        t3: Time,
    },
}

/// The timers of a client.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum Timer {
    /// The client asks its servers once more.
    Ask,
    /// The round ends.
    End,
    /// The client begins another round.
    Poll,
    /// The server has found the time to answer the request that this client sent at
    /// `t1`.
    Answer(NodeId, Time),
}

/// Between two requests to the same server.
const GAP: Time = 100 * MILLIS;
/// From the last requests of a round to its end.
const PATIENCE: Time = 500 * MILLIS;
/// From the end of a round to the next.
const POLL: Time = 64 * SECONDS;
/// After this many failed rounds in a row, the client waits as long as after a successful one.
const ATTEMPTS: u32 = 60;
/// A quartz clock drifts by at most 50 parts per million; this is a little more.
pub const DRIFT_PPM: u64 = 51;

/// NTP, at a client or at a server: a node that has no servers is one.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Ntp {
    servers: Vec<NodeId>,
    /// How many requests each server gets in a round.
    requests: u32,
    /// How long this node takes to answer a request.
    work: Time,
    /// The unanswered requests since the last poll began: the server, and t1.
    asked: BTreeSet<(NodeId, Time)>,
    /// How many more requests each server gets in this round.
    left: u32,
    /// How many rounds in a row have failed and were repeated at once.
    repeated: u32,
    /// The answers of this round.
    samples: Vec<Sample>,
    /// The requests that this node still has to answer: the client and t1, with
    /// t2.
    to_answer: BTreeMap<(NodeId, Time), Time>,
}

impl Ntp {
    /// A node that asks these servers, each `requests` times a round; a server
    /// itself, if there are none.
    pub fn new(servers: Vec<NodeId>, requests: u32) -> Self {
        Ntp {
            servers,
            requests: requests.max(1),
            work: 0,
            asked: BTreeSet::new(),
            left: 0,
            repeated: 0,
            samples: Vec::new(),
            to_answer: BTreeMap::new(),
        }
    }
    /// Sets how long a server takes from a request to its answer.
    pub fn with_work(self, work: Time) -> Self {
        Ntp { work, ..self }
    }

    // ANCHOR: ask
    // ANCHOR: beside function begin_round
    /// Begins a new round. Late answers from a failed one still count, because all may be that slow.
    fn begin_round(&mut self, ctx: &mut Context<Self>) {
        (self.left, self.samples) = (self.requests, Vec::new());
        self.ask(ctx);
    }

    // ANCHOR: one_request
    // ANCHOR: beside periodically
    // ANCHOR: beside function ask
    /// Asks every server for the time.
    fn ask(&mut self, ctx: &mut Context<Self>) {
        let t1 = time_of_day(ctx);
        for &server in &self.servers {
            self.asked.insert((server, t1));
            ctx.send(server, Packet::Request { t1 });
        }
        self.left -= 1;
        match self.left {
            0 => ctx.set_timer(Timer::End, PATIENCE..PATIENCE + 1),
            _ => ctx.set_timer(Timer::Ask, GAP..GAP + 1),
        }
    }
    // ANCHOR_END: one_request
    // ANCHOR_END: ask

    // ANCHOR: estimate
    // ANCHOR: beside on receiving Answer
    /// Notes the answer of a server, with the error that it may have.
    fn on_answer(&mut self, server: NodeId, t1: Time, t2: Time, t3: Time, ctx: &mut Context<Self>) {
        if !self.asked.remove(&(server, t1)) {
            return; // a second copy, or an answer from an earlier poll
        }
        let t4 = time_of_day(ctx);
        let exchange = Exchange { t1, t2, t3, t4 };
        let (time, skew) = (exchange.server_time(), exchange.skew());
        let delay = exchange.delay().max(0).cast_unsigned();
        ctx.indicate(Estimated::Answer(Estimate { server, time, delay, skew }));
        let taken = ctx.clock().monotonic;
        let error = delay / 2 + 1 + drift(t4.saturating_sub(t1));
        self.samples.push(Sample { server, offset: difference(time, taken), error, taken });
    }

    // ANCHOR: beside on timeout of End
    /// Ends the round. If too few servers have answered, asks all of them again: at once, unless
    /// that has failed too often.
    fn end_round(&mut self, ctx: &mut Context<Self>) {
        match combine(&self.samples, self.servers.len()) {
            None if self.repeated + 1 < ATTEMPTS => {
                self.repeated += 1;
                self.begin_round(ctx);
            }
            None => ctx.set_timer(Timer::Poll, POLL..POLL + 1),
            Some(combined) => {
                self.repeated = 0;
                ctx.indicate(Estimated::Round(combined));
                ctx.set_timer(Timer::Poll, POLL..POLL + 1);
            }
        }
    }
    // ANCHOR_END: estimate
}

/// The time of day by the node's own clock.
fn time_of_day(ctx: &Context<Ntp>) -> Time {
    let Reading { earliest, latest, .. } = ctx.clock();
    earliest + (latest - earliest) / 2
}

/// By how much a clock may go wrong within this span.
pub fn drift(span: Time) -> Time {
    (u128::from(span) * u128::from(DRIFT_PPM)).div_ceil(1_000_000) as Time
}

impl Layer for Ntp {
    type Implements = TimeEstimates;
    type Uses = FairLossLink<Packet>;
    type Timer = Timer;
    type Stable = ();
    const MODEL: Model =
        Model { links: Links::FairLoss, nodes: Nodes::CrashRecovery, timing: Timing::Asynchronous };

    /// A client asks at once.
    fn on_start(&mut self, ctx: &mut Context<Self>) {
        if !self.servers.is_empty() {
            self.begin_round(ctx);
        }
    }

    /// It tells without being asked.
    fn on_request(&mut self, request: Never, _: &mut Context<Self>) {
        match request {}
    }

    // ANCHOR: server
    /// Notes when a request arrives, or evaluates an answer.
    fn on_receive(&mut self, Deliver { from, msg }: Deliver<Packet>, ctx: &mut Context<Self>) {
        match msg {
            // ANCHOR: on_request
            // ANCHOR: beside on receiving Request
            Packet::Request { t1 } => {
                let t2 = time_of_day(ctx);
                self.to_answer.insert((from, t1), t2);
                ctx.set_timer(Timer::Answer(from, t1), self.work..self.work + 1);
            }
            // ANCHOR_END: on_request
            Packet::Answer { t1, t2, t3 } => self.on_answer(from, t1, t2, t3, ctx),
        }
    }

    /// Asks the servers, ends a round, or answers a client.
    fn on_timeout(&mut self, timer: Timer, ctx: &mut Context<Self>) {
        match timer {
            Timer::Ask => self.ask(ctx),
            Timer::End => self.end_round(ctx),
            // ANCHOR: beside on start
            Timer::Poll => {
                // Late answers show that the servers are back, but need more than one round.
                if combine(&self.samples, self.servers.len()).is_some() {
                    self.repeated = 0;
                }
                self.asked.clear();
                self.begin_round(ctx);
            }
            Timer::Answer(client, t1) => {
                // ANCHOR: respond
                if let Some(t2) = self.to_answer.remove(&(client, t1)) {
                    let t3 = time_of_day(ctx);
                    ctx.send(client, Packet::Answer { t1, t2, t3 });
                }
                // ANCHOR_END: respond
            }
        }
    }
    // ANCHOR_END: server

    /// Begins anew.
    fn on_recovery(mut fresh: Self, (): (), ctx: &mut Context<Self>) -> Self {
        fresh.on_start(ctx);
        fresh
    }
}
