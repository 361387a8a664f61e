//! The verdict on a guarantee in a run, and the reasons that excuse a run.

use crate::waiting::Waiting;
use crate::{AnyWorld, Circumstances, GENERATED, Guarantee, Premise, Run, Scenario};
use contract::layer::{NodeId, Time};
use contract::model::Links;
use properties::{Kind, Verdict, Violation};
use simulator::EventId;
use simulator::clock::{EPOCH, LocalClock};
use simulator::fault::{in_order, keeps_clocks};
use simulator::{Fault, FaultMenu, Script, What};

/// The verdict on one guarantee in one run.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Outcome {
    /// The run keeps it.
    Holds,
    /// The run breaks it.
    Broken(Violation),
    /// The check has used up its budget, as [`Violation::undecided`] explains. This is neither a failure nor a pass.
    Undecided(Violation),
    /// The guarantee does not apply to the run, for this reason.
    Excused(&'static str),
}

/// Guarantees, each with its outcome.
pub type Outcomes = Vec<(Guarantee, Outcome)>;

impl Outcome {
    /// Converts the result of a check.
    pub fn of(verdict: Verdict) -> Self {
        match verdict {
            Ok(()) => Outcome::Holds,
            Err(it) if it.is_undecided() => Outcome::Undecided(it),
            Err(it) => Outcome::Broken(it),
        }
    }

    /// Returns whether the guarantee is broken.
    pub fn is_broken(&self) -> bool {
        matches!(self, Outcome::Broken(_))
    }

    /// Returns whether the check has given up.
    pub fn is_undecided(&self) -> bool {
        matches!(self, Outcome::Undecided(_))
    }

    /// Returns the guarantees that hold or are broken, in the form of [`AnyWorld::verdicts`].
    #[doc(hidden)]
    pub fn decided(outcomes: Outcomes) -> Vec<(Guarantee, Option<Violation>)> {
        let decided = outcomes.into_iter().filter_map(|(guarantee, outcome)| match outcome {
            Outcome::Holds => Some((guarantee, None)),
            Outcome::Broken(violation) => Some((guarantee, Some(violation))),
            Outcome::Undecided(_) | Outcome::Excused(_) => None,
        });
        decided.collect()
    }
}

impl Run {
    /// Plays the run, and judges each guarantee under its own assumptions. Liveness is left out if the run cannot be
    /// finished, and counts as broken only if [more time](Run::prolong) does not help.
    ///
    /// ```
    /// use distsys::scenarios::{Outcome, Run, links};
    ///
    /// let fifo = links::scenarios().into_iter().find(|it| it.name == "fifo-link").unwrap();
    /// let run = Run::new(&fifo, 1);
    /// assert!(run.judge(&fifo).unwrap().iter().all(|(_, it)| *it == Outcome::Holds));
    /// // This link is not made for nodes that recover.
    /// let run = run.with_faults("crashes=2 recovery".parse().unwrap());
    /// assert!(run.judge(&fifo).unwrap().iter().all(|(_, it)| matches!(it, Outcome::Excused(_))));
    /// ```
    pub fn judge(&self, scenario: &Scenario) -> Result<Outcomes, String> {
        self.judge_under(scenario, self.circumstances_in_model(scenario)?)
    }

    /// Like [`Run::judge`], but only these circumstances excuse the run.
    #[doc(hidden)]
    pub fn judge_under(
        &self,
        scenario: &Scenario,
        circumstances: Circumstances,
    ) -> Result<Outcomes, String> {
        let mut world = scenario.open(self)?;
        let is_over = self.finish(&mut *world).is_ok();
        let mut outcomes = scenario.verdict(&mut *world, is_over, circumstances);
        self.allow_more_time(&mut *world, &mut outcomes);
        Ok(outcomes)
    }

    /// Like [`Run::judge`], in a world that has played the run. Only premises excuse it, because a search may be asked to go
    /// beyond the model.
    pub fn judge_by_premises(
        &self,
        scenario: &Scenario,
        world: &mut dyn AnyWorld,
        is_over: bool,
    ) -> Result<Outcomes, String> {
        let mut outcomes = scenario.verdict(world, is_over, self.circumstances(scenario)?);
        self.allow_more_time(world, &mut outcomes);
        Ok(outcomes)
    }

    /// Lets the run go on if only liveness is broken, because chance may delay correct nodes, and judges it again.
    pub(crate) fn allow_more_time(&self, world: &mut dyn AnyWorld, outcomes: &mut Outcomes) {
        let mut broken: Vec<_> = outcomes.iter_mut().filter(|(_, it)| it.is_broken()).collect();
        let is_late = !broken.is_empty() && broken.iter().all(|(it, _)| it.kind == Kind::Liveness);
        if !is_late || self.prolong(world).is_err() {
            return;
        }
        let mut waiting = Waiting::begin(world);
        loop {
            broken.retain_mut(|(guarantee, outcome)| {
                let is_broken = world.breaks(guarantee.name, true).is_some();
                if !is_broken {
                    *outcome = Outcome::Holds;
                }
                is_broken
            });
            if broken.is_empty() || !waiting.outlast_slow_timers(world) {
                return;
            }
        }
    }

    /// Returns the assumption of the model that guarantees of this kind need and the run violates.
    pub fn excuse(&self, scenario: &Scenario, kind: Kind) -> Result<Option<&'static str>, String> {
        let nodes = scenario.parameters(&self.parameters)?.nodes();
        let plan = self.plan(nodes);
        let has_wrong_clock = !keeps_clocks(&plan) || self.drifts_too_far(scenario, &plan)?;
        let of_clocks = has_wrong_clock.then_some("a clock is further off than its node assumes");
        Ok(self.unmet_assumption(scenario, kind)?.or(of_clocks))
    }

    /// Returns whether a request meets a clock that has drifted out of its interval. This counts only where the model has
    /// drift, because other algorithms allow for it themselves.
    fn drifts_too_far(&self, scenario: &Scenario, plan: &[(Time, Fault)]) -> Result<bool, String> {
        let drifts = |(_, fault): &(Time, Fault)| matches!(fault, Fault::Clock(_, clock) if clock.drift_ppm != 0 && clock.uncertainty > 0);
        if !plan.iter().any(drifts) || scenario.allowed_in(self).drift_ppm == 0 {
            return Ok(false);
        }
        let is_wrong = |node: NodeId, now: Time| {
            let mut clock = LocalClock::default();
            for (_, fault) in in_order(plan).into_iter().filter(|(at, _)| *at <= now) {
                match *fault {
                    Fault::Clock(set, new) if set == node => clock = new,
                    Fault::Step(stepped, ahead) if stepped == node => clock.offset += ahead,
                    _ => {}
                }
            }
            let reading = clock.read(now);
            !(reading.earliest..=reading.latest).contains(&(EPOCH + now))
        };
        let pending = scenario.open(self)?.pending();
        let mut requests = pending.iter().filter(|event| matches!(event.id, EventId::Request(_)));
        Ok(requests.any(|request| request.node.is_some_and(|node| is_wrong(node, request.due))))
    }

    /// Returns what premises need to know about the run.
    pub fn circumstances(&self, scenario: &Scenario) -> Result<Circumstances, String> {
        let plan = self.plan(scenario.parameters(&self.parameters)?.nodes());
        let is_crash = |fault: &Fault| {
            use Fault::{Crash, CrashTearing, CrashWithin, LeaveMajority};
            matches!(fault, Crash(_) | CrashWithin(..) | CrashTearing(..) | LeaveMajority(_))
        };
        let Script { crashes, torn, calm, .. } = &self.script;
        let crashes_in_events = !crashes.is_empty() || !torn.is_empty();
        Ok(Circumstances {
            is_drawn: self.version >= GENERATED,
            has_crash: crashes_in_events || in_order(&plan).iter().any(|(_, it)| is_crash(it)),
            has_faults: !plan.is_empty() || crashes_in_events || self.disturbs_network(),
            is_calm: *calm,
            ..Circumstances::default()
        })
    }

    /// Like [`Run::circumstances`], with the assumptions of the model that the run violates.
    #[doc(hidden)]
    pub fn circumstances_in_model(&self, scenario: &Scenario) -> Result<Circumstances, String> {
        Ok(Circumstances {
            against_safety: self.excuse(scenario, Kind::Safety)?,
            against_liveness: self.excuse(scenario, Kind::Liveness)?,
            ..self.circumstances(scenario)?
        })
    }

    fn disturbs_network(&self) -> bool {
        let FaultMenu { network, synchrony, until, .. } = self.menu();
        self.menu() != FaultMenu { synchrony, until, ..FaultMenu::of_network(network) }
            || network.model() != Links::Reliable
            || !self.script.fates.is_empty()
            || !self.script.absent.is_empty()
    }
}

impl Scenario {
    /// Returns the outcome of each guarantee in a world that has played a run. Liveness is left out unless that `is_over`.
    #[doc(hidden)]
    pub fn verdict(
        &self,
        world: &mut dyn AnyWorld,
        is_over: bool,
        mut circumstances: Circumstances,
    ) -> Outcomes {
        // A planned crash may never strike.
        if let Some(trace) = world.simulator().and_then(|it| it.trace.as_ref()) {
            circumstances.has_crash =
                trace.records.iter().any(|it| matches!(it.what, What::Crash { .. }));
        }
        let mut outcomes = world.outcomes(is_over);
        for (guarantee, outcome) in &mut outcomes {
            if let Some(reason) = self.excuse(guarantee, circumstances) {
                *outcome = Outcome::Excused(reason);
            }
        }
        outcomes
    }

    /// Returns the reason why a guarantee of this scenario does not apply to a run.
    #[doc(hidden)]
    pub fn excuse(&self, guarantee: &Guarantee, run: Circumstances) -> Option<&'static str> {
        run.excuse(guarantee.kind, self.premise(guarantee.name))
    }

    /// Returns the premise of the guarantee with this name.
    pub fn premise(&self, guarantee: &str) -> Option<Premise> {
        self.premises.iter().find(|(name, _)| *name == guarantee).map(|(_, premise)| *premise)
    }

    /// Returns the reason why the premise of the guarantee with this name is not met.
    pub fn unmet_premise(&self, guarantee: &str, run: Circumstances) -> Option<&'static str> {
        self.premise(guarantee)?.unmet_in(run)
    }

    /// Gives a premise to guarantees that [`Scenario::with_worlds`] has added.
    #[doc(hidden)]
    #[must_use]
    pub fn given(mut self, premise: Premise, guarantees: &[Guarantee]) -> Self {
        self.premises.extend(guarantees.iter().map(|it| (it.name, premise)));
        self
    }

    /// Stops judging the guarantees that only the course's design owes.
    #[must_use]
    pub fn for_any_design(mut self) -> Self {
        self.promises.retain(|it| !self.of_the_course.contains(it));
        Scenario { is_for_any_design: true, ..self }
    }

    /// Undoes [`Scenario::for_any_design`].
    #[must_use]
    pub fn for_the_course(mut self) -> Self {
        if self.is_for_any_design {
            self.promises.extend(&self.of_the_course);
        }
        Scenario { is_for_any_design: false, ..self }
    }
}
