//! Raft beyond the course: the effects of reads, snapshots and membership changes.

use distsys::draw::logs::{Log, figure};
use distsys::layer::{MILLIS, NodeId, SECONDS, Time};
use distsys::node::names::{A, B, C, D};
use distsys::raft::{Extended, Options};
use distsys::service::{LogCall, LogEvent, MemberChange, OpId};
use distsys::sim::{EventId, Fault, Script, What, World};
use distsys::spec::replicated_log;
use model_checker::{Bounds, Explored, GlobalState};
use model_checks::{assert_holds, search};
use tests::golden;

pub(super) type Node = Extended<&'static str, u64>;

const OP: OpId = OpId { client: 0, number: 0 };

/// Returns a calm world of these nodes. Each has a longer election timeout than the one before it,
/// so A is elected first, and B after A.
pub(super) fn world<N: distsys::sim::Node>(nodes: Vec<N>) -> World<N> {
    let waits = |node: NodeId| {
        (1..=100).map(move |ordinal| {
            let timer = "Election".to_string();
            let due = (500 + 150 * Time::from(node.0)) * MILLIS;
            (EventId::Timer { node, timer, ordinal }, due)
        })
    };
    let timers = NodeId::all(nodes.len() as u32).flat_map(waits).collect();
    World::new(0, nodes).with_script(Script { timers, ..Script::calm() })
}

pub(super) fn log(world: &World<Node>, node: NodeId) -> Log {
    Log::of(&node.to_string(), &distsys::layer::Layer::facts(world.node(node).unwrap()))
}

/// Returns the indications of the node, in order.
pub(super) fn indications(world: &World<Node>, node: NodeId) -> Vec<LogEvent<&'static str, u64>> {
    let records = world.trace().records;
    let here = records.into_iter().filter(|record| record.node == node);
    here.filter_map(|record| match record.what {
        What::Deliver { indication } => Some(indication),
        _ => None,
    })
    .collect()
}

#[test]
fn a_read_puts_nothing_in_the_log() {
    let mut world = world(vec![Node::new(3); 3]);
    world.request_at(SECONDS, B, LogCall::Append("m"));
    world.run_until(2 * SECONDS).unwrap();
    let before = log(&world, B);
    world.request(B, LogCall::Read(OP));
    // The time for packets to all nodes and back.
    world.run_until(2 * SECONDS + 20 * MILLIS).unwrap();
    assert_eq!(log(&world, B), before);
    let deliver = LogEvent::Deliver { length: 2, from: B, msg: "m" };
    assert_eq!(indications(&world, B), [deliver, LogEvent::Ready(OP)]);
}

#[test]
fn a_leader_that_was_cut_off_answers_no_read() {
    let mut world = world(vec![Node::new(3); 3]);
    let (one, two) = (vec![A], vec![B, C]);
    world.fault_at(SECONDS, Fault::Cut(one.clone(), two.clone()));
    world.fault_at(SECONDS, Fault::Cut(two, one));
    world.request_at(4 * SECONDS, A, LogCall::Read(OP));
    world.run_until(8 * SECONDS).unwrap();
    assert_eq!(log(&world, A).role.as_deref(), Some("leader"), "it does not know better");
    assert_eq!(indications(&world, A), []);
}

/// C is down while six messages are appended, and a snapshot replaces five of them.
#[test]
fn who_needs_what_is_gone_gets_a_snapshot() {
    let mut world = world(vec![Node::new(3); 3]);
    world.fault_at(SECONDS, Fault::Crash(C));
    for (number, msg) in (1..).zip(["m1", "m2", "m3", "m4", "m5", "m6"]) {
        world.request_at(SECONDS + number * 100 * MILLIS, A, LogCall::Append(msg));
    }
    for node in [A, B] {
        world.request_at(2 * SECONDS, node, LogCall::Compact { length: 6, state: 5 });
    }
    let logs = |world: &World<Node>| [A, B, C].map(|node| log(world, node));
    world.run_until(3 * SECONDS).unwrap();
    world.fault_at(3 * SECONDS, Fault::Recover(C));
    world.run_until(3 * SECONDS + MILLIS).unwrap();
    let before = logs(&world);
    world.run_until(5 * SECONDS).unwrap();
    let after = logs(&world);
    assert_eq!((before[2].entries.len(), after[2].entries.len()), (1, 7));
    assert_eq!(after[2].entries, after[0].entries);
    let last = LogEvent::Deliver { length: 7, from: A, msg: "m6" };
    assert_eq!(indications(&world, C), [LogEvent::Restore { length: 6, state: 5 }, last]);
    let captions = [
        "C was down. Meanwhile, A and B have replaced their first six entries with a snapshot. The entry marked – is \
         the leader's no-op.",
        "C has installed the leader's snapshot, and then copied m6.",
    ];
    let both = [
        ("raft-snapshot-before", captions[0], before),
        ("raft-snapshot-after", captions[1], after),
    ];
    let html: String = both.iter().map(|(id, caption, logs)| figure(id, caption, logs)).collect();
    golden::check("raft-snapshot.html", &html);
}

/// Every second, one message is appended and the log is compacted.
#[test]
fn with_snapshots_the_log_does_not_grow() {
    let mut world = world(vec![Node::new(3); 3]).untraced();
    for number in 1..=60 {
        world.request_at(number * SECONDS, A, LogCall::Append("m"));
        for node in [A, B, C] {
            let at: Time = number * SECONDS + 500 * MILLIS;
            world.request_at(at, node, LogCall::Compact { length: number, state: number });
        }
    }
    world.run_until(61 * SECONDS).unwrap();
    for node in [A, B, C] {
        let log = log(&world, node);
        assert_eq!(log.commit_length, Some(61));
        assert_eq!(log.entries.iter().filter(|(msg, _)| msg != "…").count(), 1);
    }
}

#[test]
fn members_come_and_go_one_at_a_time() {
    let mut world = world(vec![Node::new(4).with_members([A, B, C]); 4]);
    // Both changes are requested at once, and the second waits for the first.
    world.request_at(SECONDS, B, LogCall::Change(MemberChange::Add(D)));
    world.request_at(SECONDS, B, LogCall::Change(MemberChange::Remove(A)));
    world.request_at(4 * SECONDS, D, LogCall::Append("m"));
    world.run_until(6 * SECONDS).unwrap();
    let members = |nodes: &[NodeId]| LogEvent::Members(nodes.iter().copied().collect());
    let [with_d, without_a] = [members(&[A, B, C, D]), members(&[B, C, D])];
    for node in [B, C, D] {
        let told = indications(&world, node);
        assert_eq!(told[..2], [with_d.clone(), without_a.clone()], "{node}");
        assert!(matches!(told[2..], [LogEvent::Deliver { from: D, msg: "m", .. }]), "{told:?}");
    }
    assert_ne!(log(&world, A).role.as_deref(), Some("leader"));
}

#[test]
fn small_logs_keep_every_guarantee_whatever_is_lost_doubled_or_crashes() {
    type Small = Extended<char, ()>;
    let one_log =
        |_: &Explored<Small>, now: &GlobalState<Small>| replicated_log::one_log(&now.seen).is_ok();
    let fresh = |_: &Explored<Small>, now: &GlobalState<Small>| {
        replicated_log::fresh_reads(&now.seen).is_ok()
    };
    let read = |_: &Explored<Small>, now: &GlobalState<Small>| {
        let is_ready = |what: &_| matches!(what, What::Deliver { indication: LogEvent::Ready(_) });
        now.seen.records.iter().any(|record| is_ready(&record.what))
    };
    let small = |nodes: u32, crashes: u32| {
        let nodes = vec![Small::new(nodes).with(Options::default()); nodes as usize];
        let mut system = Explored::new(nodes)
            .crashing(A, crashes)
            .asking(A, LogCall::Append('x'))
            .asking(A, LogCall::Compact { length: 2, state: () })
            .asking(A, LogCall::Read(OP))
            .bounded(Bounds { term: Some(1), ..Bounds::default() })
            .always("one log", one_log)
            .always("fresh reads", fresh)
            .sometimes("a read", read);
        system.ignoring = false;
        let report = search(system);
        assert_holds(&report);
        report.situations
    };
    golden::pin([small(1, 0), small(1, 1)], [63, 637]);
}
