// Tries the last-writer-wins register at replicas that receive the writes in any order.

#[path = "../../src/algorithms/replication/timestamped.rs"]
mod timestamped;

use distsys::harness::{Harness, Setup, Workload, ideal};
use distsys::layer::names::{A, B, C};
use distsys::layer::{Context, Layer, MILLIS, Model, NoTimer, NodeId, Nodes, SECONDS, Timing};
use distsys::replication::register::Register;
use distsys::service::{Deliver, Holds, MapRequest, ReliableBroadcast, SharedMap};
use distsys::sim::Fault;
use distsys::*;

type Record = timestamped::LastWriterWins<u64>;

const MANY: [(NodeId, Option<u64>); 6] =
    [(C, Some(1)), (C, Some(2)), (B, Some(3)), (A, None), (B, Some(4)), (A, Some(5))];

/// A replica of the single key x, which broadcasts its writes and merges those that it receives.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
struct Replica(Record);

impl Layer for Replica {
    type Implements = SharedMap<char, Option<u64>>;
    type Uses = ReliableBroadcast<Record>;
    type Timer = NoTimer;
    type Stable = ();
    const MODEL: Model = Model::any_links(Nodes::CrashStop, Timing::Asynchronous);

    fn on_request(&mut self, request: MapRequest<char, Option<u64>>, ctx: &mut Context<Self>) {
        if let MapRequest::Set { value, .. } = request {
            let record = self.0.write(ctx.me, ctx.clock().latest, value);
            self.0 = self.0.merge(&record);
            ctx.broadcast(record);
        }
        ctx.indicate(Holds { key: 'x', values: self.0.values() });
    }

    fn on_receive(&mut self, Deliver { msg, .. }: Deliver<Record>, ctx: &mut Context<Self>) {
        self.0 = self.0.merge(&msg);
        ctx.indicate(Holds { key: 'x', values: self.0.values() });
    }

    fn on_recovery(fresh: Self, (): (), _: &mut Context<Self>) -> Self {
        fresh
    }
}

/// Lets each node write its value, `apart` milliseconds after one another. `None` removes the key.
fn write(values: &[(NodeId, Option<u64>)], apart: u64) -> Workload<MapRequest<char, Option<u64>>> {
    let (mut requests, mut at) = (Vec::new(), MILLIS);
    for &(node, value) in values {
        requests.push((at, node, MapRequest::Set { key: 'x', value }));
        at += apart * MILLIS;
    }
    requests
}

fn main() {
    let nodes =
        |n, seed| Setup::over(ideal::reliable_broadcast(), seed, vec![Replica::default(); n]);
    Harness::new("Last-writer-wins register")
        .scenario("anti-entropy")
        .guarantees(scenarios::stores::guarantees())
        .guarantees(scenarios::graded::of_store())
        .runs(3, "B writes a value, and A overwrites it later", move |seed| {
            nodes(2, seed).with_requests(write(&[(B, Some(1)), (A, Some(2))], 50))
        })
        .runs(3, "A and B write at the same time", move |seed| {
            nodes(2, seed).with_requests(write(&[(A, Some(1)), (B, Some(2))], 0))
        })
        .runs(10, "A writes a value and removes it", move |seed| {
            nodes(2, seed).with_requests(write(&[(A, Some(1)), (A, None)], 5))
        })
        .runs(1, "A writes a value, and B reads it", move |seed| {
            let read = (SECONDS, B, MapRequest::Read { key: 'x' });
            nodes(2, seed).with_requests(write(&[(A, Some(1))], 0)).with_requests(vec![read])
        })
        .runs(12, "three nodes write and remove, quickly or slowly", move |seed| {
            nodes(3, seed).with_requests(write(&MANY, 2 * seed))
        })
        .runs(1, "A overwrites B's value, and B's clock is a second ahead", move |seed| {
            nodes(2, seed)
                .with_requests(write(&[(B, Some(1)), (A, Some(2))], 50))
                .with_faults(vec![(0, Fault::Step(B, SECONDS as i64))])
        })
        .check();
}
