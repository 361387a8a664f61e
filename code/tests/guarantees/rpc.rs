use distsys::scenarios;
use tests::hunts::Trial;

tests::trials! {
    rpc: Trial { scenarios: scenarios::rpc::scenarios, seeds: (50, 150), ..Trial::USUAL };
}
