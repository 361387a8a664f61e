//! Runs of broadcasts that reveal bugs.

use crate::{Run, Scenario};
use contract::model::Links;
use contract::node::SECONDS;
use simulator::{FaultMenu, Network, Partitions, Script};

/// Returns short runs without faults, of which every small variation can be tried.
pub(super) fn scenes(scenario: &Scenario) -> Vec<Run> {
    let run = Run::new(scenario, 0).with_script(Script::calm());
    vec![
        run.clone().with("messages", 1).with("senders", 1),
        run.clone().with("messages", 2).with("senders", 1),
        run.clone().with("messages", 1).with("senders", 2).with("apart", 15),
        run.clone().with("messages", 1).with("apart", 0),
    ]
}

/// Returns runs that reveal bugs, all of them within the model of the scenario. Broadcasts that
/// need reliable links have retransmission below them.
pub(super) fn hunts(scenario: &Scenario) -> Vec<Run> {
    assert_eq!(scenario.model.links, Links::FairLoss, "{}", scenario.name);
    let menu = FaultMenu::of_network(Network::fair_loss());
    let late = FaultMenu::of_network(Network {
        late_duplication: Network::fair_loss().duplication,
        stale_duplication: Network::fair_loss().duplication,
        ..Network::fair_loss()
    });
    let partition = FaultMenu {
        partitions: Partitions::symmetric(2),
        pauses: 1,
        until: SECONDS,
        ..menu.clone()
    };
    let run = Run::new(scenario, 0).with_faults(menu.clone());
    let mut hunts = vec![
        run.clone(),
        run.clone().with("messages", 3).with("apart", 12),
        run.clone().with("nodes", 4).with("own_late", 1),
        run.clone().with("nodes", 2).with("messages", 4).with_faults(late),
        run.clone().with("messages", 4).with("apart", 150).with_faults(partition),
    ];
    if tolerates_crashes(scenario) {
        let crashes = |most| FaultMenu { crashes: most, until: 60_000_000, ..menu.clone() };
        let one = run.clone().with("messages", 1).with("apart", 7).with_faults(crashes(1));
        let three = run.with("nodes", 4).with("apart", 7).with_faults(crashes(3));
        hunts.extend([one, three]);
    } else {
        // Only one node broadcasts; in the second run, some of the many acknowledgements are late.
        let many = run.clone().with("nodes", 5).with("messages", 3).with("apart", 15);
        hunts.extend([run.with("senders", 1), many.with("senders", 1).with("own_late", 1)]);
    }
    hunts
}

/// Returns whether liveness is guaranteed in runs with crashes. Other scenarios are run with
/// crashes, too, to check their safety: each run is also tried with an ending that only a majority
/// survives.
fn tolerates_crashes(scenario: &Scenario) -> bool {
    let names = ["total_order::validity_without_crash", "total_order::agreement_without_crash"];
    !scenario.promises.iter().any(|guarantee| names.contains(&guarantee.name))
}
