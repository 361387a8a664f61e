// Tries Raft in random runs, and in scripted runs in which a single mistake does harm.
// Times without a unit are in milliseconds.

#[path = "../../src/algorithms/raft/course/mod.rs"]
mod course;

#[path = "shared/situations.rs"]
mod situations;

use distsys::harness::{Harness, Setup};
use distsys::layer::names::{A, B, C, D, E};
use distsys::layer::{MILLIS, NodeId, SECONDS, Time};
use distsys::scenarios::definitions;
use distsys::service::Broadcast;
use distsys::sim::{EventId, Fate, Fault, Network, PacketId};
use distsys::*;

type Run = Setup<course::Raft<String>>;

/// Creates a run in which these nodes broadcast a message at these times.
fn cluster(nodes: u32, seed: u64, broadcasts: &[(NodeId, u64)]) -> Run {
    let mut requests = Vec::new();
    for &(node, at) in broadcasts {
        let msg = format!("m{}", requests.len() + 1);
        requests.push((at * MILLIS, node, Broadcast { msg }));
    }
    let nodes = vec![course::Raft::new(nodes); nodes as usize];
    Setup::new(seed, nodes).with_requests(requests).with_settling(7 * SECONDS)
}

/// Creates a run in which packets take 10 ms. Election timeouts are 500 ms at first, or 999 ms at
/// the `patient` nodes. Later they are random, so that ties between candidates are broken.
fn scripted(nodes: u32, patient: &[NodeId], broadcasts: &[(NodeId, u64)]) -> Run {
    let mut run = cluster(nodes, 0, broadcasts).with_network(Network::calm());
    for node in NodeId::all(nodes) {
        for ordinal in 1..20 {
            let is_long = patient.contains(&node) && ordinal <= 12;
            timeout(&mut run, node, ordinal, if is_long { 999 } else { 500 });
        }
    }
    run
}

fn timeout(run: &mut Run, node: NodeId, ordinal: u64, after: u64) {
    let timer = EventId::Timer { node, timer: "Election".into(), ordinal };
    run.world.script.timers.insert(timer, after * MILLIS);
}

/// Sets the delay of each copy of a packet. Without any copies, the packet is lost.
fn delay(run: &mut Run, (from, to, ordinal): (NodeId, NodeId, u64), copies: &[Time]) {
    let packet = PacketId { from, to, ordinal, copy: 0 };
    run.world.script.fates.insert(packet, Fate::After(copies.to_vec()));
}

fn down(node: NodeId, start: u64, end: u64) -> Vec<(Time, Fault)> {
    vec![(start * MILLIS, Fault::Crash(node)), (end * MILLIS, Fault::Recover(node))]
}

/// Cuts links in one direction.
fn cut(from: &[NodeId], to: &[NodeId], start: u64, end: u64) -> Vec<(Time, Fault)> {
    vec![
        (start * MILLIS, Fault::Cut(from.to_vec(), to.to_vec())),
        (end * MILLIS, Fault::Heal(from.to_vec(), to.to_vec())),
    ]
}

fn isolate(node: NodeId, others: &[NodeId], start: u64, end: u64) -> Vec<(Time, Fault)> {
    let mut faults = cut(&[node], others, start, end);
    faults.append(&mut cut(others, &[node], start, end));
    faults
}

fn two_candidates(_: u64) -> Run {
    let mut run = scripted(3, &[B], &[]);
    timeout(&mut run, C, 1, 505);
    delay(&mut run, (A, A, 1), &[]);
    delay(&mut run, (C, C, 1), &[]);
    run
}

fn voter_restarts(seed: u64) -> Run {
    let mut faults = down(B, 512, 513);
    if seed > 0 {
        faults[0] = (505 * MILLIS, Fault::CrashWithin(B, seed as u32));
    }
    two_candidates(seed).with_faults(cut(&[A], &[C], 490, 700)).with_faults(faults)
}

fn late_leader(_: u64) -> Run {
    let mut run = two_candidates(0);
    delay(&mut run, (C, B, 1), &[55 * MILLIS]);
    let request = (920 * MILLIS, A, Broadcast { msg: "m1".into() });
    run.with_faults(cut(&[A], &[C], 490, 900)).with_requests(vec![request])
}

fn late_vote(_: u64) -> Run {
    let mut run = scripted(3, &[B], &[]);
    timeout(&mut run, C, 1, 999);
    timeout(&mut run, C, 2, 505);
    delay(&mut run, (C, A, 1), &[]);
    delay(&mut run, (B, A, 1), &[530 * MILLIS]);
    run.with_faults(cut(&[A], &[B, C], 1_005, 1_200))
}

fn sender_restarts(_: u64) -> Run {
    scripted(3, &[B, C], &[(B, 540), (B, 640), (B, 740)])
        .with_faults(cut(&[A], &[B], 535, 650))
        .with_faults(down(B, 600, 610))
}

fn isolated_follower(seed: u64) -> Run {
    let mut run = scripted(3, &[B], &[(A, 1), (A, 901)]);
    timeout(&mut run, C, 1, 999);
    if seed > 0 {
        // Only A can win now, and it learns of the high term from a vote request.
        run = run.with_faults(vec![(3 * SECONDS, Fault::Crash(B))]).with_faults(cut(
            &[A],
            &[C],
            3_000,
            3_700,
        ));
    }
    run.with_faults(isolate(C, &[A, B], 540, 3_100))
}

fn unshared_entry(_: u64) -> Run {
    scripted(3, &[C], &[(A, 1)]).with_faults(isolate(A, &[B, C], 515, 1_070))
}

fn longer_log(_: u64) -> Run {
    let mut run = scripted(3, &[C], &[(A, 1), (A, 31), (B, 51)]);
    // Timeouts never become random, so that C cannot overtake the term of A by luck.
    run.world.script.calm = true;
    run.with_faults(isolate(A, &[B, C], 515, 1_070))
        .with_faults(vec![(1_060 * MILLIS, Fault::Crash(B))])
}

/// A leads in term 1, and its entry reaches only B. E leads in term 2, and its entry reaches no
/// other node. A copies its entry to a majority in term 3, and yet E wins term 4.
fn figure_8(_: u64) -> Run {
    scripted(5, &[B, C, D], &[(A, 1), (E, 801)])
        .with_faults(cut(&[A], &[C, D, E], 515, 600))
        .with_faults(down(A, 560, 900))
        .with_faults(isolate(E, &[A, B, C, D], 1_025, 2_055))
        .with_faults(down(E, 1_045, 1_060))
        .with_faults(vec![(1_480 * MILLIS, Fault::Crash(A))])
}

/// C has an entry of term 2 where the other nodes have one of term 3. Its refusal arrives twice, so
/// that A goes back further in its log than necessary.
fn doubled_refusal(_: u64) -> Run {
    let mut run = scripted(3, &[B], &[(A, 1), (A, 451), (C, 951), (A, 1_750)]);
    delay(&mut run, (C, A, 19), &[10 * MILLIS, 12 * MILLIS]);
    run.with_faults(isolate(A, &[B, C], 620, 1_140))
        .with_faults(cut(&[C], &[A, B], 1_125, 2_370))
        .with_faults(cut(&[A, B], &[C], 1_135, 2_370))
        .with_faults(down(A, 1_850, 1_860))
        .with_faults(cut(&[A], &[C], 2_399, 2_401))
}

fn main() {
    Harness::of(definitions::raft())
        .runs(2, "three nodes broadcast, and nothing goes wrong", |seed| {
            cluster(3, seed, &[(A, 1), (B, 1_200), (B, 1_201), (C, 1_202)])
        })
        .scripted(
            1,
            "A and C are candidates in the same term",
            two_candidates,
            situations::two_candidates,
        )
        .scripted(
            1,
            "the candidate C hears late that A has won",
            late_leader,
            situations::late_leader,
        )
        .scripted(
            4,
            "B votes for A and restarts before C asks for its vote",
            voter_restarts,
            situations::voter_restarts,
        )
        .scripted(1, "a vote for A in term 1 arrives in term 2", late_vote, situations::late_vote)
        .scripted(
            1,
            "B restarts between its broadcasts",
            sender_restarts,
            situations::sender_restarts,
        )
        .scripted(
            2,
            "C is cut off, and returns with a high term and a short log",
            isolated_follower,
            situations::isolated_follower,
        )
        .scripted(
            1,
            "a deposed leader has an entry that no other node has",
            unshared_entry,
            situations::unshared_entry,
        )
        .scripted(
            1,
            "A has a longer log than C, but lacks a committed entry",
            longer_log,
            situations::longer_log,
        )
        .scripted(
            1,
            "an entry of an old term reaches a majority (figure 8 of the paper)",
            figure_8,
            situations::figure_8,
        )
        .scripted(
            1,
            "a follower's log conflicts with the leader's, and its reply arrives twice",
            doubled_refusal,
            situations::doubled_refusal,
        )
        .runs(1, "four nodes are split into two halves", |seed| {
            cluster(4, seed, &[(A, 1), (C, 1)])
                .with_faults(cut(&[A, B], &[C, D], 0, 2_000))
                .with_faults(cut(&[C, D], &[A, B], 0, 2_000))
        })
        .drawn_runs(50, |n, seed| cluster(n.max(3), seed, &[]))
        .check();
}
