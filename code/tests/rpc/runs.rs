//! The runs of the lectures: their times, senders and receivers.

use distsys::draw::Style;
use distsys::draw::annotations::{Annotations, Events};
use distsys::draw::label::{label_by, short_with};
use distsys::layer::names::{A, B, C, D};
use distsys::layer::{Layer, MILLIS, Time};
use distsys::lectures::CourseRun;
use distsys::rpc::{Procedure, Rpc, Stub, Typed};
use distsys::service::{Call, OpId};
use distsys::sim::printed::Printed;
use distsys::sim::{Fault, Script, What, World};
use tests::golden;

/// Returns the sender and receiver of each packet, and the times in ms at which it was sent and
/// received.
fn packets(id: &str) -> Vec<(distsys::layer::NodeId, distsys::layer::NodeId, u64, u64)> {
    let trace = (CourseRun::named(id).unwrap().play)().trace;
    let mut packets = Vec::new();
    for record in &trace.records {
        if let What::Send { id, .. } = &record.what {
            let arrival = trace.records.iter().find(
                |other| matches!(&other.what, What::Receive { id: other, .. } if other == id),
            );
            packets.push((id.from, id.to, record.at / MILLIS, arrival.unwrap().at / MILLIS));
        }
    }
    packets
}

/// Returns the indications of the nodes, as the figure words them.
fn done(id: &str) -> Vec<(distsys::layer::NodeId, String)> {
    let played = (CourseRun::named(id).unwrap().play)();
    let label = played.style.label;
    let records = played.trace.records.iter();
    records
        .filter_map(|record| match &record.what {
            What::Deliver { indication } => Some((record.node, label(indication))),
            _ => None,
        })
        .collect()
}

#[test]
fn recorded_a_request_to_a_web_server_takes_25_ms() {
    assert_eq!(packets("R1.1"), [(A, B, 0, 10), (B, A, 15, 25)]);
}

#[test]
fn recorded_a_payment_takes_25_ms_and_ends_with_success() {
    assert_eq!(packets("R1.2"), [(A, B, 0, 10), (B, A, 15, 25)]);
    let done = done("R1.2");
    assert_eq!(done, [(B, "charges the card".into()), (A, "success".into())]);
}

#[test]
fn recorded_a_remote_call_is_two_messages_between_two_local_calls() {
    let way: Vec<_> = packets("R1.3").into_iter().map(|(from, to, ..)| (from, to)).collect();
    assert_eq!(way, [(A, B), (B, C), (C, D), (D, C), (C, B), (B, A)]);
    let done = done("R1.3");
    let who: Vec<_> = done.iter().map(|(node, does)| (*node, does.as_str())).collect();
    let steps = [
        (A, "waits"),
        (B, "marshal"),
        (C, "unmarshal"),
        (D, "charge"),
        (C, "marshal"),
        (B, "unmarshal"),
        (A, "continues"),
    ];
    assert_eq!(who, steps);
}

#[test]
fn the_figure_of_the_stubs_names_both_nodes() {
    let figure = CourseRun::named("R1.3").unwrap().figure();
    assert!(
        ["online shop</text>", "payments service</text>"].iter().all(|name| figure.contains(name))
    );
}

/// A server that shows the shop's catalogue.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct Catalogue;

impl Procedure for Catalogue {
    type Args = ();
    type Result = ();
    fn takes(&self, (): &()) -> Time {
        MILLIS
    }
    fn execute(&mut self, (): &()) {}
}

/// Words the packets and calls as the picture does, for its version in words.
fn in_the_shop(value: &Printed) -> Option<String> {
    let words = match value.name() {
        "Call" if value.field("to")?.text() == "A" => "call server 1",
        "Call" => "call server 2",
        "Request" => "request",
        "Response" => "catalogue",
        "Executed" => "finds the catalogue",
        "Ok" => "the catalogue",
        "Err" => "a timeout",
        _ => return None,
    };
    Some(words.to_owned())
}

#[test]
fn a_second_server_answers_when_the_first_has_crashed() {
    let node = Stub::<Catalogue, Typed>::new(Catalogue).over(Rpc::new().with_tries(1));
    let script = Script { faults: Some(vec![(MILLIS, Fault::Crash(A))]), ..Script::calm() };
    let mut world = World::new(0, vec![node; 3]).with_script(script);
    // The client makes one call at a time, so the second call waits for the first to time out.
    for (number, to) in (0..).zip([A, C]) {
        world.request_at(5 * MILLIS, B, Call { op: OpId { client: 0, number }, to, args: () });
    }
    world.run().unwrap();
    let trace = world.trace().text();
    let run = Events::of(&trace);
    let (customer, results) = (run.at(B), run.at(B).deliveries());
    assert!(results.nth(0).value().unwrap().contains("TimedOut"));
    assert!(results.nth(1).value().unwrap().contains("Ok"));
    let marks = Annotations::new()
        .omit(&run.requests())
        .omit(&run.deliveries())
        .omit(&run.at(C).timeouts())
        .label(&customer.sends(), "request")
        .label(&run.at(C).sends(), "catalogue")
        .label(&customer.timeouts(), "gives up")
        .wait(&customer.sends().nth(0), &customer.timeouts(), "silence");
    let names = ["server 1", "customer", "server 2"].map(String::from).to_vec();
    let label = |text: &str| label_by(text, &|value| Some(short_with(value, &in_the_shop)));
    let style = Style { names, label, quiet: |_| false, ..Style::default() };
    let caption = "Time flows downwards, and arrows are messages. When server 1 crashes, the \
                   customer notices only silence, but server 2 can answer instead.";
    golden::check_figure("rpc-partial-failure", caption, &trace, &style, &marks);
}
