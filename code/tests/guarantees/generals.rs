use distsys::scenarios;
use tests::hunts::Trial;

tests::trials! {
    generals: Trial { scenarios: scenarios::generals::scenarios, seeds: (50, 150), ..Trial::USUAL };
}
