//! Which guarantees apply to a run: each is judged under its own assumptions.

use crate::model::state::State;
use distsys::node::Time;
use distsys::scenarios::{Circumstances, Guarantee, Run, Scenario};
use distsys::sim::fault::in_order;
use distsys::sim::hand::Move;
use distsys::sim::{EventId, Fault};
use distsys::spec::Kind;

/// The assumptions that a run violates, each as a clause that follows "because".
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Assumptions {
    /// Of safety.
    pub safety: Option<&'static str>,
    /// Of liveness.
    pub liveness: Option<&'static str>,
    /// The guarantees whose checks cannot see that a reader has changed the timing.
    ruled_out: Vec<&'static str>,
}

impl Assumptions {
    /// Examines the run of this state, which ends at `end`, and whose beginning may be abridged.
    pub(crate) fn of(
        state: &State,
        run: &Run,
        scenario: &Scenario,
        (end, is_abridged): (Time, bool),
    ) -> Result<Self, String> {
        let nodes = scenario.parameters(&run.parameters)?.nodes();
        let run = state.with_moves(run, nodes, end);
        let faults = run.plan(nodes);
        let retimes = |(_, action): (Time, &Move)| {
            matches!(
                action,
                Move::Delay(..) | Move::Take(EventId::Timer { .. } | EventId::Packet(_))
            )
        };
        let is_retimed = state.moves(end).any(retimes);
        let is_synchronous = scenario.model.timing == distsys::model::Timing::Synchronous;
        let of_time =
            (is_retimed && is_synchronous).then_some("the algorithm assumes a bound on delays");
        let lasting = if state.is_directed() { lasting_fault(&faults) } else { None };
        let in_model = run.circumstances_in_model(scenario)?;
        let safety = in_model.excuse(Kind::Safety, None).or(of_time);
        let liveness = safety.or(lasting).or(in_model.excuse(Kind::Liveness, None));
        let mut timing = Circumstances::default();
        timing.is_retimed = is_retimed || is_abridged;
        let excused = scenario.promises.iter().filter(|it| scenario.excuse(it, timing).is_some());
        let ruled_out = excused.map(|guarantee| guarantee.name).collect();
        Ok(Assumptions { safety, liveness, ruled_out })
    }

    /// Returns the assumption of this guarantee that the run violates.
    pub fn violated(&self, guarantee: &Guarantee) -> Option<&'static str> {
        if guarantee.kind == Kind::Safety { self.safety } else { self.liveness }
    }

    /// Whether the guarantee is about other runs than this one.
    pub(crate) fn rule_out(&self, guarantee: &Guarantee) -> bool {
        self.ruled_out.contains(&guarantee.name)
    }
}

/// Names a cut or a pause that does not end.
fn lasting_fault(faults: &[(Time, Fault)]) -> Option<&'static str> {
    let (mut cuts, mut paused) = (Vec::new(), Vec::new());
    for (_, fault) in in_order(faults) {
        match fault {
            Fault::Cut(from, to) => {
                cuts.extend(from.iter().flat_map(|a| to.iter().map(move |b| (a, b))))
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
