//! The scenarios in which a program's files are judged thoroughly, under `cargo book serve` and on a published site.
//!
//! An edited file is a mutant. Its harness names the definitions, and the catalogue knows how to put the file into
//! the scenario of each.

use std::collections::BTreeSet;

use catalogue::{Place, places};
use snippets::bundle::tokens::tokens_of_piece;
use snippets::editable::{File, Program};

/// The folder of the files that are judged.
const ALGORITHMS: &str = "code/src/algorithms/";

/// One file of a program in one scenario.
pub struct Placement {
    /// The path of the file's module in the program, such as `crate::fifo`.
    pub module: String,
    /// The file and the scenario, with the expression that makes it.
    pub place: &'static Place,
}

impl Placement {
    /// Returns whether some code has each variant of an enum that this placement names. A bare starter may lack one.
    pub fn fits(&self, code: &str) -> bool {
        let tokens = tokens_of_piece(code);
        let paths = self.place.graded().split("{mutant}::").skip(1);
        let names = paths.filter_map(|it| it.split([',', ')', '(']).next()?.split("::").nth(1));
        let mut variants = names.filter(|it| it.starts_with(char::is_uppercase));
        variants.all(|name| tokens.iter().any(|it| it.is(name)))
    }
}

/// Returns each way to put a file of a program into a scenario that it mentions.
pub fn placements(program: &Program) -> Vec<Placement> {
    let (mut all, scenarios) = (Vec::<Placement>::new(), defined_in(&program.files[0].text));
    for file in &program.files {
        let is_its = |place: &&Place| {
            Some(place.module) == algorithm_of(file) && scenarios.contains(place.scenario)
        };
        for place in places().filter(is_its) {
            all.push(Placement { module: format!("crate{}", file.module), place });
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

#[cfg(test)]
mod tests {
    use super::*;
    use front::project::Project;

    #[test]
    fn a_bare_starter_is_judged_only_in_the_variant_that_it_has() {
        let (project, main) =
            (Project::find().unwrap(), "code/harnesses/examples/fifo_link_recovery.rs");
        let read = |starter| Program::read(&project, main, starter, &|_| ()).unwrap();
        let all = placements(&read(None));
        let fitting = |program: Program| {
            let code = program.joined();
            all.iter().filter(|it| it.fits(&code)).map(|it| it.place.scenario).collect::<Vec<_>>()
        };
        assert_eq!(fitting(read(None)).len(), 2);
        assert_eq!(
            fitting(read(Some("code/harnesses/starters/bare/durable.rs"))),
            ["fifo-link-at-most-once"]
        );
    }
}
