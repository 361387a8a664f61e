//! The search for runs that go wrong.

use crate::model::chapter::Chapter;
use crate::model::lab::Lab;
use crate::model::search::{Aim, Aimed, Hunt, Zoo};
use crate::model::state::State;
use distsys::scenarios::{Report, Run, Scenario, search};
use distsys::search::{Guided, Tried, smallest};

impl Zoo {
    pub(crate) const fn of(topics: &'static [(zoo::Topic, zoo::Maker)]) -> Self {
        Zoo { topics, hunt: Chapter::first_broken, aim: Chapter::aim, shrink: Chapter::smallest }
    }
}

impl Chapter {
    /// Returns the broken variants, if this module contains them.
    pub(crate) fn zoo(&self) -> Result<Zoo, String> {
        self.zoo.ok_or_else(|| "nothing is broken here".to_string())
    }

    /// The first run that breaks a guarantee.
    fn first_broken(&self, hunt: &Hunt) -> Result<Option<State>, String> {
        let Hunt { lab, scenario, from, seeds } = hunt;
        let lab = self.lab(lab)?;
        let scenario = self.scenario(scenario)?;
        let hunts = self.hunts(lab, &scenario);
        let breaks = |report: &Report| {
            report.promised && report.error.is_none() && report.broken().is_some()
        };
        for seed in *from..from.saturating_add(*seeds) {
            for hunt in &hunts {
                if let Some((run, _)) = search(&scenario, hunt, [seed], breaks)? {
                    return Ok(Some(lab.state(run)));
                }
            }
        }
        Ok(None)
    }

    /// Returns those of the scenario's runs with faults that the lab can show.
    fn hunts(&self, lab: &Lab, scenario: &Scenario) -> Vec<Run> {
        scenario
            .hunts()
            .into_iter()
            .filter(|run| lab.state(run.clone()).check(self).is_ok())
            .collect()
    }

    /// Aims faults at those runs.
    fn aim(&self, aim: &Aim) -> Result<Aimed, String> {
        let (lab, scenario) = (self.lab(&aim.lab)?, self.scenario(&aim.scenario)?);
        let mut search = Guided::new(&scenario, self.hunts(lab, &scenario), aim.seed);
        let found =
            search.search(aim.events)?.filter(|run| run.stays_within(&scenario) == Ok(true));
        let tried = aim.tried.iter().cloned().fold(search.tried, Tried::merge);
        Ok(Aimed { found: found.map(|run| lab.state(run)), says: tried.to_string(), tried })
    }

    /// The smallest run found that breaks the guarantee that this one breaks.
    fn smallest(&self, state: &State) -> Result<State, String> {
        state.check(self)?;
        let scenario = self.scenario(&state.run.subject)?;
        let report = state.run.report(&scenario)?;
        let (guarantee, _) = report.broken().ok_or("this run breaks no guarantee")?;
        let (run, _) = smallest(&scenario, &state.run, guarantee.name)?;
        Ok(self.lab(&state.lab)?.state(run))
    }
}

impl Lab {
    /// Returns the state for a run that a search has found. It contains no typed text.
    fn state(&self, run: Run) -> State {
        State { run, typed: None, ..State::of(self) }
    }
}
