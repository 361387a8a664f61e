//! The search for runs that go wrong.

use crate::model::chapter::Chapter;
use crate::model::lab::Lab;
use crate::model::search::{Aim, Aimed, Hunt, Zoo};
use crate::model::state::State;
use distsys::scenarios::{Run, Scenario};
use distsys::search::{Search, Tried, smallest};

const SEEDS_OF_MENUS_ALONE: u64 = 20;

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
        let safe_to_show = |run: &Run| {
            let report = run.report(&scenario).ok();
            report.is_some_and(|it| it.promised && it.error.is_none() && it.broken().is_some())
                && lab.state(run.clone()).check(self).is_ok()
        };
        let names = scenario.promises.iter().map(|it| it.name);
        let mut search = Search::among(&scenario, self.hunts(lab, &scenario))?.only(names);
        for seed in *from..from.saturating_add(*seeds) {
            let mut found = search.repeat([seed])?.filter(safe_to_show);
            // The runs of menus are shorter and easier to read, so the generator joins in only after some of them.
            if found.is_none() && seed >= SEEDS_OF_MENUS_ALONE && scenario.setting().named.is_none()
            {
                found = search.draw([seed])?.filter(safe_to_show);
            }
            if let Some(run) = found {
                return Ok(Some(lab.state(run)));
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
        let mut search = Search::among(&scenario, self.hunts(lab, &scenario))?.with_seed(aim.seed);
        let found = search.aim(aim.events)?.filter(|run| run.stays_within(&scenario) == Ok(true));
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
