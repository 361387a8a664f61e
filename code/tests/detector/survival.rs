//! The algorithms keep their guarantees in random runs with faults, and in small changes of calm runs.

use distsys::scenarios;
use tests::hunts::Trial;

tests::trials! {
    detectors: Trial { scenarios: scenarios::detectors::scenarios, seeds: (30, 100), ..Trial::USUAL };
}
