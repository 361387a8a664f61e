//! The runs R4.3 to R4.9: their times, their deliveries, and the services that allow them.

use distsys::broadcast::{Causal, Direct, Eager, Fifo, Gossip, LamportOrder, NobodyCrashes};
use distsys::draw::annotations::{Annotations, Events};
use distsys::draw::figure::framed;
use distsys::draw::{Layers, Style};
use distsys::layer::{Layer, MILLIS, NodeId};
use distsys::lectures::broadcasts::{self as drawn, Word};
use distsys::lectures::{CourseRun, arrivals};
use distsys::link;
use distsys::node::names::{A, B, C};
use distsys::service::{Broadcast, Deliver};
use distsys::sim::trace::Terms;
use distsys::sim::{Fault, Network, Record, Script, Trace, What, World, WorldOf};
use distsys::spec::{causal_broadcast, fifo_broadcast, reliable_broadcast, total_order};
use std::collections::BTreeSet;
use tests::golden;

/// Returns the deliveries of each node with their times in milliseconds.
fn deliveries<V>(trace: &Trace<V>) -> [Vec<(u64, Word)>; 3]
where
    V: Terms<Request = Broadcast<Word>, Indication = Deliver<Word>>,
{
    [A, B, C].map(|node| {
        let records = trace.records.iter().filter(|record| record.node == node);
        let delivered = records.filter_map(|record| match &record.what {
            What::Deliver { indication } => Some((record.at / MILLIS, indication.msg)),
            _ => None,
        });
        delivered.collect()
    })
}

/// Returns which of FIFO, causal, total order and FIFO-total order broadcast allow the run.
fn allowed<V>(trace: &Trace<V>) -> Vec<&'static str>
where
    V: Terms<Request = Broadcast<Word>, Indication = Deliver<Word>>,
{
    assert_eq!(reliable_broadcast::no_creation(trace), Ok(()));
    assert_eq!(reliable_broadcast::no_duplication(trace), Ok(()));
    assert_eq!(reliable_broadcast::validity(trace), Ok(()));
    assert_eq!(reliable_broadcast::agreement(trace), Ok(()));
    let fifo = fifo_broadcast::order(trace).is_ok();
    let causal = causal_broadcast::order(trace).is_ok();
    let total = total_order::same_order(trace).is_ok();
    assert_eq!(total, total_order::prefix(trace).is_ok(), "all is delivered everywhere");
    let services =
        [("FIFO", fifo), ("causal", causal), ("total", total), ("FIFO-total", fifo && total)];
    services.into_iter().filter(|(_, allows)| *allows).map(|(name, _)| name).collect()
}

#[test]
fn recorded_r4_3_is_allowed_by_fifo_broadcast_and_not_by_causal_broadcast() {
    let trace = drawn::fifo();
    assert_eq!(
        deliveries(&trace),
        [
            vec![(0, "m1"), (44, "m2"), (49, "m3")],
            vec![(11, "m1"), (16, "m2"), (60, "m3")],
            vec![(21, "m2"), (27, "m1"), (57, "m3")],
        ]
    );
    assert_eq!(allowed(&trace), ["FIFO"]);
    let why = causal_broadcast::order(&trace).unwrap_err().explanation;
    assert_eq!(
        why,
        "at 21 ms node C delivered \"m2\" from B before \"m1\" from A, although it causally depends on that message"
    );
}

/// R4.3 with every order of the deliveries at C; the broadcasts stay the same.
#[test]
fn recorded_of_the_six_orders_at_c_fifo_broadcast_allows_three_in_r4_3_and_causal_broadcast_two() {
    let (mut fifo, mut causal) = (Vec::new(), Vec::new());
    for order in ["123", "132", "213", "231", "312", "321"] {
        let mut trace = drawn::fifo();
        let mut words = order.chars().map(|number| match number {
            '1' => Deliver { from: A, msg: "m1" },
            '2' => Deliver { from: B, msg: "m2" },
            _ => Deliver { from: A, msg: "m3" },
        });
        // C delivers after all broadcasts, in the order under test.
        let at_c = |it: &Record<_>| it.node == C && matches!(it.what, What::Deliver { .. });
        let (mut late, early): (Vec<_>, Vec<_>) = trace.records.into_iter().partition(at_c);
        for record in &mut late {
            record.what = What::Deliver { indication: words.next().unwrap() };
        }
        trace.records = early.into_iter().chain(late).collect();
        if fifo_broadcast::order(&trace).is_ok() {
            fifo.push(order);
        }
        if causal_broadcast::order(&trace).is_ok() {
            causal.push(order);
        }
    }
    assert_eq!(fifo, ["123", "132", "213"]);
    // In R4.3, A had delivered m2 when it broadcast m3.
    assert_eq!(causal, ["123"]);
}

#[test]
fn recorded_r4_4_is_allowed_by_causal_broadcast_and_by_no_total_order() {
    let trace = drawn::causal();
    assert_eq!(
        deliveries(&trace),
        [
            vec![(0, "m1"), (25, "m3"), (44, "m2")],
            vec![(11, "m1"), (16, "m2"), (36, "m3")],
            vec![(27, "m1"), (27, "m2"), (33, "m3")],
        ]
    );
    assert_eq!(allowed(&trace), ["FIFO", "causal"]);
    // C receives m2 first, and the figure shows that it holds m2 back.
    assert!(Events::of(&trace.text()).at(C).receipts().value().unwrap().contains("m2"));
    assert!(CourseRun::named("R4.4").unwrap().figure().contains("m2 held back</text>"));
    // In the variant, C delivers m3 before m2.
    let other = drawn::causal_with(34);
    assert_eq!(deliveries(&other)[2], [(27, "m1"), (33, "m3"), (34, "m2")]);
    assert_eq!(allowed(&other), ["FIFO", "causal"]);
}

#[test]
fn recorded_r4_5_and_r4_6_are_allowed_by_every_broadcast() {
    let first = drawn::m2_first();
    assert_eq!(
        deliveries(&first),
        [
            vec![(0, "m1"), (27, "m2"), (32, "m3")],
            vec![(11, "m1"), (24, "m2"), (48, "m3")],
            vec![(8, "m1"), (21, "m2"), (44, "m3")],
        ]
    );
    let second = drawn::m3_first();
    assert_eq!(
        deliveries(&second),
        [
            vec![(0, "m1"), (20, "m3"), (30, "m2")],
            vec![(11, "m1"), (29, "m3"), (33, "m2")],
            vec![(8, "m1"), (28, "m3"), (34, "m2")],
        ]
    );
    for trace in [first, second] {
        assert_eq!(allowed(&trace), ["FIFO", "causal", "total", "FIFO-total"]);
    }
}

#[test]
fn recorded_r4_7_breaks_agreement_and_no_guarantee_of_direct_broadcast() {
    let trace = drawn::sender_crashes();
    assert_eq!(deliveries(&trace), [vec![(0, "m1")], vec![], vec![(8, "m1")]]);
    assert!(reliable_broadcast::agreement(&trace).is_err());
    assert_eq!(reliable_broadcast::delivery(&trace), Ok(()));
    let crash = trace.records.iter().find(|it| matches!(it.what, What::Crash { .. })).unwrap();
    assert_eq!((crash.node, crash.at), (A, 10 * MILLIS));
    assert_eq!(sends(&trace).len(), 2, "{:?}", sends(&trace));
}

/// Returns the sender and receiver of every packet that is not an acknowledgement.
fn sends<V: Terms>(trace: &Trace<V>) -> Vec<(NodeId, NodeId)> {
    let ends = trace.records.iter().filter_map(|record| match &record.what {
        What::Send { id, packet } if !format!("{packet:?}").contains("Ack") => {
            Some((id.from, id.to))
        }
        _ => None,
    });
    ends.collect()
}

#[test]
fn recorded_r4_8_sends_six_packets_and_all_deliver() {
    let trace = drawn::eager();
    assert_eq!(deliveries(&trace), [vec![(0, "m1")], vec![(11, "m1")], vec![(8, "m1")]]);
    assert_eq!(reliable_broadcast::agreement(&trace), Ok(()));
    let arrivals = trace.records.iter().filter_map(|record| match &record.what {
        What::Receive { id, .. } => Some((id.from, id.to, record.at / MILLIS)),
        _ => None,
    });
    let arrivals: Vec<_> = arrivals.collect();
    assert_eq!(arrivals, [(A, C, 8), (A, B, 11), (B, C, 20), (C, B, 23), (B, A, 40), (C, A, 48)]);
}

#[test]
fn recorded_r4_9_tells_1_3_6_10_6_4_0_nodes_in_its_rounds_with_90_packets() {
    let trace = drawn::gossip();
    let told = drawn::told_in_rounds(&trace);
    let new: Vec<usize> = told.iter().map(Vec::len).collect();
    assert_eq!(new, [1, 3, 6, 10, 6, 4]);
    let sends = sends(&trace);
    assert_eq!(sends.len(), 90);
    assert_eq!(reliable_broadcast::delivery(&trace), Ok(()));
    // In the sixth round, four nodes send, and no node learns anything new.
    let last: Vec<_> = trace.records.iter().filter(|it| it.at == 60 * MILLIS).collect();
    assert_eq!(last.len(), 12);
    assert!(last.iter().all(|record| matches!(record.what, What::Receive { .. })));
    // Each node forwards the message once, to three different nodes.
    for node in NodeId::all(drawn::NODES) {
        let to: BTreeSet<_> = sends.iter().filter(|(from, _)| *from == node).collect();
        assert_eq!(to.len(), 3);
    }
    // The nodes that some of them pick, as in the figure.
    let picks = |node: u32| -> Vec<u32> {
        sends.iter().filter(|(from, _)| from.0 == node).map(|(_, to)| to.0).collect()
    };
    assert_eq!(picks(0), [1, 2, 3]);
    assert_eq!(picks(1), [4, 2, 5]);
    assert_eq!(picks(16), [15, 17, 18]);
    assert_eq!(picks(29), [27, 28, 18]);
}

#[test]
fn recorded_gossip_with_other_choices_misses_two_nodes() {
    let play = |seed| {
        let nodes = vec![Gossip::new(drawn::NODES, drawn::FAN_OUT); drawn::NODES as usize];
        let mut world = WorldOf::new(seed, nodes).with_network(Network::calm());
        world.request(A, Broadcast { msg: "m" });
        world.run().unwrap();
        world.trace()
    };
    // Five rounds at most, so that the picture fits on a phone.
    let fits = |trace: &_| {
        let rounds = drawn::told_in_rounds(trace);
        rounds.len() <= 6 && rounds.concat().len() == 28
    };
    let trace = (0..100).map(play).find(fits).unwrap();
    assert!(reliable_broadcast::delivery(&trace).is_err());
    let caption = "The same algorithm makes other random choices. No packet is lost, but no node \
                   picks the two red nodes, so they never get the message.";
    let picture = drawn::gossip_picture("gossip-misses", &trace);
    golden::check("gossip-misses.html", &framed("gossip-misses", &picture, caption));
}

#[test]
fn recorded_acknowledgements_let_a_message_go_where_nobody_else_has_anything_to_say() {
    let lower = || NobodyCrashes::new().over(Direct::new(3).over(link::Direct::new()));
    let node = LamportOrder::new(3).over(Fifo::new(3).over(lower()));
    let script = arrivals(&[(A, B, 1, Some(8)), (A, C, 1, Some(14))]);
    let mut world = World::new(0, vec![node; 3]).with_network(Network::calm()).with_script(script);
    world.request(A, Broadcast { msg: "m1" });
    world.run().unwrap();
    let trace = world.trace();
    // C's acknowledgement reaches A and B at 24 ms, and B's reaches C at 18 ms.
    assert_eq!(deliveries(&trace), [vec![(24, "m1")], vec![(24, "m1")], vec![(18, "m1")]]);
    let caption = "Only A broadcasts a message. B and C acknowledge it with the higher timestamp 3. Each node \
                   delivers m1 once it has received a timestamp from each of the three nodes.";
    let label = |text: &str| match text {
        r#"Message(1, "m1")"# => "m1, timestamp 1".to_string(),
        "Ack(3)" => "timestamp 3".to_string(),
        _ => distsys::draw::label(text),
    };
    let style = Style { layers: Layers::Packets, label, ..Style::default() };
    golden::check_figure("lamport-order-idle", caption, &trace.text(), &style, &Annotations::new());
}

#[test]
fn recorded_eager_broadcast_survives_the_loss_and_the_crash_of_r4_7() {
    let packets = arrivals(&[(A, C, 1, Some(8)), (A, B, 1, None), (C, B, 1, Some(18))]);
    let script = Script { faults: Some(vec![(10 * MILLIS, Fault::Crash(A))]), ..packets };
    let node = Eager::new(3).over(link::Retransmit::new(3));
    let mut world = World::new(0, vec![node; 3]).with_network(Network::calm()).with_script(script);
    world.request(A, Broadcast { msg: "m1" });
    world.run_until(20 * MILLIS).unwrap();
    let trace = world.trace();
    assert_eq!(deliveries(&trace), [vec![(0, "m1")], vec![(18, "m1")], vec![(8, "m1")]]);
    assert_eq!(reliable_broadcast::agreement(&trace), Ok(()));

    let trace = trace.text();
    let sends = Events::of(&trace).sends();
    let rescue = sends.on_link(C, B);
    let annotations = Annotations::new()
        .omit(&sends.without(&sends.at(A)).without(&rescue))
        .label(&rescue, "m1, forwarded");
    let caption = "Again the packet to B is lost and A crashes, but C forwards m1, so B delivers \
                   it too. The other forwarded packets are not shown.";
    golden::check_figure("eager-sender-crashes", caption, &trace, &Style::default(), &annotations);
}

#[test]
fn recorded_causal_broadcast_holds_a_cancellation_back_until_its_purchase_is_delivered() {
    let reliable = NobodyCrashes::new().over(Direct::new(3).over(link::Direct::new()));
    let script = arrivals(&[(A, B, 1, Some(4)), (B, C, 1, Some(12)), (A, C, 1, Some(30))]);
    let nodes = vec![Causal::new(3).over(reliable); 3];
    let mut world = World::new(0, nodes).with_network(Network::calm()).with_script(script);
    world.request(A, Broadcast { msg: "buy" });
    world.request_at(6 * MILLIS, B, Broadcast { msg: "cancel" });
    world.run().unwrap();
    assert_eq!(deliveries(&world.trace())[2], [(30, "buy"), (30, "cancel")]);

    let trace = world.trace().text();
    let run = Events::of(&trace);
    let cancel = run.containing("cancel");
    let (sent, arrives) = (cancel.on_link(B, C).sends(), cancel.at(C).receipts());
    assert_eq!(arrives.time(), Some(12 * MILLIS));
    let counts = |deliveries: &Events| {
        [A, B, C].map(|node| deliveries.containing(&format!("from: {node}")).each().count())
    };
    let purchase = run.at(C).deliveries().nth(0);
    let before = counts(&run.at(C).deliveries().during(..=12));
    let after = counts(&purchase);
    assert_eq!((dependencies(&sent), before, after), ("[1, 0, 0]", [0, 0, 0], [1, 0, 0]));
    // On a phone, a label is wrapped at its spaces.
    let tight = |label: String| label.replace(", 0", ",0");
    let annotations = Annotations::new()
        .omit(&cancel.on_link(B, A))
        .omit(&cancel.deliveries().at(A))
        .label(&run.at(A).sends(), &tight(format!("buy, {}", dependencies(&run.at(A).sends()))))
        .label(&sent, &tight(format!("cancel, {}", dependencies(&sent))))
        .instant(&arrives, &tight(format!("delivered = {before:?}")))
        .label(&purchase, &tight(format!("buy: now {after:?}")));
    let caption = "The cancellation depends on one message from A, but C has delivered none when it \
                   arrives. C holds it back (amber bar) until delivering the purchase raises C's vector \
                   to [1, 0, 0]. The cancellation's packet to A is not shown.";
    golden::check_figure("causal-holds-back", caption, &trace, &Style::default(), &annotations);
}

/// Returns the vector in a packet of causal broadcast, as the trace prints it.
fn dependencies<'a>(send: &Events<'a>) -> &'a str {
    let packet = send.value().unwrap();
    &packet[packet.find('[').unwrap()..=packet.find(']').unwrap()]
}
