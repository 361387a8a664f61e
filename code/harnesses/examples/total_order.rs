// Tries total order broadcast on top of consensus, whose decisions arrive in any order.

#[path = "../../src/algorithms/consensus/to_total_order.rs"]
mod to_total_order;

use distsys::harness::{Harness, Setup};
use distsys::layer::names::A;
use distsys::layer::{Context, Links, Model, NoTimer, Nodes, Timing, Value};
use distsys::layer::{Layer, NodeId};
use distsys::scenarios::{definitions, drawn};
use distsys::service::Propose;
use distsys::service::{Consensus, Decide, Deliver, FairLossLink};
use distsys::sim::{Network, Rate};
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

fn main() {
    let nodes = |n, seed| {
        let arbiter = Arbiter { nodes: n, decided: Vec::new(), values: PhantomData };
        let nodes = vec![to_total_order::ToTotalOrder::new().over(arbiter); n as usize];
        Setup::described(seed, nodes, |node| format!("{:?}", node.upper))
            .with_network(Network { reordering: Rate::percent(20), ..Network::reliable() })
    };
    Harness::of(definitions::total_order_from_consensus())
        .runs(20, "random requests, and nothing goes wrong", move |seed| {
            nodes(2, seed).with_drawn(drawn::broadcasts)
        })
        .drawn_runs(100, nodes)
        .check();
}
