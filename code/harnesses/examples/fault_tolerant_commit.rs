// Tries fault-tolerant commit. A is the client, and B, C and D are participants.

#[path = "../../src/algorithms/commit/fault_tolerant.rs"]
mod fault_tolerant;

use distsys::beside::Both;
use distsys::harness::{Harness, Setup, Workload, ideal};
use distsys::layer::names::{A, B, C, D};
use distsys::layer::{Context, Links, Model, Nodes, RequestOf, Timing};
use distsys::layer::{Layer, MILLIS, NodeId, SECONDS, Time};
use distsys::scenarios::definitions;
use distsys::service::{Broadcast, CommitRequest, Transaction, Write};
use distsys::service::{
    Deliver, FailureDetector, FairLossLink, ReliableLink, SendTo, Suspicion, TotalOrderBroadcast,
};
use distsys::sim::Fault;
use distsys::stack::Either::{self, First, Second};
use distsys::*;
use fault_tolerant::{FaultTolerantCommit, Packet, Vote};
use std::collections::BTreeMap;

/// Links, total order broadcast and a failure detector in one layer. The delays of the network
/// provide the order, and the detector suspects D during a given period.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct Services {
    suspects: Option<(Time, Time)>,
}

impl Layer for Services {
    type Implements = Both<ReliableLink<Packet>, Both<TotalOrderBroadcast<Vote>, FailureDetector>>;
    type Uses = FairLossLink<Either<Packet, Vote>>;
    type Timer = bool;
    type Stable = ();
    const MODEL: Model =
        Model { links: Links::Reliable, nodes: Nodes::CrashStop, timing: Timing::Asynchronous };

    fn on_start(&mut self, ctx: &mut Context<Self>) {
        if let Some((from, until)) = self.suspects
            && ctx.me != D
        {
            ctx.set_timer(true, from..from + 40 * MILLIS);
            ctx.set_timer(false, until..until + 1);
        }
    }

    fn on_timeout(&mut self, suspects: bool, ctx: &mut Context<Self>) {
        let news = if suspects { Suspicion::Suspect(D) } else { Suspicion::Restore(D) };
        ctx.indicate(Second(Second(news)));
    }

    fn on_request(&mut self, request: RequestOf<Self>, ctx: &mut Context<Self>) {
        match request {
            First(SendTo { to, msg }) => ctx.send(to, First(msg)),
            Second(First(Broadcast { msg })) => {
                for node in NodeId::all(4) {
                    ctx.send(node, Second(msg.clone()));
                }
            }
        }
    }

    fn on_receive(
        &mut self,
        Deliver { from, msg }: Deliver<Either<Packet, Vote>>,
        ctx: &mut Context<Self>,
    ) {
        ctx.indicate(match msg {
            First(msg) => First(Deliver { from, msg }),
            Second(msg) => Second(First(Deliver { from, msg })),
        });
    }

    fn on_recovery(fresh: Self, (): (), _: &mut Context<Self>) -> Self {
        fresh
    }
}

/// Lets A begin transactions `apart` milliseconds after one another, and ask to commit each 40 ms
/// later. All write the same key at C, so C votes no while an earlier one is open.
fn transactions(count: u32, apart: u64) -> Workload<CommitRequest> {
    let mut requests = Vec::new();
    for number in 0..count {
        let (tx, at) = (Transaction(number + 1), (1 + u64::from(number) * apart) * MILLIS);
        let (own_key, mut work) = (char::from(b'a' + number as u8), BTreeMap::new());
        for &(node, key) in &[(C, 'x'), (D, own_key), (B, own_key)] {
            work.insert(node, vec![Write { key, value: tx.0.into() }]);
        }
        requests.push((at, A, CommitRequest::Begin(tx, work)));
        requests.push((at + 40 * MILLIS, A, CommitRequest::Commit(tx)));
    }
    requests
}

fn nodes(
    seed: u64,
    suspects: Option<(Time, Time)>,
) -> Setup<stack::Stack<FaultTolerantCommit, Services>> {
    let node = FaultTolerantCommit::new().over(Services { suspects });
    Setup::described(seed, vec![node; 4], |node| format!("{:?}", node.upper))
        .with_order(ideal::Order::Total)
}

fn main() {
    Harness::of(definitions::fault_tolerant_commit())
        .runs(3, "one transaction", |seed| nodes(seed, None).with_requests(transactions(1, 0)))
        .runs(12, "two transactions write the same key", |seed| {
            nodes(seed, None).with_requests(transactions(2, 15 * seed))
        })
        .runs(10, "the client abandons a transaction, and begins another much later", |seed| {
            let mut requests = transactions(2, 6_000);
            requests.remove(1);
            nodes(seed, None).with_requests(requests)
        })
        .runs(20, "D crashes, and is suspected from then on", |seed| {
            let at = 6 * seed * MILLIS;
            nodes(seed, Some((at, 3_600 * SECONDS)))
                .with_requests(transactions(2, 200))
                .with_faults(vec![(at, Fault::Crash(D))])
        })
        .runs(30, "D pauses, and is suspected wrongly for a while", |seed| {
            let at = (30 + 3 * seed) * MILLIS;
            nodes(seed, Some((at, SECONDS)))
                .with_requests(transactions(2, 7_000))
                .with_faults(vec![(at, Fault::Pause(D)), (at + 20 * MILLIS, Fault::Resume(D))])
        })
        .drawn_runs(80, |_, seed| {
            // This failure detector knows only of the crashes above.
            nodes(seed, None).allowing(|it| *it = it.without_crashes())
        })
        .check();
}
