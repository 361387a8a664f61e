//! A script for problem 1, which keeps a recall unfinished while the sites check its batch.

use super::waves::{self, deliver, reactions};
use crate::trials::{Director, Situation, Steered};
use distsys::layer::NodeId;
use distsys::random::{Purpose, below, draws};
use templates::Runs;

/// In random runs, resending soon spreads a recall, which hides a write-back that has finished too early.
pub(super) const UNFINISHED: &[Situation] = &[Situation {
    name: "a recall and its write-backs reach only a minority, and the replies to checks come in any order",
    unless: "",
    class: Runs::Cut,
    runs: 24,
    parameters: &[("scene", 1)],
    script: only_a_minority_is_written,
}];

/// The site at which this scene has its recall.
const NORTH: NodeId = NodeId(1);
/// The number of checks in a run.
const CHECKS: usize = 6;

fn only_a_minority_is_written(director: &mut Director) -> Steered {
    let (sites, mut draws) = (director.nodes(), draws(director.seed(), Purpose::Workload, 0, 0));
    // Each site but the hub has one vote, so these have one or two of the five.
    let minority = [NORTH, sites[1 + director.seed() as usize % 3]];
    waves::begin(director)?;
    director.ask_for(|_, request| request.starts_with("Recall"))?;
    let recall = reactions(director)?;
    deliver(director, &recall, &minority)?;
    for _ in 0..CHECKS {
        director.ask_for(|_, _| true)?;
        let queries = reactions(director)?;
        let mut replies = deliver(director, &queries, &sites)?;
        replies.sort_by_cached_key(|_| below(&mut draws, u64::MAX));
        let write_backs = deliver(director, &replies, &sites)?;
        let acknowledgements = deliver(director, &write_backs, &minority)?;
        deliver(director, &acknowledgements, &sites)?;
    }
    director.reached();
    Ok(())
}
