//! Worlds with guarantees that only the grader checks, and with an end even if the nodes never stop indicating.

use distsys::facts::Fact;
use distsys::layer::{NodeId, SECONDS, Time};
use distsys::scenarios::{AnyWorld, Guarantee, Judge};
use distsys::sim::hand::{Move, PendingEvent};
use distsys::sim::trace::{Text, Trace};
use distsys::spec::Violation;

/// The time after the last request and the last fault for which indications keep a run going.
const LONGEST: Time = 120 * SECONDS;

pub(super) struct World {
    pub(super) world: Box<dyn AnyWorld>,
    pub(super) added: Judge,
    /// The names of the added guarantees.
    pub(super) names: Vec<&'static str>,
    /// Guarantees of `world` whose violation counts only if this judge finds one, too.
    pub(super) doubtful: Option<(&'static [&'static str], Judge)>,
}

impl World {
    /// Returns whether a violation of the guarantee with this name counts.
    fn counts(&self, name: &str) -> bool {
        let confirms = |(_, violation): &(_, Option<_>)| violation.is_some();
        self.doubtful.as_ref().is_none_or(|(names, judge)| {
            !names.contains(&name) || self.world.judged_by(judge, true).iter().any(confirms)
        })
    }
}

impl AnyWorld for World {
    fn verdicts(&self, over: bool) -> Vec<(Guarantee, Option<Violation>)> {
        let mut verdicts = self.world.verdicts(over);
        for (guarantee, violation) in &mut verdicts {
            if violation.is_some() && !self.counts(guarantee.name) {
                *violation = None;
            }
        }
        verdicts.extend(self.world.judged_by(&self.added, over));
        verdicts
    }
    fn breaks(&self, guarantee: &str, over: bool) -> Option<Violation> {
        if !self.names.contains(&guarantee) {
            let violation = self.world.breaks(guarantee, over)?;
            return if self.counts(guarantee) { Some(violation) } else { None };
        }
        let mut added = self.world.judged_by(&self.added, over).into_iter();
        added.find(|(it, _)| it.name == guarantee)?.1
    }
    /// A run goes on for as long as this number grows.
    fn delivered(&self) -> u64 {
        let delivered = self.world.delivered();
        if delivered > 0 && self.now() > self.planned() + LONGEST { u64::MAX } else { delivered }
    }
    fn plan_further(&mut self, at: Time, event: distsys::scenarios::Further) -> Result<(), String> {
        self.world.plan_further(at, event)
    }
    fn simulator(&mut self) -> Option<&mut distsys::sim::World<distsys::sim::erased::Erased>> {
        self.world.simulator()
    }
    fn pending(&self) -> Vec<PendingEvent> {
        self.world.pending()
    }
    fn play(&mut self, action: Move) -> Result<(), String> {
        self.world.play(action)
    }
    fn step_back(&mut self) -> bool {
        self.world.step_back()
    }
    fn moves(&self) -> &[Move] {
        self.world.moves()
    }
    fn finish(&mut self, until: Time) -> Result<(), String> {
        self.world.finish(until)
    }
    fn limit(&mut self, records: usize) {
        self.world.limit(records);
    }
    fn records(&self) -> usize {
        self.world.records()
    }
    fn now(&self) -> Time {
        self.world.now()
    }
    fn trace(&self) -> Trace<Text> {
        self.world.trace()
    }
    fn beginning(&self, records: usize) -> Trace<Text> {
        self.world.beginning(records)
    }
    fn facts(&self, node: NodeId) -> Vec<Fact> {
        self.world.facts(node)
    }
    fn state(&self, node: NodeId) -> Option<String> {
        self.world.state(node)
    }
    fn judged_by(&self, judge: &Judge, over: bool) -> Vec<(Guarantee, Option<Violation>)> {
        self.world.judged_by(judge, over)
    }
    fn requests(&self) -> u32 {
        self.world.requests()
    }
    fn planned(&self) -> Time {
        self.world.planned()
    }
}
