use distsys::scenarios;
use tests::hunts::Trial;

tests::trials! {
    clocks: Trial { scenarios: scenarios::clocks::scenarios, seeds: (25, 100), ..Trial::USUAL };
    logical: Trial { scenarios: scenarios::logical::scenarios, seeds: (50, 200), ..Trial::USUAL };
}
