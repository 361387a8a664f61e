//! The command `cargo book exercise 1`: many requests and answers on one connection.
//! The answer that the page shows is `answers/ex01_shared_connection.rs`.
//!
//! First, a stream of bytes arrives in arbitrary pieces, and the program shows the messages in it.
//! Then a client sends five requests at once, and the first of them is slow. The program shows when
//! each response arrives, if responses are matched by order, and if they are matched by number.

use distsys::layer::names::{A, B};
use distsys::layer::{Layer, MILLIS, Time};
use distsys::link::{Fifo, Retransmit};
use distsys::rpc::connection::Message;
use distsys::rpc::framing::Piece;
use distsys::rpc::{Connection, Decoder, Framed, Matching, frame};
use distsys::scenarios::rpc::Till;
use distsys::service::{Call, CallEvent, OpId};
use distsys::sim::{Network, Rate, What, World};
use notebook::Options;
use notebook::json::Json;
use std::process::ExitCode;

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
    print_pieces()?;
    let mut waits = Vec::new();
    for (title, matching) in [
        ("2. Responses are matched by order", Matching::ByOrder),
        ("3. Responses are matched by number", Matching::ByNumber),
    ] {
        println!("\n{title}\n");
        waits.push(ms(print_answers(matching, options)?));
    }
    notebook::conclude(&format!(
        "If responses are matched by order, the quick requests wait for the slow one, and the first of them is \
         answered after {} ms. If responses are matched by number, they need not wait, and the first is answered \
         after {} ms.",
        waits[0], waits[1]
    ));
    Ok(ExitCode::SUCCESS)
}

const REQUESTS: [&str; 5] = ["slow", "bread", "butter", "tea", "jam"];

/// Three requests as one stream of bytes, in pieces of 17 bytes.
fn print_pieces() -> Result<(), String> {
    let mut stream = Vec::new();
    for (number, args) in (1..).zip(&REQUESTS[..3]) {
        let request: Message<&str, u64> = Message::Request(Some(number), args);
        let text = serde_json::to_string(&request).map_err(|error| error.to_string())?;
        stream.extend(frame(text.as_bytes()).ok_or("the request is too long")?);
    }
    println!("1. A stream of {} bytes arrives in pieces\n", stream.len());
    let mut decoder = Decoder::default();
    for piece in stream.chunks(17) {
        decoder.push(piece);
        println!("   {}", readable(piece));
        while let Some(message) = decoder.next_message().map_err(|error| error.to_string())? {
            println!("{:25} => {}", "", String::from_utf8_lossy(&message));
        }
    }
    Ok(())
}

/// Bytes as text; those of a length as numbers.
fn readable(piece: &[u8]) -> String {
    let show = |&byte: &u8| match byte {
        b' '..=b'~' => char::from(byte).to_string(),
        _ => format!("<{byte}>"),
    };
    piece.iter().map(show).collect()
}

/// A sends all requests at once, and notes when each response arrives. Returns when the first quick one does.
fn print_answers(matching: Matching, options: &Options) -> Result<Time, String> {
    let link = Fifo::<Piece>::new(2).over(Retransmit::new(2));
    let stream: Framed<Message<String, u64>, Json> = Framed::new(2, 1_000);
    let node = Connection::new(Till::new(MILLIS), matching).over(stream.over(link));
    let mut world = World::new(options.seed(), vec![node; 2]);
    world.network = Network { loss: Rate::percent(options.loss.unwrap_or(0)), ..Network::calm() };
    for (number, args) in (0..).zip(REQUESTS.map(String::from)) {
        world.request(A, Call { op: OpId { client: 0, number }, to: B, args });
    }
    world.run().map_err(|error| error.to_string())?;
    println!("   request     work   answered after");
    let (trace, mut first) = (world.trace(), Time::MAX);
    for (number, word) in (0..).zip(REQUESTS) {
        let answered = trace.records.iter().find(|record| {
            matches!(&record.what, What::Deliver { indication: CallEvent::Return { op, .. } }
                if op.number == number)
        });
        let work = distsys::rpc::Procedure::takes(&Till::new(MILLIS), &word.to_string());
        let answered = answered.ok_or("a request was not answered")?.at;
        println!("   {word:8} {:>4} ms   {:>11} ms", ms(work), ms(answered));
        if number > 0 {
            first = first.min(answered);
        }
    }
    Ok(first)
}

fn ms(time: Time) -> Time {
    time / MILLIS
}
