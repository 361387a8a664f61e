//! The algorithms keep their guarantees in random runs with faults, and in small changes of calm runs.

use distsys::scenarios;
use tests::hunts::Trial;

tests::trials! {
    generals: Trial { scenarios: scenarios::generals::scenarios, seeds: (50, 150), ..Trial::USUAL };
}
