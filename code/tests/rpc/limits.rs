//! Calls with several servers, with work that outlives its client, and with messages that cannot be framed or read.

use distsys::layer::names::{A, B, C};
use distsys::layer::{Fact, Layer, MILLIS, NodeId, Time};
use distsys::link::{Fifo, Retransmit};
use distsys::rpc::framing::LONGEST;
use distsys::rpc::{Connection, Dedup, Format, Framed, Matching, Procedure, Rpc, Stub};
use distsys::service::{Call, CallEvent, OpId, SendTo};
use distsys::sim::{Fault, World};
use notebook::json::Json;

/// Returns a text of the given length, and takes longer for a longer one.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct Dots;

impl Procedure for Dots {
    type Args = usize;
    type Result = String;
    fn takes(&self, length: &usize) -> Time {
        *length as Time * MILLIS
    }
    fn execute(&mut self, length: &usize) -> String {
        ".".repeat(*length)
    }
}

/// Makes these calls at A, and returns the number of each with the length of its result, as they end.
fn answers(matching: Matching, calls: &[(NodeId, usize)]) -> Vec<(u32, usize)> {
    let frames = Framed::<_, Json>::new(3, 1_400).over(Fifo::new(3).over(Retransmit::new(3)));
    let mut world = World::new(1, vec![Connection::new(Dots, matching).over(frames); 3]);
    for (client, &(to, args)) in (0..).zip(calls) {
        world.request(A, Call { op: OpId { client, number: 0 }, to, args });
    }
    world.run().unwrap();
    let answer = |event: CallEvent<usize, String>| match event {
        CallEvent::Return { op, result } => (op.client, result.unwrap().len()),
        CallEvent::Executed { .. } => panic!("A serves no call"),
    };
    world.trace().indications(A).into_iter().map(answer).collect()
}

#[test]
fn a_slow_call_delays_only_later_calls_that_are_matched_by_order_at_its_server() {
    let calls = [(B, 900), (B, 300), (C, 1)];
    assert_eq!(answers(Matching::ByOrder, &calls), [(2, 1), (0, 900), (1, 300)]);
    assert_eq!(answers(Matching::ByNumber, &calls), [(2, 1), (1, 300), (0, 900)]);
}

#[test]
#[should_panic(expected = "a frame holds only")]
fn a_result_that_is_too_long_is_not_skipped() {
    answers(Matching::ByOrder, &[(B, LONGEST), (B, 1)]);
}

#[test]
fn a_restarted_client_does_not_get_the_result_of_its_abandoned_call() {
    let node = Stub::<_, Json>::new(Dots).over(Dedup::new(2).over(Rpc::new()));
    let (mut world, op) = (World::new(1, vec![node; 2]), |client| OpId { client, number: 0 });
    world.request(A, Call { op: op(0), to: B, args: 500 });
    world.fault_at(100 * MILLIS, Fault::Crash(A));
    world.fault_at(110 * MILLIS, Fault::Recover(A));
    world.request_at(120 * MILLIS, A, Call { op: op(1), to: B, args: 600 });
    // The first response is lost, so the result comes from the server's table.
    world.fault_at(0, Fault::Cut(vec![B], vec![A]));
    world.fault_at(2_000 * MILLIS, Fault::Heal(vec![B], vec![A]));
    world.run_until(60_000 * MILLIS).unwrap();
    let result = Ok(".".repeat(600));
    assert_eq!(world.trace().indications(A), [CallEvent::Return { op: op(1), result }]);
}

/// A format that cannot read the number 0.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct Positive;

impl Format<u8> for Positive {
    type Wire = String;
    fn marshal(number: &u8) -> String {
        number.to_string()
    }
    fn unmarshal(text: &String) -> Result<u8, String> {
        text.parse().ok().filter(|&number| number > 0).ok_or(text.clone())
    }
}

#[test]
fn an_unreadable_message_closes_its_stream_and_the_node_reports_it() {
    let node = Framed::<_, Positive>::new(2, 3).over(Fifo::new(2).over(Retransmit::new(2)));
    let mut world = World::new(1, vec![node; 2]);
    for msg in [1, 0, 2] {
        world.request(A, SendTo { to: B, msg });
    }
    world.run().unwrap();
    assert_eq!(world.trace().delivered(B), [(A, 1)]);
    assert!(world.node(B).unwrap().facts().contains(&Fact::text("unreadable stream from", "A")));
}
