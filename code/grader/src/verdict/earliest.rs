//! The violations of a run in the order of its verdict, with the grader's rule for those of one event.

use super::task::Judgement;
use crate::solution::guard::NO_PANIC;
use distsys::scenarios::{AnyWorld, Guarantee, Run, RunVerdict, Scenario, moment};
use distsys::sim::Move;
use distsys::spec::Kind;
use std::collections::BTreeMap;
use templates::{Judged, TEMPLATES};

/// Returns the safety guarantees that a world has broken, each with the record of the event that breaks it.
#[expect(clippy::disallowed_methods, reason = "the inner loop of shrinking")]
pub(crate) fn moments(world: &mut dyn AnyWorld) -> BTreeMap<&'static str, usize> {
    let safety = world.outcomes(false).into_iter().filter(|(it, _)| it.kind == Kind::Safety);
    safety
        .filter_map(|(it, outcome)| Some((it.name, moment(world, &it, &outcome.violation()?))))
        .collect()
}

/// Returns the guarantees that a verdict blames. Within one event, a panic comes first, and then the guarantees that have a
/// step of their own.
pub(crate) fn blamed(verdict: &RunVerdict) -> Vec<Guarantee> {
    let mut blame = verdict.blame().to_vec();
    blame.sort_by_key(|&(it, moment)| {
        (moment, it != NO_PANIC, it.kind == Kind::Safety && !has_a_step(it.name))
    });
    blame.into_iter().map(|(guarantee, _)| guarantee).collect()
}

/// Returns what a player says of a run with this verdict.
pub(crate) fn judgement(verdict: &RunVerdict) -> Judgement {
    Judgement {
        broken: blamed(verdict).iter().map(|it| it.name.to_owned()).collect(),
        is_undecided: verdict.is_undecided(|_| true),
        is_smaller: false,
    }
}

/// Returns the run up to the first event after which a safety guarantee is broken, if `cited` records are far more
/// than that. A violation may cite each of its repetitions, and a flood has thousands.
pub(crate) fn first_showing(
    scenario: &Scenario,
    run: &Run,
    guarantee: &str,
    cited: usize,
) -> Option<Box<dyn AnyWorld>> {
    const MANY: usize = 5_000;
    if cited < MANY {
        return None;
    }
    let broken_within = |records: usize| {
        let mut world = scenario.open(run).ok()?;
        while world.records() < records && world.play(Move::Next).is_ok() {}
        world.breaks(guarantee, false).map(|_| world)
    };
    let lengths: Vec<_> = (0..cited / 2).collect();
    broken_within(lengths.partition_point(|&records| broken_within(records).is_none()))
}

fn has_a_step(guarantee: &str) -> bool {
    let mut steps = TEMPLATES.iter().flat_map(|template| template.steps);
    steps.any(|step| matches!(step.judged, Judged::These(names) if names.contains(&guarantee)))
}
