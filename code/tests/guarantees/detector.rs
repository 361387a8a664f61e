use distsys::scenarios;
use tests::hunts::Trial;

tests::trials! {
    detectors: Trial { scenarios: scenarios::detectors::scenarios, seeds: (30, 100), ..Trial::USUAL };
}
