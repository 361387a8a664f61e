//! The algorithms keep their guarantees in random runs with faults, and in small changes of calm runs.

use distsys::scenarios;
use tests::hunts::Trial;

tests::trials! {
    clocks: Trial { scenarios: scenarios::clocks::scenarios, seeds: (25, 100), ..Trial::USUAL };
    logical: Trial { scenarios: scenarios::logical::scenarios, seeds: (50, 200), ..Trial::USUAL };
}
