//! The scenarios of replicated objects: registers with compare-and-swap, over Raft.

use crate::{Definition, Parameter, Parameters, Property, Scenario, drawn};
use algorithms::raft::{Options, Raft};
use algorithms::replication::{ExactlyOnce, ReplicatedObject};
use contract::layer::{Layer, MILLIS, NodeId, Stable};
use contract::service::{Invoke, Key, Object, OpId, Operations, SwapOp, SwapResult};
use properties::registers;
use std::collections::BTreeMap;

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
struct Cells(BTreeMap<Key, u64>);

impl Stable for Cells {
    type Change = SwapOp<u64>;

    fn apply(&mut self, operation: SwapOp<u64>) {
        self.call(&operation);
    }
}

impl Object for Cells {
    type Return = SwapResult<u64>;

    fn call(&mut self, operation: &SwapOp<u64>) -> SwapResult<u64> {
        match *operation {
            SwapOp::Get(key) => SwapResult::Got(self.0.get(&key).copied()),
            SwapOp::Set(key, value) => {
                self.0.insert(key, value);
                SwapResult::Done
            }
            SwapOp::Cas { key, old, new } => {
                let matches = self.0.get(&key).copied() == old;
                self.0.extend(matches.then_some((key, new)));
                SwapResult::Swapped(matches)
            }
        }
    }
}

const NODES: &[Parameter] = &[parameter!(nodes = 3 in 1..=5, "how many nodes")];

type Calls = drawn::Requests<Invoke<SwapOp<u64>>>;

pub(crate) fn scenarios() -> Vec<Scenario> {
    let plain =
        |p: &Parameters| vec![ReplicatedObject::<Cells>::new().over(raft(p)); p.nodes() as usize];
    let definition = defined("replicated-object", "A replicated object over Raft");
    let plain = Scenario::of(definition.drawing(drawn::swaps), NODES, plain, |p| {
        Ok(drawn::swaps(p.nodes(), 0))
    });
    let once = |p: &Parameters| vec![ExactlyOnce::<Cells>::new().over(raft(p)); p.nodes() as usize];
    let definition = defined("replicated-object-once", "A replicated object whose clients retry");
    let once = Scenario::of(definition.drawing(with_retries), NODES, once, |p| {
        Ok(with_retries(p.nodes(), 0))
    });
    // With calm timers, all nodes would stand for election together for ever.
    let scenes = |scenario: &Scenario| scenario.hunts()[..1].to_vec();
    [plain, once].map(|it| it.with_hunts(scenes, crate::allowed::hunts_of_model)).into()
}

fn defined(name: &'static str, title: &'static str) -> Definition<Operations<Cells>> {
    Definition::new(name, title).owing(guarantees()).at_least(1)
}

fn raft(p: &Parameters) -> Raft<Option<(OpId, SwapOp<u64>)>> {
    Raft::new(p.nodes()).with(Options { no_op: Some(None), ..Options::default() })
}

/// Repeats each operation a little later at the next node.
fn with_retries(nodes: u32, seed: u64) -> Calls {
    let mut calls = drawn::swaps(nodes, seed);
    for (at, node, call) in calls.clone() {
        calls.push((at + 70 * MILLIS, NodeId((node.0 + 1) % nodes), call));
    }
    calls
}

fn guarantees() -> Vec<Property<Operations<Cells>>> {
    vec![
        property!(
            Safety,
            registers::linearizable,
            "every operation takes effect at a single instant, as if there were only one copy"
        ),
        property!(
            Liveness,
            registers::termination,
            "an operation ends if its node stays up and a majority is up"
        ),
    ]
}
