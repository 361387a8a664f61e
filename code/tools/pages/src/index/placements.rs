//! The scenarios in which a program's files are judged thoroughly, under `cargo book serve` and on a published site.
//!
//! An edited file is a mutant. Its harness names the definitions, and a project or the zoo knows how to put the file into
//! the scenario of each.

use std::collections::BTreeSet;

use snippets::editable::{File, Program};

use super::zoo::{Place, places};

/// The folder of the files that are judged.
const ALGORITHMS: &str = "code/src/algorithms/";

/// One file of a program in one scenario.
pub struct Placement {
    /// The path of the file's module in the program, such as `crate::fifo`.
    pub module: String,
    /// The file and the scenario, with the expression that makes it.
    pub place: Place,
}

/// Returns each way to put a file of a program into a scenario that it mentions.
pub fn placements(program: &Program) -> Vec<Placement> {
    let (mut all, scenarios) = (Vec::<Placement>::new(), defined_in(&program.files[0].text));
    for file in &program.files {
        let is_its = |place: &&Place| {
            Some(place.module) == algorithm_of(file) && scenarios.contains(place.scenario)
        };
        for &place in places().filter(is_its) {
            let made_by = boundaries::made_by(place.module, place.scenario, place.made_by);
            let place = Place { made_by, ..place };
            if all.iter().all(|it| it.place != place) {
                all.push(Placement { module: format!("crate{}", file.module), place });
            }
        }
    }
    all
}

/// Returns the modules of the course in a program that no scenario is made with, and that no other module imports.
pub fn unreached(program: &Program, placements: &[Placement]) -> Vec<String> {
    let is_reached = |File { module, .. }: &File| {
        let import = format!("super{module}::");
        placements.iter().any(|it| it.module == format!("crate{module}"))
            || program.files.iter().any(|it| it.text.contains(&import))
    };
    let files = program.files.iter().filter(|it| algorithm_of(it).is_some() && !is_reached(it));
    files.map(|file| file.module.clone()).collect()
}

/// Returns whether a file is one of the course's algorithms, and not a part of its harness.
pub fn is_algorithm(file: &File) -> bool {
    file.path.starts_with(ALGORITHMS)
}

/// Returns a file's path below the course's algorithms. A submodule has none, because it is judged with its parent.
fn algorithm_of(file: &File) -> Option<&str> {
    let is_submodule = file.module.matches("::").count() > 1;
    file.path.strip_prefix(ALGORITHMS).filter(|_| !is_submodule)
}

/// Returns the names of the scenarios that a program's `Harness::of` or `Harness::scenario` can mean.
pub fn defined_in(code: &str) -> BTreeSet<&'static str> {
    let is_mentioned = |name: &&str| {
        code.contains(&format!("definitions::{}(", name.replace('-', "_")))
            || code.contains(&format!("{name:?}"))
    };
    places().map(|place| place.scenario).filter(is_mentioned).collect()
}
