// A store of one key, which broadcasts the records of the harness that includes it.

use super::Record;
use distsys::harness::Workload;
use distsys::layer::{Context, Layer, MILLIS, Model, NoTimer, NodeId, Nodes, Timing};
use distsys::replication::register::Register;
use distsys::scenarios::Definition;
use distsys::service::{Deliver, Holds, MapRequest, ReliableBroadcast, SharedMap};

/// A replica of the single key x, which broadcasts its writes and merges those that it receives.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Replica(Record);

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
pub fn write(
    values: &[(NodeId, Option<u64>)],
    apart: u64,
) -> Workload<MapRequest<char, Option<u64>>> {
    let (mut requests, mut at) = (Vec::new(), MILLIS);
    for &(node, value) in values {
        requests.push((at, node, MapRequest::Set { key: 'x', value }));
        at += apart * MILLIS;
    }
    requests
}

/// Changes the definition of a store, so that its workload has x for every key.
pub fn with_one_key(store: Store) -> Store {
    store.drawing(any_requests)
}

type Store = Definition<SharedMap<char, Option<u64>>>;

fn any_requests(nodes: u32, seed: u64) -> Workload<MapRequest<char, Option<u64>>> {
    let mut requests = distsys::scenarios::drawn::store(nodes, seed);
    for (_, _, MapRequest::Set { key, .. } | MapRequest::Read { key }) in &mut requests {
        *key = 'x';
    }
    requests
}
