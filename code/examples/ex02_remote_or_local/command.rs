//! The command `cargo book exercise 2`: how a remote call differs from a local one.
//!
//! It simulates the scenarios of `main.rs`, and compares byte for byte what the shop has seen when it gives up.

use distsys::draw::label;
use distsys::layer::names::{A as SHOP, B as SERVER};
use distsys::layer::{Layer, MILLIS, Time};
use distsys::rpc::payments::{PaymentRequest, PaymentStatus};
use distsys::rpc::{Payments, Rpc, Stub, Typed};
use distsys::service::{Call, CallEvent, OpId};
use distsys::sim::{Fate, Fault, Network, PacketId, Script, Text, What, World};
use distsys::spec::view::{Seen, view};
use distsys::stack::Stack;
use std::process::ExitCode;

const HELP: &str = "\
Exercise 2: runs that look alike to the client of a remote call.
Options:
  --slow MS    time that the slow server takes, 40 to 10000 (default 100)
  --full       print every detail, without the conclusion
  --help       this text";

pub(crate) fn main() -> ExitCode {
    match options().and_then(|slow| slow.map_or(Ok(true), exercise)) {
        Ok(true) => ExitCode::SUCCESS,
        Ok(false) => ExitCode::from(1),
        Err(error) => {
            eprintln!("error: {error}\n\n{HELP}");
            ExitCode::from(2)
        }
    }
}

/// How slow the server is; `None` if only help was wanted.
fn options() -> Result<Option<Time>, String> {
    let (mut parser, mut slow) = (notebook::arguments(), 100);
    let says = |error: lexopt::Error| error.to_string();
    while let Some(argument) = parser.next().map_err(says)? {
        match argument {
            lexopt::Arg::Long("slow") => {
                let value = parser.value().map_err(says)?;
                let number = value.to_str().and_then(|text| text.parse().ok());
                slow = number
                    .filter(|ms| (40..=10_000).contains(ms))
                    .ok_or_else(|| format!("--slow takes 40 to 10000, not {}", value.display()))?;
            }
            lexopt::Arg::Long("help") | lexopt::Arg::Short('h') => {
                println!("{HELP}");
                return Ok(None);
            }
            other => return Err(other.unexpected().to_string()),
        }
    }
    Ok(Some(slow * MILLIS))
}

/// Returns the faults of each scenario. The server works on the call from 10 to 15 ms.
fn scenarios(slow: Time) -> [(&'static str, Script); 7] {
    let lose_first = |from, to| {
        let packet = PacketId { from, to, ordinal: 1, copy: 0 };
        Script { fates: [(packet, Fate::Lost)].into(), ..Script::default() }
    };
    let at = |ms, fault| Script { faults: Some(vec![(ms * MILLIS, fault)]), ..Script::default() };
    [
        ("the request is lost", lose_first(SHOP, SERVER)),
        ("the response is lost", lose_first(SERVER, SHOP)),
        ("the server is down", at(0, Fault::Crash(SERVER))),
        ("the server crashes before charging", at(12, Fault::Crash(SERVER))),
        // The crash follows the server's next effect, which is to charge the card.
        ("the server crashes after charging", at(12, Fault::CrashWithin(SERVER, 1))),
        ("the server is slow", at(5, Fault::Slow(SERVER, slow))),
        ("nothing goes wrong", Script::default()),
    ]
}

type Node = Stack<Stub<Payments, Typed>, Rpc<PaymentRequest, PaymentStatus>>;

/// Returns a world in which the shop is about to make one call.
fn call(faults: Script) -> World<Node> {
    let stub: Stub<Payments, Typed> = Stub::new(Payments::new(5 * MILLIS));
    let node = stub.over(Rpc::new().with_tries(1));
    let mut world = World::new(0, vec![node; 2]).with_network(Network::calm()).with_script(faults);
    let op = OpId { client: 0, number: 0 };
    world.request(SHOP, Call { op, to: SERVER, args: PaymentRequest::example() });
    world
}

/// The outcome of one situation.
struct Outcome {
    /// Everything that the shop did and received until it gave up.
    trace: Vec<Seen<Text>>,
    /// The state of the shop at that moment.
    state: String,
    /// How often the card was charged until then, and in the end.
    charged: [usize; 2],
}

/// Returns whether all situations but the last look the same to the shop.
fn exercise(slow: Time) -> Result<bool, String> {
    let worlds = scenarios(slow);
    let seen = worlds.iter().map(|(_, script)| look(script.clone()));
    let seen = seen.collect::<Result<Vec<_>, _>>()?;
    println!("If the request is lost, the shop sees these events before it gives up:\n");
    for (at, what) in &seen[0].trace {
        println!("   {:>3} ms  {}", at / MILLIS, short(what).replace('\\', ""));
    }
    println!("\nCard charged                               by then   in the end   the shop sees");
    let (mut alike, mut charged) = (0, 0);
    for ((title, ..), it) in worlds.iter().zip(&seen) {
        let same = it.trace == seen[0].trace && it.state == seen[0].state;
        alike += usize::from(same);
        charged += usize::from(same && it.charged[1] > 0);
        let sees = if same { "the same" } else { "something else" };
        println!("{title:41} {:>5} × {:>10} ×   {sees}", it.charged[0], it.charged[1]);
    }
    let bytes = format!("{:?}", seen[0].trace).len() + seen[0].state.len();
    if notebook::full() {
        println!(
            "\nIn {alike} situations, the events at the shop and its state are identical, byte for byte ({bytes} bytes)."
        );
    }
    notebook::conclude(&format!(
        "In {alike} of these runs, the shop sees the same events and ends in the same state, although the card is \
         charged in {charged} of them. After a timeout, the caller cannot tell whether its call was executed."
    ));
    Ok(alike == worlds.len() - 1)
}

/// Runs one situation.
fn look(script: Script) -> Result<Outcome, String> {
    let mut world = call(script);
    world.run_until(50 * MILLIS).map_err(|error| error.to_string())?;
    let trace = view(&world.trace().text(), SHOP);
    let state = world.node(SHOP).map_or_default(|state| format!("{state:#?}"));
    let by_then = charged(&world);
    world.run().map_err(|error| error.to_string())?;
    Ok(Outcome { trace, state, charged: [by_then, charged(&world)] })
}

/// Returns the shop's view of an event in one line.
fn short(what: &What<Text>) -> String {
    match what {
        What::Start => "starts".to_string(),
        What::Request { .. } => "is asked to charge £3.99".to_string(),
        What::Send { packet, .. } => format!("sends {}", label(packet)),
        What::Receive { packet, .. } => format!("receives {}", label(packet)),
        What::SetTimer { timer, .. } => format!("sets the timer {}", label(timer)),
        What::CancelTimer { timer } => format!("cancels the timer {}", label(timer)),
        What::Timeout { timer, .. } => format!("the timer \"{}\" expires", label(timer)),
        What::Deliver { indication } => {
            format!("gets the result {}", label(indication).trim_start_matches("return "))
        }
        other => format!("{other:?}"),
    }
}

/// How often the card was charged so far.
fn charged(world: &World<Node>) -> usize {
    let charges = |what: &What<Node>| {
        matches!(what, What::Deliver { indication: CallEvent::Executed { .. } })
    };
    world.trace().records.iter().filter(|record| charges(&record.what)).count()
}
