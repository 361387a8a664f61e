//! The scenarios of `templates::IN_PYTHON`. Each is that of a template, with a Python node in it.

use crate::designs;
use crate::node::{self, Python};
use crate::pickled::Pickled;
use distsys::replication::{AntiEntropy, LastWriterWins};
use distsys::scenarios::shared_data::{map, multi_value};
use distsys::scenarios::{Scenario, broadcasts, commit, links, raft, registers, stores};
use distsys::service::{CausalBroadcast, FairLossLink, FifoBroadcast, ReliableLink};
use grader::foreign::watched_as;
use templates::Template;

type OverNetwork<S> = Python<S, FairLossLink<Pickled>>;
type Make = fn(&'static str) -> Scenario;

/// The greatest number of characters in a line of a label.
const WIDTH: usize = 36;

/// Each template's name, with its scenario for Python and its worked one. `distsys::scenarios::scenarios` has the worked
/// ones, too, but would bring all other algorithms into the module.
const PROJECTS: &[(&str, Make, Make)] = &[
    (
        "fifo-link",
        |name| links::fifo(name, |_| Python::<_, ReliableLink<Pickled>>::new(), links::retransmit),
        |name| links::fifo(name, distsys::link::Fifo::new, links::retransmit),
    ),
    (
        "lamport-total-order",
        |name| broadcasts::total(name, |_| Python::<_, FifoBroadcast<Pickled>>::new()),
        |name| broadcasts::total(name, distsys::broadcast::LamportOrder::new),
    ),
    (
        "abd",
        |name| registers::abd(name, |_, _| OverNetwork::new()),
        |name| registers::abd(name, distsys::quorum::Abd::new),
    ),
    (
        "multi-value-map",
        |name| map(name, "", multi_value, Python::<_, CausalBroadcast<Pickled>>::new),
        |name| map(name, "", multi_value, distsys::crdt::MultiValueMap::new),
    ),
    (
        "raft",
        |name| raft::replicated(name, |_| OverNetwork::new()),
        |name| raft::replicated(name, distsys::raft::course::Raft::new),
    ),
    (
        "two-phase-commit",
        |name| {
            commit::two_phase_with_data(
                name,
                |_, _| OverNetwork::new(),
                |it| it.observed.data.clone(),
            )
        },
        |name| {
            commit::two_phase_with_data(name, distsys::commit::TwoPhaseCommit::new, |it| {
                it.data().clone()
            })
        },
    ),
    (
        "eventual-consistency",
        |name| stores::last_writer(name, |_, _| OverNetwork::new()),
        |name| stores::last_writer(name, AntiEntropy::<char, LastWriterWins<u64>>::new),
    ),
];

/// A project, or a practice problem.
#[derive(Clone, Copy)]
pub(crate) struct Project {
    pub(crate) template: &'static Template,
    own: Make,
    /// The module has no solution of a problem, because a copy of the notebook may hide these.
    worked: Option<Make>,
}

impl Project {
    pub(crate) fn named(name: &str) -> Result<Self, String> {
        if let Some(template) = Template::of_problem(name) {
            let own = |name| designs::scenario(name).expect("each problem has a definition");
            return Ok(Project { template, own, worked: None });
        }
        let found = PROJECTS.iter().copied().find(|project| project.0 == name);
        let (_, own, worked) =
            found.ok_or_else(|| format!("{name} is neither a problem nor a project for Python"))?;
        Ok(Project { template: Template::named(name)?, own, worked: Some(worked) })
    }

    /// Returns the scenario with the reader's nodes.
    pub(crate) fn own(self) -> Scenario {
        let mut own = (self.own)(self.template.scenario).with_worlds(&[], node::open);
        (own.title, own.style.width) = ("your code", WIDTH);
        if let Some(worked) = self.worked() {
            own.model = worked.model;
        }
        watched_as(self.template, own)
    }

    pub(crate) fn worked(self) -> Option<Scenario> {
        Some(watched_as(self.template, self.worked?(self.template.scenario)))
    }
}
