//! The algorithms keep their guarantees in random runs with faults, and in small changes of calm runs.

use distsys::scenarios;
use distsys::sim::marks;
use tests::hunts::Trial;

tests::trials! {
    commit: Trial {
        scenarios: scenarios::commit::scenarios,
        seeds: (20, 100),
        marks: &[marks::OVERTAKEN, marks::CRASH, marks::PAUSE],
        indications: &[", Commit)", ", Abort)"],
        ..Trial::USUAL
    };
}
