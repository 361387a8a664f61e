//! The algorithms keep their guarantees in random runs with faults, and in small changes of calm runs.

use distsys::scenarios;
use tests::hunts::Trial;

tests::trials! {
    consensus: Trial { scenarios: scenarios::consensus::scenarios, seeds: (10, 200), ..Trial::USUAL };
}
