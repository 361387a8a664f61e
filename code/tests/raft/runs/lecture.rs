//! R6.1 and R6.2, and an election that never ends.

use distsys::draw::Style;
use distsys::draw::annotations::{Annotations, Events};
use distsys::draw::story::Flight;
use distsys::layer::MILLIS;
use distsys::lectures::CourseRun;
use distsys::lectures::flp::{is_fair, keep_electing};
use distsys::lectures::raft::elections::{in_words, partitioned_leader, two_rounds};
use distsys::lectures::raft::shown::{later, roles};
use distsys::lectures::raft::{puzzle, world};
use distsys::node::names::{A, B, C};
use distsys::sim::What;
use tests::golden;

#[test]
fn recorded_r6_1_has_two_leaders_of_different_terms() {
    let run = partitioned_leader().unwrap();
    let logs = puzzle::logs(&run);
    let state = |index: usize| (logs[index].role.as_deref(), logs[index].term);
    assert_eq!(state(0), (Some("leader"), Some(1)));
    assert_eq!(state(1), (Some("leader"), Some(2)));
    assert_eq!(state(2), (Some("follower"), Some(2)));
}

/// In the lecture's drawing, nodes take some time before they answer; here they answer at once.
#[test]
fn recorded_r6_2_asks_a_quorum_twice() {
    let trace = two_rounds();
    let delivered = trace.records.iter().filter_map(|record| match &record.what {
        What::Deliver { .. } => Some((record.node, record.at / MILLIS - 554)),
        _ => None,
    });
    assert_eq!(delivered.collect::<Vec<_>>(), [(A, 37), (B, 53), (C, 54)]);
}

#[test]
fn the_figure_of_r6_2_numbers_two_round_trips_and_draws_no_heartbeat() {
    let figure = CourseRun::named("R6.2").unwrap().figure();
    let (picture, _) = figure.split_once("</svg>").unwrap();
    let (_, drawn) = picture.split_once("</desc>").unwrap();
    assert!(drawn.contains("(1) elect") && drawn.contains("(2) m next"));
    assert!(!drawn.contains(">heartbeat"));
}

/// The adversary of `tests/consensus/flp.rs`, against Raft instead of a stub.
#[test]
fn no_election_ends_while_the_adversary_does_not_want_it() {
    let mut most = 0;
    for (nodes, most_rounds) in [(3, 200), (5, 20)] {
        for rounds in [1, 2, most_rounds] {
            let (trace, all) = keep_electing(world(nodes, &[]), rounds).unwrap();
            assert!(is_fair(&trace));
            for (number, round) in (1..).zip(&all) {
                assert!(round.is_as_before(), "{round:?}");
                assert_eq!(round.terms, vec![number; nodes as usize]);
            }
            most = most.max(all.len());
        }
    }
    golden::check("flp-rounds.txt", &most.to_string());
}

#[test]
fn recorded_two_rounds_of_the_adversary_look_alike() {
    let (trace, _) = keep_electing(world(3, &[]), 2).unwrap();
    let caption = "Two elections fail in the same way: all three nodes become candidates before they hear \
                   from each other. Each has voted for itself, and refuses the others (not drawn).";
    let trace = later(roles(trace.text()), MILLIS);
    // The responses would triple the number of arrows.
    let omit =
        |flight: &Flight| flight.id.from == flight.id.to || flight.packet.contains("VoteResponse");
    let style = Style { omit, ..in_words() };
    // The arrows that pass B leave room only for a short label.
    let of_b =
        Events::of(&trace).at(B).matching(|record| matches!(record.what, What::Facts { .. }));
    let annotations = Annotations::new().label(&of_b.last(), "term 2");
    golden::check_figure("flp", caption, &trace, &style, &annotations);
}
