//! The scenario of Raft with CheckQuorum, in the two partial partitions of its lesson.

use super::plan::Plan;
use crate::broadcasts::Word;
use crate::{Parameter, Run, Scenario, definitions};
use contract::layer::{Layer, MILLIS, NodeId, SECONDS};
use contract::node::names::{A, B, C, D, E};
use contract::service::{LogCall, ReplicatedLog};
use simulator::Node;

const PARAMETERS: &[Parameter] = &[parameter!(nodes = 5 in 5..=5, "how many nodes")];

/// The times at which the links fail and heal, in milliseconds.
const CUT: (u64, u64) = (2_000, 9_000);

/// Builds the scenario of a log whose leader checks its quorum. `log` gets the number of nodes, and the members.
#[doc(hidden)]
pub fn with_check_quorum<N>(name: &'static str, log: fn(u32, Vec<NodeId>) -> N) -> Scenario
where
    N: Node + Layer<Implements = ReplicatedLog<Word, u64>>,
{
    let nodes = move |_: &_| vec![log(5, NodeId::all(5).collect()); 5];
    let append = |at, node, word: &str| (at, node, LogCall::Append(word.to_owned()));
    let workload = move |_: &_| Ok(vec![append(SECONDS, A, "a"), append(7 * SECONDS, B, "b")]);
    Scenario::of(definitions::raft_check_quorum().called(name), PARAMETERS, nodes, workload)
        .with_hunts(|scenario| vec![run(scenario, Plan::default())], partitions)
        .with_style(super::style())
}

/// D can send to every node but hears from none, or is connected only to B while E is down.
fn partitions(scenario: &Scenario) -> Vec<Run> {
    let deaf = Plan::default().cut(&[A, B, C, E], &[D], CUT);
    let one_follower = Plan::default().down(E, CUT.0, CUT.1).apart(&[D], &[A, C], CUT);
    [deaf, one_follower].map(|plan| run(scenario, plan)).into()
}

/// Lets D be the first to stand for election. Later timeouts are random.
fn run(scenario: &Scenario, plan: Plan) -> Run {
    let plan = [A, B, C, E].into_iter().fold(plan, |plan, node| plan.waits(node, 1, 900));
    let mut run = Run { parameters: [].into(), ..plan.waits(D, 1, 500).run(scenario, 5) };
    run.faults = run.menu();
    run.faults.synchrony = simulator::Synchrony::PartiallySynchronous {
        bound: 100 * MILLIS,
        stable_from: CUT.1 * MILLIS,
    };
    run.script.calm = false;
    run
}
