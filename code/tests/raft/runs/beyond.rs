//! Raft's options beyond the course: each has its intended effect. The swarm test tries their
//! combinations.

use distsys::lectures::raft::puzzle::logs;
use distsys::lectures::raft::{self as runs, Word, elect, world_of};
use distsys::node::names::{A, B, C};
use distsys::raft::{Options, Raft};
use distsys::sim::{Fault, What};
use std::fmt::Write;
use tests::golden;

type Run = runs::Run<Raft<Word>>;

fn backed_off<M>() -> Options<M> {
    Options { back_off: true, ..Options::default() }
}
fn pre_voted<M>() -> Options<M> {
    Options { pre_vote: true, ..Options::default() }
}

/// C is cut off for five of its timeouts, returns, and asks for votes. Returns A's term afterwards,
/// and whether A still leads.
fn term_after_a_return(options: Options<Word>) -> (u64, bool) {
    let mut run = Run::new(world_of(Raft::new(3).with(options), 3, &[]));
    elect_if_asked(&mut run);
    for node in [B, C] {
        run.exchange(A, node).unwrap();
    }
    for _ in 0..5 {
        run.time_out(C, "Election").unwrap();
        run.lose_all().unwrap();
    }
    run.time_out(C, "Election").unwrap();
    for node in [A, B] {
        run.exchange(C, node).unwrap();
    }
    let logs = logs(&run);
    (logs[0].term.unwrap(), logs[0].role.as_deref() == Some("leader"))
}

/// Makes A the leader, even if the options require other messages before its election.
fn elect_if_asked(run: &mut Run) {
    elect(run, A, &[B, C]).unwrap();
    let leads = |run: &Run| logs(run)[0].role.as_deref() == Some("leader");
    while !leads(run) && (run.pass(A, B).unwrap() | run.pass(B, A).unwrap()) {}
    assert!(leads(run));
    while run.in_flight(A, B).len() > 1 {
        run.pass(A, B).unwrap();
    }
    while run.in_flight(A, C).len() > 1 {
        run.pass(A, C).unwrap();
    }
    run.lose(B, A).unwrap();
    run.lose(C, A).unwrap();
}

#[test]
fn with_pre_vote_a_node_that_returns_deposes_nobody() {
    golden::pin(term_after_a_return(Options::default()), (7, false));
    assert_eq!(term_after_a_return(pre_voted()), (1, true));
}

const MANY: u64 = 40;

/// C lacks many entries, and has as many others instead. Returns the number of requests that a new
/// leader needs to repair C's log.
fn requests_of_a_repair(options: Options<Word>) -> usize {
    let mut asked = vec![(C, "lost"); MANY as usize];
    asked.extend(vec![(A, "kept"); MANY as usize]);
    let mut run = Run::new(world_of(Raft::new(3).with(options), 3, &asked));
    elect(&mut run, C, &[B]).unwrap();
    run.lose_all().unwrap();
    for request in 0..MANY as u32 {
        run.ask(request).unwrap();
    }
    run.lose_all().unwrap();
    // In term 1, B has voted for C.
    run.time_out(A, "Election").unwrap();
    run.lose_all().unwrap();
    elect(&mut run, A, &[B]).unwrap();
    run.lose_all().unwrap();
    for request in MANY as u32..2 * MANY as u32 {
        run.ask(request).unwrap();
        run.lose(A, C).unwrap();
        run.exchange(A, B).unwrap();
    }
    // After its next election, A assumes that C has the same log.
    run.apply_fault(Fault::Crash(A)).unwrap();
    run.apply_fault(Fault::Recover(A)).unwrap();
    elect(&mut run, A, &[B]).unwrap();
    run.lose_all().unwrap();
    let before = run.trace().records.len();
    run.time_out(A, "Heartbeat").unwrap();
    run.lose(A, B).unwrap();
    while run.pass(A, C).unwrap()
        | run.find(C, A, "LogResponse").is_some_and(|id| run.receive(id).is_ok())
    {}
    assert_eq!(logs(&run)[2].entries, logs(&run)[0].entries);
    let is_request = |what: &What<distsys::sim::Text>| match what {
        What::Send { id, packet } => id.to == C && packet.contains("LogRequest"),
        _ => false,
    };
    run.trace().text().records[before..].iter().filter(|it| is_request(&it.what)).count()
}

/// Returns the number of entries that a leader sends to one follower until many messages are
/// committed, if it gets them all before the first reply.
fn entries_sent(options: Options<Word>) -> usize {
    let asked = vec![(A, "m"); MANY as usize];
    let mut run = Run::new(world_of(Raft::new(3).with(options), 3, &asked));
    elect(&mut run, A, &[B]).unwrap();
    run.lose_all().unwrap();
    for request in 0..MANY as u32 {
        run.ask(request).unwrap();
    }
    while run.pass(A, B).unwrap() | run.pass(B, A).unwrap() {}
    assert_eq!(logs(&run)[0].commit_length, Some(MANY));
    let sent = run.trace().text().records.into_iter().filter_map(|record| match record.what {
        What::Send { id, packet } if id.to == B => Some(packet.matches("Entry {").count()),
        _ => None,
    });
    sent.sum()
}

#[test]
fn recorded_options_save_what_they_are_for() {
    let entries = [
        entries_sent(Options::default()),
        entries_sent(Options { window: 4, ..Options::default() }),
    ];
    let requests = [requests_of_a_repair(Options::default()), requests_of_a_repair(backed_off())];
    assert!(entries[1] < 3 * MANY as usize && requests[1] < 5, "{entries:?} {requests:?}");
    let mut table = String::from(
        "| option | measurement | without the option | with it |\n| --- | --- | --: | --: |\n",
    );
    writeln!(table, "| `window: 4` | entries sent to one follower if {MANY} messages are broadcast before it responds | {} | {} |", entries[0], entries[1]).unwrap();
    writeln!(table, "| `back_off` | requests needed to replace {MANY} conflicting entries in a follower's log | {} | {} |", requests[0], requests[1]).unwrap();
    let (terms, pre) = (term_after_a_return(Options::default()), term_after_a_return(pre_voted()));
    writeln!(table, "| `pre_vote` | term (initially 1) after a node that was cut off for five timeouts rejoins | {} | \
                     {} |", terms.0, pre.0).unwrap();
    golden::check("raft-options.md", &table);
}

#[test]
fn with_a_no_op_old_entries_are_committed_without_a_new_message() {
    // A leads, replicates m to B, and crashes. Then B leads, and m is an entry of an old term.
    // Before m, A has a no-op of its own.
    let lengths = |options: Options<Word>| {
        let mut run = Run::new(world_of(Raft::new(3).with(options), 3, &[(A, "m")]));
        elect(&mut run, A, &[B]).unwrap();
        run.lose_all().unwrap();
        run.ask(0).unwrap();
        assert!(run.pass(A, B).unwrap());
        run.lose_all().unwrap();
        run.apply_fault(Fault::Crash(A)).unwrap();
        elect(&mut run, B, &[C]).unwrap();
        for _ in 0..5 {
            run.time_out(B, "Heartbeat").unwrap();
            while run.pass(B, C).unwrap() | run.pass(C, B).unwrap() {}
        }
        logs(&run)[1].commit_length
    };
    assert_eq!(lengths(Options::default()), Some(0));
    assert_eq!(lengths(Options { no_op: Some("no-op"), ..Options::default() }), Some(3));
}
