//! Scenarios of the shared maps and texts of chapter 8.

mod ground;
mod maps;
mod texts;

pub use crate::shared_guarantees::{
    WordMap, convergent, exchanged, identified, multi_value, ordered,
};
pub use ground::DefaultStack;
pub use maps::map;
pub use texts::text;

use crate::{Parameter, Run, Scenario, definitions};
use algorithms::crdt::{Fugue, MultiValueMap, OperationMap, StateMap, Text};
use algorithms::transform::ServerOrder;
use contract::model::Links;
use contract::node::SECONDS;
use simulator::{Clocks, FaultMenu, Network, Partitions, Script};

/// Returns the scenarios of the notebook's own algorithms.
pub fn scenarios() -> Vec<Scenario> {
    vec![
        maps::scenario(definitions::operation_map().called("operation-map"), OperationMap::new),
        maps::scenario(definitions::state_map().called("state-map"), StateMap::new),
        maps::scenario(
            definitions::multi_value_map().called("multi-value-map"),
            MultiValueMap::new,
        ),
        texts::scenario(definitions::text().called("text"), |_| Text::new()),
        texts::scenario(definitions::sequence().called("sequence"), |_| Fugue::new()),
        texts::scenario(definitions::transformation().called("transformation"), ServerOrder::new),
    ]
}

/// Parameters of a run of shared data.
pub const PARAMETERS: &[Parameter] = &[
    parameter!(nodes = 3 in 2..=26, "how many nodes"),
    parameter!(changes = 2 in 1..=200, "how many changes each node makes"),
    parameter!(changers = 0 in 0..=26, "how many nodes make changes; 0: all"),
    parameter!(apart = 15 in 0..=1_000, "milliseconds between a node's changes, on average"),
    parameter!(plan = 0 in 0..=1_000_000, "which changes are made"),
    parameter!(variety = 0 in 0..=4, "how many further keys or places the changes use; with any, maps are also read"),
];

/// Returns short runs without faults, of which every small variation can be tried.
fn scenes(scenario: &Scenario) -> Vec<Run> {
    let run = Run::new(scenario, 0).with("nodes", 2).with_script(Script::calm());
    vec![
        run.clone().with("changes", 2).with("changers", 1),
        run.clone().with("changes", 1).with("apart", 0),
        run.clone().with("changes", 2).with("apart", 40),
        run.with("nodes", 3).with("changes", 1).with("apart", 40),
    ]
}

/// Returns runs that reveal bugs, all of them within the model of the scenario.
fn hunts(scenario: &Scenario) -> Vec<Run> {
    assert_eq!(scenario.model.links, Links::FairLoss, "{}", scenario.name);
    let menu = FaultMenu::of_network(Network::fair_loss());
    let partition = FaultMenu {
        partitions: Partitions::symmetric(2),
        pauses: 1,
        until: SECONDS,
        ..menu.clone()
    };
    let clocks =
        FaultMenu { clocks: Clocks { offset: SECONDS, ..Clocks::default() }, ..menu.clone() };
    let crashes = FaultMenu { crashes: 1, until: SECONDS / 20, ..menu.clone() };
    let run = Run::new(scenario, 0).with_faults(menu);
    // Different changes reveal more than different faults, so try many short plans.
    let two = run.clone().with("nodes", 2).with("changes", 4);
    let mut hunts: Vec<_> = (0..40).map(|plan| two.clone().with("plan", plan)).collect();
    hunts.extend((0..4).map(|plan| run.clone().with("changes", 3).with("plan", plan)));
    hunts.extend([
        run.clone().with("nodes", 4).with("plan", 4),
        run.clone().with("changes", 6).with("apart", 120).with_faults(partition),
        run.clone().with("apart", 25).with_faults(crashes),
        run.with("apart", 60).with_faults(clocks),
    ]);
    hunts
}
