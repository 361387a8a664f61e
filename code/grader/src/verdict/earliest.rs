//! The violations of a run in the order of its verdict, with the grader's rule for those of one event.

use crate::solution::guard::NO_PANIC;
use distsys::scenarios::{AnyWorld, Guarantee, Run, RunVerdict, Scenario, moment};
use distsys::sim::Move;
use distsys::spec::Kind;
use std::collections::BTreeMap;
use templates::{Judged, TEMPLATES};

/// Stands among the broken guarantees of a run if a check has used up its budget. No step judges it, so it fails none. A
/// further field of `Answer` would break the programs that make answers.
pub(crate) const UNDECIDED: &str = "check::undecided";

/// Returns the safety guarantees that a world has broken, each with the record of the event that breaks it.
#[expect(clippy::disallowed_methods, reason = "the inner loop of shrinking")]
pub(crate) fn moments(world: &mut dyn AnyWorld) -> BTreeMap<&'static str, usize> {
    let safety = world.verdicts(false).into_iter().filter(|(it, _)| it.kind == Kind::Safety);
    safety.filter_map(|(it, violation)| Some((it.name, moment(world, &it, &violation?)))).collect()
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

/// Plays a run, and returns the names of the guarantees that are [blamed]. The list may end in [`UNDECIDED`].
pub(crate) fn broken(scenario: &Scenario, run: &Run) -> Result<Vec<String>, String> {
    Ok(names(&run.verdict(scenario)?))
}

/// Returns what [`broken`] does, for a verdict.
pub(crate) fn names(verdict: &RunVerdict) -> Vec<String> {
    let names = blamed(verdict).into_iter().map(|it| it.name);
    let undecided = verdict.is_undecided(|_| true).then_some(UNDECIDED);
    names.chain(undecided).map(str::to_string).collect()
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
