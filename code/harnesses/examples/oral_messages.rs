// Tries the Byzantine generals with A as the commander. A traitor changes, repeats or withholds its reports at random.

#[path = "../../src/algorithms/generals/oral.rs"]
mod oral;

use distsys::generals::{Plan, Report};
use distsys::harness::{Harness, Setup, ideal};
use distsys::layer::names::{A, D};
use distsys::layer::{MILLIS, NodeId, SECONDS, Time};
use distsys::random::{Draws, below};
use distsys::scenarios::definitions;
use distsys::sim::{Delay, Fault, Synchrony};
use distsys::*;

/// The longest delay and the longest pause. A round of a second has room for both.
const BOUND: Time = 450 * MILLIS;

/// Reverses the plan in a report, and sometimes puts another general's name on it.
fn lie(report: &Report, draws: &mut Draws) -> Report {
    let plan = if report.plan == Plan::Attack { Plan::Retreat } else { Plan::Attack };
    let mut path = report.path.clone();
    if let (0, Some(last)) = (below(draws, 2), path.last_mut()) {
        *last = NodeId(below(draws, 4) as u32);
    }
    Report { path, plan }
}

fn main() {
    let nodes = |n, seed| {
        let general = oral::OralMessages::new(n, (n - 1) / 3, SECONDS);
        let mut setup = Setup::over(ideal::reliable_link(), seed, vec![general; n as usize]);
        setup.world.mutator = Some(lie.into());
        let plan = [Plan::Attack, Plan::Retreat][seed as usize % 2];
        setup.with_requests(vec![(MILLIS, A, plan)]).with_settling(4 * SECONDS)
    };
    Harness::of(definitions::oral_messages())
        .runs(2, "four generals are honest", move |seed| nodes(4, seed))
        .runs(30, "the commander of four generals is a traitor", move |seed| {
            nodes(4, seed).with_faults(vec![(0, Fault::Betray(A))])
        })
        .runs(100, "one of the three lieutenants is a traitor", move |seed| {
            nodes(4, seed).with_faults(vec![(0, Fault::Betray(D))])
        })
        .runs(6, "two of seven generals are traitors", move |seed| {
            nodes(7, seed).with_faults(vec![
                (0, Fault::Betray(NodeId(seed as u32 % 3))),
                (0, Fault::Betray(D)),
            ])
        })
        .drawn_runs(100, move |_, seed| {
            let mut setup =
                nodes(4, seed).with_faults(vec![(0, Fault::Betray(NodeId(seed as u32 / 2 % 4)))]);
            setup.world.network.delay = Delay::Uniform(MILLIS, BOUND);
            setup.world.synchrony = Synchrony::Synchronous { bound: BOUND };
            setup
        })
        .check();
}
