//! Figures of logs, as the page shows them.

use distsys::draw::logs::figure;
use distsys::draw::{board, figure::framed};
use distsys::layer::NodeId;
use distsys::lectures::raft::puzzle::logs;
use distsys::lectures::raft::{Run, elect, world};
use distsys::node::names::{A, B, C, D, E};
use distsys::sim::Fault;
use tests::golden;

/// Returns the entries of the node's log with their terms.
fn entries(run: &Run, node: NodeId) -> Vec<(String, u64)> {
    logs(run)[node.0 as usize].entries.clone()
}

fn log(entries: &[(&str, u64)]) -> Vec<(String, u64)> {
    entries.iter().map(|(msg, term)| (msg.to_string(), *term)).collect()
}

#[test]
fn recorded_the_three_roles() {
    let caption = "A node becomes the leader only by winning an election, and any higher term makes it \
                   a follower again.";
    golden::check("raft-roles.html", &framed("raft-roles", &board::roles(&[]), caption));
}

#[test]
fn recorded_three_messages_of_one_term() {
    let mut run = Run::new(world(3, &[(A, "m1"), (A, "m2"), (A, "m3")]));
    elect(&mut run, A, &[B]).unwrap();
    run.lose_all().unwrap();
    for request in 0..2 {
        run.ask(request).unwrap();
        run.exchange(A, B).unwrap();
        run.exchange(A, C).unwrap();
    }
    run.ask(2).unwrap();
    assert!(run.pass(A, B).unwrap());
    assert!(run.find(B, A, "ack: 3").is_some(), "B's acknowledgement of m3 is in flight");
    assert_eq!(logs(&run)[0].commit_length, Some(2));
    let caption = "Each entry shows its message and its term. B learnt that m2 is committed from \
                   the request that carried m3, which C has not received. The entry m3 is not yet \
                   committed, because B's acknowledgement has not reached the leader.";
    golden::check("raft-logs.html", &figure("raft-logs", caption, &logs(&run)));
}

/// Returns the run of figure 8 of the paper, up to the point where x of term 2 is on three of five
/// nodes.
fn figure_8(requests: &[(NodeId, &'static str)]) -> Run {
    let mut run = Run::new(world(5, requests));
    // All nodes have one entry of term 1.
    elect(&mut run, A, &[B, C]).unwrap();
    run.lose_all().unwrap();
    run.ask(0).unwrap();
    for node in [B, C, D, E] {
        run.exchange(A, node).unwrap();
    }
    run.lose_all().unwrap();
    // A leads term 2 and replicates x to B only.
    restart(&mut run, A);
    elect(&mut run, A, &[B, C]).unwrap();
    run.lose_all().unwrap();
    run.ask(1).unwrap();
    run.exchange(A, B).unwrap();
    run.lose_all().unwrap();
    restart(&mut run, A);
    // E wins term 3 and replicates y to no other node.
    elect_in(&mut run, E, 3, &[C, D]);
    run.ask(2).unwrap();
    run.lose_all().unwrap();
    run.apply_fault(Fault::Crash(E)).unwrap();
    // A wins term 4 and replicates x to C.
    elect_in(&mut run, A, 4, &[B, C]);
    run.time_out(A, "Heartbeat").unwrap();
    while run.pass(A, C).unwrap() | run.pass(C, A).unwrap() {}
    run.lose_all().unwrap();
    run
}

fn restart(run: &mut Run, node: NodeId) {
    run.apply_fault(Fault::Crash(node)).unwrap();
    run.apply_fault(Fault::Recover(node)).unwrap();
}

/// Lets the node start elections until it wins the one of that term.
fn elect_in(run: &mut Run, node: NodeId, term: u64, voters: &[NodeId]) {
    let next = |run: &Run| logs(run)[node.0 as usize].term.unwrap() + 1;
    while next(run) < term {
        run.time_out(node, "Election").unwrap();
        run.lose_all().unwrap();
    }
    elect(run, node, voters).unwrap();
    run.lose_all().unwrap();
    assert_eq!(logs(run)[node.0 as usize].role.as_deref(), Some("leader"), "{:?}", logs(run));
}

#[test]
fn recorded_figure_8_of_the_paper() {
    let run = figure_8(&[(A, "m"), (A, "x"), (E, "y"), (A, "z")]);
    for node in [A, B, C] {
        assert_eq!(entries(&run, node), log(&[("m", 1), ("x", 2)]), "{node}");
    }
    assert!(logs(&run).iter().all(|log| log.commit_length <= Some(1)), "x is not committed");
    replaced(run.clone());
    committed(run);
}

/// A crashes, and E replaces x by y.
fn replaced(mut run: Run) {
    run.apply_fault(Fault::Crash(A)).unwrap();
    run.apply_fault(Fault::Recover(E)).unwrap();
    elect_in(&mut run, E, 5, &[B, C, D]);
    run.time_out(E, "Heartbeat").unwrap();
    for node in [B, C, D] {
        while run.pass(E, node).unwrap() | run.pass(node, E).unwrap() {}
        assert_eq!(entries(&run, node), log(&[("m", 1), ("y", 3)]), "{node}");
    }
}

/// With z of term 4 on the same three nodes, x is committed, and E cannot be elected.
fn committed(mut run: Run) {
    run.ask(3).unwrap();
    for node in [B, C] {
        while run.pass(A, node).unwrap() | run.pass(node, A).unwrap() {}
    }
    assert_eq!(logs(&run)[0].commit_length, Some(3));
    run.apply_fault(Fault::Crash(A)).unwrap();
    run.apply_fault(Fault::Recover(E)).unwrap();
    run.lose_all().unwrap();
    for _ in 0..3 {
        run.time_out(E, "Election").unwrap();
        for node in [B, C, D] {
            run.exchange(E, node).unwrap();
        }
        run.lose_all().unwrap();
        assert_eq!(logs(&run)[4].role.as_deref(), Some("candidate"));
    }
}
