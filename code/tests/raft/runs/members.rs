//! Changes of the members in the situations that are known to be dangerous.

use super::extended::{Node, indications, log, world};
use distsys::layer::{Context, Effect, Env, Fact, Layer, MILLIS, NodeId, SECONDS, Time};
use distsys::node::names::{A, B, C, D, E};
use distsys::raft::{
    Beginning, Command, Entry, LogRequest, Options, Packet, Snapshot, Timer, VoteRequest,
    VoteResponse, Wire,
};
use distsys::service::MemberChange::{Add, Remove};
use distsys::service::{Deliver, LogCall, LogEvent};
use distsys::sim::{EventId, Fault, Script, What, World};
use distsys::spec::replicated_log;
use tests::golden;

/// Returns the node with and without pre-vote and CheckQuorum.
fn variants(nodes: u32, members: u32) -> [Vec<Node>; 4] {
    let node = Node::new(nodes).with_members(NodeId::all(members));
    let plain = node.clone().with(Options::default());
    [node.clone(), node.with_check_quorum(), plain.clone(), plain.with_check_quorum()]
        .map(|node| vec![node; nodes as usize])
}

fn apart(world: &mut World<Node>, one: &[NodeId], other: &[NodeId], from: Time, until: Time) {
    for (senders, receivers) in [(one, other), (other, one)] {
        world.fault_at(from, Fault::Cut(senders.into(), receivers.into()));
        world.fault_at(until, Fault::Heal(senders.into(), receivers.into()));
    }
}

/// Returns the names of each set of members that the node has indicated.
fn indicated(world: &World<Node>, node: NodeId) -> Vec<String> {
    let names = |event| match event {
        LogEvent::Members(members) => Some(members.iter().map(NodeId::to_string).collect()),
        _ => None,
    };
    indications(world, node).into_iter().filter_map(names).collect()
}

#[test]
fn a_candidate_installs_no_old_snapshot_and_counts_no_outsider() {
    let mut node = Node::new(4).with_members([A, B, C]).with(Options::default());
    let (mut env, mut effects) = (Env::new(C, Default::default(), Default::default()), [].into());
    let ctx = &mut Context::new(&mut env, &mut effects);
    (0..2).for_each(|_| node.on_timeout(Timer::Election, ctx));
    let before = node.facts();
    let beginning =
        Beginning { length: 2, term: 1, members: Some([A, C].into()), ..Beginning::default() };
    let vote = Wire::Raft(Packet::VoteResponse(VoteResponse { term: 2, granted: true }));
    for (from, msg) in [(A, Wire::Snapshot(1, Snapshot { beginning, state: 0 })), (D, vote.clone())]
    {
        node.on_receive(Deliver { from, msg }, ctx);
        assert_eq!(node.facts(), before);
    }
    node.on_receive(Deliver { from: B, msg: vote }, ctx);
    assert!(node.facts().iter().any(Fact::is_leader));
}

#[test]
fn a_leader_that_loses_office_while_it_removes_itself_completes_the_change() {
    for (nodes, restarts) in variants(2, 2).into_iter().zip([true, false, false, true]) {
        let mut world = world(nodes);
        apart(&mut world, &[A], &[B], SECONDS, 3 * SECONDS);
        world.request_at(1_050 * MILLIS, A, LogCall::Change(Remove(A)));
        if restarts {
            world.fault_at(1_100 * MILLIS, Fault::Crash(A));
            world.fault_at(1_200 * MILLIS, Fault::Recover(A));
        }
        world.run_until(2 * SECONDS).unwrap();
        assert_eq!(
            world.node(A).unwrap().pending_changes().pop(),
            (!restarts).then_some(Remove(A))
        );
        assert!(replicated_log::termination(&world.trace()).is_err(), "nothing is delivered yet");
        world.run_until(12 * SECONDS).unwrap();
        assert_eq!(world.node(A).unwrap().pending_changes(), []);
        assert_eq!(world.node(B).unwrap().leader(), Some(B));
        assert_eq!(indicated(&world, B), ["B"]);
    }
}

/// With an uncommitted entry of a later term, C would refuse its vote to members that need it.
#[test]
fn a_node_whose_removal_is_committed_stands_only_if_its_log_ends_in_a_later_term() {
    for (term, role) in [(1, "follower"), (2, "candidate")] {
        let mut node = Node::new(3).with(Options::default());
        let (mut env, mut effects) =
            (Env::new(C, Default::default(), Default::default()), [].into());
        let ctx = &mut Context::new(&mut env, &mut effects);
        let removal = Entry { term: 1, from: A, number: 0, msg: Command::Members([A, B].into()) };
        let suffix = vec![removal, Entry { term, from: A, number: 1, msg: Command::NoOp }];
        let request = LogRequest { term, prefix_len: 0, prefix_term: 0, leader_commit: 1, suffix };
        node.on_receive(Deliver { from: A, msg: Wire::Raft(Packet::LogRequest(request)) }, ctx);
        node.on_timeout(Timer::Election, ctx);
        assert!(node.facts().contains(&Fact::text("role", role)));
    }
}

/// A builder's nodes need not report their members.
#[test]
fn termination_is_also_checked_without_the_fact_about_members() {
    let mut world = world(vec![Node::new(3).with_members([A, B]); 3]);
    for call in [LogCall::Change(Remove(C)), LogCall::Change(Add(C)), LogCall::Append("m")] {
        world.request_at(SECONDS, B, call);
    }
    for (until, has_ended) in [(SECONDS + MILLIS, false), (3 * SECONDS, true)] {
        world.run_until(until).unwrap();
        let mut trace = world.trace();
        for record in &mut trace.records {
            if let What::Facts { facts } = &mut record.what {
                facts.retain(|fact| fact.members(3).is_none());
            }
        }
        assert_eq!(replicated_log::termination(&trace).is_ok(), has_ended);
    }
}

#[test]
fn changes_complete_at_a_node_that_has_left_or_has_not_joined() {
    for nodes in variants(4, 3) {
        let mut world = world(nodes);
        for (node, change) in [(A, Remove(A)), (A, Remove(A)), (D, Add(D))] {
            world.request_at(SECONDS, node, LogCall::Change(change));
        }
        world.run_until(8 * SECONDS).unwrap();
        assert_eq!([A, D].map(|node| world.node(node).unwrap().pending_changes()), [[]; 2]);
        assert_eq!(world.node(B).unwrap().members(), [B, C, D].into());
    }
}

/// B may lack a majority of its own members, while C needs its vote.
#[test]
fn a_candidate_waits_for_a_better_one_from_outside_its_members() {
    let mut node = Node::new(3).with_members([A, B]).with(Options::default());
    let (mut env, mut effects) = (Env::new(B, Default::default(), Default::default()), [].into());
    node.on_timeout(Timer::Election, &mut Context::new(&mut env, &mut [].into()));
    let msg =
        Wire::Raft(Packet::VoteRequest(VoteRequest { c_term: 1, c_log_length: 1, c_log_term: 1 }));
    node.on_receive(Deliver { from: C, msg }, &mut Context::new(&mut env, &mut effects));
    let waits = effects.iter().position(|it| matches!(it, Effect::SetTimer(Timer::Election, _)));
    golden::pin(waits.expect("the election timer starts again"), 0);
}

#[test]
fn the_new_members_decide_on_a_change() {
    let mut world = world(vec![Node::new(2); 2]);
    world.fault_at(SECONDS, Fault::Crash(B));
    for change in [Remove(B), Remove(A), Add(E), Add(B)] {
        world.request_at(2 * SECONDS, A, LogCall::Change(change));
    }
    world.run_until(5 * SECONDS).unwrap();
    assert_eq!(indicated(&world, A), ["A"]);
    let node = world.node(A).unwrap();
    assert_eq!((node.members(), node.pending_changes()), ([A, B].into(), vec![Add(B)]));
}

#[test]
fn a_node_that_has_missed_the_removal_that_it_asked_for_can_return() {
    for nodes in variants(3, 3) {
        let mut world = world(nodes);
        world.request_at(1_050 * MILLIS, B, LogCall::Change(Remove(B)));
        apart(&mut world, &[A], &[B], 1_055 * MILLIS, 1_300 * MILLIS);
        world.request_at(4 * SECONDS, A, LogCall::Change(Add(B)));
        world.run_until(3 * SECONDS).unwrap();
        assert_eq!(indicated(&world, B), ["AC"]);
        world.run_until(8 * SECONDS).unwrap();
        assert_eq!(indicated(&world, A), ["AC", "ABC"]);
    }
}

#[test]
fn a_change_inside_a_snapshot_is_indicated_also_after_a_restart() {
    let mut world = world(vec![Node::new(4).with_members([A, B, C]); 4]);
    for (crash, recovery) in [(1, 3), (4, 5)] {
        world.fault_at(crash * SECONDS, Fault::Crash(C));
        world.fault_at(recovery * SECONDS, Fault::Recover(C));
    }
    world.request_at(SECONDS, A, LogCall::Change(Add(D)));
    world.request_at(2 * SECONDS, A, LogCall::Compact { length: 2, state: 0 });
    world.run_until(6 * SECONDS).unwrap();
    assert_eq!(indicated(&world, C), ["ABCD", "ABCD"]);
}

#[test]
fn a_removed_node_deposes_no_leader() {
    for nodes in variants(3, 3) {
        let mut world = world(nodes);
        apart(&mut world, &[A, B], &[C], SECONDS, 3 * SECONDS);
        world.request_at(1_050 * MILLIS, A, LogCall::Change(Remove(C)));
        world.run_until(10 * SECONDS).unwrap();
        assert_eq!([A, B].map(|node| log(&world, node).term), [Some(1); 2]);
    }
}

#[test]
fn a_new_member_gets_time_to_respond_before_the_quorum_is_checked() {
    for at in (1_000..1_100).step_by(10) {
        let mut world = world(vec![Node::new(2).with_members([A]).with_check_quorum(); 2]);
        world.request_at(at * MILLIS, A, LogCall::Change(Add(B)));
        world.run_until(3 * SECONDS).unwrap();
        assert_eq!(log(&world, A).term, Some(1), "added at {at} ms");
    }
}

/// A is cut off while D and E join. Then all other members that it knows crash, and D and E need its vote.
#[test]
fn a_deposed_leader_votes_for_members_that_it_has_never_heard_of() {
    for nodes in variants(5, 3) {
        // Only the first timeout is fixed: if A's were always the shortest, it would always vote for itself.
        let first = EventId::Timer { node: A, timer: "Election".into(), ordinal: 1 };
        let script = Script { timers: [(first, 500 * MILLIS)].into(), ..Script::default() };
        let mut world = World::new(1, nodes).with_script(script);
        world.run_until(SECONDS).unwrap();
        assert_eq!(world.node(A).unwrap().leader(), Some(A));
        apart(&mut world, &[A], &[B, C, D, E], SECONDS, 6 * SECONDS);
        for (new, old) in [(D, B), (E, C)] {
            world.request_at(3 * SECONDS, B, LogCall::Change(Add(new)));
            world.fault_at(5 * SECONDS, Fault::Crash(old));
        }
        world.run_until(20 * SECONDS).unwrap();
        assert_eq!(indicated(&world, A), ["ABCD", "ABCDE"]);
    }
}

/// C misses its own removal. B misses it, too, and its new leader needs seconds to find the end of its log.
#[test]
fn a_removed_node_deposes_no_leader_through_a_follower_that_is_far_behind() {
    let mut world =
        world(vec![Node::new(5).with(Options { window: 1, ..Options::default() }); 5]).untraced();
    apart(&mut world, &[B, C], &[A, D, E], SECONDS, 4 * SECONDS);
    world.request_at(SECONDS, A, LogCall::Change(Remove(C)));
    for _ in 0..1_000 {
        world.request_at(2 * SECONDS, A, LogCall::Append("m"));
    }
    world.fault_at(3 * SECONDS, Fault::Crash(E));
    world.run_until(30 * SECONDS).unwrap();
    assert!(log(&world, B).commit_length > Some(1_000));
}
