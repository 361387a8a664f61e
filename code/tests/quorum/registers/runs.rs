//! The runs R7.2 to R7.8: their times and results, and whether they are linearizable.

use distsys::beside::Beside;
use distsys::broadcast::{Direct, Fifo, Leader, NobodyCrashes};
use distsys::draw::Style;
use distsys::draw::annotations::{Annotations, Events};
use distsys::draw::waiting::{Operation, Timeline};
use distsys::history::linearizability::Linearizability;
use distsys::layer::{Layer, MILLIS, SECONDS};
use distsys::lectures::registers as drawn;
use distsys::link::{self, Retransmit};
use distsys::node::NodeId;
use distsys::node::names::{A, B};
use distsys::replication::{CompareAndSwap, LocalCopy};
use distsys::scenarios::registers::style;
use distsys::service::{Invoke, OpId, RegisterOp, RegisterResult, Registers, SwapOp};
use distsys::sim::printed::Printed;
use distsys::sim::{Fault, Network, Text, Trace, TraceOf, What, World};
use distsys::spec::registers;
use tests::golden;

/// An operation: its client, its start and end in milliseconds, and the value that a get returned.
type Box = (NodeId, u64, Option<u64>, Option<&'static str>);

fn operations(trace: &TraceOf<Registers<&'static str>>) -> Vec<Box> {
    let (_, operations, _) = drawn::judged(trace);
    let boxes = operations.iter().map(|it| {
        let got = match it.result {
            Some(RegisterResult::Got(value)) => value,
            _ => None,
        };
        let ends = it.returned.map(|returned| returned.at / MILLIS);
        (it.node.unwrap(), it.invoked.at / MILLIS, ends, got)
    });
    boxes.collect()
}

fn is_linearizable(trace: &TraceOf<Registers<&'static str>>) -> bool {
    matches!(drawn::judged(trace).2, Linearizability::Linearizable(_))
}

const V1: Option<&str> = Some("v1");
const V0: Option<&str> = Some("v0");
const CLIENT_1: NodeId = NodeId(0);

#[test]
fn recorded_r7_2_is_a_set_and_a_get_of_two_out_of_three() {
    let trace = drawn::operations();
    assert_eq!(operations(&trace), [(CLIENT_1, 0, Some(23), None), (CLIENT_1, 31, Some(52), V1)]);
    assert!(is_linearizable(&trace));
}

#[test]
fn recorded_r7_3_is_ordered_by_real_time_and_r7_4_is_not() {
    let trace = drawn::real_time();
    let client_6 = NodeId(5);
    assert_eq!(
        operations(&trace),
        [(CLIENT_1, 0, Some(22), None), (CLIENT_1, 32, Some(52), V1), (client_6, 32, Some(52), V1)]
    );
    let client_5 = NodeId(4);
    let sees = [(CLIENT_1, 0, Some(25), None), (client_5, 7, Some(32), V1)];
    assert_eq!(operations(&drawn::overlap(true)), sees);
    let misses = [(CLIENT_1, 0, Some(25), None), (client_5, 7, Some(32), V0)];
    assert_eq!(operations(&drawn::overlap(false)), misses);
    for trace in [trace, drawn::overlap(true), drawn::overlap(false)] {
        assert!(is_linearizable(&trace));
    }
}

/// In the lecture's drawing the set ends with the third acknowledgement, at 54 ms; two are enough.
#[test]
fn recorded_r7_5_is_not_linearizable_and_r7_7_is() {
    let (client_2, client_3) = (NodeId(4), NodeId(5));
    let plain = drawn::plain_quorums();
    let set = (CLIENT_1, 0, Some(51), None);
    assert_eq!(
        operations(&plain),
        [set, (client_2, 2, Some(21), V1), (client_3, 27, Some(46), V0)]
    );
    assert!(!is_linearizable(&plain));
    let repaired = drawn::write_back();
    // Client 3 starts after client 2 has finished, while the set is still in progress.
    let set = (CLIENT_1, 0, Some(66), None);
    assert_eq!(
        operations(&repaired),
        [set, (client_2, 2, Some(36), V1), (client_3, 42, Some(61), V1)]
    );
    assert!(is_linearizable(&repaired));
    let figure = distsys::lectures::CourseRun::named("R7.7").unwrap().figure();
    assert_eq!(figure.matches(r#"<rect class="run-store""#).count(), 3, "each replica gets v1");
}

#[test]
fn recorded_r7_8_waits_or_is_stale() {
    let quorums = drawn::linearizable_store();
    let [a, b, c] = [0, 1, 2].map(NodeId);
    let early = [(a, 0, Some(15), None), (a, 22, Some(41), V1), (b, 22, Some(41), V1)];
    let of_quorums = operations(&quorums);
    assert_eq!(of_quorums[..3], early);
    // C sends its request again after the partition.
    let (node, asked, ended, got) = of_quorums[3];
    assert_eq!((node, asked, got), (c, 22, V1));
    assert!(ended.unwrap() > 100, "{ended:?}");
    assert!(is_linearizable(&quorums));
    assert!(registers::returns_at_once(&quorums).is_err());

    let copies = drawn::available_store();
    assert_eq!(
        operations(&copies),
        [
            (a, 0, Some(0), None),
            (a, 22, Some(22), V1),
            (b, 22, Some(22), V1),
            (c, 22, Some(22), V0)
        ]
    );
    assert!(!is_linearizable(&copies));
    assert_eq!(registers::returns_at_once(&copies), Ok(()));
    let received = |what: &What<_>| matches!(what, What::Receive { id, .. } if id.to == c);
    assert!(copies.records.iter().any(|it| received(&it.what) && it.at > 100 * MILLIS));

    let names = ["A", "B", "C"].map(String::from).to_vec();
    let caption = "Each node responds immediately from its local copy, so C returns the stale value v0. It learns of v1 when \
                   the partition heals.";
    let text = copies.text();
    let stale = Annotations::new().wrong(&Events::of(&text).at(c).deliveries());
    golden::check_figure("R7.8-available", caption, &text, &Style { names, ..style() }, &stale);
    assert_eq!(ended, Some(182));
    let caption = "Consistent but not available: C's read waits for a quorum until the partition has healed, and would wait forever if it never did.";
    timeline("R7.8-boxes-quorums", caption, &quorums);
    let caption =
        "Available but not consistent: C answers from its own copy, and returns the stale v0.";
    timeline("R7.8-boxes-copies", caption, &copies);
}

/// Draws the operations to scale beside the partition, and marks a stale read.
fn timeline(name: &str, caption: &str, trace: &TraceOf<Registers<&'static str>>) {
    let operation = |(node, start, end, got): Box| {
        let end = end.unwrap();
        let label = match got {
            Some(value) if end == start => format!("get → {value} at once"),
            Some(value) => format!("get → {value} after {} ms", end - start),
            None => "set v1".to_string(),
        };
        let (row, lasts) = (node.0 as usize, start as i32..end as i32);
        Operation { row, lasts, label, is_marked: got == V0 }
    };
    let time = |is: fn(&What<_>) -> bool| {
        (trace.records.iter().find(|it| is(&it.what)).unwrap().at / MILLIS) as i32
    };
    let timeline = Timeline {
        names: ["A", "B", "C"].map(String::from).to_vec(),
        operations: operations(trace).into_iter().map(operation).collect(),
        partition: time(|it| matches!(it, What::Cut { .. }))..time(|it| {
            matches!(it, What::Heal { .. })
        }),
        until: 200,
    };
    golden::check(&format!("{name}.html"), &timeline.figure(name, caption));
}

/// Plays two disconnected devices that edit different parts of one appointment.
fn two_edits_of_one_appointment() -> Trace<Text> {
    let node = LocalCopy::new(2).holding('x', "Dentist 9:00").over(Retransmit::new(2));
    let mut world = World::new(1, vec![node; 2]).with_network(Network::calm());
    for (from, to) in [(A, B), (B, A)] {
        world.fault_at(0, Fault::Cut(vec![from], vec![to]));
        world.fault_at(30 * MILLIS, Fault::Heal(vec![from], vec![to]));
    }
    let asked = [
        (10, A, RegisterOp::Set('x', "Doctor 9:00")),
        (10, B, RegisterOp::Set('x', "Dentist 11:00")),
        (90, A, RegisterOp::Get('x')),
        (90, B, RegisterOp::Get('x')),
    ];
    for (client, (ms, node, call)) in (0..).zip(asked) {
        world.request_at(ms * MILLIS, node, Invoke { op: OpId { client, number: 0 }, call });
    }
    world.run_until(100 * MILLIS).unwrap();
    world.trace().text()
}

#[test]
fn recorded_local_copies_converge_and_lose_an_edit() {
    let trace = two_edits_of_one_appointment();
    let run = Events::of(&trace);
    let appointment = |event: &Events| {
        let printed = Printed::parse(event.value().unwrap()).unwrap();
        let is_text = |part: &Printed| part.text().starts_with('"');
        printed.first(&is_text).unwrap().string().unwrap()
    };
    let stamped = |update: &Events| {
        let printed = Printed::parse(update.value().unwrap()).unwrap();
        let stamp = printed.find_field("stamp").unwrap().text();
        format!("{} {stamp}", appointment(update))
    };
    let winner = stamped(&run.at(B).sends().containing("Update"));
    assert_eq!(winner, "Dentist 11:00 (1, B)");
    let mut annotations = Annotations::new()
        .omit(&run.deliveries())
        .omit(&run.timeouts())
        .omit(&run.requests().containing("Get"))
        .omit(&run.sends().containing("Ack"));
    for node in [A, B] {
        let updates = run.at(node).sends().containing("Update");
        let read = appointment(&run.at(node).deliveries().last());
        assert_eq!(read, "Dentist 11:00");
        annotations = annotations
            .omit(&updates.nth(0))
            .label(&updates.last(), &stamped(&updates))
            .record(&run.at(node).requests().nth(0), &stamped(&updates))
            .record(&run.at(node).receipts().containing("Update"), &winner);
    }
    let caption = "A and B both overwrite “Dentist 9:00” while disconnected. Both keep the value \
                   with the greater timestamp, (1, B), so A's edit is lost.";
    let style = Style { width: 34, ..style() };
    golden::check_figure("copies-converge", caption, &trace, &style, &annotations);
}

/// Two copies that never hear of each other differ, although a call on another key comes in between.
#[test]
fn convergence_compares_calls_on_the_same_key() {
    let node = LocalCopy::new(2).over(Retransmit::new(2));
    let mut world = World::new(1, vec![node; 2]).with_network(Network::calm());
    world.fault_at(0, Fault::Cut(vec![A], vec![B]));
    let asked = [
        (10, A, RegisterOp::Set('x', "dentist")),
        (2_000, A, RegisterOp::Get('x')),
        (2_100, A, RegisterOp::Get('y')),
        (2_200, B, RegisterOp::Get('x')),
    ];
    for (client, (ms, node, call)) in (0..).zip(asked) {
        world.request_at(ms * MILLIS, node, Invoke { op: OpId { client, number: 0 }, call });
    }
    world.run_until(3 * SECONDS).expect("runs");
    let violation = registers::convergence(&world.trace()).expect_err("the copies differ");
    assert!(
        violation.explanation.contains("answer get(x) differently"),
        "{}",
        violation.explanation
    );
}

/// Explanations write an operation as the lessons do, not as Rust prints it.
#[test]
fn an_operation_that_never_ends_is_named_as_in_the_lessons() {
    let told = NobodyCrashes::new().over(Direct::new(2).over(link::Direct::new()));
    let to_leader = link::Fifo::new(2).over(link::Direct::new());
    let ordered = Leader::new(A).over(Beside::new(to_leader, Fifo::new(2).over(told)));
    let node = CompareAndSwap::<u8>::new().over(ordered);
    let mut world = World::new(1, vec![node; 2]).with_network(Network::calm());
    // B cannot reach A, which orders the broadcasts.
    world.fault_at(0, Fault::Cut(vec![B], vec![A]));
    let call = SwapOp::Cas { key: 'x', old: None, new: 1 };
    world.request_at(MILLIS, B, Invoke { op: OpId { client: 1, number: 0 }, call });
    world.run_until(SECONDS).expect("runs");
    let violation = registers::termination(&world.trace()).expect_err("the swap never ends");
    assert_eq!(violation.explanation, "cas(x, nothing, 1) starts at 1 ms and never completes");
}
