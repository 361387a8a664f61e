//! A script for problem 4, which leaves the associations to finish without the broker.

use crate::trials::{Director, Situation, Steered};
use distsys::layer::{MILLIS, NodeId, Time};
use templates::Runs;

const BROKER: NodeId = NodeId(0);
/// The time that a director's packets take.
const DELAY: Time = 10 * MILLIS;
/// The number of sets of associations.
const SETS: u64 = 1 << 3;

const ALL_AGREE: Situation = Situation {
    name: "the broker reaches only some associations and stays down, and then all of them restart",
    unless: "",
    class: Runs::Crashes,
    runs: 2 * SETS,
    parameters: &[("scene", 0)],
    script: broker_stops_halfway,
};

/// Chance seldom restarts an association while it is the only one that knows the outcome.
pub(super) const WITHOUT_BROKER: &[Situation] = &[
    ALL_AGREE,
    Situation {
        name: "a tenant refuses, the broker stays down, and all associations restart",
        parameters: &[("scene", 3)],
        ..ALL_AGREE
    },
];

/// The seed selects the broker's last message, `Prepare` or the outcome, and the set of associations that miss it.
fn broker_stops_halfway(director: &mut Director) -> Steered {
    let (round_trips, missing) = (director.seed() / SETS % 2, director.seed() % SETS);
    director.ask(BROKER, 1)?;
    director.wait(round_trips * 2 * DELAY + DELAY / 2)?;
    director.lose(|it| it.from == BROKER && missing & (1 << (it.to.0 - 1)) != 0);
    director.kill(BROKER);
    // No association may pass on what it learns before it restarts.
    director.connect(|from, _| from == BROKER);
    director.wait(DELAY)?;
    director.restart_each(&director.nodes()[1..]);
    director.reached();
    Ok(())
}
