//! Backlogs, late packets and retries: the work gets done, once, and at a cost that fits it.

use super::extended::{Node, world};
use distsys::layer::{Layer, MILLIS, SECONDS};
use distsys::node::names::{A, B, C};
use distsys::raft::{Extended, Options, Packet, Raft, Wire, course};
use distsys::replication::KeyValue;
use distsys::service::{
    Broadcast, FifoTotalOrderBroadcast, Invoke, LogCall, OpId, RegisterOp, RegisterResult,
};
use distsys::sim::{Fate, Fault, Network, PacketId, Script, What, World};
use distsys::spec::replicated_log::no_backlog;
use tests::golden;

/// Returns how many of 40 messages from each of two nodes are delivered after three seconds.
fn burst<N: distsys::sim::Node + Layer<Implements = FifoTotalOrderBroadcast<u32>>>(node: N) -> u64 {
    let mut world = World::new(0, vec![node; 2]).with_network(Network::reliable()).untraced();
    for (msg, node) in (0..80).zip([A, B].into_iter().cycle()) {
        world.request_at(3 * SECONDS, node, Broadcast { msg });
    }
    world.run_until(6 * SECONDS).unwrap();
    world.delivered() / 2
}

#[test]
fn a_burst_at_a_follower_drains_although_its_packets_are_reordered() {
    assert_eq!(burst(course::Raft::new(2)), 80);
    let batches = |batch| Options { batch, ..Options::default() };
    for options in [Options::all(), batches(2), batches(0)] {
        assert_eq!(burst(Raft::new(2).with(options.clone())), 80, "{options:?}");
    }
}

/// Copies of B's first acknowledgements arrive late, while A's requests are lost.
#[test]
fn late_acknowledgements_do_not_stall_batches() {
    let late = |ordinal| {
        (PacketId { from: B, to: A, ordinal, copy: 0 }, Fate::After(vec![10 * MILLIS, 4 * SECONDS]))
    };
    let first = distsys::sim::EventId::Timer { node: B, timer: "Election".into(), ordinal: 1 };
    let script = Script {
        fates: (2..5).map(late).collect(),
        timers: [(first, 900 * MILLIS)].into(),
        ..Script::calm()
    };
    let node = Raft::new(2).with(Options { batch: 1, ..Options::default() });
    let mut world = World::new(0, vec![node; 2]).with_script(script);
    for (msg, at) in (0..).zip([0, 0, 0, 0, 0, 6]) {
        world.request_at(at * SECONDS + 1, A, Broadcast { msg });
    }
    world.fault_at(4_500 * MILLIS, Fault::Cut(vec![A], vec![B]));
    world.fault_at(4_590 * MILLIS, Fault::Heal(vec![A], vec![B]));
    world.run_until(8 * SECONDS).unwrap();
    assert_eq!(world.stable(B).commit_length, 6);
}

/// Returns how many entries and snapshots are sent to C, which pauses while A appends these messages.
fn sent_to_a_silent_follower(messages: u64) -> (usize, usize) {
    let (mut world, end) = (world(vec![Node::new(3); 3]), SECONDS + messages * 20 * MILLIS);
    world.fault_at(SECONDS, Fault::Pause(C));
    for number in 0..messages {
        world.request_at(SECONDS + number * 20 * MILLIS, A, LogCall::Append("m"));
    }
    world.fault_at(SECONDS, Fault::Cut(vec![A], vec![C]));
    world.request_at(end, A, LogCall::Compact { length: messages - 1, state: 0 });
    world.fault_at(end + MILLIS, Fault::Heal(vec![A], vec![C]));
    world.fault_at(end + 2_050 * MILLIS, Fault::Resume(C));
    world.run_until(end + 3 * SECONDS).unwrap();
    let (mut entries, mut snapshots) = (0, 0);
    for record in world.trace().records {
        match record.what {
            What::Send { id, packet: Wire::Raft(Packet::LogRequest(it)) } if id.to == C => {
                entries += it.suffix.len();
            }
            What::Send { packet: Wire::Snapshot(..), .. } => snapshots += 1,
            _ => {}
        }
    }
    (entries, snapshots)
}

#[test]
fn a_silent_follower_costs_a_few_entries_for_each_heartbeat_and_one_snapshot() {
    let [(few, _), (many, snapshots)] = [30, 300].map(sent_to_a_silent_follower);
    assert!(many <= 15 * few, "{few} entries, and then {many}");
    assert!((1..=5).contains(&snapshots), "{snapshots} snapshots");
    golden::pin(snapshots, 1);
}

#[test]
fn a_set_that_is_retried_at_another_replica_is_applied_once() {
    let mut world = World::new(0, vec![KeyValue::new(100).over(Extended::new(3)); 3]);
    let (old, new, get) = (RegisterOp::Set('x', 1), RegisterOp::Set('x', 2), RegisterOp::Get('x'));
    for (at, (node, number, call)) in
        (3..).zip([(A, 0, old.clone()), (A, 1, new), (B, 0, old), (B, 2, get)])
    {
        world.request_at(at * SECONDS, node, Invoke { op: OpId { client: 0, number }, call });
    }
    world.run_until(8 * SECONDS).unwrap();
    let results = world.trace().records.into_iter().filter_map(|record| match record.what {
        What::Deliver { indication } if record.node == B => Some(indication.result),
        _ => None,
    });
    let results: Vec<_> = results.collect();
    assert_eq!(results, [RegisterResult::Done, RegisterResult::Got(Some(2))]);
}

/// C cannot get its message to the leader for many seconds, but the network or its own slowness is to blame.
#[test]
fn a_message_that_is_held_up_is_no_backlog() {
    let from_c = |ordinal| PacketId { from: C, to: A, ordinal, copy: 0 };
    let heartbeat = distsys::sim::EventId::Timer { node: C, timer: "Heartbeat".into(), ordinal: 2 };
    for has_late_timer in [false, true] {
        let mut world = world(vec![Node::new(3); 3]);
        if has_late_timer {
            world.script.timers.insert(heartbeat.clone(), 9 * SECONDS);
            world.late_timers.push(C);
            world.fault_at(MILLIS, Fault::Slow(C, 1));
            world.fault_at(1_990 * MILLIS, Fault::Cut(vec![C], vec![A]));
            world.fault_at(2_050 * MILLIS, Fault::Heal(vec![C], vec![A]));
        } else {
            let late = |ordinal| (from_c(ordinal), Fate::After(vec![7 * SECONDS]));
            world.script.fates.extend((1..100).map(late));
        }
        world.request_at(2 * SECONDS, C, LogCall::Append("m"));
        world.run_until(8 * SECONDS).unwrap();
        assert!(no_backlog(&world.trace()).is_err(), "the message is still waiting");
        world.run_until(20 * SECONDS).unwrap();
        assert_eq!(no_backlog(&world.trace()), Ok(()));
    }
}
