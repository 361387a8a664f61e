//! Makes a failing run small. The result stays within the assumptions of its guarantee, so a run in which something never
//! happens has fair timers, and it breaks no other guarantee sooner.

use super::plain::plainer;
use crate::solution::IS_FOREIGN;
use crate::solution::guard::is_about_the_code;
use crate::trials::assumptions::excuse;
use crate::verdict::earliest::{first_showing, moments};
use crate::verdict::task::Answer;
use distsys::scenarios::{AnyWorld, Run, Scenario, drawn};
use distsys::search::Smallest;
use distsys::sim::{EventId, Fault, Move, Script, What};
use distsys::spec::Kind;
use std::collections::BTreeSet;

/// The number of records that may be simulated in all, and in one run.
const BUDGET: usize = if IS_FOREIGN { 600_000 } else { 2_000_000 };
const LONGEST: usize = 150_000;

/// Shrinks a run that breaks the guarantee. The answer says whether shrinking has finished.
pub(crate) fn shrink(scenario: &Scenario, run: &Run, guarantee: &str) -> Result<Answer, String> {
    let promise = scenario.promises.iter().find(|it| it.name == guarantee);
    let kind = promise.map_or(Kind::Safety, |it| it.kind);
    let mut world = scenario.open(run)?;
    let _ = run.finish(&mut *world);
    let (mut length, flaws) = examined(scenario, run, &mut *world, guarantee);
    if kind == Kind::Safety
        && let Some(shorter) = first_showing(scenario, run, guarantee, length)
    {
        length = shorter.records();
    }
    let failing = vec![run.clone()];
    // An owner may name faults beyond the model, and a smaller run may then need them too.
    let keeps_to_model = !is_about_the_code(guarantee)
        && (scenario.setting().named.is_none() || run.excuse(scenario, kind)?.is_none());
    // A mistake that shows only at a late restart needs most of its requests, so that each trial is slow and few succeed.
    let restarts = run.script.faults.iter().flatten().any(|it| matches!(it.1, Fault::Recover(_)));
    let is_late = restarts && run.parameters.contains_key(drawn::BACKLOG);
    let left = if is_late { BUDGET / 5 } else { BUDGET };
    let mut trials =
        Trials { scenario, guarantee, kind, keeps_to_model, flaws, length, left, failing };
    let best = Smallest::played_by(scenario, run, guarantee, &mut |run| trials.play(run))?;
    trials.failing.push(trials.as_played(&best.run));
    // The trials did not give the nodes more time, as a grading does. A caller that stops opening runs must check this itself.
    let stays_broken =
        |run: &&Run| run.verdict(scenario).ok().is_none_or(|it| it.violation(guarantee).is_some());
    let smallest = trials.failing.iter().rfind(stays_broken).unwrap_or(run).clone();
    let is_finished = !best.cut_off && trials.left > 0 && trials.failing.last() == Some(&smallest);
    // These few trials are worth their cost even if shrinking has used up the budget.
    trials.left = BUDGET;
    let mut fails = |run: &Run| {
        trials.play(run).is_some()
            && run.verdict(scenario).is_ok_and(|it| it.violation(guarantee).is_some())
    };
    let plain = plainer(scenario, smallest, &mut fails);
    Ok(if is_finished { Answer::Smallest(plain) } else { Answer::PartlyShrunk(plain) })
}

/// Something that can make a failing run misleading.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
enum Flaw {
    /// This other guarantee is broken sooner.
    Sooner(&'static str),
    /// The violation shows only after the records that it cites.
    Hindsight,
    /// A node gets these two requests in reverse order, which a client might never do.
    Reversed(u32, u32),
}

/// Returns the number of records before the violation in a world that has played this run, and the run's flaws.
fn examined(
    scenario: &Scenario,
    run: &Run,
    world: &mut dyn AnyWorld,
    guarantee: &str,
) -> (usize, BTreeSet<Flaw>) {
    let moments = moments(world);
    let length = moments.get(guarantee).copied().unwrap_or(world.records());
    let sooner = moments.iter().filter(|(_, moment)| **moment < length);
    let mut flaws: BTreeSet<_> = sooner.map(|(name, _)| Flaw::Sooner(name)).collect();
    if moments.contains_key(guarantee)
        && let Ok(mut part) = scenario.open(run)
    {
        while part.records() <= length && part.play(Move::Next).is_ok() {}
        flaws.extend(part.breaks(guarantee, false).is_none().then_some(Flaw::Hindsight));
    }
    let is_moved = |request: &u32| run.script.timers.contains_key(&EventId::Request(*request));
    let (trace, mut asked) = (world.simulator().and_then(|it| it.trace.as_ref()), BTreeSet::new());
    for record in trace.iter().flat_map(|it| &it.records) {
        let What::Request { ordinal, .. } = record.what else { continue };
        let later = asked.range((record.node, ordinal)..(record.node, u32::MAX)).map(|&(_, it)| it);
        flaws.extend(
            later
                .filter(|it| is_moved(it) || is_moved(&ordinal))
                .map(|it| Flaw::Reversed(ordinal, it)),
        );
        asked.insert((record.node, ordinal));
    }
    (length, flaws)
}

struct Trials<'a> {
    scenario: &'a Scenario,
    guarantee: &'a str,
    kind: Kind,
    keeps_to_model: bool,
    /// The flaws of the first run. A smaller one may have no others.
    flaws: BTreeSet<Flaw>,
    /// The smallest number of records before a violation so far.
    length: usize,
    /// The number of records that may still be simulated.
    left: usize,
    /// The runs that have failed, in order.
    failing: Vec<Run>,
}

impl Trials<'_> {
    /// With calm timers, even correct nodes may make no progress. So the seed draws those that the script does not decide.
    fn as_played(&self, run: &Run) -> Run {
        if self.kind == Kind::Safety || !run.script.calm {
            return run.clone();
        }
        let Run { faults, script, .. } = run.clone().with_fair_timers();
        let script = Script { calm: false, faults: script.faults, ..run.script.clone() };
        Run { faults, script, ..run.with_seed(self.failing.last().map_or(0, |it| it.seed)) }
    }

    fn play(&mut self, run: &Run) -> Option<(usize, Box<dyn AnyWorld>)> {
        let run = self.as_played(run);
        let is_excused = || excuse(self.scenario, &run, self.kind).is_ok_and(|it| it.is_some());
        if self.left == 0 || self.keeps_to_model && is_excused() {
            return None;
        }
        let mut world = self.scenario.open(&run).ok()?;
        // Most records of a run come after its violation of safety, and a much later violation would be no gain.
        world.limit(if self.kind == Kind::Safety { self.length * 5 / 4 + 200 } else { LONGEST });
        let is_over = run.finish(&mut *world).is_ok();
        self.left = self.left.saturating_sub(world.records());
        world.breaks(self.guarantee, is_over)?;
        let (length, flaws) = examined(self.scenario, &run, &mut *world, self.guarantee);
        if !flaws.is_subset(&self.flaws) {
            return None;
        }
        self.length = self.length.min(length);
        if self.failing.last() != Some(&run) {
            self.failing.push(run);
        }
        // A run with fewer faults may have more packets, so any length counts as the smallest.
        Some((self.length, world))
    }
}
