//! All attempts with the same name are one operation.

use distsys::history::{History, HistoryError};
use distsys::layer::{names::*, *};
use distsys::raft::{Extended, Raft};
use distsys::replication::{ExactlyOnce, KeyValue, exactly_once::REMEMBERED};
use distsys::service::*;
use distsys::sim::{Fault, What, World};
use distsys::spec::registers::{linearizable, termination};

fn op<T>(client: u32, call: T) -> Invoke<T> {
    Invoke { op: OpId { client, number: 0 }, call }
}

#[test]
fn the_checker_takes_a_retry_for_the_same_operation() {
    let retried = |value| {
        let mut world = World::new(1, vec![KeyValue::<u64>::new(2).over(Extended::new(3)); 3]);
        world.request_at(3 * SECONDS, A, op(7, RegisterOp::Set('x', 1)));
        world.fault_at(3 * SECONDS + 1, Fault::Crash(A));
        world.request_at(8 * SECONDS, B, op(7, RegisterOp::Set('x', value)));
        world.run_until(10 * SECONDS).unwrap();
        world.trace()
    };
    let trace = retried(1);
    assert_eq!(History::of(&trace).unwrap().operations.len(), 1);
    assert_eq!(
        (linearizable(&trace), termination(&trace)),
        (distsys::scenarios::Outcome::Holds, Ok(()))
    );
    assert!(termination(&trace.excerpt(|_, what| !matches!(what, What::Deliver { .. }))).is_err());
    assert!(matches!(History::of(&retried(2)), Err(HistoryError::Open(..))));
}

#[test]
fn the_checker_rejects_a_retry_that_takes_effect_again() {
    let mut world = World::new(1, vec![distsys::quorum::Abd::new(vec![A], SECONDS)]);
    let (one, two) = (op(1, RegisterOp::Set('x', 1_u64)), op(2, RegisterOp::Set('x', 2)));
    for (second, request) in (1..).zip([one.clone(), two, one, op(3, RegisterOp::Get('x'))]) {
        world.request_at(second * SECONDS, A, request);
    }
    world.run().unwrap();
    assert!(linearizable(&world.trace()).is_broken());
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
struct Sum(u64);

impl Stable for Sum {
    type Change = u64;
    fn apply(&mut self, more: u64) {
        self.0 += more;
    }
}

impl Object for Sum {
    type Return = u64;
    fn call(&mut self, more: &u64) -> u64 {
        self.0 += more;
        self.0
    }
}

#[test]
fn an_object_answers_a_retry_with_the_first_result_even_after_a_restart() {
    let mut world = World::new(1, vec![ExactlyOnce::<Sum>::new().over(Raft::new(3)); 3]);
    world.request_at(3 * SECONDS, A, op(7, 10));
    world.request_at(4 * SECONDS, C, op(8, 5));
    world.fault_at(5 * SECONDS, Fault::Crash(B));
    world.fault_at(6 * SECONDS, Fault::Recover(B));
    world.request_at(8 * SECONDS, B, op(7, 10));
    world.run_until(12 * SECONDS).unwrap();
    assert_eq!([A, B, C].map(|it| world.node(it).unwrap().upper.object().0), [15; 3]);
    assert_eq!(world.trace().indications(B)[0].result, 10);
}

fn add(number: u64, more: u64) -> Invoke<u64> {
    Invoke { op: OpId { client: 7, number }, call: more }
}

#[test]
fn two_operations_of_one_client_at_a_time_both_get_their_results() {
    for seed in 0..20 {
        let mut world = World::new(seed, vec![ExactlyOnce::<Sum>::new().over(Raft::new(3)); 3]);
        world.request_at(3 * SECONDS, A, add(0, 10));
        world.request_at(3 * SECONDS + MILLIS, B, add(1, 10));
        world.run_until(6 * SECONDS).unwrap();
        let results = [A, B].map(|it| world.trace().indications(it)[0].result);
        assert!(results == [10, 20] || results == [20, 10], "{seed}: {results:?}");
    }
}

#[test]
fn operations_without_a_session_are_all_carried_out_in_any_order_and_survive_a_restart() {
    let mut world = World::new(1, vec![ExactlyOnce::<Sum>::new().over(Raft::new(3)); 3]);
    // The numbers are far apart, fall, and are the same at all nodes.
    for (node, number) in [A, B, C].into_iter().flat_map(|node| [(node, 9_000), (node, 5)]) {
        let op = OpId { client: distsys::replication::exactly_once::NO_SESSION, number };
        world.request_at(3 * SECONDS, node, Invoke { op, call: 1 });
    }
    world.fault_at(5 * SECONDS, Fault::Crash(B));
    world.fault_at(6 * SECONDS, Fault::Recover(B));
    world.run_until(9 * SECONDS).unwrap();
    assert_eq!([A, B, C].map(|node| world.node(node).unwrap().upper.object().0), [6; 3]);
    assert_eq!([A, B, C].map(|node| world.trace().indications(node).len()), [2; 3]);
}

#[test]
fn the_prelude_s_raft_does_not_flood_under_load_with_duplicates() {
    use distsys::sim::{Network, Rate};
    let network = Network { duplication: Rate::percent(3), ..Network::reliable() };
    let nodes = vec![distsys::prelude::raft_broadcast::<u32>(3); 3];
    let mut world = World::new(1, nodes).untraced().with_network(network);
    for msg in 0..1_000 {
        let time = 3 * SECONDS + u64::from(msg) * MILLIS;
        world.request_at(time, NodeId(msg % 3), distsys::service::Broadcast { msg });
    }
    let mut events = 0;
    while world.now() < 6 * SECONDS && world.step().unwrap() {
        events += 1;
        assert!(events < 10_000, "ten events for each message are a flood");
    }
    assert_eq!(world.delivered(), 3_000);
}

#[test]
fn an_operation_that_is_too_old_or_takes_another_s_name_is_refused_with_the_reason() {
    let mut world = World::new(1, vec![ExactlyOnce::<Sum>::new().over(Raft::new(3)); 3]);
    let refused = [add(0, 1), add(REMEMBERED, 5)];
    for (second, request) in (3..).zip([add(0, 1), add(REMEMBERED, 1)].iter().chain(&refused)) {
        world.request_at(second * SECONDS, A, request.clone());
    }
    world.run_until(9 * SECONDS).unwrap();
    let node = world.node(B).unwrap();
    assert_eq!((node.upper.object().0, world.trace().indications(A).len()), (2, 2));
    assert_eq!(
        refused.map(|it| node.refusal(&it)),
        [Some(Refusal::TooOld), Some(Refusal::NameTaken)]
    );
    assert_eq!([add(1, 1), add(REMEMBERED, 1)].map(|it| node.refusal(&it)), [None; 2]);
}

#[test]
fn one_line_checks_that_an_object_of_one_s_own_is_linearizable() {
    use distsys::prelude::{Algorithm, ReplicatedObject, Workload, raft_broadcast};
    fn retried(_: u32) -> Workload<Invoke<u64>> {
        vec![
            (2 * SECONDS, A, op(1, 10)),
            (2 * SECONDS + 20 * MILLIS, B, op(1, 10)),
            (4 * SECONDS, C, op(2, 1)),
        ]
    }
    let once =
        Algorithm::new("Once", |n| ExactlyOnce::<Sum>::new().over(raft_broadcast(n)), retried);
    once.linearizable::<Sum>().assert_correct();
    let twice = Algorithm::new(
        "Twice",
        |n| ReplicatedObject::<Sum>::new().over(raft_broadcast(n)),
        retried,
    );
    twice.linearizable::<Sum>().assert_breaks("linearizable");
}
