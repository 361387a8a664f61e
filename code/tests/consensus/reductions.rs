//! The reductions between consensus and total order broadcast, in figures for the page.

use distsys::beside::Beside;
use distsys::broadcast::{Direct, Fifo, Leader, NobodyCrashes};
use distsys::consensus::{FromTotalOrder, ToTotalOrder};
use distsys::draw::annotations::{Annotations, Events};
use distsys::draw::board::{self, Position};
use distsys::draw::figure::framed;
use distsys::layer::{Layer, MILLIS, Value};
use distsys::link;
use distsys::node::names::{A, B, C};
use distsys::scenarios::consensus::style;
use distsys::service::{Broadcast, Consensus, Propose};
use distsys::sim::printed::Printed;
use distsys::sim::{Network, Node, Script, What, World};
use tests::golden;

/// Consensus over a total order broadcast that A leads.
fn consensus<V: Value>() -> impl Node<Implements = Consensus<V>> {
    let direct = || link::Direct::new();
    let told = Fifo::new(3).over(NobodyCrashes::new().over(Direct::new(3).over(direct())));
    FromTotalOrder::new()
        .over(Leader::new(A).over(Beside::new(link::Fifo::new(3).over(link::Direct::new()), told)))
}

fn calm<N: Node>(node: N) -> World<N> {
    World::new(0, vec![node; 3]).with_network(Network::calm()).with_script(Script::calm())
}

#[test]
fn what_is_delivered_first_is_decided() {
    let mut world = calm(consensus());
    world.request_at(MILLIS, C, Propose { instance: 1, value: "Ann" });
    world.request_at(3 * MILLIS, B, Propose { instance: 1, value: "Bob" });
    world.run().unwrap();
    let trace = world.trace();
    let decided = trace.records.iter().filter_map(|record| match &record.what {
        What::Deliver { indication } => Some((record.node, indication.value)),
        _ => None,
    });
    assert_eq!(decided.map(|(_, value)| value).collect::<Vec<_>>(), ["Ann"; 3]);
    let caption = "Every node delivers Ann before Bob, so every node decides on Ann. The faint \
                   arrows are the packets of the total order broadcast.";
    let trace = trace.text();
    let run = Events::of(&trace);
    let mut annotations = Annotations::new()
        .fade(&run.sends())
        .label(&run.requests().at(C), "propose Ann")
        .label(&run.requests().at(B), "propose Bob")
        .label(&run.deliveries(), "Ann is first: decide Ann");
    for second in run.receipts().containing("Bob").each() {
        annotations = annotations.instant(&second, "Bob is second: ignore");
    }
    golden::check_figure("consensus-by-broadcast", caption, &trace, &style(), &annotations);
}

/// Returns the position and the message in a packet with a proposal.
fn proposal(packet: &str) -> (usize, String) {
    let packet = Printed::parse(packet).unwrap();
    let proposal = packet.inside("First").unwrap().part(0).unwrap();
    let message = proposal.find_field("msg").unwrap().text();
    (proposal.part(0).unwrap().number().unwrap(), message.trim_matches('"').to_string())
}

#[test]
fn what_loses_its_position_is_proposed_again() {
    let mut world = calm(ToTotalOrder::new().over(consensus()));
    world.request_at(MILLIS, C, Broadcast { msg: "m1" });
    world.request_at(3 * MILLIS, B, Broadcast { msg: "m2" });
    world.run().unwrap();
    let trace = world.trace();
    let delivered = trace.records.iter().filter_map(|record| match &record.what {
        What::Deliver { indication } => Some((record.node, indication.msg)),
        _ => None,
    });
    let delivered: Vec<_> = delivered.collect();
    for node in [A, B, C] {
        let here: Vec<_> = delivered.iter().filter(|it| it.0 == node).map(|it| it.1).collect();
        assert_eq!(here, ["m1", "m2"]);
    }
    let winners = delivered.iter().filter(|(node, _)| *node == A);
    let mut positions: Vec<_> = winners
        .map(|(_, msg)| Position { proposals: Vec::new(), winner: msg.to_string() })
        .collect();
    let trace = trace.text();
    for send in Events::of(&trace).sends().containing("First").each() {
        let (position, message) = proposal(send.value().unwrap());
        positions[position - 1].proposals.push((send.record().unwrap().node.to_string(), message));
    }
    let proposals: Vec<_> = positions.iter().map(|position| position.proposals.len()).collect();
    assert_eq!(proposals, [2, 1]);
    let caption = "Each position has its own instance of consensus. m2 loses position 1, so B \
                   proposes it again for position 2.";
    let name = "total-order-by-consensus";
    golden::check(&format!("{name}.txt"), &trace.to_string());
    golden::check(&format!("{name}.html"), &framed(name, &board::positions(&positions), caption));
}

#[test]
fn recorded_a_message_loses_every_position_until_the_other_broadcasts_cease() {
    for rivals in [1, 10, 100] {
        // A leads the underlying broadcast, so its proposals arrive first.
        let mut world = calm(ToTotalOrder::new().over(consensus()));
        for _ in 0..rivals {
            world.request_at(MILLIS, A, Broadcast { msg: "rival" });
        }
        world.request_at(MILLIS, B, Broadcast { msg: "loser" });
        world.run().unwrap();
        let trace = world.trace();
        assert_eq!(trace.delivered(B).iter().position(|it| it.0 == B), Some(rivals));
    }
}
