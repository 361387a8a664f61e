//! The command `cargo book exercise 1`: many requests and answers on one connection.
//!
//! Unlike `main.rs`, it runs the library's algorithm in the simulator, where packets can be lost.

use distsys::layer::names::{A, B};
use distsys::layer::{Layer, MILLIS, Time};
use distsys::link::{Fifo, Retransmit};
use distsys::rpc::{Connection, Decoder, Matching, Procedure, frame};
use distsys::service::{Call, CallEvent, OpId};
use distsys::sim::{Network, Rate, What, World};
use notebook::Options;
use std::process::ExitCode;

/// The requests, each with the time that the server needs for it, in ms.
const REQUESTS: [(&str, Time); 3] = [("report", 500), ("price", 5), ("stock", 3)];
/// The stream arrives in pieces of this many bytes.
const PIECE: usize = 7;

pub(crate) fn main() -> ExitCode {
    let about =
        "Exercise 1: many requests on one connection. Only the options --seed and --loss apply.";
    let options = match Options::read(about) {
        Ok(options) => options,
        Err(status) => return status,
    };
    notebook::end(exercise(&options))
}

fn exercise(options: &Options) -> Result<ExitCode, String> {
    let asked = options.nodes.or(options.messages).is_some() || options.faults.is_some();
    if asked || options.json || options.svg.is_some() || options.replay.is_some() {
        return Err("exercise 1 takes --seed, --loss and --zoo only".to_string());
    }
    if let Some(scenes) = options.mutant_caught()? {
        return notebook::show(&options.scenario("")?, scenes, options, |_| ());
    }
    println!("The messages in the stream of bytes: {}", through_a_stream().join(", "));
    let network = Network { loss: Rate::percent(options.loss.unwrap_or(0)), ..Network::calm() };
    println!("\nMatching by order:");
    let by_order = first_response(Matching::ByOrder, network, options.seed());
    println!("\nMatching by request ID:");
    let by_id = first_response(Matching::ByNumber, network, options.seed());
    notebook::conclude(&format!(
        "If responses are matched by order, the quick requests wait for the slow one, and the first response arrives \
         after {by_order} ms. If they are matched by request ID, it arrives after {by_id} ms."
    ));
    Ok(ExitCode::SUCCESS)
}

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
fn through_a_stream() -> Vec<String> {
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
fn first_response(matching: Matching, network: Network, seed: u64) -> Time {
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
