//! The runs for the practice problems. Their definitions have nearly all of them.

mod drones;
mod recalls;
mod waves;

use super::Trials;
use distsys::scenarios::Scenario;
use templates::Template;

/// Returns the runs of the practice problem with this name, if there is one.
pub(super) fn trials(template: &str) -> Option<Trials> {
    let situations = match template {
        "drones" => drones::TERMS,
        "recalls" => recalls::UNFINISHED,
        _ => &[],
    };
    let trials =
        Trials { once: Scenario::hunts, situations, events: 60_000, scaled: 200, ..Trials::USUAL };
    Template::of_problem(template).map(|_| trials)
}
