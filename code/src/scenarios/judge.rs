//! The reasons that excuse a run.

use crate::{Circumstances, GENERATED, Guarantee, Premise, Run, Scenario};
use contract::layer::{NodeId, Time};
use contract::model::{Links, Timing};
use properties::Kind;
use properties::outcome::Outcome;
use simulator::EventId;
use simulator::clock::{EPOCH, LocalClock};
use simulator::fault::{in_order, keeps_clocks};
use simulator::{Fault, FaultMenu, Script};

/// Guarantees, each with its outcome.
pub type Outcomes = Vec<(Guarantee, Outcome)>;

impl Run {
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

    /// Like [`Run::circumstances_in_model`], for a run that a reader sees in a lab. The reader may have changed its timing,
    /// and if the run `is_directed`, may have begun faults that never end.
    #[doc(hidden)]
    pub fn circumstances_by_hand(
        &self,
        scenario: &Scenario,
        is_retimed: bool,
        is_directed: bool,
    ) -> Result<Circumstances, String> {
        let in_model = self.circumstances_in_model(scenario)?.of_shrunk_run();
        let plan = self.plan(scenario.parameters(&self.parameters)?.nodes());
        let breaks_bound = is_retimed && scenario.model.timing == Timing::Synchronous;
        let of_time = breaks_bound.then_some("the algorithm assumes a bound on delays");
        let lasting = lasting_fault(&plan).filter(|_| is_directed);
        let against_safety = in_model.against_safety.or(of_time);
        let against_liveness = against_safety.or(lasting).or(in_model.against_liveness);
        Ok(Circumstances { is_retimed, against_safety, against_liveness, ..in_model })
    }

    fn disturbs_network(&self) -> bool {
        let FaultMenu { network, synchrony, until, .. } = self.menu();
        self.menu() != FaultMenu { synchrony, until, ..FaultMenu::of_network(network) }
            || network.model() != Links::Reliable
            || !self.script.fates.is_empty()
            || !self.script.absent.is_empty()
    }
}

/// Names a cut or a pause that does not end.
fn lasting_fault(faults: &[(Time, Fault)]) -> Option<&'static str> {
    let (mut cuts, mut paused) = (Vec::new(), Vec::new());
    for (_, fault) in in_order(faults) {
        match fault {
            Fault::Cut(from, to) => {
                cuts.extend(from.iter().flat_map(|a| to.iter().map(move |b| (a, b))));
            }
            Fault::Heal(from, to) => cuts.retain(|(a, b)| !from.contains(a) || !to.contains(b)),
            Fault::Pause(node) => paused.push(node),
            Fault::Resume(node) | Fault::Crash(node) => paused.retain(|it| *it != node),
            _ => {}
        }
    }
    if !cuts.is_empty() {
        Some("a link is cut")
    } else if !paused.is_empty() {
        Some("a node is paused")
    } else {
        None
    }
}

impl Scenario {
    /// Returns the reason why a guarantee of this scenario does not apply to a run.
    #[doc(hidden)]
    pub fn excuse(&self, guarantee: &Guarantee, run: Circumstances) -> Option<&'static str> {
        run.excuse(guarantee.kind, self.premise(guarantee.name))
    }

    /// Returns the premise of the guarantee with this name.
    pub fn premise(&self, guarantee: &str) -> Option<Premise> {
        self.premises.iter().find(|(name, _)| *name == guarantee).map(|(_, premise)| *premise)
    }

    /// Gives a premise to guarantees that [`Scenario::with_worlds`] has added.
    #[doc(hidden)]
    #[must_use]
    pub fn given(mut self, premise: Premise, guarantees: &[Guarantee]) -> Self {
        self.premises.extend(guarantees.iter().map(|it| (it.name, premise)));
        self
    }

    /// Judges safety only up to the planned end of a run, as the steps of a graded project do.
    #[doc(hidden)]
    #[must_use]
    pub fn with_safety_as_planned(self) -> Self {
        Scenario { owes_safety_in_waits: false, ..self }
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
