//! The cluster's map in the simulator, where nodes crash at any moment.

use distsys::formats::Datum;
use distsys::history::linearizability::{Budget, Linearizability, explain, linearizable};
use distsys::history::objects::{Map, MapCall, MapReturn};
use distsys::history::{History, Operation};
use distsys::layer::*;
use distsys::raft::{Options, Raft};
use distsys::service::*;
use distsys::sim::World;
use net::cluster::algorithms::raft;
use net::cluster::key_value::{Answer, KeyValue};
use net::wire::Real;

/// Ten seconds in which packets are lost and nodes crash now and then. After that, the nodes have
/// time to recover.
const FAULTS: &str = "loss=5% crashes=6 recovery until=10s";

/// Checks whether the operations of such a run are linearizable.
fn verdict<N: Real<Implements = Operations<KeyValue>>>(node: &N, seed: u64) -> Result<(), String> {
    let menu: distsys::sim::FaultMenu = FAULTS.parse()?;
    let mut world = World::new(seed, vec![node.clone(); 3]).with_menu(&menu);
    for client in 0..60 {
        let (key, value) = (Datum::Int(i64::from(client % 2)), Datum::Int(client.into()));
        let call = match client % 4 {
            0 | 1 => MapCall::Append(key, Datum::List(vec![value])),
            _ => MapCall::Get(key),
        };
        let op = OpId { client, number: 0 };
        let at = 2 * SECONDS + u64::from(client) * 200 * MILLIS;
        world.request_at(at, NodeId(client / 4 % 3), Invoke { op, call });
    }
    for (at, fault) in menu.plan(seed, 3) {
        world.fault_at(at, fault);
    }
    world.run_until(30 * SECONDS).map_err(|error| error.to_string())?;
    let history = History::of(&world.trace()).map_err(|error| error.to_string())?;
    let as_map_operation = |operation: Operation<_, _>| Operation {
        result: operation.result.map(|answer| match answer {
            Answer::Got(value) => MapReturn::Got(value),
            Answer::Done | Answer::Refused(_) => MapReturn::Done,
        }),
        op: operation.op,
        node: operation.node,
        call: operation.call,
        invoked: operation.invoked,
        returned: operation.returned,
    };
    let operations: Vec<_> = history.operations.into_iter().map(as_map_operation).collect();
    assert!(operations.iter().filter(|it| it.returned.is_some()).count() > 10, "seed {seed}");
    let map = Map::<Datum, Datum>::default();
    match linearizable(&map, &operations, Budget::default()) {
        Linearizability::Linearizable(_) => Ok(()),
        verdict => Err(explain(&map, &operations, &verdict)),
    }
}

#[test]
fn crashes_at_any_moment_leave_the_map_linearizable() {
    for seed in 0..40 {
        verdict(&raft(3), seed).unwrap_or_else(|error| panic!("seed {seed}: {error}"));
    }
}

/// Replica without stable storage.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
struct Forgetful(KeyValue);

impl Layer for Forgetful {
    type Implements = Operations<KeyValue>;
    type Uses = TotalOrderBroadcast<Option<(OpId, MapCall<Datum, Datum>)>>;
    type Timer = NoTimer;
    type Stable = ();
    const MODEL: Model = Model::any_links(Nodes::CrashRecovery, Timing::Asynchronous);

    fn on_request(&mut self, Invoke { op, call }: RequestOf<Self>, ctx: &mut Context<Self>) {
        ctx.broadcast(Some((op, call)));
    }
    fn on_receive(
        &mut self,
        Deliver { from, msg }: Deliver<Option<(OpId, MapCall<Datum, Datum>)>>,
        ctx: &mut Context<Self>,
    ) {
        let Some((op, call)) = msg else { return };
        let result = self.0.call(&call);
        if from == ctx.me {
            ctx.indicate(Return { op, result });
        }
    }
    fn on_recovery(fresh: Self, (): (), _: &mut Context<Self>) -> Self {
        fresh
    }
}

#[test]
fn a_replica_that_a_crash_wipes_out_is_found_out() {
    let options = Options { no_op: Some(None), ..Options::all() };
    let node = Forgetful::default().over(Raft::new(3).with(options));
    assert!((0..40).any(|seed| verdict(&node, seed).is_err()));
}
