//! Descriptions of runs, reports on them, and the search for runs that break a guarantee.

use crate::{AnyWorld, Guarantee, Judge, Scenario, Waiting};
use contract::model::{Model, Nodes, Timing};
use contract::node::Time;
use properties::Violation;
use serde::{Deserialize, Serialize};
use simulator::event::{EventId, PacketId};
use simulator::fault::{self, Fault};
use simulator::marks::{Marks, marks};
use simulator::menu::{FaultMenu, survivors};
use simulator::network::Network;
use simulator::script::{Fate, Script};
use simulator::trace::{Text, Trace};
use std::collections::BTreeMap;

/// Version of runs that neither a search nor the generator has made.
///
/// In runs of version 1, all stores of an event were one step of stable storage. Since version 2, a
/// store that follows a send begins a new one
/// ([`Context::store`](contract::layer::Context::store)).
pub const VERSION: u32 = 2;

/// Version of runs whose script can make a timer of a slow node expire later than its range allows. All other rules are
/// those of [`VERSION`].
pub const WITH_LATE_TIMERS: u32 = 3;

/// Version of the fault generator's runs. It has the rules of [`WITH_LATE_TIMERS`], but a run waits for a packet that its
/// script delays only while that packet is in flight. Otherwise one packet that is an hour late would add two hours.
pub const GENERATED: u32 = 4;

/// Description of everything on which a run depends. The same run gives the same trace on every
/// machine.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Run {
    /// Version of the simulator's rules: [`VERSION`], an older one, [`WITH_LATE_TIMERS`] or [`GENERATED`].
    pub version: u32,
    /// Name of the scenario.
    pub subject: String,
    /// Parameters that differ from their defaults.
    #[serde(default, skip_serializing_if = "is_default")]
    pub parameters: BTreeMap<String, u64>,
    /// Faults that may happen.
    #[serde(default, skip_serializing_if = "is_default")]
    pub faults: FaultMenu,
    /// State of the system after the faults.
    #[serde(default, skip_serializing_if = "Heal::is_of_all")]
    pub heal: Heal,
    /// Decisions that the run fixes.
    #[serde(default, skip_serializing_if = "is_default")]
    pub script: Script,
    /// Seed for all other decisions.
    #[serde(default, skip_serializing_if = "is_default")]
    pub seed: u64,
}

/// State of the system after the last fault. Liveness is checked after that.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum Heal {
    /// All nodes are up, except those that do not recover.
    #[default]
    All,
    /// Only a random minimal majority is up. All other nodes have crashed for good.
    Majority,
}

impl Heal {
    /// Both endings.
    pub const BOTH: [Heal; 2] = [Heal::All, Heal::Majority];

    fn is_of_all(&self) -> bool {
        *self == Heal::All
    }
}

/// Plays a world up to a time, and returns whether its run is over early.
type Stage<'a> = &'a mut dyn FnMut(&mut dyn AnyWorld, Time) -> Result<bool, String>;

fn is_default<T: Default + PartialEq>(value: &T) -> bool {
    *value == T::default()
}

/// Result of a run.
#[derive(Clone, Debug)]
pub struct Report {
    /// Trace of the run.
    pub trace: Trace<Text>,
    /// Guarantees, each with its violation, if there is one.
    pub verdicts: Vec<(Guarantee, Option<Violation>)>,
    /// The other guarantees, whose checks have used up their budgets, each with the details.
    pub undecided: Vec<(Guarantee, String)>,
    /// Whether the run stayed within the model of the scenario, so that the guarantees apply.
    pub promised: bool,
    /// Simulated time for which the run went on after the last request and the last fault.
    pub went_on: Time,
    /// Maximum of [`went_on`](Report::went_on), which a run reaches only if messages are still
    /// being delivered. Everything that is guaranteed to happen has to happen within this time.
    pub bound: Time,
    /// Reason why the run could not be finished, if any.
    pub error: Option<String>,
}

impl Report {
    /// Returns the first guarantee that was broken.
    pub fn broken(&self) -> Option<(&Guarantee, &Violation)> {
        self.violations().next()
    }
    /// Returns the guarantees that were broken.
    pub fn violations(&self) -> impl Iterator<Item = (&Guarantee, &Violation)> {
        self.verdicts.iter().filter_map(|(it, violation)| Some((it, violation.as_ref()?)))
    }
    /// Returns the violation of the guarantee with this name.
    pub fn breaks(&self, name: &str) -> Option<&Violation> {
        Some(self.violations().find(|(guarantee, _)| guarantee.name == name)?.1)
    }
    /// Returns the notable situations of the run, and how often each occurred.
    pub fn marks(&self) -> Marks {
        marks(&self.trace)
    }
}

impl Run {
    /// Creates a run of this scenario with this seed, without faults.
    pub fn new(scenario: &Scenario, seed: u64) -> Self {
        Run {
            version: VERSION,
            subject: scenario.name.to_string(),
            parameters: BTreeMap::new(),
            faults: FaultMenu::default(),
            heal: Heal::All,
            script: Script::default(),
            seed,
        }
    }
    /// Sets the value of a parameter.
    pub fn with(mut self, parameter: &str, value: u64) -> Self {
        self.parameters.insert(parameter.to_string(), value);
        self
    }
    /// Sets the menu of faults.
    pub fn with_faults(self, faults: FaultMenu) -> Self {
        Run { faults, ..self }
    }
    /// Returns the run with another seed.
    pub fn with_seed(&self, seed: u64) -> Self {
        Run { seed, ..self.clone() }
    }

    /// Sets the script.
    pub fn with_script(self, script: Script) -> Self {
        Run { script, ..self }
    }

    /// Returns the run with the same faults, but with timers and choices that are drawn from the seed.
    ///
    /// In a calm run, every timer is as short as it may be and every choice is 0, so correct nodes can split their votes for
    /// ever. And a decision about a timer names it as one design does, and means nothing for another.
    #[must_use]
    pub fn with_fair_timers(self) -> Self {
        let faults = if self.script.calm { self.menu() } else { self.faults.clone() };
        let mut planned = self.script.faults.clone();
        if self.script.calm {
            // Without a list of faults, a run that is no longer calm would draw them from its menu.
            planned.get_or_insert_default();
        }
        let mut script = Script { calm: false, faults: planned, ..self.script };
        let is_nameless = |event: &EventId| !matches!(event, EventId::Timer { .. });
        script.timers.retain(|event, _| is_nameless(event));
        script.crashes.retain(|event, _| is_nameless(event));
        script.torn.retain(|event, _| is_nameless(event));
        script.choices.clear();
        Run { faults, script, ..self }
    }

    /// Sets the ending.
    pub fn with_heal(self, heal: Heal) -> Self {
        Run { heal, ..self }
    }
    /// Returns the run with each possible ending. There is one ending if the script fixes the
    /// faults, or if there are fewer than three nodes.
    pub fn endings(&self, nodes: u32) -> Vec<Run> {
        if self.script.faults.is_some() || self.script.calm || nodes < 3 {
            return vec![self.clone()];
        }
        Heal::BOTH.map(|heal| self.clone().with_heal(heal)).to_vec()
    }

    /// Returns the menu of faults that applies to the seed of this run.
    pub fn menu(&self) -> FaultMenu {
        if self.script.calm {
            let (network, synchrony) = (Network::calm(), self.faults.synchrony);
            return FaultMenu { network, synchrony, until: 0, ..FaultMenu::default() };
        }
        self.faults.for_seed(self.seed)
    }

    /// Returns whether packets are changed in this run, for which the scenario needs a mutator.
    pub(crate) fn tampers(&self) -> bool {
        let forged = self.script.forged.values().any(|forgery| forgery.tampered.is_some());
        let faults = fault::in_order(self.script.faults.as_deref().unwrap_or_default());
        let betrays = faults.iter().any(|(_, fault)| matches!(fault, Fault::Betray(_)));
        forged || self.faults.tampers() || betrays
    }

    /// Returns the faults of this run with their times: those of the script, or else those that
    /// follow from menu, seed and ending. A calm script has none.
    pub fn plan(&self, nodes: u32) -> Vec<(Time, Fault)> {
        if let Some(faults) = &self.script.faults {
            return faults.clone();
        }
        if self.script.calm {
            return Vec::new();
        }
        let mut plan = self.menu().plan(self.seed, nodes);
        if self.heal == Heal::Majority {
            let order = survivors(self.seed, nodes);
            plan.push((self.faults.until, Fault::LeaveMajority(order)));
        }
        plan
    }

    /// Returns the mildest model in which the run can happen.
    pub fn model(&self, nodes: u32) -> Model {
        let (menu, faults) = (self.menu(), self.plan(nodes));
        let synchrony = menu.synchrony;
        let timing = if fault::keeps(&faults, synchrony) {
            synchrony.timing()
        } else {
            Timing::Asynchronous
        };
        let script = Script { faults: Some(faults), ..self.script.clone() };
        script.model().join(Model { links: menu.links(), nodes: Nodes::CrashStop, timing })
    }

    /// Executes the run, and returns its trace without checking any guarantee.
    pub fn played_trace(&self, scenario: &Scenario) -> Result<Trace<Text>, String> {
        let mut world = scenario.open(self)?;
        // A run that cannot be finished has a trace too.
        let _ = self.finish(&mut *world);
        Ok(world.trace())
    }

    /// Returns the names of the guarantees of `judge` that the run breaks.
    pub fn broken_for(
        &self,
        scenario: &Scenario,
        judge: &Judge,
    ) -> Result<Vec<&'static str>, String> {
        let mut world = scenario.open(self)?;
        let over = self.finish(&mut *world).is_ok();
        let outcomes = world.judged_by(judge, over).into_iter();
        Ok(outcomes.filter(|(_, it)| it.is_broken()).map(|(guarantee, _)| guarantee.name).collect())
    }

    /// Returns whether the run stays within the model of this scenario.
    pub fn stays_within(&self, scenario: &Scenario) -> Result<bool, String> {
        Ok(self.promised(scenario, scenario.parameters(&self.parameters)?.nodes()))
    }

    /// Returns whether its script may make some timers [late](WITH_LATE_TIMERS).
    pub fn has_late_timers(&self) -> bool {
        let mut faults = self.script.faults.iter().flatten();
        self.version >= WITH_LATE_TIMERS && faults.any(|it| matches!(it.1, Fault::Slow(_, 1..)))
    }

    /// Removes parameters that have their default values.
    pub fn without_defaults(mut self, scenario: &Scenario) -> Self {
        for parameter in scenario.parameters {
            if self.parameters.get(parameter.name) == Some(&parameter.default) {
                self.parameters.remove(parameter.name);
            }
        }
        self
    }

    /// Returns whether the run, with this number of nodes, stays within the model of the scenario.
    pub fn promised(&self, scenario: &Scenario, nodes: u32) -> bool {
        scenario.model.covers(self.model(nodes)) && fault::keeps_clocks(&self.plan(nodes))
    }

    /// Returns when the last request and the last fault are over, and the maximum time for which
    /// the run goes on after that.
    pub fn end(&self, world: &dyn AnyWorld) -> (Time, Time) {
        let healed = world.planned().max(self.menu().until);
        (healed, self.patience().saturating_mul(1 + u64::from(world.requests())))
    }

    /// Returns the simulated time without a delivery after which a run is over: ten seconds, longer
    /// in proportion if the network loses many packets, plus a round trip of the slowest packet.
    pub fn patience(&self) -> Time {
        let times = self.script.fates.values().flat_map(|fate| match fate {
            Fate::Lost => &[],
            Fate::After(times) | Fate::At(times) => times.as_slice(),
        });
        let scripted = times.copied().max().filter(|_| self.version < GENERATED);
        Waiting::patience_in(&self.menu().network, scripted.unwrap_or(0))
    }

    /// Executes events until the run is over.
    pub fn finish(&self, world: &mut dyn AnyWorld) -> Result<(), String> {
        self.finish_in_stages(world, &mut |world, end| world.finish(end).map(|()| false))
    }

    /// Lets `play` execute the events up to the end of each stage, until the run is over or `play` returns true.
    pub(crate) fn finish_in_stages(
        &self,
        world: &mut dyn AnyWorld,
        play: Stage,
    ) -> Result<(), String> {
        let (healed, bound) = self.end(world);
        let mut latest = healed.saturating_add(bound);
        let mut end = healed;
        let patience = self.patience();
        loop {
            let delivered = world.delivered();
            end = end.saturating_add(patience).min(latest);
            if play(world, end)? {
                return Ok(());
            }
            if let Some(arrival) = self.last_scripted_arrival(world) {
                (end, latest) = (arrival, latest.max(arrival.saturating_add(bound)));
            } else if world.pending().is_empty() || world.delivered() == delivered || end == latest
            {
                return Ok(());
            }
        }
    }

    /// Returns when the last packet arrives that is in flight and that the script of a generated run delays.
    fn last_scripted_arrival(&self, world: &dyn AnyWorld) -> Option<Time> {
        if self.version < GENERATED || self.script.fates.is_empty() {
            return None;
        }
        let is_scripted = |id| self.script.fates.contains_key(&PacketId { copy: 0, ..id });
        let mut pending = world.pending().into_iter();
        Some(pending.rfind(|it| matches!(it.id, EventId::Packet(id) if is_scripted(id)))?.due)
    }
}
