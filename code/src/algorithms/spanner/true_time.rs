//! # TrueTime
//!
//! **Implements** [`Intervals`]. **Uses** [`FairLossLink`] to a time server.
//!
//! **Model**: any links, asynchronous, crash-recovery; and a quartz that drifts no more than
//! assumed.
//!
//! **Guarantees**: true time lies in the interval (`transactions::interval_holds_true_time`).
//!
//! **How it works**: a node asks a server for the time every 30 seconds. The answer was right
//! when it was sent, up to the server's own uncertainty, and it was sent between the question
//! and its arrival. From then on, the interval grows by the assumed drift of the quartz,
//! until the next answer arrives.
//!
//! **Source**: notes, section 8.2 (TrueTime); Corbett et al., *Spanner* (2012).
//!
//! **Departures**: each node asks one server, and believes it. At Google, it asks several,
//! and ignores those that cannot be right.

/*
ANCHOR: pseudocode
-- monotonic is the node's monotonic clock, and drift is just over 200 ppm.
-- We assume that monotonic keeps counting across crashes.
initially
    set ← none            -- the last interval, and when it arrived

on start, on recovery and on timeout of Ask
    send Ask(monotonic) to server
    start timer Ask for 30 s

on receiving Ask(asked) from client       -- at a time server
    send Answer(asked, the interval of my reference clock) to client

on receiving Answer(asked, (earliest, latest)) from server
    way ← (monotonic − asked) × (1 + drift)       -- the round trip
    set ← (earliest, latest + way, monotonic)

function now()
    if set = none
        return (0, ∞)
    (earliest, latest, arrived) ← set
    elapsed ← monotonic − arrived
    return (earliest + elapsed × (1 − drift),
            latest + elapsed × (1 + drift))
ANCHOR_END: pseudocode
*/

use crate::clock::ReadClock;
use crate::layer::*;
use crate::service::*;
use serde::{Deserialize, Serialize};

/// A clock that answers with an interval in which true time lies.
#[derive(Clone, Copy, Debug)]
pub struct Intervals;
impl Service for Intervals {
    type Request = ReadClock;
    type Indication = Reading;
}
impl AtLeast<Intervals> for Intervals {
    fn request(request: Self::Request) -> Self::Request {
        request
    }
    fn indication(indication: Self::Indication) -> Self::Indication {
        indication
    }
}

// ANCHOR: true_time
/// A clock that tells an interval in which true time lies.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct TrueTime {
    /// The time server that it asks. `None` if it is a time server itself.
    server: Option<NodeId>,
    /// The last answer, and the monotonic time at which it arrived.
    set: Option<(Reading, Time)>,
}

/// The assumed drift of a quartz, in parts per million. Most drift far less.
pub const DRIFT_PPM: u64 = 200;
/// How often a node asks.
pub const EVERY: Time = 30 * SECONDS;

/// Returns the greatest error in a span that the quartz has measured. The drift is a share of the
/// true span, which is longer if the quartz is slow.
fn error(span: Time) -> Time {
    (span * DRIFT_PPM).div_ceil(1_000_000 - DRIFT_PPM)
}

impl TrueTime {
    /// Makes a clock that asks this server, or a server if there is none.
    pub const fn new(server: Option<NodeId>) -> Self {
        TrueTime { server, set: None }
    }

    // ANCHOR: beside function now
    /// Returns the interval at a monotonic time. It grows until the next answer.
    pub fn now(&self, monotonic: Time) -> Reading {
        let Some((Reading { earliest, latest, .. }, set)) = self.set else {
            return Reading { monotonic, earliest: 0, latest: Time::MAX };
        };
        let elapsed = monotonic - set;
        let drift = error(elapsed);
        Reading {
            monotonic,
            earliest: (earliest + elapsed).saturating_sub(drift),
            latest: latest + elapsed + drift,
        }
    }

    // ANCHOR: beside on receiving Answer
    /// Takes over an answer. It was sent at an unknown time since the question, `asked`.
    fn on_answer(&mut self, told: Reading, asked: Time, monotonic: Time) {
        let way = (monotonic - asked) + error(monotonic - asked);
        let set = Reading { monotonic, latest: told.latest + way, ..told };
        self.set = Some((set, monotonic));
    }
    // ANCHOR_END: true_time

    // ANCHOR: ask
    // ANCHOR: beside on start
    fn ask(&self, ctx: &mut Context<Self>) {
        if let Some(server) = self.server {
            ctx.send(server, Packet::Ask(ctx.clock().monotonic));
            ctx.set_timer(Ask, EVERY..EVERY + 1);
        }
    }
    // ANCHOR_END: ask
}

/// The messages between a node and its time server.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum Packet {
    /// Asks for the time. Contains the monotonic time of the asking node.
    Ask(Time),
    /// The time of the server, and the monotonic time of the question.
    Answer(Time, Reading),
}

/// Time to ask again.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct Ask;

impl Layer for TrueTime {
    type Implements = Intervals;
    type Uses = FairLossLink<Packet>;
    type Timer = Ask;
    type Stable = ();
    const MODEL: Model = Model::any_links(Nodes::CrashRecovery, Timing::Asynchronous);

    fn on_start(&mut self, ctx: &mut Context<Self>) {
        self.ask(ctx);
    }

    fn on_request(&mut self, ReadClock: ReadClock, ctx: &mut Context<Self>) {
        let own = ctx.clock();
        ctx.indicate(if self.server.is_some() { self.now(own.monotonic) } else { own });
    }

    // ANCHOR: receive
    // ANCHOR: beside on receiving Ask
    fn on_receive(&mut self, Deliver { from, msg }: Deliver<Packet>, ctx: &mut Context<Self>) {
        match msg {
            Packet::Ask(asked) => ctx.send(from, Packet::Answer(asked, ctx.clock())),
            Packet::Answer(asked, told) => self.on_answer(told, asked, ctx.clock().monotonic),
        }
    }
    // ANCHOR_END: receive

    fn on_timeout(&mut self, Ask: Ask, ctx: &mut Context<Self>) {
        self.ask(ctx);
    }

    /// A node that recovers asks again, because its last answer is too old.
    fn on_recovery(fresh: Self, (): (), ctx: &mut Context<Self>) -> Self {
        fresh.ask(ctx);
        fresh
    }
}
