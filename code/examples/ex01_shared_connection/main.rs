// Exercise 1: frames separate the messages, and request IDs let responses overtake.

use distsys::layer::names::{A, B};
use distsys::layer::{Layer, MILLIS, Time};
use distsys::link::{Fifo, Retransmit};
use distsys::rpc::{Connection, Decoder, Matching, Procedure, frame};
use distsys::service::{Call, CallEvent, OpId};
use distsys::sim::{Network, What, World};

/// The requests, each with the time that the server needs for it, in ms.
const REQUESTS: [(&str, Time); 3] = [("report", 500), ("price", 5), ("stock", 3)];
/// The stream arrives in pieces of this many bytes.
const PIECE: usize = 7;

/// A server that works for the given time and then returns the request's name.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct Echo;

impl Procedure for Echo {
    type Args = (String, Time);
    type Result = String;
    fn takes(&self, (_, work): &Self::Args) -> Time {
        work * MILLIS
    }
    fn execute(&mut self, (name, _): &Self::Args) -> String {
        name.clone()
    }
}

/// Writes the requests to a stream, and returns the messages that the receiver finds.
pub(crate) fn through_a_stream() -> Vec<String> {
    let frames = REQUESTS.map(|(name, _)| frame(name.as_bytes()).expect("a name fits a frame"));
    let (mut decoder, mut messages) = (Decoder::default(), Vec::new());
    for piece in frames.concat().chunks(PIECE) {
        decoder.push(piece);
        while let Ok(Some(message)) = decoder.next_message() {
            messages.push(String::from_utf8_lossy(&message).into_owned());
        }
    }
    messages
}

/// Sends all requests at once, and returns the time of the first response, in ms.
pub(crate) fn first_response(matching: Matching, network: Network, seed: u64) -> Time {
    let tcp = Fifo::new(2).over(Retransmit::new(2));
    let node = Connection::new(Echo, matching).over(tcp);
    let mut world = World::new(seed, vec![node; 2]).with_network(network);
    for (number, (name, work)) in (0..).zip(REQUESTS) {
        let op = OpId { client: 0, number };
        world.request(A, Call { op, to: B, args: (name.to_string(), work) });
    }
    world.run().expect("the run ends");

    let mut first = Time::MAX;
    for record in world.trace().records {
        if let What::Deliver { indication: CallEvent::Return { op, result } } = record.what {
            let (name, _) = REQUESTS[op.number as usize];
            println!("  {name:6} is answered after {:3} ms", record.at / MILLIS);
            assert_eq!(result.as_deref(), Ok(name), "each call should get its own result");
            first = first.min(record.at / MILLIS);
        }
    }
    first
}

fn main() {
    let messages = through_a_stream();
    println!("Reassembled from pieces of {PIECE} bytes: {}", messages.join(", "));
    println!("Matching by order:");
    let by_order = first_response(Matching::ByOrder, Network::calm(), 0);
    println!("Matching by request ID:");
    let by_id = first_response(Matching::ByNumber, Network::calm(), 0);

    let (_, slow) = REQUESTS[0];
    assert_eq!(messages, REQUESTS.map(|(name, _)| name), "framing should preserve messages");
    assert!(by_order > slow, "by order, every response should wait for the first request");
    assert!(by_id <= by_order, "IDs should never delay the first response");
}
