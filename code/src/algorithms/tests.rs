//! Tests that need no runtime. The scripts, model checks and random runs of a topic are in `code/tests/TOPIC`.

use algorithms::link::{Fifo, Retransmit};
use contract::layer::*;
use contract::stack::Stack;

#[test]
fn a_stack_has_the_meet_of_its_layers_models() {
    type FifoOverRetransmit = Stack<Fifo<u32>, Retransmit<(u32, u64)>>;
    let expected =
        Model { links: Links::FairLoss, nodes: Nodes::CrashStop, timing: Timing::Asynchronous };
    assert_eq!(FifoOverRetransmit::MODEL, expected);
}
