// Tries total order broadcast on top of consensus, whose decisions arrive in any order.

#[path = "../../src/algorithms/consensus/to_total_order.rs"]
mod to_total_order;

use distsys::harness::{Harness, Setup, Workload};
use distsys::layer::names::{A, C};
use distsys::layer::{Context, Links, Model, NoTimer, Nodes, Timing, Value};
use distsys::layer::{Layer, MILLIS, NodeId};
use distsys::random::{Draws, below};
use distsys::service::{Broadcast, Propose};
use distsys::service::{Consensus, Decide, Deliver, FairLossLink};
use distsys::sim::{Fault, Network, Rate};
use distsys::stack::Either;
use distsys::*;
use std::marker::PhantomData;

/// Consensus among this many nodes, in which A picks the first proposal that it receives.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct Arbiter<V> {
    nodes: u32,
    decided: Vec<u64>,
    values: PhantomData<V>,
}

impl<V: Value> Layer for Arbiter<V> {
    type Implements = Consensus<V>;
    type Uses = FairLossLink<Either<Propose<V>, Decide<V>>>;
    type Timer = NoTimer;
    type Stable = ();
    const MODEL: Model =
        Model { links: Links::Reliable, nodes: Nodes::CrashStop, timing: Timing::Asynchronous };

    fn on_request(&mut self, proposal: Propose<V>, ctx: &mut Context<Self>) {
        ctx.send(A, Either::First(proposal));
    }

    fn on_receive(
        &mut self,
        packet: Deliver<Either<Propose<V>, Decide<V>>>,
        ctx: &mut Context<Self>,
    ) {
        match packet.msg {
            Either::First(Propose { instance, value }) if !self.decided.contains(&instance) => {
                self.decided.push(instance);
                for node in NodeId::all(self.nodes) {
                    ctx.send(node, Either::Second(Decide { instance, value: value.clone() }));
                }
            }
            Either::First(_) => {}
            Either::Second(decision) => ctx.indicate(decision),
        }
    }

    fn on_recovery(fresh: Self, (): (), _: &mut Context<Self>) -> Self {
        fresh
    }
}

/// Lets random nodes broadcast, `apart` milliseconds after one another.
fn messages(nodes: u32, seed: u64, count: u64, apart: u64) -> Workload<Broadcast<String>> {
    let (mut draws, mut requests) = (Draws::new(seed), Vec::new());
    for number in 0..count {
        let node = NodeId(below(&mut draws, nodes.into()) as u32);
        let msg = format!("m{}", number + 1);
        requests.push(((1 + number * apart) * MILLIS, node, Broadcast { msg }));
    }
    requests
}

fn main() {
    let run = |n, seed, count, apart| {
        let arbiter = Arbiter { nodes: n, decided: Vec::new(), values: PhantomData };
        let nodes = vec![to_total_order::ToTotalOrder::new().over(arbiter); n as usize];
        Setup::described(seed, nodes, |node| format!("{:?}", node.upper))
            .with_network(Network { reordering: Rate::percent(20), ..Network::reliable() })
            .with_requests(messages(n, seed, count, apart))
    };
    Harness::new("Total order broadcast from consensus")
        .scenario("total-order-from-consensus")
        .guarantees(scenarios::broadcasts::guarantees::total())
        .runs(20, "two nodes, two messages", move |seed| run(2, seed, 2, seed))
        .runs(20, "three nodes, twelve messages, quickly or slowly", move |seed| {
            run(3, seed, 12, seed)
        })
        .runs(10, "four nodes, of which C crashes", move |seed| {
            run(4, seed, 12, 8).with_faults(vec![(10 * seed * MILLIS, Fault::Crash(C))])
        })
        .check();
}
