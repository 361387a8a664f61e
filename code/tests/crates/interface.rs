//! The public types refuse impossible parameters, and their messages and errors have the usual traits.

use algorithms::commit::TwoPhaseCommit;
use algorithms::crdt::{Fraction, fugue::TreeChange, text::TextChange};
use algorithms::detector::Heartbeats;
use algorithms::generals::strategy::Plans;
use algorithms::link::Retransmit;
use algorithms::quorum::{Abd, AbdMultiWriter, Quorum, availability};
use algorithms::raft::Extended;
use algorithms::replication::{MultiValue, anti_entropy::Records, register::Register};
use algorithms::spanner::CommitWait;
use algorithms::transform::server_order::Edited;
use contract::layer::names::{A, B, C};
use contract::service::{Failure, SendTo};
use serde::{Serialize, de::DeserializeOwned};
use simulator::World;
use std::fmt::Debug;
use std::panic::catch_unwind;

#[track_caller]
fn assert_refused<T: Debug>(reason: &str, build: fn() -> T) {
    let panic = catch_unwind(build).unwrap_err();
    let text = panic.downcast_ref::<String>().map(String::as_str);
    let text = text.or(panic.downcast_ref().copied()).unwrap();
    assert!(text.contains(reason), "{text}");
}

#[test]
fn impossible_parameters_are_refused_with_their_reason() {
    assert_refused("more than 3 replicas", || Quorum::<u8>::new([A, B, C], 1).with_quorums(4, 1));
    assert_refused("more than 3 replicas", || Quorum::<u8>::new([A, B, C], 1).with_quorums(1, 4));
    assert_refused("at least one replica", || Quorum::<u8>::new([], 1));
    assert_refused("at least one replica", || Abd::<u8>::new([], 1));
    assert_refused("at least one replica", || AbdMultiWriter::<u8>::new([], 1));
    assert_refused("at least one member", || Extended::<u8, ()>::new(2).with_members([C]));
    assert_refused("at least one node", || CommitWait::new(0));
    assert_refused("from 0 to 1, not 99", || availability::is_up(2, 3, 99.0));
    assert_refused("more than 64 bits", || Plans::new(&[A, B].repeat(4)));
    assert_refused("a pause of 0", || Retransmit::<u8>::new(2).with_pause(0));
    assert_refused("a patience of 0", || Abd::<u8>::new([A], 0));
    assert_refused("a patience of 0", || TwoPhaseCommit::new(A, 0));
    assert_refused("a period of 0", || Heartbeats::new(2, 0, 1));
    assert_refused("this world has 1", || {
        World::new(0, vec![Retransmit::new(1)]).request(B, SendTo { to: A, msg: () })
    });
    assert_refused("built for n = 2", || Retransmit::<u8>::new(2).unacknowledged(C));
}

#[track_caller]
fn assert_survives_json<T: Serialize + DeserializeOwned + PartialEq + Debug>(value: &T) {
    assert_eq!(serde_json::from_str::<T>(&serde_json::to_string(value).unwrap()).unwrap(), *value);
}

#[test]
fn messages_survive_json() {
    let written = |node| MultiValue::default().write(node, 0, Some(7));
    assert_survives_json(&written(A).merge(&written(B)));
    assert_survives_json(&Records::<char, MultiValue<u8>>::default());
    assert_survives_json(&TreeChange::Delete { id: (A, 1) });
    assert_survives_json(&TextChange::Insert(vec![(Fraction::one(), Some((B, 2)))], 'x'));
    assert_survives_json(
        &serde_json::from_str::<Edited>(r#"{"op":{"Delete":1},"news":2}"#).unwrap(),
    );
}

#[test]
fn a_failed_call_is_an_error() {
    let error: Box<dyn std::error::Error> = Failure::TimedOut.into();
    assert_eq!(error.to_string(), "no response arrived in time");
}
