//! Links: reliable, FIFO, and FIFO across crashes.

use distsys::draw::Style;
use distsys::draw::annotations::{Annotations, Events};
use distsys::layer::names::{A, B};
use distsys::layer::{Layer, MILLIS, NodeId, Service};
use distsys::link::{Boundary, Direct, DurableFifo, Fifo, Retransmit};
use distsys::scenarios::{Report, Run};
use distsys::search::Systematic;
use distsys::service::{Deliver, SendTo};
use distsys::sim::{
    EventId, Fate, Fault, FaultMenu, Network, Node, PacketId, Record, Script, Text, Trace, What,
    World,
};
use distsys::spec::{fifo_link, reliable_link};
use tests::hunts::assert_kept;
use tests::strict::Strict;
use tests::{effort, golden, mutants};
use zoo::broken::{durable_silent_return, retransmit_same_incarnation};

// Scripts, with one situation each. The pages show the golden files.

fn packet(from: NodeId, to: NodeId, ordinal: u64) -> PacketId {
    PacketId { from, to, ordinal, copy: 0 }
}

/// Returns a script that decides the fates of these packets.
fn fates(fates: impl IntoIterator<Item = (PacketId, Fate)>) -> Script {
    Script { fates: fates.into_iter().collect(), ..Script::default() }
}

/// A sends these messages to B, one every 2 ms, over a calm network with these exceptions.
fn a_to_b<N>(node: N, messages: &[&'static str], script: Script) -> Trace<N>
where
    N: Node,
    N::Implements: Service<Request = SendTo<&'static str>>,
{
    let mut world = World::new(0, vec![node; 2]).with_network(Network::calm()).with_script(script);
    for (i, &msg) in (0..).zip(messages) {
        world.request_at(i * 2 * MILLIS, A, SendTo { to: B, msg });
    }
    world.run().unwrap();
    world.trace()
}

/// Leaves out the requests, whose labels repeat those of the arrows.
fn without_requests(run: &Events) -> Annotations {
    Annotations::new().omit(&run.requests())
}

#[test]
fn recorded_messages_overtake_each_other_on_a_reliable_link() {
    let late = fates([(packet(A, B, 1), Fate::After(vec![20 * MILLIS]))]);
    let trace = a_to_b(Direct::new(), &["m1", "m2", "m3"], late);
    assert_eq!(trace.delivered(B), [(A, "m2"), (A, "m3"), (A, "m1")]);
    let caption = "A sends m1 first, but the later messages overtake it, so B delivers it last.";
    let trace = trace.text();
    let marks = Annotations::new();
    golden::check_figure("reliable-overtaken", caption, &trace, &Style::default(), &marks);
}

#[test]
fn fifo_link_holds_back_what_comes_early() {
    let late = fates([(packet(A, B, 1), Fate::After(vec![20 * MILLIS]))]);
    let trace = a_to_b(Fifo::new(2).over(Direct::new()), &["m1", "m2", "m3"], late);
    assert_eq!(trace.delivered(B), [(A, "m1"), (A, "m2"), (A, "m3")]);
    let caption = "B buffers m2 and m3 until m1 arrives, and then delivers all three in order.";
    let trace = trace.text();
    let marks = Annotations::new();
    golden::check_figure("fifo-overtaken", caption, &trace, &Style::default(), &marks);
}

#[test]
fn recorded_a_short_run_has_the_usual_signs_in_its_picture() {
    let script = Script {
        faults: Some(vec![(80 * MILLIS, Fault::Crash(B))]),
        ..fates([(packet(A, B, 1), Fate::Lost)])
    };
    let trace = a_to_b(Fifo::new(2).over(Retransmit::new(2)), &["m1", "m2"], script);
    assert_eq!(trace.delivered(B), [(A, "m1"), (A, "m2")]);
    let caption = "A run to learn the signs from: m1 is lost and sent again, m2 is buffered until m1 has come, and B \
                   crashes.";
    golden::check_run("signs", caption, &trace.text(), &Style::default());
}

#[test]
fn reliable_link_sends_again_and_passes_on_once() {
    let lost = [(packet(A, B, 1), Fate::Lost), (packet(B, A, 1), Fate::Lost)];
    let trace = a_to_b(Retransmit::new(2), &["m1"], fates(lost));
    assert_eq!(trace.delivered(B), [(A, "m1")]);
    let caption = "A retransmits until an acknowledgement gets through. B acknowledges the \
                   duplicate, but delivers m1 only once.";
    let trace = trace.text();
    let run = Events::of(&trace);
    let marks = Annotations::new()
        .label(&run.timeouts(), "retransmit")
        .instant(&run.at(B).receipts().last(), "duplicate: acknowledged, not delivered");
    golden::check_figure("reliable-lost-twice", caption, &trace, &Style::default(), &marks);
}

#[test]
fn fifo_over_retransmission_keeps_order_on_a_lossy_network() {
    let lost = fates([(packet(A, B, 1), Fate::Lost)]);
    let node = Fifo::new(2).over(Retransmit::new(2));
    let trace = a_to_b(node, &["m1", "m2", "m3"], lost);
    assert_eq!(trace.delivered(B), [(A, "m1"), (A, "m2"), (A, "m3")]);
    let caption = "The reliable link retransmits the lost m1. Until it arrives, the FIFO link \
                   buffers m2 and m3.";
    let trace = trace.text();
    let run = Events::of(&trace);
    let marks = Annotations::new().label(&run.timeouts(), "retransmit");
    golden::check_figure("fifo-over-retransmit", caption, &trace, &Style::default(), &marks);
}

fn calm() -> FaultMenu {
    FaultMenu { until: 0, ..FaultMenu::of_network(Network::calm()) }
}

/// A sends alfa and bravo. B crashes after the first `done` effects of receiving alfa, and
/// recovers.
fn crash_at_the_boundary(name: &str, done: u32) -> Report {
    let scenario = mutants::scenario(name);
    let script = Script {
        crashes: [(EventId::Packet(packet(A, B, 1)), done)].into(),
        faults: Some(vec![(100 * MILLIS, Fault::Recover(B))]),
        ..Script::default()
    };
    let run = Run::new(&scenario, 0).with("messages", 1).with("rounds", 2).with_faults(calm());
    run.with_script(script).strict_report(&scenario).unwrap()
}

/// Keeps alfa's first arrival and the copy that arrives after the recovery, and what B does then.
fn around_the_crash(run: &Events) -> Annotations {
    let copies = run.at(A).sends().containing("alfa");
    let others = run.sends().without(&copies.nth(0)).without(&copies.nth(2));
    without_requests(run)
        .omit(&others)
        .omit(&run.timeouts())
        .omit(&run.at(A).stores())
        .omit(&run.during(RECOVERED_BY..))
        .label(&run.at(B).stores().containing("Delivered").nth(0), "records the delivery")
}

/// The time in milliseconds by which B has handled alfa for the second time.
const RECOVERED_BY: u64 = 115;

fn delivered_words(report: &Report) -> Vec<&str> {
    let word = |record: &'_ Record<Text>| match &record.what {
        What::Deliver { indication } => Some(indication.clone()),
        _ => None,
    };
    let all: Vec<String> = report.trace.records.iter().filter_map(word).collect();
    ["alfa", "bravo"]
        .into_iter()
        .flat_map(|w| std::iter::repeat_n(w, all.iter().filter(|text| text.contains(w)).count()))
        .collect()
}

#[test]
fn at_most_once_skips_what_a_crash_at_the_boundary_hits() {
    let report = crash_at_the_boundary("fifo-link-at-most-once", 1);
    golden::pin(delivered_words(&report), ["bravo"]);
    assert!(report.broken().is_none() && report.promised);
    let caption = "B records alfa as delivered, but crashes before delivering it. It then takes \
                   the next copy for a duplicate.";
    let trace = report.trace;
    let run = Events::of(&trace);
    let copy = run.at(B).receipts().containing("alfa").nth(1);
    let marks = around_the_crash(&run).instant(&copy, "ignored");
    golden::check_figure("durable-at-most-once", caption, &trace, &Style::default(), &marks);
}

#[test]
fn at_least_once_repeats_what_a_crash_at_the_boundary_hits() {
    let report = crash_at_the_boundary("fifo-link-at-least-once", 1);
    golden::pin(delivered_words(&report), ["alfa", "alfa", "bravo"]);
    assert!(report.broken().is_none() && report.promised);
    let caption = "B delivers alfa, but crashes before recording the delivery. It then delivers \
                   the next copy too.";
    let trace = report.trace;
    let run = Events::of(&trace);
    let marks = around_the_crash(&run).wrong(&run.deliveries().containing("alfa").nth(1));
    golden::check_figure("durable-at-least-once", caption, &trace, &Style::default(), &marks);
}

#[test]
fn durable_links_keep_their_guarantees_wherever_two_crashes_strike() {
    for name in ["fifo-link-at-most-once", "fifo-link-at-least-once"] {
        let scenario = mutants::scenario(name);
        let run = Run::new(&scenario, 0).with("messages", 1).with("rounds", 2).with_faults(calm());
        let runs = Systematic::crashes(2, 100 * MILLIS).of_run(&scenario, &run);
        let mut number = 0;
        for run in runs.map(|next| next.unwrap().run) {
            assert_kept(&scenario, &run, &run.strict_report(&scenario).unwrap());
            number += 1;
        }
        assert!(effort::edited() || number > 1_000, "only {number} runs");
    }
}

#[test]
fn without_stable_storage_some_crash_breaks_the_order() {
    let scenario = mutants::scenario("fifo-link");
    let run = Run::new(&scenario, 0).with("messages", 1).with("rounds", 3).with_faults(calm());
    let runs = Systematic::crashes(1, 100 * MILLIS).of_run(&scenario, &run);
    let reports = runs.map(|next| next.unwrap().run.strict_report(&scenario).unwrap());
    let broken = reports.filter(|report| report.breaks("fifo_link::order").is_some());
    let broken: Vec<_> = broken.collect();
    assert!(!broken.is_empty());
    assert!(broken.iter().all(|report| !report.promised), "the model says so before the run does");
}

#[test]
fn retransmission_remembers_at_most_a_window_of_numbers() {
    let mut world = World::new(3, vec![Retransmit::new(2).with_window(4); 2]).untraced();
    world.network = Network::fair_loss();
    for i in 0..1_000 {
        world.request_at(i * MILLIS, A, SendTo { to: B, msg: i });
    }
    let mut most = (0, 0);
    while world.step().unwrap() {
        let (sender, receiver) = (world.node(A).unwrap(), world.node(B).unwrap());
        most = (most.0.max(sender.unacknowledged(B)), most.1.max(receiver.remembered(A)));
    }
    // The first message of a window of four is missing, and the other three have arrived.
    golden::pin(most, (4, 3));
    assert!(most.0 <= 4 && most.1 <= 4, "{most:?}");
    assert_eq!(world.delivered(), 1_000);
}

#[test]
fn a_link_sends_again_after_its_pause() {
    let node = Retransmit::new(2).with_pause(30 * MILLIS);
    let trace = a_to_b(node, &["m1"], fates([(packet(A, B, 1), Fate::Lost)]));
    let mut records = trace.records.iter();
    let delivered = records.find(|record| matches!(record.what, What::Deliver { .. })).unwrap();
    golden::pin(delivered.at, 40 * MILLIS);
    assert!(delivered.at <= 40 * MILLIS);
}

#[test]
fn a_duplicate_is_not_kept() {
    let after = |script| {
        let nodes = vec![DurableFifo::new(2, Boundary::AtLeastOnce).over(Direct::new()); 2];
        let mut world = World::new(0, nodes).with_network(Network::calm()).with_script(script);
        world.request_at(0, A, SendTo { to: B, msg: "m1" });
        world.run().unwrap();
        world.node(B).unwrap().clone()
    };
    let twice = Fate::After(vec![10 * MILLIS, 20 * MILLIS]);
    let nodes = [fates([(packet(A, B, 1), twice)]), Script::default()].map(after);
    golden::pin(&nodes[0], &nodes[1]);
    let copies = nodes.map(|node| format!("{node:?}").matches("m1").count());
    assert_eq!(copies[0], copies[1]);
}

// Properties: traces that they reject, and traces that they allow.

#[test]
fn no_creation_rejects_a_message_that_was_never_sent() {
    let mut trace = a_to_b(Direct::new(), &["m1"], Script::default());
    assert_eq!(reliable_link::no_creation(&trace), Ok(()));
    trace.records.retain(|record| !matches!(record.what, What::Request { .. }));
    assert!(reliable_link::no_creation(&trace).is_err());
}

#[test]
fn delivery_despite_sender_crash_rejects_a_message_that_never_comes() {
    let lost = fates([(packet(A, B, 1), Fate::Lost)]);
    let mut trace = a_to_b(Direct::new(), &["m1"], lost);
    assert!(fifo_link::delivery_despite_sender_crash(&trace).is_err());
    // If the receiver has crashed, nothing is guaranteed.
    let crash = What::Crash { after_effects: None, undone: Vec::new() };
    trace.records.push(Record { at: 99 * MILLIS, node: B, cause: None, what: crash });
    assert_eq!(fifo_link::delivery_despite_sender_crash(&trace), Ok(()));
}

/// Returns a trace in which A asks to send these words to B (true) and B delivers them (false).
/// Each `None` is a crash and a recovery of B.
fn trace_of(events: &[Option<(bool, &'static str)>]) -> Trace<Fifo2> {
    let mut trace = Trace::new(2);
    let mut record = |node, what| {
        let at = trace.records.len() as u64;
        trace.records.push(Record { at, node, cause: None, what });
    };
    for event in events {
        match *event {
            Some((true, msg)) => {
                record(A, What::Request { ordinal: 0, request: SendTo { to: B, msg } });
            }
            Some((false, msg)) => record(B, What::Deliver { indication: Deliver { from: A, msg } }),
            None => {
                record(B, What::Crash { after_effects: None, undone: Vec::new() });
                record(B, What::Recover);
            }
        }
    }
    trace
}

type Fifo2 = distsys::stack::Stack<Fifo<&'static str>, Direct<(&'static str, u64)>>;

fn sends(word: &'static str) -> Option<(bool, &'static str)> {
    Some((true, word))
}
fn delivers(word: &'static str) -> Option<(bool, &'static str)> {
    Some((false, word))
}

#[test]
fn at_most_once_excuses_a_skip_only_by_a_crash_after_the_request() {
    let skipped = [sends("m1"), None, sends("m2"), delivers("m2")];
    assert_eq!(fifo_link::at_most_once(&trace_of(&skipped)), Ok(()));
    let before = [sends("m0"), delivers("m0"), None];
    let unexplained = [&before[..], &[sends("m1"), sends("m2"), delivers("m2")]].concat();
    assert!(fifo_link::at_most_once(&trace_of(&unexplained)).is_err());
    let repeated = [sends("m1"), delivers("m1"), None, delivers("m1")];
    assert!(fifo_link::at_most_once(&trace_of(&repeated)).is_err());
}

#[test]
fn at_least_once_excuses_a_repetition_only_by_a_crash_and_a_skip_by_nothing() {
    let repeated = [sends("m1"), sends("m2"), delivers("m1"), None, delivers("m1"), delivers("m2")];
    assert_eq!(fifo_link::at_least_once(&trace_of(&repeated)), Ok(()));
    let unexplained = [sends("m1"), delivers("m1"), delivers("m1")];
    assert!(fifo_link::at_least_once(&trace_of(&unexplained)).is_err());
    let skipped = [sends("m1"), None, sends("m2"), delivers("m2")];
    assert!(fifo_link::at_least_once(&trace_of(&skipped)).is_err());
}

#[test]
fn delivery_counts_only_what_comes_after_the_request() {
    let lost = [sends("x"), delivers("x"), None, sends("x")];
    assert!(reliable_link::delivery(&trace_of(&lost)).is_err());
    let kept = [sends("x"), delivers("x"), None, sends("x"), delivers("x")];
    assert_eq!(reliable_link::delivery(&trace_of(&kept)), Ok(()));
}

#[test]
fn a_node_that_sends_to_itself_gets_it_although_it_crashes_on_the_way() {
    for boundary in [Boundary::AtMostOnce, Boundary::AtLeastOnce] {
        let node = DurableFifo::new(2, boundary).over(Retransmit::new(2));
        let mut world = World::new(0, vec![node; 2]).with_network(Network::calm());
        world.request_at(0, A, SendTo { to: A, msg: "m1" });
        world.fault_at(5 * MILLIS, Fault::Crash(A));
        world.fault_at(50 * MILLIS, Fault::Recover(A));
        world.request_at(100 * MILLIS, A, SendTo { to: A, msg: "m2" });
        world.run().unwrap();
        assert_eq!(world.trace().delivered(A), [(A, "m1"), (A, "m2")]);
    }
}

/// A sends m1 and m2 to B while one of them restarts, from 20 to 30 ms. Returns the messages that B delivers.
fn across_a_restart<N>(node: N, restarts: NodeId, m1_takes: u64, m2_at: u64) -> Vec<&'static str>
where
    N: Node,
    N::Implements: Service<Request = SendTo<&'static str>, Indication = Deliver<&'static str>>,
{
    let fates = [(packet(A, B, 1), Fate::After(vec![m1_takes * MILLIS]))].into();
    let faults = [(20 * MILLIS, Fault::Crash(restarts)), (30 * MILLIS, Fault::Recover(restarts))];
    let script = Script { fates, faults: Some(faults.into()), ..Script::calm() };
    let mut world = World::new(0, vec![node; 2]).with_script(script);
    world.request_at(0, A, SendTo { to: B, msg: "m1" });
    world.request_at(m2_at * MILLIS, A, SendTo { to: B, msg: "m2" });
    world.run().unwrap();
    world.trace().delivered(B).into_iter().map(|(_, msg)| msg).collect()
}

#[test]
fn recorded_a_restarted_sender_must_not_reuse_its_numbers() {
    let reusing = retransmit_same_incarnation::Retransmit::new(2);
    assert_eq!(across_a_restart(reusing, A, 1, 40), ["m1"]);
    assert_eq!(across_a_restart(Retransmit::new(2), A, 1, 40), ["m1", "m2"]);
}

#[test]
fn recorded_a_message_that_is_acknowledged_but_not_stored_must_be_sent_again() {
    // The reliable link acknowledges m2, which waits in B's memory for m1 when B crashes.
    let silent =
        durable_silent_return::DurableFifo::new(2, durable_silent_return::Boundary::AtLeastOnce);
    assert_eq!(across_a_restart(silent.over(Retransmit::new(2)), B, 40, 1), ["m1"]);
    let resending = DurableFifo::new(2, Boundary::AtLeastOnce);
    assert_eq!(across_a_restart(resending.over(Retransmit::new(2)), B, 40, 1), ["m1", "m2"]);
}
