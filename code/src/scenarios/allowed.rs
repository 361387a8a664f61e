//! What the fault generator needs of a scenario: the faults that it allows, and a workload that a seed draws.

use crate::{Parameters, Run, Scenario, Workload, drawn, erased};
use contract::layer::{MILLIS, SECONDS, Timing, Value};
use simulator::erased::Erased;
use simulator::{Allowed, FaultMenu, Network, Partitions, Synchrony};

impl Scenario {
    /// Adapts the faults that follow from the model, for assumptions that a model cannot express.
    pub fn allowing(mut self, allows: fn(&mut Allowed)) -> Self {
        self.setting.allows = allows;
        self
    }

    /// Returns the faults that the generator may add to a run with these parameters.
    pub fn allowed_in(&self, run: &Run) -> Allowed {
        let mut allowed = self.setting.allowed(Allowed::by(self.model));
        allowed.is_adversarial = run.parameters.get(drawn::ADVERSARIAL) == Some(&1);
        // The projects' READMEs promise nothing about the speed of timers.
        if self.is_for_any_design {
            allowed.drift_ppm = 0;
        }
        // The fixed workloads of the course rely on their times.
        if !run.parameters.contains_key(drawn::SEED) && self.setting.named.is_none() {
            allowed.widens_gaps_from = None;
        }
        allowed
    }

    /// Adds a workload for the generator's runs, such as those of [`drawn`]. It gets the number of nodes and a seed.
    ///
    /// # Panics
    ///
    /// Unless the scenario [takes](Scenario::takes) requests of the type `R`.
    pub fn with_drawn<R: Value>(self, workload: fn(u32, u64) -> drawn::Requests<R>) -> Self {
        assert!(self.takes::<R>(), "{} takes requests of another type", self.name);
        let requests = move |p: &Parameters| Ok(erased(workload(p.nodes(), p.get(drawn::SEED))));
        Scenario { drawn: Some(Box::new(requests)), ..self }
    }

    /// Returns whether runs may have the parameter [`drawn::SEED`].
    pub fn has_drawn_workload(&self) -> bool {
        self.drawn.is_some()
    }

    pub(crate) fn workload(&self, parameters: &Parameters) -> Result<Workload<Erased>, String> {
        if let Some(workload) = drawn::sized::workload(self, parameters) {
            return workload;
        }
        match &self.drawn {
            Some(drawn) if parameters.0.contains_key(drawn::SEED) => drawn(parameters),
            _ => (self.requests)(parameters),
        }
    }
}

/// Returns the hunts of a scenario that names none: the menu of its definition, or else a run without faults and one with
/// each kind that its model allows.
pub(crate) fn hunts_of_model(scenario: &Scenario) -> Vec<Run> {
    let (run, bound) = (Run::new(scenario, 0), 20 * MILLIS);
    if let Some(named) = &scenario.setting.named {
        return vec![run.with_faults(named.menu.clone())];
    }
    let allowed = scenario.allowed_in(&run);
    let synchrony = match allowed.timing {
        Timing::Synchronous => Synchrony::Synchronous { bound },
        Timing::PartiallySynchronous => {
            Synchrony::PartiallySynchronous { bound, stable_from: SECONDS }
        }
        Timing::Asynchronous => Synchrony::Asynchronous,
    };
    let plain = FaultMenu { synchrony, ..FaultMenu::default() };
    let faulty = FaultMenu {
        network: if allowed.loss { Network::fair_loss() } else { Network::reliable() },
        partitions: Partitions::symmetric(allowed.cuts.into()),
        pauses: allowed.pauses.into(),
        crashes: allowed.crashes.min(2),
        recovery: allowed.recovery,
        ..plain.clone()
    };
    vec![run.clone().with_faults(plain), run.with_faults(faulty)]
}
