//! Adds the guarantees about what a node of Raft recovers.

use crate::trials::world::World;
use distsys::scenarios::graded::{LOG_IS_KEPT, TERM_IS_KEPT};
use distsys::scenarios::{AnyWorld, Guarantee, Judge, OpenWorld, Scenario};
use distsys::spec::raft_recovery::{log_is_kept, term_is_kept};

pub(super) fn with_guarantees(scenario: Scenario) -> Scenario {
    scenario
        .with_worlds(&[TERM_IS_KEPT], |open| {
            adding(open, TERM_IS_KEPT, Judge::of_any_service(TERM_IS_KEPT, term_is_kept))
        })
        .with_worlds(&[LOG_IS_KEPT], |open| {
            adding(open, LOG_IS_KEPT, Judge::of_any_service(LOG_IS_KEPT, log_is_kept))
        })
}

fn adding(
    open: &OpenWorld,
    guarantee: Guarantee,
    added: Judge,
) -> Result<Box<dyn AnyWorld>, String> {
    Ok(Box::new(World { world: open()?, added, names: vec![guarantee.name], doubtful: None }))
}
