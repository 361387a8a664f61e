//! The search for runs that go wrong.

use crate::model::chapter::Chapter;
use crate::model::lab::Lab;
use crate::model::search::{Aim, Aimed, Hunt, Zoo};
use crate::model::state::State;
use distsys::scenarios::{Run, Scenario};
use distsys::search::{Find, Search, Tried, smaller_verdict};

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
        let safe_to_show = |find: Find| {
            let Find::Judged(verdict) = find else { return None };
            let is_fair =
                verdict.error.is_none() && verdict.run.stays_within(&scenario) == Ok(true);
            Some(lab.state(verdict.run)).filter(|state| is_fair && state.check(self).is_ok())
        };
        let names = scenario.promises.iter().map(|it| it.name);
        let mut search = Search::among(&scenario, self.hunts(lab, &scenario))?.only(names);
        for seed in *from..from.saturating_add(*seeds) {
            let mut found = search.find(|it| it.repeat([seed]))?.and_then(safe_to_show);
            // The runs of menus are shorter and easier to read, so the generator joins in only after some of them.
            if found.is_none() && seed >= SEEDS_OF_MENUS_ALONE && scenario.setting().named.is_none()
            {
                found = search.find(|it| it.draw([seed]))?.and_then(safe_to_show);
            }
            if found.is_some() {
                return Ok(found);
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
        let circumstances = state.run.circumstances(&scenario)?.of_shrunk_run();
        let verdict = state.run.verdict_under(&scenario, circumstances)?;
        verdict.blamed().ok_or("this run breaks no guarantee")?;
        let smallest = smaller_verdict(&scenario, &verdict)?.unwrap_or(verdict);
        Ok(self.lab(&state.lab)?.state(smallest.run))
    }
}

impl Lab {
    /// Returns the state for a run that a search has found. It contains no typed text.
    fn state(&self, run: Run) -> State {
        State { run, typed: None, ..State::of(self) }
    }
}
