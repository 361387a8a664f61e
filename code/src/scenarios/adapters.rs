//! Scenarios of the small layers that the lectures use beside the algorithms.

use crate::definitions::{of_sends, of_steps, of_words};
use crate::{Parameter, Parameters, Scenario, broadcasts, drawn, links, logical};
use algorithms::broadcast::{Direct, NobodyCrashes};
use algorithms::clock::logical::Unaware;
use algorithms::clock::{DurableLamport, Wall};
use algorithms::link::Retransmit;
use contract::layer::Layer;

const NODES: &[Parameter] = &[parameter!(nodes = 3 in 2..=9, "how many nodes")];

pub(crate) fn scenarios() -> Vec<Scenario> {
    let wall = of_steps("wall-clock", "Timestamps from physical clocks");
    vec![
        logical::scenario(wall.owing(vec![logical::every_event_stamped()]), |_| Wall::new()),
        stamped_link(),
        nobody_crashes(),
    ]
}

/// A link keeps its guarantees when a logical clock is put below it.
fn stamped_link() -> Scenario {
    let nodes = |p: &Parameters| {
        let clock = Unaware::new().over(DurableLamport::new());
        vec![Retransmit::new(p.nodes()).over(clock); p.nodes() as usize]
    };
    let definition = of_sends("stamped-link", "A link over a logical clock");
    let definition = definition.owing(links::reliable_guarantees());
    Scenario::of(definition, NODES, nodes, |p| Ok(drawn::sends(p.nodes(), 0)))
}

fn nobody_crashes() -> Scenario {
    let nodes = |p: &Parameters| {
        let direct = Direct::new(p.nodes()).over(Retransmit::new(p.nodes()));
        vec![NobodyCrashes::new().over(direct); p.nodes() as usize]
    };
    // A crash can break agreement, so only the guarantees of the direct broadcast are left.
    let mut guarantees = broadcasts::guarantees::reliable();
    guarantees.retain(|it| !it.promise.name.ends_with("agreement"));
    let definition = of_words("nobody-crashes", "Direct broadcast in place of a reliable one");
    Scenario::of(definition.owing(guarantees), NODES, nodes, |p| {
        Ok(drawn::broadcasts(p.nodes(), 0))
    })
}
