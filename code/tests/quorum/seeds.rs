//! Many random runs with faults.

use distsys::node::{NodeId, SECONDS};
use distsys::quorum::Quorum;
use distsys::scenarios::{Run, quorums};
use distsys::sim::Script;
use tests::strict::Strict;
use tests::{effort, golden};

#[test]
fn a_client_sees_its_own_sets_if_and_only_if_the_quorums_meet() {
    let seeds = effort::seeds(3, 25);
    for n in 3..=4 {
        for (w, r) in (1..=n).flat_map(|w| (1..=n).map(move |r| (w, r))) {
            let quorums = (w as usize, r as usize);
            let node =
                move |all, patience| Quorum::new(all, patience).with_quorums(quorums.0, quorums.1);
            let scenario = quorums::overlapping("quorum", node).for_the_course();
            let is_stale = |run: &Run| {
                let report = run.strict_report(&scenario).unwrap();
                report.breaks("quorums::read_after_write").is_some()
            };
            let apart = is_stale(&quorums::apart(&scenario, n, w, r));
            golden::pin((n, w, r, apart), (n, w, r, r + w <= n));
            assert!(!apart || r + w <= n, "n = {n}, w = {w}, r = {r}");
            if r + w <= n {
                continue;
            }
            let random = |run: &Run| run.script == Script::default();
            for hunt in scenario.hunts().into_iter().filter(random) {
                let hunt = hunt.with("nodes", u64::from(n));
                let stale = (0..seeds).map(|seed| hunt.with_seed(seed)).find(is_stale);
                assert_eq!(stale, None, "n = {n}, w = {w}, r = {r}");
            }
        }
    }
}

/// Returns the arrival times of the packets in the run below: D's set reaches A early, and the
/// other replicas late.
fn a_late_set() -> [(NodeId, NodeId, u64, Option<u64>); 13] {
    use distsys::node::names::{A, B, C, D};
    [
        (D, A, 1, Some(2)),
        (D, B, 1, Some(300)),
        (D, C, 1, Some(300)),
        (A, A, 1, Some(11)),
        (A, B, 1, Some(12)),
        (A, C, 1, None),
        (A, A, 2, Some(13)),
        (B, A, 1, Some(20)),
        (C, A, 1, None),
        (C, B, 1, Some(42)),
        (C, C, 1, Some(42)),
        (B, C, 1, Some(50)),
        (C, C, 2, Some(50)),
    ]
}

#[test]
fn recorded_quorums_are_not_linearizable() {
    // A get may return the value of a set that is in flight, and a later get of another client the
    // old value.
    use distsys::lectures::arrivals;
    use distsys::node::MILLIS;
    use distsys::node::names::{A, B, C, D};
    use distsys::quorum::read_write::Timestamp;
    use distsys::service::{Invoke, OpId, RegisterOp, RegisterResult};
    use distsys::sim::{What, World};
    let node = Quorum::new([A, B, C], SECONDS).holding('x', "v0", Timestamp::default());
    let script = arrivals(&a_late_set());
    let mut world = World::new(0, vec![node; 4]).with_script(script);
    let asked = [
        (0, D, RegisterOp::Set('x', "v1")),
        (10, A, RegisterOp::Get('x')),
        (40, C, RegisterOp::Get('x')),
    ];
    for (at, node, call) in asked {
        let op = OpId { client: node.0, number: 0 };
        world.request_at(at * MILLIS, node, Invoke { op, call });
    }
    world.run_until(60 * MILLIS).unwrap();
    let trace = world.trace();
    let got = trace.records.iter().filter_map(|record| match &record.what {
        What::Deliver { indication } => Some((record.node, indication.result.clone())),
        _ => None,
    });
    let got: Vec<_> = got.collect();
    let value = |value| RegisterResult::Got(Some(value));
    assert_eq!(got, [(A, value("v1")), (C, value("v0"))]);
    assert_eq!(distsys::spec::quorums::read_after_write(&trace), Ok(()));
}
