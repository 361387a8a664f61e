//! Raft, chapter 6.

pub mod elections;
pub mod partitions;
pub mod puzzle;
pub mod shown;

pub(super) use elections::RUNS;

use crate::by_hand::ByHand;
use algorithms::raft::course::Raft;
use contract::layer::Layer;
use contract::node::NodeId;
use contract::service::{Broadcast, FifoTotalOrderBroadcast};
use simulator::{Node, Script, World};

/// Messages that are broadcast in these runs.
pub type Word = &'static str;

/// A run of Raft that is controlled step by step.
pub type Run<N = Raft<Word>> = ByHand<N>;

/// Creates nodes of Raft on a calm network, with these pending requests.
pub fn world(n: u32, requests: &[(NodeId, Word)]) -> World<Raft<Word>> {
    world_of(Raft::new(n), n, requests)
}

/// Creates copies of `node` on a calm network, with these pending requests.
pub fn world_of<N>(node: N, n: u32, requests: &[(NodeId, Word)]) -> World<N>
where
    N: Node + Layer<Implements = FifoTotalOrderBroadcast<Word>>,
{
    let mut world = World::new(0, vec![node; n as usize]).with_script(Script::calm());
    for &(node, msg) in requests {
        world.request(node, Broadcast { msg });
    }
    world
}

/// Lets the node become a candidate and exchange vote requests and responses with `voters`. All
/// other packets stay in flight, including those in which the new leader announces itself.
pub fn elect<N: Node>(run: &mut Run<N>, node: NodeId, voters: &[NodeId]) -> Result<(), String> {
    run.time_out(node, "Election")?;
    // A candidate also asks itself for a vote.
    if !run.in_flight(node, node).is_empty() {
        run.exchange(node, node)?;
    }
    for &voter in voters {
        run.exchange(node, voter)?;
    }
    Ok(())
}
