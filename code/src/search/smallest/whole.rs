//! What shrinking must leave in a run. An owner's guarantee may take it for granted that all nodes take part, or that the
//! whole workload is there, and would then fail in a smaller run that shows no bug.

use scenarios::{AnyWorld, Circumstances, Run, Scenario};
use simulator::{Script, What};

#[derive(Clone, Copy, Default)]
pub(super) struct Whole {
    nodes: u32,
    started: usize,
    requests: usize,
}

impl Whole {
    /// Returns what must stay of a run that `world` has played. The requests must stay if the guarantee does not even hold
    /// without any.
    pub(super) fn needed(
        scenario: &Scenario,
        run: &Run,
        world: &mut dyn AnyWorld,
        guarantee: &str,
    ) -> Self {
        if !scenario.setting().needs_everything {
            return Whole::default();
        }
        let without = (0..world.requests()).collect();
        let idle = run.clone().with_script(Script { without, ..Script::calm() });
        let holds = idle
            .verdict_under(scenario, Circumstances::default())
            .is_ok_and(|it| it.violation(guarantee).is_none());
        let whole = Whole::of(world);
        if holds { Whole { requests: 0, ..whole } } else { whole }
    }

    fn of(world: &mut dyn AnyWorld) -> Self {
        let Some(trace) = world.simulator().and_then(|it| it.trace.as_ref()) else {
            return Whole::default();
        };
        let whats = || trace.records.iter().map(|it| &it.what);
        let started = whats().filter(|it| matches!(it, What::Start)).count();
        let requests = whats().filter(|it| matches!(it, What::Request { .. })).count();
        Whole { nodes: trace.nodes, started, requests }
    }

    pub(super) fn is_in(self, world: &mut dyn AnyWorld) -> bool {
        if self.nodes == 0 {
            return true;
        }
        let there = Whole::of(world);
        there.nodes == self.nodes
            && there.started >= self.started
            && there.requests >= self.requests
    }
}
