//! Scripts for problem 1, which keep a recall from spreading while the sites check its batch.

use super::waves::{self, deliver, reactions};
use crate::trials::{Director, Situation, Steered};
use distsys::layer::NodeId;
use distsys::random::{Purpose, below, draws};
use templates::Runs;

const IN_A_MINORITY: Situation = Situation {
    name: "a recall and its write-backs reach only a minority, and the replies to checks come in any order",
    unless: "",
    class: Runs::Cut,
    runs: 24,
    parameters: &[("scene", 1)],
    script: |director| only_a_minority_is_written(director, &[]),
};

/// In random runs, resending soon spreads a recall, which hides a write that has finished too early.
pub(super) const UNFINISHED: &[Situation] = &[
    IN_A_MINORITY,
    Situation {
        name: "a recall reaches only a minority, and all sites restart between checks",
        class: Runs::Crashes,
        script: |director| only_a_minority_is_written(director, &director.nodes()),
        ..IN_A_MINORITY
    },
    Situation {
        name: "the only site that two quorums share crashes while it handles a recall",
        unless: "if a recall does not go to the hub at once",
        class: Runs::Crashes,
        runs: waves::CRASH_POINTS,
        parameters: &[("scene", 0)],
        script: shared_site_crashes,
    },
];

const HUB: NodeId = NodeId(0);
/// The site at which both scenes have their recall.
const NORTH: NodeId = NodeId(1);
const WEST: NodeId = NodeId(3);
/// The number of checks in a run.
const CHECKS: usize = 6;

fn only_a_minority_is_written(director: &mut Director, restarting: &[NodeId]) -> Steered {
    let (sites, mut draws) = (director.nodes(), draws(director.seed(), Purpose::Workload, 0, 0));
    // Each site but the hub has one vote, so these have one or two of the five.
    let minority = [NORTH, sites[1 + director.seed() as usize % 3]];
    waves::begin(director)?;
    director.ask_for(|_, request| request.starts_with("Recall"))?;
    let recall = reactions(director)?;
    deliver(director, &recall, &minority)?;
    for _ in 0..CHECKS {
        director.restart_each(restarting);
        // Whatever a site resends on recovery stays in flight.
        reactions(director)?;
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

fn shared_site_crashes(director: &mut Director) -> Steered {
    waves::begin(director)?;
    director.ask(NORTH, 1)?;
    let recall = reactions(director)?;
    let mut acknowledgements = deliver(director, &recall, &[NORTH])?;
    acknowledgements.extend(waves::deliver_and_crash(director, &recall, HUB)?);
    deliver(director, &acknowledgements, &[NORTH])?;
    director.reached();
    director.ask(WEST, 1)?;
    let queries = reactions(director)?;
    let replies = deliver(director, &queries, &[HUB, WEST])?;
    deliver(director, &replies, &[WEST]).map(drop)
}
