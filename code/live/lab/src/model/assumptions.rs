//! Which guarantees apply to a run: each is judged under its own assumptions.

use crate::model::state::State;
use distsys::node::Time;
use distsys::scenarios::{Circumstances, Guarantee, Premise, Run, Scenario};
use distsys::sim::EventId;
use distsys::sim::hand::Move;
use distsys::spec::Kind;

/// The assumptions that a run violates, each as a clause that follows "because".
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Assumptions {
    /// Of safety.
    pub safety: Option<&'static str>,
    /// Of liveness.
    pub liveness: Option<&'static str>,
    /// The guarantees whose premises the run does not meet, each with a sentence about that.
    ruled_out: Vec<(&'static str, String)>,
}

impl State {
    /// Examines the run of this state, which ends at `end`, and whose beginning may be abridged.
    pub(crate) fn circumstances(
        &self,
        run: &Run,
        scenario: &Scenario,
        (end, is_abridged): (Time, bool),
    ) -> Result<Circumstances, String> {
        let run = self.with_moves(run, scenario.parameters(&run.parameters)?.nodes(), end);
        let retimes = |(_, action): (Time, &Move)| {
            matches!(
                action,
                Move::Delay(..) | Move::Take(EventId::Timer { .. } | EventId::Packet(_))
            )
        };
        let is_retimed = self.moves(end).any(retimes);
        let mut circumstances =
            run.circumstances_by_hand(scenario, is_retimed, self.is_directed())?;
        // The checks cannot see the timing of the part that is forgotten.
        circumstances.is_retimed |= is_abridged;
        Ok(circumstances)
    }
}

impl Assumptions {
    /// Returns the assumptions that a run violates in these circumstances.
    pub(crate) fn of(scenario: &Scenario, circumstances: Circumstances) -> Self {
        let unmet = |guarantee: &Guarantee| {
            let premise = scenario.premise(guarantee.name)?;
            let reason = premise.unmet_in(circumstances)?;
            let sentence = match premise {
                Premise::NoFaults | Premise::UsualTiming => {
                    "applies only to runs without faults".into()
                }
                _ => format!("not guaranteed, because {reason}"),
            };
            Some((guarantee.name, sentence))
        };
        Assumptions {
            safety: circumstances.excuse(Kind::Safety, None),
            liveness: circumstances.excuse(Kind::Liveness, None),
            ruled_out: scenario.promises.iter().filter_map(unmet).collect(),
        }
    }

    /// Returns the assumption of this guarantee that the run violates.
    pub fn violated(&self, guarantee: &Guarantee) -> Option<&'static str> {
        if guarantee.kind == Kind::Safety { self.safety } else { self.liveness }
    }

    /// Says why the guarantee is about other runs than this one, if it is.
    pub(crate) fn rule_out(&self, guarantee: &Guarantee) -> Option<String> {
        self.ruled_out.iter().find(|(name, _)| *name == guarantee.name).map(|(_, why)| why.clone())
    }
}
