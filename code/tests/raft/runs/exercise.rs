//! Exercise 18.

use distsys::draw::Style;
use distsys::draw::annotations::{Annotations, Events};
use distsys::draw::story::Flight;
use distsys::lectures::raft::puzzle;
use distsys::lectures::raft::shown::{only, roles};
use distsys::node::names::{A, B, C};
use distsys::scenarios::raft::style;
use distsys::sim::What;
use tests::golden;
use tests::programs::{run, text};

#[test]
fn recorded_exercise_18_is_answered() {
    let output = run("ex18_raft_logs", &[]);
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    golden::check("ex18.txt", &text(&output));
}

#[test]
fn recorded_the_logs_of_exercise_18_are_reached() {
    let past = puzzle::past().unwrap();
    assert!(puzzle::is_reached(&past));
    golden::check(
        "ex18-logs.html",
        &distsys::draw::logs::figure(
            "ex18-logs",
            "The nodes end the run with these three logs.",
            &puzzle::logs(&past),
        ),
    );
    let caption = "This execution leads to the three logs. A cross marks a lost packet. Heartbeats and \
                   acknowledgements are not drawn.";
    let omit = |flight: &Flight| flight.id.from == flight.id.to || (style().quiet)(flight.packet);
    let trace = roles(past.trace().text());
    // B's requests for votes would run through a second line.
    let stands = Events::of(&trace).at(B).during(1050..=1050);
    let stands = stands.matching(|record| matches!(record.what, What::Facts { .. }));
    let annotations = Annotations::new().label(&stands, "term 2");
    let style = Style { omit, goes_on: true, ..style() };
    golden::check_figure("ex18-past", caption, &trace, &style, &annotations);
}

#[test]
fn recorded_the_repair_takes_three_requests() {
    let of_term_4 = |packet: &str| {
        packet.contains("LogRequest { term: 4") || packet.contains("LogResponse { term: 4")
    };
    let mut delivered = 0;
    let trace = only(puzzle::repair().unwrap().trace().text(), |record| match &record.what {
        What::Send { id, packet } | What::Receive { id, packet } => {
            [(B, C), (C, B)].contains(&(id.from, id.to)) && of_term_4(packet)
        }
        // Only C's deliveries, because B has delivered its messages in term 2.
        What::Deliver { .. } => {
            delivered += u32::from(record.node == C);
            record.node == C
        }
        _ => false,
    });
    let sent = trace.records.iter().filter(|it| matches!(it.what, What::Send { .. })).count();
    assert_eq!((sent, delivered), (6, 2));
    let caption = "B is the leader in term 4. C rejects two requests, and each time B tries a shorter prefix. Then C \
                   accepts, and replaces m7 with m5 and m6.";
    let style = Style { quiet: |_| false, ..style() };
    golden::check_figure("ex18-repair", caption, &trace, &style, &Annotations::new());
}

#[test]
fn recorded_b_and_c_can_win_and_a_cannot() {
    let elected = [A, B, C].map(|node| puzzle::is_elected(node).unwrap());
    assert_eq!(elected, [false, true, true]);
}
