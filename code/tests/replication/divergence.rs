//! The figure that motivates state machine replication: an account over a broadcast without order.

use distsys::broadcast::Direct;
use distsys::draw::Style;
use distsys::draw::annotations::{Annotations, Events};
use distsys::layer::{Layer, MILLIS};
use distsys::link;
use distsys::node::names::{A, B};
use distsys::replication::StateMachine;
use distsys::replication::machines::Account;
use distsys::replication::updates::Banking;
use distsys::service::{BestEffortBroadcast, Machine, Perform};
use distsys::sim::printed::Printed;
use distsys::sim::{Network, World};
use serde::{Deserialize, Serialize};
use tests::golden;

const PENCE_IN_A_POUND: u64 = 100;

/// An account that wrongly claims to need no order.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
struct Unordered(Account);

impl Machine for Unordered {
    type Update = Banking;
    type Needs = BestEffortBroadcast<Banking>;
    fn apply(&mut self, update: &Banking) {
        self.0.apply(update);
    }
}

/// Returns the balance that an indication reports.
fn balance(applied: &Events) -> String {
    let applied = Printed::parse(applied.value().unwrap()).unwrap();
    let pence: u64 = applied.find_field("pence").unwrap().number().unwrap();
    format!("£{}", pence / PENCE_IN_A_POUND)
}

#[test]
fn recorded_two_orders_give_two_balances() {
    let broadcast = Direct::new(2).over(link::Direct::new());
    let node = StateMachine::new(Unordered(Account { pence: 10_000 })).over(broadcast);
    let mut world = World::new(1, vec![node; 2]).with_network(Network::calm());
    world.request_at(MILLIS, A, Perform(Banking::Deposit(1_000)));
    world.request_at(MILLIS, B, Perform(Banking::Interest(10)));
    world.run().unwrap();
    let trace = world.trace().text();
    let run = Events::of(&trace);
    let ends = [A, B].map(|node| run.at(node).deliveries().last());
    assert_eq!(ends.each_ref().map(balance), ["£121", "£120"]);

    let mut annotations = Annotations::new().wrong(&ends[0]).wrong(&ends[1]);
    for (node, name, update) in [(A, "deposit", "deposit £10"), (B, "interest", "add 10%")] {
        let replica = run.at(node);
        annotations = annotations.label(&replica.requests(), update).label(&replica.sends(), name);
    }
    for applied in run.deliveries().each() {
        annotations = annotations.label(&applied, &balance(&applied));
    }
    let caption = "Each replica applies its own update first. The same two updates, in different \
                   orders, leave different balances.";
    golden::check_figure("account-two-orders", caption, &trace, &Style::default(), &annotations);
}
