//! Leases with fencing tokens: two workers take turns to write to a store, which rejects the writes of a former holder.

/*
ANCHOR: pseudocode
initially
    data ← none; attempt ← 0; expiry ← 0    -- at each worker
    token ← 0; free_at ← 0                  -- at the lock server
    highest ← 0; content ← none             -- at the store

on request to save d
    data ← d; acquire()

function acquire()              -- also on timeout of Retry
    attempt ← attempt + 1
    expiry ← now() + LEASE      -- counted from before the request
    send Acquire(attempt) to the lock server; start timer Retry

on receiving Acquire(a) from worker
    if now() ≥ free_at
        token ← token + 1; free_at ← now() + LEASE + MARGIN
        send Grant(a, token) to worker

on receiving Grant(a, t)
    if a = attempt and now() < expiry and data ≠ none
        send Write(a, data, t) to the store

on receiving Write(a, d, t) from worker
    if t ≥ highest              -- the fence
        highest ← t; content ← d
        send Done(a) to worker

on receiving Done(a)
    if a = attempt
        data ← none; cancel timer Retry
ANCHOR_END: pseudocode
*/

use notebook::prelude::*;

const LOCK: NodeId = NodeId(2);
const STORE: NodeId = NodeId(3);
const LEASE: Time = 45 * MILLIS;
/// Enough for clocks that run up to 10 % too fast or too slow.
const MARGIN: Time = 10 * MILLIS;

type Data = &'static str;

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct Save(Data);

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
enum Report {
    /// The lock server has granted a lease to this worker.
    LeaseFor(NodeId),
    /// A worker has checked its lease, and is about to write.
    LeaseValid,
    /// The store has accepted a write from this worker.
    StoredFor(NodeId),
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
enum Message {
    Acquire(u32),
    Grant(u32, u32),
    Write(u32, Data, u32),
    Done(u32),
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct Retry;

/// A worker, the lock server or the store. Each uses only its own fields.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
struct Node {
    data: Option<Data>,
    attempt: u32,
    expiry: Time,
    token: u32,
    free_at: Time,
    highest: u32,
    content: Option<Data>,
}

// ANCHOR: layer
// ANCHOR: beside function acquire
impl Node {
    fn acquire(&mut self, ctx: &mut Context<Self>) {
        self.attempt += 1;
        self.expiry = ctx.clock().monotonic + LEASE;
        ctx.send(LOCK, Message::Acquire(self.attempt));
        ctx.set_timer(Retry, 3 * LEASE..6 * LEASE);
    }
}

impl Layer for Node {
    type Implements = Interface<Save, Report>;
    type Uses = FairLossLink<Message>;
    type Timer = Retry;
    type Stable = ();
    /// Safety needs no bound on delays, but progress needs round trips shorter than `LEASE`.
    const MODEL: Model =
        Model { links: Links::FairLoss, nodes: Nodes::CrashStop, timing: Timing::Asynchronous };

    // ANCHOR: beside on request to save
    fn on_request(&mut self, Save(data): Save, ctx: &mut Context<Self>) {
        self.data = Some(data);
        self.acquire(ctx);
    }

    fn on_timeout(&mut self, Retry: Retry, ctx: &mut Context<Self>) {
        self.acquire(ctx);
    }

    fn on_receive(&mut self, Deliver { from, msg }: Deliver<Message>, ctx: &mut Context<Self>) {
        let now = ctx.clock().monotonic;
        match msg {
            // ANCHOR: beside on receiving Acquire
            Message::Acquire(attempt) if now >= self.free_at => {
                self.token += 1;
                self.free_at = now + LEASE + MARGIN;
                ctx.indicate(Report::LeaseFor(from));
                ctx.send(from, Message::Grant(attempt, self.token));
            }
            // ANCHOR: beside on receiving Grant
            Message::Grant(attempt, token) if attempt == self.attempt && now < self.expiry => {
                let Some(data) = self.data else { return };
                ctx.indicate(Report::LeaseValid);
                ctx.send(STORE, Message::Write(attempt, data, token));
            }
            // ANCHOR: beside on receiving Write
            Message::Write(attempt, data, token) if token >= self.highest => {
                self.highest = token;
                self.content = Some(data);
                ctx.indicate(Report::StoredFor(from));
                ctx.send(from, Message::Done(attempt));
            }
            // ANCHOR: beside on receiving Done
            Message::Done(attempt) if attempt == self.attempt => {
                self.data = None;
                ctx.cancel_timer(Retry);
            }
            _ => {}
        }
    }

    fn on_recovery(fresh: Self, (): (), _: &mut Context<Self>) -> Self {
        fresh
    }
}
// ANCHOR_END: layer

fn one_holder_at_a_time(events: &Events<Save, Report>) -> Result<(), String> {
    let mut holder = None;
    for (node, report) in events.indications() {
        match *report {
            Report::LeaseFor(worker) => holder = Some(worker),
            Report::LeaseValid if holder != Some(node) => {
                return Err(format!("{node} relies on its lease, but another worker holds one"));
            }
            _ => {}
        }
    }
    Ok(())
}

fn writes_follow_the_leases(events: &Events<Save, Report>) -> Result<(), String> {
    // The holders in order, from the earliest lease that can explain the last accepted write.
    let mut holders = Vec::new();
    for (_, report) in events.indications() {
        match *report {
            Report::LeaseFor(worker) => holders.push(worker),
            Report::StoredFor(worker) => {
                let Some(lease) = holders.iter().position(|&holder| holder == worker) else {
                    return Err(format!("{worker} overwrites the data of a later lease holder"));
                };
                holders.drain(..lease);
            }
            Report::LeaseValid => {}
        }
    }
    Ok(())
}

fn every_worker_saves(events: &Events<Save, Report>) -> Result<(), String> {
    // The workers whose data has not been stored since their latest request.
    let mut waiting = BTreeSet::new();
    for (_, node, event) in events.all() {
        match *event {
            Event::Request(_) => waiting.insert(node),
            Event::Indication(Report::StoredFor(worker)) => waiting.remove(&worker),
            _ => false,
        };
    }
    let correct = events.correct_nodes();
    let is_owed = |worker: &NodeId| [*worker, LOCK, STORE].iter().all(|it| correct.contains(it));
    match waiting.into_iter().find(is_owed) {
        Some(worker) => Err(format!("the latest data of {worker} is never stored")),
        None => Ok(()),
    }
}

/// A saves the same value twice, so the value cannot tell A which write a `Done` confirms.
fn workload(_nodes: u32) -> Workload<Save> {
    let (a, b) = (NodeId(0), NodeId(1));
    vec![(MILLIS, a, Save("x")), (70 * MILLIS, b, Save("y")), (110 * MILLIS, a, Save("x"))]
}

const FAULTS: &str = "loss=10% duplicate=10% late-duplicate=20% reorder=40% pauses=1 crashes=1 clock-drift=100000ppm clock-steps=2 clock-step=100ms";

fn algorithm() -> Algorithm<Save, Report> {
    Algorithm::new("Leases with fencing tokens", |n| Node::default().over(network(n)), workload)
        .names(&["A", "B", "lock", "store"])
        .further_faults(FAULTS)
        .any_of(|_| vec![(NodeId(0), Save("x")), (NodeId(1), Save("y"))])
        .quick_runs(400)
        .safety("a worker relies on its lease only until the next is granted", one_holder_at_a_time)
        .safety("the store accepts writes in the order of the leases", writes_follow_the_leases)
        .liveness(
            "a worker saves its data, if round trips are shorter than a lease",
            every_worker_saves,
        )
}

fn main() -> ExitCode {
    algorithm().main()
}

#[test]
fn keeps_its_guarantees() {
    algorithm().assert_correct();
}

#[test]
fn a_worker_saves_only_once_a_round_trip_is_shorter_than_the_lease() {
    algorithm().faults("delay=25ms..30ms").assert_breaks("every_worker_saves");
    algorithm().faults("timing=partial:20ms@2s delay=400ms..500ms").assert_correct();
}

#[test]
fn a_confirmation_by_value_cancels_a_later_retry() {
    // If `Done` named the value, each one would match, because a worker here always saves the same value.

    /// Makes every `Done` match the latest attempt.
    #[derive(Clone, Debug, PartialEq, Eq, Hash)]
    struct ByValue(u32);

    impl Layer for ByValue {
        type Implements = FairLossLink<Message>;
        type Uses = FairLossLink<Message>;
        type Timer = NoTimer;
        type Stable = ();
        const MODEL: Model = Node::MODEL;

        fn on_request(&mut self, SendTo { to, msg }: SendTo<Message>, ctx: &mut Context<Self>) {
            if let Message::Acquire(attempt) = msg {
                self.0 = attempt;
            }
            ctx.send(to, msg);
        }

        fn on_receive(&mut self, Deliver { from, msg }: Deliver<Message>, ctx: &mut Context<Self>) {
            ctx.deliver(from, if let Message::Done(_) = msg { Message::Done(self.0) } else { msg });
        }

        fn on_recovery(fresh: Self, (): (), _: &mut Context<Self>) -> Self {
            fresh
        }
    }

    Algorithm::new("By value", |n| Node::default().over(ByValue(0).over(network(n))), workload)
        .nodes(4)
        .faults("late-duplicate=50%")
        .liveness("a worker saves its data", every_worker_saves)
        .assert_breaks("every_worker_saves");
}
