//! Leases without fencing, flawed on purpose: a write can reach the store after its sender's lease has expired.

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
    Grant(u32),
    Write(u32, Data),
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
    free_at: Time,
    content: Option<Data>,
}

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
    /// Progress also needs round trips shorter than `LEASE`.
    const MODEL: Model =
        Model { links: Links::FairLoss, nodes: Nodes::CrashStop, timing: Timing::Asynchronous };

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
            Message::Acquire(attempt) if now >= self.free_at => {
                self.free_at = now + LEASE + MARGIN;
                ctx.indicate(Report::LeaseFor(from));
                ctx.send(from, Message::Grant(attempt));
            }
            Message::Grant(attempt) if attempt == self.attempt && now < self.expiry => {
                let Some(data) = self.data else { return };
                ctx.indicate(Report::LeaseValid);
                ctx.send(STORE, Message::Write(attempt, data));
            }
            Message::Write(attempt, data) => {
                self.content = Some(data);
                ctx.indicate(Report::StoredFor(from));
                ctx.send(from, Message::Done(attempt));
            }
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
    let (correct, stored) = (events.correct_nodes(), events.indications_at(STORE));
    for (worker, _) in events.requests() {
        let is_owed = [worker, LOCK, STORE].iter().all(|node| correct.contains(node));
        if is_owed && !stored.contains(&Report::StoredFor(worker)) {
            return Err(format!("the data of {worker} is never stored"));
        }
    }
    Ok(())
}

fn workload(_nodes: u32) -> Workload<Save> {
    vec![(MILLIS, NodeId(0), Save("old")), (70 * MILLIS, NodeId(1), Save("new"))]
}

fn algorithm() -> Algorithm<Save, Report> {
    Algorithm::new("Leases without fencing", |n| Node::default().over(network(n)), workload)
        .names(&["A", "B", "lock", "store"])
        .further_faults(
            "loss=10% duplicate=10% reorder=40% pauses=1 crashes=1 clock-drift=100000ppm clock-steps=2 clock-step=100ms",
        )
        .any_of(|_| vec![(NodeId(0), Save("old")), (NodeId(1), Save("new"))])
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
fn a_late_write_overwrites_a_newer_one() {
    algorithm().assert_breaks("writes_follow_the_leases");
}
