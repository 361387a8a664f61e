//! The harness behind *Edit and run*, and its ideal services.

mod verdicts;

use contract::layer::names::{A, B};
use contract::layer::*;
use contract::service::{Broadcast, Deliver, FifoLink, ReliableLink, SendTo};
use harness::ideal::{self, Ideal, Promises};
use harness::{Harness, Setup};
use properties::{Violation, causal_broadcast, fifo_broadcast, total_order};
use simulator::Network;

/// A link that does one thing with each message that arrives.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
enum Link {
    Delivers,
    Drops,
    Dawdles,
    Echoes,
    Relays,
    Prints,
    Panics,
}

impl Layer for Link {
    type Implements = FifoLink<String>;
    type Uses = ReliableLink<String>;
    type Timer = String;
    type Stable = ();
    const MODEL: Model = Model::any_links(Nodes::CrashStop, Timing::Asynchronous);

    fn on_request(&mut self, request: SendTo<String>, ctx: &mut Context<Self>) {
        ctx.request(request);
    }
    fn on_receive(&mut self, Deliver { from, msg }: Deliver<String>, ctx: &mut Context<Self>) {
        match self {
            Link::Delivers => ctx.deliver(from, msg),
            Link::Drops => {}
            Link::Dawdles => ctx.set_timer(msg, 90 * SECONDS..90 * SECONDS + 1),
            Link::Echoes => (0..2).for_each(|_| ctx.send(from, msg.clone())),
            Link::Relays => {
                (0..2).for_each(|_| ctx.send(from, msg.clone()));
                if from == A {
                    ctx.deliver(from, msg);
                }
            }
            Link::Prints => harness::print_text(&msg),
            Link::Panics => panic!("on purpose"),
        }
    }
    fn on_timeout(&mut self, msg: String, ctx: &mut Context<Self>) {
        ctx.deliver(A, msg);
    }
    fn on_recovery(fresh: Self, (): (), _: &mut Context<Self>) -> Self {
        fresh
    }
}

/// Returns whether a link passes if two words are sent this far apart, and its report.
fn report(link: Link, apart: Time) -> (bool, String) {
    let send = |at, msg: &str| (at, A, SendTo { to: B, msg: msg.to_owned() });
    let report = Harness::new("A link")
        .guarantees(scenarios::links::fifo_guarantees())
        .runs(10, "two words", move |seed| {
            Setup::over(ideal::reliable_link(), seed, vec![link; 2])
                .with_requests(vec![send(0, "x"), send(apart, "y")])
        })
        .report();
    (report.holds(), report.to_string())
}

#[test]
fn a_report_names_each_guarantee_and_the_runs_and_accepts_a_slow_design() {
    for link in [Link::Delivers, Link::Dawdles] {
        let (holds, text) = report(link, SECONDS);
        assert!(
            holds && text.matches("\nholds ").count() == 4 && text.contains("10   two words"),
            "{text}"
        );
    }
}

#[test]
fn a_broken_guarantee_gets_its_sentence_and_its_events() {
    let (holds, text) = report(Link::Delivers, 0);
    assert!(!holds && text.contains("BROKEN  messages are delivered in the order"), "{text}");
    assert!(
        text.contains("B receives \"y\" from A\n  >") && text.matches("\nholds ").count() == 3,
        "{text}"
    );
    let (holds, text) = report(Link::Drops, 0);
    assert!(
        !holds && text.contains("B receives \"x\"") && text.contains("At its end:\n    A  Drops"),
        "{text}"
    );
}

#[test]
fn no_guarantee_is_said_to_hold_if_a_run_cannot_be_finished() {
    for (link, why) in [(Link::Echoes, "still busy"), (Link::Panics, "panicked")] {
        let (holds, text) = report(link, 0);
        assert!(!holds && text.contains(why) && !text.contains("holds "), "{text}");
        assert!(text.contains(" 1 * two words") && text.lines().count() < 40, "{text}");
    }
}

#[test]
#[should_panic = "no guarantee"]
fn a_harness_without_guarantees_is_refused() {
    Harness::new("")
        .runs(1, "", |seed| Setup::over(ideal::reliable_link(), seed, vec![Link::Drops]))
        .report();
}

#[test]
#[should_panic = "neither loses nor duplicates"]
fn an_ideal_service_refuses_a_lossy_network() {
    let _ = Setup::over(ideal::reliable_link(), 0, vec![Link::Drops])
        .with_network(Network::fair_loss());
}

/// Returns whether a broadcast keeps FIFO, causal and total order in all of many runs.
fn orders<S: Promises + Service<Request = Broadcast<u64>, Indication = Deliver<u64>>>(
    service: Ideal<S>,
) -> [bool; 3] {
    let mut kept = [true; 3];
    for seed in 0..100 {
        let requests =
            (0..24).map(|msg| (msg * 3 * MILLIS, NodeId(msg as u32 % 4), Broadcast { msg }));
        let setup = Setup::new(seed, vec![service.among(4); 4]).with_order(service.order());
        let mut world = setup.with_requests(requests.collect()).world;
        world.run().unwrap();
        let trace = world.trace();
        assert_eq!(trace.delivered(B).len(), 24);
        kept[0] &= fifo_broadcast::order(&trace).is_ok();
        kept[1] &= causal_broadcast::order(&trace).is_ok();
        kept[2] &= total_order::same_order(&trace).is_ok();
    }
    kept
}

#[test]
fn an_ideal_broadcast_keeps_its_order_and_no_stronger_one() {
    assert_eq!(orders(ideal::reliable_broadcast()), [false, false, false]);
    assert_eq!(orders(ideal::fifo_broadcast()), [true, false, false]);
    assert_eq!(orders(ideal::causal_broadcast()), [true, true, false]);
    assert_eq!(orders(ideal::total_order_broadcast()), [true, true, true]);
}

#[test]
fn a_violation_is_an_error_that_prints_its_sentence() {
    let error: Box<dyn std::error::Error> =
        Violation { explanation: "why".into(), records: vec![1] }.into();
    assert_eq!(error.to_string(), "why");
}
