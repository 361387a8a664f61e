//! A setting that three sites read and change, by state machine replication over Raft.

/*
ANCHOR: pseudocode
-- state machine replication
initially
    value ← 0

on request (id, call)
    broadcast (id, call) in total order

on delivering (id, call) from site
    result ← execute(call)
    if site = me
        return result

function execute(call)
    if call = read
        return value
    if call = write(new)
        value ← new
        return written
    if call = cas(old, new)
        matches ← (value = old)
        if matches
            value ← new
        return matches
ANCHOR_END: pseudocode
*/

use distsys::history::linearizability::{Budget, Linearizability, summarise};
use distsys::history::objects::{CasCall, CasRegister, CasReturn};
use distsys::history::{Moment, Operation, linearizable};
use distsys::service::OpId;
use notebook::prelude::*;

/// The name of an operation, which its client chooses and never uses again.
type Id = u32;
type Call = (Id, CasCall<u32>);
type Answer = (Id, CasReturn<u32>);

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct Site {
    value: u32,
}

// ANCHOR: layer
impl Layer for Site {
    type Implements = Interface<Call, Answer>;
    type Uses = TotalOrderBroadcast<Call>;
    type Timer = NoTimer;
    type Stable = ();
    const MODEL: Model = Model::any_links(Nodes::CrashStop, Timing::Asynchronous);

    // ANCHOR: beside on request (id, call)
    fn on_request(&mut self, call: Call, ctx: &mut Context<Self>) {
        ctx.broadcast(call);
    }

    // ANCHOR: beside on delivering (id, call)
    fn on_receive(&mut self, Deliver { from, msg }: Deliver<Call>, ctx: &mut Context<Self>) {
        let (id, call) = msg;
        let result = execute(&mut self.value, &call);
        if from == ctx.me {
            ctx.indicate((id, result));
        }
    }

    fn on_recovery(fresh: Self, (): (), _: &mut Context<Self>) -> Self {
        fresh
    }
}

// ANCHOR: beside function execute
fn execute(value: &mut u32, call: &CasCall<u32>) -> CasReturn<u32> {
    match *call {
        CasCall::Read => CasReturn::Read(*value),
        CasCall::Write(new) => {
            *value = new;
            CasReturn::Written
        }
        CasCall::Cas { from, to } => {
            let matches = *value == from;
            if matches {
                *value = to;
            }
            CasReturn::Swapped(matches)
        }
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
    let (setting, history) = (CasRegister::holding(0), Vec::from_iter(history.into_values()));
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

/// The sites take turns to write, read, compare-and-swap and read again.
fn workload(nodes: u32) -> Workload<Call> {
    let call = |id: Id| match id % 4 {
        1 => CasCall::Write(id),
        3 => CasCall::Cas { from: id - 2, to: id },
        _ => CasCall::Read,
    };
    (1..=16).map(|id| (Time::from(150 * id) * MILLIS, NodeId(id % nodes), (id, call(id)))).collect()
}

fn algorithm() -> Algorithm<Call, Answer> {
    let site = |n| Site { value: 0 }.over(raft_broadcast(n));
    Algorithm::new("A setting by state machine replication", site, workload)
        .faults(
            "loss=10% duplicate=10% partitions=1 pauses=1 crashes=1 until=3s timing=partial:20ms@3s",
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
fn recovers_from_a_slow_network() {
    algorithm().faults("timing=partial:20ms@2s delay=400ms..500ms").assert_correct();
}
