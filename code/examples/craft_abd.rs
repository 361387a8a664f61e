//! A setting that three sites read and write, by ABD with several writers.

/*
ANCHOR: pseudocode
-- ABD
initially
    tag ← (0, 0); value ← 0
    querying ← {}; updating ← {}

on request (id, call)
    querying[id] ← call
    ask(Query(id))

on receiving Query(id) from site
    send Reply(id, tag, value) to site

on receiving Reply(id, …) from a majority
    (t, v) ← the reply with greatest tag
    if querying[id] = write(new)
        t ← (t.number + 1, id); v ← new
        updating[id] ← written
    else
        updating[id] ← v
    ask(Update(id, t, v))

on receiving Update(id, t, v) from site
    if t > tag
        tag ← t; value ← v
    send Ack(id) to site

on receiving Ack(id) from a majority
    return updating[id]

function ask(msg)
    send msg to all, repeatedly
        until a majority has answered
ANCHOR_END: pseudocode
*/

use distsys::history::linearizability::{Budget, Linearizability, summarise};
use distsys::history::objects::{Register, RegisterCall, RegisterReturn};
use distsys::history::{Moment, Operation, linearizable};
use distsys::service::OpId;
use notebook::prelude::*;

/// The name of an operation, which its client chooses and never uses again.
type Id = u32;
type Call = (Id, RegisterCall<u32>);
type Answer = (Id, RegisterReturn<u32>);
/// The timestamp of a value: a number, and the write's name to break ties.
type Tag = (u32, Id);
type Replies = BTreeMap<NodeId, (Tag, u32)>;

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
enum Message {
    Query(Id),
    Reply(Id, Tag, u32),
    Update(Id, Tag, u32),
    Ack(Id),
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct Resend(Message);

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
struct Site {
    n: u32,
    tag: Tag,
    value: u32,
    /// The operations in their first phase, with the replies so far.
    querying: BTreeMap<Id, (RegisterCall<u32>, Replies)>,
    /// The results of the operations in their second phase, with the sites that have acknowledged.
    updating: BTreeMap<Id, (RegisterReturn<u32>, BTreeSet<NodeId>)>,
}

// ANCHOR: layer
// ANCHOR: beside function ask
impl Site {
    fn ask(&self, msg: Message, ctx: &mut Context<Self>) {
        match msg {
            Message::Query(id) if self.querying.contains_key(&id) => {}
            Message::Update(id, ..) if self.updating.contains_key(&id) => {}
            _ => return,
        }
        for site in NodeId::all(self.n) {
            ctx.send(site, msg.clone());
        }
        ctx.set_timer(Resend(msg), 40 * MILLIS..50 * MILLIS);
    }

    // ANCHOR: beside on receiving Reply
    fn on_reply(&mut self, from: NodeId, id: Id, reply: (Tag, u32), ctx: &mut Context<Self>) {
        let Some((call, mut replies)) = self.querying.remove(&id) else { return };
        replies.insert(from, reply);
        if replies.len() as u32 <= self.n / 2 {
            self.querying.insert(id, (call, replies));
            return;
        }
        let (tag, value) = replies.into_values().fold(reply, Ord::max);
        let (tag, value, result) = match call {
            RegisterCall::Write(new) => ((tag.0 + 1, id), new, RegisterReturn::Written),
            RegisterCall::Read => (tag, value, RegisterReturn::Read(value)),
        };
        self.updating.insert(id, (result, BTreeSet::new()));
        self.ask(Message::Update(id, tag, value), ctx);
    }
}

impl Layer for Site {
    type Implements = Interface<Call, Answer>;
    type Uses = FairLossLink<Message>;
    type Timer = Resend;
    type Stable = ();
    const MODEL: Model =
        Model { links: Links::FairLoss, nodes: Nodes::CrashStop, timing: Timing::Asynchronous };

    // ANCHOR: beside on request (id, call)
    fn on_request(&mut self, (id, call): Call, ctx: &mut Context<Self>) {
        self.querying.insert(id, (call, Replies::new()));
        self.ask(Message::Query(id), ctx);
    }

    fn on_receive(&mut self, Deliver { from, msg }: Deliver<Message>, ctx: &mut Context<Self>) {
        match msg {
            // ANCHOR: beside on receiving Query
            Message::Query(id) => ctx.send(from, Message::Reply(id, self.tag, self.value)),
            Message::Reply(id, tag, value) => self.on_reply(from, id, (tag, value), ctx),
            // ANCHOR: beside on receiving Update
            Message::Update(id, tag, value) => {
                if tag > self.tag {
                    (self.tag, self.value) = (tag, value);
                }
                ctx.send(from, Message::Ack(id));
            }
            // ANCHOR: beside on receiving Ack
            Message::Ack(id) => {
                let Some((result, acks)) = self.updating.get_mut(&id) else { return };
                acks.insert(from);
                if acks.len() as u32 > self.n / 2 {
                    ctx.indicate((id, result.clone()));
                    self.updating.remove(&id);
                }
            }
        }
    }

    fn on_timeout(&mut self, Resend(msg): Resend, ctx: &mut Context<Self>) {
        self.ask(msg, ctx);
    }

    fn on_recovery(fresh: Self, (): (), _: &mut Context<Self>) -> Self {
        fresh
    }
}
// ANCHOR_END: layer

fn is_linearizable(events: &Events<Call, Answer>) -> Result<(), String> {
    let mut history = BTreeMap::new();
    for (position, (at, node, event)) in (0..).zip(events.all()) {
        let now = Moment { position, at };
        match event.clone() {
            Event::Request((id, call)) => {
                let (op, node) = (OpId { client: id, number: 0 }, Some(node));
                let open = Operation { op, node, call, result: None, invoked: now, returned: None };
                history.insert(id, open);
            }
            Event::Indication((id, result)) => {
                let operation = history.get_mut(&id).ok_or("an answer has no call")?;
                (operation.result, operation.returned) = (Some(result), Some(now));
            }
            Event::Crash | Event::Recovery => {}
        }
    }
    let (setting, history) = (Register::holding(0), Vec::from_iter(history.into_values()));
    match linearizable(&setting, &history, Budget::default()) {
        Linearizability::Linearizable(_) => Ok(()),
        verdict => Err(summarise(&setting, &history, &verdict)),
    }
}

fn every_call_returns(events: &Events<Call, Answer>) -> Result<(), String> {
    let mut open = BTreeMap::new();
    for (_, node, event) in events.all() {
        match event {
            Event::Request((id, _)) => open.extend([(*id, node)]),
            Event::Indication((id, _)) => open.retain(|other, _| other != id),
            Event::Crash | Event::Recovery => open.retain(|_, site| *site != node),
        }
    }
    match open.first_key_value() {
        Some((id, site)) => Err(format!("operation {id} at {site} never returns")),
        None => Ok(()),
    }
}

/// The sites take turns, and every fourth operation is a write.
fn workload(nodes: u32) -> Workload<Call> {
    let call = |id| if id % 4 == 1 { RegisterCall::Write(id) } else { RegisterCall::Read };
    (1..=24).map(|id| (Time::from(15 * id) * MILLIS, NodeId(id % nodes), (id, call(id)))).collect()
}

fn algorithm() -> Algorithm<Call, Answer> {
    let site = |n| Site { n, ..Site::default() };
    Algorithm::new("A setting by ABD", move |n| site(n).over(network(n)), workload)
        .faults(
            "delay=heavy:5ms loss=20% duplicate=10% partitions=1 pauses=1 crashes=1 until=400ms",
        )
        .safety("the operations are linearizable", is_linearizable)
        .liveness("every operation returns, unless its site crashes", every_call_returns)
}

fn main() -> ExitCode {
    algorithm().main()
}

#[test]
fn keeps_its_guarantees() {
    algorithm().assert_correct();
}

#[test]
fn keeps_its_guarantees_on_a_slow_network() {
    algorithm().faults("delay=400ms..500ms").assert_correct();
}
